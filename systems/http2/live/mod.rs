//! nginx, using raw frames and curl.

use crate::harness::{assert_output, script_with};

#[test]
fn http2_errors_and_effects_match_the_table() {
    let mut script = script_with("http2/ends.py", 1);
    assert_output(&mut script, "http2/ends.txt");
}
