//! nginx, using raw frames and curl.

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, free_port, script};

#[test]
fn http2_errors_and_effects_match_the_table() {
    let mut ends = script("http2/ends.py");
    assert_output(
        ends.arg(scratch("live-http2")).arg(free_port().to_string()),
        "http2/ends.txt",
    );
}
