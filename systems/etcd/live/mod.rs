//! etcd (two members), using its HTTP gateway.
//!
//! One member is frozen during writes.

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, free_port, script};

#[test]
fn etcd_errors_and_effects_match_the_table() {
    let mut cluster = script("etcd/cluster.py");
    cluster
        .arg(scratch("live-etcd"))
        .args([(); 4].map(|()| free_port().to_string()));
    assert_output(&mut cluster, "etcd/cluster.txt");
}

#[test]
fn a_campaign_that_fails_after_its_commit_is_in_doubt() {
    let mut services = script("etcd/services.py");
    services
        .arg(scratch("live-etcd-services"))
        .args([(); 4].map(|()| free_port().to_string()));
    assert_output(&mut services, "etcd/services.txt");
}
