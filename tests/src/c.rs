//! Compiles C and C++ programs against the headers in `include/`.

use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_codegen::vendor::{self, Options, Sources};
use derrno_codes::{custom, definitions};

use crate::workspace::{library, read, root, run, stdout};

/// The warning flags with which every test program is compiled.
pub const WARNINGS: [&str; 4] = ["-Wall", "-Wextra", "-Wpedantic", "-Werror"];
/// The compilers and language standards that the headers support.
pub const STANDARDS: [(&str, &str); 5] = [
    ("gcc", "-std=c99"),
    ("gcc", "-std=c11"),
    ("gcc", "-std=c2x"),
    ("clang", "-std=c2x"),
    ("g++", "-std=c++17"),
];

/// Compiles a program into `out` and returns its path, which ends in `suffix`.
pub fn compile(
    out: &Path,
    source: &Path,
    suffix: &str,
    compiler: &str,
    flags: &[&str],
    libraries: &[PathBuf],
) -> PathBuf {
    let name = source.file_stem().expect("a name").to_string_lossy();
    let program = out.join(format!("{name}-{suffix}"));
    let mut command = Command::new(compiler);
    command.args(WARNINGS).args(flags).arg("-I").arg(root("include"));
    if compiler.ends_with("++") {
        command.args(["-x", "c++"]);
    }
    command.arg(source);
    if compiler.ends_with("++") {
        command.args(["-x", "none"]);
    }
    command.arg("-o").arg(&program).args(libraries);
    run(&mut command);
    program
}

/// Returns the shipped static library, in the form that [`compile`] takes as its last argument.
#[must_use]
pub fn archive() -> Vec<PathBuf> {
    vec![library().join("libderrno.a")]
}

/// Generates a vendored copy from the C files in the working tree, like `derrno vendor ARGUMENTS --out OUT/vendored`, and
/// returns its directory. The path in `--table=FILE` is either absolute or relative to the repository root.
pub fn vendor(out: &Path, arguments: &str) -> PathBuf {
    let mut options = Options::default();
    for word in arguments.split_whitespace() {
        match (word, word.strip_prefix("--table=")) {
            ("--names", _) => options.names = true,
            ("--messages", _) => options.messages = true,
            ("--retry", _) => options.retry = true,
            ("--log", _) => options.log = true,
            (_, Some(file)) => {
                custom::load(&root(file)).unwrap_or_else(|error| panic!("{error}"));
                options.tables.push(file.to_owned());
            }
            _ => options.systems.push(word.to_owned()),
        }
    }
    let sources = Sources::read(&root("")).expect("include/ and ffi/vendor/ can be read");
    let files = vendor::generate(&options, &sources, definitions(), &custom::definitions());
    let directory = out.join("vendored");
    files.unwrap_or_else(|error| panic!("{error}")).write(&directory).expect("the copy can be written");
    directory
}

/// Returns the compiler arguments for building against a vendored copy that [`vendor()`] generated.
#[must_use]
pub fn vendored(directory: &Path) -> Vec<String> {
    vec![format!("-I{}", directory.display()), directory.join("derrno.c").display().to_string()]
}

/// Returns the compiler arguments for linking against a static library.
#[must_use]
pub fn linked(archive: &Path) -> Vec<String> {
    vec![format!("-I{}", root("include").display()), archive.display().to_string()]
}

/// Extracts the code block of docs/C.md whose first comment names `file`, writes it to `out`, and returns its path.
pub fn guide_file(out: &Path, file: &str) -> PathBuf {
    let page = read("docs/C.md");
    let mut blocks = page.split("```").skip(1).step_by(2).filter_map(|block| Some(block.split_once('\n')?.1));
    let block = blocks.find(|text| text.split([' ', ';', '\n']).nth(1) == Some(file));
    write(out, &[(file, block.unwrap_or_else(|| panic!("docs/C.md has no block named {file}")))]);
    out.join(file)
}

/// Builds a program from docs/C.md twice: against the library, and against a vendored copy of `systems`.
pub fn guide_programs(out: &Path, file: &str, systems: &str, flags: &[&str]) -> [PathBuf; 2] {
    let source = guide_file(out, file);
    let copy = vendored(&vendor(out, &format!("{systems} --retry --names")));
    [("library", linked(&archive()[0])), ("vendored", copy)].map(|(name, provider)| {
        let program = out.join(format!("{file}-{name}"));
        let mut gcc = Command::new("gcc");
        gcc.args(WARNINGS).arg(&source).args(provider).args(flags).arg("-o").arg(&program);
        run(gcc.args(file.ends_with(".cpp").then_some("-lstdc++")));
        program
    })
}

/// Writes source files into a directory.
pub fn write(directory: &Path, files: &[(&str, &str)]) {
    for (name, text) in files {
        let file = directory.join(name);
        std::fs::create_dir_all(file.parent().expect("a directory")).expect("the directory can be created");
        std::fs::write(file, text).expect("the file can be written");
    }
}

/// Builds and runs tests/c/category.cpp, which compares derrno.hpp with the library.
pub fn check_cpp(out: &Path, compiler: &str, flags: &[&str]) {
    let flags = [flags, &["-Wshadow", "-Wconversion", "-Wold-style-cast", "-pthread"]].concat();
    let program = compile(out, &root("tests/c/category.cpp"), compiler, compiler, &flags, &archive());
    let output = stdout(&mut Command::new(program));
    assert!(output.ends_with(" rows\n0 failures\n"), "{compiler} {flags:?}: {output}");
}

/// Compiles tests/c/inline.c, which calls every domain's inline lookup.
pub fn inline_lookups(out: &Path, compiler: &str, flags: &[&str], libraries: &[PathBuf]) -> PathBuf {
    let domains = derrno_codes::definitions();
    let systems = derrno_codegen::c::systems(domains);
    let mut header: String = systems.iter().map(|system| format!("#include <derrno/{system}.h>\n")).collect();
    header += "#define FOR_EACH_DOMAIN(X)";
    header.extend(
        domains
            .iter()
            .map(|domain| format!(" X({}, {})", domain.number, derrno_codegen::c::lookup_name(domain))),
    );
    write(out, &[("domains.h", &(header + "\n"))]);
    let include = format!("-I{}", out.display());
    compile(out, &root("tests/c/inline.c"), compiler, compiler, &[flags, &[&include]].concat(), libraries)
}
