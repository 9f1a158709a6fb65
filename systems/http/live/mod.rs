//! A Python server, both directly and behind nginx, using raw requests.

use crate::harness::{assert_output, script_with};

#[test]
fn http_statuses_and_effects_match_the_table() {
    let mut script = script_with("http/answers.py", 1);
    assert_output(&mut script, "http/answers.txt");
}
