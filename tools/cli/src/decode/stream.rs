//! Splits a byte stream into derrno frames, text and defmt frames. Every byte is counted exactly
//! once.

use std::io;

use derrno::log::{FrameError, MAX_FRAME, MAX_TEXT, Record, find_text};

/// The maximum number of bytes to buffer while waiting for a delimiter.
const MAX_PENDING: usize = 4096;

/// The length of the shortest frame, without its delimiters.
const MIN_FRAME: usize = 8;

/// The last byte of a frame, which is also the value of erased flash.
const TRAILER: u8 = 0xff;

/// A part of the stream.
pub(super) enum Item<'a> {
    Record(&'a Record),
    /// One or more lines. They may contain escape sequences.
    Text(&'a str),
    /// Bytes that may have contained a record, with a description of the defect.
    Unreadable {
        what: &'static str,
        offset: u64,
        len: usize,
    },
}

/// The byte and frame counts of the input, by category.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Counts {
    /// Bytes of intact derrno frames, and all delimiters.
    pub(super) frame_bytes: u64,
    pub(super) text_bytes: u64,
    /// Bytes that are valid in defmt's encoding. That encoding has no checksum, so noise is
    /// sometimes counted here.
    pub(super) defmt_bytes: u64,
    /// Erased bytes and file system metadata in a flash image.
    pub(super) storage_bytes: u64,
    pub(super) unreadable_bytes: u64,
    pub(super) corrupt_frames: u64,
    pub(super) newer_frames: u64,
}

impl Counts {
    pub(super) fn total(&self) -> u64 {
        self.frame_bytes
            + self.text_bytes
            + self.defmt_bytes
            + self.storage_bytes
            + self.unreadable_bytes
    }
}

/// Reads a stream in chunks of any size, using bounded memory.
#[derive(Default)]
pub(super) struct Splitter {
    pub(super) counts: Counts,
    /// Whether the input is a flash image, in which bytes outside frames are expected.
    is_flash: bool,
    /// The bytes since the last delimiter that have not yet been counted.
    pending: Vec<u8>,
    /// The number of bytes in `pending` that have already been emitted as text.
    shown: usize,
}

impl Splitter {
    pub(super) fn for_flash() -> Splitter {
        Splitter {
            is_flash: true,
            ..Splitter::default()
        }
    }

    /// Reads the next chunk.
    pub(super) fn push(
        &mut self,
        chunk: &[u8],
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        for part in chunk.split_inclusive(|byte| *byte == 0) {
            let data = part.strip_suffix(&[0]).unwrap_or(part);
            let lines = data.split_inclusive(|byte| *byte == b'\n');
            for block in lines.flat_map(|line| line.chunks(MAX_PENDING)) {
                self.pending.extend(block);
                if let Some(lines) = self.pending.strip_suffix(b"\n")
                    && lines
                        .rsplit(|byte| *byte == b'\n')
                        .next()
                        .and_then(find_text)
                        .is_some()
                {
                    self.end_segment(false, emit)?;
                }
                if self.pending.len() > MAX_PENDING {
                    self.discard_front(emit)?;
                }
            }
            if data.len() < part.len() {
                self.end_segment(true, emit)?;
                self.counts.frame_bytes += 1;
            }
        }
        // A complete line of text is emitted immediately. It stays buffered in case it is the start
        // of a frame.
        if let Some(text) = as_text(&self.pending)
            && text.ends_with('\n')
            && has_words(text)
            && !self.is_flash
        {
            self.show(self.pending.len(), emit)?;
        }
        Ok(())
    }

    /// Ends the stream. The splitter can then be reused for another stream.
    pub(super) fn finish(
        &mut self,
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        self.end_segment(false, emit)
    }

    /// Emits the pending text up to `end`, except for the bytes that were already emitted.
    fn show(
        &mut self,
        end: usize,
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        if end > self.shown {
            emit(Item::Text(&String::from_utf8_lossy(
                &self.pending[self.shown..end],
            )))?;
            self.shown = end;
        }
        Ok(())
    }

    /// Counts and discards the beginning of a segment that is too long to be a frame. A segment is
    /// the data between two delimiters.
    fn discard_front(
        &mut self,
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        // The remainder is still too long to be mistaken for a frame.
        let front = &self.pending[..self.pending.len() - 2 * MAX_FRAME];
        let line_end = front
            .iter()
            .rposition(|byte| *byte == b'\n')
            .map(|at| at + 1);
        let starts_character = |at: &usize| self.pending[*at] & 0xc0 != 0x80;
        let end = line_end
            .filter(|end| *end > front.len() / 2)
            .or_else(|| (front.len() - 3..=front.len()).rfind(starts_character))
            .unwrap_or(front.len());
        // A text frame starts with a bracket, and must not be cut in two.
        let bracket = (end - MAX_TEXT..end).rfind(|at| self.pending[*at] == b'[');
        let end = bracket.filter(|_| Some(end) != line_end).unwrap_or(end);
        if find_text(&self.pending[..end]).is_some() {
            self.console(end, emit)?;
        } else if self.is_flash {
            self.counts.storage_bytes += end as u64;
        } else if as_text(&self.pending[..end]).is_some() {
            self.show(end, emit)?;
            self.counts.text_bytes += end as u64;
        } else {
            self.unreadable("unrecognized data", end, emit)?;
        }
        self.pending.drain(..end);
        self.shown = self.shown.saturating_sub(end);
        Ok(())
    }

    fn end_segment(
        &mut self,
        is_delimited: bool,
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        let result = if self.pending.is_empty() {
            Ok(())
        } else if find_text(&self.pending).is_some() && Record::from_frame(&self.pending).is_err() {
            self.console(self.pending.len(), emit)
        } else {
            self.classify(is_delimited, emit)
        };
        self.pending.clear();
        self.shown = 0;
        result
    }

    /// Reads the pending bytes up to `end` as console output that contains text frames. The rest of
    /// each line is emitted before its records.
    fn console(
        &mut self,
        end: usize,
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        let shown = self.shown.min(end);
        self.counts.text_bytes += shown as u64;
        let lines = self.pending[shown..end].to_vec();
        for mut line in lines.split_inclusive(|byte| *byte == b'\n') {
            let (mut rest, mut frames) = (Vec::new(), Vec::new());
            while let Some((range, frame)) = find_text(line) {
                rest.extend(&line[..range.start]);
                line = &line[range.end..];
                frames.push((range.len(), frame));
            }
            rest.extend(line);
            match as_text(&rest) {
                _ if self.is_flash => self.counts.storage_bytes += rest.len() as u64,
                Some(text) if !frames.is_empty() && text.trim().is_empty() => {
                    self.counts.frame_bytes += rest.len() as u64;
                }
                Some(text) => {
                    self.counts.text_bytes += rest.len() as u64;
                    emit(Item::Text(text))?;
                }
                None => self.unreadable("unrecognized data", rest.len(), emit)?,
            }
            for (len, frame) in frames {
                self.frame(frame, len, emit)?;
            }
        }
        Ok(())
    }

    /// Counts and emits a frame that took `len` bytes.
    fn frame(
        &mut self,
        frame: Result<Record, FrameError>,
        len: usize,
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        match frame {
            Ok(record) => {
                self.counts.frame_bytes += len as u64;
                emit(Item::Record(&record))
            }
            Err(FrameError::NewerVersion) => {
                self.counts.newer_frames += 1;
                self.unreadable("frame in a newer format", len, emit)
            }
            Err(_) => {
                self.counts.corrupt_frames += 1;
                self.unreadable("corrupt frame", len, emit)
            }
        }
    }

    fn classify(
        &mut self,
        is_delimited: bool,
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        let (segment, len) = (&self.pending[..], self.pending.len());
        let frame = Record::from_frame(segment);
        let is_frame = match frame {
            Ok(_) | Err(FrameError::NewerVersion) => true,
            // In flash, item headers and erased bytes can look like the end of a frame.
            Err(FrameError::Corrupt) => {
                !self.is_flash || len >= MIN_FRAME && segment[len - 2] != TRAILER
            }
            Err(_) => has_corrupt_end(segment),
        };
        if is_frame {
            return self.frame(frame, len, emit);
        }
        if self.is_flash {
            self.counts.storage_bytes += len as u64;
            return Ok(());
        }
        if as_text(segment).is_some_and(|text| text.ends_with('\n') || has_words(text)) {
            self.counts.text_bytes += len as u64;
            return self.show(len, emit);
        }
        if !is_delimited || !is_rzcobs(segment) {
            return self.unreadable("unrecognized data", len, emit);
        }
        self.counts.defmt_bytes += len as u64;
        Ok(())
    }

    fn unreadable(
        &mut self,
        what: &'static str,
        len: usize,
        emit: &mut impl FnMut(Item<'_>) -> io::Result<()>,
    ) -> io::Result<()> {
        let offset = self.counts.total();
        self.counts.unreadable_bytes += len as u64;
        emit(Item::Unreadable { what, offset, len })
    }
}

/// Returns `true` if a segment is an intact frame except for its trailer or the delimiter after it.
fn has_corrupt_end(segment: &[u8]) -> bool {
    let is_frame = |body: &[u8]| Record::from_frame(&[body, &[TRAILER]].concat()).is_ok();
    (MIN_FRAME - 1..MAX_FRAME).contains(&segment.len())
        && (0..=2).any(|extra| is_frame(&segment[..segment.len() - extra]))
}

/// Returns the bytes as a string if they are valid UTF-8 without unexpected control characters.
fn as_text(bytes: &[u8]) -> Option<&str> {
    let is_printed = |c: char| !c.is_control() || matches!(c, '\t' | '\r' | '\n' | '\x1b');
    std::str::from_utf8(bytes)
        .ok()
        .filter(|text| text.chars().all(is_printed))
}

/// Distinguishes text from a few binary bytes that happen to be printable.
fn has_words(text: &str) -> bool {
    text.len() > MAX_FRAME || text.chars().filter(|c| c.is_alphanumeric()).count() > 3
}

/// Returns whether the bytes are valid rzCOBS, defmt's default encoding, which is read back to
/// front.
fn is_rzcobs(mut segment: &[u8]) -> bool {
    while let [rest @ .., marker] = segment {
        let literals = match marker {
            // Each of the low seven bits stands for a zero, or else for a literal.
            ..0x80 => 7 - marker.count_ones() as usize,
            0xff => 134,
            _ => usize::from(marker - 0x80 + 7),
        };
        let Some(len) = rest.len().checked_sub(literals) else {
            return false;
        };
        segment = &rest[..len];
    }
    true
}
