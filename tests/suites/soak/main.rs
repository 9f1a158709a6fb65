//! The short soak test, which injects most kinds of fault once into each system. See README.md in
//! this directory.

use std::io::Write;
use std::process::Command;
use std::sync::Mutex;

use derrno_tests::workspace::{python, root, run};

/// The exit status of a soak test that found a violation.
const VIOLATION: i32 = 3;
/// A soak test spends most of its time waiting, so more can run at once than there are cores.
const CONCURRENT_SYSTEMS: usize = 4;

/// These start first, so that the others run in the meantime.
const SLOWEST: [&str; 2] = ["fluss", "kafka"];

fn short_soak(system: &str) -> Command {
    let mut command = Command::new(python());
    command
        .arg(root("tests/suites/soak"))
        .args([system, "--short"]);
    command
}

/// Asserts that with `options`, at least one seed reports all of the `violations`.
fn assert_exposed(system: &str, options: &str, violations: &[&str]) {
    let mut outputs = String::new();
    for seed in 1..=20 {
        let output = short_soak(system)
            .args(options.split(' '))
            .args(["--seed", &seed.to_string()])
            .output()
            .expect("Python");
        let [report, errors] =
            [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
        if output.status.code() == Some(VIOLATION)
            && violations.iter().all(|each| report.contains(each))
        {
            return;
        }
        outputs = format!("{report}{errors}");
    }
    panic!("no seed exposed {violations:?}; the last one printed:\n{outputs}");
}

/// Asserts that a short soak test completes without a violation. A round whose cluster does not
/// start is reported and rerun with another seed. A violation is never retried.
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
fn no_system_contradicts_a_verdict_or_an_outcome() {
    let entries = std::fs::read_dir(root("systems")).expect("a readable directory");
    let entries = entries.map(|entry| entry.expect("a directory entry"));
    let mut systems: Vec<_> = entries
        .filter(|system| system.path().join("live/soak.py").exists())
        .collect();
    assert!(!systems.is_empty(), "no driver was found");
    systems.sort_by_key(|system| SLOWEST.iter().any(|slow| system.file_name() == *slow));
    let queue = Mutex::new(systems);
    let next = || queue.lock().expect("the lock is not poisoned").pop();
    std::thread::scope(|scope| {
        for _ in 0..CONCURRENT_SYSTEMS {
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
    assert_exposed(
        "sqlstate",
        "--not-applied sqlstate:57014 --fault cancel --fault cancel",
        &["failed but stored: sqlstate:57014"],
    );
}

#[test]
fn recipes_without_a_key_or_token_are_found() {
    assert_exposed(
        "nats",
        "--wrong --fault drop_acks",
        &["times: done", "wrong count"],
    );
}

#[test]
fn the_checker_finds_each_kind_of_violation() {
    let mut test = Command::new(python());
    run(test
        .arg(root("tests/suites/soak/test_check.py"))
        .env("PYTHONPATH", root("tests/programs/python")));
}
