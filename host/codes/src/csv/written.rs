//! A custom table as Rust source, and the spelling of its names in C.

use crate::Domain;
use crate::tables::module;

const HEAD: &str = "written by `derrno table`, not to be edited";

/// A module of Rust with the codes as constants, the table, and a lookup that is O(1) for any numbers: plain arrays, which
/// cost the compiler next to nothing.
///
/// # Errors
/// When two names would be one constant.
pub fn to_rust(domain: &Domain) -> Result<String, String> {
    let source = domain.decl.source;
    let module = module(domain, "derrno", &[])?;
    Ok(format!(
        "// @generated The codes of {}, from {source}: {HEAD}.\n#![allow(dead_code)]\n\n{module}",
        domain.name
    ))
}

/// The constant of a name: `PUMP_DRY_RUN`.
pub(crate) fn spelled(domain: &str, name: &str) -> String {
    let plain = |c: char| if c.is_ascii_alphanumeric() { c.to_ascii_uppercase() } else { '_' };
    let name: String = name.chars().map(plain).collect();
    match name.strip_prefix(domain) {
        Some(rest) if rest.starts_with('_') => name,
        _ => format!("{domain}_{name}"),
    }
}

/// A string of C. A second question mark is escaped: `??/` is a backslash in C99.
pub(crate) fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace("??", "?\\?"))
}
