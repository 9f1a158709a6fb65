//! Collects and ranks the findings in a line.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::LazyLock;

use derrno::{Domain, Facts, Status};
use memchr::memmem::Finder;

use crate::finding::effect::spread_worst;
use crate::finding::{Confidence, Evidence, Finding, Meaning, Origin};
use crate::syntax::line::has_any;

/// Returns the best finding for each code and notice among `all` the matches in `text`, ranked.
pub(crate) fn rank(text: &[u8], mut all: Vec<Finding>) -> Vec<Finding> {
    let separate = drop_foreign_errno_numbers(text, &mut all);
    if all.len() < 2 {
        return all;
    }
    let (mut codes, mut notices) = (BTreeMap::new(), Vec::<Finding>::new());
    for finding in all.iter().cloned() {
        match finding.code() {
            Some(code) => match codes.entry(code.without_facts()) {
                Entry::Occupied(old) => merge(old.into_mut(), finding),
                Entry::Vacant(entry) => _ = entry.insert(finding),
            },
            None if notices.iter().any(|old| old.meaning == finding.meaning) => {}
            None => notices.push(finding),
        }
    }
    let mut found: Vec<Finding> = codes.into_values().chain(notices).collect();
    found.sort_by_key(Finding::sort_key);
    prefer_variants(&mut found);
    drop_redundant(&mut found);
    drop_sqlite_siblings(&mut found);
    sort_root_cause_first(text, &mut found);
    spread_worst(text, &mut found, &all, &separate);
    doubt_shared_texts(&mut found);
    found
}

/// Drops a bare errno number if the name in parentheses after it belongs to another code. In
/// `errno 116 (ETIMEDOUT)`, the number is not Linux's. A number that agrees with the name is kept,
/// because it may have a context that the name lacks.
///
/// Returns the offsets of the names whose number was dropped.
fn drop_foreign_errno_numbers(text: &[u8], all: &mut Vec<Finding>) -> BTreeSet<usize> {
    let is_in_parentheses = |name: &&Finding| {
        let before = text.get(..name.span.start).unwrap_or_default();
        before.ends_with(b" (") && text.get(name.span.end) == Some(&b')')
    };
    let names: BTreeMap<_, _> = (all.iter().filter(|name| name.evidence == Evidence::Name))
        .filter(is_in_parentheses)
        .filter_map(|name| Some((name.span.start, name.code()?.code())))
        .filter(|(_, code)| code.domain() == Domain::ERRNO)
        .collect();
    let dropped = all.extract_if(.., |number| {
        let is_bare = number.evidence == Evidence::Number && number.confidence != Confidence::Sure;
        let errno = (number.code()).filter(|code| code.table_domain().system() == "errno");
        let name = names.get(&(number.span.end + " (".len()));
        is_bare && errno.zip(name).is_some_and(|(code, name)| !code.is(*name))
    });
    dropped.map(|number| number.span.end + " (".len()).collect()
}

/// Lowers the confidence in a message that several rows of a system share, because it cannot tell
/// them apart.
fn doubt_shared_texts(found: &mut [Finding]) {
    let text = |finding: &Finding| {
        let code = finding
            .code()
            .filter(|_| finding.evidence == Evidence::Text)?;
        Some((finding.span.clone(), code.table_domain().system()))
    };
    for at in 0..found.len() {
        if let Some(own) = text(&found[at]).filter(|_| found[at].confidence == Confidence::Sure)
            && found
                .iter()
                .filter_map(text)
                .filter(|other| *other == own)
                .count()
                > 1
        {
            found[at].confidence = Confidence::Likely;
        }
    }
}

/// Keeps the better of two findings for one code, with the facts of both. Two statuses that a
/// program printed itself describe different calls, so their facts are not combined.
fn merge(best: &mut Finding, mut other: Finding) {
    if other.sort_key() < best.sort_key() {
        std::mem::swap(best, &mut other);
    }
    let is_one_call = best.origin != Origin::BuiltIn || other.origin != Origin::BuiltIn;
    if let Some((code, other)) = best.code().zip(other.code()).filter(|_| is_one_call) {
        best.meaning = Meaning::Status(code.with_facts(other.facts()));
    }
}

/// Replaces a base code with its more specific variant if both were found, as in
/// `err_code=10077 description=maximum bytes exceeded`. If the event has the same kind of evidence
/// twice, it describes two errors, and the variant only ranks first.
fn prefer_variants(found: &mut Vec<Finding>) {
    let codes = found.iter().filter_map(Finding::code);
    let variants: Vec<Status> = codes.filter(|code| code.context_number() != 0).collect();
    for variant in variants {
        let is_base = |finding: &Finding| {
            finding.code().map(Status::without_facts)
                == Some(Status::new(variant.table_domain(), variant.native()))
        };
        let own = found.iter().position(|one| one.code() == Some(variant));
        let Some((base, own)) = found.iter().position(is_base).zip(own) else {
            continue;
        };
        if found[base].evidence == found[own].evidence && found[base].is_beside(&found[own]) {
            found.swap(base.min(own), own);
            continue;
        }
        let facts = found[base].code().map_or(Facts::NONE, Status::facts);
        found[base].meaning = Meaning::Status(variant.with_facts(facts));
        found.remove(own.max(base));
    }
}

/// Drops the other SQLite codes that share a message with a named extended code. Extended codes use
/// the message of their primary code, so `disk I/O error` next to `SQLITE_IOERR_SHMOPEN` refers
/// only to that extended code.
fn drop_sqlite_siblings(found: &mut Vec<Finding>) {
    let number = |finding: &Finding, evidence| {
        let code = finding
            .code()
            .filter(|code| [Domain::SQLITE, Domain::DQLITE].contains(&code.table_domain()))?;
        (finding.evidence == evidence).then_some(code.native())
    };
    let extended = |finding| number(finding, Evidence::Name).filter(|number| *number > 0xff);
    if let Some(named) = found.iter().find_map(extended) {
        found.retain(|finding| {
            number(finding, Evidence::Text).is_none_or(|other| other & 0xff != named & 0xff)
        });
    }
}

/// Drops findings made redundant by an error number with `Sure` confidence, such as other codes
/// with the same message, or an unrelated exception class from the same system.
fn drop_redundant(found: &mut Vec<Finding>) {
    let exact: Vec<(Status, Range<usize>, Evidence)> = found
        .iter()
        .filter(|finding| {
            finding.evidence <= Evidence::Number && finding.confidence == Confidence::Sure
        })
        .filter_map(|finding| Some((finding.code()?, finding.span.clone(), finding.evidence)))
        .collect();
    if exact.is_empty() {
        return;
    }
    found.retain(|finding| {
        // A notice elsewhere in the line, such as a deadline that wraps the error, is kept.
        let Some(code) = finding.code() else {
            let is_disjoint =
                |at: &Range<usize>| at.end <= finding.span.start || finding.span.end <= at.start;
            return exact.iter().all(|(_, at, _)| is_disjoint(at));
        };
        let system = code.table_domain().system();
        let mut same_system = exact
            .iter()
            .filter(|(other, ..)| !system.is_empty() && other.table_domain().system() == system);
        match finding.evidence {
            Evidence::ExtendedNumber => true,
            Evidence::Number => !exact.iter().any(|(other, at, evidence)| {
                let is_more_specific =
                    is_extended_code_of(*other, *evidence, code) || reinterprets(at, finding);
                other.table_domain() == code.table_domain()
                    && (is_more_specific && other.native() != code.native()
                        || extends_past(at, finding) && *other != code)
            }),
            Evidence::Class => same_system.all(|(other, ..)| {
                other.raised_as() == Some(code.code())
                    || other.table_domain() == code.table_domain()
            }),
            _ => same_system.all(|(other, ..)| *other == code),
        }
    });
}

/// Returns `true` if `other` is an extended code whose low byte is `code`, such as 517 and 5 in
/// SQLite.
fn is_extended_code_of(other: Status, evidence: Evidence, code: Status) -> bool {
    evidence == Evidence::ExtendedNumber && other.native() & 0xff == code.native()
}

/// Returns `true` if the sure finding at `at` covers the number of a less certain finding. For
/// example, the message in `errno=60(Operation timed out)` shows that 60 is a macOS error number.
fn reinterprets(at: &Range<usize>, finding: &Finding) -> bool {
    finding.confidence != Confidence::Sure && at.contains(&(finding.span.end - 1))
}

/// Returns `true` if the match at `at` contains the finding and extends past it, as
/// `sqlstate:40001@3` does for `sqlstate:40001`.
fn extends_past(at: &Range<usize>, finding: &Finding) -> bool {
    at.start <= finding.span.start && at.end > finding.span.end
}

/// Sorts the root cause first among findings of equal rank. In Java, the root cause follows the
/// last `Caused by:`; in Python, it is in the first traceback. A notice on a `WARNING` line ranks
/// lower, because a routine startup warning does not explain why a process exited.
fn sort_root_cause_first(text: &[u8], found: &mut [Finding]) {
    if found.len() < 2 || memchr::memchr(b'\n', text).is_none() {
        return;
    }
    static MARKERS: LazyLock<[Finder<'static>; 3]> = LazyLock::new(|| {
        [
            "Caused by:",
            "\nDuring handling of the above",
            "\nThe above exception was",
        ]
        .map(Finder::new)
    });
    let [java, python @ ..] = &*MARKERS;
    let count = |finding: &Finding, marker: &Finder<'_>| {
        marker
            .find_iter(text.get(..finding.span.start).unwrap_or(&[]))
            .count()
    };
    found.sort_by_cached_key(|finding| {
        let python_depth: usize = python.iter().map(|marker| count(finding, marker)).sum();
        let start =
            memchr::memrchr(b'\n', text.get(..finding.span.start).unwrap_or(&[])).unwrap_or(0);
        let is_warning_notice = finding.code().is_none()
            && has_any(
                text.get(start..finding.span.start).unwrap_or(&[]),
                &["WARNING"],
            );
        (
            finding.rank().confidence == Confidence::Possible,
            is_warning_notice,
            finding.rank(),
            python_depth,
            usize::MAX - count(finding, java),
        )
    });
}
