//! The part of the combined table that belongs to one domain; see `lookup/any.rs`.

/// Where the codes of a domain are in the table of all domains.
#[derive(Clone, Copy)]
pub struct Region {
    /// The multiplier of a number.
    pub factor: u64,
    /// The number of slots minus one.
    pub mask: u32,
    /// The first slot.
    pub first: u32,
    /// The verdict of all numbers that have no slot, or [`DELEGATE`].
    pub unlisted: u32,
}

/// A marker in place of a verdict: call the domain's own lookup.
pub const DELEGATE: u32 = u32::MAX;

impl Region {
    /// The only slot that can hold a number.
    #[inline(always)]
    #[must_use]
    pub const fn slot(&self, native: i32) -> usize {
        let hash = (native as u32 as u64).wrapping_mul(self.factor) >> 32;
        (hash as u32 & self.mask).wrapping_add(self.first) as usize
    }
}
