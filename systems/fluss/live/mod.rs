//! Fluss 0.9.1 (three tablet servers), using pyfluss, the Java and Rust clients and the wire
//! protocol.

use std::io::Write;

use derrno_tests::cargo::clients;
use derrno_tests::workspace::{run, scratch, target_path};

use crate::harness::{assert_output, assert_text, script, try_scenario};

/// Fluss 0.9.1 and pyfluss 1.0.0 can both stall after a leader change. A run that times out is
/// therefore reported and repeated on a new cluster. Any other failure is final.
#[test]
fn cluster_errors_and_effects_match_the_table() {
    const RUNS: usize = 3;
    run(clients("build").arg("--example=fluss"));
    for _ in 0..RUNS {
        let mut scenarios = script("fluss/errors.py");
        scenarios
            .arg(scratch("live-fluss"))
            .arg(target_path("clients/debug/examples/fluss"));
        match try_scenario(&mut scenarios) {
            Ok(output) => return assert_text(&output, "fluss/errors.txt"),
            Err(report)
                if report.contains("timed out after") || report.contains("\nTimeoutError") =>
            {
                // Bypass the output capture of `cargo test`.
                writeln!(std::io::stderr(), "{report}").expect("standard error");
            }
            Err(report) => panic!("{report}"),
        }
    }
    panic!("all {RUNS} runs timed out");
}

#[test]
fn codes_that_the_cluster_cannot_send_come_from_a_scripted_server() {
    assert_output(&mut script("fluss/scripted.py"), "fluss/scripted.txt");
}
