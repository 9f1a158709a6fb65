//! Runs the code in docs/RUST.md while messages are lost, and reads back what it stored.

use std::process::Command;
use std::time::Duration;

use async_nats::header::NATS_MESSAGE_ID;

use crate::counter::increment;
use crate::nats::{bucket, connect};
use crate::proxy::{ACK, ALWAYS, Fault, NATS, Proxy};

const DONE: i32 = 0;
const IN_DOUBT: i32 = 2;

/// Returns the program's exit code.
async fn order(number: u32, fault: Fault, marker: &'static str, count: usize) -> i32 {
    let proxy = Proxy::start(NATS);
    proxy.inject(fault, marker, count);
    let tests = std::env::current_exe().unwrap();
    let mut program = Command::new(tests.with_file_name("../examples/orders"));
    program.arg(&proxy.address).arg(number.to_string());
    let status = tokio::task::spawn_blocking(move || program.status().unwrap()).await;
    assert!(count == ALWAYS || proxy.remaining_faults() == 0);
    status.unwrap().code().unwrap()
}

#[tokio::test]
#[ignore = "needs a server"]
async fn each_order_is_stored_once() {
    assert_eq!(order(1, Fault::Close, "", 0).await, DONE);
    // On a slow machine, the test could outlast the default window.
    let (_, js) = connect().await;
    let stream = js.get_stream("ORDERS").await.unwrap();
    let mut config = stream.cached_info().config.clone();
    config.duplicate_window = Duration::from_hours(1);
    js.update_stream(config).await.unwrap();

    let outcomes = tokio::join!(
        order(1, Fault::Close, "INFO ", 1), // the first connection fails
        order(2, Fault::LoseResponse, ACK, 2),
        order(3, Fault::LoseRequest, "order-3", 1),
        order(4, Fault::Reset, ACK, 1),
        order(5, Fault::LoseResponse, ACK, ALWAYS),
    );
    assert_eq!(outcomes, (DONE, DONE, DONE, DONE, IN_DOUBT));
    assert_eq!(order(5, Fault::Close, "", 0).await, DONE);

    let stream = js.get_stream("ORDERS").await.unwrap();
    let mut stored = Vec::new();
    for sequence in 1..=stream.cached_info().state.last_sequence {
        let message = stream.get_raw_message(sequence).await.unwrap();
        stored.push(message.headers.get(NATS_MESSAGE_ID).unwrap().to_string());
    }
    stored.sort();
    assert_eq!(
        stored,
        [1, 2, 3, 4, 5].map(|number| format!("order-{number}"))
    );

    // The server now reports a duplicate of a message that it does not have.
    stream.delete_message(1).await.unwrap();
    assert_eq!(order(1, Fault::Close, "", 0).await, IN_DOUBT);
}

#[tokio::test]
#[ignore = "needs a server"]
async fn each_increment_is_counted_once() {
    const WORKERS: usize = 8;
    const TOKENS: [&str; 3] = ["a", "b", "c"];
    let (proxy, js) = connect().await;
    let kv = js.create_key_value(bucket("counter")).await.unwrap();
    kv.put("n", r#"{"count": 0}"#.into()).await.unwrap();
    proxy.inject(Fault::LoseResponse, ACK, 2);
    let mut workers = tokio::task::JoinSet::new();
    for worker in 0..WORKERS {
        let (kv, worker) = (kv.clone(), worker.to_string());
        workers.spawn(async move {
            for token in TOKENS {
                increment(&kv, "n", &worker, token).await.unwrap();
            }
        });
    }
    workers.join_all().await;
    assert_eq!(proxy.remaining_faults(), 0);
    let value = kv.get("n").await.unwrap().unwrap();
    let counter: serde_json::Value = serde_json::from_slice(&value).unwrap();
    assert_eq!(counter["count"], WORKERS * TOKENS.len());
}
