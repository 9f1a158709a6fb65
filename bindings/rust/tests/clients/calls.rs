//! Tests what the fault matrix does not about the ready-made calls.

use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime};

use async_nats::jetstream::stream::Config;
use derrno::retry::StopReason;
use derrno::{Kind, ToStatus};
use derrno_clients::{Error, JetStream, Resume, RetryError, ZooKeeper};
use zookeeper_client::{Acls, Client, CreateMode, LockPrefix};

use crate::proxy::{ACK, Fault, ZOOKEEPER};

const WINDOW: Duration = Duration::from_hours(1);
const MAX_REQUEST_SIZE: usize = 0xf_ffff;

async fn zookeeper(root: &str) -> ZooKeeper {
    let connector = || Client::connector().with_session_timeout(Duration::from_secs(30));
    let address = crate::address(ZOOKEEPER);
    let zk = ZooKeeper::connect(connector(), &address).await.unwrap();
    zk.create_once(root, b"").await.unwrap();
    ZooKeeper::connect(connector(), &(address + root))
        .await
        .unwrap()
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

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn bad_input_fails_before_anything_is_sent() {
    let (_, context) = crate::nats::connect().await;
    let js = JetStream::new(context);
    let zk = zookeeper("/bad-input").await.max_request_size(1_000);
    let client = zk.client().await.unwrap();
    let prefix = LockPrefix::new_curator("/locks", "l").unwrap();
    zk.create_once("/locks", b"").await.unwrap();
    let lock = client.lock(prefix, b"", Acls::anyone_all()).await.unwrap();
    let is_refused = |error: &RetryError<Error>| {
        let kind = error.last_error().unwrap().verdict().kind();
        !error.in_doubt() && error.attempts <= 1 && kind == Kind::INVALID_ARGUMENT
    };
    for case in crate::cases("bad-input.csv") {
        let (value, large) = (percent_decode(&case[2]), [0; 1_000]);
        let was_refused = match (&*case[0], &*case[1], &*value) {
            (_, _, "<wrong_type>") => continue, // it does not compile
            ("create" | "create_sequential_once" | "claim", ..) => continue, // not in Rust
            ("publish", "id", id) => is_refused(&js.publish("a", "").id(id).await.unwrap_err()),
            ("publish", "subject", subject) => {
                is_refused(&js.publish(subject, "").await.unwrap_err())
            }
            ("create_once", "path", path) => {
                is_refused(&zk.create_once(path, b"").await.unwrap_err())
            }
            ("create_once", "data", "<over_limit>") => {
                is_refused(&zk.create_once("/a", &large).await.unwrap_err())
            }
            ("set_locked", "path", path) => {
                is_refused(&zk.set_locked(&lock, path, b"").await.unwrap_err())
            }
            ("set_locked", "data", "<over_limit>") => {
                is_refused(&zk.set_locked(&lock, "/locks", &large).await.unwrap_err())
            }
            _ => panic!("unknown case {case:?}"),
        };
        assert!(was_refused, "{case:?}");
    }
    assert!(
        zk.resumed()
            .create_once("", b"")
            .await
            .unwrap_err()
            .in_doubt()
    );
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn an_ephemeral_node_is_not_taken_for_the_persistent_one() {
    let zk = zookeeper("/ephemeral").await;
    let client = zk.client().await.unwrap();
    let ephemeral = CreateMode::Ephemeral.with_acls(Acls::anyone_all());
    client.create("/a", b"same", &ephemeral).await.unwrap();
    assert!(!zk.create_once("/a", b"same").await.unwrap_err().in_doubt());

    // No change can make the node persistent, so a change hides nothing.
    client.set_data("/a", b"same", None).await.unwrap();
    let error = zk.resumed().create_once("/a", b"same").await.unwrap_err();
    assert!(!error.in_doubt(), "{error}");
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn the_size_limit_is_exactly_that_of_the_server() {
    let zk = zookeeper("/size").await;
    let client = zk.client().await.unwrap();
    zk.create_once("/locks", b"").await.unwrap();
    let prefix = LockPrefix::new_curator("/locks", "l").unwrap();
    let lock = client.lock(prefix, b"", Acls::anyone_all()).await.unwrap();
    let unlimited = zk
        .clone()
        .max_request_size(usize::MAX)
        .timeout(Duration::ZERO);
    let data = vec![0; MAX_REQUEST_SIZE];
    for is_locked in [false, true] {
        let write = async |zk: &ZooKeeper, path, size: usize| match is_locked {
            false => zk.create_once(path, &data[..size]).await,
            true => zk.set_locked(&lock, "/a", &data[..size]).await,
        };
        let mut size = MAX_REQUEST_SIZE;
        while let Err(error) = write(&zk, "/a", size).await {
            assert_eq!(error.attempts, 0, "{size}: {error}");
            size -= 1;
        }
        // The server drops the connection if there is one more byte.
        assert!(
            write(&unlimited, "/b", size + 1)
                .await
                .unwrap_err()
                .in_doubt()
        );
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_publish_in_doubt_is_resumed_only_within_half_of_the_window() {
    let (proxy, mut context) = crate::nats::connect().await;
    let config = Config {
        duplicate_window: WINDOW,
        .."RESUMED".into()
    };
    let mut stream = context.create_stream(config).await.unwrap();
    let patient = JetStream::new(context.clone());
    context.set_timeout(Duration::from_secs(3));

    proxy.inject(Fault::LoseResponse, ACK, 1);
    let once = JetStream::new(context.clone()).timeout(Duration::ZERO);
    let error = once.publish("RESUMED", "first").await.unwrap_err();
    assert_eq!(
        (error.stop_reason, error.attempts),
        (StopReason::Deadline, 1)
    );
    let resume = error.resume().expect("it is in doubt");
    for first_sent in [resume.first_sent - WINDOW / 2, SystemTime::now() + WINDOW] {
        let late = Resume {
            first_sent,
            ..resume.clone()
        };
        let error = patient
            .publish("RESUMED", "first")
            .resume(late.clone())
            .await
            .unwrap_err();
        assert_eq!(
            (error.stop_reason, error.attempts),
            (StopReason::DedupWindow, 0)
        );
        assert_eq!(error.resume(), Some(late));
    }
    let ack = patient
        .publish("RESUMED", "first")
        .resume(resume)
        .await
        .unwrap();
    assert!(ack.duplicate);

    let retries = Arc::new(Mutex::new(Vec::new()));
    let seen = Arc::clone(&retries);
    let js = JetStream::new(context).timeout(WINDOW);
    let js = js.on_retry(move |attempts, _| seen.lock().unwrap().push(attempts));
    proxy.inject(Fault::LoseResponse, ACK, 2);
    js.publish("RESUMED", "second").await.unwrap();
    assert_eq!(retries.lock().unwrap()[..2], [1, 2]);
    assert_eq!(stream.info().await.unwrap().state.messages, 2);
}
