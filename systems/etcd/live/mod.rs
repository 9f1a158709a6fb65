//! etcd (two members), using its HTTP gateway.
//!
//! One member is frozen during writes.

use crate::harness::{assert_output, script_with};

#[test]
fn etcd_errors_and_effects_match_the_table() {
    let mut script = script_with("etcd/cluster.py", 4);
    assert_output(&mut script, "etcd/cluster.txt");
}

#[test]
fn a_campaign_that_fails_after_its_commit_is_in_doubt() {
    let mut script = script_with("etcd/services.py", 4);
    assert_output(&mut script, "etcd/services.txt");
}
