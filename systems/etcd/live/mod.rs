//! etcd, two members, by its gateway for HTTP.
//!
//! One of them freezes.

use derrno_tests::place::scratch;

use crate::harness::{agrees, free_port, script};

#[test]
fn what_etcd_refuses_and_what_it_does_all_the_same() {
    let mut cluster = script("etcd/cluster.py");
    cluster.arg(scratch("live-etcd")).args([(); 4].map(|()| free_port().to_string()));
    agrees(&mut cluster, "etcd/cluster.txt");
}
