//! Tests the README's examples and the links in the documentation.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::Command;

use derrno_tests::cargo;
use derrno_tests::workspace::{read, root, run, scratch, stdout};

/// Splits off the first fenced block of a language, and returns it with the text that follows it.
fn first_block<'a>(page: &'a str, language: &str) -> (&'a str, &'a str) {
    let block = page
        .split_once(&format!("```{language}\n"))
        .and_then(|(_, rest)| rest.split_once("```\n"));
    block.unwrap_or_else(|| panic!("README.md has no ```{language} block at the expected place"))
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
    for library in [archive, cargo::link_args()] {
        let mut cc = Command::new("cc");
        cc.args([
            "-std=c99", "-Wall", "-Wextra", "-Werror", "main.c", "-o", "main", "-I",
        ])
        .arg(root("include"));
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

#[test]
fn hand_written_c_and_python_fit_in_100_columns() {
    let mut pending = [
        "benches", "bindings", "docs", "examples", "ffi", "include", "systems", "tests", "tools",
    ]
    .map(root)
    .to_vec();
    let mut long = Vec::new();
    while let Some(path) = pending.pop() {
        let name = path.file_name().expect("a file name").display().to_string();
        let is_source = [".c", ".h", ".cpp", ".hpp", ".py", ".pyi"]
            .iter()
            .any(|end| name.ends_with(end));
        if path.is_symlink() || ["target", "build"].contains(&name.as_str()) {
            continue;
        } else if let Ok(entries) = std::fs::read_dir(&path) {
            pending.extend(entries.map(|entry| entry.expect("a readable entry").path()));
        } else if is_source {
            let text = std::fs::read_to_string(&path).expect("the source is UTF-8");
            let is_generated = text
                .lines()
                .take(8)
                .any(|line| line.contains("do not edit"));
            if !is_generated && text.lines().any(|line| line.chars().count() > 100) {
                long.push(path);
            }
        }
    }
    assert!(long.is_empty(), "these files have longer lines: {long:#?}");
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

/// Returns the Markdown pages whose links are checked.
fn pages() -> Vec<PathBuf> {
    let mut pages = ["README.md", "CONTRIBUTING.md", "tests/README.md"]
        .map(root)
        .to_vec();
    for directory in [
        "docs",
        "docs/systems",
        "benches",
        "examples/firmware-freertos",
        "examples/firmware-embassy",
        "examples/fleet",
        "ffi/pkg/embedded",
    ] {
        let files = std::fs::read_dir(root(directory)).expect("the directory exists");
        pages.extend(files.map(|file| file.expect("the directory is readable").path()));
    }
    pages.retain(|page| page.extension().is_some_and(|extension| extension == "md"));
    assert!(pages.len() > 12, "{pages:?}");
    pages
}

/// Returns the link anchors of a page's headings.
fn anchors(page: &str) -> BTreeSet<String> {
    let headings = page.lines().filter(|line| line.starts_with('#'));
    let text = headings.map(|line| {
        line.trim_start_matches('#')
            .trim()
            .to_lowercase()
            .replace(' ', "-")
    });
    text.map(|text| {
        text.chars()
            .filter(|c| c.is_alphanumeric() || "-_".contains(*c))
            .collect()
    })
    .collect()
}

#[test]
fn every_relative_link_resolves() {
    for page in pages() {
        let text = std::fs::read_to_string(&page).expect("the page can be read");
        for link in text
            .split("](")
            .skip(1)
            .filter_map(|rest| rest.split(')').next())
        {
            if link.starts_with("http") {
                continue;
            }
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() {
                page.clone()
            } else {
                page.parent().expect("a parent directory").join(file)
            };
            assert!(
                target.exists(),
                "{}: the target of {link} does not exist",
                page.display()
            );
            if !anchor.is_empty() {
                let contents = std::fs::read_to_string(&target).expect("a page");
                assert!(
                    anchors(&contents).contains(anchor),
                    "{}: the heading in {link} does not exist",
                    page.display()
                );
            }
        }
    }
}
