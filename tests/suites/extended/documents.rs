//! Runs the example programs in derrno.h and in the guides, and `make demo`.

use std::path::{Path, PathBuf};
use std::process::Command;

use derrno::Code;
use derrno::codes::{lwip, sqlite};
use derrno_tests::c::{
    WARNINGS, archive, compile, guide_file, guide_programs, linked, vendor_exactly, vendored, write,
};
use derrno_tests::workspace::{library, python, read, root, run, scratch, stdout};

/// Builds and runs the first indented block in `directory/derrno.h` that has an `#include`. The
/// program includes nothing else, and `condition` must be true in it.
fn run_opening_example(out: &Path, directory: &Path, provider: &[String], condition: &str) {
    const INDENT: &str = "//     ";
    let header = std::fs::read_to_string(directory.join("derrno.h")).expect("derrno.h");
    let example: Vec<_> = (header.lines())
        .take_while(|line| line.starts_with("//"))
        .filter(|line| *line != "//")
        .skip_while(|line| !line.starts_with(&format!("{INDENT}#include")))
        .map_while(|line| line.strip_prefix(INDENT))
        .collect();
    let example = example.join("\n");
    let program = format!("{example}\nint main(void) {{ return !({condition}); }}\n");
    write(out, &[("main.c", &program)]);
    let mut gcc = Command::new("gcc");
    gcc.current_dir(out).args(["-std=c99", "main.c"]);
    run(gcc.args(WARNINGS).args(provider).arg("-lsqlite3"));
    run(&mut Command::new(out.join("a.out")));
}

#[test]
fn the_opening_example_of_the_header_runs_with_the_library() {
    run_opening_example(
        &scratch("opening-library"),
        &root("include"),
        &linked(&archive()[0]),
        "may_retry_write(NULL, SQLITE_BUSY) && !may_retry_write(NULL, SQLITE_IOERR)",
    );
}

#[test]
fn the_opening_example_of_the_header_runs_with_any_copy() {
    let out = scratch("opening-vendored");
    // The example includes no system's header, so the codes are passed as numbers.
    let call = |code: Code| {
        let (domain, native) = (code.domain().number(), code.native());
        format!("may_retry_write(derrno_from_native({domain}, {native}))")
    };
    for (selection, retryable, in_doubt) in [
        ("--client=sqlite", sqlite::BUSY, sqlite::IOERR),
        ("lwip", lwip::ERR_USE, lwip::ERR_TIMEOUT), // no adapter, and not even derrno_ok()
    ] {
        let condition = format!("{} && !{}", call(retryable), call(in_doubt));
        for layout in ["", "--split"] {
            let copy = vendor_exactly(&out, &format!("{selection} {layout}"));
            run_opening_example(&out, &copy, &vendored(&copy), &condition);
        }
    }
}

/// Runs each C or C++ code block that is followed by a `text` block, and compares the program's
/// output with that text.
#[test]
fn c_guide_programs_print_the_documented_output() {
    let out = scratch("c-guide");
    let page = read("docs/C-REFERENCE.md");
    let blocks: Vec<(&str, &str)> = page
        .split("```")
        .skip(1)
        .step_by(2)
        .filter_map(|block| block.split_once('\n'))
        .collect();
    let mut count = 0;
    for pair in blocks.windows(2) {
        let [(language @ ("c" | "cpp"), source), ("text", output)] = *pair else {
            continue;
        };
        let (compiler, standard) = if language == "c" {
            ("gcc", "-std=c99")
        } else {
            ("g++", "-std=c++11")
        };
        write(&out, &[("guide.c", source)]);
        let program = compile(
            &out,
            &out.join("guide.c"),
            "a",
            compiler,
            &[standard],
            &archive(),
        );
        assert_eq!(stdout(&mut Command::new(program)), output, "{source}");
        count += 1;
    }
    let named = ["insert.cpp", "outcome.hpp"]; // run by the tests below
    let example = read("examples/nats.c") + &read("examples/zookeeper.c"); // run by live tests
    let programs = blocks
        .iter()
        .filter(|(language, _)| matches!(*language, "c" | "cpp"))
        .filter(|(_, source)| !source.lines().all(|line| example.contains(line)))
        .count();
    assert_eq!(
        programs,
        count + named.len(),
        "a program in docs/C-REFERENCE.md is not run by any test"
    );
}

#[test]
fn the_tool_guides_example_of_a_logged_cause_compiles() {
    let out = scratch("tool-guide-cause");
    let page = read("docs/TOOL.md");
    let call = page.split('`').find(|span| span.starts_with("DERRNO_LOG("));
    let source = format!(
        "#include <derrno/log.h>\n\
         int main(void) {{ struct derrno_status code = {{0}}, cause = {{0}}; {}; }}\n",
        call.expect("the page has the example")
    );
    write(&out, &[("cause.c", &source)]);
    run(Command::new("gcc")
        .args(WARNINGS)
        .args(["-fsyntax-only", "-I"])
        .args([root("include"), out.join("cause.c")]));
}

/// A live test follows the tutorial with the two files.
#[test]
fn the_tutorial_builds_with_the_library_and_without_linux_socket_flags() {
    let out = scratch("c-tutorial-library");
    let page = read("docs/C.md");
    let includes = page.split('`').filter(|span| span.starts_with("#include"));
    let mut prelude: String = includes.flat_map(|line| [line, "\n"]).collect();
    // Hides both glibc's enumerator and its macro, because macOS has neither.
    prelude += "#define SOCK_CLOEXEC hidden\n#include <sys/socket.h>\n#undef SOCK_CLOEXEC\n";
    write(&out, &[("prelude.h", &prelude)]);
    for file in ["classify.c", "sql.c"] {
        run(Command::new("gcc")
            .current_dir(&out)
            .args(WARNINGS)
            .args(["-include", "prelude.h", "-I"])
            .args(["examples/dqlite", "examples/dqlite/client.c"].map(root))
            .arg(guide_file(&out, file))
            .args(linked(&archive()[0])));
    }
}

#[test]
fn the_cpp_loop_stores_its_row_once() {
    let out = scratch("c-guide-sqlite");
    let sql = |statement: &str| {
        let script = "import sqlite3, sys; print(*sqlite3.connect('jobs.db').execute(sys.argv[1]).fetchone() or ())";
        stdout(
            Command::new(python())
                .current_dir(&out)
                .args(["-c", script, statement]),
        )
    };
    for program in guide_programs(&out, "insert.cpp", "dqlite", &["-lsqlite3"]) {
        let _ = std::fs::remove_file(out.join("jobs.db"));
        sql("CREATE TABLE jobs (id TEXT PRIMARY KEY)");
        let mut insert = Command::new(program);
        assert_eq!(stdout(insert.current_dir(&out)), "done after 1 attempt\n");
        let again = insert.output().expect("it runs");
        assert!(
            again.stdout.starts_with(b"failed after 1 attempt"),
            "{again:?}"
        );
        assert_eq!(sql("SELECT count(*) FROM jobs"), "1\n");
    }
}

#[test]
fn a_result_that_is_returned_converted_or_thrown_keeps_its_outcome() {
    let out = scratch("c-guide-outcome");
    guide_file(&out, "outcome.hpp");
    let source = root("tests/programs/c/retry/passed_up.cpp");
    let flags = ["-std=c++11", "-O1", &format!("-I{}", out.display())];
    let program = compile(&out, &source, "cpp", "g++", &flags, &archive());
    run(&mut Command::new(program));
}

/// Inserts the code block in docs/RETRY.md that starts with `prefix` into a template from
/// tests/programs/c/readme, and returns the path of the resulting file.
fn with_loop(out: &Path, name: &str, prefix: &str) -> PathBuf {
    let page = read("docs/RETRY.md");
    let block = page
        .split("```")
        .find(|block| block.starts_with(prefix))
        .expect("the page has the block");
    let (_, shown) = block.split_once('\n').expect("lines");
    let path = out.join(name);
    let indented: String = shown.lines().map(|line| format!("    {line}\n")).collect();
    let program = read(&format!("tests/programs/c/readme/{name}")).replace("@LOOP@\n", &indented);
    std::fs::write(&path, program).expect("the program can be written");
    path
}

#[test]
fn retry_guide_c_and_cpp_loops_run() {
    let out = scratch("readme-loop");
    let done = "done after 2 attempts\n";
    for (compiler, standard, name, prefix, expected) in [
        ("gcc", "-std=c99", "loop.c", "c\nstruct", done),
        ("g++", "-std=c++17", "loop.cpp", "cpp\nauto", done),
    ] {
        let mut cc = Command::new(compiler);
        cc.args([standard, "-Wall", "-Wextra", "-Wpedantic", "-Werror", "-I"])
            .arg(root("include"));
        cc.arg(with_loop(&out, name, prefix))
            .arg("-o")
            .arg(out.join("c"))
            .arg(library().join("libderrno.a"));
        run(&mut cc);
        assert_eq!(stdout(&mut Command::new(out.join("c"))), expected, "{name}");
    }
}

#[test]
fn the_demo_and_the_tour_run_against_real_dqlite_nodes() {
    library();
    // A single test runs both make targets, because each target relinks the library.
    let make = |arguments: &[&str]| {
        stdout(
            Command::new("make")
                .current_dir(root(""))
                .arg("-s")
                .args(arguments)
                .env("CARGO", env!("CARGO")),
        )
    };
    // The demo itself fails if a loop that uses derrno duplicates or loses a write. This test also
    // checks that the faults interrupted some writes.
    let table = make(&["demo", "FAULTS=4"]);
    let in_doubt = |row: &str| -> u32 {
        let line = table
            .lines()
            .find(|line| line.starts_with(row))
            .unwrap_or_else(|| panic!("{table}"));
        line.split_whitespace()
            .nth_back(2)
            .and_then(|cell| cell.parse().ok())
            .unwrap_or_else(|| panic!("{table}"))
    };
    assert!(
        in_doubt("derrno, no key") > 0
            && in_doubt("derrno with a key") == 0
            && in_doubt("by hand with a key") == 0,
        "{table}"
    );

    let tour = make(&["tour"]);
    assert!(
        tour.ends_with("errors of a real dqlite node, 0 unexpected\n"),
        "{tour}"
    );
    assert!(tour.contains("27 errors"), "{tour}");
    assert!(tour.contains("dqlite:5@16 SQLITE_BUSY"), "{tour}");
}
