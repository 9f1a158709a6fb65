//! The constants of C: the words of a verdict, domains with their contexts, and codes.

use std::collections::HashMap;
use std::fmt::Write;

use derrno::{Advice, Effect, Kind, Lost, Origin, Severity, Situation, Verdict};
use derrno_codes::{Definition, Space};

use crate::tables::constant;

fn heading(title: &str) -> String {
    format!("\n// {title}\n")
}

/// Kinds, advices, effects and the other words of a verdict, the situations, and the verdict of each kind.
#[must_use]
pub fn words() -> String {
    let upper = |name: &str| name.to_ascii_uppercase();
    let mut text = heading("Kinds: what happened.");
    for kind in (0..Kind::COUNT).map(Kind::from_number) {
        let _ = writeln!(text, "#define DERRNO_KIND_{} {}", upper(kind.name()), kind.number());
    }
    macro_rules! section {
        ($title:literal, $prefix:literal, $type:ident) => {
            text += &heading($title);
            for item in $type::ALL {
                let _ = writeln!(text, "#define DERRNO_{}_{} {}", $prefix, upper(item.name()), item.number());
            }
        };
    }
    section!("Advice: what the caller should do.", "ADVICE", Advice);
    section!("Effects: whether a mutating request was applied.", "EFFECT", Effect);
    section!("Severities: how bad it is.", "SEVERITY", Severity);
    section!("Origins: who says so.", "ORIGIN", Origin);
    section!("Lost: what is gone and must be replaced before the next try, the largest thing.", "LOST", Lost);

    text += &heading(
        "Situations: what the caller knows of the request. Flags, combined with |; 0 is a plain request.",
    );
    for (flag, name) in Situation::ALL {
        let _ = writeln!(text, "#define DERRNO_{name} {}u", flag.bits());
    }
    text += &heading("The bit of a verdict that says the code is not in the table.");
    let _ = writeln!(text, "#define DERRNO_UNLISTED 0x{:08x}u", 1_u32 << 31);
    text += &heading("The verdict of each kind, for own rows: change what differs with DERRNO_WITH_...().");
    for kind in (0..Kind::COUNT).map(Kind::from_number) {
        let word = Verdict::of(kind).bits();
        let _ = writeln!(text, "#define DERRNO_VERDICT_{} 0x{word:08x}u", upper(kind.name()));
    }
    text
}

/// The constant of a domain: `DERRNO_DOMAIN_ZOOKEEPER`; `PUMP_DOMAIN` of a table of one's own.
pub(crate) fn of_domain(domain: &Definition) -> String {
    let upper = domain.name.to_ascii_uppercase();
    if is_own(domain) { format!("{upper}_DOMAIN") } else { format!("DERRNO_DOMAIN_{upper}") }
}

pub(crate) fn is_own(domain: &Definition) -> bool {
    domain.number >= derrno::Domain::FIRST_CUSTOM.number()
}

/// The numbers of domains, and their contexts.
#[must_use]
pub fn domains<'a>(domains: impl Iterator<Item = &'a Definition> + Clone) -> String {
    let mut text = heading("Domains: one number space or name space of one system.");
    for domain in domains.clone() {
        let _ = writeln!(text, "#define {} {}", of_domain(domain), domain.number);
    }
    let _ =
        writeln!(text, "#define DERRNO_DOMAIN_FIRST_CUSTOM 0x{:04x}", derrno::Domain::FIRST_CUSTOM.number());
    let mut contexts = String::new();
    for domain in domains {
        for context in domain.contexts {
            let (domain, name) = (domain.name.to_ascii_uppercase(), context.name);
            let _ = writeln!(contexts, "#define DERRNO_{domain}_{name} {}", context.number);
        }
    }
    if !contexts.is_empty() {
        text += &heading("Contexts: what else decides when one number means several things.");
    }
    text + &contexts
}

/// A constant for each code of the domains whose codes are numbers.
///
/// # Errors
/// When two codes would be one constant.
pub fn codes<'a>(domains: impl Iterator<Item = &'a Definition>) -> Result<String, String> {
    let (mut text, mut taken) = (String::new(), HashMap::new());
    for domain in domains.filter(|domain| domain.space != Space::Names) {
        text += &heading(&format!("Codes of {}: {}.", domain.name, domain.source));
        let upper = domain.name.to_ascii_uppercase();
        taken.insert(of_domain(domain), domain.name);
        for row in domain.rows.iter().filter(|row| row.context == 0) {
            let name = if is_own(domain) {
                super::text::spelled(&upper, row.name)
            } else {
                format!("DERRNO_{upper}_{}", constant(domain.name, row.name))
            };
            let _ = writeln!(text, "#define {name} {}", number(row.native));
            if let Some(other) = taken.insert(name.clone(), row.name) {
                return Err(format!("`{other}` and `{}` would both be {name} in C; rename one", row.name));
            }
        }
    }
    Ok(text)
}

/// A number as a constant of C: in brackets below 0, and the least of 32 bits as no literal can have it.
pub(crate) fn number(native: i32) -> String {
    match native {
        i32::MIN => "(-2147483647 - 1)".to_owned(),
        native @ ..0 => format!("({native})"),
        native => native.to_string(),
    }
}
