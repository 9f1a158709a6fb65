//! The short soak test, which injects every kind of fault once into each system. See README.md in
//! this directory.

use std::io::Write;
use std::process::Command;
use std::sync::Mutex;

use derrno_tests::workspace::{python, root, run};

/// The exit status of a soak test that found a violation.
const VIOLATION: i32 = 3;

fn short_soak(system: &str) -> Command {
    let mut command = Command::new(python());
    command.arg(root("tests/soak")).args([system, "--short"]);
    command
}

/// Asserts that at least one seed finds a violation if `code` is wrongly treated as `not_applied`.
fn assert_exposed(system: &str, code: &str) {
    for seed in 1..=20 {
        let mut soak = short_soak(system);
        let output = soak
            .args(["--not-applied", code, "--seed", &seed.to_string()])
            .output()
            .expect("Python");
        if !output.status.success() {
            let [report, errors] =
                [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
            assert_eq!(output.status.code(), Some(VIOLATION), "{report}{errors}");
            return assert!(
                report.contains(&format!("failed but stored: {code}")),
                "{report}"
            );
        }
    }
    panic!("no seed exposed {code}");
}

/// Asserts that a short soak test completes without a violation. A server sometimes fails to
/// recover from a fault. derrno is not responsible for that, so such a round is reported and rerun
/// with another seed. A violation is never retried.
fn assert_no_violation(system: &str) {
    for seed in 1..=3 {
        let output = short_soak(system)
            .args(["--seed", &seed.to_string()])
            .output()
            .expect("Python");
        let [report, errors] =
            [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
        assert_ne!(output.status.code(), Some(VIOLATION), "{report}{errors}");
        if output.status.success() {
            return;
        }
        // Bypass the output capture of `cargo test`.
        writeln!(
            std::io::stderr(),
            "the soak of {system} did not complete:\n{report}{errors}"
        )
        .expect("standard error");
    }
    panic!("no soak of {system} completed");
}

#[test]
fn no_system_contradicts_a_verdict() {
    let entries = std::fs::read_dir(root("systems")).expect("a readable directory");
    let entries = entries.map(|entry| entry.expect("a directory entry"));
    let systems: Vec<_> = entries
        .filter(|system| system.path().join("live/soak.py").exists())
        .collect();
    assert!(!systems.is_empty(), "no driver was found");
    let queue = Mutex::new(systems);
    let next = || queue.lock().expect("the lock is not poisoned").pop();
    std::thread::scope(|scope| {
        // A soak test spends most of its time waiting, so two can run at once.
        for _ in 0..2 {
            scope.spawn(|| {
                while let Some(system) = next() {
                    assert_no_violation(&system.file_name().to_string_lossy());
                }
            });
        }
    });
}

#[test]
fn a_wrong_verdict_for_a_cancelled_postgresql_commit_is_found() {
    assert_exposed("sqlstate", "sqlstate:57014");
}

#[test]
fn the_checker_finds_each_kind_of_violation() {
    let mut test = Command::new(python());
    run(test
        .arg(root("tests/soak/test_check.py"))
        .env("PYTHONPATH", root("tests/python")));
}
