//! Holds back the records of a device, so that later ones can supply a date, a crash's message, or
//! a record that they overtook.

use std::collections::{BTreeMap, VecDeque};
use std::{io, mem};

use derrno::Status;
use derrno::codes::boot;
use derrno::log::{Arrival, Record};
use derrno_text::report::printable;

use super::boots::{Boots, MAX_BOOTS, is_reset};
use super::history::{Entry, History, Totals};
use super::stack;
use super::stream::Item;

/// The number of records and texts that are held back. Each record can mention two boots.
const LOOKAHEAD: usize = MAX_BOOTS / 2;

/// The number of items after a crash among which its message is looked for.
const MESSAGE_LOOKAHEAD: usize = 256;

/// The number of attachments before a crash among which its backtrace is looked for.
const MAX_ATTACHMENTS: usize = 8;

/// Stands for the part of a message that was cut off or lost.
const ELLIPSIS: &str = "...";

/// Receives the contents of a log in order.
pub(super) trait Sink {
    fn entry(&mut self, entry: &Entry) -> io::Result<()>;

    /// Receives text that the device sent between frames.
    fn text(&mut self, _: &str) -> io::Result<()> {
        Ok(())
    }

    /// Receives the message of a crash that has been passed on without it, or was never received.
    /// The record has the boot and the time of that crash.
    fn message(&mut self, _: &Record, _: &str) -> io::Result<()> {
        Ok(())
    }
}

enum Held {
    Entry(Box<Entry>),
    Text(String),
}

/// The pieces of one message.
#[derive(Default)]
struct Message {
    /// The boot, the time and the site that the pieces have in common.
    origin: (u16, u32, u32),
    pieces: BTreeMap<usize, Vec<u8>>,
}

impl Message {
    /// Adds a record, if it is a piece. Returns the text once the first piece, which is sent last,
    /// has been added.
    fn add(&mut self, record: &Record) -> Option<String> {
        let (index, bytes) = record.message_piece()?;
        let origin = (record.boot, record.time, record.site);
        if mem::replace(&mut self.origin, origin) != origin {
            self.pieces.clear();
        }
        self.pieces.insert(index, bytes.to_vec());
        if index != 0 {
            return None;
        }
        let mut text = Vec::new();
        for (expected, (index, bytes)) in mem::take(&mut self.pieces).into_iter().enumerate() {
            if index != expected {
                break;
            }
            text.extend(bytes);
        }
        let end = text.iter().position(|byte| *byte == 0);
        let text = String::from_utf8_lossy(&text[..end.unwrap_or(text.len())]);
        Some(match end {
            Some(_) => printable(&text).to_string(),
            // The padding and half of a character are not UTF-8.
            None => {
                printable(text.trim_end_matches(char::REPLACEMENT_CHARACTER)).to_string() + ELLIPSIS
            }
        })
    }
}

/// The decoding state of one device.
#[derive(Default)]
pub(super) struct Timeline {
    history: History,
    boots: Boots,
    /// Records from number 0 on that have all arrived before. Only the record that follows them
    /// shows whether they were sent twice, or logged again after a power loss.
    replay: Vec<Record>,
    held: VecDeque<Held>,
    message: Message,
    /// The latest attachments since the last crash.
    attachments: Vec<Record>,
    /// The boot, the version and the image ID of the last entry that was passed on.
    previous: (Option<u16>, Option<u32>, Option<u32>),
}

impl Timeline {
    pub(super) fn push(
        &mut self,
        item: Item<'_>,
        totals: &mut Totals,
        sink: &mut impl Sink,
    ) -> io::Result<()> {
        match item {
            Item::Record(record) => self.record(record, totals, sink)?,
            Item::Text(text) => self.held.push_back(Held::Text(text.to_owned())),
            Item::Unreadable { .. } => {}
        }
        self.release(LOOKAHEAD, sink)
    }

    /// Passes on everything that is held back.
    pub(super) fn flush(&mut self, totals: &mut Totals, sink: &mut impl Sink) -> io::Result<()> {
        self.restart(totals, sink)?;
        self.release(0, sink)
    }

    fn record(
        &mut self,
        record: &Record,
        totals: &mut Totals,
        sink: &mut impl Sink,
    ) -> io::Result<()> {
        let is_restart =
            |history: &History| matches!(history.preview(record), Arrival::Restart { .. });
        if self.replay.is_empty() {
            if record.sequence == 0 && self.history.knows(record) && is_restart(&self.history) {
                self.replay.push(*record);
                return Ok(());
            }
        } else if self.history.knows(record) && self.replay.len() < LOOKAHEAD {
            self.replay.push(*record);
            return Ok(());
        } else if self.history.preview(record) == Arrival::InOrder {
            self.replay
                .drain(..)
                .for_each(|record| totals.add_duplicate(&record));
        } else {
            self.restart(totals, sink)?;
        }
        self.add(record, totals, sink)
    }

    /// Treats the replayed records as the start of a new journal.
    fn restart(&mut self, totals: &mut Totals, sink: &mut impl Sink) -> io::Result<()> {
        mem::take(&mut self.replay)
            .iter()
            .try_for_each(|record| self.add(record, totals, sink))
    }

    fn add(
        &mut self,
        record: &Record,
        totals: &mut Totals,
        sink: &mut impl Sink,
    ) -> io::Result<()> {
        let Some(mut entry) = self.history.add(record, totals) else {
            return Ok(());
        };
        if entry.is_restart || is_reset(record.status) && !record.is_numbered() {
            self.release(0, sink)?;
            self.boots = Boots::default();
        }
        entry.moment = self.boots.add(record, entry.is_late);
        let at = if entry.is_late {
            self.make_room(&mut entry)
        } else {
            None
        };
        self.held
            .insert(at.unwrap_or(self.held.len()), Held::Entry(Box::new(entry)));
        Ok(())
    }

    /// Returns the position at which a late entry belongs, and splits the gap there. Returns `None`
    /// if the entry after it has been passed on.
    fn make_room(&mut self, late: &mut Entry) -> Option<usize> {
        let (first, next) = (late.record.sequence, late.record.next_sequence());
        self.held.iter_mut().rposition(|held| {
            let Held::Entry(later) = held else {
                return false;
            };
            let after = later.record.sequence.wrapping_sub(next);
            if !later.record.is_numbered() || after > later.missing {
                return false;
            }
            late.missing = later
                .missing
                .saturating_sub(later.record.sequence.wrapping_sub(first));
            later.missing = after;
            late.is_restart = mem::take(&mut later.is_restart);
            late.is_late = mem::take(&mut later.is_late);
            true
        })
    }

    /// Returns the message of a crash, and marks its pieces as used.
    fn take_message(&mut self, crash: &Record) -> Option<String> {
        let (mut message, mut pieces) = (Message::default(), Vec::new());
        for held in self.held.iter_mut().take(MESSAGE_LOOKAHEAD) {
            let Held::Entry(entry) = held else { continue };
            let record = &mut entry.record;
            if (record.boot, record.time) != (crash.boot, crash.time) {
                continue;
            }
            if record.is_fatal && !record.is_attachment() {
                break;
            }
            let text = message.add(record);
            if record.message_piece().is_some() {
                pieces.push(record);
            }
            if text.is_some() {
                pieces
                    .into_iter()
                    .for_each(|piece| piece.args = Default::default());
                return text;
            }
        }
        None
    }

    fn release(&mut self, keep: usize, sink: &mut impl Sink) -> io::Result<()> {
        while self.held.len() > keep {
            match self.held.pop_front() {
                Some(Held::Text(text)) => sink.text(&text)?,
                Some(Held::Entry(entry)) => self.release_entry(*entry, sink)?,
                None => break,
            }
        }
        Ok(())
    }

    fn release_entry(&mut self, mut entry: Entry, sink: &mut impl Sink) -> io::Result<()> {
        let record = entry.record;
        if entry.is_restart {
            self.attachments.clear();
        }
        if record.is_attachment() {
            if self.attachments.len() == MAX_ATTACHMENTS {
                self.attachments.remove(0);
            }
            self.attachments.push(record);
            // All that remains of an attachment is what it says about losses.
            entry.record = Record {
                status: Status::from_code(boot::DROPPED),
                count: 0,
                site: 0,
                args: Default::default(),
                is_fatal: false,
                backtrace: Default::default(),
                ..record
            };
        } else if record.is_fatal {
            entry.message = self.take_message(&record);
            entry.stack = stack::entries(&record, &mem::take(&mut self.attachments));
        }
        if !record.is_attachment() || entry.is_restart || entry.missing | record.dropped != 0 {
            let (boot, version, image) = self.previous;
            if entry.record.count == 0 {
                // A report of losses names no firmware, and needs none of its own.
                (entry.version, entry.image) = (entry.version.or(version), entry.image.or(image));
            }
            let number = record.is_numbered().then_some(record.boot);
            entry.is_new_boot = number.is_some() && (entry.is_restart || number != boot);
            entry.unix_time = self.boots.unix_time(&entry.moment);
            self.previous = (number.or(boot), entry.version, entry.image);
            sink.entry(&entry)?;
        }
        self.message
            .add(&record)
            .map_or(Ok(()), |text| sink.message(&record, &text))
    }
}
