//! The return addresses in the record of a crash.

use core::fmt;
use core::ops::Deref;

/// The maximum number of addresses in a [`Backtrace`].
pub const MAX_BACKTRACE: usize = 12;

/// An address takes at most four bytes in a frame if only this many low bits differ from the
/// previous address.
const REGION_BITS: u32 = 28;

/// The number of five-byte addresses that fit in a frame.
const MAX_SCATTERED: usize = 9;

/// Words from the stack that may be return addresses, innermost first. The host discards those that
/// do not follow a call instruction. This type dereferences to a slice.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Backtrace {
    pub(super) len: usize,
    /// The words after the first `len` are 0.
    pub(super) addresses: [u32; MAX_BACKTRACE],
}

impl Backtrace {
    /// A backtrace without addresses.
    pub const EMPTY: Backtrace = Backtrace {
        len: 0,
        addresses: [0; MAX_BACKTRACE],
    };

    /// Keeps as many of the first addresses as always fit in a frame: nine, or up to
    /// [`MAX_BACKTRACE`] while they all lie in one aligned region of 256 MiB.
    #[must_use]
    pub fn new(addresses: &[u32]) -> Backtrace {
        let mut backtrace = Backtrace::EMPTY;
        backtrace.fill(addresses.iter().copied());
        backtrace
    }

    /// Fills an empty backtrace.
    #[inline(always)]
    pub(super) fn fill(&mut self, addresses: impl Iterator<Item = u32>) {
        let (mut any, mut all) = (0, u32::MAX);
        for (target, address) in self.addresses.iter_mut().zip(addresses) {
            (any, all) = (any | address, all & address);
            if self.len >= MAX_SCATTERED && (any ^ all) >> REGION_BITS != 0 {
                break;
            }
            *target = address;
            self.len += 1;
        }
    }
}

impl Deref for Backtrace {
    type Target = [u32];

    #[inline]
    fn deref(&self) -> &[u32] {
        self.addresses.get(..self.len).unwrap_or(&[])
    }
}

impl fmt::Debug for Backtrace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x?}", &**self)
    }
}
