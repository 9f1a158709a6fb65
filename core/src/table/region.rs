//! The part of the combined table that belongs to one domain; see `lookup/any.rs`.

/// The location of a domain's codes in the combined table.
#[derive(Clone, Copy)]
pub struct Region {
    /// The multiplier that hashes a native number.
    pub factor: u64,
    /// The number of slots minus one.
    pub mask: u32,
    /// The first slot.
    pub first: u32,
    /// The verdict for all numbers that have no slot, or [`DELEGATE`].
    pub unlisted: u32,
}

/// A sentinel verdict that tells the caller to use the per-domain lookup function.
pub const DELEGATE: u32 = u32::MAX;

impl Region {
    /// Returns the only slot that can contain this number.
    #[inline]
    #[must_use]
    pub const fn slot(&self, native: i32) -> usize {
        let hash = (native as u32 as u64).wrapping_mul(self.factor) >> 32;
        (hash as u32 & self.mask).wrapping_add(self.first) as usize
    }
}
