//! Runs the parts of docs/RUST.md that the fault matrix does not.

use std::process::Command;
use std::time::Duration;

use async_nats::jetstream::stream::Config;

use crate::counter::increment;
use crate::nats::{bucket, connect};
use crate::proxy::{ACK, Fault, NATS};

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
async fn a_repeated_order_is_stored_once() {
    let (_, js) = connect().await;
    let config = Config {
        duplicate_window: Duration::from_hours(1), // a slow machine could outlast the default
        .."ORDERS".into()
    };
    js.create_stream(config).await.unwrap();
    let tests = std::env::current_exe().unwrap();
    for number in ["1", "1", "2"] {
        let mut program = Command::new(tests.with_file_name("../examples/orders"));
        let output = program
            .arg(crate::address(NATS))
            .arg(number)
            .output()
            .unwrap();
        let expected = format!("order {number} is stored as message {number}\n");
        assert_eq!(output.stdout, expected.as_bytes(), "{output:?}");
    }
}

#[tokio::test]
#[ignore = "needs a server; run `cargo test --test live rust_clients::` in the repository root"]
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
