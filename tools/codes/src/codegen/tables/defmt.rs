//! Generates the format string that defmt's decoder uses to print a code.
//!
//! The decoder treats a string of the form `a|b|c` as an enum: the device sends the index of a
//! variant, and the host prints that variant. Using one string for all domains keeps a code as
//! small on the wire as an `i32`.

use crate::{Definition, RowDecl, Space};
use derrno::Facts;
use derrno::internal::packed_sqlstate;

/// Returns the source of `core/src/generated/defmt.rs`.
///
/// # Panics
///
/// Panics if a name contains `|`, or if the number of variants is outside the range that defmt
/// sends as a `u16`.
#[must_use]
pub fn defmt_variants(domains: &[Definition]) -> String {
    let count = domains
        .iter()
        .map(|domain| domain.number + 1)
        .max()
        .unwrap_or(0);
    let by_number = |number| domains.iter().find(|domain| domain.number == number);
    let mut variants: Vec<String> = (0..=u8::MAX)
        .map(|number| match by_number(number) {
            // Five decimal digits would be mistaken for a SQLSTATE.
            Some(domain) if domain.space == Space::Characters => {
                format!("{}:{{=i32:#x}}", domain.name)
            }
            Some(domain) => format!("{}:{{=i32}}", domain.name),
            None => format!("{}:{{=i32}}", unnamed(number)),
        })
        .collect();
    let other = variants.len();
    variants.extend(["{=?}@{=u16}", "{=?} ({=?})"].map(str::to_owned));
    variants.extend(Facts::ALL.iter().map(|(_, name)| format!("{{=?}}+{name}")));
    let mut first_rows = Vec::new();
    for domain in (0..count).map(by_number) {
        first_rows.push(variants.len());
        variants.extend(
            domain
                .iter()
                .flat_map(|domain| domain.rows.iter().map(|row| text(domain, row))),
        );
    }
    assert!(
        (257..=0xffff).contains(&variants.len()),
        "defmt would not send the variant as a u16"
    );
    let lines: Vec<_> = variants
        .iter()
        .map(|variant| variant.escape_default().to_string())
        .collect();
    format!(
        "/// The variant that takes a code and a context.\n\
         pub(crate) const WITH_CONTEXT: u16 = {};\n\
         /// The variant that takes a code and the code of its row.\n\
         pub(crate) const WITH_ROW: u16 = {};\n\
         /// The first of the variants that take a code and add a fact, in bit order.\n\
         pub(crate) const WITH_FACT: u16 = {};\n\
         /// The variant of each domain's first row.\n\
         pub(crate) static FIRST_ROWS: [u16; {count}] = {first_rows:?};\n\n\
         #[inline]\npub(crate) fn variants() -> defmt::Str {{\n    defmt::intern!(\"\\\n{}\")\n}}\n",
        other,
        other + 1,
        other + 2,
        lines.join("|\\\n"),
    )
}

/// Returns a row's code as `Display` prints it, without a context.
fn text(domain: &Definition, row: &RowDecl) -> String {
    assert!(
        !row.name.contains('|'),
        "{}: defmt cannot print `{}`",
        domain.name,
        row.name
    );
    let name = row.name.replace('{', "{{").replace('}', "}}");
    match (domain.space, packed_sqlstate::unpack(row.native)) {
        (Space::Names, _) => format!("{}:{name}", domain.name),
        (Space::Characters, Some(state)) => {
            format!("{}:{} {name}", domain.name, state.escape_ascii())
        }
        _ => format!("{}:{} {name}", domain.name, row.native),
    }
}

/// Returns how a domain that is not built in is printed.
fn unnamed(number: u8) -> String {
    match number {
        0 => derrno::Domain::NONE.to_string(),
        _ => format!("{number:#06x}"),
    }
}
