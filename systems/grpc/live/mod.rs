//! A server and a client of grpcio, and raw HTTP/2.

use crate::harness::{agrees, script};

#[test]
fn what_calls_of_grpc_end_with() {
    agrees(&mut script("grpc/calls.py"), "grpc/calls.txt");
}
