//! Tests the README's examples and the links in the documentation.

use std::process::Command;

use derrno_tests::cargo;
use derrno_tests::workspace::{read, root, run, scratch, stdout};

/// Splits off the first fenced block of a language, and returns it with the text that follows it.
fn first_block<'a>(page: &'a str, language: &str) -> (&'a str, &'a str) {
    let block = page
        .split_once(&format!("```{language}\n"))
        .and_then(|(_, rest)| rest.split_once("```\n"));
    block.unwrap_or_else(|| panic!("the page has no ```{language} block at the expected place"))
}

#[test]
fn readme_c_program_prints_the_documented_output() {
    let readme = read("README.md");
    let (program, rest) = first_block(&readme, "c");
    let (output, _) = first_block(rest, "text");
    let out = scratch("readme-c");
    std::fs::write(out.join("main.c"), program).expect("the directory is writable");
    let archive = cargo::build().join("libderrno.a").display().to_string();
    // Before glibc 2.34, Rust's standard library needs these system libraries.
    let archive = [archive, "-lpthread".to_owned(), "-ldl".to_owned()];
    let path = |path: &str| root(path).display().to_string();
    let headers = [
        format!("-I{}", path("include")),
        "-includederrno/dqlite.h".to_owned(),
    ];
    let two_files = vec![
        format!("-I{}", path("ffi/amalgamation")),
        path("ffi/amalgamation/derrno.c"),
    ];
    for library in [
        two_files,
        [&headers[..], &archive].concat(),
        [&headers[..], &cargo::link_args()].concat(),
    ] {
        let mut cc = Command::new("cc");
        cc.args([
            "-std=c99", "-Wall", "-Wextra", "-Werror", "main.c", "-o", "main",
        ]);
        run(cc.args(&library).current_dir(&out));
        assert_eq!(
            stdout(&mut Command::new(out.join("main"))),
            output,
            "{library:?}"
        );
    }
}

/// Digits are ignored, because the firmware output comes from QEMU runs whose timestamps and counts
/// vary.
#[test]
fn readme_excerpts_match_their_sources() {
    let without_digits = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
    let readme = read("README.md");
    let (program, rest) = first_block(&readme, "rs");
    let (output, _) = first_block(rest, "text");
    let guide = without_digits(&read("docs/FIRMWARE.md"));
    for line in program.lines().chain(output.lines()) {
        let excerpt = without_digits(line.trim_end_matches("...").trim());
        assert!(
            guide.contains(&excerpt),
            "docs/FIRMWARE.md does not have this line of README.md: {line}"
        );
    }
}

/// `make verify` compares the guide's tables with the programs that they describe.
#[test]
fn readme_costs_are_those_in_the_measured_tables() {
    let guide = read("docs/FIRMWARE-REFERENCE.md");
    let on_cortex_m0 = |label: &str| {
        let (before, row) = guide.split_once(&format!("\n| {label} | ")).expect(label);
        let (_, table) = before.rsplit_once("-->\n").expect("a measured table");
        let target = table.split(" | ").nth(1);
        assert_eq!(target, Some("thumbv6m-none-eabi"), "{label}");
        row.split(' ').next().expect("a cell")
    };
    let measured = [
        ("classify ZooKeeper codes", "bytes"),
        ("classify a ZooKeeper code", "instructions"),
        (
            "complete logger with crash handlers and lwIP verdicts",
            "bytes",
        ),
    ]
    .map(|(label, unit)| [on_cortex_m0(label), unit]);

    let readme = read("README.md").replace([',', '.'], "");
    let (introduction, _) = readme.split_once("\n## ").expect("a section");
    let words = Vec::from_iter(introduction.split_whitespace());
    let costs = words
        .windows(2)
        .filter(|pair| matches!(pair[1], "bytes" | "instructions"));
    assert_eq!(Vec::from_iter(costs), measured);
}

#[test]
fn readme_call_is_from_the_tested_guide() {
    let (readme, guide) = (read("README.md"), read("docs/PYTHON.md"));
    for line in first_block(&readme, "py").0.lines() {
        assert!(guide.contains(line), "docs/PYTHON.md does not have: {line}");
    }
}

#[test]
fn the_firmware_references_example_is_from_a_test() {
    let page = read("docs/FIRMWARE-REFERENCE.md");
    assert!(read("core/tests/embedded.rs").contains(first_block(&page, "rust").0));
}

/// The compiler ignores a file that no `mod` declares, so the tests in such a file would never run.
#[test]
fn every_test_file_is_part_of_a_tier() {
    for directory in ["suites/default", "suites/extended", "suites/verify"] {
        for entry in std::fs::read_dir(root("tests").join(directory)).expect("the directory exists")
        {
            let path = entry.expect("the directory is readable").path();
            let name = path.file_stem().expect("a file name").display().to_string();
            let declared = name == "main"
                || read(&format!("tests/{directory}/main.rs")).contains(&format!("mod {name};"))
                || read("tests/suites/verify/main.rs").contains(&format!("/{name}.rs"));
            assert!(declared, "add `mod {name};` to tests/{directory}/main.rs");
        }
    }
}
