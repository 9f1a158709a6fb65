//! aioquic as both client and server.

use crate::harness::{assert_output, script_with};

#[test]
fn quic_errors_and_effects_match_the_table() {
    let mut script = script_with("quic/ends.py", 0);
    assert_output(&mut script, "quic/ends.txt");
}
