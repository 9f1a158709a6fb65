//! Stores an order in JetStream exactly once. Usage: `orders ADDRESS ORDER_NUMBER`

use std::process::ExitCode;
use std::time::Duration;

use async_nats::header::NATS_MESSAGE_ID;
use async_nats::jetstream::{self, Context, message::PublishMessage, stream::Stream};
use derrno::{Operation, retry::Retry};
use derrno_clients::from_error;
use tokio::time::sleep;

#[tokio::main]
async fn main() -> Result<ExitCode, async_nats::Error> {
    let arguments: Vec<String> = std::env::args().collect();
    let [_, address, number] = &arguments[..] else {
        return Err("usage: orders ADDRESS ORDER_NUMBER".into());
    };
    let id = format!("order-{}", number.parse::<u64>()?);

    let client = retry(Operation::READ.new_session())
        .classify_with(from_error)
        .run_async(sleep, |_| async_nats::connect(address))
        .await?;
    let js = jetstream::new(client);
    let stream = retry(Operation::IDEMPOTENT)
        .classify_with(from_error)
        .run_async(sleep, |_| js.get_or_create_stream("ORDERS"))
        .await?;
    Ok(store(&js, &stream, &id).await)
}

fn retry(operation: Operation) -> Retry<'static> {
    Retry::new(Duration::from_secs(30), operation)
}

async fn store(js: &Context, stream: &Stream, id: &str) -> ExitCode {
    const IN_DOUBT: u8 = 2;
    let publish = |_| async {
        let message = PublishMessage::build().message_id(id);
        let sent = js.send_publish("ORDERS", message.payload("3 apples".into()));
        sent.await?.await // the second `await` waits for the acknowledgment
    };
    let unique = retry(Operation::UNIQUE).classify_with(from_error);
    match unique.run_async(sleep, publish).await {
        Ok(ack) if !ack.duplicate || is_stored(stream, ack.sequence, id).await => {
            println!("{id} is stored as message {}", ack.sequence);
            ExitCode::SUCCESS
        }
        Ok(_) => {
            eprintln!("{id}: in doubt: the server knows the ID, but did not return the message");
            IN_DOUBT.into()
        }
        Err(error) => {
            eprintln!("{id}: {error}");
            if error.in_doubt() {
                IN_DOUBT.into()
            } else {
                ExitCode::FAILURE
            }
        }
    }
}

/// An older server can remember the ID of a message that it did not store, so read it back.
async fn is_stored(stream: &Stream, sequence: u64, id: &str) -> bool {
    let message = retry(Operation::READ)
        .classify_with(from_error)
        .run_async(sleep, |_| stream.get_raw_message(sequence))
        .await;
    let headers = message.map(|message| message.headers).unwrap_or_default();
    headers.get(NATS_MESSAGE_ID).map(|value| value.as_str()) == Some(id)
}
