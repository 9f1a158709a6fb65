//! The memory layout of a journal, which is specified in WIRE.md. Change `FORMAT` with it.

use core::sync::atomic::{AtomicU32, Ordering, compiler_fence};

use crate::log::args::MAX_ARGS;
use crate::log::key::MULTIPLIER;
use crate::log::record::Firmware;
use crate::status::Status;
use crate::vocabulary::Severity;

/// The maximum number of slots in a journal.
pub const MAX_SLOTS: usize = 255;

/// The version of the layout. It is the low byte of both magic numbers, so firmware with another
/// layout starts a new journal.
pub(in crate::log) const FORMAT: u8 = 1;
pub(in crate::log) const MAGIC: [u32; 2] =
    [0x6e72_7200 | FORMAT as u32, 0x9a4c_3100 | FORMAT as u32];

/// The fields of a slot's `meta` word: the level, then the types of the arguments, then the
/// event's ordinal.
pub(super) const LEVEL_BITS: u32 = 3;
pub(in crate::log) const LEVEL_MASK: u32 = (1 << LEVEL_BITS) - 1;
pub(super) const ORDER_SHIFT: u32 = 8;

/// Returns the level of an event, which decides what a full journal or store keeps. Level 0 marks a
/// free slot.
#[inline]
pub(in crate::log) const fn level(severity: Severity) -> u32 {
    severity.number() as u32 + 1
}

pub(in crate::log) const INFO: u32 = level(Severity::INFO);
pub(in crate::log) const FATAL: u32 = level(Severity::FATAL);
/// A crash outranks its own message, whose level is `FATAL`.
pub(in crate::log) const CRASH: u32 = FATAL + 1;
/// A date that other records depend on outranks all of them.
pub(in crate::log) const DATE: u32 = CRASH + 1;

/// Returns whether a level is that of a fatal event.
#[inline]
#[must_use]
pub const fn is_fatal(level: u32) -> bool {
    matches!(level, FATAL | CRASH)
}

/// A slot's `tally` word holds the mask of varied arguments, and above it the number of events.
pub(super) const COUNT_SHIFT: u32 = 4;

/// The number of backtraces in a journal.
pub(super) const TRACES: usize = 4;

/// A word of journal memory. It is atomic so that a `static` can hold it without `unsafe`; the
/// journal's lock provides the synchronization.
#[derive(Debug)]
#[repr(transparent)]
pub(super) struct Word(AtomicU32);

impl Word {
    const fn new() -> Word {
        Word(AtomicU32::new(0))
    }

    #[inline]
    pub(super) fn get(&self) -> u32 {
        self.0.load(Ordering::Relaxed)
    }

    /// Stores a value. The stores happen in program order, because recovery after a reset depends
    /// on that order.
    #[inline]
    pub(super) fn set(&self, value: u32) {
        #[cfg(test)]
        super::tests::before_store(self, value);
        self.0.store(value, Ordering::Relaxed);
        compiler_fence(Ordering::Release);
    }

    /// Makes the last store one that changes nothing. RAM with ECC may hold back a store until
    /// another 64-bit word is written, and lose it in a reset.
    #[inline]
    pub(super) fn rewrite(&self) {
        self.set(self.get());
    }
}

/// A number that is stored three times, so that it survives one corrupt copy, or a reset during an
/// update.
#[derive(Debug)]
#[repr(transparent)]
pub(super) struct Counter([Word; 3]);

impl Counter {
    const fn new() -> Counter {
        Counter([const { Word::new() }; 3])
    }

    #[inline(never)]
    pub(super) fn get(&self) -> u32 {
        self.get_inline()
    }

    #[inline]
    pub(super) fn get_inline(&self) -> u32 {
        let [a, b, c] = &self.0;
        let a = a.get();
        // If the first two differ, one of them is corrupt or an update has just begun. Either way,
        // the third is intact.
        if a == b.get() { a } else { c.get() }
    }

    #[inline]
    pub(super) fn set(&self, value: u32) {
        let [a, b, c] = &self.0;
        a.set(value);
        b.set(value);
        c.set(value);
    }
}

/// The part of a journal that precedes its slots: 107 words. Every bit pattern is valid.
#[derive(Debug)]
#[repr(C)]
pub struct Header {
    pub(super) magic: [Word; 2],
    pub(super) capacity: Counter,
    pub(super) boot: Counter,
    pub(super) logged: Counter,
    pub(super) sent: Counter,
    pub(super) boot_base: Counter,
    pub(super) sequence_base: Counter,
    pub(super) undo: [Word; 4],
    pub(super) outbox: Slot,
    pub(super) dropped: Word,
    pub(super) sequence: Word,
    pub(super) seal: Word,
    /// See `ReadGuard`. The journal itself does not use these words.
    pub(super) guard: [Word; 5],
    /// Each holds the `meta` of a record, the length of its backtrace, the entries and a checksum.
    pub(super) traces: [Slot; TRACES],
}

impl Header {
    pub(in crate::log) const fn new() -> Header {
        Header {
            magic: [const { Word::new() }; 2],
            capacity: Counter::new(),
            boot: Counter::new(),
            logged: Counter::new(),
            sent: Counter::new(),
            boot_base: Counter::new(),
            sequence_base: Counter::new(),
            undo: [const { Word::new() }; 4],
            outbox: Slot::new(),
            dropped: Word::new(),
            sequence: Word::new(),
            seal: Word::new(),
            guard: [const { Word::new() }; 5],
            traces: [const { Slot::new() }; TRACES],
        }
    }

    /// Ends an operation; see [`Word::rewrite`].
    #[inline]
    pub(super) fn flush(&self) {
        self.magic[0].rewrite();
    }

    pub(super) fn counters(&self) -> [&Counter; 5] {
        [
            &self.boot,
            &self.logged,
            &self.sent,
            &self.boot_base,
            &self.sequence_base,
        ]
    }

    /// Sets every word to `next()`, in address order.
    #[cfg(any(test, feature = "std"))]
    pub(in crate::log) fn fill(&self, next: &mut impl FnMut() -> u32) {
        fill(&self.magic, next);
        fill(&self.capacity.0, next);
        for counter in self.counters() {
            fill(&counter.0, next);
        }
        fill(&self.undo, next);
        self.outbox.fill(next);
        for word in [&self.dropped, &self.sequence, &self.seal] {
            word.set(next());
        }
        fill(&self.guard, next);
        self.traces.iter().for_each(|trace| trace.fill(next));
    }

    /// Computes the seal, which is a checksum of the outbox, its dropped count and its sequence
    /// number.
    pub(super) fn computed_seal(&self) -> u32 {
        Checksum::SEED
            .add(self.outbox.get(CHECK))
            .add(self.dropped.get())
            .add(self.sequence.get())
            .finish()
    }
}

// The words of a slot.
/// 0 if the slot is free.
pub(super) const META: usize = 0;
pub(super) const KEY: usize = 1;
pub(super) const PLACE: usize = 2;
pub(super) const SITE: usize = 3;
pub(super) const VERSION: usize = 4;
pub(super) const IMAGE: usize = 5;
pub(super) const TIME: usize = 6;
pub(super) const ARGS: usize = 7;
/// The first boot number in the low 16 bits, and the last in the high 16 bits. A merge changes the
/// words from here on.
pub(super) const BOOTS: usize = ARGS + MAX_ARGS;
pub(super) const TALLY: usize = 12;
pub(super) const LAST_TIME: usize = 13;
pub(super) const CHECK: usize = 14;

// The words of a trace between `META` and `CHECK`.
pub(super) const LENGTH: usize = 1;
pub(super) const ENTRIES: usize = 2;

/// The space for one record in a journal: 15 words. Every bit pattern is valid.
#[derive(Debug)]
#[repr(transparent)]
pub struct Slot(pub(super) [Word; CHECK + 1]);

impl Slot {
    pub(in crate::log) const fn new() -> Slot {
        Slot([const { Word::new() }; CHECK + 1])
    }

    /// Sets every word to `next()`, in address order.
    #[cfg(any(test, feature = "std"))]
    pub(in crate::log) fn fill(&self, next: &mut impl FnMut() -> u32) {
        fill(&self.0, next);
    }

    #[inline]
    pub(super) fn get(&self, index: usize) -> u32 {
        self.0.get(index).map_or(0, Word::get)
    }

    #[inline]
    pub(super) fn set(&self, index: usize, value: u32) {
        if let Some(word) = self.0.get(index) {
            word.set(value);
        }
    }

    #[inline]
    pub(super) fn level(&self) -> u32 {
        self.get(META) & LEVEL_MASK
    }

    #[inline]
    pub(super) fn count(&self) -> u32 {
        self.get(TALLY) >> COUNT_SHIFT
    }

    #[inline]
    pub(super) fn firmware(&self) -> Firmware {
        Firmware {
            version: self.get(VERSION),
            image: self.get(IMAGE),
        }
    }

    /// Computes the checksum of the slot with the given `meta` word.
    #[inline(never)]
    fn computed_check(&self, meta: u32) -> u32 {
        // A loop would take twice as long on a Cortex-M0, and is not unrolled when optimizing for
        // size.
        macro_rules! unrolled {
            ($($index:literal)*) => { Checksum::SEED.add(meta)$(.add(self.get($index)))* };
        }
        unrolled!(1 2 3 4 5 6 7 8 9 10 11 12 13).finish()
    }

    /// Completes a slot whose other words have been written.
    #[inline(always)]
    pub(super) fn commit(&self, meta: u32) {
        self.set(CHECK, self.computed_check(meta));
        self.set(META, meta);
    }

    #[inline(always)]
    pub(super) fn is_intact(&self) -> bool {
        self.computed_check(self.get(META)) == self.get(CHECK)
    }

    #[inline]
    pub(super) fn is_free(&self) -> bool {
        self.get(META) == 0
    }

    #[inline]
    pub(super) fn free(&self) {
        self.set(META, 0);
        self.set(CHECK, 0);
    }
}

/// A checksum of up to 14 words that detects every error of up to three bits, and every error
/// within one word. WIRE.md has the proof.
#[derive(Clone, Copy)]
pub(super) struct Checksum {
    columns: u32,
    diagonals: u32,
}

impl Checksum {
    /// The checksum is linear: adding the changes of the last words to this value gives the change
    /// of the checksum.
    pub(super) const ZERO: Checksum = Checksum {
        columns: 0,
        diagonals: 0,
    };

    /// Not zero, so that cleared memory is not intact.
    const SEED: Checksum = Checksum {
        columns: MULTIPLIER,
        diagonals: 0,
    };

    #[inline]
    pub(super) fn add(self, word: u32) -> Checksum {
        Checksum {
            columns: self.columns ^ word,
            diagonals: self.diagonals.rotate_right(1) ^ (self.columns ^ word),
        }
    }

    #[inline]
    pub(super) fn finish(self) -> u32 {
        self.diagonals ^ self.diagonals.rotate_right(1) ^ self.columns.rotate_right(15)
    }
}

/// The memory of a journal with `N` slots, where `N` is 1 to [`MAX_SLOTS`]. It occupies
/// `428 + 60 * N` bytes.
///
/// `journal!` declares one for you. Every bit pattern is valid, so it can be placed in RAM that the
/// startup code does not initialize.
///
/// # Examples
///
/// In a test, simulate a reset by creating a second journal in the same memory:
///
/// ```
/// # #[cfg(feature = "logger")] {
/// use derrno::log::{Args, Journal, Memory};
/// use derrno::{Severity, no_response};
///
/// let memory = Memory::<4>::new();
/// Journal::new(&memory, || 0).log(no_response(), Severity::WARNING, 0, Args::new([]));
///
/// let after_reset = Journal::new(&memory, || 0);
/// assert_eq!(after_reset.boot_count(), 2);
/// assert_eq!(after_reset.peek().unwrap().status, no_response());
/// # }
/// ```
#[derive(Debug)]
#[repr(C)]
pub struct Memory<const N: usize> {
    pub(super) header: Header,
    pub(super) slots: [Slot; N],
}

impl<const N: usize> Memory<N> {
    /// Creates memory that contains no journal.
    #[must_use]
    pub const fn new() -> Memory<N> {
        const { assert!(N >= 1 && N <= MAX_SLOTS, "a journal has 1 to 255 slots") };
        Memory {
            header: Header::new(),
            slots: [const { Slot::new() }; N],
        }
    }
}

impl<const N: usize> Default for Memory<N> {
    fn default() -> Memory<N> {
        Memory::new()
    }
}

#[cfg(any(test, feature = "std"))]
fn fill(words: &[Word], next: &mut impl FnMut() -> u32) {
    for word in words {
        word.set(next());
    }
}

#[inline(never)]
pub(super) fn copy(to: &[Word], from: &[Word]) {
    for (to, from) in to.iter().zip(from) {
        to.set(from.get());
    }
}

/// Packs the domain and the context of a code into one word.
#[inline]
pub(in crate::log) const fn place_of(code: Status) -> u32 {
    code.place()
}

#[inline]
pub(in crate::log) const fn code_of(place: u32, native: u32) -> Status {
    Status::from_place(place, native as i32)
}
