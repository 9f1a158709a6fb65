//! Builds the lookup tables of a domain and writes them as Rust source.

mod all;
mod defmt;
mod index;
mod names;
mod perfect;
pub mod rules;
mod source;

use std::collections::BTreeMap;

use crate::Definition;

pub use all::All;
pub use defmt::defmt_variants;
pub use index::{Entry, Hash, Index};
pub use perfect::Perfect;
pub(crate) use perfect::perfect;
pub use source::{CLASSIFY, combined_source, constant, list, module, rust_constant};

/// The default verdict for an unlisted number.
pub const UNKNOWN: u32 = derrno::Verdict::from_kind(derrno::Kind::UNKNOWN)
    .into_unlisted()
    .bits();

/// Returns an entry for each number that has a row or lies within the domain's span, together with
/// the verdict for all other numbers.
fn entries(domain: &Definition) -> (BTreeMap<i32, Entry>, u32) {
    let unlisted = |native| domain.fallback(native, 0).bits();
    // A number whose primary code has no row is unknown.
    let outside = if domain.primary_mask == -1 {
        unlisted(i32::MIN)
    } else {
        UNKNOWN
    };
    let span = domain.span.clone();
    let mut entries: BTreeMap<i32, Entry> = span
        .map(|native| {
            (
                native,
                Entry {
                    verdict: unlisted(native),
                    row: None,
                },
            )
        })
        .collect();
    for (i, row) in domain.rows.iter().enumerate().rev() {
        // A number that has only variants is unlisted when it is looked up without a context.
        let without_base = entries
            .get(&row.native)
            .map_or(outside, |entry| entry.verdict);
        let verdict = if row.context == 0 {
            row.verdict.bits()
        } else {
            without_base
        };
        entries.insert(
            row.native,
            Entry {
                verdict,
                row: Some(i as u16),
            },
        );
    }
    (entries, outside)
}

/// Builds the index that maps a domain's numbers to verdicts and rows.
#[must_use]
pub fn index(domain: &Definition) -> Index {
    let (entries, outside) = entries(domain);
    index::index(&entries, outside, domain.primary_mask)
}

/// Builds the combined table of these domains.
#[must_use]
pub fn all(domains: &[Definition]) -> All {
    let last = domains
        .iter()
        .map(|domain| domain.number)
        .max()
        .unwrap_or(0);
    let part_of = |number| match domains.iter().find(|domain| domain.number == number) {
        Some(domain) => part(domain),
        None => all::Part {
            domain: number.into(),
            unlisted: Some(UNKNOWN),
            codes: Vec::new(),
        },
    };
    all::all((0..=last).map(part_of).collect())
}

/// A domain's part of the combined table.
fn part(domain: &Definition) -> all::Part {
    let (entries, outside) = entries(domain);
    let unlisted = (domain.primary_mask == -1).then_some(outside);
    let is_base = |row: &u16| domain.rows[usize::from(*row)].context == 0;
    let codes = entries
        .iter()
        .map(|(native, entry)| {
            (
                *native,
                Entry {
                    row: entry.row.filter(is_base),
                    ..*entry
                },
            )
        })
        .filter(|(_, entry)| {
            entry.row.is_some() || unlisted.is_some_and(|other| other != entry.verdict)
        })
        .collect();
    all::Part {
        domain: domain.number.into(),
        unlisted,
        codes,
    }
}
