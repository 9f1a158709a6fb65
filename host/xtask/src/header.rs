//! The C headers.
//!
//! cbindgen produces the types and functions of `derrno.h` from the crate `ffi`. It cannot see constants that come from
//! macros or from rows, so those are printed here and passed to it as text.

use std::fmt::Write;

use derrno::log::Journal;
use derrno_codegen::c;
use derrno_codes::Definition;

use crate::source::{read, root};

/// The files of `ffi/src` that declare what C sees, in the order of the header.
const SOURCES: [&str; 8] =
    ["code.rs", "coded.rs", "own.rs", "names.rs", "wire.rs", "log.rs", "retry.rs", "platform.rs"];

/// Returns the path and the contents of each header.
pub(crate) fn files(domains: &[Definition]) -> [(String, String); 3] {
    const SHIM: &str = "include/derrno/without_library.h";
    let entries = std::fs::read_dir(root("include/derrno")).into_iter().flatten().flatten();
    let paths = entries.map(|entry| format!("include/derrno/{}", entry.file_name().to_string_lossy()));
    let adapters: String = paths.filter(|path| path != SHIM).map(|path| read(&path)).collect();
    [
        ("include/derrno.h".to_owned(), main_header(domains)),
        ("include/derrno_inline.h".to_owned(), c::inline(domains)),
        (SHIM.to_owned(), c::without_library(domains, &adapters)),
    ]
}

fn main_header(domains: &[Definition]) -> String {
    let config = cbindgen::Config {
        language: cbindgen::Language::C,
        cpp_compat: true,
        header: Some(FRONT.trim().into()),
        after_includes: Some(constants(domains)),
        trailer: Some(trailer(domains)),
        style: cbindgen::Style::Tag,
        documentation_style: cbindgen::DocumentationStyle::C99,
        no_includes: true,
        usize_is_size_t: true,
        sys_includes: vec!["stdbool.h".into(), "stddef.h".into(), "stdint.h".into()],
        line_length: 100,
        ..cbindgen::Config::default()
    };
    let mut builder = cbindgen::Builder::new().with_config(config);
    for file in SOURCES {
        builder = builder.with_src(root("ffi/src").join(file));
    }
    let mut text = Vec::new();
    builder.generate().expect("cbindgen reads the crate ffi").write(&mut text);
    let text = String::from_utf8(text).expect("cbindgen writes UTF-8");
    // The sections on safety repeat, for readers of the Rust source, what the front comment and the
    // signatures say.
    let mut header = String::new();
    let mut safety = false;
    for line in text.lines() {
        if line == "// # Safety" {
            safety = true;
            let end = header.trim_end_matches("//\n").len();
            header.truncate(end);
        } else if !safety || !line.starts_with("//") {
            safety = false;
            writeln!(header, "{}", in_brackets(line.trim_end())).expect("a string takes text");
        }
    }
    header
}

/// A constant below 0 in brackets, so that `1 -NAME` is no surprise.
fn in_brackets(line: &str) -> String {
    match line.strip_prefix("#define ").and_then(|rest| rest.split_once(' ')) {
        Some((name, value)) if value.starts_with('-') => format!("#define {name} ({value})"),
        _ => line.to_owned(),
    }
}

const FRONT: &str = include_str!("front.h");
const RECORD: &str = include_str!("record.h");

/// The accessors of a verdict, and the constant of each code: a reader meets the functions first.
fn trailer(domains: &[Definition]) -> String {
    let codes = c::codes(domains.iter()).unwrap_or_else(|sentence| panic!("{sentence}"));
    format!(
        "{}\n\n{}\n{}",
        c::ACCESSORS.trim(),
        c::CODE,
        RECORD.trim().replace("// @CODES@\n", codes.trim_start())
    )
}

fn constants(domains: &[Definition]) -> String {
    let mut text = String::new();
    writeln!(text, "#define DERRNO_VERSION \"{}\"", env!("CARGO_PKG_VERSION")).expect("a string takes text");
    text += &c::words();
    text += &c::domains(domains.iter());

    heading(&mut text, "Platforms, which number the symbols of errno in their own ways.");
    text += "#define DERRNO_PLATFORM_HERE 0 // the one that the library was built for\n";
    // `errno::Platform` needs the generated errno table, so the list is read from its source: `1 LINUX "linux" ...`.
    for line in read("core/src/systems/errno.rs").lines() {
        if let [number, _, name, ..] = line.split_whitespace().collect::<Vec<_>>()[..]
            && number.parse::<u8>().is_ok()
            && name.starts_with('"')
        {
            let constant = name.trim_matches('"').to_ascii_uppercase();
            text += &format!("#define DERRNO_PLATFORM_{constant} {number}\n");
        }
    }

    heading(&mut text, "Logging: sizes, and the words of a journal.");
    for (name, size) in [
        ("MAX_ARGS", derrno::log::MAX_ARGS),
        ("MAX_RECORD", derrno::log::MAX_RECORD),
        ("MAX_FRAME", derrno::log::frame::MAX_FRAME),
        ("JOURNAL_MOST", Journal::<1>::MOST as usize),
    ] {
        writeln!(text, "#define DERRNO_{name} {size}").expect("a string takes text");
    }
    let (one, two) = (size_of::<Journal<1>>() / 4, size_of::<Journal<2>>() / 4);
    writeln!(text, "#define DERRNO_JOURNAL_WORDS(slots) ({} + {} * (slots))", one - (two - one), two - one)
        .expect("a string takes text");

    text.push_str("\n// Constants of the functions below.\n");
    text
}

fn heading(text: &mut String, title: &str) {
    write!(text, "\n// {title}\n").expect("a string takes text");
}
