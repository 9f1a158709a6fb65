//! Fluss 0.9.1 (three tablet servers), using pyfluss, the Java and Rust clients and the wire
//! protocol.

use derrno_tests::cargo::clients;
use derrno_tests::workspace::{run, scratch, target_path};

use crate::harness::{assert_output, script};

#[test]
fn cluster_errors_and_effects_match_the_table() {
    run(clients("build").arg("--example=fluss"));
    let mut scenarios = script("fluss/errors.py");
    scenarios
        .arg(scratch("live-fluss"))
        .arg(target_path("clients/debug/examples/fluss"));
    assert_output(&mut scenarios, "fluss/errors.txt");
}

#[test]
fn codes_that_the_cluster_cannot_send_come_from_a_scripted_server() {
    assert_output(&mut script("fluss/scripted.py"), "fluss/scripted.txt");
}
