//! Checks that no caveat contradicts its row's verdict.
//!
//! A program sees only the verdict, so a caveat must not be the only place that admits that a write
//! can have been stored. Each caveat therefore starts with its type, which `systems/README.md`
//! describes.

use derrno::{Doubt, Effect};
use derrno_codes::{Definition, Review, RowDecl};

use crate::source::{Problems, Source};

/// Removes the type from each caveat, and reports the caveats that their rows contradict.
pub(super) fn resolve(
    codes: &Source,
    domains: &mut [Definition],
    reviews: &[Review],
    problems: &mut Problems,
) {
    let rows = domains.iter_mut().flat_map(|domain| &mut domain.rows);
    for row in rows.filter(|row| !row.details.caveat.is_empty()) {
        if let Err(message) = resolve_row(row, reviews) {
            problems.add(&codes.path, row.line, format!("`{}` {message}", row.name));
        }
    }
}

fn resolve_row(row: &mut RowDecl, reviews: &[Review]) -> Result<(), &'static str> {
    let (kind, text) = row.details.caveat.split_once(": ").unwrap_or_default();
    row.details.caveat = text;
    if let Some(release) = kind.strip_prefix("bug in ") {
        row.details.has_release_bug = true;
        let review = reviews.iter().find(|it| it.id == row.details.review);
        return match review {
            Some(review) if review.upstream.split(", ").any(|it| it == release) => Ok(()),
            _ => Err("has a bug in a release that its review does not cover; review that release"),
        };
    }
    match kind {
        "assumption" | "meaning" => Ok(()),
        "stored" if can_be_not_applied(row) => Err(
            "can be `not_applied`, although its caveat says that the write can be stored; make it \
             `maybe_applied` without a `doubt`",
        ),
        "stored" => Ok(()),
        _ => Err(
            "has a caveat without a type; start it with `assumption: `, `meaning: `, `stored: ` or \
             `bug in PROJECT@VERSION: `",
        ),
    }
}

/// Returns whether a write that was sent is `not_applied`, at once or after facts are stated.
fn can_be_not_applied(row: &RowDecl) -> bool {
    match row.verdict.effect() {
        Effect::NOT_APPLIED => true,
        // There is a fact to clear each known reason.
        Effect::MAYBE_APPLIED => !row.verdict.doubt().contains(Doubt::UNKNOWN),
        _ => false,
    }
}
