//! The shipped C library: every function and every row, linked statically and dynamically, under valgrind and the
//! sanitizers; and its symbols and dependencies.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use derrno::Domain;
use derrno_tests::c::{STANDARDS, archive, compile};
use derrno_tests::place::{installed, library, read, root, run, scratch, stdout};

#[test]
fn every_function_answers_every_input_in_every_standard_from_both_libraries() {
    let out = scratch("c-api");
    let shared = soname_link(&out, &library().join("libderrno.so"));
    let rpath = format!("-Wl,-rpath,{}", out.display());
    for (i, (compiler, standard)) in STANDARDS.iter().enumerate() {
        for source in ["api", "log"] {
            let how = format!("{i}.o");
            let object = compile(
                &out,
                &root(&format!("tests/c/{source}.c")),
                &how,
                compiler,
                &[*standard, "-O1", "-c"],
                &[],
            );
            for library in [&library().join("libderrno.a"), &shared] {
                let program = out.join("program");
                run(Command::new(compiler).arg(&object).arg(library).arg(&rpath).arg("-o").arg(&program));
                let said = stdout(&mut Command::new(&program));
                assert!(said.ends_with(" 0 failures\n"), "{standard} {}: {said}", library.display());
            }
        }
    }
}

#[test]
fn the_inline_lookup_and_its_words_are_those_of_the_library_in_every_standard() {
    let out = scratch("c-inline");
    for (i, (compiler, standard)) in STANDARDS.iter().enumerate() {
        for with in ["-O1", "-DDERRNO_INLINE_WORDS", "-DDERRNO_INLINE_SMALL"] {
            let (source, how) = (root("tests/c/inline.c"), format!("{i}{with}"));
            let program = compile(&out, &source, &how, compiler, &[*standard, "-O1", with], &archive());
            let said = stdout(&mut Command::new(program));
            assert!(said.ends_with(" 0 failures\n"), "{compiler} {standard} {with}: {said}");
        }
    }
}

/// The shared library under its soname, as an installer would place it.
fn soname_link(out: &Path, library: &Path) -> PathBuf {
    let link = out.join("libderrno.so.0");
    std::fs::copy(library, &link).expect("the library can be copied");
    link
}

fn rust_dump() -> String {
    let mut text = String::new();
    for row in Domain::ALL.iter().flat_map(|domain| domain.table().expect("all features are on").rows()) {
        let code = row.code();
        let native = |row: Option<derrno::Row>| row.map_or(0, |row| row.native());
        text += &format!(
            "{code}|{}:{}@{}|{:08x}|{}|{}|{}|{}|{}|{}|{}|{}|{}|{}\n",
            code.domain().number(),
            code.native(),
            code.context(),
            row.verdict().bits(),
            row.status(),
            row.errno().number(),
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
    let program = compile(&out, &root("tests/c/dump.c"), "a", "gcc", &["-std=c11"], &archive());
    let (c, rust) = (stdout(&mut Command::new(program)), rust_dump());
    assert!(rust.lines().count() > 1000);
    for (c, rust) in c.lines().zip(rust.lines()) {
        assert_eq!(c, rust);
    }
    assert_eq!(c.len(), rust.len(), "as many rows");
}

#[test]
fn valgrind_finds_nothing() {
    let out = scratch("c-valgrind");
    for source in ["api", "log"] {
        let source = root(&format!("tests/c/{source}.c"));
        let program = compile(&out, &source, "a", "gcc", &["-std=c11", "-g"], &archive());
        run(Command::new("valgrind").args(["-q", "--error-exitcode=1", "--leak-check=full"]).arg(program));
    }
}

#[test]
fn the_sanitizers_find_nothing() {
    let out = scratch("c-sanitizers");
    for source in ["api", "log", "dump", "inline"] {
        let flags = ["-std=c11", "-g", "-fsanitize=address,undefined", "-fno-sanitize-recover=all"];
        let source = root(&format!("tests/c/{source}.c"));
        run(&mut Command::new(compile(&out, &source, "a", "gcc", &flags, &archive())));
    }
}

/// The functions that the header declares or has inline, but for the constructors: a program
/// makes its structs by itself, and one of them may grow.
fn declared() -> BTreeSet<String> {
    let header = read("include/derrno.h");
    let mut names = BTreeSet::new();
    for line in header.lines().filter(|line| !line.starts_with([' ', '/', '#', '}'])) {
        if let Some((before, _)) = line.split_once('(') {
            names.extend(before.rsplit([' ', '*']).next().map(str::to_owned));
        }
    }
    assert!(names.remove("derrno_record_of") && names.remove("derrno_of"));
    names
}

#[test]
fn the_library_exports_what_the_header_declares_and_nothing_else() {
    let symbols =
        stdout(Command::new("nm").args(["-D", "--defined-only"]).arg(library().join("libderrno.so")));
    let exported: BTreeSet<String> =
        symbols.lines().filter_map(|line| line.rsplit(' ').next()).map(str::to_owned).collect();
    assert_eq!(exported, declared());
    assert!(exported.len() > 30 && exported.iter().all(|name| name.starts_with("derrno_")), "{exported:?}");
}

/// As a program does that has no header: Python's ctypes, a plugin.
#[test]
fn a_program_that_loads_the_library_at_run_time_finds_each_accessor() {
    let out = scratch("c-loaded");
    let program = compile(&out, &root("tests/c/loaded.c"), "so", "gcc", &["-std=c11", "-O1"], &[]);
    let said = stdout(Command::new(program).arg(library().join("libderrno.so")));
    assert!(said.ends_with(" 0 failures\n"), "{said}");
}

#[test]
fn the_archive_defines_no_other_global_name() {
    let symbols =
        stdout(Command::new("nm").args(["-g", "--defined-only"]).arg(library().join("libderrno.a")));
    let names = symbols
        .lines()
        .filter(|line| line.split(' ').count() == 3)
        .filter_map(|line| line.rsplit(' ').next());
    let defined: BTreeSet<String> = names.map(str::to_owned).collect();
    assert_eq!(defined, declared());
}

#[test]
fn the_shared_library_has_its_soname_and_needs_nothing() {
    let dynamic = stdout(Command::new("readelf").args(["-d", "-W"]).arg(library().join("libderrno.so")));
    assert!(dynamic.contains("Library soname: [libderrno.so.0]"), "{dynamic}");
    assert!(!dynamic.contains("NEEDED"), "{dynamic}");
}

#[test]
fn a_text_of_the_tables_costs_no_relocation() {
    let relocations = stdout(Command::new("readelf").args(["-r", "-W"]).arg(library().join("libderrno.so")));
    let count = relocations.lines().filter(|line| line.contains("R_")).count();
    let rows: usize =
        Domain::ALL.iter().map(|domain| domain.table().expect("all features are on").rows().len()).sum();
    println!("{count} relocations for {rows} rows");
    assert!(count < rows / 2, "{count} relocations for {rows} rows: a pointer per string has come back");
}

#[test]
fn an_installed_library_builds_a_program_by_pkg_config() {
    let out = scratch("c-install");
    let flags = installed(&out);
    let prefix = out.join("opt/derrno");
    for source in ["api", "inline"] {
        let program = out.join(source);
        let source = root(&format!("tests/c/{source}.c"));
        run(Command::new("gcc").arg(source).arg("-o").arg(&program).args(&flags));
        let said = stdout(Command::new("readelf").args(["-d", "-W"]).arg(&program));
        assert!(said.contains("Shared library: [libderrno.so.0]"), "{said}");
        assert!(stdout(&mut Command::new(&program)).ends_with(" 0 failures\n"));
    }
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
