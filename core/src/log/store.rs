//! Stores records in NOR flash, so that they survive a power loss. WIRE.md specifies each operation
//! and explains why it can be interrupted at any point.

mod plan;

use core::fmt;
use core::future::poll_fn;
use core::ops::Range;
use core::pin::pin;

use embedded_storage::nor_flash::NorFlash;
use embedded_storage_async::nor_flash::NorFlash as AsyncNorFlash;

use super::args::Args;
use super::boot;
use super::entry::{CELL, Entry, MAX_CELLS, MIN_RECORD_CELLS, NO_HEAD};
use super::journal::guard::{BYPASSED, Guard, HEAD};
use super::logger::Journal;
use super::record::Record;
use crate::status::Status;
use crate::vocabulary::Severity;
use plan::Plan;

/// The limits for the length of the range, in bytes.
const MIN_SIZE: u32 = 2 << 10;
const MAX_SIZE: u32 = 1 << 20;

/// The number of failed writes that one call steps over before it gives up.
const MAX_DEFECTS: u8 = 8;

/// The guard's head if every record in flash has been confirmed, including one whose write seemed
/// to fail.
const ALL_CONFIRMED: u32 = 0xffff;

/// An error from a [`Store`] or an [`AsyncStore`]. After a failed save, the store remains usable,
/// and no record is lost unless it holds more distinct records than it [promises to keep](Store).
///
/// The [example for `Store`](Store#examples) shows where it can occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
#[non_exhaustive]
pub enum StoreError<E> {
    /// The flash driver failed.
    Flash(E),
    /// The range is not an even number of whole erase pages within the flash, or its length is not
    /// between 2 KiB and 1 MiB.
    InvalidRange,
    /// The flash did not retain what was written, even at other positions. If this error persists,
    /// the flash is write-protected or worn out.
    Verify,
    /// Reading the flash has reset the device again and again, even after an erase. The store does
    /// not use the flash until the power has been cycled.
    Unreadable,
    /// The store did not try to save, because of earlier failures. It is pausing between erases, or
    /// must first deliver records that it could not read for a time.
    Postponed,
}

impl<E: fmt::Debug> fmt::Display for StoreError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StoreError::Flash(error) => write!(f, "the flash driver failed: {error:?}"),
            StoreError::InvalidRange => {
                f.write_str("the flash range must be an even number of pages, from 2 KiB to 1 MiB")
            }
            StoreError::Verify => f.write_str("the flash did not retain what was written"),
            StoreError::Unreadable => f.write_str("reading the flash keeps resetting the device"),
            StoreError::Postponed => {
                f.write_str("saving is postponed because the flash has failed")
            }
        }
    }
}

impl<E: fmt::Debug> core::error::Error for StoreError<E> {}

/// What the newest entry says about the store. Positions are cells from the start of the range.
#[derive(Clone, Copy, Default)]
struct State {
    generation: u32,
    /// The records before this position have been confirmed.
    head: usize,
    /// The position after the newest entry and any failed writes, or 0 if there is none.
    end: usize,
    /// The number of cells after `end` that may be written.
    room: usize,
    /// The sequence number that follows the last saved record, and the boot that saved it.
    next_sequence: u32,
    boot: u16,
    is_defect_reported: bool,
    /// Whether these fields describe the active bank. They do not before the flash has been read,
    /// or after a write that may have switched banks.
    is_known: bool,
    /// The sequence number of the first unconfirmed record and the position after it, or 0 if that
    /// record has not been read.
    first_sequence: u32,
    first_end: usize,
}

impl State {
    /// See [`Entry::copy_from`].
    #[inline(never)]
    fn copy_from(&mut self, other: &State) {
        *self = *other;
    }

    /// Returns the state that is defined by an entry that ends at `end`.
    #[inline(never)]
    fn of(entry: &Entry, end: usize, bank_cells: usize) -> State {
        let bank = if end > bank_cells { bank_cells } else { 0 };
        // The head is outside these bounds only if an update has moved or resized the range.
        let is_valid = (bank..=end).contains(&entry.head());
        State {
            generation: entry.generation(),
            head: if is_valid { entry.head() } else { bank },
            end,
            room: bank + bank_cells - end,
            next_sequence: entry.next_sequence(),
            boot: entry.boot(),
            is_defect_reported: entry.is_defect_reported(),
            is_known: true,
            first_sequence: 0,
            first_end: 0,
        }
    }
}

/// Defines a store. The blocking and the async store differ only in the two keywords, and in the
/// function that reads a cell.
macro_rules! store {
    ($(#[$doc:meta])* $Store:ident, $NorFlash:ident, $read_cell:ident $(, $async:ident, $await:ident)?) => {
        $(#[$doc])*
        #[repr(C)] // a Cortex-M0 reaches small offsets with less code
        pub struct $Store<'a, F> {
            state: State,
            start: u32,
            bank_cells: usize,
            /// The number of writes that have failed during the current call.
            defects: u8,
            /// Whether an operation has failed or been canceled since the last successful write.
            is_failing: bool,
            /// Whether `boot:STORE_FAILED` has been logged since then, and since the last erase.
            is_failure_logged: bool,
            journal: &'a Journal<'a>,
            /// The entry that was read last, or that is about to be written.
            entry: Entry,
            flash: F,
        }

        impl<'a, F: $NorFlash> $Store<'a, F> {
            /// Opens the store in a range of flash offsets, which must be an even number of erase
            /// pages and from 2 KiB to 1 MiB long. The range needs no preparation: any other data
            /// in it is erased when the space is needed. If an update moves or resizes the range,
            /// earlier records may be lost or sent again.
            ///
            /// After a power loss, this also restores the journal's boot count and sequence
            /// numbering, so call it before anything else reads the journal.
            ///
            /// The driver's read and write sizes must be 1, 2, 4, 8, 16 or 32 bytes; any other size
            /// is a compile error.
            ///
            /// # Errors
            ///
            /// The only error is [`StoreError::InvalidRange`]. If the flash cannot be read, the
            /// store still opens, and works [without it](Store#if-the-flash-fails).
            pub $($async)? fn open(
                flash: F,
                range: Range<u32>,
                journal: &'a Journal<'a>,
            ) -> Result<Self, StoreError<F::Error>> {
                const {
                    assert!(
                        CELL % F::READ_SIZE + CELL % F::WRITE_SIZE + F::ERASE_SIZE % CELL == 0,
                        "read and write sizes must divide 32, which must divide the erase size"
                    );
                }
                let (size, page) = (range.end.saturating_sub(range.start), F::ERASE_SIZE as u32);
                if !(MIN_SIZE..=MAX_SIZE).contains(&size)
                    || range.start % page != 0
                    || size % (2 * page) != 0
                    || range.end as usize > flash.capacity()
                {
                    return Err(StoreError::InvalidRange);
                }
                let mut store = $Store {
                    state: State::default(),
                    start: range.start,
                    bank_cells: (size / (2 * CELL as u32)) as usize,
                    defects: 0,
                    is_failing: false,
                    is_failure_logged: false,
                    journal,
                    entry: Entry::EMPTY,
                    flash,
                };
                store.guard().open(store.bank_cells);
                if store.load()$(.$await)?.is_err() {
                    store.fail();
                }
                Ok(store)
            }

            /// Moves the journal's records to flash and returns the number of records moved. It
            /// does not write to the flash if the journal is empty, and otherwise may erase half of
            /// the range.
            ///
            /// # Errors
            ///
            /// Returns an error if some records are still only in RAM. The store has logged the
            /// failure, and [`peek`](Self::peek) returns those records too, so keep sending.
            pub $($async)? fn save(&mut self) -> Result<usize, StoreError<F::Error>> {
                // A canceled call has not reported its failure.
                if self.is_failing {
                    self.fail();
                }
                let outcome = self.try_save()$(.$await)?;
                if outcome.is_err() {
                    self.fail();
                }
                outcome
            }

            /// Returns the oldest stored record without removing it, or `None` if there is none.
            /// The record does not change until you [`confirm`](Self::confirm) it.
            ///
            /// While the store [cannot save](Store#if-the-flash-fails), the records in the journal
            /// follow the stored ones.
            pub $($async)? fn peek(&mut self) -> Option<Record> {
                let was_failing = self.is_failing;
                match self.find_first()$(.$await)? {
                    Ok(true) => return Some(self.entry.to_record()),
                    Ok(false) if !was_failing => return None,
                    Ok(false) => {}
                    // No record may be saved behind one that cannot be read.
                    Err(_) => self.state.room = 0,
                }
                self.fail();
                // A single failed read is no reason to send records out of order.
                (was_failing && self.peek_journal()).then(|| self.entry.to_record())
            }

            /// Removes a record that [`peek`](Self::peek) returned, after it has been sent. Does
            /// nothing if the record was already removed. Like [`save`](Self::save), it may erase
            /// half of the range.
            ///
            /// Flush the transport or wait for an acknowledgment first. If you confirm a record
            /// that has only been queued, as in a UART, an RTT buffer or a channel, it is lost in a
            /// reset.
            ///
            /// If the flash fails, the record is removed nevertheless, but a power loss can bring
            /// it back.
            pub $($async)? fn confirm(&mut self, record: &Record) {
                let found = match self.state.first_end {
                    0 => self.find_first()$(.$await)?.ok(),
                    _ => Some(true),
                };
                if found == Some(true) && self.state.first_sequence == record.sequence {
                    self.state.head = core::mem::take(&mut self.state.first_end);
                    self.guard().set(HEAD, self.state.head as u32);
                    if self.write_head()$(.$await)?.is_err() {
                        self.fail();
                    }
                } else if self.is_failing && self.confirm_journal(record.sequence) {
                    self.guard().set(BYPASSED, 1);
                    if found == Some(false) {
                        self.guard().set(HEAD, ALL_CONFIRMED);
                    }
                }
            }

            $($async)? fn try_save(&mut self) -> Result<usize, StoreError<F::Error>> {
                // The journal can continue the store's numbering only until it is first read.
                if !self.state.is_known {
                    self.load()$(.$await)??;
                }
                // The limit covers every record that is currently in the journal. Without it, an
                // error storm could prevent the call from returning.
                let limit = self.journal.lock(|raw| raw.capacity()) + 1;
                let mut saved = 0;
                self.defects = 0;
                while saved < limit && self.peek_journal() {
                    if self.state.room < MAX_CELLS {
                        self.compact()$(.$await)??;
                    } else if self.guard().get(BYPASSED) != 0 {
                        // A compaction numbers the records consecutively, so none may be saved
                        // behind the gap that those sent from the journal have left.
                        if self.find_first()$(.$await)?? {
                            return Err(StoreError::Postponed);
                        }
                        self.guard().set(BYPASSED, 0);
                    } else {
                        let State { generation, head, end, .. } = self.state;
                        self.seal(generation, head, self.journal.boot_count());
                        if self.write(end)$(.$await)?? {
                            self.confirm_journal(self.entry.sequence());
                            saved += 1;
                        }
                    }
                }
                Ok(saved)
            }

            /// Records the head in flash.
            $($async)? fn write_head(&mut self) -> Result<(), StoreError<F::Error>> {
                self.defects = 0;
                while self.state.room >= MAX_CELLS {
                    self.mark(self.state.generation, self.state.head);
                    if self.write(self.state.end)$(.$await)?? {
                        return Ok(());
                    }
                }
                self.compact()$(.$await)?
            }

            /// Copies the journal's next unsaved record to `entry`. Returns `false` if there is none.
            #[inline(never)]
            fn peek_journal(&mut self) -> bool {
                while peek_into(self.journal, &mut self.entry) {
                    // A reset or an error after the write leaves a saved record in the journal.
                    let is_saved = self.entry.next_sequence() == self.state.next_sequence;
                    if !is_saved || self.guard().get(BYPASSED) != 0 {
                        return true;
                    }
                    self.confirm_journal(self.entry.sequence());
                }
                false
            }

            #[inline(never)]
            fn confirm_journal(&self, sequence: u32) -> bool {
                self.journal.lock(|raw| raw.confirm(sequence))
            }

            /// Makes `peek` fall back to the journal, and reports that.
            #[inline(never)]
            fn fail(&mut self) {
                self.is_failing = true;
                if !core::mem::replace(&mut self.is_failure_logged, true) {
                    log(self.journal, boot::STORE_FAILED);
                }
            }

            fn guard(&self) -> Guard<'a> {
                self.journal.raw.guard()
            }

            #[inline(never)]
            fn seal(&mut self, generation: u32, head: usize, boot: u16) {
                self.entry.seal(generation, head, boot, self.state.is_defect_reported);
            }

            fn offset(&self, cell: usize) -> u32 {
                self.start + cell as u32 * CELL as u32
            }

            #[inline(never)]
            fn mark(&mut self, generation: u32, head: usize) {
                self.entry.set_mark(self.state.next_sequence);
                self.seal(generation, head, self.state.boot);
            }

            /// Reads the entry at a position. Returns its length, or 0 if it is not intact.
            $($async)? fn read(&mut self, at: usize) -> Result<usize, StoreError<F::Error>> {
                let mut cells = 0;
                loop {
                    let (cell, offset, guard) = (at + cells, self.offset(at + cells), self.guard());
                    let Some(buffer) = self.entry.cell_to_read(cells) else {
                        return Ok(if self.entry.is_intact() { cells } else { 0 });
                    };
                    if !guard.allows(cell, self.bank_cells) {
                        return Ok(0);
                    }
                    $read_cell(&mut self.flash, offset, buffer, guard, cell)$(.$await)?
                        .map_err(StoreError::Flash)?;
                    guard.was_read(cell);
                    cells += 1;
                }
            }

            /// Reads the first unconfirmed record and returns its position, which is at least `end`
            /// if there is none.
            $($async)? fn read_first(&mut self) -> Result<usize, StoreError<F::Error>> {
                let mut at = self.state.head;
                while at < self.state.end && self.read(at)$(.$await)?? < MIN_RECORD_CELLS {
                    at += 1;
                }
                Ok(at)
            }

            /// Reads the first unconfirmed record, and returns whether there is one.
            $($async)? fn find_first(&mut self) -> Result<bool, StoreError<F::Error>> {
                if !self.state.is_known {
                    self.load()$(.$await)??;
                }
                let at = self.read_first()$(.$await)??;
                let is_found = at < self.state.end;
                self.state.first_sequence = self.entry.sequence();
                self.state.first_end = if is_found { at + self.entry.cells() } else { 0 };
                Ok(is_found)
            }

            /// Writes the entry and reads it back. Returns `false` if the cells are defective, in
            /// which case the caller tries again after them.
            $($async)? fn write(&mut self, at: usize) -> Result<bool, StoreError<F::Error>> {
                // If this call fails or is canceled, the next write starts with a compaction.
                let room = core::mem::take(&mut self.state.room);
                self.is_failing = true;
                // `ALL_CONFIRMED` must not cover this entry.
                self.guard().set(HEAD, self.state.head as u32);
                let (offset, check, cells) = (self.offset(at), self.entry.check(), self.entry.cells());
                // Some drivers report a defective cell as an error, and some do not notice it.
                let outcome = self.flash.write(offset, self.entry.bytes())$(.$await)?;
                let is_written = self.read(at)$(.$await)?? != 0 && self.entry.check() == check;
                if !is_written && self.defects < MAX_DEFECTS {
                    self.step_over(cells, room);
                    return Ok(false);
                }
                outcome.map_err(StoreError::Flash)?;
                if !is_written {
                    return Err(StoreError::Verify);
                }
                if self.entry.head() != NO_HEAD {
                    self.adopt(at + cells);
                }
                Ok(true)
            }

            /// Takes the state from the entry that has just been written.
            #[inline(never)]
            fn adopt(&mut self, end: usize) {
                self.state = State::of(&self.entry, end, self.bank_cells);
                (self.is_failing, self.is_failure_logged) = (false, false);
                // A bank that gets this full was worth its erase. A compaction alone fills less.
                if self.state.room < self.bank_cells / 4 {
                    self.guard().end_backoff();
                }
            }

            #[inline(never)]
            fn step_over(&mut self, cells: usize, room: usize) {
                self.defects += 1;
                // A compaction has no room in the active bank, and keeps its own position.
                if let Some(left) = room.checked_sub(cells) {
                    (self.state.end, self.state.room) = (self.state.end + cells, left);
                }
                if !self.state.is_defect_reported {
                    log(self.journal, boot::FLASH_DEFECT);
                }
            }

            /// Reads the state from the newest entry.
            $($async)? fn load(&mut self) -> Result<(), StoreError<F::Error>> {
                if !self.guard().allows_any() {
                    return Err(StoreError::Unreadable);
                }
                let (mut state, mut at) = (State::default(), 0);
                while at < 2 * self.bank_cells {
                    let cells = self.read(at)$(.$await)??;
                    let entry = &self.entry;
                    let has_head = cells != 0 && entry.head() != NO_HEAD;
                    if has_head && entry.generation() >= state.generation {
                        state = State::of(entry, at + cells, self.bank_cells);
                    } else if at < state.end + state.room && !entry.is_blank() {
                        state.room = 0;
                    }
                    at += cells.max(1);
                }
                self.resume(&state);
                Ok(())
            }

            /// Combines the state in flash with what the guard knows.
            #[inline(never)]
            fn resume(&mut self, loaded: &State) {
                let (guard, state) = (self.guard(), &mut self.state);
                state.copy_from(loaded);
                state.is_known = true;
                // A compaction leaves a bank with unreadable cells, or erases it.
                if !guard.allows_all() {
                    state.room = 0;
                }
                let head = guard.get(HEAD);
                if head == ALL_CONFIRMED {
                    state.head = state.end;
                } else if (state.head..=state.end).contains(&(head as usize)) {
                    state.head = head as usize;
                }
                self.journal.lock(|raw| raw.continue_from(state.boot, state.next_sequence));
            }

            /// Moves the unconfirmed records to the other bank, merging the repeats.
            $($async)? fn compact(&mut self) -> Result<(), StoreError<F::Error>> {
                if !self.guard().may_erase() {
                    return Err(StoreError::Postponed);
                }
                // Each attempt is reported, in case the journal has dropped the earlier report.
                (self.is_failing, self.is_failure_logged) = (true, false);
                // A write that reported a failure may have succeeded.
                self.load()$(.$await)??;
                self.state.room = 0;
                let is_in_first = (1..=self.bank_cells).contains(&self.state.end);
                let bank = if is_in_first { self.bank_cells } else { 0 };
                let (from, to) = (self.offset(bank), self.offset(bank + self.bank_cells));
                self.flash.erase(from, to)$(.$await)?.map_err(StoreError::Flash)?;
                self.guard().erased(bank);

                let first = self.read_first()$(.$await)??;
                let (mut plan, mut at) = (Plan::EMPTY, self.state.end);
                while at > first {
                    at -= 1;
                    if self.read(at)$(.$await)?? >= MIN_RECORD_CELLS {
                        plan.add(&self.entry, at, at == first, self.bank_cells);
                    }
                }

                let (generation, mut end) = (self.state.generation.wrapping_add(1), bank);
                loop {
                    if let Some(cause) = plan.next() {
                        let (mut merged, mut at) = (Entry::EMPTY, usize::from(cause.first));
                        while at <= usize::from(cause.last) {
                            let cells = self.read(at)$(.$await)??;
                            let matches = cells >= MIN_RECORD_CELLS && self.entry.cause() == cause.hash;
                            match (matches, at == usize::from(cause.first)) {
                                (true, true) => merged.copy_from(&self.entry),
                                (true, false) => merged.merge(&self.entry),
                                (false, true) => return Err(StoreError::Verify),
                                (false, false) => {}
                            }
                            at += cells.max(1);
                        }
                        self.entry.copy_from(&merged);
                        plan.number(&mut self.entry);
                        self.seal(generation, NO_HEAD, self.state.boot);
                    } else {
                        self.mark(generation, bank);
                        self.state.is_known = false;
                    }
                    let at = end;
                    end += self.entry.cells();
                    // Defects may have used up the room for the write that follows the compaction.
                    if end + MAX_CELLS > bank + self.bank_cells {
                        return Err(StoreError::Verify);
                    }
                    if self.write(at)$(.$await)?? {
                        if plan.next().is_none() {
                            return Ok(());
                        }
                        plan.finish(&self.entry);
                    }
                }
            }
        }

        impl<F: $NorFlash> fmt::Debug for $Store<'_, F> {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.debug_struct(stringify!($Store))
                    .field("range", &(self.start..self.offset(2 * self.bank_cells)))
                    .finish_non_exhaustive()
            }
        }
    };
}

store! {
    /// A queue of records in NOR flash, which sits between a [`Journal`] and the link to the host.
    /// For an async driver, use [`AsyncStore`].
    ///
    /// ```standalone_crate
    /// # use derrno::log::{Store, StoreError};
    /// # use embedded_storage::nor_flash::NorFlash;
    /// # derrno::journal!(JOURNAL, slots = 16, clock = || 0);
    /// # fn send_and_flush(_: &[u8]) -> Result<(), ()> { Ok(()) }
    /// # fn run<F: NorFlash>(flash: F) -> Result<(), StoreError<F::Error>> {
    /// let mut store = Store::open(flash, 0x3_0000..0x3_4000, &JOURNAL)?;
    /// // At startup, and then every few minutes:
    /// store.save().ok(); // a failure is logged, and the loop below still sends everything
    /// while let Some(record) = store.peek() {
    ///     // Wait until the frame has left the device, because a reset loses a queued frame.
    ///     if send_and_flush(&record.to_frame()).is_err() {
    ///         break;
    ///     }
    ///     store.confirm(&record);
    /// }
    /// # Ok(()) }
    /// # fn main() {}
    /// ```
    ///
    /// A record leaves the journal only after it is in flash. If the power fails after you have
    /// sent a record and before it is confirmed, it is delivered twice; [`Tracker`](super::Tracker)
    /// and `derrno decode` detect such duplicates. Do not also drain the journal directly: a record
    /// that you remove from the journal is never saved to flash.
    ///
    /// The store is never full. When it runs out of space, it merges repeats as the journal does,
    /// and keeps as many distinct records as fit in a quarter of the range, up to 4 KiB. A record
    /// takes 64 to 128 bytes. Beyond that, the least severe records are dropped and counted, except
    /// that fatal records can claim only half of the space. A date is kept for as long as a record
    /// of its boot is.
    ///
    /// No byte is written twice between erases. The interval between calls to [`save`](Self::save)
    /// determines both the wear and how many events a power failure can lose. The firmware
    /// reference has measurements.
    ///
    /// # If the flash fails
    ///
    /// The store steps over cells that do not retain a write, and logs `boot:FLASH_DEFECT` the first
    /// time. If reading a cell resets the device twice in a row, as a torn word can on flash with
    /// error-correcting codes, the store ignores the rest of that half until it has erased it.
    ///
    /// If it cannot save at all, for example because an erase fails, it logs `boot:STORE_FAILED`,
    /// and [`peek`](Self::peek) returns the journal's records too. They still survive a reset, but
    /// not a power loss. Of the calls that need an erase, only the 1st, 2nd, 4th, 8th and so on try
    /// it, at most 65,536 calls apart, until the erased half has been put to use. That count also
    /// survives a reset.
    ///
    /// # Examples
    ///
    /// The driver implements [`NorFlash`] from embedded-storage 0.3. The range uses the driver's
    /// offsets, which may differ from memory addresses. **The store erases that range**, so reserve
    /// it in your linker script. You can call [`Journal::log_boot`] before or after `open`.
    ///
    /// This test shows that a saved record survives a power loss. To run it on a host, enable the
    /// `std` feature of the `critical-section` crate.
    ///
    /// ```standalone_crate
    /// use derrno::codes::dqlite;
    /// use derrno::log::{Journal, Memory, Store};
    /// # use embedded_storage::nor_flash::*;
    /// # struct Flash(Vec<u8>);
    /// # impl ErrorType for Flash { type Error = NorFlashErrorKind; }
    /// # impl ReadNorFlash for Flash {
    /// #     const READ_SIZE: usize = 1;
    /// #     fn capacity(&self) -> usize { self.0.len() }
    /// #     fn read(&mut self, at: u32, bytes: &mut [u8]) -> Result<(), Self::Error> {
    /// #         Ok(bytes.copy_from_slice(&self.0[at as usize..][..bytes.len()]))
    /// #     }
    /// # }
    /// # impl NorFlash for Flash {
    /// #     const WRITE_SIZE: usize = 4;
    /// #     const ERASE_SIZE: usize = 0x1000;
    /// #     fn erase(&mut self, from: u32, to: u32) -> Result<(), Self::Error> {
    /// #         Ok(self.0[from as usize..to as usize].fill(0xff))
    /// #     }
    /// #     fn write(&mut self, at: u32, bytes: &[u8]) -> Result<(), Self::Error> {
    /// #         Ok(self.0[at as usize..][..bytes.len()].copy_from_slice(bytes))
    /// #     }
    /// # }
    /// # let mut flash = Flash(vec![0xff; 0x4000]);
    /// # fn now_ms() -> u32 { 7 }
    ///
    /// const LOG_PAGES: core::ops::Range<u32> = 0x2000..0x4000; // two pages of 4 KiB
    /// derrno::journal!(JOURNAL, slots = 16, clock = now_ms);
    /// let mut store = Store::open(&mut flash, LOG_PAGES, &JOURNAL)?;
    ///
    /// let locked = dqlite::from_failure(5, "database is locked");
    /// derrno::log!(locked);
    /// assert_eq!(store.peek(), None); // the record is only in RAM
    /// assert_eq!(store.save(), Ok(1));
    ///
    /// // After a power loss, the journal is empty.
    /// let memory = Memory::<16>::new();
    /// let journal = Journal::new(&memory, now_ms);
    /// let mut store = Store::open(&mut flash, LOG_PAGES, &journal)?;
    /// assert_eq!(store.peek().unwrap().status, locked);
    /// # Ok::<(), derrno::log::StoreError<NorFlashErrorKind>>(())
    /// ```
    Store, NorFlash, read_cell
}

store! {
    /// A [`Store`] for an async flash driver. Both types write the same bytes.
    ///
    /// A future may be canceled at any point, which counts as a failed write, provided that the
    /// driver finishes or aborts the canceled operation before it starts another.
    ///
    /// # Examples
    ///
    /// The driver implements [`NorFlash`](AsyncNorFlash) from embedded-storage-async 0.4.
    /// [`Store`](Store#examples) explains the range.
    ///
    /// ```standalone_crate
    /// use derrno::codes::dqlite;
    /// use derrno::log::{AsyncStore, Record};
    /// # use embedded_storage_async::nor_flash::*;
    /// # struct Flash(Vec<u8>);
    /// # impl ErrorType for Flash { type Error = NorFlashErrorKind; }
    /// # impl ReadNorFlash for Flash {
    /// #     const READ_SIZE: usize = 1;
    /// #     fn capacity(&self) -> usize { self.0.len() }
    /// #     async fn read(&mut self, at: u32, bytes: &mut [u8]) -> Result<(), Self::Error> {
    /// #         Ok(bytes.copy_from_slice(&self.0[at as usize..][..bytes.len()]))
    /// #     }
    /// # }
    /// # impl NorFlash for Flash {
    /// #     const WRITE_SIZE: usize = 4;
    /// #     const ERASE_SIZE: usize = 0x1000;
    /// #     async fn erase(&mut self, from: u32, to: u32) -> Result<(), Self::Error> {
    /// #         Ok(self.0[from as usize..to as usize].fill(0xff))
    /// #     }
    /// #     async fn write(&mut self, at: u32, bytes: &[u8]) -> Result<(), Self::Error> {
    /// #         Ok(self.0[at as usize..][..bytes.len()].copy_from_slice(bytes))
    /// #     }
    /// # }
    /// # let flash = Flash(vec![0xff; 0x4000]);
    /// # #[derive(Default)]
    /// # struct Uart { queued: Vec<u8>, sent: Vec<u8> }
    /// # type Sent = Result<(), ()>;
    /// # impl Uart {
    /// #     async fn write_all(&mut self, b: &[u8]) -> Sent { Ok(self.queued.extend(b)) }
    /// #     async fn flush(&mut self) -> Sent { Ok(self.sent.append(&mut self.queued)) }
    /// # }
    /// # let mut uart = Uart::default();
    /// # fn now_ms() -> u32 { 7 }
    ///
    /// derrno::journal!(JOURNAL, slots = 16, clock = now_ms);
    /// # let mut task = core::pin::pin!(async {
    /// const LOG_PAGES: core::ops::Range<u32> = 0x2000..0x4000; // two pages of 4 KiB
    /// let mut store = AsyncStore::open(flash, LOG_PAGES, &JOURNAL).await.expect("a valid range");
    ///
    /// let locked = dqlite::from_failure(5, "database is locked");
    /// derrno::log!(locked);
    ///
    /// // At startup, and then every few minutes:
    /// store.save().await.ok(); // a failure is logged, and the loop below still sends everything
    /// while let Some(record) = store.peek().await {
    ///     // Flush before confirming, because a reset loses a queued frame.
    ///     if uart.write_all(&record.to_frame()).await.is_err() || uart.flush().await.is_err() {
    ///         break; // the record stays in the store
    ///     }
    ///     store.confirm(&record).await;
    /// }
    /// assert_eq!(Record::from_frame(&uart.sent).unwrap().status, locked);
    /// # });
    /// # let mut context = core::task::Context::from_waker(core::task::Waker::noop());
    /// # while task.as_mut().poll(&mut context).is_pending() {}
    /// ```
    AsyncStore, AsyncNorFlash, read_cell_async, async, await
}

#[inline(never)]
fn log(journal: &Journal<'_>, code: Status) {
    journal.log(code, Severity::ERROR, 0, Args::new([]));
}

/// Copies the journal's next record to `entry`. Returns `false` if there is none.
#[inline(never)]
fn peek_into(journal: &Journal<'_>, entry: &mut Entry) -> bool {
    let record = journal.peek();
    if let Some(record) = &record {
        entry.set_record(record, journal.lock(|raw| raw.peeked_level()));
    }
    record.is_some()
}

#[inline]
fn read_cell<F: NorFlash>(
    flash: &mut F,
    offset: u32,
    buffer: &mut [u8],
    guard: Guard<'_>,
    cell: usize,
) -> Result<(), F::Error> {
    guard.watch(cell, || flash.read(offset, buffer))
}

/// Only the polls are watched, so that a crash in another task is not blamed on the cell.
#[inline]
async fn read_cell_async<F: AsyncNorFlash>(
    flash: &mut F,
    offset: u32,
    buffer: &mut [u8],
    guard: Guard<'_>,
    cell: usize,
) -> Result<(), F::Error> {
    let mut read = pin!(flash.read(offset, buffer));
    poll_fn(|context| guard.watch(cell, || read.as_mut().poll(context))).await
}
