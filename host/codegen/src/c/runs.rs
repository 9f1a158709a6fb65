//! The verdicts of a domain in the fewest bytes of source: a letter for each, in the order of the numbers.
//!
//! `{0, -3, "AA5.B"}` says that -3 and -2 have the first verdict, five numbers have none, and 4 has the second. `find.h` reads it.

use std::collections::BTreeMap;

use derrno_codes::{Definition, RowDecl, Space};

use super::vocabulary::number;
use crate::tables::UNKNOWN;

/// How long the letters of a run may be, so that it fits a line.
const LONGEST: usize = 80;

/// The different verdicts of a domain, that of any number without a row first; and the runs.
pub(super) fn runs(domain: &Definition) -> (Vec<u32>, Vec<String>) {
    let (otherwise, all) = verdicts(domain);
    let mut counts: BTreeMap<u32, usize> = BTreeMap::new();
    all.iter()
        .flat_map(|(_, verdicts)| verdicts.values())
        .for_each(|word| *counts.entry(*word).or_default() += 1);
    let mut words: Vec<u32> = counts.keys().copied().collect();
    words.sort_by_key(|word| usize::MAX - counts[word]); // those with the shortest letters are the most frequent
    let letter = |word: u32| {
        let at = words.iter().position(|known| *known == word).expect("all are there");
        let letter = char::from(b'A' + (at % 61) as u8);
        "~".repeat(at / 61) + if letter == '\\' { "\\" } else { "" } + &letter.to_string()
    };
    let mut runs = Vec::new();
    for (context, verdicts) in &all {
        let (mut run, mut next) = (String::new(), 0);
        let mut end = |run: &mut String| {
            if !run.is_empty() {
                runs.push(format!("{{{context}, {run}\"}}"));
                run.clear();
            }
        };
        let mut rest = verdicts.iter().map(|(number, word)| (*number, *word)).peekable();
        while let Some((first, word)) = rest.next() {
            let mut count = 1;
            while rest.next_if_eq(&(first + count, word)).is_some() {
                count += 1;
            }
            if run.len() > LONGEST {
                end(&mut run);
            }
            if run.is_empty() {
                let first = i32::try_from(first).expect("a number of 32 bits");
                run = format!("{}, \"", number(first).trim_matches(['(', ')']));
            } else if first > next {
                run += &several(first - next, ".");
            }
            run += &several(count, &letter(word));
            next = first + count;
        }
        end(&mut run);
    }
    words.insert(0, otherwise);
    (words, runs)
}

fn several(count: i64, letter: &str) -> String {
    if count == 1 { letter.to_owned() } else { format!("{count}{letter}") }
}

/// Verdicts by number, of a context each.
type ByContext = Vec<(i32, BTreeMap<i64, u32>)>;

/// The verdict of any number without a row; and the others by context, then those of any, then those that a context alone
/// has, as -1.
pub(super) fn verdicts(domain: &Definition) -> (u32, ByContext) {
    let otherwise = if domain.primary_mask == -1 { domain.fallback(i32::MIN, 0).bits() } else { UNKNOWN };
    let mut all = ByContext::new();
    // What a number means on the wire of dqlite is known to its decoder, which a header does not have.
    let is_wire = domain.name == "dqlite";
    for (row, verdict) in in_order(domain, |row| row.verdict.bits()) {
        let context = row.context.into();
        if is_wire && context != 0 {
            continue;
        }
        if all.last().is_none_or(|(last, _)| *last != context) {
            all.push((context, BTreeMap::new()));
        }
        all.last_mut().expect("it is there").1.insert(place(domain, row.native), verdict);
    }
    let of_any = &mut all.last_mut().expect("a domain has rows").1;
    for native in domain.span.clone() {
        let verdict = domain.fallback(native, 0).bits();
        if verdict != otherwise {
            of_any.entry(place(domain, native)).or_insert(verdict);
        }
    }
    let in_context = |context| match domain.status_is_context {
        true => derrno::status::class_of(context).bits(),
        false => domain.fallback(i32::MIN, context).bits(),
    };
    let contexts = (1..=u16::MAX).map(|context| (context.into(), in_context(context)));
    let contexts: BTreeMap<i64, u32> = contexts.filter(|(_, verdict)| *verdict != otherwise).collect();
    if !contexts.is_empty() && !is_wire {
        all.push((-1, contexts));
    }
    (otherwise, all)
}

/// Where a number stands. Five characters stand as in a dictionary: those of one class are neighbours, and not those with one end.
fn place(domain: &Definition, native: i32) -> i64 {
    match domain.space {
        Space::Characters => (0..5).fold(0, |place, i| place << 6 | i64::from(native >> (6 * i) & 63)),
        _ => native.into(),
    }
}

/// The rows whose value differs from that without a context, by context; then those without one.
pub(super) fn in_order<T: PartialEq>(domain: &Definition, of: impl Fn(&RowDecl) -> T) -> Vec<(&RowDecl, T)> {
    let rows = &domain.rows;
    let base = |native| rows.iter().find(|row| row.native == native && row.context == 0);
    let differs =
        |row: &&RowDecl| row.context == 0 || base(row.native).is_none_or(|base| of(base) != of(row));
    let mut all: Vec<_> = rows.iter().filter(differs).map(|row| (row, of(row))).collect();
    all.sort_by_key(|(row, _)| (row.context == 0, row.context));
    all
}
