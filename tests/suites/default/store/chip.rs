//! A simulated write-once NOR flash, whose operations can be interrupted.

use std::cell::RefCell;
use std::future::poll_fn;
use std::task::Poll;

use derrno_tests::random::Random;
use embedded_storage::nor_flash::{ErrorType, NorFlash, NorFlashErrorKind, ReadNorFlash};
use embedded_storage_async::nor_flash as asynch;

pub(super) const PAGE: usize = 512;

/// Every access must be aligned to the largest write size, and so suits each smaller one.
const UNIT: usize = 32;

/// The flash offset of the range. Any access below it panics.
pub(super) const START: u32 = 3 * PAGE as u32;

/// The part of an interrupted write or erase that takes effect.
#[derive(Clone, Copy, Debug)]
pub(super) enum Tear {
    /// The first bytes.
    Prefix(usize),
    SecondHalf,
    RandomBits,
    AllButOneBit,
    All,
}

type Outcome = Result<(), NorFlashErrorKind>;
const FAILED: Outcome = Err(NorFlashErrorKind::Other);

/// The result of a read that raises an exception. The drivers turn it into a reset.
pub(super) const FAULT: Outcome = Err(NorFlashErrorKind::OutOfBounds);

/// Unwinds to the test, as a fault handler would reset the device.
pub(super) fn reset() -> ! {
    std::panic::resume_unwind(Box::new(FAULT))
}

/// A bit that neither a write nor an erase changes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Stuck {
    pub(super) bit: usize,
    pub(super) value: bool,
    /// Whether the driver reports the writes that the bit spoils.
    pub(super) is_noticed: bool,
}

/// An operation that reports an error while the device keeps running.
#[derive(Clone, Copy, Debug)]
pub(super) struct Outage {
    pub(super) operation: Operation,
    pub(super) frequency: Frequency,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Operation {
    Read,
    Write { has_effect: bool },
    Erase { has_effect: bool },
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Frequency {
    OnceAfter(usize),
    OneIn(u32),
    /// Whenever the operation includes this offset.
    At(usize),
    Always,
}

pub(super) struct Chip {
    pub(super) outage: Option<Outage>,
    /// The number of times that `cut` or `good_reads` has made an operation fail.
    pub(super) failures: usize,
    pub(super) stuck: Option<Stuck>,
    /// The number of writes that the stuck bit has spoiled.
    pub(super) spoiled: usize,
    /// Whether writes are ignored.
    pub(super) is_protected: bool,
    /// Whether reading a unit faults after an operation on it was interrupted.
    pub(super) has_ecc: bool,
    /// The offset of a unit whose reads always fault.
    pub(super) broken: Option<usize>,
    is_torn: Vec<bool>,
    /// Whether the power has failed during a write, so that reading it back fails too.
    is_off: bool,
    pub(super) bytes: Vec<u8>,
    pub(super) erased_value: u8,
    /// The number of writes and page erases before one is interrupted, and how it ends.
    pub(super) cut: Option<(usize, Tear)>,
    /// Whether an interrupted operation reports success.
    pub(super) is_silent: bool,
    /// The number of reads before one fails.
    pub(super) good_reads: usize,
    /// The number of times that each page has been erased.
    pub(super) erases: Vec<usize>,
    /// Whether each unit has been completely erased and not changed since.
    is_writable: Vec<bool>,
    random: Random,
}

impl Chip {
    pub(super) fn new(size: usize) -> Chip {
        Chip {
            outage: None,
            failures: 0,
            stuck: None,
            spoiled: 0,
            is_protected: false,
            has_ecc: false,
            broken: None,
            is_torn: vec![false; size / UNIT],
            is_off: false,
            bytes: vec![0xff; size],
            erased_value: 0xff,
            cut: None,
            is_silent: false,
            good_reads: usize::MAX,
            erases: vec![0; size / PAGE],
            is_writable: vec![false; size / UNIT],
            random: Random(1),
        }
    }

    pub(super) fn remove_first_half(&mut self) {
        let half = self.bytes.len() / 2;
        self.bytes.drain(..half);
        self.erases.drain(..half / PAGE);
        self.is_writable.drain(..half / UNIT);
        self.is_torn.drain(..half / UNIT);
    }

    pub(super) fn read(&mut self, at: usize, bytes: &mut [u8]) -> Outcome {
        assert_aligned(at, bytes);
        if std::mem::take(&mut self.is_off) {
            return FAILED;
        }
        if self.has_ecc && self.is_torn[at / UNIT] || self.broken == Some(at) {
            return FAULT;
        }
        self.good_reads = self.good_reads.wrapping_sub(1);
        if self.good_reads == usize::MAX {
            self.failures += 1;
            return FAILED;
        }
        if self.fails(Operation::Read, at, bytes.len()) {
            return FAILED;
        }
        bytes.copy_from_slice(&self.bytes[at..][..bytes.len()]);
        Ok(())
    }

    pub(super) fn write(&mut self, at: usize, bytes: &[u8]) -> Outcome {
        assert_aligned(at, bytes);
        if self.is_protected {
            return Ok(());
        }
        let units = at / UNIT..(at + bytes.len()) / UNIT;
        assert!(
            !self.is_writable[units.clone()].contains(&false),
            "{at} is not erased"
        );
        if self.fails(Operation::Write { has_effect: false }, at, bytes.len()) {
            return FAILED;
        }
        let outcome = self.change(at, bytes);
        let is_untouched = self.bytes[at..][..bytes.len()]
            .iter()
            .all(|b| *b == self.erased_value);
        self.is_writable[units].fill(is_untouched);
        self.is_off = outcome.is_err() && !self.is_silent;
        if self.stick() {
            self.spoiled += 1;
            if self.stuck.is_some_and(|stuck| stuck.is_noticed) {
                return FAILED;
            }
        }
        if self.fails(Operation::Write { has_effect: true }, at, bytes.len()) {
            return FAILED;
        }
        if self.is_silent { Ok(()) } else { outcome }
    }

    pub(super) fn erase(&mut self, at: usize) -> Outcome {
        assert!(at.is_multiple_of(PAGE));
        self.erases[at / PAGE] += 1;
        if self.fails(Operation::Erase { has_effect: false }, at, PAGE) {
            return FAILED;
        }
        let mut outcome = self.change(at, &[self.erased_value; PAGE]);
        if self.fails(Operation::Erase { has_effect: true }, at, PAGE) {
            outcome = FAILED;
        }
        self.is_writable[at / UNIT..][..PAGE / UNIT].fill(outcome.is_ok());
        self.stick();
        outcome
    }

    fn fails(&mut self, operation: Operation, at: usize, len: usize) -> bool {
        let Some(outage) = self.outage.as_mut().filter(|it| it.operation == operation) else {
            return false;
        };
        match &mut outage.frequency {
            Frequency::OnceAfter(left) => std::mem::replace(left, left.wrapping_sub(1)) == 0,
            Frequency::OneIn(n) => self.random.below(*n) == 0,
            Frequency::At(offset) => (at..at + len).contains(offset),
            Frequency::Always => true,
        }
    }

    /// Restores the stuck bit, and returns whether it had changed.
    fn stick(&mut self) -> bool {
        self.stuck.is_some_and(|Stuck { bit, value, .. }| {
            let is_changed = (self.bytes[bit / 8] >> (bit % 8) & 1 != 0) != value;
            self.bytes[bit / 8] ^= u8::from(is_changed) << (bit % 8);
            is_changed
        })
    }

    fn change(&mut self, at: usize, new: &[u8]) -> Outcome {
        let old = &mut self.bytes[at..][..new.len()];
        let Some((_, tear)) = self.cut.take_if(|(left, _)| *left == 0) else {
            self.cut = self.cut.map(|(left, tear)| (left - 1, tear));
            old.copy_from_slice(new);
            self.is_torn[at / UNIT..][..new.len() / UNIT].fill(false);
            return Ok(());
        };
        self.failures += 1;
        let before = old.to_vec();
        let last = (0..new.len()).rfind(|i| old[*i] != new[*i]);
        for (i, byte) in old.iter_mut().enumerate() {
            let bits = *byte ^ new[i];
            *byte ^= match tear {
                Tear::Prefix(len) if i >= len => 0,
                Tear::SecondHalf if i < new.len() / 2 => 0,
                Tear::RandomBits => bits & self.random.next() as u8,
                Tear::AllButOneBit if Some(i) == last => bits & (bits - 1),
                _ => bits,
            };
        }
        // A torn write damages the units that it changed in part, and a torn erase the whole page.
        for (i, unit) in old.chunks(UNIT).enumerate() {
            let is = |bytes: &[u8]| *unit == bytes[i * UNIT..][..UNIT];
            self.is_torn[at / UNIT + i] = new.len() == PAGE || !is(&before) && !is(new);
        }
        FAILED
    }
}

fn assert_aligned(at: usize, bytes: &[u8]) {
    assert!((at | bytes.len()).is_multiple_of(UNIT) && bytes.as_ptr().addr().is_multiple_of(4));
}

/// A blocking driver with the smallest write size, and an async driver with the largest. An async
/// write or erase that is interrupted never completes, so its future has to be canceled.
pub(super) struct Driver<'a>(pub(super) &'a RefCell<Chip>);

impl ErrorType for Driver<'_> {
    type Error = NorFlashErrorKind;
}

impl ReadNorFlash for Driver<'_> {
    const READ_SIZE: usize = 1;

    fn read(&mut self, offset: u32, bytes: &mut [u8]) -> Outcome {
        let outcome = self.0.borrow_mut().read((offset - START) as usize, bytes);
        if outcome == FAULT { reset() } else { outcome }
    }

    fn capacity(&self) -> usize {
        START as usize + self.0.borrow().bytes.len()
    }
}

impl NorFlash for Driver<'_> {
    const WRITE_SIZE: usize = 1;
    const ERASE_SIZE: usize = PAGE;

    fn erase(&mut self, from: u32, to: u32) -> Outcome {
        let mut pages = (from - START..to - START).step_by(PAGE);
        pages.try_for_each(|at| self.0.borrow_mut().erase(at as usize))
    }

    fn write(&mut self, offset: u32, bytes: &[u8]) -> Outcome {
        self.0.borrow_mut().write((offset - START) as usize, bytes)
    }
}

impl asynch::ReadNorFlash for Driver<'_> {
    const READ_SIZE: usize = UNIT;

    async fn read(&mut self, offset: u32, bytes: &mut [u8]) -> Outcome {
        // The first poll only waits, as a driver might for a lock.
        let mut has_waited = false;
        poll_fn(|context| match std::mem::replace(&mut has_waited, true) {
            true => Poll::Ready(()),
            false => {
                context.waker().wake_by_ref();
                Poll::Pending
            }
        })
        .await;
        ReadNorFlash::read(self, offset, bytes)
    }

    fn capacity(&self) -> usize {
        ReadNorFlash::capacity(self)
    }
}

impl asynch::NorFlash for Driver<'_> {
    const WRITE_SIZE: usize = UNIT;
    const ERASE_SIZE: usize = PAGE;

    async fn erase(&mut self, from: u32, to: u32) -> Outcome {
        let failures = self.0.borrow().failures;
        let outcome = NorFlash::erase(self, from, to);
        if self.0.borrow().failures != failures {
            return std::future::pending().await;
        }
        outcome
    }

    async fn write(&mut self, offset: u32, bytes: &[u8]) -> Outcome {
        let outcome = NorFlash::write(self, offset, bytes);
        if std::mem::take(&mut self.0.borrow_mut().is_off) {
            return std::future::pending().await;
        }
        outcome
    }
}
