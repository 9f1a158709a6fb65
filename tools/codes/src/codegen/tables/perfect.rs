//! Finds perfect hash functions, as described in `core/src/table/hash.rs`.

use derrno::internal::table::home;

/// The first multiplier to try. Subsequent candidates are powers of this value.
const FACTOR: u64 = 0x9e37_79b9_7f4a_7c15;

/// A hash without collisions: `slot = (home of the key + displacement of its bucket) & wrap`.
pub struct Perfect {
    /// The constant by which a key is multiplied.
    pub factor: u64,
    /// The displacement of each bucket.
    pub displacements: Vec<u16>,
    /// The index of the key in each slot.
    pub slots: Vec<Option<usize>>,
}

impl Perfect {
    /// Returns the shift that turns a hash into its bucket.
    #[must_use]
    pub fn shift(&self) -> u32 {
        shift(self.displacements.len())
    }

    /// Returns the only slot that can hold a key.
    pub(super) fn slot(&self, key: u64) -> usize {
        let hash = key.wrapping_mul(self.factor);
        let by = self.displacements[(hash >> self.shift()) as usize];
        home(hash, self.homes()).wrapping_add(by).into()
    }

    /// Returns the mask that extracts a key's home slot from its hash.
    #[must_use]
    pub fn homes(&self) -> u16 {
        homes(self.slots.len())
    }
}

/// Finds a displacement for each bucket, largest bucket first, so that each key has its own slot.
/// `hash` returns a key's bucket and home slot for a given multiplier. Candidates that the `good`
/// predicate rejects are skipped. Returns `None` if there is no such hash, for example because of
/// duplicate keys.
pub(crate) fn perfect(
    keys: usize,
    buckets: usize,
    slots: usize,
    wrap: u16,
    hash: impl Fn(usize, u64) -> (usize, u16),
    good: impl Fn(&Perfect) -> bool,
) -> Option<Perfect> {
    let mut factor = FACTOR;
    'factors: for _ in 0..1000 {
        let mut filled = vec![Vec::new(); buckets];
        for key in 0..keys {
            let (bucket, home) = hash(key, factor);
            filled[bucket].push((key, home));
        }
        let mut order: Vec<usize> = (0..buckets)
            .filter(|bucket| !filled[*bucket].is_empty())
            .collect();
        order.sort_by_key(|bucket| std::cmp::Reverse(filled[*bucket].len()));
        let mut found = Perfect {
            factor,
            displacements: vec![0; buckets],
            slots: vec![None; slots],
        };
        for bucket in order {
            let slot = |by: u16, home: u16| usize::from(home.wrapping_add(by) & wrap);
            let keys = &mut filled[bucket];
            keys.sort_unstable_by_key(|(_, home)| *home);
            let differ = keys.windows(2).all(|pair| pair[0].1 != pair[1].1);
            let fits = |by: &u16| {
                differ
                    && keys
                        .iter()
                        .all(|(_, home)| found.slots.get(slot(*by, *home)) == Some(&None))
            };
            let Some(by) = (0..slots)
                .map(|slot| (slot as u16).wrapping_sub(keys[0].1))
                .find(fits)
            else {
                factor = factor.wrapping_mul(FACTOR);
                continue 'factors;
            };
            found.displacements[bucket] = by;
            for (key, home) in keys {
                found.slots[slot(by, *home)] = Some(*key);
            }
        }
        if good(&found) {
            return Some(found);
        }
        factor = factor.wrapping_mul(FACTOR);
    }
    None
}

/// Like [`perfect`], but hashes 64-bit keys with a single multiplication and uses only slightly
/// more slots than there are keys.
pub(super) fn tight(keys: &[u64], good: impl Fn(&Perfect) -> bool) -> Option<Perfect> {
    let slots = keys.len() + keys.len() / 32 + 2;
    // With more than about 1,200 keys, suitable multipliers are too rare unless the buckets are
    // half as full.
    let thirds = if keys.len() > 1200 { 4 } else { 2 };
    let buckets = (keys.len() * thirds / 3 + 2).next_power_of_two();
    let (shift, homes) = (shift(buckets), homes(slots));
    let hash = |key: usize, factor: u64| {
        let hash = keys[key].wrapping_mul(factor);
        ((hash >> shift) as usize, home(hash, homes))
    };
    perfect(keys.len(), buckets, slots, u16::MAX, hash, good)
}

fn shift(buckets: usize) -> u32 {
    64 - buckets.trailing_zeros()
}

fn homes(slots: usize) -> u16 {
    (1 << slots.min(1 << 15).ilog2()) - 1
}
