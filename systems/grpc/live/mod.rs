//! A grpcio server, using grpcio.

use crate::harness::{assert_output, script};

#[test]
fn grpc_errors_and_effects_match_the_table() {
    assert_output(&mut script("grpc/calls.py"), "grpc/calls.txt");
}
