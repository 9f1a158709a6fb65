//! The host's kernel and C library.

use std::process::Command;

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, program, script};

#[test]
fn system_call_errors_are_classified() {
    let mut calls = Command::new(program("errno/calls.c", &["-lm", "-lpthread", "-lanl"]));
    assert_output(calls.arg(scratch("live-errno")), "errno/calls.txt");
}

#[test]
fn an_error_on_an_established_connection_leaves_the_request_in_doubt() {
    assert_output(&mut script("errno/firewall.py"), "errno/firewall.txt");
}
