//! Tests that options that write a file never destroy an input or an unrelated file.

use std::fs;
use std::path::Path;
use std::process::Stdio;

use crate::tool::{derrno, directory};

const LOG: &str = "KeeperErrorCode = ConnectionLoss for /a\n";

/// Runs a command line in `directory` and returns its exit status. A trailing `< FILE` redirects
/// standard input.
fn run(directory: &Path, line: &str) -> Option<i32> {
    let (args, stdin) = match line.split_once(" < ") {
        Some((args, file)) => (args, fs::File::open(directory.join(file)).unwrap().into()),
        None => (line, Stdio::null()),
    };
    let args: Vec<_> = args.split(' ').collect();
    derrno(&args)
        .current_dir(directory)
        .stdin(stdin)
        .output()
        .unwrap()
        .status
        .code()
}

/// Asserts that a command fails and leaves `file` unchanged.
fn assert_refused(directory: &Path, line: &str, file: &str) {
    let before = fs::read(directory.join(file)).unwrap();
    let status = run(directory, line);
    assert!(
        fs::read(directory.join(file)).unwrap() == before,
        "`derrno {line}` overwrote {file}"
    );
    assert_eq!(status, Some(2), "derrno {line}");
}

/// Tests a command whose remaining arguments are the output file followed by the input files.
fn assert_protects_files(name: &str, command: &str) {
    let directory = directory(name);
    fs::write(directory.join("a.log"), LOG).unwrap();
    fs::write(directory.join("b.log"), LOG).unwrap();
    // With `*.log`, glob expansion turns the first log into the output file.
    assert_refused(&directory, &format!("{command} a.log b.log"), "a.log");
    assert_refused(&directory, &format!("{command} a.log a.log"), "a.log");

    // A new file, the output of an earlier run, an empty file and a device may all be written to.
    fs::write(directory.join("empty"), "").unwrap();
    for output in ["out", "out", "empty", "/dev/null"] {
        assert_eq!(
            run(&directory, &format!("{command} {output} a.log")),
            Some(0),
            "{output}"
        );
    }

    // The output of an earlier run is also protected if it is used as an input, even under a
    // different name.
    std::os::unix::fs::symlink("out", directory.join("symlink")).unwrap();
    fs::hard_link(directory.join("out"), directory.join("hardlink")).unwrap();
    for args in [
        "out b.log ./out",
        "symlink out",
        "out symlink",
        "hardlink out",
        "out < out",
        "out - < out",
    ] {
        assert_refused(&directory, &format!("{command} {args}"), "out");
    }
}

#[test]
fn html_does_not_overwrite_logs() {
    assert_protects_files("output-html", "scan --html");
}

#[test]
#[cfg(feature = "parquet")]
fn parquet_does_not_overwrite_logs() {
    assert_protects_files("output-parquet", "decode --parquet");
}

#[test]
#[cfg(feature = "parquet")]
fn parquet_output_in_the_input_directory_is_not_read_as_a_log() {
    let directory = directory("output-parquet-directory");
    fs::write(directory.join("a.log"), LOG).unwrap();
    assert_refused(&directory, "decode --parquet a.log .", "a.log");
    for _ in 0..2 {
        let output = derrno(&["decode", "--parquet", "out", "."])
            .current_dir(&directory)
            .output()
            .unwrap();
        let summary = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.success() && summary.contains(" 1 log "),
            "{summary}"
        );
    }
}

#[test]
fn a_failed_write_leaves_the_earlier_report_and_no_other_file() {
    let directory = directory("output-atomic");
    fs::write(directory.join("a.log"), LOG).unwrap();
    assert_eq!(run(&directory, "scan --html out a.log"), Some(0));
    let before = fs::read(directory.join("out")).unwrap();
    // The file size limit simulates a full disk.
    let script = "trap '' XFSZ; ulimit -f 1; exec \"$0\" scan --html out a.log";
    let mut limited = std::process::Command::new("sh");
    let output = limited
        .args(["-c", script, env!("CARGO_BIN_EXE_derrno")])
        .current_dir(&directory)
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert!(fs::read(directory.join("out")).unwrap() == before);
    assert_refused(&directory, "scan --html out missing.log", "out");
    assert_eq!(fs::read_dir(&directory).unwrap().count(), 2);
}
