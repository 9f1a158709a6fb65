//! Detects gaps, duplicates and restarts on the receiving side.

use super::boot;
use super::record::Record;

/// The number of records, and of gaps, that a tracker remembers.
const WINDOW: usize = 64;

/// The parameters of the FNV-1a hash.
const FNV_BASIS: u32 = 0x811c_9dc5;
const FNV_PRIME: u32 = 0x0100_0193;

/// Tracks the sequence numbers of the records from one device.
///
/// It recognizes a duplicate of any of the last 64 records, and a late record in any of the last 64
/// gaps. Any other record from the past looks like a restart. So does a second copy of record 0
/// after other records, because a device that lost power can send the same bytes.
///
/// ```
/// use derrno::{Status, Domain, log::{Arrival, Record, Tracker}};
/// let record = |sequence| Record { sequence, boot: 1, ..Record::new(Status::new(Domain::ERRNO, 5), 0, []) };
/// let mut tracker = Tracker::new();
/// assert_eq!(tracker.track(&record(7)), Arrival::InOrder);
/// assert_eq!(tracker.track(&record(10)), Arrival::Gap { missing: 2 });
/// assert_eq!(tracker.track(&record(7)), Arrival::Duplicate);
/// assert_eq!(tracker.track(&record(8)), Arrival::Late { recovered: 1 });
/// ```
#[derive(Clone, Debug)]
pub struct Tracker {
    /// The lowest sequence number so far, and the one that is expected next.
    range: Option<(u32, u32)>,
    /// The hashes of the latest records, newest first.
    seen: [Option<u32>; WINDOW],
    /// The first sequence number and the length of the latest gaps, newest first.
    gaps: [(u32, u32); WINDOW],
    /// Whether the device has reported `boot:STORE_FAILED`. After a power loss, it then resumes
    /// its numbering at the last record that it saved, and not at 0.
    has_store_failed: bool,
    /// The sequence number that follows the previous record, if that was a duplicate.
    after_duplicate: Option<u32>,
}

/// How a record relates to those before it.
///
/// See the [example for `Tracker`](Tracker).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Arrival {
    /// No more records are known to be missing. This is also the result for the first record and
    /// for records without a sequence number.
    InOrder,
    /// The record has arrived before. Do not count it twice.
    Duplicate,
    /// Records have been lost in transit, unless they arrive late.
    Gap {
        /// The number of events in those records.
        missing: u32,
    },
    /// A later record has overtaken this one.
    Late {
        /// The number of events that were reported as missing, but are not. It is 0 if the record
        /// directly precedes all that have arrived.
        recovered: u32,
    },
    /// The sequence numbers restarted, usually because the device lost power. Any records in the
    /// journal at that time are lost.
    Restart {
        /// The number of events that are known to be missing since the restart. It is 0 if the
        /// numbering may come from a store that has failed, which can resume it anywhere. That
        /// includes every record from after the first boot, so a real gap can go uncounted.
        missing: u32,
    },
}

impl Tracker {
    /// Creates a tracker that has not seen any records.
    #[must_use]
    pub const fn new() -> Tracker {
        Tracker {
            range: None,
            seen: [None; WINDOW],
            gaps: [(0, 0); WINDOW],
            has_store_failed: false,
            after_duplicate: None,
        }
    }

    /// Compares a record with the earlier ones. Call it for every record, in the order received.
    pub fn track(&mut self, record: &Record) -> Arrival {
        if !record.is_numbered() {
            return Arrival::InOrder;
        }
        self.has_store_failed |= record.status == boot::STORE_FAILED;
        let mut hash = FNV_BASIS;
        record.for_each_field(|field| hash = (hash ^ field).wrapping_mul(FNV_PRIME));
        let (sequence, next) = (record.sequence, record.next_sequence());
        let (first, expected) = self.range.unwrap_or((sequence, sequence));
        let ahead = sequence.wrapping_sub(expected);
        // A device that restarts its numbering often logs an identical first record.
        let window = if sequence == 0 { 1 } else { WINDOW };
        let continues_duplicate = self.after_duplicate.take() == Some(sequence);

        let (arrival, range) = if ahead == 0 {
            (Arrival::InOrder, (first, next))
        } else if self
            .seen
            .iter()
            .take(window)
            .any(|seen| *seen == Some(hash))
        {
            self.after_duplicate = Some(next);
            return Arrival::Duplicate;
        } else if let Some(recovered) = self.fill_gap(sequence, next.wrapping_sub(sequence)) {
            (Arrival::Late { recovered }, (first, expected))
        } else if next == first && sequence < first {
            (Arrival::Late { recovered: 0 }, (sequence, expected))
        } else if (ahead as i32) > 0 && sequence != 0 {
            push(&mut self.gaps, (expected, ahead));
            (Arrival::Gap { missing: ahead }, (first, next))
        } else {
            // The power may fail before a store has reported its failure. The store then repeats
            // its records, and continues the boot numbers, which would otherwise restart at 1.
            let may_be_resumed =
                self.has_store_failed || continues_duplicate || record.last_boot > 1;
            let start = if may_be_resumed { sequence } else { 0 };
            let missing = sequence - start;
            (self.seen, self.gaps) = ([None; WINDOW], [(0, 0); WINDOW]);
            // The first records after the restart may still arrive.
            push(&mut self.gaps, (start, missing));
            (Arrival::Restart { missing }, (start, next))
        };
        self.range = Some(range);
        push(&mut self.seen, Some(hash));
        arrival
    }

    /// Removes `span` events from the gap that contains them, and returns their number.
    fn fill_gap(&mut self, sequence: u32, span: u32) -> Option<u32> {
        let (gap, before, after) = self.gaps.iter_mut().find_map(|gap| {
            let before = sequence.wrapping_sub(gap.0);
            let after = gap.1.checked_sub(before)?.checked_sub(span)?;
            (span != 0).then_some((gap, before, after))
        })?;
        let later = (sequence.wrapping_add(span), after);
        if before == 0 {
            *gap = later;
        } else {
            gap.1 = before;
            if after != 0 {
                push(&mut self.gaps, later);
            }
        }
        Some(span)
    }
}

impl Default for Tracker {
    fn default() -> Tracker {
        Tracker::new()
    }
}

/// Inserts an item at the front, and drops the last.
fn push<T>(items: &mut [T; WINDOW], mut item: T) {
    for place in items {
        core::mem::swap(place, &mut item);
    }
}
