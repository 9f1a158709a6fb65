//! `include/derrno/<system>.h`: a system's domains, contexts and codes.

use std::collections::{BTreeSet, HashMap};
use std::fmt::Write;

use crate::{Definition, Space};

use super::text::constant_name;
use crate::codegen::syntax::{comment, paragraph};
use crate::codegen::tables::constant;
use crate::codegen::vendor::Sources;

/// Returns the names of the systems that these domains belong to.
#[must_use]
pub fn systems(domains: &[Definition]) -> BTreeSet<&'static str> {
    domains.iter().map(|domain| domain.system).collect()
}

/// Returns the other systems whose codes a system's C functions can return. The system's header
/// includes the headers of those systems.
#[must_use]
pub fn required_systems(system: &str) -> &'static [&'static str] {
    match system {
        "dqlite" | "redis" | "zookeeper" => &["errno"],
        _ => &[],
    }
}

/// Returns a system's header. `lookups` defines or declares each domain's
/// [`lookup_name`](super::lookup_name), and `declarations` declares the system's other functions.
///
/// # Errors
///
/// Fails if two codes would have the same constant.
pub fn system_header(
    sources: &Sources,
    system: &str,
    domains: &[&Definition],
    declarations: &str,
    lookups: &str,
) -> Result<String, String> {
    // If the linked library or vendored copy lacks this system, its constants would compile but be
    // classified as unknown. The header checks for that. The library has no custom domains.
    let condition = if domains.iter().any(|domain| is_custom(domain)) {
        ""
    } else {
        "defined(DERRNO_VENDORED) && "
    };
    let include = |other| format!("#include <derrno/{other}.h>\n");
    let includes: String = required_systems(system).iter().map(include).collect();
    let define = |it: &&Definition| format!("#define {} {}\n", domain_constant(it), it.number);
    let mut constants: String = domains.iter().map(define).collect();
    constants.extend(domains.iter().map(|domain| contexts(domain)));
    constants += &codes(domains.iter().copied())?;
    Ok(sources.template(
        "system header",
        &[
            ("system", system),
            ("SYSTEM", &system.to_ascii_uppercase()),
            ("condition", condition),
            ("includes", &includes),
            ("constants", &constants),
            ("lookups", lookups),
            ("declarations", declarations),
        ],
    ))
}

fn is_custom(domain: &Definition) -> bool {
    domain.number >= derrno::Domain::FIRST_CUSTOM.number()
}

/// Returns `DERRNO_DOMAIN_ZOOKEEPER` for a built-in domain, and `PUMP_DOMAIN` for a custom one.
fn domain_constant(domain: &Definition) -> String {
    let upper = domain.name.to_ascii_uppercase();
    if is_custom(domain) {
        format!("{upper}_DOMAIN")
    } else {
        format!("DERRNO_DOMAIN_{upper}")
    }
}

fn contexts(domain: &Definition) -> String {
    if domain.contexts.is_empty() {
        return String::new();
    }
    let mut text = format!(
        "\n// Contexts in the {} domain, for use with derrno_with_context().\n",
        domain.name
    );
    for context in domain.contexts {
        let (upper, name) = (domain.name.to_ascii_uppercase(), context.name);
        if !context.label.is_empty() {
            let _ = writeln!(text, "{}", comment(context.label));
        }
        let byte = domain.context_byte(context.number);
        let _ = writeln!(
            text,
            "#define DERRNO_{upper}_CONTEXT_{name} DERRNO_CONTEXT_({}, {byte})",
            domain_constant(domain)
        );
    }
    text
}

/// Returns a constant for each code in the domains that use numeric codes.
///
/// # Errors
///
/// Fails if two codes would have the same constant.
pub fn codes<'a>(domains: impl Iterator<Item = &'a Definition>) -> Result<String, String> {
    let (mut text, mut taken) = (String::new(), HashMap::new());
    for domain in domains.filter(|domain| domain.space != Space::Names) {
        let _ = writeln!(
            text,
            "\n{}",
            comment(&format!("Codes of {}: {}.", domain.name, domain.source))
        );
        let upper = domain.name.to_ascii_uppercase();
        taken.insert(domain_constant(domain), domain.name);
        for row in domain.rows.iter().filter(|row| row.context == 0) {
            let name = if is_custom(domain) {
                constant_name(&upper, row.name)
            } else {
                format!("DERRNO_{upper}_{}", constant(domain.name, row.name))
            };
            let same_number = domain.rows.iter().filter(|it| it.native == row.native);
            text.extend(same_number.filter_map(|it| Some(paragraph(&it.bug_warning()?))));
            let _ = writeln!(text, "#define {name} {}", number(row.native));
            if let Some(other) = taken.insert(name.clone(), row.name) {
                return Err(format!(
                    "`{other}` and `{}` would both be {name} in C; rename one",
                    row.name
                ));
            }
        }
    }
    Ok(text)
}

/// Returns a number as a C constant expression of type `int`.
fn number(native: i32) -> String {
    match native {
        i32::MIN => "(-2147483647 - 1)".to_owned(),
        native @ ..0 => format!("({native})"),
        native => native.to_string(),
    }
}
