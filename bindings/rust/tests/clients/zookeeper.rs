//! Provokes zookeeper-client errors on a real server.

use std::time::Duration;

use derrno::Effect;
use derrno::codes::zookeeper::*;
use zookeeper_client::{
    Acls, AddWatchMode, Client, CreateMode, CreateOptions, EnsembleUpdate, Error, LockPrefix,
    MultiWriteError,
};

use crate::assert_in_doubt;
use crate::proxy::{ALWAYS, Fault, Proxy, ZOOKEEPER};

const OPEN: &CreateOptions = &CreateMode::Persistent.with_acls(Acls::anyone_all());

async fn connect() -> (Proxy, Client) {
    let proxy = Proxy::start(ZOOKEEPER);
    // The client waits two fifths of this time for a response.
    let connector = Client::connector().with_session_timeout(Duration::from_secs(30));
    let client = connector.connect(&proxy.address).await.unwrap();
    (proxy, client)
}

async fn create_both(zk: &Client, paths: [&str; 2]) -> Result<(), MultiWriteError> {
    let mut writer = zk.new_multi_writer();
    for path in paths {
        writer.add_create(path, b"", OPEN)?;
    }
    writer.commit().await.map(drop)
}

async fn reconfigure(zk: &Client) -> Result<(), Error> {
    let ensemble = ["server.1=127.0.0.1:1:2"].into_iter();
    zk.update_ensemble(EnsembleUpdate::New { ensemble }, None)
        .await
        .map(drop)
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn rejected_calls_write_nothing() {
    let (_, zk) = connect().await;
    zk.mkdir("/a/child", OPEN).await.unwrap();
    let ephemeral = CreateMode::Ephemeral.with_acls(Acls::anyone_all());
    zk.create("/a/ephemeral", b"", &ephemeral).await.unwrap();
    zk.set_acl("/a/child", &Acls::anyone_read(), None)
        .await
        .unwrap();
    let prefix = LockPrefix::new_curator("/a", "lock-").unwrap();
    let lock = zk.lock(prefix, b"", Acls::anyone_all()).await.unwrap();
    zk.delete(lock.lock_path(), None).await.unwrap();

    let state = async || {
        (
            zk.get_data("/a").await.unwrap(),
            zk.get_data("/a/child").await.unwrap(),
        )
    };
    let before = state().await;
    let statuses = assert_codes! {
        NONODE => [zk.get_data("/none"), zk.create("/a/none/child", b"", OPEN)]
        NODEEXISTS => [zk.create("/a", b"", OPEN), create_both(&zk, ["/a/new", "/a"])]
        BADVERSION => [
            zk.set_data("/a", b"new", Some(99)),
            zk.new_check_writer("/a", Some(99)).unwrap().commit(),
        ]
        NOTEMPTY => [zk.delete("/a", None)]
        NOAUTH => [zk.set_data("/a/child", b"new", None)]
        NOCHILDRENFOREPHEMERALS => [zk.create("/a/ephemeral/child", b"", OPEN)]
        INVALIDACL => [zk.set_acl("/a", &Acls::creator_all(), None)]
        BADARGUMENTS => [zk.create("relative", b"", OPEN)]
        RUNTIMEINCONSISTENCY => [lock.set_data("/a", b"new", None)]
    };
    assert_eq!(state().await, before);
    for status in statuses {
        assert_eq!(status.verdict().effect(), Effect::NOT_APPLIED, "{status}");
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn every_call_times_out_and_then_the_session_expires() {
    let (proxy, zk) = connect().await;
    let mut reader = zk.new_multi_reader();
    reader.add_get_data("/").unwrap();
    proxy.inject(Fault::LoseRequest, "", ALWAYS);
    assert_in_doubt(&assert_codes! {
        OPERATIONTIMEOUT => [
            zk.create("/b", b"", OPEN),
            zk.mkdir("/b/child", OPEN),
            zk.set_data("/b", b"", None),
            zk.delete("/b", None),
            create_both(&zk, ["/b/1", "/b/2"]),
            zk.new_check_writer("/b", None).unwrap().commit(),
            reader.commit(),
            zk.get_data("/b"),
            zk.get_and_watch_data("/b"),
            zk.check_stat("/b"),
            zk.check_and_watch_stat("/b"),
            zk.get_children("/b"),
            zk.get_and_watch_children("/b"),
            zk.list_children("/b"),
            zk.list_and_watch_children("/b"),
            zk.count_descendants_number("/b"),
            zk.list_ephemerals("/b"),
            zk.watch("/b", AddWatchMode::Persistent),
            zk.sync("/b"),
            zk.get_acl("/b"),
            zk.set_acl("/b", &Acls::anyone_all(), None),
            zk.list_auth_users(),
            zk.get_config(),
            zk.get_and_watch_config(),
            reconfigure(&zk),
        ]
        // The client keeps this request until it has reconnected or given up.
        SESSIONEXPIRED => [zk.auth("digest", b"user:password")]
    });
}
