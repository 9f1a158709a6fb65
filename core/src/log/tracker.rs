//! Detects gaps, duplicates and restarts on the receiving side.

use super::record::Record;

/// Tracks the sequence numbers of the records from one device.
///
/// ```
/// use derrno::{Status, Domain, log::{Arrival, Record, Tracker}};
/// let record = |sequence| Record { sequence, boot: 1, ..Record::new(Status::new(Domain::ERRNO, 5), 0, []) };
/// let mut tracker = Tracker::new();
/// assert_eq!(tracker.track(&record(7)), Arrival::InOrder);
/// assert_eq!(tracker.track(&record(7)), Arrival::Duplicate);
/// assert_eq!(tracker.track(&record(10)), Arrival::Gap { missing: 2 });
/// ```
#[derive(Clone, Copy, Debug, Default)]
pub struct Tracker {
    previous: Option<Record>,
}

/// How a record relates to the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Arrival {
    /// No records are known to be missing. This is also the result for the first record and for
    /// records without a sequence number.
    InOrder,
    /// The device sent the previous record again. Do not count it twice.
    Duplicate,
    /// Records were lost in transit.
    Gap {
        /// The number of events in the lost records.
        missing: u32,
    },
    /// The sequence numbers restarted, usually because the device lost power. Any records in the
    /// journal at that time are lost.
    Restart {
        /// The number of events lost in transit since the restart.
        missing: u32,
    },
}

impl Tracker {
    /// Creates a tracker that has not seen any records.
    #[must_use]
    pub const fn new() -> Tracker {
        Tracker { previous: None }
    }

    /// Compares a record with the previous one. Call it for every record, in the order received.
    pub fn track(&mut self, record: &Record) -> Arrival {
        if !record.is_numbered() {
            return Arrival::InOrder;
        }
        let Some(previous) = self.previous.replace(*record) else {
            return Arrival::InOrder;
        };
        match record.sequence.wrapping_sub(previous.next_sequence()) {
            0 => Arrival::InOrder,
            _ if previous == *record => Arrival::Duplicate,
            missing @ ..0x8000_0000 if record.sequence != 0 => Arrival::Gap { missing },
            _ => Arrival::Restart {
                missing: record.sequence,
            },
        }
    }
}
