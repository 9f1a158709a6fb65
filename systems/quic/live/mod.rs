//! aioquic at both ends.

use derrno_tests::place::scratch;

use crate::harness::{agrees, script};

#[test]
fn how_streams_and_connections_of_quic_end() {
    agrees(script("quic/ends.py").arg(scratch("live-quic")), "quic/ends.txt");
}
