//! The memory layout of a journal, which is specified in WIRE.md and must never change.

use core::sync::atomic::{AtomicU32, Ordering, compiler_fence};

use crate::domain::Domain;
use crate::log::record::{Args, MAX_ARGS, Record};
use crate::status::Status;

/// The maximum number of slots in a journal.
pub const MAX_SLOTS: usize = 255;

pub(in crate::log) const MAGIC: [u32; 2] = [0x6e72_7264, 0x9a4c_31e7];

const MULTIPLIER: u32 = 0x9e37_79b1;

/// The fields of a slot's `meta` word: the level, then the number of arguments, then the event's
/// ordinal.
pub(super) const LEVEL_BITS: u32 = 3;
pub(super) const LEVEL_MASK: u32 = (1 << LEVEL_BITS) - 1;
pub(super) const ORDER_SHIFT: u32 = 6;

/// A word of journal memory. It is atomic so that a `static` can hold it without `unsafe`; the
/// journal's lock provides the synchronization.
#[derive(Debug)]
#[repr(transparent)]
pub(super) struct Word(AtomicU32);

impl Word {
    const fn new() -> Word {
        Word(AtomicU32::new(0))
    }

    #[inline(always)]
    pub(super) fn get(&self) -> u32 {
        self.0.load(Ordering::Relaxed)
    }

    /// Stores a value. The stores happen in program order, because recovery after a reset depends
    /// on that order.
    #[inline(always)]
    pub(super) fn set(&self, value: u32) {
        #[cfg(test)]
        super::tests::before_store();
        self.0.store(value, Ordering::Relaxed);
        compiler_fence(Ordering::Release);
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
        let [a, b, c] = &self.0;
        let a = a.get();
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

/// The part of a journal that precedes its slots: 41 words. Every bit pattern is valid.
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
    pub(super) undo: Tail,
    pub(super) outbox: Slot,
    pub(super) dropped: Word,
    pub(super) sequence: Word,
    pub(super) seal: Word,
    pub(super) image: Word,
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
            undo: Tail::new(),
            outbox: Slot::new(),
            dropped: Word::new(),
            sequence: Word::new(),
            seal: Word::new(),
            image: Word::new(),
        }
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
    pub(in crate::log) fn fill(&self, next: &mut impl FnMut() -> u32) {
        fill(&self.magic, next);
        fill(&self.capacity.0, next);
        for counter in self.counters() {
            fill(&counter.0, next);
        }
        fill(&self.undo.0, next);
        self.outbox.fill(next);
        for word in [&self.dropped, &self.sequence, &self.seal, &self.image] {
            word.set(next());
        }
    }

    /// Computes the seal, which is a checksum of the outbox, its dropped count and its sequence
    /// number.
    pub(super) fn computed_seal(&self) -> u32 {
        mix(
            mix(self.outbox.tail.check().get(), self.dropped.get()),
            self.sequence.get(),
        )
    }
}

/// The words of a slot that change when an event is merged into it.
#[derive(Debug)]
#[repr(transparent)]
pub(super) struct Tail([Word; 4]);

impl Tail {
    const fn new() -> Tail {
        Tail([const { Word::new() }; 4])
    }

    /// The first boot number in the low 16 bits, and the last boot number in the high 16 bits.
    pub(super) fn boots(&self) -> &Word {
        &self.0[0]
    }

    pub(super) fn count(&self) -> &Word {
        &self.0[1]
    }

    pub(super) fn last_time(&self) -> &Word {
        &self.0[2]
    }

    pub(super) fn check(&self) -> &Word {
        &self.0[3]
    }

    #[inline]
    pub(super) fn copy_from(&self, source: &Tail) {
        self.boots().set(source.boots().get());
        self.count().set(source.count().get());
        self.last_time().set(source.last_time().get());
        self.check().set(source.check().get());
    }
}

/// The space for one record in a journal: 13 words. Every bit pattern is valid.
#[derive(Debug)]
#[repr(C)]
pub struct Slot {
    /// 0 if the slot is free.
    pub(super) meta: Word,
    pub(super) key: Word,
    pub(super) place: Word,
    pub(super) site: Word,
    pub(super) time: Word,
    pub(super) args: [Word; MAX_ARGS],
    pub(super) tail: Tail,
}

impl Slot {
    pub(in crate::log) const fn new() -> Slot {
        Slot {
            meta: Word::new(),
            key: Word::new(),
            place: Word::new(),
            site: Word::new(),
            time: Word::new(),
            args: [const { Word::new() }; MAX_ARGS],
            tail: Tail::new(),
        }
    }

    /// Sets every word to `next()`, in address order.
    #[inline(never)]
    pub(in crate::log) fn fill(&self, next: &mut impl FnMut() -> u32) {
        self.meta.set(next());
        self.key.set(next());
        self.place.set(next());
        self.site.set(next());
        self.time.set(next());
        fill(&self.args, next);
        fill(&self.tail.0, next);
    }

    pub(super) fn copy_from(&self, source: &Slot) {
        self.meta.set(source.meta.get());
        self.key.set(source.key.get());
        self.place.set(source.place.get());
        self.site.set(source.site.get());
        self.time.set(source.time.get());
        for (to, from) in self.args.iter().zip(&source.args) {
            to.set(from.get());
        }
        self.tail.copy_from(&source.tail);
    }

    /// Computes the checksum of the slot with the given `meta` word. A change to any single word
    /// changes the result.
    #[inline(never)]
    pub(super) fn computed_check(&self, meta: u32) -> u32 {
        let ([a, b, c, d], [boots, count, last_time, _]) = (&self.args, &self.tail.0);
        let mut hash = mix(MULTIPLIER, meta);
        // A loop would take twice as long on a Cortex-M0, and is not unrolled when optimizing for
        // size.
        macro_rules! unrolled {
            ($($word:expr),*) => { $(hash = mix(hash, $word.get());)* };
        }
        unrolled!(
            self.key, self.place, self.site, self.time, a, b, c, d, boots, count, last_time
        );
        hash
    }

    #[inline]
    pub(super) fn is_intact(&self) -> bool {
        self.computed_check(self.meta.get()) == self.tail.check().get()
    }

    #[inline(always)]
    pub(super) fn is_free(&self) -> bool {
        self.meta.get() == 0
    }

    pub(super) fn free(&self) {
        self.meta.set(0);
        self.tail.check().set(0);
    }

    pub(super) fn to_record(&self, boot_base: u32, sequence: u32, dropped: u32) -> Record {
        let (place, site, boots) = (self.place.get(), self.site.get(), self.tail.boots().get());
        let [a, b, c, d] = &self.args;
        Record {
            status: code_of(place, key_of(place, self.key.get(), site)),
            args: Args::from_padded(
                [a.get(), b.get(), c.get(), d.get()],
                self.meta.get() >> LEVEL_BITS & 7,
            ),
            site,
            time: self.time.get(),
            boot: boots.wrapping_add(boot_base) as u16,
            count: self.tail.count().get(),
            last_time: self.tail.last_time().get(),
            last_boot: (boots >> 16).wrapping_add(boot_base) as u16,
            sequence,
            dropped,
        }
    }
}

/// The memory of a journal with `N` slots, where `N` is 1 to [`MAX_SLOTS`]. It occupies
/// `164 + 52 * N` bytes.
///
/// `journal!` declares one for you. Every bit pattern is valid, so it can be placed in RAM that the
/// startup code does not initialize.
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

#[inline(never)]
fn fill(words: &[Word], next: &mut impl FnMut() -> u32) {
    for word in words {
        word.set(next());
    }
}

#[inline(always)]
fn mix(hash: u32, word: u32) -> u32 {
    (hash ^ word).wrapping_mul(MULTIPLIER).rotate_right(15)
}

/// Converts a native code to a slot's key, or a key back to the native code.
#[inline(always)]
pub(super) fn key_of(place: u32, native: u32, site: u32) -> u32 {
    native ^ place.wrapping_add(site).wrapping_mul(MULTIPLIER)
}

/// Packs the domain and the context of a code into one word.
#[inline(always)]
pub(in crate::log) const fn place_of(code: Status) -> u32 {
    code.domain().number() as u32 | (code.details() as u32) << 16
}

#[inline(always)]
pub(in crate::log) const fn code_of(place: u32, native: u32) -> Status {
    Status::from_parts(
        Domain::new(place as u16),
        (place >> 16) as u16,
        native as i32,
    )
}
