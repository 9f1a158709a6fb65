//! Finds journals in a device's RAM dump, and stored records in its flash image.

use std::vec::Vec;

use super::entry::{self, CELL, Entry, MIN_RECORD_CELLS, NO_HEAD};
use super::journal::memory::{self, MAGIC};
use super::journal::{Header, MAX_SLOTS, RawJournal, Slot};
use super::record::Record;

/// A journal that was found in a dump.
///
/// # Examples
///
/// Print the errors that a device had not yet sent, from a debugger's RAM dump:
///
/// ```no_run
/// let ram = std::fs::read("ram.bin")?;
/// for dump in derrno::log::dump::find(&ram) {
///     for record in dump.records.iter().filter(|record| !record.is_attachment()) {
///         println!("{} (count: {})", record.status, record.count);
///     }
/// }
/// # Ok::<(), std::io::Error>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Dump {
    /// The position of the journal in the dump, in bytes.
    pub offset: usize,
    /// The number of slots.
    pub slots: usize,
    /// Whether the dump ends partway through the journal. The events in the missing slots are
    /// reported as dropped.
    pub truncated: bool,
    /// The number of corrupt slots. Their events are reported as dropped.
    pub corrupt: usize,
    /// The records that the device would have sent next, oldest first.
    pub records: Vec<Record>,
}

/// Returns the journals in a RAM dump from a little-endian device. The dump may start at any
/// address and contain arbitrary data.
#[must_use]
pub fn find(bytes: &[u8]) -> Vec<Dump> {
    let (mut dumps, mut offset) = (Vec::new(), 0);
    while let Some(rest) = bytes.get(offset..).filter(|rest| !rest.is_empty()) {
        match slot_count(rest) {
            Some(slots) => {
                dumps.push(read(rest, offset, slots));
                offset += length(slots);
            }
            None => offset += 1,
        }
    }
    dumps
}

/// Returns the records of the store in a little-endian device's flash image, oldest first, or
/// `None` if the image contains no store.
///
/// The image must start at a multiple of 32 bytes, and may contain other data. Records that were
/// sent recently are included. A corrupt record is omitted.
#[must_use]
pub fn stored(image: &[u8]) -> Option<Vec<Record>> {
    let entries = || entries(image).filter(Entry::is_intact);
    let with_head = entries().filter(|entry| entry.head() != NO_HEAD);
    let newest = with_head.map(|entry| entry.generation()).max()?;
    let is_record =
        |entry: &Entry| entry.generation() == newest && entry.cells() >= MIN_RECORD_CELLS;
    Some(
        entries()
            .filter(is_record)
            .map(|entry| entry.to_record())
            .collect(),
    )
}

/// Returns the version of a journal or a store in the bytes that [`find`] and [`stored`] skip,
/// because another version of derrno wrote it.
#[must_use]
pub fn other_version(bytes: &[u8]) -> Option<u8> {
    let journal = bytes.windows(size_of_val(&MAGIC)).find_map(|window| {
        let version = *window.first()?;
        let magic = MAGIC.map(|magic| (magic & !0xff | u32::from(version)).to_le_bytes());
        (window == magic.as_flattened() && version != memory::FORMAT).then_some(version)
    });
    journal.or_else(|| {
        entries(bytes)
            .map(|entry| entry.format())
            .find(|format| *format != entry::FORMAT)
    })
}

/// Returns the entries of every version.
fn entries(image: &[u8]) -> impl Iterator<Item = Entry> {
    (0..image.len()).step_by(CELL).filter_map(|offset| {
        let (mut entry, mut cells) = (Entry::EMPTY, 0);
        while let Some(buffer) = entry.cell_to_read(cells) {
            *buffer = *image.get(offset + cells * CELL..)?.first_chunk()?;
            cells += 1;
        }
        entry.has_correct_check().then_some(entry)
    })
}

fn length(slots: usize) -> usize {
    size_of::<Header>() + slots * size_of::<Slot>()
}

/// Returns a function that reads the next word, or returns 0 at the end of the input.
fn words(mut bytes: &[u8]) -> impl FnMut() -> u32 {
    move || {
        let Some((word, rest)) = bytes.split_first_chunk() else {
            return 0;
        };
        bytes = rest;
        u32::from_le_bytes(*word)
    }
}

/// Returns the number of slots if the bytes start with a journal header. One corrupt word is
/// tolerated.
fn slot_count(bytes: &[u8]) -> Option<usize> {
    let mut next = words(bytes);
    let wrong_magic = usize::from(next() != MAGIC[0]) + usize::from(next() != MAGIC[1]);
    if wrong_magic > 1 {
        return None;
    }
    let copies @ [a, b, c] = [next(), next(), next()];
    let slots = if a == b { a } else { c };
    let wrong = wrong_magic + copies.iter().filter(|copy| **copy != slots).count();
    Some(slots as usize).filter(|slots| wrong <= 1 && (1..=MAX_SLOTS).contains(slots))
}

fn read(bytes: &[u8], offset: usize, count: usize) -> Dump {
    let (header, slots) = (
        Header::new(),
        (0..count).map(|_| Slot::new()).collect::<Vec<_>>(),
    );
    let mut next = words(bytes);
    header.fill(&mut next);
    slots.iter().for_each(|slot| slot.fill(&mut next));

    let journal = RawJournal::new(&header, &slots);
    let corrupt = journal.repair();
    let drain = || {
        journal
            .peek()
            .filter(|record| journal.confirm(record.sequence))
    };
    // A valid journal yields at most one record per slot, plus the outbox and a final report of
    // dropped events. The limit ensures that a forged journal cannot cause an endless loop.
    let records = core::iter::from_fn(drain).take(count + 2).collect();
    let truncated = bytes.len() < length(count);
    Dump {
        offset,
        slots: count,
        truncated,
        corrupt,
        records,
    }
}
