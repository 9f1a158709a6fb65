//! From a native number to its verdict and its row.
//!
//! One shape serves every domain:
//!
//! - a *dense range* of numbers with a verdict for each (or for each block of 2, 4 or 8), and one verdict for all
//!   numbers outside: subtract, clamp, load;
//! - *sparse entries*: numbers outside the range, or that differ from their block, in a hash table: multiply, shift,
//!   load, compare. At the same time as the load from the range, not after it.
//!
//! Worked example: codes 0, 2 and 900000. The dense range is 0 to 2, its verdicts are `[of 0, unknown, of 2]`, and
//! `unknown` is that of all others. Number 1 loads verdict 1; number 7 is clamped to 3 and loads the last. 900000 loads
//! the last as well, and finds its own entry in the hash table, which wins.
//!
//! | domain | dense range | sparse entries |
//! | --- | --- | --- |
//! | most | all codes | none |
//! | dqlite | 0 alone | all codes, which lie scattered above |
//! | SQLite | primary codes, by the low byte | extended codes |
//! | mbedTLS | primary codes, by all but the low seven bits: a block of 128 has the verdict of its last number | the others |
//! | HTTP statuses | blocks of eight: the class of the hundred | the statuses that have a meaning |
//! | JetStream, Kafka | one number | all codes, by a perfect hash |
//! | SQLSTATE | one number | the same; a number without a row is looked up again by its class |
//!
//! Nothing here branches on a number, so an unlisted one costs what a listed one costs; but for SQLSTATE, whose
//! unlisted numbers are looked up twice.

use super::hash::Perfect;
use super::variants::Variants;
use crate::kind::Kind;
use crate::verdict::Verdict;

/// No row.
pub const NONE: u16 = u16::MAX;

/// The verdict of a number without a row where the domain says nothing else.
pub(crate) const UNKNOWN: Verdict = Verdict::of(Kind::UNKNOWN).unlisted();

/// How the numbers of a domain are looked up.
#[derive(Clone, Copy)]
pub struct Index {
    /// The verdicts of the dense range, then that of all numbers outside.
    pub dense: &'static [u32],
    /// The first number of the dense range.
    pub low: i32,
    /// A verdict of the range stands for `1 << block` numbers.
    pub block: u8,
    /// The bits of a number, counted from `low`, that are looked up in the dense range: all, or those of a primary code.
    pub mask: i32,
    /// The bits of a number that are its primary code; -1 where there is none. Where the dense range is not that of the
    /// primary codes, a number without a row is looked up again by its primary code.
    pub primary: i32,
    /// The sparse entries by hash, each `number << 33 | verdict`, see `choose`; all ones in an empty slot.
    pub sparse: &'static [u64],
    /// How the slot of a sparse entry is found.
    pub hash: Hash,
}

/// How the slot of a sparse entry is found.
#[derive(Clone, Copy)]
pub enum Hash {
    /// There are none.
    None,
    /// The upper bits of a 32-bit product: what a number is multiplied by, and how far that is shifted.
    Multiply(u32, u8),
    /// By a perfect hash, where one multiplication is not enough.
    Perfect(Perfect),
}

impl Index {
    /// The verdict of a number. The compiler knows the index, so a lookup has only the parts that it needs.
    #[inline(always)]
    #[must_use]
    pub const fn classify(&self, native: i32) -> Verdict {
        let verdict = Verdict::from_bits(self.once(native));
        if self.asks_again() && verdict.is_unlisted() {
            return Verdict::from_bits(self.once(native & self.primary)).unlisted();
        }
        verdict
    }

    /// Whether a number without a row is looked up again by its primary code.
    #[must_use]
    pub const fn asks_again(&self) -> bool {
        self.primary != self.mask
    }

    /// The verdict of the sparse entry of a number, otherwise that of the dense range.
    #[inline(always)]
    const fn once(&self, native: i32) -> u32 {
        let dense = self.in_dense(native);
        match self.slot(native) {
            Some(slot) if slot < self.sparse.len() => choose(self.sparse[slot], native, dense),
            _ => dense,
        }
    }

    /// What the dense range says. It is unlisted when it is that of the primary code, and the number is another.
    #[inline(always)]
    const fn in_dense(&self, native: i32) -> u32 {
        let place = self.place(native);
        let verdict = if place < self.dense.len() { self.dense[place] } else { UNKNOWN.bits() };
        verdict | ((native & self.mask != native) as u32) << 31
    }

    /// Where in the dense range a number is; the last place for one outside.
    #[inline(always)]
    const fn place(&self, native: i32) -> usize {
        let place = (native.wrapping_sub(self.low) & self.mask) as u32 >> self.block;
        let outside = self.dense.len() as u32 - 1;
        (if place < outside { place } else { outside }) as usize
    }

    /// The only slot that can hold the sparse entry of a number; `None` where there are no such entries.
    #[inline(always)]
    const fn slot(&self, native: i32) -> Option<usize> {
        match &self.hash {
            Hash::None => None,
            Hash::Multiply(factor, shift) => Some(((native as u32).wrapping_mul(*factor) >> *shift) as usize),
            Hash::Perfect(perfect) => Some(perfect.slot(native as u32 as u64)),
        }
    }
}

/// What is left of a sparse entry: its verdict, below 2^32, if it is that of `native`; otherwise 2^33 or more.
#[inline(always)]
const fn left(entry: u64, native: i32) -> u64 {
    entry ^ (native as u64) << 33
}

/// The verdict of a sparse entry if it is that of `native`, else `dense`: the less of what is left and `dense` + 2^32. So
/// nothing branches. An entry lacks the highest bit of its number; the generator sees to it that the number which differs
/// in that bit alone has another slot.
///
/// Worked example: number 5 with verdict 0x123 is `5 << 33 | 0x123`. For 5, 0x123 is left, which is less than 2^32. For
/// 6, `3 << 33 | 0x123` is left, and `dense` is the less.
#[inline(always)]
const fn choose(entry: u64, native: i32, dense: u32) -> u32 {
    let (left, dense) = (left(entry, native), dense as u64 | 1 << 32);
    (if left < dense { left } else { dense }) as u32
}

/// Maps a number and a context to the index of a row. Its arrays are parallel to those of an [`Index`] and of
/// [`Variants`], and hold [`NONE`] where there is no row.
pub struct RowIndex {
    /// The index of the verdicts.
    pub index: &'static Index,
    /// The base row of each number in the dense range. Empty if the dense verdicts stand for blocks.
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
    pub(crate) fn base(&self, native: i32) -> Option<u16> {
        let index = self.index;
        let is_there =
            |slot: &usize| index.sparse.get(*slot).is_some_and(|entry| left(*entry, native) >> 32 == 0);
        let row = match index.slot(native).filter(is_there) {
            Some(slot) => self.sparse.get(slot),
            None if native & index.mask == native => self.dense.get(index.place(native)),
            None => None,
        };
        row.copied().filter(|row| *row != NONE)
    }

    /// Returns the variant of a number for a context if there is one, and otherwise its base row.
    pub(crate) fn find(&self, native: i32, context: u16) -> Option<u16> {
        let variant = if context == 0 { None } else { self.variants.find(native, context) };
        match variant {
            Some((slot, _)) => self.variant_rows.get(slot).copied(),
            None => self.base(native),
        }
    }
}
