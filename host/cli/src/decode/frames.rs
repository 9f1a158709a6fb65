//! Splits a byte stream into frames.

use derrno::log::{FrameError, MAX_FRAME, Record};

fn between_zeros(frame: &[u8]) -> Result<Record, Why> {
    if frame.len() > MAX_FRAME - 2 {
        return Err(Why::TooLong);
    }
    Record::from_frame(frame).map_err(|error| match error {
        FrameError::Foreign => Why::Garbage,
        FrameError::Corrupt => Why::Checksum,
        FrameError::NewerVersion => Why::NewerVersion,
    })
}

/// A reader that keeps an unfinished frame between calls. Every byte is in exactly one event.
#[derive(Debug)]
pub(super) struct Frames {
    /// The bytes since the last event.
    bytes: usize,
    /// The first of them.
    begun: [u8; MAX_FRAME - 1],
}

/// What a stretch of the stream is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Event {
    /// A frame with a record.
    Record {
        /// The record.
        record: Record,
        /// The length of the frame, with its 0x00.
        bytes: usize,
    },
    /// Bytes that hold no record this build can read. Something is lost.
    Skipped {
        /// Why.
        why: Why,
        /// How many, with the 0x00 after them.
        bytes: usize,
    },
    /// 0x00 bytes between frames. Nothing is lost.
    Idle {
        /// How many.
        bytes: usize,
    },
}

/// Why bytes were skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Why {
    /// Not a frame: not COBS, shorter than any record, or something else with a right checksum.
    Garbage,
    /// A frame whose checksum is wrong: bytes were changed, lost or added.
    Checksum,
    /// Longer than any frame of this version before a 0x00 came.
    TooLong,
    /// A good frame with a record of a newer version of the format; update the reader.
    NewerVersion,
    /// The stream ended within a frame.
    Truncated,
}

impl Frames {
    /// A reader at the start of a stream.
    #[must_use]
    pub(super) const fn new() -> Frames {
        Frames { bytes: 0, begun: [0; MAX_FRAME - 1] }
    }

    /// The next event; `input` is moved past the bytes read. `None` when it is used up.
    pub(super) fn next(&mut self, input: &mut &[u8]) -> Option<Event> {
        let whole = *input;
        if self.bytes == 0 && whole.first() == Some(&0) {
            let bytes = whole.iter().position(|byte| *byte != 0).unwrap_or(whole.len());
            *input = whole.get(bytes..)?;
            return Some(Event::Idle { bytes });
        }
        let Some(end) = whole.iter().position(|byte| *byte == 0) else {
            self.keep(whole);
            *input = &[];
            return None;
        };
        *input = whole.get(end + 1..)?;
        let frame = whole.get(..end)?;
        let (decoded, bytes) = if self.bytes == 0 {
            (between_zeros(frame), end + 1)
        } else {
            self.keep(frame);
            // A frame longer than can be is there in part, but is too long all the same.
            let kept = self.begun.get(..self.bytes).unwrap_or(&self.begun);
            (between_zeros(kept), core::mem::take(&mut self.bytes).saturating_add(1))
        };
        Some(match decoded {
            Ok(record) => Event::Record { record, bytes },
            Err(why) => Event::Skipped { why, bytes },
        })
    }

    /// The end of the stream: what is left of an unfinished frame. The reader is then as new.
    pub(super) fn finish(&mut self) -> Option<Event> {
        match core::mem::take(&mut self.bytes) {
            0 => None,
            bytes => Some(Event::Skipped { why: Why::Truncated, bytes }),
        }
    }

    fn keep(&mut self, bytes: &[u8]) {
        for (to, from) in self.begun.iter_mut().skip(self.bytes).zip(bytes) {
            *to = *from;
        }
        self.bytes = self.bytes.saturating_add(bytes.len());
    }
}

impl Default for Frames {
    fn default() -> Frames {
        Frames::new()
    }
}
