//! Maps a native number to its verdict and its row.
//!
//! Every domain uses the same two structures:
//!
//! - A *dense range* has a verdict for each number, or for each block of 2, 4 or 8 numbers,
//!   followed by one verdict for all numbers outside it. A lookup consists of a subtraction, a
//!   clamp and a load.
//! - A hash table of *sparse entries* holds the numbers that are outside the range, and those whose
//!   verdict differs from that of their block. The hash table is read in parallel with the range,
//!   and takes precedence over it.
//!
//! For example, the codes 0, 2 and 900000 give the dense range 0 to 2, with the entries
//! `[verdict(0), unknown, verdict(2), unknown]`. The numbers 7 and 900000 are both clamped to index
//! 3, but the sparse entry for 900000 overrides the result.
//!
//! | domain | dense range | sparse entries |
//! | --- | --- | --- |
//! | most | all codes | none |
//! | dqlite | only 0 | all codes, which are widely scattered |
//! | SQLite | primary codes, by the low byte | extended codes |
//! | mbedTLS | primary codes, by all but the low seven bits: a block of 128 has the verdict of its last number | all other codes |
//! | HTTP statuses | blocks of eight: the status class | the assigned statuses |
//! | JetStream, Kafka | one number | all codes, by a perfect hash |
//! | SQLSTATE | one number | all codes, by a perfect hash; an unlisted number is looked up again by its class |
//!
//! No branch depends on the number, so an unlisted number takes the same time to look up as a
//! listed one. The exception is SQLSTATE, whose unlisted numbers are looked up twice.

use super::hash::Perfect;
use super::variants::Variants;
use crate::kind::Kind;
use crate::verdict::Verdict;

/// The row index that means "no row".
pub const NONE: u16 = u16::MAX;

/// The default verdict for an unlisted number.
pub(crate) const UNKNOWN: Verdict = Verdict::from_kind(Kind::UNKNOWN).into_unlisted();

/// The lookup structure that maps a domain's native numbers to verdicts.
#[derive(Clone, Copy)]
pub struct Index {
    /// The verdicts for the dense range, followed by the verdict for all numbers outside it.
    pub dense: &'static [u32],
    /// The first number of the dense range.
    pub low: i32,
    /// Each dense verdict covers `1 << block` numbers.
    pub block: u8,
    /// The bits of a number, relative to `low`, that index the dense range: either all bits, or
    /// only those of the primary code.
    pub mask: i32,
    /// The bits of a number that form its primary code, or -1 if the domain has no primary codes.
    /// Unless the dense range holds the primary codes, an unlisted number is looked up a second
    /// time by its primary code.
    pub primary: i32,
    /// The sparse entries, each encoded as `number << 33 | verdict`; see `choose`. An empty slot is
    /// all ones.
    pub sparse: &'static [u64],
    /// The hash function that locates a sparse entry.
    pub hash: Hash,
}

/// The hash function that locates a sparse entry.
#[derive(Clone, Copy)]
pub enum Hash {
    /// There are no sparse entries.
    None,
    /// A multiplicative hash that uses the upper bits of a 32-bit product. The fields are the
    /// multiplier and the shift.
    Multiply(u32, u8),
    /// A perfect hash, used if a multiplicative hash would have collisions.
    Perfect(Perfect),
}

impl Index {
    /// Returns the verdict for a number. The index is a constant, so the compiler can optimize away
    /// unnecessary steps.
    #[inline(always)]
    #[must_use]
    pub const fn classify(&self, native: i32) -> Verdict {
        let verdict = Verdict::from_bits(self.lookup_once(native));
        if self.has_second_lookup() && verdict.is_unlisted() {
            return Verdict::from_bits(self.lookup_once(native & self.primary)).into_unlisted();
        }
        verdict
    }

    /// Returns whether an unlisted number is looked up again by its primary code.
    #[must_use]
    pub const fn has_second_lookup(&self) -> bool {
        self.primary != self.mask
    }

    /// Returns the verdict of the number's sparse entry, or else its dense verdict.
    #[inline(always)]
    const fn lookup_once(&self, native: i32) -> u32 {
        let dense = self.in_dense(native);
        match self.slot(native) {
            Some(slot) if slot < self.sparse.len() => choose(self.sparse[slot], native, dense),
            _ => dense,
        }
    }

    /// Returns the verdict from the dense range. If the lookup falls back to the number's primary
    /// code, the verdict is marked unlisted.
    #[inline(always)]
    const fn in_dense(&self, native: i32) -> u32 {
        let index = self.dense_index(native);
        // The index is always in range. `get` is not const, and plain indexing could link a panic.
        let verdict = if index < self.dense.len() {
            self.dense[index]
        } else {
            UNKNOWN.bits()
        };
        // Bit 31 marks a verdict as unlisted.
        verdict | ((native & self.mask != native) as u32) << 31
    }

    /// Returns the index of a number in the dense range, or the last index if the number is out of
    /// range.
    #[inline(always)]
    const fn dense_index(&self, native: i32) -> usize {
        // A number below `low` wraps around to a large index, so one clamp covers both ends.
        let index = (native.wrapping_sub(self.low) & self.mask) as u32 >> self.block;
        let outside = self.dense.len() as u32 - 1;
        (if index < outside { index } else { outside }) as usize
    }

    /// Returns the only slot that can hold the number's sparse entry, or `None` if there are no
    /// sparse entries.
    #[inline(always)]
    const fn slot(&self, native: i32) -> Option<usize> {
        match &self.hash {
            Hash::None => None,
            Hash::Multiply(factor, shift) => {
                Some(((native as u32).wrapping_mul(*factor) >> *shift) as usize)
            }
            Hash::Perfect(perfect) => Some(perfect.slot(native as u32 as u64)),
        }
    }
}

/// XORs `native` out of a sparse entry. The result is the verdict (below 2^32) if the entry is for
/// that number, and at least 2^33 otherwise.
#[inline]
const fn residue(entry: u64, native: i32) -> u64 {
    entry ^ (native as u64) << 33
}

/// Returns the verdict of a sparse entry if the entry is for `native`, and `dense` otherwise.
/// Taking a minimum avoids a branch.
///
/// For example, the number 5 with the verdict 0x123 is stored as `5 << 33 | 0x123`. XORing out 5
/// leaves 0x123, which is less than `dense` + 2^32. XORing out 6 leaves `3 << 33 | 0x123`, which is
/// greater.
///
/// An entry has no room for the top bit of its number. The generator ensures that the number with
/// that bit flipped maps to another slot.
#[inline]
const fn choose(entry: u64, native: i32, dense: u32) -> u32 {
    let (residue, dense) = (residue(entry, native), dense as u64 | 1 << 32);
    (if residue < dense { residue } else { dense }) as u32
}

/// Maps a number and a context to the index of a row. Its arrays are parallel to those of an
/// [`Index`] and of [`Variants`], and contain [`NONE`] where there is no row.
pub struct RowIndex {
    /// The index that maps numbers to verdicts.
    pub index: &'static Index,
    /// The base row of each number in the dense range. Empty if each dense verdict covers a block
    /// of numbers.
    pub dense: &'static [u16],
    /// The base row of each sparse entry.
    pub sparse: &'static [u16],
    /// The variants.
    pub variants: &'static Variants,
    /// The row of each variant.
    pub variant_rows: &'static [u16],
}

impl RowIndex {
    /// Returns the base row of a number.
    pub(crate) const fn base(&self, native: i32) -> Option<u16> {
        let index = self.index;
        let (rows, at) = match index.slot(native) {
            Some(slot)
                if slot < index.sparse.len() && residue(index.sparse[slot], native) >> 32 == 0 =>
            {
                (self.sparse, slot)
            }
            _ if native & index.mask == native => (self.dense, index.dense_index(native)),
            _ => return None,
        };
        if at < rows.len() && rows[at] != NONE {
            Some(rows[at])
        } else {
            None
        }
    }

    /// Returns the variant of a number for a context byte, or else its base row.
    pub(crate) fn find(&self, native: i32, context: u8) -> Option<u16> {
        let variant = if context == 0 {
            None
        } else {
            self.variants.find(native, context)
        };
        match variant {
            Some((slot, _)) => self.variant_rows.get(slot).copied(),
            None => self.base(native),
        }
    }
}
