//! Resolves addresses and custom codes in one ELF file.

mod code;
mod dwarf;
mod frames;
#[cfg(all(test, target_os = "linux"))]
mod tests;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fmt::{self, Display, Write};
use std::ops::Bound::{Excluded, Unbounded};
use std::ops::Range;
use std::path::{Path, PathBuf};

use addr2line::{Context, Location};
use derrno::{Domain, Table};
use derrno_codes::{Definition, custom};
use derrno_text::report::printable;
use object::SectionKind::{self, Data, ReadOnlyData, ReadOnlyString, Text};
use object::{Architecture, Object, ObjectSection, ObjectSymbol, SymbolKind};
use serde_json::{Value, json};

use super::cpu::Target;
use frames::Frames;
pub(super) use frames::Saved;

/// The maximum length of a function name, and of a panic's file name, in bytes.
const MAX_NAME: usize = 1024;

/// A symbol that is further from a function without a size is probably in another section.
const MAX_UNSIZED_FUNCTION: u64 = 4096;

/// Parts of the paths at which the sources of runtimes and their abort functions are built.
const RUNTIMES: [&str; 11] = [
    "/library/core/src/",
    "/library/alloc/src/",
    "/compiler-builtins/",
    "/compiler_builtins",
    "/newlib/",
    "/picolibc/",
    "/libgcc/",
    "/components/esp_system/",
    "/components/esp_libc/",
    "/zephyr/arch/",
    "/zephyr/lib/os/",
];

/// The prefixes of the functions through which a panic or a failed assertion reaches its handler.
const PANIC_MACHINERY: [&str; 8] = [
    "core::panicking::",
    "__rustc::rust_begin_unwind",
    "rust_begin_unwind",
    "panic_probe::",
    "_defmt_panic",
    "__defmt_default_panic",
    "__assert_func",
    "__assert_fail",
];

/// A place in the program. Its strings are safe to print.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Frame {
    pub(super) file: Option<String>,
    pub(super) line: Option<u32>,
    pub(super) function: Option<String>,
    /// An address within the instruction, or 0.
    pub(super) address: u32,
    /// Whether the code belongs to derrno or to the language's runtime.
    pub(super) is_library: bool,
    /// Whether an exception interrupted the code here. The frame before it is then the handler.
    pub(super) is_interrupted: bool,
    /// Whether the function was inlined into that of the next frame, which has the same address.
    pub(super) is_inlined: bool,
}

impl Frame {
    pub(super) fn at(address: u32) -> Frame {
        Frame {
            address,
            ..Frame::default()
        }
    }

    pub(super) fn is_resolved(&self) -> bool {
        self.file.is_some() || self.function.is_some()
    }

    pub(super) fn is_panic_machinery(&self) -> bool {
        self.function.as_deref().is_some_and(is_panic_machinery)
    }

    /// Describes the place as precisely as it is known, as in `at main.c:7`.
    pub(super) fn position(&self) -> String {
        match (&self.file, self.line, self.address) {
            (Some(file), Some(line), _) => format!("at {file}:{line}"),
            (_, Some(line), 0) => format!("on line {line}"),
            (_, Some(line), address) => format!("on line {line} at {address:#010x}"),
            (_, None, address) => format!("at {address:#010x}"),
        }
    }

    pub(super) fn json(&self) -> Value {
        let address = Some(self.address).filter(|address| *address != 0);
        json!({
            "address": address,
            "function": self.function,
            "file": self.file,
            "line": self.line,
            "inlined": self.is_inlined,
            "interrupted": self.is_interrupted,
        })
    }
}

impl Display for Frame {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} {}",
            self.function.as_deref().unwrap_or("code"),
            self.position()
        )
    }
}

/// The ELF file of one firmware image.
pub(super) struct Elf {
    file: object::File<'static>,
    lines: Option<Context<dwarf::Reader>>,
    frames: Frames,
    /// The size and the symbol of each function, by address.
    functions: BTreeMap<u64, (u64, &'static str)>,
    /// The tail calls of the functions that have been examined, by address.
    exits: RefCell<HashMap<u32, Vec<Target>>>,
    tables: Vec<(&'static Table, Definition)>,
    /// Paths are shown relative to this directory.
    directory: PathBuf,
}

impl Elf {
    /// Missing or corrupt debug information is reported to `warn`, and is not an error.
    pub(super) fn new(
        file: object::File<'static>,
        domains: Vec<Definition>,
        mut warn: impl FnMut(&str),
    ) -> Elf {
        let thumb_bit = u64::from(file.architecture() == Architecture::Arm);
        let mut functions = BTreeMap::new();
        let symbols = || {
            file.symbols()
                .filter(|symbol| symbol.kind() == SymbolKind::Text)
        };
        for symbol in symbols() {
            let (address, Ok(name)) = (symbol.address() & !thumb_bit, symbol.name()) else {
                continue;
            };
            if symbol.size() > 0 {
                functions.insert(address, (symbol.size(), name));
            }
        }
        // Assembly code may omit the size. Such a function ends at the next symbol.
        let labels = file
            .symbols()
            .filter(|it| it.name().is_ok_and(|name| !name.starts_with(['$', '.'])));
        let labels = BTreeSet::from_iter(labels.map(|symbol| symbol.address() & !thumb_bit));
        for symbol in symbols().filter(|symbol| symbol.size() == 0 && symbol.is_definition()) {
            let address = symbol.address() & !thumb_bit;
            let before = functions.range(..=address).next_back();
            if before.is_none_or(|(start, (size, _))| address - start >= *size)
                && let Some(next) = labels.range((Excluded(address), Unbounded)).next()
                && let Ok(name) = symbol.name()
                && address != 0
                && next - address <= MAX_UNSIZED_FUNCTION
            {
                functions.insert(address, (next - address, name));
            }
        }
        let lines = dwarf::load(&file, functions.contains_key(&0));
        if file.section_by_name(".debug_line").is_none() {
            warn("no debug information; build with `debug = true` or `-g`");
        } else if lines.is_none() {
            warn("the debug information is corrupt or compressed");
        }
        let mut tables: Vec<(_, Definition)> = Vec::new();
        for (i, domain) in domains.iter().enumerate() {
            if let Some(warning) = domains[..i].iter().find_map(|other| clash(other, domain)) {
                warn(&warning);
            }
            // A record has only the number, so tables that share just a name are still usable.
            if domains
                .iter()
                .all(|other| other.number != domain.number || is_same(other, domain))
            {
                tables.push((custom::table(domain), domain.clone()));
            }
        }
        Elf {
            frames: Frames::load(&file),
            file,
            lines,
            functions,
            exits: RefCell::default(),
            tables,
            directory: std::env::current_dir().unwrap_or_default(),
        }
    }

    /// Returns a custom domain that the firmware declares.
    pub(super) fn table(&self, domain: Domain) -> Option<&(&'static Table, Definition)> {
        self.tables
            .iter()
            .find(|(table, _)| table.domain() == domain)
    }

    fn read(&self, kinds: &[SectionKind], address: u32, len: u32) -> Option<&'static [u8]> {
        self.file
            .sections()
            .filter(|section| kinds.contains(&section.kind()))
            .find_map(|section| section.data_range(address.into(), len.into()).ok()?)
    }

    fn halfword(&self, address: u32) -> Option<u16> {
        Some(u16::from_le_bytes(
            *self.read(&[Text], address, 2)?.first_chunk()?,
        ))
    }

    /// Returns the location of a panic, whose file name is stored in the firmware's flash. If `len`
    /// is 0, the name ends with a NUL.
    pub(super) fn panic_location(&self, line: u32, name: u32, len: u32) -> Option<Frame> {
        let read = |at, len| self.read(&[Text, Data, ReadOnlyData, ReadOnlyString], at, len);
        let is_end = |len: &u32| read(name.wrapping_add(*len), 1).is_none_or(|byte| byte == [0]);
        let len = match (name, len) {
            (0, _) => return None,
            (_, 0) => (0..MAX_NAME as u32).find(is_end)?,
            _ => len,
        };
        let name = read(name, len).filter(|name| (1..=MAX_NAME).contains(&name.len()))?;
        let location = Location {
            file: Some(std::str::from_utf8(name).ok()?),
            line: Some(line),
            column: None,
        };
        Some(self.frame(0, None, Some(location)))
    }

    /// Returns the addresses and the symbol of the function that contains an address.
    fn symbol(&self, address: u32) -> Option<(Range<u32>, &'static str)> {
        let (start, (size, name)) = self.functions.range(..=u64::from(address)).next_back()?;
        let range = *start as u32..u32::try_from(start.checked_add(*size)?).ok()?;
        range.contains(&address).then_some((range, name))
    }

    /// Returns the function that contains an instruction, preceded by the application's functions
    /// that were inlined there, innermost first. There is always at least one frame.
    pub(super) fn frames(&self, address: u32) -> Vec<Frame> {
        let mut found = Vec::new();
        if self.read(&[Text], address, 1).is_some()
            && let Some(lines) = &self.lines
            && let Ok(mut frames) = lines.find_frames(address.into()).skip_all_loads()
        {
            while let Ok(Some(frame)) = frames.next() {
                let name = frame
                    .function
                    .and_then(|function| function.name.to_string().ok());
                found.push((name, frame.location));
            }
        }
        let (name, location) = found.pop().unwrap_or_default();
        let symbol = self.symbol(address).map(|(_, symbol)| symbol);
        let outermost = self.frame(address, symbol.or(name), location);
        found
            .into_iter()
            .map(|(name, location)| Frame {
                is_inlined: true,
                ..self.frame(address, name, location)
            })
            .filter(|frame| !frame.is_library)
            .chain([outermost])
            .collect()
    }

    fn frame(&self, address: u32, symbol: Option<&str>, location: Option<Location<'_>>) -> Frame {
        let function = symbol.map(demangle);
        let (file, line) = location.map_or((None, None), |at| (at.file, at.line));
        Frame {
            is_library: is_library(function.as_deref().unwrap_or(""), file.unwrap_or("")),
            file: file.map(|file| printable(shorten(file, &self.directory))),
            line: line.filter(|line| *line != 0),
            function,
            address,
            ..Frame::default()
        }
    }
}

/// Removes the part of a path that only says where the program, a runtime or a crate was built.
fn shorten<'a>(file: &'a str, directory: &Path) -> &'a str {
    let in_runtime = || {
        RUNTIMES
            .iter()
            .find_map(|part| Some(&file[file.rfind(part)? + 1..]))
    };
    let in_registry = || Some(file.split_once("/registry/src/")?.1.split_once('/')?.1);
    let relative = || Path::new(file).strip_prefix(directory).ok()?.to_str();
    in_runtime()
        .or_else(in_registry)
        .or_else(relative)
        .unwrap_or(file)
}

/// Whether two declarations give their codes the same names.
/// Returns a warning if two different tables have the same number or name.
fn clash(a: &Definition, b: &Definition) -> Option<String> {
    let shared = match a.number == b.number {
        true if !is_same(a, b) => "number",
        false if a.name == b.name => "name",
        _ => return None,
    };
    // The file does not name the enums, and a copied attribute repeats both name and number.
    let [a, b] = [a, b].map(|it| {
        let first = it.rows.first().map_or("", |row| row.name);
        format!("`{}` ({:#x}, starting with {first})", it.name, it.number)
    });
    Some(printable(&format!(
        "the domains {a} and {b} have the same {shared}; give each its own"
    )))
}

fn is_same(a: &Definition, b: &Definition) -> bool {
    let names = |row: &derrno_codes::RowDecl| (row.native, row.name, row.details.fields);
    a.name == b.name && a.rows.iter().map(names).eq(b.rows.iter().map(names))
}

fn is_panic_machinery(function: &str) -> bool {
    PANIC_MACHINERY
        .iter()
        .any(|prefix| function.starts_with(prefix))
}

/// Whether code belongs to derrno's logger or to the language's runtime, not to the application.
fn is_library(function: &str, file: &str) -> bool {
    let file = file.replace('\\', "/");
    let function = function.trim_start_matches('<');
    let prefixes = [
        "derrno::",
        "derrno_rt::",
        "derrno_log_",
        "derrno_journal_",
        "core::",
        "defmt::",
        "cortex_m::asm::",
        "__udf",
    ];
    prefixes.iter().any(|prefix| function.starts_with(prefix))
        || is_panic_machinery(function)
        // All of defmt's panics have this one location.
        || file.contains("/defmt-") && file.ends_with("/src/lib.rs")
        || function.contains(" as derrno::log::")
        // With `debug = "line-tables-only"`, the names of inlined functions have no path.
        || function.starts_with("site<") && file.ends_with("/src/lib.rs")
        || function.starts_with("log_err<") && file.ends_with("/src/log/logger.rs")
        || RUNTIMES.iter().any(|part| file.contains(part))
}

/// Returns the name of a Rust, C++ or C function, without anything that varies between builds.
fn demangle(symbol: &str) -> String {
    /// Stops at `MAX_NAME` bytes, because a short symbol can expand to an enormous name.
    struct Bounded(String);

    impl Write for Bounded {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            if self.0.len() + text.len() > MAX_NAME {
                return Err(fmt::Error);
            }
            self.0.write_str(text)
        }
    }

    // GCC appends suffixes such as `.isra.0`.
    let plain = symbol.split('.').next().unwrap_or(symbol);
    let mut name = Bounded(String::new());
    let written = if let Ok(rust) = rustc_demangle::try_demangle(symbol) {
        write!(name, "{rust:#}")
    } else if plain.starts_with("_Z")
        && let Ok(cpp) = cpp_demangle::Symbol::new(plain)
    {
        let options = cpp_demangle::DemangleOptions::new()
            .no_params()
            .no_return_type();
        cpp.structured_demangle(&mut name, &options)
    } else {
        name.write_str(plain)
    };
    printable(&name.0) + if written.is_ok() { "" } else { "..." }
}
