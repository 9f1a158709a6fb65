//! Tests what the fault matrix and the explorer cannot see of the ready-made calls.

use std::error::Error as _;
use std::time::{Duration, SystemTime};

use async_nats::HeaderMap;
use async_nats::jetstream::kv::{self, CreateError, CreateErrorKind, UpdateError, UpdateErrorKind};
use async_nats::jetstream::{self, Context, stream};
use derrno::Kind;
use derrno::codes::nats;
use derrno::retry::StopReason;
use derrno_clients::{
    CallError, JetStream, KeyValue, LockLost, MultiWriter, Operation, Resume, Retry, RetryExt,
    ZooKeeper, from_error, may_retry,
};
use futures_util::future::{FutureExt, join_all};
use zookeeper_client::CreateMode::{Persistent, PersistentSequential};
use zookeeper_client::{
    Acls, Client, Connector, Error, LockPrefix, MultiWriteError, MultiWriteResult, OwnedLockClient,
};

use crate::nats::{bucket, connect};
use crate::proxy::{ACK, ALWAYS, Fault, NATS, Proxy, ZOOKEEPER};
use crate::until;

const HOUR: Duration = Duration::from_hours(1);
const MAX_REQUEST_SIZE: usize = 0xf_ffff;
const OPEN: Acls = Acls::anyone_all();
const RECEIPTS: &str = "/receipts";

fn connector() -> Connector {
    Client::connector().with_session_timeout(Duration::from_secs(60))
}

/// Creates `root`, and connects with it as the chroot.
pub(crate) async fn zookeeper(address: &str, root: &str) -> ZooKeeper {
    let (client, options) = (connector().connect(address), Persistent.with_acls(OPEN));
    let client = client.await.unwrap();
    client.create(root, b"", &options).await.unwrap();
    let cluster = format!("{address}{root}");
    let zk = ZooKeeper::connect(connector(), &cluster, RECEIPTS).await;
    zk.unwrap().timeout(HOUR)
}

async fn lock(client: &Client) -> OwnedLockClient {
    let prefix = LockPrefix::new_shared("/lock-").unwrap();
    client.lock(prefix, b"", OPEN).await.unwrap().into_owned()
}

#[track_caller]
fn assert_lock_lost(error: &CallError, path: &str) {
    assert_eq!(error.failed_with::<Error>(), None);
    assert!(error.failed_with::<LockLost>().is_some());
    assert_eq!(error.status().verdict().kind(), Kind::FENCED);
    assert!(error.attempts() <= 1 && !error.is_conflict());
    assert!(error.to_string().contains(path), "{error}");
}

/// Ends the session of a client that `proxy` is rejecting, and lets the client find out.
async fn expire(proxy: &Proxy, client: &Client) {
    let (closer, address) = (connector(), crate::address(ZOOKEEPER));
    let closer = closer.with_session(client.session().clone());
    drop(closer.connect(&address).await); // which ends the session
    proxy.reject(false);
    until("it has expired", async || client.state().is_terminated()).await;
}

async fn key_value(context: &Context, config: kv::Config) -> KeyValue {
    let name = context.create_key_value(config).await.unwrap().name;
    let js = JetStream::new(context.clone());
    js.get_key_value(name).await.unwrap()
}

async fn stream(context: &Context, name: &str) -> stream::Stream {
    let config = stream::Config {
        subjects: vec![format!("{name}.>")],
        duplicate_window: HOUR,
        ..name.into()
    };
    context.create_stream(config).await.unwrap()
}

fn resume(id: &str, revision: Option<u64>) -> Resume {
    let mut resume = Resume::new(id, SystemTime::now());
    resume.revision = revision;
    resume
}

fn percent_decode(text: &str) -> String {
    let mut parts = text.split('%');
    let mut bytes = Vec::from(parts.next().unwrap());
    for part in parts {
        bytes.push(u8::from_str_radix(&part[..2], 16).unwrap());
        bytes.extend(&part.as_bytes()[2..]);
    }
    String::from_utf8(bytes).unwrap()
}

fn is_refusal(error: Option<CallError>) -> bool {
    error.is_some_and(|error| {
        let kind = error.status().verdict().kind();
        !error.in_doubt() && error.attempts() == 0 && kind == Kind::INVALID_ARGUMENT
    })
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn bad_input_fails_before_anything_is_sent() {
    let (_, context) = connect().await;
    let kv = key_value(&context, bucket("bad-input")).await;
    let (js, address) = (JetStream::new(context), crate::address(ZOOKEEPER));
    let zk = zookeeper(&address, "/bad-input").await;
    let zk = zk.max_request_size(1_000);
    for case in crate::cases("bad-input.csv") {
        let value = percent_decode(&case[2]);
        let error = match (&*case[0], &*case[1], &*value) {
            (_, _, "<wrong_type>") => continue, // it does not compile
            ("publish", "id", id) => js.publish("a", "".into()).id(id).await.err(),
            ("publish", "subject", subject) => {
                js.publish(subject.to_owned(), "".into()).await.err()
            }
            ("create", "key", key) => kv.create(key, "".into()).await.err(),
            ("update", "key", key) => kv.update(key, "".into(), 1).await.err(),
            ("multi", "receipts", path) => {
                ZooKeeper::connect(connector(), &address, path).await.err()
            }
            ("multi", "path", path) => zk.create(path, b"", Persistent, OPEN).await.err(),
            ("multi", "data", "<over_limit>") => zk.set_data("/", &[0; 1_000], None).await.err(),
            _ => panic!("unknown case {case:?}"),
        };
        assert!(is_refusal(error), "{case:?}");
    }
    assert!(is_refusal(zk.delete("/\u{1f34e}", None).await.err()));
    assert!(is_refusal(kv.delete("k", 0).await.err()));
    let mut headers = HeaderMap::new();
    headers.insert("Nats-Msg-Id", "one");
    let two_ids = js.publish("a", "".into()).id("other").headers(headers);
    assert!(is_refusal(two_ids.await.err()));

    // The earlier call may have been applied, whatever is wrong with this one.
    let (message, key) = (resume("one", None), resume("one", Some(1)));
    let elsewhere = format!("/{}", "0".repeat(32));
    for error in [
        js.publish("a", "".into())
            .id("other")
            .resume(message.clone())
            .await
            .err(),
        js.publish("a", "".into()).resume(key.clone()).await.err(),
        js.publish("*", "".into()).resume(message.clone()).await.err(),
        js.publish("a", "".into()).resume(resume("", None)).await.err(),
        kv.update("*", "".into(), 1).resume(key.clone()).await.err(),
        kv.delete("k", 0).resume(key.clone()).await.err(),
        kv.update("k", "".into(), 2).resume(key).await.err(),
        kv.create("k", "".into()).resume(message).await.err(),
        zk.settle(&elsewhere).await.err(),
        zk.settle(&format!("/bad-input{RECEIPTS}/a")).await.err(),
    ] {
        let error = error.unwrap();
        assert!(error.in_doubt() && error.attempts() == 0, "{error}");
        assert!(error.resume().is_some() || error.receipt().is_some());
        println!("logged: {error}\nlogged: {error:?}"); // the live suite passes these to `scan`
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn zookeeper_writes_have_the_results_and_errors_of_the_client() {
    let zk = zookeeper(&crate::address(ZOOKEEPER), "/results").await;
    let client = zk.client().await.unwrap();
    let path = zk.create("/a", b"", Persistent, OPEN).await.unwrap();
    assert_eq!(path.unwrap(), "/a");
    let path = zk.create("/a/", b"", PersistentSequential, Acls::anyone_read());
    let path = path.await.unwrap().unwrap();
    assert_eq!(path, "/a/0000000000");
    assert_eq!(client.get_acl(&path).await.unwrap().0, *Acls::anyone_read());

    let exists = zk.create("/a", b"", Persistent, OPEN).await.unwrap_err();
    let source = exists.source().unwrap().downcast_ref();
    assert!(exists.is_conflict() && source == Some(&Error::NodeExists));
    assert!(exists.receipt().is_none());
    let missing = zk.delete("/b", None).await.unwrap_err();
    assert!(!missing.is_conflict() && missing.failed_with() == Some(&Error::NoNode));
    let stale = zk.delete(&path, Some(1)).await.unwrap_err();
    assert_eq!(stale.failed_with(), Some(&Error::BadVersion));
    let stale = zk.set_data("/a", b"", Some(1)).await.unwrap_err();
    assert_eq!(stale.failed_with(), Some(&Error::BadVersion));

    let commit = |version| {
        let mut writer = zk.new_multi_writer();
        writer.add_create_with_ttl("/b", b"", Persistent, OPEN, HOUR);
        writer.add_check_version("/a", version);
        writer.commit()
    };
    let error = commit(1).await.unwrap_err();
    let (index, source) = (1, Error::BadVersion);
    assert!(error.is_conflict() && error.failed_with() == Some(&source));
    let expected = MultiWriteError::OperationFailed { index, source };
    assert_eq!(error.failed_with(), Some(&expected));
    let results = commit(0).await.unwrap().unwrap();
    assert!(matches!(
        results[..],
        [MultiWriteResult::Create { .. }, MultiWriteResult::Check]
    ));
    assert!(client.list_children(RECEIPTS).await.unwrap().is_empty());
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_write_fails_if_its_receipt_is_forbidden() {
    let zk = zookeeper(&crate::address(ZOOKEEPER), "/forbidden").await;
    let client = zk.client().await.unwrap();
    let (open, closed) = (Persistent.with_acls(OPEN), Acls::anyone_read());
    client.mkdir(RECEIPTS, &open).await.unwrap();
    client.set_acl(RECEIPTS, &closed, None).await.unwrap();
    let in_directory = zk.create("/a", b"", Persistent, OPEN).await.unwrap_err();
    client.delete(RECEIPTS, None).await.unwrap();
    client.set_acl("/", &closed, None).await.unwrap();
    let in_parent = zk.create("/a", b"", Persistent, OPEN).await.unwrap_err();
    for error in [in_directory, in_parent] {
        assert_eq!(error.failed_with(), Some(&Error::NoAuth));
        assert!(error.to_string().contains(RECEIPTS), "{error}");
    }
    assert_eq!(client.check_stat("/a").await, Ok(None));
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn the_size_limit_is_exactly_that_of_the_server() {
    let zk = zookeeper(&crate::address(ZOOKEEPER), "/size").await;
    let zk = zk.with_lock(lock(&zk.client().await.unwrap()).await);
    let (zk, data) = (zk.unwrap(), vec![0; MAX_REQUEST_SIZE]);
    let write = async |zk: &ZooKeeper, size: usize| {
        let mut writer = zk.new_multi_writer();
        writer.add_create_with_ttl("/a", b"", Persistent, OPEN, HOUR);
        writer.add_set_data("/", &data[..size], None);
        writer.add_delete("/a", None);
        writer.commit().await
    };
    let mut size = MAX_REQUEST_SIZE;
    while let Err(error) = write(&zk, size).await {
        assert_eq!(error.attempts(), 0, "{size}: {error}");
        size -= 1;
    }
    // The server drops the connection if there is one more byte.
    let unlimited = zk.max_request_size(usize::MAX).timeout(Duration::ZERO);
    assert_eq!(write(&unlimited, size + 1).await.unwrap_err().attempts(), 1);
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_wrapper_holds_only_a_lock_of_its_own_session() {
    let address = crate::address(ZOOKEEPER);
    let zk = zookeeper(&address, "/locks").await;
    let client = zk.client().await.unwrap();
    let other = connector().connect(&(address + "/locks")).await.unwrap();
    assert!(is_refusal(zk.with_lock(lock(&other).await).err()));
    let without_chroot = client.clone().chroot("/").unwrap();
    assert!(is_refusal(zk.with_lock(lock(&without_chroot).await).err()));

    let locked = zk.with_lock(lock(&client).await).unwrap();
    assert!(locked.set_data("/", b"", None).await.unwrap().is_some());
    drop(locked);
    let second = lock(&client).await; // the first has been released
    let path = second.lock_path().to_owned();
    let locked = zk.with_lock(second).unwrap();
    client.delete(&path, None).await.unwrap();
    let error = locked.set_data("/", b"", None).await.unwrap_err();
    assert_lock_lost(&error, &path);
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn nothing_is_sent_without_a_session_and_no_successor_is_taken_for_the_holder() {
    let proxy = Proxy::start(ZOOKEEPER);
    let zk = zookeeper(&proxy.address, "/outage").await;
    let client = zk.client().await.unwrap();
    let held = lock(&client).await;
    let path = held.lock_path().to_owned();
    let locked = zk.with_lock(held).unwrap();
    let assert_unsent = async || {
        let once = zk.clone().timeout(Duration::ZERO);
        let error = once.set_data("/", b"", None).await.unwrap_err();
        assert!(!error.in_doubt() && error.stop_reason() == StopReason::Deadline);
        assert!(may_retry(&error, Operation::SINGLE_WRITE.new_session()));
    };

    proxy.reject(true);
    let is_down = async || client.state() != zookeeper_client::SessionState::SyncConnected;
    until("the client is disconnected", is_down).await;
    assert_unsent().await;
    expire(&proxy, &client).await;
    proxy.reject(true);
    assert_unsent().await;
    proxy.reject(false);

    zk.create(&path, b"", Persistent, OPEN).await.unwrap();
    let error = locked.set_data("/", b"", None).await.unwrap_err();
    assert_lock_lost(&error, &path);
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn only_a_create_continues_in_a_later_session() {
    let proxy = Proxy::start(ZOOKEEPER);
    let zk = zookeeper(&proxy.address, "/sessions").await;
    let client = zk.client().await.unwrap();
    zk.create("/leader", b"", Persistent, OPEN).await.unwrap();
    let locked = zk.with_lock(lock(&client).await).unwrap();
    let begin = |step: fn(&mut MultiWriter<'_>), zk: &ZooKeeper| {
        let zk = zk.clone();
        let mut call = Box::pin(async move {
            let mut writer = zk.new_multi_writer();
            writer.add_create("/job-", b"", PersistentSequential, OPEN);
            step(&mut writer);
            writer.commit().await
        });
        assert!(call.as_mut().now_or_never().is_none());
        call
    };

    proxy.inject(Fault::LoseRequest, "/leader", 1);
    let unanswered = begin(|it| it.add_delete("/leader", Some(0)), &zk);
    until("the request is lost", async || proxy.injected() == 1).await;
    proxy.reject(true);
    let is_down = async || client.state() != zookeeper_client::SessionState::SyncConnected;
    until("the client is disconnected", is_down).await;
    let disconnected = begin(|it| it.add_set_data("/leader", b"", None), &locked);
    let create = begin(|_| {}, &zk);
    expire(&proxy, &client).await;
    let expired = begin(|it| it.add_check_version("/leader", 0), &zk);
    let reconnecting = begin(|it| it.add_delete("/leader", None), &zk);

    for result in join_all([unanswered, disconnected, expired, reconnecting]).await {
        let error = result.unwrap_err();
        assert_eq!(error.failed_with(), Some(&Error::SessionExpired));
        assert_eq!(error.stop_reason(), StopReason::SessionLost);
    }
    create.await.unwrap();
    zk.delete("/leader", Some(0)).await.unwrap();
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn the_parents_of_the_receipts_are_not_created() {
    const NESTED: &str = "/app/receipts";
    let address = crate::address(ZOOKEEPER);
    let client = zookeeper(&address, "/parents").await.client().await;
    for (chroot, receipts) in [("/parents", NESTED), ("/parents/app", RECEIPTS)] {
        let cluster = format!("{address}{chroot}");
        let zk = ZooKeeper::connect(connector(), &cluster, receipts).await;
        let error = zk.unwrap().create("/a", b"", Persistent, OPEN).await;
        let error = error.unwrap_err();
        assert!(matches!(error.failed_with(), Some(Error::BadArguments(_))));
        assert!(error.to_string().contains(receipts), "{error}");
    }
    assert!(client.unwrap().list_children("/").await.unwrap().is_empty());
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_receipt_is_settled_only_in_its_own_directory_on_the_server() {
    let (proxy, address) = (Proxy::start(ZOOKEEPER), crate::address(ZOOKEEPER));
    let zk = zookeeper(&proxy.address, "/settle").await;
    let once = zk.clone().timeout(Duration::ZERO);
    proxy.inject(Fault::LoseResponse, "/order", 1);
    let (result, ()) = tokio::join!(once.create("/order", b"", Persistent, OPEN), async {
        until("the response is lost", async || proxy.injected() == 1).await;
        proxy.reject(true);
    });
    proxy.reject(false);
    let error = result.unwrap_err();
    let receipt = error.receipt().unwrap();

    let stranger = zookeeper(&address, "/stranger").await;
    let refusal = stranger.settle(receipt).await.unwrap_err();
    assert_eq!((refusal.attempts(), refusal.receipt()), (0, Some(receipt)));
    let without_chroot = ZooKeeper::connect(connector(), &address, "/settle/receipts").await;
    for zk in [zk, without_chroot.unwrap()] {
        assert!(zk.settle(receipt).await.unwrap());
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_node_is_created_with_its_ttl() {
    let proxy = Proxy::start(ZOOKEEPER);
    let zk = zookeeper(&proxy.address, "/node-ttl").await;
    let mut writer = zk.new_multi_writer();
    writer.add_create_with_ttl("/a", b"", Persistent, OPEN, HOUR);
    proxy.record();
    writer.commit().await.unwrap();
    // The server does not report a TTL, and looks for expired nodes only once a minute.
    let milliseconds = u64::try_from(HOUR.as_millis()).unwrap();
    assert!(proxy.has_seen(&milliseconds.to_be_bytes()));
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_replicated_bucket_is_refused_if_its_replicas_can_diverge() {
    const CASES: &[(&str, &str, u8, &str, Option<&str>)] = &[
        // The connected server, the stream's server, the replicas, the TTL, the needed version.
        ("2.9.10", "", 1, "bucket", None),
        ("2.9.10", "", 3, "none", Some("2.10")),
        ("2.9.10", "", 3, "bucket", Some("2.12")),
        ("2.10.29", "", 3, "none", None),
        ("2.12.0", "", 3, "bucket", Some("2.12")),
        ("2.12.0", "2.11.17", 3, "none", None),
        ("2.12.0", "2.11.17", 3, "bucket", Some("2.12")),
        ("2.12.0", "2.11.17", 3, "markers", Some("2.12")),
        ("2.12.0", "2.11.17", 3, "key", Some("2.12")),
        ("2.9.10", "2.12.0-RC.1", 3, "bucket", None),
        ("3.0.0", "3.0.0", 3, "markers", None),
    ];
    let ((_, direct), proxy) = (connect().await, Proxy::start(NATS));
    for (index, &(connected, stream, replicas, ttl, needed)) in CASES.iter().enumerate() {
        let name = format!("versions-{index}");
        let mut config = stream::Config {
            subjects: vec![format!("$KV.{name}.>")],
            max_messages_per_subject: 1,
            max_age: HOUR * u32::from(ttl == "bucket"),
            allow_message_ttl: true,
            subject_delete_marker_ttl: (ttl == "markers").then_some(HOUR),
            ..format!("KV_{name}").as_str().into()
        };
        if !stream.is_empty() {
            config.metadata.insert("_fake.ver".into(), stream.into());
        }
        direct.create_stream(config).await.unwrap();
        proxy.rewrite(&[
            (r#"(?<="version":")[^"]*"#, connected),
            (r#"(?<="num_replicas":)1"#, &replicas.to_string()),
            ("_nats.ver", "_real.ver"),
            ("_fake.ver", "_nats.ver"),
        ]);
        let client = async_nats::connect(&proxy.address).await.unwrap();
        let js = JetStream::new(jetstream::new(client));
        let kv = js.get_key_value(name).await.unwrap();
        let create = || match ttl {
            "key" => kv.create_with_ttl("k", "".into(), HOUR),
            _ => kv.create("k", "".into()),
        };
        proxy.record();
        let Some(needed) = needed else {
            create().await.unwrap();
            assert_eq!(proxy.count("PUB $JS.API.STREAM.INFO"), 0);
            continue;
        };
        let error = create().await.unwrap_err();
        assert!(error.to_string().contains(needed), "{index}: {error}");
        assert!(is_refusal(Some(error)));
        let resumed = create().resume(resume("one", Some(0))).await;
        let error = resumed.unwrap_err();
        assert!(error.in_doubt());
        println!("logged: {error}");
        if ttl != "key" {
            assert!(is_refusal(kv.update("k", "".into(), 1).await.err()));
            assert!(is_refusal(kv.delete("k", 1).await.err()));
        }
        assert_eq!(proxy.count("PUB ") + proxy.count("HPUB "), 0);
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_write_through_a_prefix_has_the_usual_outcomes() {
    let (proxy, context) = connect().await;
    context.create_key_value(bucket("prefix")).await.unwrap();
    // `Debug` would escape this prefix.
    proxy.rewrite(&[(r#"JS.h"b"#, "JS.hub")]);
    let mut domain = jetstream::with_domain(context.client(), r#"h"b"#);
    domain.set_timeout(Duration::from_secs(5));
    let js = JetStream::new(domain).timeout(HOUR);
    let kv = js.get_key_value("prefix").await.unwrap();
    proxy.inject(Fault::LoseResponse, ACK, 1);
    assert_eq!(kv.create("k", "".into()).await.unwrap(), 1);
    assert_eq!(proxy.injected(), 1);
    let stale = kv.update("k", "".into(), 2).await.unwrap_err();
    let kind = stale.failed_with().map(UpdateError::kind);
    assert!(stale.is_conflict() && kind == Some(UpdateErrorKind::WrongLastRevision));

    context.delete_key_value("prefix").await.unwrap();
    let (once, too_large) = (kv.timeout(Duration::ZERO), context.client().max_payload());
    for (size, code) in [(too_large, nats::MAX_PAYLOAD), (0, nats::NO_RESPONDERS)] {
        let error = once.update("k", vec![0; size].into(), 1).await.unwrap_err();
        assert!(error.status().is(code), "{error:?}");
        assert!(error.failed_with::<UpdateError>().is_some());
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_publish_keeps_its_headers_and_reports_its_retries() {
    let (_, context) = connect().await;
    let (sender, mut retries) = tokio::sync::mpsc::unbounded_channel();
    let js = JetStream::new(context.clone()).timeout(HOUR);
    let js = js.on_retry(move |attempts, _| sender.send(attempts).unwrap());
    let mut headers = HeaderMap::new();
    headers.insert("traceparent", "17");
    headers.insert("Nats-Msg-Id", "one");
    let publish = js
        .publish("HEADERS.a", "data".into())
        .id("one")
        .headers(headers.clone());
    let (ack, stream) = tokio::join!(publish, async {
        assert_eq!(retries.recv().await, Some(1));
        stream(&context, "HEADERS").await
    });
    let stored = stream.get_raw_message(ack.unwrap().sequence).await.unwrap();
    assert_eq!((stored.headers, stored.payload), (headers, "data".into()));
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn concurrent_calls_share_one_lookup_and_a_later_call_makes_its_own() {
    let (proxy, context) = connect().await;
    stream(&context, "SHARED").await;
    let js = JetStream::new(context);
    let publish = async |subject: String| {
        let (js, resume) = (js.clone(), resume(&subject, None));
        js.publish(subject, "".into()).resume(resume).await
    };
    proxy.record();
    for result in join_all((0..100).map(|n| publish(format!("SHARED.{n}")))).await {
        result.unwrap();
    }
    assert_eq!(proxy.count("PUB $JS.API.STREAM."), 2);
    assert!(publish("SHARED.0".into()).await.unwrap().duplicate);
    assert_eq!(proxy.count("PUB $JS.API.STREAM."), 4);
    for result in join_all((0..100).map(|_| publish("mapped".into()))).await {
        assert_eq!(result.unwrap_err().stop_reason(), StopReason::DedupWindow);
    }
    assert_eq!(proxy.count("PUB $JS.API.STREAM."), 5);
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_message_is_not_resent_unless_its_window_and_age_are_known() {
    let (proxy, context) = connect().await;
    stream(&context, "WINDOW").await;
    let mut impatient = context.clone();
    impatient.set_timeout(Duration::from_millis(100));
    // The server does not answer a request without the permission either.
    proxy.inject(Fault::LoseRequest, "$JS.API.STREAM.", ALWAYS);
    let unstated = JetStream::new(impatient).timeout(Duration::ZERO);
    let stated = JetStream::new(context).dedup_window(HOUR);
    let (now, mut future) = (resume("one", None), resume("one", None));
    future.first_sent += HOUR;
    for (js, resume, advice) in [(&unstated, &now, "dedup_window"), (&stated, &future, "")] {
        let error = js
            .publish("WINDOW.a", "".into())
            .resume(resume.clone())
            .await;
        let error = error.unwrap_err();
        assert_eq!(error.stop_reason(), StopReason::DedupWindow);
        assert_eq!(error.resume().as_ref(), Some(resume));
        assert!(error.to_string().contains(advice), "{error}");
        assert!(!may_retry(&anyhow::Error::new(error), Operation::READ));
    }
    let ack = stated.publish("WINDOW.a", "".into()).resume(now).await;
    assert!(!ack.unwrap().duplicate);
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_message_whose_id_can_be_missed_is_not_resent() {
    const NAME: &str = "Nats-Msg-Id";
    let (_, context) = connect().await;
    stream(&context, "HIDDEN").await;
    let js = JetStream::new(context);
    let resumed = || js.publish("HIDDEN.a", "".into()).resume(resume(NAME, None));
    resumed().id(NAME).await.unwrap(); // an ID does not hide itself
    for (name, value) in [("Dlq-Nats-Msg-Id", "a"), ("Error", "no Nats-Msg-Id")] {
        let mut headers = HeaderMap::new();
        headers.append(name, "first");
        headers.append(name, value);
        let error = resumed().headers(headers.clone()).await.unwrap_err();
        assert!(error.in_doubt() && error.stop_reason() == StopReason::DedupWindow);
        assert!(error.to_string().contains(NAME), "{error}");
        println!("logged: {error}");
        js.publish("HIDDEN.a", "".into())
            .headers(headers)
            .await
            .unwrap();
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_copy_that_has_waited_for_the_client_is_not_sent_too_late() {
    const LEFT: Duration = Duration::from_millis(500);
    let (_, context) = connect().await;
    let mut stream = stream(&context, "WAITING").await;
    let config = kv::Config {
        max_age: HOUR,
        ..bucket("waiting")
    };
    let store = context.create_key_value(config).await.unwrap();
    let narrow = jetstream::ContextBuilder::new().timeout(HOUR);
    let narrow = narrow.max_ack_inflight(1).build(context.client());
    let js = JetStream::new(narrow.clone()).timeout(HOUR);
    let js = js.dedup_window(HOUR);
    let kv = js.get_key_value("waiting").await.unwrap();
    let only_permit = narrow.publish("WAITING.a", "".into()).await.unwrap();
    let (mut message, mut key) = (resume("one", None), resume("one", Some(0)));
    message.first_sent -= HOUR / 2 - LEFT;
    key.first_sent = message.first_sent;
    let is_late = async || key.first_sent.elapsed().unwrap() > HOUR / 2 + LEFT / 10;
    let (published, created, _) = tokio::join!(
        js.publish("WAITING.a", "".into()).resume(message),
        kv.create("k", "".into()).resume(key.clone()),
        async {
            until("half of the window has passed", is_late).await;
            only_permit.await.unwrap()
        }
    );
    for error in [published.err(), created.err()] {
        assert_eq!(error.unwrap().stop_reason(), StopReason::DedupWindow);
    }
    assert_eq!(stream.info().await.unwrap().state.messages, 1);
    assert_eq!(store.get("k").await.unwrap(), None);
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_closed_client_fails_at_once() {
    let drained = async_nats::connect(crate::address(NATS)).await.unwrap();
    drained.drain().await.unwrap();
    let proxy = Proxy::start(NATS);
    let options = async_nats::ConnectOptions::new().max_reconnects(1);
    let exhausted = options.connect(&proxy.address).await.unwrap();
    proxy.reject(true);
    for client in [drained, exhausted] {
        until("it is closed", async || client.flush().await.is_err()).await;
        let js = JetStream::new(jetstream::new(client));
        let error = js.publish("a", "".into()).await.unwrap_err();
        assert!(!error.in_doubt() && error.attempts() == 1, "{error:?}");
        assert_eq!(from_error(&error).verdict().kind(), Kind::CLOSED);
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn only_a_conflict_that_has_failed_has_the_error_of_the_client() {
    let (_, context) = connect().await;
    let kv = key_value(&context, bucket("conflicts")).await;
    let revision = kv.create("k", "".into()).await.unwrap();
    let exists = kv.create("k", "".into()).await.unwrap_err();
    let kind = exists.failed_with().map(CreateError::kind);
    assert!(exists.is_conflict() && kind == Some(CreateErrorKind::AlreadyExists));
    kv.update("k", "".into(), revision).await.unwrap();
    let stale = kv.delete("k", revision).await.unwrap_err();
    let kind = stale.failed_with().map(UpdateError::kind);
    assert!(stale.is_conflict() && kind == Some(UpdateErrorKind::WrongLastRevision));
    assert!(stale.resume().is_none());

    let create = |_| async { anyhow::Ok(kv.create("k", "".into()).await?) };
    let enclosing = Retry::new(HOUR, Operation::SINGLE_WRITE).call(create).await;
    assert!(!enclosing.unwrap_err().in_doubt());

    kv.store().put("k", "".into()).await.unwrap();
    let update = kv.update("k", "".into(), revision);
    let hidden = update.resume(resume("one", Some(revision))).await;
    let hidden = hidden.unwrap_err();
    assert!(hidden.in_doubt() && !hidden.is_conflict());
    assert!(hidden.status().verdict().in_doubt());
    assert!(hidden.failed_with::<UpdateError>().is_none());

    let create = |id| kv.create("job", "".into()).resume(resume(id, Some(0)));
    create("job-12").await.unwrap();
    assert!(create("job-1").await.is_err());
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_key_with_a_ttl_is_resent_only_during_half_of_it() {
    let (_, context) = connect().await;
    let config = kv::Config {
        limit_markers: Some(HOUR),
        ..bucket("ttl")
    };
    let kv = key_value(&context, config).await;
    let mut late = resume("one", Some(0));
    late.first_sent -= HOUR / 2;
    let error = kv.create_with_ttl("k", "".into(), HOUR).resume(late).await;
    assert_eq!(error.unwrap_err().stop_reason(), StopReason::DedupWindow);
    let revision = kv.create_with_ttl("k", "".into(), HOUR).await.unwrap();
    let stored = kv.store().stream.get_raw_message(revision).await.unwrap();
    assert_eq!(stored.headers.get("Nats-TTL").unwrap().as_str(), "3600");
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_write_goes_through_the_domain_and_to_the_origin_of_a_mirror() {
    let (proxy, context) = connect().await;
    let domain = jetstream::with_domain(context.client(), "hub");
    let origin = key_value(&domain, bucket("origin")).await;
    let config = kv::Config {
        mirror: Some(stream::Source {
            name: "origin".into(),
            external: Some(stream::External {
                api_prefix: "$JS.hub.API".into(),
                delivery_prefix: None,
            }),
            ..Default::default()
        }),
        ..bucket("mirror")
    };
    let mirror = key_value(&context, config).await;
    proxy.record();
    let revision = origin.create("k", "".into()).await.unwrap();
    mirror.update("k", "new".into(), revision).await.unwrap();
    assert_eq!(proxy.count("HPUB $JS.hub.API.$KV.origin.k "), 2);
    assert_eq!(origin.store().get("k").await.unwrap().unwrap(), "new");

    // A mirror does not show the TTL of its origin.
    let create = mirror
        .create("other", "".into())
        .resume(resume("one", Some(0)));
    let error = create.await.unwrap_err();
    assert_eq!(error.stop_reason(), StopReason::DedupWindow);
}
