//! The stack words in the record of a crash.

use core::fmt;
use core::ops::Deref;

/// The maximum number of entries in a [`Backtrace`]. A deeper stack continues in
/// [attachments](super::Record::backtrace_piece).
pub const MAX_BACKTRACE: usize = 12;

/// An entry has 28 bits, so that it takes at most four bytes in a frame.
const ENTRY_MASK: u32 = (1 << 28) - 1;

/// Words from the stack of a crash, with their positions. They are not a list of callers:
/// `derrno decode` needs the ELF file to unwind them. This type dereferences to a slice of
/// [entries](super#backtrace).
///
/// The handlers that `crash_handlers!` defines fill it in, and it is sent with its record.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Backtrace {
    pub(super) len: usize,
    /// The words after the first `len` are 0.
    entries: [u32; MAX_BACKTRACE],
}

impl Backtrace {
    /// A backtrace without entries.
    pub const EMPTY: Backtrace = Backtrace {
        len: 0,
        entries: [0; MAX_BACKTRACE],
    };

    /// Keeps the low 28 bits of the first [`MAX_BACKTRACE`] entries.
    #[must_use]
    pub fn new(entries: &[u32]) -> Backtrace {
        let mut backtrace = Backtrace::EMPTY;
        backtrace.fill(entries.iter().copied());
        backtrace
    }

    /// Fills an empty backtrace.
    #[inline]
    pub(super) fn fill(&mut self, entries: impl Iterator<Item = u32>) {
        for (target, entry) in self.entries.iter_mut().zip(entries) {
            *target = entry & ENTRY_MASK;
            self.len += 1;
        }
    }
}

impl Deref for Backtrace {
    type Target = [u32];

    #[inline]
    fn deref(&self) -> &[u32] {
        self.entries.get(..self.len).unwrap_or(&[])
    }
}

impl fmt::Debug for Backtrace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x?}", &**self)
    }
}
