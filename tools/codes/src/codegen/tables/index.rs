//! Chooses the dense range and the hash table for a domain, as described in
//! `core/src/table/index.rs`.

use std::collections::BTreeMap;

use derrno::Verdict;
use derrno::internal::table::NONE;

use super::perfect::{Perfect, tight};

/// The verdict and the first row of a number.
#[derive(Clone, Copy)]
pub struct Entry {
    /// The verdict.
    pub verdict: u32,
    /// The row, or `None` if the verdict comes from a rule for unlisted numbers.
    pub row: Option<u16>,
}

/// The lookup structure for a domain's numbers. The fields mirror
/// `derrno::internal::table::Index`.
pub struct Index {
    /// The verdicts of the dense range, followed by the verdict for all numbers outside that range.
    pub dense: Vec<u32>,
    /// The first number of the range.
    pub low: i32,
    /// Each dense verdict covers `1 << block` numbers.
    pub block: u32,
    /// The bits of a number that are looked up in the range.
    pub mask: i32,
    /// The bits of a number that form its primary code, or -1 if the domain has no primary codes.
    pub primary: i32,
    /// The sparse entries, indexed by slot.
    pub sparse: Vec<u64>,
    /// The hash function that maps a sparse entry to its slot.
    pub hash: Hash,
    /// The first row of each number in the range.
    pub dense_rows: Vec<u16>,
    /// The first row of each sparse entry.
    pub sparse_rows: Vec<u16>,
}

/// The hash function that maps a sparse entry to its slot.
pub enum Hash {
    /// There are no sparse entries.
    None,
    /// A multiplier and a shift.
    Multiply(u32, u32),
    /// A perfect hash.
    Perfect(Perfect),
}

/// The number of bytes that a perfect hash must save to justify its two dependent loads.
const MIN_SAVING: usize = 256;
/// The maximum number of sparse entries for a simple multiplicative hash.
const MAX_SIMPLE_HASH: usize = 128;

/// Returns the smallest index that maps the numbers in `entries` to their entries and all other
/// numbers to `outside`. If the domain has primary codes, they form the dense range.
pub(super) fn index(entries: &BTreeMap<i32, Entry>, outside: u32, primary: i32) -> Index {
    let numbers: Vec<i32> = entries.keys().copied().collect();
    let mut best: Option<(usize, Index)> = None;
    let mut offer = |low: i32, len: i64, mask: i32| {
        for block in 0..4 {
            if len <= 1 << 16 && len <= 4 * numbers.len() as i64 + 64 {
                let index = in_range(
                    entries,
                    outside,
                    (low, len as usize),
                    (mask, primary),
                    block,
                );
                // Count only the data that `classify` uses. Counting the rows too made ZooKeeper's
                // lookup slower.
                let hash = match &index.hash {
                    Hash::Perfect(perfect) => 2 * perfect.displacements.len() + MIN_SAVING,
                    _ => 0,
                };
                let bytes = 4 * index.dense.len() + 8 * index.sparse.len() + hash;
                if best.as_ref().is_none_or(|(least, _)| bytes < *least) {
                    best = Some((bytes, index));
                }
            }
        }
    };
    offer(numbers[0], 1, -1);
    if primary < -1 {
        // Zero is not a primary code.
        let codes = || {
            numbers
                .iter()
                .filter(|native| **native != 0 && **native & primary == **native)
        };
        let (first, last) = (
            codes().min().expect("the domain has a primary code"),
            codes().max().expect("the domain has a primary code"),
        );
        return in_range(
            entries,
            outside,
            (first + primary + 1, (last - first - primary) as usize),
            (primary, primary),
            primary.trailing_zeros(),
        );
    } else if primary != -1 {
        offer(
            0,
            i64::from(
                numbers
                    .iter()
                    .map(|native| native & primary)
                    .max()
                    .unwrap_or(0),
            ) + 1,
            primary,
        );
    } else {
        // Move outliers at either end of the range into the hash table. Estimate the sizes first,
        // because finding a hash is slow.
        let mut ranges = Vec::new();
        for first in 0..numbers.len().min(MAX_SIMPLE_HASH) {
            for last in (first..numbers.len()).rev().take(MAX_SIMPLE_HASH - first) {
                let (len, out) = (
                    i64::from(numbers[last]) - i64::from(numbers[first]) + 1,
                    numbers.len() - 1 - last + first,
                );
                ranges.push((
                    len + 2 * (out + out / 2).next_power_of_two() as i64,
                    numbers[first],
                    len,
                ));
            }
        }
        ranges.sort_unstable();
        ranges
            .iter()
            .take(4)
            .for_each(|(_, low, len)| offer(*low, *len, -1));
    }
    best.expect("a range of one number is always a candidate").1
}

fn in_range(
    entries: &BTreeMap<i32, Entry>,
    outside: u32,
    (low, len): (i32, usize),
    (mask, primary): (i32, i32),
    block: u32,
) -> Index {
    let size = 1 << block;
    let len = len.next_multiple_of(size);
    let verdict = |place: usize| {
        entries
            .get(&low.wrapping_add(place as i32))
            .map_or(outside, |entry| entry.verdict)
    };
    // If the primary code is in the upper bits, it is the last number of its block: -0x2500 covers
    // -0x257f to -0x2500.
    let upper = mask < -1;
    let most = |block: Vec<u32>| {
        if upper {
            return block[size - 1];
        }
        *block
            .iter()
            .max_by_key(|one| block.iter().filter(|other| other == one).count())
            .expect("a block is not empty")
    };
    let mut dense: Vec<u32> = (0..len / size)
        .map(|i| most((0..size).map(|j| verdict(i * size + j)).collect()))
        .collect();
    if mask != -1 {
        // Unlisted numbers inherit these verdicts, and must not inherit a success. The successes
        // themselves become sparse entries.
        let successes = dense
            .iter_mut()
            .filter(|bits| Verdict::from_bits(**bits).is_ok());
        successes.for_each(|bits| *bits = super::UNKNOWN);
    }
    dense.push(outside);
    let row = |place: usize| {
        entries
            .get(&low.wrapping_add(place as i32))
            .and_then(|entry| entry.row)
            .unwrap_or(NONE)
    };
    let dense_rows = match block {
        0 => (0..len).map(row).collect(),
        _ if upper => (0..len).skip(size - 1).step_by(size).map(row).collect(),
        _ => Vec::new(),
    };
    let others: Vec<(i32, Entry)> = entries
        .iter()
        .map(|(native, entry)| (*native, *entry))
        .filter(
            |(native, entry)| match usize::try_from(i64::from(*native) - i64::from(low)) {
                Ok(place) if place < len && upper => {
                    *native & mask != *native || dense[place >> block] != entry.verdict
                }
                Ok(place) if place < len => {
                    block > 0 && entry.row.is_some() || dense[place >> block] != entry.verdict
                }
                _ => entry.row.is_some() || entry.verdict != outside,
            },
        )
        .collect();
    let (hash, slots) = hash(&others, if upper { 0 } else { MAX_SIMPLE_HASH });
    let sparse = slots
        .iter()
        .map(|slot| {
            slot.map_or(u64::MAX, |i| {
                (others[i].0 as u64) << 33 | u64::from(others[i].1.verdict)
            })
        })
        .collect();
    let sparse_rows = slots
        .iter()
        .map(|slot| slot.and_then(|i| others[i].1.row).unwrap_or(NONE))
        .collect();
    Index {
        dense,
        low,
        block,
        mask,
        primary,
        sparse,
        hash,
        dense_rows,
        sparse_rows,
    }
}

/// Returns a hash function for the sparse entries, together with the entry assigned to each slot.
/// For up to `few` entries, the hash is a single multiplication, which is faster but needs more
/// slots.
fn hash(others: &[(i32, Entry)], few: usize) -> (Hash, Vec<Option<usize>>) {
    if others.is_empty() {
        return (Hash::None, Vec::new());
    }
    if let Some((slots, factor)) = factor(others).filter(|_| others.len() <= few) {
        let shift = 32 - slots.trailing_zeros();
        let mut found = vec![None; slots];
        for (i, (native, _)) in others.iter().enumerate() {
            found[((*native as u32).wrapping_mul(factor) >> shift) as usize] = Some(i);
        }
        return (Hash::Multiply(factor, shift), found);
    }
    let keys: Vec<u64> = others
        .iter()
        .map(|(native, _)| u64::from(*native as u32))
        .collect();
    // An entry does not store the top bit of its number, so the number with that bit flipped must
    // map to another slot.
    let apart = |found: &Perfect| {
        keys.iter()
            .all(|key| found.slot(*key) != found.slot(key ^ 1 << 31))
    };
    let found = tight(&keys, apart).expect("distinct numbers have a perfect hash");
    let slots = found.slots.clone();
    (Hash::Perfect(found), slots)
}

/// Finds a table size and a multiplier that give each sparse entry its own slot.
fn factor(others: &[(i32, Entry)]) -> Option<(usize, u32)> {
    if others.len() > MAX_SIMPLE_HASH {
        return None;
    }
    let least = others.len().next_power_of_two().max(2);
    [least, 2 * least, 4 * least].into_iter().find_map(|slots| {
        let shift = 32 - slots.trailing_zeros();
        let fits = |factor: &u32| {
            let mut taken = vec![false; slots];
            others.iter().all(|(native, _)| {
                let slot = ((*native as u32).wrapping_mul(*factor) >> shift) as usize;
                !std::mem::replace(&mut taken[slot], true)
            })
        };
        (1..4000_u32)
            .map(|i| i.wrapping_mul(0xa35d_2622) | 1)
            .find(fits)
            .map(|factor| (slots, factor))
    })
}
