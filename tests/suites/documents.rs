//! The README and docs/: their links, the demo, and the loops of the retry page; and the manifest of these suites.
//!
//! Their tables are compared by `make generate CHECK=1`. The Rust example of the README is a doc test of this crate's
//! library; the C examples are run by c.rs, those of the host tool by host/cli/tests/list.rs.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::place::{library, read, root, run, scratch, stdout};

#[test]
fn every_suite_is_in_the_manifest() {
    let manifest = read("tests/Cargo.toml");
    for suite in std::fs::read_dir(root("tests/suites")).expect("the folder is there") {
        let name = suite.expect("the folder can be read").file_name().into_string().expect("a name");
        assert!(manifest.contains(&format!("\"suites/{name}")), "tests/Cargo.toml, test: add suites/{name}");
    }
}

/// The pages that a reader starts from, and what they lead to.
fn pages() -> Vec<PathBuf> {
    let mut pages = ["README.md", "CONTRIBUTING.md", "tests/README.md"].map(root).to_vec();
    for folder in [
        "docs",
        "benches",
        "examples/firmware-c",
        "examples/firmware-rust",
        "examples/fleet",
        "ffi/pkg/embedded",
    ] {
        let files = std::fs::read_dir(root(folder)).expect("the folder is there");
        pages.extend(files.map(|file| file.expect("the folder can be read").path()));
    }
    pages.retain(|page| page.extension().is_some_and(|extension| extension == "md"));
    assert!(pages.len() > 12, "{pages:?}");
    pages
}

/// The anchors of a page: its headings as they stand in a link.
fn anchors(page: &str) -> BTreeSet<String> {
    let headings = page.lines().filter(|line| line.starts_with('#'));
    let text = headings.map(|line| line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-"));
    text.map(|text| text.chars().filter(|c| c.is_alphanumeric() || "-_".contains(*c)).collect()).collect()
}

#[test]
fn every_link_of_the_pages_leads_somewhere() {
    for page in pages() {
        let text = std::fs::read_to_string(&page).expect("the page can be read");
        for link in text.split("](").skip(1).filter_map(|rest| rest.split(')').next()) {
            if link.starts_with("http") {
                continue;
            }
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let to = if file.is_empty() { page.clone() } else { page.parent().expect("a folder").join(file) };
            assert!(to.exists(), "{}: {link} leads nowhere", page.display());
            if !anchor.is_empty() {
                let there = std::fs::read_to_string(&to).expect("a page");
                assert!(anchors(&there).contains(anchor), "{}: {link} has no such heading", page.display());
            }
        }
    }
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

/// Those of "On your board": what stands after an empty line of a block is in a function.
#[test]
fn the_c_of_the_firmware_page_compiles_for_a_microcontroller() {
    let page = read("docs/FIRMWARE.md");
    let blocks = page.split("```").filter_map(|block| block.strip_prefix("c\n"));
    let [memory, sending, reconnecting] = blocks.collect::<Vec<_>>()[..] else {
        panic!("another number of blocks")
    };
    let (clock, reconnecting) = reconnecting.split_once("\n\n").expect("an empty line");
    let source = scratch("readme-board").join("board.c");
    let program = format!(
        "#include <derrno_log.h>\nuint32_t xTaskGetTickCount(void);\nvoid vTaskDelay(uint32_t);\nuint32_t esp_random(void);\n\
         int sends(const struct derrno_record *);\nstruct derrno_code connects(void);\nint main(void);\n{memory}{clock}\n\
         int main(void) {{\nstruct derrno_record record;\n{sending}{reconnecting}return 0;\n}}\n"
    );
    std::fs::write(&source, program).expect("the program can be written");
    let mut gcc = Command::new("arm-none-eabi-gcc");
    gcc.args([
        "-std=c99",
        "-mcpu=cortex-m0",
        "-mthumb",
        "-Wall",
        "-Wextra",
        "-Werror",
        "-fsyntax-only",
        "-I",
    ]);
    run(gcc.arg(root("include")).arg(source));
}

#[test]
fn the_demo_explains_the_errors_of_a_real_dqlite() {
    library(); // built before, since another test may be building it now, in the same folder
    let mut make = Command::new("make");
    let said = stdout(
        make.current_dir(root(""))
            .args(["-s", "demo"])
            .env("CARGO", env!("CARGO"))
            .env("CARGO_TARGET_DIR", library().parent().expect("its target folder")),
    );
    assert!(said.ends_with("errors of a real dqlite node, 0 with another number than expected\n"), "{said}");
    assert!(said.contains("27 errors"), "{said}");
    assert!(said.contains("dqlite:5@16 SQLITE_BUSY"), "{said}");
}
