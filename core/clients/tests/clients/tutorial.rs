//! Runs the program in docs/RUST.md while messages are lost, and reads the stream back.

use std::process::Command;

use async_nats::header::NATS_MESSAGE_ID;

use crate::proxy::{ACK, ALWAYS, Fault, NATS, Proxy};

const DONE: i32 = 0;
const IN_DOUBT: i32 = 2;

/// Returns the program's exit code.
async fn order(number: u32, fault: Fault, marker: &'static str, count: usize) -> i32 {
    let proxy = Proxy::start(NATS).await;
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
    let outcomes = tokio::join!(
        order(1, Fault::Close, "", 0),
        order(2, Fault::LoseResponse, ACK, 2),
        order(3, Fault::LoseRequest, "order-3", 1),
        order(4, Fault::Reset, ACK, 1),
        order(5, Fault::LoseResponse, ACK, ALWAYS),
    );
    assert_eq!(outcomes, (DONE, DONE, DONE, DONE, IN_DOUBT));
    assert_eq!(order(5, Fault::Close, "", 0).await, DONE);

    let (_, js) = crate::nats::connect().await;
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
