//! Parses `reviews.toml` and enforces the rules about which verdicts need evidence.

use std::collections::{BTreeMap, BTreeSet};

use derrno::{Effect, Facts, Operation};
use derrno_codes::{Definition, Evidence, Review, RowDecl};
use serde::Deserialize;
use toml::Spanned;

use crate::source::{Problems, Source};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    upstream: String,
    sites: Vec<String>,
    finding: String,
}

/// Parses a system's reviews, and reports any that are incomplete or unused.
pub(super) fn read(
    source: &Source,
    domains: &[Definition],
    problems: &mut Problems,
) -> Vec<Review> {
    let entries: BTreeMap<Spanned<String>, Entry> = source.toml(problems).unwrap_or_default();
    let mut reviews = Vec::new();
    for (
        id,
        Entry {
            upstream,
            sites,
            finding,
        },
    ) in entries
    {
        let mut report = |message| source.report(id.span().start, message, problems);
        if !upstream.contains('@') {
            report("`upstream` has no version; write `project@version`");
        }
        if sites.is_empty() || sites.iter().any(|site| !site.contains(": ")) || finding.is_empty() {
            report("a review needs a `finding` and its `sites`, each written as `file: function`");
        }
        if domains
            .iter()
            .flat_map(|domain| &domain.rows)
            .all(|row| row.details.review != id.get_ref())
        {
            report("no row uses this review; refer to it in the `review` column, or delete it");
        }
        reviews.push(Review {
            system: domains.first().map_or("", |domain| domain.system),
            id: id.into_inner().leak(),
            upstream: upstream.leak(),
            sites: sites
                .into_iter()
                .map(|site| &*site.leak())
                .collect::<Vec<_>>()
                .leak(),
            finding: finding
                .split_whitespace()
                .collect::<Vec<_>>()
                .join(" ")
                .leak(),
        });
    }
    reviews
}

/// Reports the rows whose verdict claims more than their evidence supports. `read_back` lists, in
/// display form, the codes whose effect a live scenario verified by reading the data back.
pub(super) fn check(
    codes: &Source,
    domains: &[Definition],
    reviews: &[Review],
    read_back: &[String],
    problems: &mut Problems,
) {
    let tested: BTreeSet<_> = read_back
        .iter()
        .filter_map(|code| line_of(code, domains))
        .collect();
    for row in domains.iter().flat_map(|domain| &domain.rows) {
        let (evidence, review) = (row.details.evidence, row.details.review);
        // An exception class with no verdict of its own shares the review of the corresponding
        // code.
        let is_tested = || {
            tested.contains(&row.line)
                || raisers(row, domains).any(|code| tested.contains(&code.line))
        };
        let message = if evidence == Evidence::Inferred && permits_retry(row) {
            "allows retrying a non-idempotent write; review it, or make it `maybe_applied` without a `doubt`"
        } else if evidence == Evidence::Inferred && !review.is_empty() {
            "has a review; set its evidence to `reviewed`"
        } else if evidence != Evidence::Inferred && reviews.iter().all(|known| known.id != review) {
            "needs the name of a reviews.toml entry in its `review` column"
        } else if evidence == Evidence::Tested && !is_tested() {
            "is not read back by any live scenario; add one, or set its evidence to `reviewed`"
        } else {
            continue;
        };
        problems.add(&codes.path, row.line, format!("`{}` {message}", row.name));
    }
}

/// Returns whether a plain write may be retried, once facts have cleared the row's known reasons.
fn permits_retry(row: &RowDecl) -> bool {
    let every_reason =
        Facts::SENT_ONCE | Facts::SINGLE_STEP | Facts::UNREPLICATED | Facts::BEFORE_COMMIT;
    let verdict = row.verdict.given(every_reason);
    verdict.effect() == Effect::NOT_APPLIED
        && verdict.may_retry(Operation::SINGLE_WRITE.transaction().new_session())
}

fn raisers<'a>(class: &'a RowDecl, domains: &'a [Definition]) -> impl Iterator<Item = &'a RowDecl> {
    domains
        .iter()
        .flat_map(|domain| &domain.rows)
        .filter(|code| code.raised_as == class.name)
}

/// Returns the line of `codes.csv` that defines a code, given in display form such as
/// `dqlite:5@18 SQLITE_BUSY` or `fauna:time_out@503`.
fn line_of(code: &str, domains: &[Definition]) -> Option<usize> {
    let (domain, rest) = code.split_once(':')?;
    let home = domains.iter().find(|known| known.name == domain)?;
    let (native, name) = match rest.split_once(' ') {
        Some((native, name)) if home.space != derrno_codes::Space::Names => (native, Some(name)),
        _ => (rest, None),
    };
    // Facts do not select a row.
    let mut native = native;
    while let Some((rest, _)) = native
        .rsplit_once('+')
        .filter(|(_, fact)| Facts::from_name(fact).is_some())
    {
        native = rest;
    }
    let (native, context) = super::rows::split_code(native);
    let name = name.unwrap_or(native);
    let find = |domain: &Definition, context| {
        domain
            .rows
            .iter()
            .find(|row| (row.name, row.context) == (name, context))
            .map(|row| row.line)
    };
    // Without a row for the context, the base row applies. For dqlite, that may be a SQLite or raft
    // row.
    find(home, context)
        .or_else(|| find(home, 0))
        .or_else(|| domains.iter().find_map(|other| find(other, 0)))
}
