//! The verdict of a native number of a domain that is given by its number.
//!
//! On a machine of 64 bits, where the feature `all` is on, one table holds the codes of all domains, so that no branch, and no
//! wait, depends on which domain it is, or on the number:
//!
//! ```text
//! region = domains[domain]
//! slot   = region.first + (native number * region.factor >> 32 & region.mask)
//! answer = region.unlisted xor (the word in the slot, if its number is the native one; otherwise 0)
//! ```
//!
//! Each code of a domain has a slot in the region of its domain. The word there is its verdict xor that of the numbers without a
//! slot. A factor near 2^32 keeps neighbours together, so that the codes of a domain lie in few lines of the cache. Regions may
//! overlap: no number of a domain finds a code of another there.
//!
//! Worked example: the region of ZooKeeper has the factor 2^32 and the mask 127, so that -4 has its slot 124. There are -4 and
//! 0x8032cc1a, which xor `unlisted`, 0x8000a801, is the verdict 0x0032641b. 4711 comes to slot 103, finds another number there,
//! and the answer is 0x8000a801: unknown, unlisted.
//!
//! Where numbers without a slot have several verdicts, by a primary code (SQLite, SQLSTATE, mbedTLS), `unlisted` is `ASK`: the
//! lookup of the domain is asked, by a branch that a processor foresees, since it is rare. So it is where a domain has so many
//! scattered codes that a few are left without a slot.
//!
//! On a smaller machine flash is dear, and with some systems alone there are few domains: there each domain is asked by
//! its own lookup.

use crate::domain::{Domain, domains};
use crate::verdict::Verdict;

/// The verdict of a native number of a domain: O(1), total.
///
/// An unlisted number gets the domain's fallback, an unknown domain (or one whose cargo
/// feature is off, or one of your own) [`Kind::UNKNOWN`](crate::Kind::UNKNOWN); both carry the unlisted mark.
///
/// ```
/// use derrno::{Domain, Kind, classify};
/// assert_eq!(classify(Domain::ZOOKEEPER, -101).kind(), Kind::NOT_FOUND);
/// assert!(classify(Domain::ZOOKEEPER, 4711).is_unlisted());
/// assert!(classify(Domain::new(999), 1).is_unlisted());
/// ```
#[inline]
#[must_use]
pub const fn classify(domain: Domain, native: i32) -> Verdict {
    #[cfg(all(target_pointer_width = "64", feature = "all"))]
    return hashed::classify(domain, native);
    #[cfg(not(all(target_pointer_width = "64", feature = "all")))]
    by_domain(domain, native)
}

#[cfg(all(target_pointer_width = "64", feature = "all"))]
pub(super) use hashed::row;

macro_rules! lookups {
    ($($(#[$doc:meta])* $number:literal $ident:ident $module:ident $feature:literal $space:ident;)*) => {
        /// Asks the lookup of the domain.
        #[cfg(any(test, not(all(target_pointer_width = "64", feature = "all"))))]
        const fn by_domain(domain: Domain, native: i32) -> Verdict {
            match domain.number() {
                $(#[cfg(feature = $feature)] $number => crate::generated::$module::classify(native),)*
                _ => {
                    let _ = native;
                    crate::table::UNKNOWN
                }
            }
        }
    };
}

domains! { lookups }

#[cfg(all(target_pointer_width = "64", feature = "all"))]
mod hashed {
    use super::{Domain, Verdict};
    use crate::generated::all::{CODES, DOMAINS, ROWS, ask};
    use crate::table::generated::{ASK, NONE, Region};

    /// The codes, and empty slots up to a power of two: a mask is less than a look whether a slot is there.
    static SLOTS: [(i32, u32); CODES.len().next_power_of_two()] = {
        let mut slots = [(0, 0); CODES.len().next_power_of_two()];
        let mut i = 0;
        while i < CODES.len() {
            slots[i] = CODES[i];
            i += 1;
        }
        slots
    };

    #[inline(always)]
    pub(super) const fn classify(domain: Domain, native: i32) -> Verdict {
        let number = domain.number() as usize;
        if number >= DOMAINS.len() {
            return ask(number, native);
        }
        let region = &DOMAINS[number];
        let (listed, word) = SLOTS[region.slot(native) & (SLOTS.len() - 1)];
        // All bits when they are the same. A condition would become a branch.
        let same = (((native ^ listed) as u32 as u64).wrapping_sub(1) >> 32) as u32;
        let verdict = region.unlisted ^ (word & same);
        if verdict == ASK { ask(number, native) } else { Verdict::from_bits(verdict) }
    }

    /// The index of a code's base row in the table of its domain.
    #[inline(always)]
    pub(in crate::lookup) fn row(domain: Domain, native: i32) -> Option<u16> {
        let region: &Region = DOMAINS.get(domain.number() as usize)?;
        let slot = region.slot(native);
        match ROWS.get(slot) {
            Some(row) if *row != NONE && SLOTS[slot & (SLOTS.len() - 1)].0 == native => Some(*row),
            _ if region.unlisted == ASK => crate::lookup::columns::rows(domain)?.base(native),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The hash table and the lookups of the domains were made apart: each checks the other.
    #[test]
    fn both_ways_answer_alike() {
        for number in 0..=u16::MAX {
            let domain = Domain::new(number);
            let rows = domain.table().into_iter().flat_map(|table| table.rows()).map(|row| row.native());
            let near = rows.flat_map(|native| (-300..300).map(move |by: i32| native.wrapping_add(by)));
            let far = (0..4096).map(|i: i32| i.wrapping_mul(0x3e37_79b1));
            let numbers = near.chain(far.take(if domain.table().is_some() { 4096 } else { 16 }));
            for native in numbers.chain([i32::MIN, -1, 0, 1, i32::MAX]) {
                assert_eq!(classify(domain, native), by_domain(domain, native), "{domain}:{native}");
                #[cfg(all(target_pointer_width = "64", feature = "all"))]
                assert_eq!(
                    row(domain, native),
                    domain.table().and_then(|table| table.row(native)).map(|row| row.place()),
                    "{domain}:{native}"
                );
            }
        }
    }
}
