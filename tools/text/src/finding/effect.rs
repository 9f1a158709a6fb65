//! The effect of a log event, which is the worst effect of any code in it.
//!
//! An event can describe several attempts. If one of them may have been applied, it does not matter
//! that a later one was rejected, or which of them ranks first.

use std::collections::BTreeSet;

use derrno::{Domain, Kind, Status};

use crate::finding::{Confidence, Evidence, Finding, Origin, Worst, worsen};

/// The longest text between the number and the message of one error, such as `,"description":"`.
/// If they are further apart, they count as two errors, which can only make the effect worse.
const MAX_GAP: usize = 20;

/// Gives the effect of the event to its first finding and to those beside it. `ranked` holds the
/// reported findings, and `all` holds every match, including those that the ranking merged or
/// dropped. A finding that starts at an offset in `separate` always counts as an error of its own.
pub(crate) fn spread_worst(
    text: &[u8],
    ranked: &mut [Finding],
    all: &[Finding],
    separate: &BTreeSet<usize>,
) {
    let Some(best) = ranked.first().cloned() else {
        return;
    };
    let mut worst = Worst {
        meaning: best.meaning,
        verdict: best.meaning.logged_verdict(),
    };
    for finding in ranked.iter().chain(all) {
        let verdict = worsen(worst.verdict, finding.meaning.logged_verdict());
        let is_separate = separate.contains(&finding.span.start);
        if verdict != worst.verdict && (is_separate || is_an_error(text, finding, ranked, all)) {
            let meaning = finding.meaning;
            worst = Worst { meaning, verdict };
        }
    }
    for (at, finding) in ranked.iter_mut().enumerate() {
        if at == 0 || finding.is_beside(&best) {
            finding.worst = Some(worst);
        }
    }
}

/// Returns `false` if a finding is only a worse reading of another finding's words, or repeats a
/// reported error in other terms.
fn is_an_error(text: &[u8], finding: &Finding, ranked: &[Finding], all: &[Finding]) -> bool {
    // A status that a program printed in derrno's own format has only one reading.
    let is_exact =
        |one: &Finding| one.origin == Origin::BuiltIn && one.confidence == Confidence::Sure;
    if is_exact(finding) {
        return true;
    }
    let mut rivals = all.iter().filter(|other| !other.is_beside(finding));
    if rivals.any(|other| is_exact(other) || other.strength() < finding.strength()) {
        return false;
    }
    let is_reported = |other: &&Finding| {
        let meaning = other.meaning.without_facts();
        ranked
            .iter()
            .any(|one| one.meaning.without_facts() == meaning)
    };
    // If several rows share the words, one of them is enough to tie the words to a reported code.
    let mut readings = all
        .iter()
        .filter(|other| other.span == finding.span && other.strength() == finding.strength());
    !readings.any(|reading| {
        let mut reported = all.iter().filter(is_reported);
        reported.any(|other| repeats(text, reading, other))
    })
}

/// Returns the number of bytes between two findings, or `None` if they are on different lines.
fn gap(text: &[u8], one: &Finding, other: &Finding) -> Option<usize> {
    let gap = one.span.end.min(other.span.end)..one.span.start.max(other.span.start);
    let between = text.get(gap).unwrap_or(&[]);
    (!between.contains(&b'\n')).then_some(between.len())
}

/// Returns `true` if `finding` is the name, number, message, class or HTTP status of the same error
/// as `reported`. Two findings of the same kind are two errors.
fn repeats(text: &[u8], finding: &Finding, reported: &Finding) -> bool {
    // In `FlussException: MESSAGE`, the base class adds nothing to the message.
    let is_base_class =
        finding.evidence == Evidence::Class && finding.meaning.verdict().kind() == Kind::UNKNOWN;
    if is_base_class && reported.span.start == finding.span.end + ": ".len() {
        return true;
    }
    let Some((code, error)) = finding.code().zip(reported.code()) else {
        return false;
    };
    let is_class = || {
        let class = error.row().and_then(|row| row.raised_as());
        std::iter::successors(class, |class| class.parent())
            .any(|class| class.status().code() == code.code())
    };
    let is_status = || {
        let status = error.row().map(|row| i32::from(row.http_status()));
        code.table_domain() == Domain::HTTP && status == Some(code.native())
    };
    let is_same = |one: Status, other: Status| {
        one.code() == other.code()
            || sqlite_primary(one).is_some_and(|primary| Some(primary) == sqlite_primary(other))
    };
    let is_refined = reported.evidence < finding.evidence
        || reported.evidence != finding.evidence && error.context_number() != 0;
    let gap = || gap(text, finding, reported);
    if is_refined && is_same(code, error) {
        return gap().is_some_and(|len| len <= MAX_GAP);
    }
    // A code that was itself inferred from a class says nothing more than the class.
    finding.evidence != Evidence::Number
        && reported.evidence != Evidence::Class
        && (is_class() || is_status())
        && gap().is_some()
}

/// Returns the primary result code, if `code` is in SQLite's numbering.
fn sqlite_primary(code: Status) -> Option<i32> {
    [Domain::SQLITE, Domain::DQLITE]
        .contains(&code.table_domain())
        .then_some(code.native() & 0xff)
}
