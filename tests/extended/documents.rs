//! The programs of docs/C.md and docs/RETRY.md, and `make demo`.

use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::c::{archive, compile, write};
use derrno_tests::place::{library, read, root, run, scratch, stdout};

#[test]
fn the_c_examples_of_the_documents_run() {
    let out = scratch("c-readme");
    let documents = read("docs/C.md");
    let examples: Vec<&str> = documents
        .split("```c\n")
        .skip(1)
        .map(|rest| rest.split_once("```").expect("the example ends").0)
        .collect();
    let said = [
        ("done\n", vec![library().join("libderrno.a"), PathBuf::from("-lsqlite3")]),
        ("connection_lost, do reconnect, write maybe_applied, retry a create: no\n", archive()),
    ];
    assert_eq!(examples.len(), said.len(), "examples");
    for (i, (example, (said, libraries))) in examples.iter().zip(said).enumerate() {
        let source = out.join(format!("readme{i}.c"));
        std::fs::write(&source, example).expect("the example can be written");
        let program = compile(&out, &source, "a", "gcc", &["-std=c11"], &libraries);
        let printed = stdout(&mut Command::new(program));
        assert!(printed.starts_with(said), "{printed}");
    }
}

#[test]
fn the_cpp_example_of_the_c_guide_runs() {
    let out = scratch("cpp-guide");
    let page = read("docs/C.md");
    let example = page.split("```").find_map(|block| block.strip_prefix("cpp\n")).expect("an example");
    write(&out, &[("guide.cpp", example)]);
    let program = compile(&out, &out.join("guide.cpp"), "a", "g++", &["-std=c++11"], &archive());
    assert_eq!(stdout(&mut Command::new(program)), "zookeeper, write maybe_applied, retry a create: no\n");
}

/// Writes a block of docs/RETRY.md into the program of tests/readme that has what it calls.
fn with_loop(out: &Path, name: &str, begins: &str) -> PathBuf {
    let page = read("docs/RETRY.md");
    let block = page.split("```").find(|block| block.starts_with(begins)).expect("the page has the block");
    let (_, shown) = block.split_once('\n').expect("lines");
    let path = out.join(name);
    let program = read(&format!("tests/readme/{name}")).replace("LOOP\n", shown);
    std::fs::write(&path, program).expect("the program can be written");
    path
}

#[test]
fn the_loops_of_the_retry_page_run() {
    let out = scratch("readme-loop");
    let mut core = Command::new("rustc");
    core.args([
        "--edition",
        "2024",
        "--crate-name",
        "derrno",
        "--crate-type",
        "rlib",
        "--cfg",
        "feature=\"std\"",
    ]);
    run(core.args(["--cfg", "feature=\"zookeeper\"", "--out-dir"]).arg(&out).arg(root("core/src/lib.rs")));
    let mut rust = Command::new("rustc");
    rust.args(["--edition", "2024", "-D", "warnings", "--extern"]);
    rust.arg(format!("derrno={}", out.join("libderrno.rlib").display())).arg("-o").arg(out.join("rust"));
    run(rust.arg(with_loop(&out, "loop.rs", "rust\nlet deleted")));
    assert_eq!(stdout(&mut Command::new(out.join("rust"))), "done after 2 tries\n");
    let once = "done; zookeeper:0 OK, tried 2 times\n";
    for (compiler, standard, name, begins, said) in [
        ("gcc", "-std=c99", "loop.c", "c\nstruct", once),
        ("g++", "-std=c++17", "loop.cpp", "cpp\nauto", once),
        ("gcc", "-std=c99", "between.c", "c\n/* DERRNO_DONE", "failed, session lost\ndone\n"),
    ] {
        let mut cc = Command::new(compiler);
        cc.args([standard, "-Wall", "-Wextra", "-Wpedantic", "-Werror", "-I"]).arg(root("include"));
        cc.arg(with_loop(&out, name, begins)).arg("-o").arg(out.join("c")).arg(library().join("libderrno.a"));
        run(&mut cc);
        assert_eq!(stdout(&mut Command::new(out.join("c"))), said, "{name}");
    }
}

#[test]
fn the_demo_explains_the_errors_of_a_real_dqlite() {
    library(); // so that `make demo` does not build it while another test does
    let said =
        stdout(Command::new("make").current_dir(root("")).args(["-s", "demo"]).env("CARGO", env!("CARGO")));
    assert!(said.ends_with("errors of a real dqlite node, 0 with another number than expected\n"), "{said}");
    assert!(said.contains("27 errors"), "{said}");
    assert!(said.contains("dqlite:5@16 SQLITE_BUSY"), "{said}");
}
