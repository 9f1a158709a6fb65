//! The variants of a domain: rows that apply to a number in one context only.

use super::hash::Perfect;
use crate::verdict::Verdict;

/// A slot of [`Variants`]. An empty slot has context 0. Packing reduces the size from 12 bytes
/// to 10.
#[derive(Clone, Copy)]
#[repr(C, packed(2))]
pub struct Variant {
    native: i32,
    verdict: u32,
    /// The context as a status stores it.
    context: u8,
}

impl Variant {
    /// Creates a slot. This is called by generated code.
    #[must_use]
    pub const fn new(native: i32, context: u8, verdict: u32) -> Variant {
        Variant {
            native,
            verdict,
            context,
        }
    }

    /// Combines a number and a context into a hash key.
    #[must_use]
    pub const fn key(native: i32, context: u8) -> u64 {
        native as u32 as u64 | (context as u64) << 32
    }
}

/// A perfect hash table that maps a number and a context to a verdict.
pub struct Variants {
    /// Maps a [key](Variant::key) to its slot.
    pub perfect: Perfect,
    /// The slots.
    pub slots: &'static [Variant],
}

impl Variants {
    /// The table for a domain that has no variants.
    pub const EMPTY: Variants = Variants {
        perfect: Perfect::EMPTY,
        slots: &[],
    };

    /// Returns the [bits](Variants::bit) of the numbers that have a variant whose context byte is
    /// in the range of the HTTP statuses.
    #[allow(dead_code)] // depends on the target and the enabled systems
    pub(crate) const fn http_numbers(&self) -> u64 {
        let (mut set, mut i) = (0, 0);
        while i < self.slots.len() {
            if self.slots[i].context >= crate::status::FIRST_HTTP_BYTE {
                set |= Variants::bit(self.slots[i].native);
            }
            i += 1;
        }
        set
    }

    /// Returns the bit that stands for a number in a set. Many numbers share it.
    #[inline]
    pub(crate) const fn bit(native: i32) -> u64 {
        1 << (native as u32 % u64::BITS)
    }

    /// Returns the verdict of the variant for a status. In firmware, all domains share this code.
    #[cfg_attr(target_pointer_width = "64", inline(always))]
    #[cfg_attr(not(target_pointer_width = "64"), inline(never))]
    pub(crate) fn verdict(&self, status: crate::Status) -> Option<Verdict> {
        Some(self.find(status.native(), status.context_byte())?.1)
    }

    /// Returns the slot and the verdict of the variant with exactly this number and context.
    #[inline]
    pub(crate) const fn find(&self, native: i32, context: u8) -> Option<(usize, Verdict)> {
        let slot = self.perfect.slot(Variant::key(native, context));
        if slot >= self.slots.len() {
            return None;
        }
        let variant = self.slots[slot];
        // Without the first test, the number 0 would match an empty slot.
        if context != 0 && variant.context == context && variant.native == native {
            Some((slot, Verdict::from_bits(variant.verdict)))
        } else {
            None
        }
    }

    /// Returns the status in a context if its number has a variant for it, and otherwise unchanged.
    #[cfg(any(feature = "kafka", feature = "sqlstate"))]
    pub(crate) fn select(&self, status: crate::Status, context: crate::Context) -> crate::Status {
        let variant = status.with_context(context);
        match self.find(status.native(), variant.context_byte()) {
            Some(_) => variant,
            None => status,
        }
    }
}

/// A set of native numbers, stored as a perfect hash table.
#[cfg(feature = "sqlstate")]
pub struct Numbers {
    /// Maps a number to its slot.
    pub perfect: Perfect,
    /// The number in each slot. An unused slot contains a copy of another slot.
    pub slots: &'static [i32],
}

#[cfg(feature = "sqlstate")]
impl Numbers {
    #[inline]
    pub(crate) fn contains(&self, native: i32) -> bool {
        self.slots.get(self.perfect.slot(native as u32 as u64)) == Some(&native)
    }
}
