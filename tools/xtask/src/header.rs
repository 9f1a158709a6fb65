//! The C headers `derrno.h` and `derrno/<system>.h`.
//!
//! cbindgen produces their types and functions from the `ffi` crate. It cannot see constants
//! defined by macros or data files, and cannot generate inline functions, so those are added as
//! text.

use std::fmt::Write;

use derrno::internal::{context_byte, has_http_contexts};
use derrno_codes::Definition;
use derrno_codes::codegen::c;
use derrno_codes::codegen::tables::constant;
use derrno_codes::codegen::vendor::Sources;

use crate::data::{Data, Platform};
use crate::source::root;

/// The files in `ffi/src` from which `derrno.h` is generated, in the order in which they appear in
/// the header.
const SOURCES: [&str; 5] = ["code.rs", "generic.rs", "names.rs", "catalog.rs", "wire.rs"];

/// Returns the path and the contents of each header.
pub(crate) fn files(data: &Data) -> Vec<(String, String)> {
    let sources = Sources::read(&root("")).expect("include/ and ffi/vendor/ can be read");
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
        let lookups: String = domains
            .iter()
            .map(|domain| c::lookup(&sources, domain))
            .collect();
        let lookups = format!("#include <derrno/lookup.h>\n{lookups}");
        let mut declarations = declarations(system);
        match system {
            "dqlite" => declarations += include_str!("../../../ffi/templates/dqlite.h"),
            "nats" => declarations += include_str!("../../../ffi/templates/nats.h"),
            "errno" => declarations += &errno_functions(errno, &data.platforms),
            _ => {}
        }
        let header = c::system_header(&sources, system, &domains, &declarations, &lookups);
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
    let (first_status, no_response) = (400, no_response.native);
    let first_custom = format!("{:#06x}", derrno::Domain::FIRST_CUSTOM.number());
    let offset = first_status - u16::from(context_byte(derrno::Domain::FAUNA, first_status));
    let with_http = derrno::Domain::ALL
        .iter()
        .filter(|it| has_http_contexts(**it));
    let is_http = Vec::from_iter(with_http.map(|it| format!("(domain) == {}", it.number())));
    let constants = include_str!("../../../ffi/templates/constants.h")
        .replace("@VERSION@", env!("CARGO_PKG_VERSION"))
        .replace("@MAJOR@", env!("CARGO_PKG_VERSION_MAJOR"))
        .replace("@MINOR@", env!("CARGO_PKG_VERSION_MINOR"))
        .replace("@PATCH@", env!("CARGO_PKG_VERSION_PATCH"))
        .replace("@FIRST_CUSTOM@", &first_custom)
        .replace("@DOMAIN@", &errno.number.to_string())
        .replace("@NO_RESPONSE@", &no_response.to_string())
        .replace("@IS_HTTP_DOMAIN@", &is_http.join(" || "))
        .replace("@OFFSET@", &offset.to_string())
        .replace("@FIRST_STATUS@", &first_status.to_string());
    let constants = format!("\n{constants}{}", c::vocabulary().trim_end());
    let mut config = config();
    config.header = Some(include_str!("../../../ffi/templates/front.h").trim().into());
    config.sys_includes = ["stdbool.h", "stddef.h", "stdint.h"]
        .map(String::from)
        .into();
    config.after_includes = Some(constants);
    config.trailer = Some(
        include_str!("../../../ffi/templates/inline.h")
            .trim()
            .replace("@TYPED_CONSTANTS@\n", &c::typed_constants()),
    );
    // cbindgen has one style for all structs, and only this one has a typedef.
    bindings(config, &SOURCES)
        .replace("struct derrno_verdict ", "derrno_verdict ")
        .replace("\nderrno_verdict {", "\ntypedef struct derrno_verdict {")
        .replace(" bits;\n};", " bits;\n} derrno_verdict;")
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
    config.export.rename = ["derrno_status", "derrno_decoded"].map(tagged).into();
    format!("\n{}\n", bindings(config, &[&file]).trim())
}

/// Pairs of symbols that have separate rows, but the same value in some C libraries. The first of
/// each pair then gives way, as an alias does, because a `switch` cannot repeat a value.
const SHARED_VALUES: [(&str, &str); 2] = [
    ("ENOATTR", "ENODATA"),  // libattr
    ("ENOTEMPTY", "EEXIST"), // AIX
];

/// Returns `derrno_from_errno()`, with a `case` for each symbol that a C library may define.
fn errno_functions(errno: &Definition, platforms: &[Platform]) -> String {
    let platform = |name: &str| {
        let platform = platforms.iter().find(|platform| platform.name == name);
        platform.expect("platforms.toml lists Linux and Winsock")
    };
    let rows = || errno.rows.iter().filter(|row| row.context == 0);
    let constant = |name| format!("DERRNO_ERRNO_{}", constant(errno.name, name));

    let mut symbols = String::new();
    for row in rows() {
        let names = [&[row.name], row.aliases].concat();
        let names: Vec<&str> = names
            .into_iter()
            .filter(|name| name.starts_with('E'))
            .collect();
        for (i, name) in names.iter().enumerate() {
            let shared = SHARED_VALUES.iter().filter(|pair| pair.0 == *name);
            let _ = write!(symbols, "#if defined({name})");
            for other in names[..i].iter().chain(shared.map(|pair| &pair.1)) {
                let _ = write!(symbols, " && (!defined({other}) || {name} != {other})");
            }
            let _ = writeln!(
                symbols,
                "\n    case {name}: return {};\n#endif",
                constant(row.name)
            );
        }
    }

    let mut winsock = String::new();
    for (first, natives) in &platform("winsock").runs {
        for (number, native) in (*first..).zip(natives).filter(|(_, native)| **native != 0) {
            let row = rows().find(|row| row.native == *native);
            let name = row.expect("platforms.toml refers to rows by name").name;
            let _ = writeln!(winsock, "    case {number}: return {};", constant(name));
        }
    }
    include_str!("../../../ffi/templates/errno.h")
        .replace(
            "@LINUX_LIMIT@",
            &platform("linux").unchanged_below.to_string(),
        )
        .replace("@SYMBOLS@\n", &symbols)
        .replace("@WINSOCK@\n", &winsock)
}

fn config() -> cbindgen::Config {
    cbindgen::Config::from_file(root("ffi/cbindgen.toml")).expect("cbindgen.toml is valid")
}

/// Runs cbindgen on files in `ffi/src`.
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
    String::from_utf8(text).expect("cbindgen writes UTF-8")
}
