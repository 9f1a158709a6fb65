//! A table as source: a domain of Rust, an array of C.

use std::collections::HashMap;
use std::fmt::Write;

use crate::Domain;
use crate::c::number;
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

/// The header of C that declares the table as an array of `struct derrno_own_row`.
///
/// # Errors
/// When a row has a context, which an array of C has no column for, or two names would be one constant.
pub fn to_c(domain: &Domain) -> Result<String, String> {
    let (name, upper) = (domain.name, domain.name.to_ascii_uppercase());
    let mut text = format!(
        "// The codes of {name}, from {}: {HEAD}.\n#ifndef DERRNO_TABLE_{upper}_H\n#define DERRNO_TABLE_{upper}_H\n\n\
         #include <derrno.h>\n\n#define {upper}_DOMAIN {:#06x}\n#define {upper}_COUNT {}\n\n",
        domain.decl.source,
        domain.number,
        domain.decl.rows.len(),
    );
    let mut taken = HashMap::from([(format!("{upper}_DOMAIN"), ""), (format!("{upper}_COUNT"), "")]);
    let mut rows = String::new();
    for row in domain.decl.rows {
        if row.context != 0 {
            return Err(format!(
                "`{}` has a context, which an array of C has no column for; declare the table in Rust",
                row.name
            ));
        }
        let constant = spelled(&upper, row.name);
        if let Some(other) = taken.insert(constant.clone(), row.name) {
            let name = row.name;
            return Err(format!("`{other}` and `{name}` would both be {constant} in C; rename one"));
        }
        let v = row.verdict;
        let _ = writeln!(text, "#define {constant} {}", number(row.native));
        let _ = writeln!(
            rows,
            "    // {}, {}, {}\n    {{{constant}, {:#010x}u, {}, {}}},",
            v.kind(),
            v.advice(),
            v.effect(),
            v.bits(),
            quoted(row.name),
            quoted(row.message)
        );
    }
    let _ = write!(
        text,
        "\nstatic const struct derrno_own_row {name}_rows[{upper}_COUNT] = {{\n{rows}}};\n\n#endif\n"
    );
    Ok(text)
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
