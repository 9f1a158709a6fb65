//! aioquic as both client and server.

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, script};

#[test]
fn quic_errors_and_effects_match_the_table() {
    assert_output(
        script("quic/ends.py").arg(scratch("live-quic")),
        "quic/ends.txt",
    );
}
