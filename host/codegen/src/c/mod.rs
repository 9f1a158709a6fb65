//! The lookup as C: `include/derrno_inline.h`.
//!
//! It prints the arrays that [`derrno::classify`] reads; tests/c/inline.c shows for all 2^32 numbers that C finds the same
//! in them.

mod one;
mod runs;
mod text;
mod vocabulary;
mod without_library;

use std::fmt::{LowerHex, Write};

use derrno::table::generated::Region;
use derrno::{Advice, Effect, Kind, Lost, Origin, Severity};
use derrno_codes::{Definition, RowDecl};

use crate::tables::{Hash, UNKNOWN, all, index};

pub use one::{With, header, named, systems};
pub use vocabulary::{codes, domains, words};
pub use without_library::without_library;

/// The accessors of a verdict, from `derrno_kind()` to `derrno_may_redo()`, within an `extern "C"` that is still open.
pub const ACCESSORS: &str = include_str!("accessors.h");
/// The constructor of a code in C.
pub const CODE: &str = include_str!("code.h");

const FRONT: &str = include_str!("front.h");
const LOOKUP: &str = include_str!("lookup.h");
const OWN: &str = include_str!("own.h");
const ANY: &str = include_str!("any.h");
const ERRNO: &str = include_str!("errno.h");
const FITS: &str = include_str!("fits.h");
const NATS_ERR: &str = include_str!("nats_err.h");
const NAMES: &str = include_str!("names.h");

/// What is said of a code that has no row.
pub const NO_ROW: &str =
    "derrno does not know this code; treat the outcome as unknown and look it up upstream";

/// The whole text of `derrno_inline.h`.
#[must_use]
pub fn inline(domains: &[Definition]) -> String {
    let mut text = [FRONT, LOOKUP, OWN].concat()
        + "\n// The verdict of a native number, a function for each domain. That of errno takes a number of this compiler's <errno.h>.\n";
    text += &domains.iter().map(lookup).collect::<String>();
    text += &lookup_of_all(domains);
    text += &NAMES.replace("@UNLISTED@", &format!("{NO_ROW:?}"));
    text += &domains.iter().map(rows).collect::<String>();
    text += &row_of_all(domains);
    text += "\n#endif\n";
    for (part, like) in [("name", "Upstream's name of a code"), ("message", "One sentence on a code")] {
        text += &format!(
            "\n// {like}: as derrno_{part}() without a context.\n\
             static inline const char *derrno_inline_{part}(uint16_t domain, int32_t native) {{\n    \
             return derrno_inline_row(domain, native)->{part};\n}}\n"
        );
    }
    text += &names(
        "derrno_inline_",
        "kind",
        "uint8_t",
        "unknown",
        (0..Kind::COUNT).map(|kind| Kind::from_number(kind).name()),
    );
    text +=
        &names("derrno_inline_", "advice", "uint8_t", "unknown", Advice::ALL.iter().map(|item| item.name()));
    text +=
        &names("derrno_inline_", "effect", "uint8_t", "unknown", Effect::ALL.iter().map(|item| item.name()));
    text += &names(
        "derrno_inline_",
        "severity",
        "uint8_t",
        "unknown",
        Severity::ALL.iter().map(|item| item.name()),
    );
    text +=
        &names("derrno_inline_", "origin", "uint8_t", "unknown", Origin::ALL.iter().map(|item| item.name()));
    text += &names("derrno_inline_", "lost", "uint8_t", "unknown", Lost::ALL.iter().map(|item| item.name()));
    let last = domains.iter().map(|domain| domain.number).max().unwrap_or(0);
    let name =
        |number| domains.iter().find(|domain| domain.number == number).map_or("", |domain| domain.name);
    text += &names("derrno_inline_", "domain", "uint16_t", "", (0..=last).map(name));
    text + "\n#ifdef __cplusplus\n}\n#endif\n\n#endif\n"
}

/// The function that looks a number of the rows up. A program has other numbers of errno, those of its system.
fn of_rows(domain: &Definition) -> String {
    match domain.name {
        "errno" => "derrno_inline_errno_row_verdict".to_owned(),
        name => format!("derrno_inline_classify_{name}"),
    }
}

/// The lookup of a domain: its arrays, and the function `derrno_inline_classify_<name>`.
#[must_use]
pub fn lookup(domain: &Definition) -> String {
    let (index, name) = (index(domain), domain.name);
    let mut text = String::from("\n");
    text += &array("", &format!("derrno_verdict derrno_inline_{name}_dense"), &index.dense, hex);
    let (factor, shift, how) = match &index.hash {
        Hash::None => (0, 0, "dense(".to_owned()),
        Hash::Multiply(factor, shift) => (*factor, *shift, "sparse(".to_owned()),
        Hash::Perfect(found) => {
            let displacements = format!("uint16_t derrno_inline_{name}_displacements");
            text += &array("", &displacements, &found.displacements, u16::to_string);
            text += &format!(
                "static const struct derrno_inline_hash derrno_inline_{name}_hash = {{\n    \
                 derrno_inline_{name}_displacements, {}, {}, {}, {},\n}};\n",
                hex(&found.factor),
                index.sparse.len(),
                found.homes(),
                found.shift()
            );
            (0, 0, format!("hashed(&derrno_inline_{name}_hash, "))
        }
    };
    let mut sparse = "NULL".to_owned();
    if !index.sparse.is_empty() {
        sparse = format!("derrno_inline_{name}_sparse");
        text += &array("", &format!("uint64_t {sparse}"), &index.sparse, hex);
    }
    text += &format!(
        "static const struct derrno_inline_index derrno_inline_{name}_index = {{\n    \
         derrno_inline_{name}_dense, {sparse}, {}, {}, {}, {}, {shift}, {},\n}};\n",
        index.low,
        index.mask,
        hex(&factor),
        index.dense.len() - 1,
        index.block
    );
    let found = format!("derrno_inline_{how}&derrno_inline_{name}_index, native");
    let body = if index.primary == index.mask {
        format!("return {found});")
    } else {
        format!(
            "const derrno_verdict verdict = {found});\n    \
             return verdict >> 31 ? {found} & {}) | 0x80000000u : verdict;",
            index.primary
        )
    };
    text += &format!("static inline derrno_verdict {}(int32_t native) {{\n    {body}\n}}\n", of_rows(domain));
    match name {
        "errno" => text + &ERRNO.replace("@SYMBOLS@\n", &symbols(domain)),
        "nats_err" => text + &of_nats_err(domain),
        _ => text,
    }
}

/// The symbols of errno that a compiler may have, each with the number of its row.
fn symbols(errno: &Definition) -> String {
    let mut text = String::new();
    for row in errno.rows.iter().filter(|row| row.context == 0 && row.native > 0) {
        for name in [row.name].iter().chain(row.aliases).filter(|name| name.starts_with('E')) {
            let _ = writeln!(text, "#ifdef {name}\n        {{{name}, {}}},\n#endif", row.native);
        }
    }
    text
}

/// What finds the number of an `-ERR` line: the names of its domain are the texts, numbered from 1.
fn of_nats_err(names: &Definition) -> String {
    let line = |row: &RowDecl| format!("        {},\n", text::quoted(row.name));
    FITS.to_owned() + &NATS_ERR.replace("@TEXTS@\n", &names.rows.iter().map(line).collect::<String>())
}

/// The lookup of any domain.
fn lookup_of_all(domains: &[Definition]) -> String {
    let all = all(domains);
    let code = |(native, word): &(i32, u32)| format!("{{{native}, {word:#x}u}}");
    let region = |Region { factor, mask, first, unlisted }: &Region| {
        format!("{{{factor:#x}u, {mask}, {first}, {unlisted:#x}u}}")
    };
    let arrays = array("", "struct derrno_inline_code derrno_inline_any_codes", &all.codes, code)
        + &array("", "struct derrno_inline_region derrno_inline_any_domains", &all.domains, region);
    let case =
        |domain: &Definition| format!("    case {}: return {}(native);\n", domain.number, of_rows(domain));
    let asked = domains.iter().filter(|domain| all.asks(domain)).map(case);
    ANY.replace("@ARRAYS@\n", &arrays)
        .replace("@ASKED@\n", &asked.collect::<String>())
        .replace("@DOMAINS@", &all.domains.len().to_string())
        .replace("@CASES@\n", &domains.iter().map(case).collect::<String>())
        .replace("@UNKNOWN@", &hex(&UNKNOWN))
}

/// A static table of C, a few items per line.
fn array<T>(indent: &str, head: &str, items: &[T], show: impl Fn(&T) -> String) -> String {
    let mut text = format!("{indent}static const {head}[{}] = {{", items.len());
    let mut room = 0;
    for item in items {
        let item = show(item) + ",";
        if room < item.len() + 1 {
            let _ = write!(text, "\n{indent}   ");
            room = 100;
        }
        room = room.saturating_sub(item.len() + 1);
        let _ = write!(text, " {item}");
    }
    format!("{text}\n{indent}}};\n")
}

fn hex<T: LowerHex>(number: &T) -> String {
    format!("{number:#0width$x}u", width = 2 + 2 * size_of::<T>())
}

/// The row of a code of any domain.
fn row_of_all(domains: &[Definition]) -> String {
    let case = |domain: &Definition| {
        let upper = domain.name.to_ascii_uppercase();
        format!("    case DERRNO_DOMAIN_{upper}: return derrno_inline_{}_row(native);\n", domain.name)
    };
    "\n// The row of a native number of a domain given by its number.\n\
     DERRNO_INLINE_LINKAGE const struct derrno_inline_texts *derrno_inline_row(uint16_t domain, int32_t native) {\n    \
     switch (domain) {\n"
        .to_owned()
        + &domains.iter().map(case).collect::<String>()
        + "    default: return derrno_inline_find(NULL, 0, native);\n    }\n}\n"
}

/// The rows of the codes of a domain.
fn rows(domain: &Definition) -> String {
    let name = domain.name;
    let mut text = format!(
        "\nstatic inline const struct derrno_inline_texts *derrno_inline_{name}_row(int32_t native) {{\n    \
         static const struct derrno_inline_texts rows[] = {{\n"
    );
    for row in domain.rows.iter().filter(|row| row.context == 0) {
        let _ = writeln!(text, "        {{{}, {:?}, {:?}}},", row.native, row.name, row.message);
    }
    text + "    };\n    return derrno_inline_find(rows, sizeof rows / sizeof *rows, native);\n}\n"
}

/// The function that names the values of a field.
fn names<'a>(
    prefix: &str,
    field: &str,
    number: &str,
    otherwise: &str,
    all: impl Iterator<Item = &'a str>,
) -> String {
    let all: Vec<&str> = all.collect();
    let width = all.iter().map(|name| name.len()).max().unwrap_or(0) + 1;
    let like = match prefix {
        "derrno_" => format!("The name of what derrno_{field}() says; \"{otherwise}\" for any other number."),
        _ => format!("As derrno_{field}_name()."),
    };
    let (one, both) = (format!("[{}]", all.len()), format!("[{}][{width}]", all.len()));
    format!(
        "\n// {like}\n\
         static inline const char *{prefix}{field}_name({number} {field}) {{\n{}    \
         return {field} < {} ? names[{field}] : {otherwise:?};\n}}\n",
        array("    ", "char names", &all, |name| format!("{name:?}")).replacen(&one, &both, 1),
        all.len()
    )
}
