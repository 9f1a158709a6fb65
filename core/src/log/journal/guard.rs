//! Remembers, across resets, which part of a store faults when it is read.

use super::RawJournal;
use super::memory::Word;

/// Distinguishes the guard's words from whatever else was in memory.
const TAG: u32 = 0xecc0_5afe;

/// The number of faults after which the flash is left alone, so that a fault that an erase does not
/// cure cannot cause a boot loop either.
const MAX_FAULTS: u32 = 8;

/// The width of each bank's field in `limits`.
const LIMIT_BITS: u32 = 16;
const LIMIT_MASK: u32 = (1 << LIMIT_BITS) - 1;

// The words of the guard.
/// The cell that is being read, XORed with `TAG`.
const READING: usize = 0;
/// The value of `READING` at the last reset, until that cell has been read.
const SUSPECT: usize = 1;
/// For each bank, the number of cells at its end that must not be read.
const LIMITS: usize = 2;
const FAULTS: usize = 3;
const CHECK: usize = 4;

/// On flash with ECC, reading a torn word raises an exception, after which the device resets and
/// reads the word again. A torn word is the end of what its bank has to say, so the rest of that
/// bank is skipped until it has been erased.
///
/// The words are in the journal's memory, which survives the reset. Only the store uses them, so
/// they need no lock.
#[derive(Clone, Copy)]
pub(in crate::log) struct ReadGuard<'a>(&'a [Word; CHECK + 1]);

impl<'a> RawJournal<'a> {
    pub(in crate::log) fn read_guard(&self) -> ReadGuard<'a> {
        ReadGuard(&self.header.guard)
    }
}

impl ReadGuard<'_> {
    /// Checks whether the last reset interrupted a read. Returns `false` if too many have faulted.
    #[inline]
    pub(in crate::log) fn open(self, bank_cells: usize) -> bool {
        let reading = self.0[READING].get();
        self.0[READING].set(0);
        let (limits, faults) = self.state();
        let cell = (reading ^ TAG) as usize;
        // The idle value, 0, decodes to a cell far outside any store.
        if cell < 2 * bank_cells {
            // One interruption can be a coincidence.
            if reading == self.0[SUSPECT].get() {
                let (shift, rest) = locate(cell, bank_cells);
                self.set_state(
                    limits & !(LIMIT_MASK << shift) | rest << shift,
                    faults.wrapping_add(1),
                );
            }
            self.0[SUSPECT].set(reading);
        }
        self.state().1 < MAX_FAULTS
    }

    /// Returns whether a cell is in the store and may be read.
    #[inline(never)]
    pub(in crate::log) fn allows(self, cell: usize, bank_cells: usize) -> bool {
        let (shift, rest) = locate(cell, bank_cells);
        rest > self.state().0 >> shift & LIMIT_MASK
    }

    pub(in crate::log) fn allows_all(self) -> bool {
        self.state().0 == 0
    }

    /// Runs `read`, which reads a cell or polls such a read.
    #[inline(always)]
    pub(in crate::log) fn watch<T>(self, cell: usize, read: impl FnOnce() -> T) -> T {
        self.0[READING].set(cell as u32 ^ TAG);
        let result = read();
        // The read must not move below the next store.
        crate::log::keep_branch();
        self.0[READING].set(0);
        result
    }

    /// Clears a cell of suspicion, because it has been read.
    #[inline(always)]
    pub(in crate::log) fn was_read(self, cell: usize) {
        if self.0[SUSPECT].get() == cell as u32 ^ TAG {
            self.0[SUSPECT].set(0);
        }
    }

    /// Allows the whole bank that starts at a cell to be read again.
    #[inline]
    pub(in crate::log) fn erased(self, bank: usize) {
        let (limits, faults) = self.state();
        let kept = if bank == 0 { !LIMIT_MASK } else { LIMIT_MASK };
        self.set_state(limits & kept, faults);
    }

    #[inline(never)]
    fn state(self) -> (u32, u32) {
        let (limits, faults) = (self.0[LIMITS].get(), self.0[FAULTS].get());
        if self.0[CHECK].get() == limits ^ faults ^ TAG {
            (limits, faults)
        } else {
            (0, 0)
        }
    }

    #[inline(never)]
    fn set_state(self, limits: u32, faults: u32) {
        self.0[LIMITS].set(limits);
        self.0[FAULTS].set(faults);
        self.0[CHECK].set(limits ^ faults ^ TAG);
    }
}

/// Returns the position of a cell's bank in `limits`, and the number of cells from it to the end of
/// that bank.
#[inline(always)]
fn locate(cell: usize, bank_cells: usize) -> (u32, u32) {
    if cell < bank_cells {
        (0, (bank_cells - cell) as u32)
    } else {
        (LIMIT_BITS, (2 * bank_cells).saturating_sub(cell) as u32)
    }
}

#[cfg(test)]
mod tests {
    use super::super::Memory;
    use super::*;

    const BANK_CELLS: usize = 16;

    /// Simulates a reset during the read of a cell. Returns whether the store opens afterwards.
    fn interrupt(guard: ReadGuard<'_>, cell: usize) -> bool {
        guard.watch(cell, || guard.open(BANK_CELLS))
    }

    fn fault(guard: ReadGuard<'_>, cell: usize) -> bool {
        interrupt(guard, cell) && interrupt(guard, cell)
    }

    #[test]
    fn a_fault_closes_exactly_the_rest_of_its_bank() {
        for bank in [0, BANK_CELLS] {
            let (memory, end) = (Memory::<1>::new(), bank + BANK_CELLS);
            let guard = memory.raw().read_guard();
            // A cell outside the store is not a fault.
            assert!(fault(guard, 2 * BANK_CELLS));
            for faults in 1..=MAX_FAULTS {
                let torn = end - faults as usize;
                assert_eq!(fault(guard, torn), faults < MAX_FAULTS);
                for cell in 0..2 * BANK_CELLS {
                    assert_eq!(guard.allows(cell, BANK_CELLS), !(torn..end).contains(&cell));
                }
            }
        }
    }

    #[test]
    fn a_cell_that_was_read_between_two_resets_is_not_torn() {
        let memory = Memory::<1>::new();
        let guard = memory.raw().read_guard();
        for cell in 0..2 * BANK_CELLS {
            interrupt(guard, cell);
            guard.was_read(cell);
            interrupt(guard, cell);
            assert!(guard.allows_all(), "{cell}");
        }
    }
}
