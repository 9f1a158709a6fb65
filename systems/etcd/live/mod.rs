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
