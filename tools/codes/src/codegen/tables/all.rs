//! Builds the combined table of all domains, as described in `core/src/lookup/any.rs`.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use derrno::internal::table::{DELEGATE, Region};

use super::index::Entry;

/// The codes of one domain. An unused domain number has no codes.
pub(super) struct Part {
    /// The domain's number.
    pub(super) domain: u16,
    /// The verdict for all numbers that are not in `codes`, or `None` if their verdicts differ.
    pub(super) unlisted: Option<u32>,
    /// The numbers that have a row, or whose verdict differs from `unlisted`.
    pub(super) codes: Vec<(i32, Entry)>,
}

/// The table of all domains.
pub struct All {
    /// Each slot holds a number and its verdict, XORed with the domain's unlisted verdict. An empty
    /// slot holds 0.
    pub codes: Vec<(i32, u32)>,
    /// The domain and the number of each code that has a slot, in order.
    pub numbers: BTreeSet<(u8, i32)>,
    /// The region of each domain, indexed by domain number.
    pub domains: Vec<Region>,
}

impl All {
    /// Returns whether some of the domain's numbers must be resolved by the per-domain lookup.
    #[must_use]
    pub fn delegates(&self, domain: &crate::Domain) -> bool {
        self.domains[usize::from(domain.number)].unlisted == DELEGATE
    }
}

/// Builds the combined table. The largest domain is placed first, so that the others can fill its
/// gaps.
pub(super) fn all(mut parts: Vec<Part>) -> All {
    parts.sort_by_key(|part| Reverse(part.codes.len()));
    let (mut codes, mut numbers, mut regions) =
        (Vec::new(), BTreeSet::new(), BTreeMap::<u16, Region>::new());
    for part in parts {
        let mut region = region(&part.codes);
        let mut slots = BTreeMap::new();
        for code in &part.codes {
            slots.entry(region.slot(code.0)).or_insert(code);
        }
        region.unlisted = part
            .unlisted
            .filter(|_| slots.len() == part.codes.len())
            .unwrap_or(DELEGATE);
        // No two codes may share a slot, and a lookup must never match another domain's entry.
        let fits = |first: &u32| {
            let region = Region {
                first: *first,
                ..region
            };
            let is_free = |native: i32| {
                let slot = region.slot(native);
                codes.get(slot).is_none_or(|code| *code == (0, 0))
                    && regions.values().all(|other| other.slot(native) != slot)
            };
            let is_found =
                |(slot, code): (usize, &(i32, u32))| code.1 != 0 && region.slot(code.0) == slot;
            slots.values().all(|code| is_free(code.0)) && !codes.iter().enumerate().any(is_found)
        };
        region.first = (0..).find(fits).expect("there is always room at the end");
        // An unlisted number can map to any slot of the region.
        let len = codes.len().max((region.first + region.mask) as usize + 1);
        codes.resize(len, (0, 0));
        for (native, entry) in slots.into_values() {
            let slot = region.slot(*native);
            codes[slot] = (*native, entry.verdict ^ region.unlisted);
            numbers.insert((part.domain as u8, *native));
        }
        regions.insert(part.domain, region);
    }
    All {
        codes,
        numbers,
        domains: regions.into_values().collect(),
    }
}

/// Finds the smallest region that gives each code its own slot. If there is no such region, for
/// example because the codes are numerous and scattered, returns the region with the fewest
/// collisions.
fn region(codes: &[(i32, Entry)]) -> Region {
    let mut best = (
        usize::MAX,
        Region {
            factor: 0,
            mask: 0,
            first: 0,
            unlisted: 0,
        },
    );
    let mut slots = codes.len().next_power_of_two();
    while slots <= (3 * codes.len()).next_power_of_two() {
        // A factor slightly above 2^32 keeps adjacent numbers together and offsets distant groups
        // relative to each other.
        for more in (0..20_000_u64).map(|i| i.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32 >> (i % 24))
        {
            let region = Region {
                factor: 1 << 32 | more,
                mask: slots as u32 - 1,
                ..best.1
            };
            let mut taken = vec![false; slots];
            let collides =
                |code: &&(i32, Entry)| std::mem::replace(&mut taken[region.slot(code.0)], true);
            let collisions = codes.iter().filter(collides).take(best.0).count();
            if collisions == 0 {
                return region;
            }
            if collisions < best.0 {
                best = (collisions, region);
            }
        }
        slots *= 2;
    }
    best.1
}
