//! Compares the table with the errors in etcd's Go packages clientv3 and rpctypes (shared by the
//! server and clients).

use derrno::Domain;

use crate::check::check;
use crate::clients::{ask, go_module, read_facts};
use crate::fact::Compared;

#[test]
fn matches_upstream() {
    let module = go_module("go.etcd.io/etcd/client/v3");
    let version = module.file_name().expect("a name").to_string_lossy();
    let facts = read_facts(&mut ask("etcd", "client"), "");
    check(
        "etcd",
        &[Compared::new(Domain::ETCD, "etcd", &version, &facts)],
        &[],
    );
}
