//! The C headers `derrno.h` and `derrno/<system>.h`.
//!
//! cbindgen produces their types and functions from the `ffi` crate. It cannot see constants
//! defined by macros or data files, and cannot generate inline functions, so those are added as
//! text.

use std::fmt::Write;

use derrno_codegen::c;
use derrno_codes::Definition;

use crate::data::{Data, Platform};
use crate::source::root;

/// The files in `ffi/src` from which `derrno.h` is generated, in the order in which they appear in
/// the header.
const SOURCES: [&str; 5] = ["code.rs", "generic.rs", "names.rs", "catalog.rs", "wire.rs"];

/// Returns the path and the contents of each header.
pub(crate) fn files(data: &Data) -> Vec<(String, String)> {
    let domains = &data.domains;
    let errno = domains
        .iter()
        .find(|domain| domain.name == "errno")
        .expect("errno is a domain");
    let mut files = vec![("include/derrno.h".to_owned(), main_header(errno))];
    for system in c::systems(domains) {
        let domains: Vec<&Definition> = domains
            .iter()
            .filter(|domain| domain.system == system)
            .collect();
        let lookups: String = domains.iter().map(|domain| c::lookup(domain)).collect();
        let lookups = format!("#include <derrno/lookup.h>\n{lookups}");
        let mut declarations = declarations(system);
        match system {
            "dqlite" => declarations += include_str!("dqlite.h"),
            "errno" => declarations += &errno_functions(errno, &data.platforms),
            _ => {}
        }
        let header = c::system_header(system, &domains, &declarations, &lookups);
        files.push((
            format!("include/derrno/{system}.h"),
            header.expect("the constants were checked"),
        ));
    }
    files
}

fn main_header(errno: &Definition) -> String {
    let no_response = errno
        .rows
        .iter()
        .find(|row| row.name == "NO_RESPONSE")
        .expect("errno has this row");
    let inline = include_str!("inline.h")
        .replace("@ERRNO@", &errno.number.to_string())
        .replace("@NO_RESPONSE@", &no_response.native.to_string());
    let constants = format!(
        "\n#define DERRNO_VERSION \"{}\"\n\n// Domain numbers from this value up are for custom tables.\n\
         #define DERRNO_DOMAIN_FIRST_CUSTOM {:#06x}\n{}",
        env!("CARGO_PKG_VERSION"),
        derrno::Domain::FIRST_CUSTOM.number(),
        c::vocabulary().trim_end()
    );
    let mut config = config();
    config.header = Some(include_str!("front.h").trim().into());
    config.sys_includes = ["stdbool.h", "stddef.h", "stdint.h"]
        .map(String::from)
        .into();
    config.after_includes = Some(constants);
    config.trailer = Some(inline.trim().into());
    config.export.include = vec!["derrno_decoded".into()];
    bindings(config, &SOURCES)
}

/// Returns the declarations from `ffi/src/systems/<system>.rs`, if there is such a file.
fn declarations(system: &str) -> String {
    let file = format!("systems/{system}.rs");
    if !root("ffi/src").join(&file).exists() {
        return String::new();
    }
    let mut config = config();
    // The structs are defined in another file, so cbindgen does not know that they need a tag.
    let tagged = |name: &str| (name.to_owned(), format!("struct {name}"));
    config.export.rename = ["derrno_code", "derrno_context", "derrno_decoded"]
        .map(tagged)
        .into();
    format!("\n{}\n", bindings(config, &[&file]).trim())
}

/// Returns `derrno_from_errno()` with its table of the symbols that a C library may define.
fn errno_functions(errno: &Definition, platforms: &[Platform]) -> String {
    let (mut symbols, mut winsock) = (String::new(), Vec::new());
    let rows = || errno.rows.iter().filter(|row| row.context == 0);
    for row in rows() {
        for name in [row.name]
            .iter()
            .chain(row.aliases)
            .filter(|name| name.starts_with('E'))
        {
            let _ = writeln!(
                symbols,
                "#ifdef {name}\n        {{{name}, {}}},\n#endif",
                row.native
            );
        }
    }
    let platform = platforms.iter().find(|platform| platform.name == "winsock");
    for (first, natives) in &platform.expect("platforms.toml lists Winsock").runs {
        let pairs = (*first..).zip(natives).filter(|(_, native)| **native != 0);
        winsock.extend(pairs.map(|(number, native)| format!("{{{number}, {native}}},")));
    }
    let winsock: String = winsock
        .chunks(7)
        .map(|line| format!("        {}\n", line.join(" ")))
        .collect();
    let include = "\n#ifdef __has_include // a freestanding build may have no <errno.h>\n#if __has_include(<errno.h>)\n\
                   #include <errno.h>\n#endif\n#else\n#include <errno.h>\n#endif\n";
    include.to_owned()
        + &include_str!("errno.h")
            .replace("@SYMBOLS@\n", &symbols)
            .replace("@WINSOCK@\n", &winsock)
}

fn config() -> cbindgen::Config {
    cbindgen::Config {
        language: cbindgen::Language::C,
        cpp_compat: true,
        style: cbindgen::Style::Tag,
        documentation_style: cbindgen::DocumentationStyle::C99,
        no_includes: true,
        usize_is_size_t: true,
        line_length: 130,
        tab_width: 4,
        ..cbindgen::Config::default()
    }
}

/// Runs cbindgen on files in `ffi/src`, and removes the `# Safety` sections, which are for readers
/// of the Rust source.
fn bindings(config: cbindgen::Config, files: &[&str]) -> String {
    let mut builder = cbindgen::Builder::new().with_config(config);
    for file in files {
        builder = builder.with_src(root("ffi/src").join(file));
    }
    let mut text = Vec::new();
    builder
        .generate()
        .expect("cbindgen can read the crate ffi")
        .write(&mut text);
    let (mut header, mut in_safety) = (String::new(), false);
    for line in String::from_utf8(text)
        .expect("cbindgen writes UTF-8")
        .lines()
    {
        if line == "// # Safety" {
            in_safety = true;
            header.truncate(header.trim_end_matches("//\n").len());
        } else if !in_safety || !line.starts_with("//") {
            in_safety = false;
            let _ = writeln!(header, "{}", line.trim_end());
        }
    }
    header
}
