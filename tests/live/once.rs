//! Performs writes through the retry engine from Rust, C and Python while faults are injected into
//! real servers. Each write must be stored at most once, and the outcome reported to the client
//! must be correct.
//!
//! `DERRNO_FAULTS` sets the number of faults (default 3).

use std::io::Write;
use std::path::Path;
use std::process::Command;

use derrno_tests::workspace::stdout;

/// Runs a system's `once.py` and prints its statistics, bypassing the output capture of
/// `cargo test`.
pub(crate) fn once(scenario: &mut Command, engine_in_c: &Path, languages: &[&str]) {
    let faults = std::env::var("DERRNO_FAULTS").unwrap_or_else(|_| "3".to_owned());
    scenario.env("DERRNO_FAULTS", faults);
    scenario
        .env("DERRNO_ONCE", env!("CARGO_BIN_EXE_once"))
        .env("DERRNO_ONCE_C", engine_in_c);
    let output = stdout(scenario);
    for language in languages {
        assert!(
            output.contains(&format!("| derrno from {language}")),
            "{language}: {output}"
        );
    }
    std::io::stderr()
        .write_all(output.as_bytes())
        .expect("stderr is writable");
}
