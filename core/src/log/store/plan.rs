//! Chooses the records that a compaction keeps.

use crate::log::entry::{Entry, MIN_RECORD_CELLS};
use crate::log::journal::memory::{DATE, INFO, is_fatal};

/// The maximum number of cells to keep, which bounds the RAM and the time that a compaction takes.
const MAX_BUDGET: usize = 128;

/// The extra place is for a new cause before another is evicted, and finally for the first record.
const CAPACITY: usize = MAX_BUDGET / MIN_RECORD_CELLS + 1;

/// The records that are merged into one.
#[derive(Clone, Copy)]
pub(super) struct Cause {
    pub(super) hash: u32,
    /// The cells at which the first and the last of the records start.
    pub(super) first: u16,
    pub(super) last: u16,
    /// The boot of the first event.
    boot: u16,
    level: u8,
    cells: u8,
}

impl Cause {
    fn level(&self) -> u32 {
        self.level.into()
    }
}

/// The causes to keep, in reverse order of their first records. Records are added from the newest
/// to the oldest, so that a cause is never evicted before its latest repeat has been seen.
///
/// The very first record is neither merged nor evicted. It may have been sent already, and the host
/// recognizes a duplicate only if it is identical.
#[repr(C)] // a Cortex-M0 reaches small offsets with less code
pub(super) struct Plan {
    len: usize,
    /// The sequence number of the next record to write.
    sequence: u32,
    /// The number of events that the remaining records must account for.
    events: u32,
    causes: [Cause; CAPACITY],
}

impl Plan {
    pub(super) const EMPTY: Plan = Plan {
        len: 0,
        sequence: 0,
        events: 0,
        causes: [Cause {
            hash: 0,
            first: 0,
            last: 0,
            boot: 0,
            level: 0,
            cells: 0,
        }; CAPACITY],
    };

    /// Adds the record that starts at cell `at`.
    #[inline(never)]
    pub(super) fn add(&mut self, entry: &Entry, at: usize, is_first: bool, bank_cells: usize) {
        self.sequence = entry.sequence();
        self.events = self.events.wrapping_add(entry.span());
        let (hash, mut last) = (entry.cause(), at as u16);
        let mut causes = self.causes().iter().enumerate();
        if let Some((index, later)) = causes.find(|(_, cause)| cause.hash == hash && !is_first) {
            last = later.last;
            self.remove(index);
        }
        if let Some(free) = self.causes.get_mut(self.len) {
            *free = Cause {
                hash,
                first: at as u16,
                last,
                boot: entry.first_boot(),
                level: entry.level() as u8,
                cells: entry.cells() as u8,
            };
            self.len += 1;
        }
        let budget = if is_first {
            usize::MAX
        } else {
            MAX_BUDGET.min(bank_cells / 2)
        };
        while let Some(index) = victim(self.causes(), budget) {
            self.remove(index);
        }
    }

    fn causes(&self) -> &[Cause] {
        self.causes.get(..self.len).unwrap_or_default()
    }

    #[inline(never)]
    fn remove(&mut self, index: usize) {
        let mut rest = self.causes.get_mut(index..self.len).unwrap_or_default();
        while let [cause, later @ ..] = rest {
            if let Some(next) = later.first() {
                *cause = *next;
            }
            rest = later;
        }
        self.len -= 1;
    }

    /// Returns the next cause to write.
    pub(super) fn next(&self) -> Option<&Cause> {
        self.causes.get(self.len.wrapping_sub(1))
    }

    /// Numbers the merged record of the [next](Self::next) cause. The last record reports the
    /// evicted events as dropped.
    #[inline(never)]
    pub(super) fn number(&self, merged: &mut Entry) {
        let span = if self.len == 1 {
            self.events
        } else {
            merged.span()
        };
        merged.renumber(self.sequence, span);
    }

    /// Removes the next cause, whose record has been written.
    #[inline(never)]
    pub(super) fn finish(&mut self, written: &Entry) {
        self.len -= 1;
        self.sequence = written.next_sequence();
        self.events = self.events.wrapping_sub(written.span());
    }
}

/// Returns the index of the cause to evict, or `None` if all of them fit in `budget` cells.
fn victim(causes: &[Cause], budget: usize) -> Option<usize> {
    let (mut total, mut fatal) = (0, 0);
    for cause in causes {
        total += usize::from(cause.cells);
        if is_fatal(cause.level()) {
            fatal += usize::from(cause.cells);
        }
    }
    // A crash loop with ever-changing addresses must not displace everything else.
    let evicts_fatal = fatal > budget / 2;
    let (mut found, mut lowest, mut is_newest_date) = (0, u32::MAX, true);
    for (index, cause) in causes.iter().enumerate() {
        let mut rank = cause.level();
        if rank == DATE {
            let depends = |other: &Cause| other.level() != DATE && other.boot == cause.boot;
            // Records that are not yet saved may depend on the newest date, and those that are not
            // yet added on the oldest.
            let is_needed = is_newest_date
                || causes.get(index + 1).is_none_or(depends)
                || causes.get(index.wrapping_sub(1)).is_some_and(depends);
            if !is_needed {
                rank = INFO;
            }
            is_newest_date = false;
        }
        if !(evicts_fatal && is_fatal(rank)) {
            rank += DATE;
        }
        let value = rank << u16::BITS | u32::from(cause.last);
        if value < lowest {
            (found, lowest) = (index, value);
        }
    }
    (total > budget).then_some(found)
}
