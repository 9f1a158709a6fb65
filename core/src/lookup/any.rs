//! Classifies a code whose domain is known only at run time.
//!
//! On 64-bit targets with the `all` feature, one table holds the codes of all domains, so that no
//! branch depends on the domain or on the number:
//!
//! ```text
//! region = domains[domain]
//! slot   = region.first + (native number * region.factor >> 32 & region.mask)
//! result = region.unlisted xor (the slot's value if the slot's number equals the native number, otherwise 0)
//! ```
//!
//! Each code has a slot in the region of its domain. The slot holds the code's verdict XORed with
//! the domain's verdict for unlisted numbers. A factor near 2^32 keeps adjacent numbers in the same
//! cache line. Regions may overlap, and the generator ensures that a lookup never matches a code
//! from another domain.
//!
//! For example, ZooKeeper's region has a factor of 2^32 and a mask of 127, so -4 maps to slot 124.
//! That slot holds -4 and 0x8032cc1a, and XORing the latter with `unlisted` (0x8000a801) gives the
//! verdict 0x0032641b. 4711 maps to slot 103, which holds a different number, so its verdict is
//! `unlisted`.
//!
//! If unlisted numbers fall back to a primary code (SQLite, SQLSTATE, mbedTLS), `unlisted` is
//! `DELEGATE`, and a rarely taken branch calls the per-domain lookup function. The same applies if
//! a domain has so many scattered codes that a few of them have no slot.
//!
//! Other builds use the per-domain lookup functions, which use less flash.

use crate::domain::{Domain, domains};
use crate::verdict::Verdict;

/// Returns the verdict for a native number, in constant time.
///
/// An unlisted number gets its domain's fallback verdict. For an unknown, custom or disabled
/// domain, the kind is [`Kind::UNKNOWN`](crate::Kind::UNKNOWN). Both results are marked
/// [unlisted](Verdict::is_unlisted).
#[inline(always)]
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
        /// Dispatches to the per-domain lookup function. Inlining it for a constant domain removes
        /// the other domains from the program.
        #[inline]
        const fn by_domain(domain: Domain, native: i32) -> Verdict {
            match domain.number() {
                $(#[cfg(feature = $feature)] $number => crate::generated::$module::lookup(native),)*
                #[cfg(not(feature = "errno"))]
                ERRNO => without_errno(native),
                _ => {
                    let _ = native;
                    crate::table::UNKNOWN
                }
            }
        }
    };
}

domains! { lookups }

#[cfg(not(feature = "errno"))]
pub(super) const ERRNO: u8 = Domain::ERRNO.number();

/// Classifies `Status::OK` and `no_response()`, which every build has.
#[cfg(any(test, not(feature = "errno")))]
pub(super) const fn without_errno(native: i32) -> Verdict {
    use crate::{Kind, Origin};
    match native {
        0 => Verdict::OK,
        crate::status::NO_RESPONSE => {
            Verdict::from_kind(Kind::CONNECTION_LOST).with_origin(Origin::TRANSPORT)
        }
        _ => crate::table::UNKNOWN,
    }
}

#[cfg(all(target_pointer_width = "64", feature = "all"))]
mod hashed {
    use super::{Domain, Verdict, by_domain};
    use crate::generated::all::{DOMAINS, LEN, RUNS, classify_in_domain};
    use crate::lookup::columns;
    use crate::table::parts::{DELEGATE, NONE, Region};

    /// The slots are padded to a power of two, because a mask is cheaper than a bounds check.
    const PADDED_LEN: usize = LEN.next_power_of_two();

    static SLOTS: [(i32, u32); PADDED_LEN] = FILLED.0;
    static ROWS: [u16; LEN] = FILLED.1;

    /// Copies the verdict and the row of each code from its domain's own tables.
    #[allow(clippy::large_const_arrays, reason = "used only at compile time")]
    const FILLED: ([(i32, u32); PADDED_LEN], [u16; LEN]) = {
        let (mut slots, mut rows, mut run) = ([(0, 0); PADDED_LEN], [NONE; LEN], 0);
        while run < RUNS.len() {
            let (number, first, last) = RUNS[run];
            let (domain, region) = (Domain::new(number), &DOMAINS[number as usize]);
            let index = columns::rows(domain).expect("every system is enabled");
            let mut offset = 0;
            while offset <= last - first {
                let (native, slot) = (first + offset, region.slot(first + offset));
                slots[slot] = (native, by_domain(domain, native).bits() ^ region.unlisted);
                if let Some(row) = index.base(native) {
                    rows[slot] = row;
                }
                offset += 1;
            }
            run += 1;
        }
        (slots, rows)
    };

    #[inline(always)]
    pub(super) const fn classify(domain: Domain, native: i32) -> Verdict {
        let number = domain.number() as usize;
        if number >= DOMAINS.len() {
            return classify_in_domain(number, native);
        }
        let region = &DOMAINS[number];
        let (listed, word) = SLOTS[region.slot(native) & (SLOTS.len() - 1)];
        // The mask is all ones if the numbers are equal, and 0 otherwise. A comparison would
        // compile to a branch.
        let same = (((native ^ listed) as u32 as u64).wrapping_sub(1) >> 32) as u32;
        let verdict = region.unlisted ^ (word & same);
        if verdict == DELEGATE {
            classify_in_domain(number, native)
        } else {
            Verdict::from_bits(verdict)
        }
    }

    /// Returns the index of a code's base row in its domain's table.
    #[inline(always)]
    pub(in crate::lookup) fn row(domain: Domain, native: i32) -> Option<u16> {
        let region: &Region = DOMAINS.get(domain.number() as usize)?;
        let slot = region.slot(native);
        match ROWS.get(slot) {
            Some(row) if *row != NONE && SLOTS[slot & (SLOTS.len() - 1)].0 == native => Some(*row),
            _ if region.unlisted == DELEGATE => columns::rows(domain)?.base(native),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_generic_statuses_mean_the_same_without_the_errno_table() {
        for status in [crate::Status::OK, crate::no_response()] {
            assert_eq!(without_errno(status.native()), status.verdict());
        }
    }

    /// Checks that every code has its slot, and that no other number matches one.
    #[test]
    fn combined_table_matches_domain_lookups() {
        for number in 0..=u8::MAX {
            let domain = Domain::new(number);
            let rows = crate::Table::for_domain(domain)
                .into_iter()
                .flat_map(|table| table.rows())
                .map(|row| row.native());
            let near =
                rows.flat_map(|native| (-300..300).map(move |by: i32| native.wrapping_add(by)));
            let far = (0..4096).map(|i: i32| i.wrapping_mul(0x3e37_79b1));
            let numbers = near.chain(far.take(if crate::Table::for_domain(domain).is_some() {
                4096
            } else {
                16
            }));
            for native in numbers.chain([i32::MIN, -1, 0, 1, i32::MAX]) {
                assert_eq!(
                    classify(domain, native),
                    by_domain(domain, native),
                    "{domain}:{native}"
                );
                #[cfg(all(target_pointer_width = "64", feature = "all"))]
                assert_eq!(
                    row(domain, native),
                    crate::Table::for_domain(domain)
                        .and_then(|table| table.row(native))
                        .map(|row| row.index()),
                    "{domain}:{native}"
                );
            }
        }
    }
}
