//! Lookups in the generated data.

use std::sync::LazyLock;

use derrno::Row;

use crate::cause::{Cause, CauseGroup};
use crate::client::Client;
use crate::custom;
use crate::evidence::{Evidence, Review};
use crate::generated::{ALL, CAUSES, DETAILS, REVIEWS};
use crate::model::{Definition, Details, Domain, RowDecl};

/// Returns the built-in domain with this name.
#[must_use]
pub fn domain(name: &str) -> Option<&'static Domain> {
    ALL.iter().find(|domain| domain.name == name)
}

/// The index of a row's domain in `ALL`, `DETAILS` and `CAUSES`, or `None` for a custom domain.
fn domain_index(row: &Row) -> Option<usize> {
    ALL.binary_search_by_key(&row.table().domain().number(), |domain| domain.number)
        .ok()
}

/// Returns the host-only columns of a row. A custom row has these columns only if it was loaded by
/// [`custom::load`].
pub(crate) fn details(row: &Row) -> &'static Details {
    let found = match domain_index(row) {
        Some(index) => {
            let rows = DETAILS[index];
            rows.binary_search_by_key(&row.index(), |(place, _)| *place)
                .ok()
                .map(|at| &rows[at].1)
        }
        None => custom::details(row),
    };
    found.unwrap_or(&Details::NONE)
}

/// Returns the error messages that clients print for a row; see [`Details::prints`].
#[must_use]
pub fn prints(row: &Row) -> &'static [(Client, &'static str)] {
    details(row).prints
}

/// Returns the note of a row; see [`Details::note`].
#[must_use]
pub fn note(row: &Row) -> &'static str {
    details(row).note
}

/// Returns the level of evidence for a row's effect.
#[must_use]
pub fn evidence(row: &Row) -> Evidence {
    details(row).evidence
}

/// Returns the review that covers a row, or `None` for an inferred or a custom row.
#[must_use]
pub fn review(row: &Row) -> Option<&'static Review> {
    let key = (ALL[domain_index(row)?].system, details(row).review);
    REVIEWS
        .iter()
        .find(|review| (review.system, review.id) == key)
}

/// Returns the argument names of a row; see [`Details::fields`].
#[must_use]
pub fn fields(row: &Row) -> &'static str {
    details(row).fields
}

/// Returns the caveat of a row; see [`Details::caveat`].
#[must_use]
pub fn caveat(row: &Row) -> &'static str {
    details(row).caveat
}

/// Returns every built-in domain with its rows, sorted by number. The first call copies the rows
/// out of the tables.
#[must_use]
pub fn definitions() -> &'static [Definition] {
    static DEFINITIONS: LazyLock<Vec<Definition>> = LazyLock::new(|| {
        ALL.iter()
            .map(|domain| Definition {
                domain: domain.clone(),
                rows: rows(domain).map(decl).collect(),
            })
            .collect()
    });
    &DEFINITIONS
}

fn rows(domain: &Domain) -> impl Iterator<Item = Row> + use<> {
    derrno::Domain::new(domain.number)
        .table()
        .into_iter()
        .flat_map(|table| table.rows())
}

fn decl(row: Row) -> RowDecl {
    let name = |class: Option<Row>| class.map_or("", |class| class.name());
    RowDecl {
        native: row.native(),
        context: row.context_number(),
        name: row.name(),
        verdict: row.verdict(),
        message: row.message(),
        text: row.text(),
        status: row.http_status(),
        errno: row.errno(),
        parent: name(row.parent()),
        second_parent: name(row.second_parent()),
        raised_as: name(row.raised_as()),
        aliases: row.aliases().collect::<Vec<_>>().leak(),
        closes: row.closes(),
        retired: row.is_retired(),
        details: *details(&row),
        line: 0,
    }
}

/// Returns the causes of a row, most frequent first. The slice is empty if no causes are known.
///
/// A row with a context and no causes inherits the causes of its base row, unless it has its own
/// `text` and is therefore a different error. An exception class that is raised for exactly one
/// code inherits the causes of that code.
#[must_use]
pub fn causes(row: &Row) -> &'static [Cause] {
    group(row).map_or(&[], |group| group.causes)
}

/// Returns the cause that a log line indicates for the given row.
///
/// ```
/// let lost: derrno::Status = "zookeeper:-4".parse().unwrap();
/// let line = "java.io.IOException: Packet len10350856 is out of range!";
/// assert!(derrno_codes::cause_in(&lost.row().unwrap(), line).unwrap().fix.contains("jute.maxbuffer"));
/// ```
#[must_use]
pub fn cause_in(row: &Row, line: &str) -> Option<&'static Cause> {
    Cause::best_match(causes(row), line)
}

/// Returns a description of what the error indicates if it persists for minutes, or `""`.
#[must_use]
pub fn if_persistent(row: &Row) -> &'static str {
    group(row).map_or("", |group| group.if_persistent)
}

fn group(row: &Row) -> Option<&'static CauseGroup> {
    let groups = CAUSES[domain_index(row)?];
    let find = |name, context| {
        groups
            .iter()
            .find(|group| group.codes.contains(&(name, context)))
    };
    let own = find(row.name(), row.context_number()).or_else(|| find("", row.context_number()));
    let base = || find(row.name(), 0).filter(|_| row.text().is_empty());
    own.or_else(base).or_else(|| {
        let raisers = ALL
            .iter()
            .filter(|domain| domain.classes == row.table().name());
        let mut codes = raisers
            .flat_map(rows)
            .filter(|code| code.raised_as() == Some(*row));
        let code = codes.next()?;
        // An exception class that is raised for only one code shares that code's causes, regardless
        // of how many contexts the code has.
        codes
            .all(|other| {
                other.status().with_context_number(0) == code.status().with_context_number(0)
            })
            .then(|| group(&code))?
    })
}
