//! Finds a row by its name or alias.

use super::hash::Perfect;
use super::meta::Meta;
use super::strings::Strings;

/// A perfect hash table of a domain's names and aliases.
pub struct NameIndex {
    /// The sampling density for long names; see [`sum`].
    pub halvings: u32,
    /// Maps the [`sum`] of a name to its slot.
    pub perfect: Perfect,
    /// The name in each slot. An unused slot contains a copy of another slot.
    pub slots: &'static [Slot],
    /// The row of each alias, in the same order as `aliases`.
    pub alias_rows: &'static [u16],
    /// The names of the rows.
    pub names: Strings,
    /// The aliases. They are stored separately so that printing a name does not link them.
    pub aliases: Strings,
    /// The rows.
    pub meta: &'static [Meta],
}

/// The location of a name or an alias, and its row.
#[derive(Clone, Copy)]
pub struct Slot {
    /// The byte offset of the string in the concatenation of `names` and `aliases`.
    start: u32,
    len: u16,
    row: u16,
}

impl Slot {
    /// Creates a slot. This is called by generated code.
    #[must_use]
    pub const fn new(start: u32, len: u16, row: u16) -> Slot {
        Slot { start, len, row }
    }
}

impl NameIndex {
    /// Returns the index and the data of the row with this name or alias.
    #[inline(always)]
    pub(crate) fn find(&self, name: &[u8]) -> Option<(u16, &'static Meta)> {
        let slot = self.perfect.slot(sum(name, self.halvings));
        // An unknown name may hash past the end of the table. Clamping avoids a branch that would
        // be mispredicted.
        let slot = self.slots.get(slot.min(self.slots.len().checked_sub(1)?))?;
        if usize::from(slot.len) != name.len() {
            return None;
        }
        let meta = self.meta.get(usize::from(slot.row))?;
        // Indexing selects the column without a branch, which would be mispredicted for aliases.
        let (start, names) = (slot.start as usize, self.names.bytes());
        let column = usize::from(start >= names.len());
        let start = start.wrapping_sub(names.len().wrapping_mul(column));
        let candidate = [&self.names, &self.aliases][column]
            .bytes()
            .get(start..start.wrapping_add(name.len()))?;
        (candidate == name).then_some((slot.row, meta))
    }
}

/// Computes a fingerprint of a name. The fingerprint is the same on every target, and combines the
/// length with the first, middle and last 8 bytes, or with all bytes of a shorter name.
///
/// Two long names may differ only in bytes that are not sampled. The generator then increases
/// `halvings` until the fingerprints differ: a value of 1 also samples 8 bytes at each quarter of
/// the name, a value of 2 does so at each eighth, and so on.
#[inline]
#[must_use]
pub fn sum(name: &[u8], halvings: u32) -> u64 {
    let sum = if let (Some(first), Some(last)) = (name.first_chunk(), name.last_chunk()) {
        let middle = word_to(name, (name.len() - 8) / 2 + 8);
        // The rotations keep equal changes in different words from cancelling each other.
        let ends =
            u64::from_le_bytes(*first).wrapping_add(u64::from_le_bytes(*last).rotate_left(43));
        let sum = ends.wrapping_add(middle.rotate_left(21));
        if halvings == 0 {
            sum
        } else {
            mix_samples(sum, name, halvings)
        }
    } else if let (Some(first), Some(last)) = (name.first_chunk(), name.last_chunk()) {
        u64::from(u32::from_le_bytes(*first)) | u64::from(u32::from_le_bytes(*last)) << 32
    } else {
        let byte = |at| u64::from(name.get(at).copied().unwrap_or(0));
        byte(0) | byte(1) << 8 | byte(2) << 16
    };
    sum.wrapping_add(name.len() as u64)
}

/// Mixes in the additional samples that `halvings` selects.
#[cold]
fn mix_samples(mut sum: u64, name: &[u8], halvings: u32) -> u64 {
    let mut i = 1;
    while i < 2 << halvings {
        let at = (name.len().wrapping_sub(8) as u64).wrapping_mul(i) >> (halvings + 1);
        // A product mixes only toward the high bits, so the swap brings them back down.
        sum = sum.wrapping_mul(MIX).swap_bytes() ^ word_to(name, (at as usize).wrapping_add(8));
        i += 2;
    }
    sum.wrapping_mul(MIX).swap_bytes()
}

/// 2^64 divided by the golden ratio, the usual factor for multiplicative hashing.
const MIX: u64 = 0x9e37_79b9_7f4a_7c15;

/// Reads the 8 bytes before offset `end`, which must be in range.
#[inline]
fn word_to(name: &[u8], end: usize) -> u64 {
    name.get(..end)
        .and_then(<[u8]>::last_chunk)
        .map_or(0, |bytes| u64::from_le_bytes(*bytes))
}
