//! Tests every function and every row of the shipped C library, with both static and dynamic
//! linking. The tests also run under valgrind and the sanitizers. The library's symbols and
//! dependencies are checked as well.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use derrno::Domain;
use derrno_tests::c::{SANITIZE, STANDARDS, archive, compile, inline_lookups, write};
use derrno_tests::catalog::rows;
use derrno_tests::headers::{functions, symbol};
use derrno_tests::workspace::{installed, library, root, run, scratch, stdout};

#[test]
fn api_tests_pass_in_every_standard_with_both_libraries() {
    let out = scratch("c-api");
    let shared = soname_link(&out, &library().join("libderrno.so"));
    let rpath = format!("-Wl,-rpath,{}", out.display());
    for (i, (compiler, standard)) in STANDARDS.iter().enumerate() {
        let object = compile(
            &out,
            &root("tests/programs/c/api.c"),
            &format!("{i}.o"),
            compiler,
            &[*standard, "-c"],
            &[],
        );
        for library in [&library().join("libderrno.a"), &shared] {
            let program = out.join("program");
            run(Command::new(compiler)
                .arg(&object)
                .arg(library)
                .arg(&rpath)
                .arg("-o")
                .arg(&program));
            let output = stdout(&mut Command::new(&program));
            assert!(
                output.ends_with(" 0 failures\n"),
                "{standard} {}: {output}",
                library.display()
            );
        }
    }
}

#[test]
fn the_inline_lookups_agree_with_the_library() {
    let out = scratch("c-inline");
    let flags = [&["-std=c99", "-O1"], SANITIZE].concat();
    run(&mut Command::new(inline_lookups(
        &out,
        "gcc",
        &flags,
        &archive(),
    )));
}

/// Covers the clients that `make test` installs. tests/suites/verify/c.rs covers the others.
#[test]
fn adapters_never_turn_a_failure_into_a_success() {
    let out = scratch("c-adapters");
    let libraries = [
        archive(),
        ["-lsqlite3", "-lnats", "-lzookeeper_mt"]
            .map(PathBuf::from)
            .into(),
    ]
    .concat();
    for compiler in ["gcc", "clang"] {
        let flags = ["-std=gnu11", "-DTHREADED"];
        run(&mut Command::new(compile(
            &out,
            &root("tests/programs/c/adapters.c"),
            compiler,
            compiler,
            &flags,
            &libraries,
        )));
    }
}

/// Builds a program with `body` as its `main` function, links it against libderrno.a, and returns
/// the executable's contents.
fn linked(out: &Path, body: &str) -> Vec<u8> {
    let source = format!(
        "#include <derrno/dqlite.h>\nint main(int n, char **args) {{ (void)args; {body} }}\n"
    );
    write(out, &[("program.c", &source)]);
    let program = std::fs::read(compile(
        out,
        &out.join("program.c"),
        "a",
        "gcc",
        &["-s"],
        &archive(),
    ));
    program.expect("the program was linked")
}

#[test]
fn verdicts_do_not_link_names_and_names_do_not_link_messages() {
    let out = scratch("c-columns");
    let row = derrno::Status::new(Domain::SQLITE, 2067);
    let texts = [row.name(), row.message()].map(|text| text.expect("a listed code"));
    let empty = linked(&out, "return n;").len();
    for (call, expected) in [
        (
            "derrno_may_retry(derrno_classify(code), DERRNO_OP_READ)",
            [false, false],
        ),
        (
            "*derrno_name(code) + (int)derrno_format(NULL, 0, code)",
            [true, false],
        ),
        ("*derrno_message(code)", [false, true]),
    ] {
        let body = format!(
            "struct derrno_status code = derrno_from_dqlite_client(n, 5, *args); return {call};"
        );
        let program = linked(&out, &body);
        println!("{call}: {} bytes", program.len() - empty);
        assert_eq!(
            texts.map(|text| memchr::memmem::find(&program, text.as_bytes()).is_some()),
            expected,
            "{call}"
        );
    }
}

#[test]
fn a_shared_library_that_embeds_the_archive_exports_none_of_its_symbols() {
    let out = scratch("c-embedded");
    let calls: String = declared()
        .iter()
        .map(|name| format!("-Wl,-u,{name} "))
        .collect();
    write(
        &out,
        &[(
            "plugin.c",
            "#include <derrno.h>\nconst char *plugin(void) { return derrno_version(); }\n",
        )],
    );
    let flags: Vec<&str> = ["-shared", "-fPIC", "-Wl,--fatal-warnings"]
        .into_iter()
        .chain(calls.split_whitespace())
        .collect();
    let plugin = compile(&out, &out.join("plugin.c"), "so", "gcc", &flags, &archive());
    assert_eq!(
        defined_symbols("-D", &plugin),
        BTreeSet::from(["plugin".to_owned()])
    );
}

/// Copies the shared library to a file named after its soname, as an installer would, and returns
/// the new path.
pub(crate) fn soname_link(out: &Path, library: &Path) -> PathBuf {
    let link = out.join("libderrno.so.0");
    std::fs::copy(library, &link).expect("the library can be copied");
    link
}

fn rust_dump() -> String {
    let mut text = String::new();
    for row in rows() {
        let code = row.status();
        let native = |row: Option<derrno::Row>| row.map_or(0, |row| row.native());
        text += &format!(
            "{code}|{:08x}|{}|{}|{}|{}|{}|{}|{}|{}|{}|{}\n",
            row.verdict().bits(),
            row.http_status(),
            code.to_errno(),
            u8::from(row.closes()) + 2 * u8::from(row.is_retired()),
            native(row.parent()),
            native(row.second_parent()),
            native(row.raised_as()),
            row.name(),
            row.message(),
            row.text(),
            row.aliases().next().unwrap_or("")
        );
    }
    text
}

#[test]
fn every_row_is_the_same_from_c_and_from_rust() {
    let out = scratch("c-dump");
    let program = compile(
        &out,
        &root("tests/programs/c/dump.c"),
        "a",
        "gcc",
        &["-std=c11"],
        &archive(),
    );
    let (c, rust) = (stdout(&mut Command::new(program)), rust_dump());
    assert!(rust.lines().count() > 1000);
    for (c, rust) in c.lines().zip(rust.lines()) {
        assert_eq!(c, rust);
    }
    assert_eq!(
        c.len(),
        rust.len(),
        "C and Rust must print the same number of rows"
    );
}

/// Runs a program in tests/programs/c under valgrind, which also detects the use of uninitialized
/// bytes.
fn run_under_valgrind(name: &str) {
    let out = scratch(&format!("c-valgrind-{name}"));
    let source = root(&format!("tests/programs/c/{name}.c"));
    let program = compile(&out, &source, "a", "gcc", &["-std=c11", "-g"], &archive());
    run(Command::new("valgrind")
        .args(["-q", "--error-exitcode=1", "--leak-check=full"])
        .arg(program));
}

#[test]
fn valgrind_reports_no_errors() {
    run_under_valgrind("api");
}

#[test]
fn an_older_library_zeroes_the_fields_of_a_newer_header() {
    run_under_valgrind("newer_header");
}

#[test]
fn sanitizers_report_no_errors() {
    let out = scratch("c-sanitizers");
    for source in ["api", "dump"] {
        let flags = [&["-std=c11", "-g"], SANITIZE].concat();
        let source = root(&format!("tests/programs/c/{source}.c"));
        run(&mut Command::new(compile(
            &out,
            &source,
            "a",
            "gcc",
            &flags,
            &archive(),
        )));
    }
}

/// Returns the functions that the library must define: the non-inline functions declared in the
/// headers, and the verdict accessors.
fn declared() -> BTreeSet<String> {
    let by_log_define = [
        "derrno_log_lock_",
        "derrno_log_unlock_",
        "derrno_log_at_",
        "derrno_log_crash_",
        "derrno_log_date_",
        "derrno_log_here_",
        "derrno_log_message_",
        "derrno_log_now_",
        "derrno_log_panic_",
    ];
    let linked = functions()
        .into_iter()
        .filter(|(_, is_inline)| !is_inline)
        .map(|(name, _)| name);
    let linked = linked.filter(|name| !by_log_define.contains(&name.as_str()));
    let accessors = "kind advice effect doubt severity origin lost is_ok is_unlisted succeeded \
                     in_doubt";
    linked
        .map(|name| symbol(&name))
        .chain(accessors.split(' ').map(|name| format!("derrno_{name}")))
        .collect()
}

fn defined_symbols(flag: &str, file: &Path) -> BTreeSet<String> {
    let symbols = stdout(Command::new("nm").args([flag, "--defined-only"]).arg(file));
    symbols
        .lines()
        .filter_map(|line| line.split(' ').nth(2))
        .map(str::to_owned)
        .collect()
}

/// Returns the symbols of the shared library.
pub(crate) fn exported_functions() -> BTreeSet<String> {
    defined_symbols("-D", &library().join("libderrno.so"))
}

/// A trailing underscore marks a name as private, but only `DERRNO_INTERNAL_()` lets a symbol change.
#[test]
fn the_library_exports_no_private_symbol() {
    let mut symbols = exported_functions();
    symbols.retain(|name| name.ends_with('_'));
    assert_eq!(symbols, BTreeSet::new());
}

#[test]
fn both_libraries_define_what_the_headers_declare_and_nothing_else() {
    assert_eq!(
        defined_symbols("-D", &library().join("libderrno.so")),
        declared()
    );
    assert_eq!(
        defined_symbols("-g", &library().join("libderrno.a")),
        declared()
    );
}

/// Callers that do not use the header, such as Python's ctypes, need the inline accessors to be
/// exported as symbols.
#[test]
fn a_program_that_loads_the_library_at_run_time_finds_each_accessor() {
    let out = scratch("c-loaded");
    let program = compile(
        &out,
        &root("tests/programs/c/loaded.c"),
        "so",
        "gcc",
        &["-std=c11", "-O1"],
        &[],
    );
    let output = stdout(Command::new(program).arg(library().join("libderrno.so")));
    assert!(output.ends_with(" 0 failures\n"), "{output}");
}

#[test]
fn shared_library_has_a_soname_and_no_dependencies() {
    let dynamic = stdout(
        Command::new("readelf")
            .args(["-d", "-W"])
            .arg(library().join("libderrno.so")),
    );
    assert!(
        dynamic.contains("Library soname: [libderrno.so.0]"),
        "{dynamic}"
    );
    assert!(!dynamic.contains("NEEDED"), "{dynamic}");
}

#[test]
fn table_strings_need_no_relocations() {
    let relocations = stdout(
        Command::new("readelf")
            .args(["-r", "-W"])
            .arg(library().join("libderrno.so")),
    );
    let count = relocations
        .lines()
        .filter(|line| line.contains("R_"))
        .count();
    // Pointers would take two relocations per row, for its name and its message.
    let rows = rows().count();
    println!("{count} relocations for {rows} rows");
    assert!(
        count < rows,
        "{count} relocations for {rows} rows: strings must be stored as offsets, not pointers"
    );
}

#[test]
fn installed_library_links_through_pkg_config() {
    let out = scratch("c-install");
    let flags = installed(&out);
    let prefix = out.join("opt/derrno");
    let program = out.join("api");
    run(Command::new("gcc")
        .arg(root("tests/programs/c/api.c"))
        .arg("-o")
        .arg(&program)
        .args(&flags));
    let output = stdout(Command::new("readelf").args(["-d", "-W"]).arg(&program));
    assert!(
        output.contains("Shared library: [libderrno.so.0]"),
        "{output}"
    );
    assert!(stdout(&mut Command::new(&program)).ends_with(" 0 failures\n"));
    assert_eq!(
        stdout(
            Command::new("pkg-config")
                .env("PKG_CONFIG_PATH", prefix.join("lib/pkgconfig"))
                .args(["--modversion", "derrno"])
        )
        .trim(),
        env!("CARGO_PKG_VERSION")
    );
}
