//! Holds back the records of a device, so that a later record can supply the firmware or the
//! wall-clock time of their boot.

use std::collections::VecDeque;
use std::io;

use super::boots::{Boots, MAX_BOOTS, is_reset};
use super::history::{Entry, History, Totals};
use super::stream::Item;

/// The number of records and texts that are held back. Each record can mention two boots.
const LOOKAHEAD: usize = MAX_BOOTS / 2;

/// Receives the contents of a log in order.
pub(super) trait Sink {
    fn entry(&mut self, entry: &Entry) -> io::Result<()>;

    /// Receives text that the device sent between frames.
    fn text(&mut self, _: &str) -> io::Result<()> {
        Ok(())
    }
}

enum Held {
    Entry(Box<Entry>),
    Text(String),
}

/// The decoding state of one device.
#[derive(Default)]
pub(super) struct Timeline {
    /// The current boot and its image ID, according to the header of a journal in a RAM dump.
    pub(super) dumped_image: Option<(u16, u32)>,
    history: History,
    boots: Boots,
    held: VecDeque<Held>,
}

impl Timeline {
    pub(super) fn push(
        &mut self,
        item: Item<'_>,
        totals: &mut Totals,
        sink: &mut impl Sink,
    ) -> io::Result<()> {
        match item {
            Item::Record(record) => {
                let Some(mut entry) = self.history.add(record, totals) else {
                    return Ok(());
                };
                let is_unnumbered_reset = is_reset(record.status) && !record.is_numbered();
                if entry.is_restart || is_unnumbered_reset || self.boots.contradicts(record) {
                    self.flush(sink)?;
                    self.boots = Boots::default();
                }
                entry.moment = self.boots.add(record);
                self.held.push_back(Held::Entry(Box::new(entry)));
            }
            Item::Text(text) => self.held.push_back(Held::Text(text.to_owned())),
            Item::Unreadable { .. } => {}
        }
        self.release(LOOKAHEAD, sink)
    }

    /// Passes on everything that is held back.
    pub(super) fn flush(&mut self, sink: &mut impl Sink) -> io::Result<()> {
        self.release(0, sink)
    }

    fn release(&mut self, keep: usize, sink: &mut impl Sink) -> io::Result<()> {
        for held in self.held.drain(..self.held.len().saturating_sub(keep)) {
            match held {
                Held::Text(text) => sink.text(&text)?,
                Held::Entry(mut entry) => {
                    let firmware = self.boots.firmware(&entry.record, &entry.moment);
                    let dumped = self
                        .dumped_image
                        .filter(|(boot, _)| *boot == entry.record.boot);
                    entry.version = firmware.map(|firmware| firmware.version);
                    entry.image = firmware
                        .map(|firmware| firmware.image)
                        .or(dumped.map(|(_, image)| image))
                        .filter(|image| *image != 0);
                    entry.unix_time = self.boots.unix_time(&entry.moment);
                    sink.entry(&entry)?;
                }
            }
        }
        Ok(())
    }
}
