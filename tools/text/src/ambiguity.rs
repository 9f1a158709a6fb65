//! The warning for a name or number that several domains use.

use derrno::codes::errno::Platform;
use derrno::{Doubt, Status};

/// Returns a warning if the first of `codes` disagrees about the write with a code of another
/// domain. `codes` holds the meanings of a name or number that was given without a domain.
///
/// `number` is the input, if that was only a number. A negative one also counts as an errno value,
/// because many C functions return `-errno`.
#[must_use]
pub fn ambiguity_warning(codes: &[Status], number: Option<i32>) -> Option<String> {
    let shown = codes.first()?;
    let negated = |platform: &Platform| {
        let code = platform.code(number.filter(|number| *number < 0)?.checked_neg()?)?;
        Some(Status::from_code(code).with_facts(shown.facts()))
    };
    let mut codes = codes.to_vec();
    codes.extend(negated(&Platform::LINUX));
    // Firmware's numbering is a second guess, which is worth a warning only if it adds doubt.
    codes.extend(
        negated(&Platform::NEWLIB)
            .filter(|code| code.verdict().in_doubt() && !shown.verdict().in_doubt()),
    );
    let outcome = |code: &Status| (code.verdict().effect(), code.verdict().doubt());
    let id = |code: &Status| (code.table_domain(), code.native());
    // Naming a domain selects a code's first row, not its variants for other contexts.
    let is_first_row = |code: &Status| codes.iter().find(|one| id(one) == id(code)) == Some(code);
    let rivals: Vec<_> = codes
        .iter()
        .filter(|code| code.table_domain() != shown.table_domain())
        .filter(|code| outcome(code) != outcome(shown) && is_first_row(code))
        .collect();
    let least_reassuring = rivals.iter().min_by_key(|code| {
        let verdict = code.verdict();
        (!verdict.in_doubt(), verdict.doubt() != Doubt::UNKNOWN)
    })?;
    let mut domains: Vec<_> = rivals
        .iter()
        .map(|code| code.table_domain().to_string())
        .collect();
    domains.sort();
    domains.dedup();
    Some(format!(
        "However, {} is only a guess, and the effect on a write differs in {}. Name the domain, as \
         in `{least_reassuring}`.",
        shown.table_domain(),
        domains.join(", "),
    ))
}
