//! The generator of `include/derrno.h` and `include/derrno.hpp`.
//!
//! Types, functions and the constants of the library come from the crate `ffi` by cbindgen. The constants that
//! are rows or words of the taxonomy are printed here and handed to cbindgen as text, because it sees neither
//! constants made by macros nor numbers that are rows. The inline accessors are those of `derrno_codes::c`.

pub mod cpp;
mod documents;
pub mod source;

use std::fmt::Write;
use std::path::{Path, PathBuf};

use derrno::log::Journal;
use derrno_codes::c;

/// The header, from the root of the workspace.
pub const PATH: &str = "include/derrno.h";

/// The files of `ffi/src` that declare what C sees, in the order of the header.
const SOURCES: [&str; 8] =
    ["code.rs", "coded.rs", "own.rs", "names.rs", "wire.rs", "log.rs", "retry.rs", "platform.rs"];

/// A path of the workspace.
#[must_use]
pub fn root(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

/// The text of a file of the workspace, "" when there is none.
pub(crate) fn read(path: &str) -> String {
    std::fs::read_to_string(root(path)).unwrap_or_default()
}

/// Every header, and every document with a table of codes: the path of each file and its text.
#[must_use]
pub fn files() -> Vec<(&'static str, String)> {
    let mut files = documents::files();
    files.extend([(PATH, generate()), (cpp::PATH, cpp::generate())]);
    files
}

/// The files that are not what is generated now, in a sentence; `None` when all are.
#[must_use]
pub fn stale() -> Option<String> {
    let paths = files().into_iter().filter(|(path, text)| read(path) != *text).map(|(path, _)| path);
    let paths: Vec<_> = paths.collect();
    (!paths.is_empty()).then(|| format!("stale: {}; run `make generate`", paths.join(", ")))
}

/// The whole text of the header.
///
/// # Panics
/// When cbindgen cannot read the crate `ffi`, or two codes would get one constant.
#[must_use]
pub fn generate() -> String {
    let config = cbindgen::Config {
        language: cbindgen::Language::C,
        cpp_compat: true,
        header: Some(FRONT.trim().into()),
        after_includes: Some(constants()),
        trailer: Some(trailer()),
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
fn trailer() -> String {
    let codes = c::codes(derrno_codes::ALL.iter()).unwrap_or_else(|sentence| panic!("{sentence}"));
    format!(
        "{}\n\n{}\n{}",
        c::ACCESSORS.trim(),
        c::CODE,
        RECORD.trim().replace("// @CODES@\n", codes.trim_start())
    )
}

fn constants() -> String {
    let mut text = String::new();
    writeln!(text, "#define DERRNO_VERSION \"{}\"", env!("CARGO_PKG_VERSION")).expect("a string takes text");
    text += &c::words();
    text += &c::domains(derrno_codes::ALL.iter());

    heading(&mut text, "Platforms, which number the symbols of errno in their own ways.");
    text += "#define DERRNO_PLATFORM_HERE 0 // the one that the library was built for\n";
    for platform in derrno::errno::Platform::ALL {
        writeln!(text, "#define DERRNO_PLATFORM_{} {}", platform.name().to_ascii_uppercase(), platform.id())
            .expect("a string takes text");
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
