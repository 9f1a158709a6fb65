//! Stores an order in JetStream exactly once. Usage: `orders ADDRESS ORDER_NUMBER`

use std::time::Duration;

use async_nats::jetstream::{self, Context, message::PublishMessage};
use derrno::retry::{Retry, RetryError};
use derrno::{Facts, Operation, Status, codes::nats};
use derrno_clients::Error;

/// Stores a message once, and returns its sequence number. The ID can be a UUID.
pub async fn publish(
    js: &Context,
    subject: &str,
    message: PublishMessage,
    id: u128,
    duplicate_window: Duration,
    facts: Facts,
) -> Result<u64, RetryError<Error>> {
    let message = message.message_id(id.to_string());
    Retry::new(duplicate_window / 2, Operation::UNIQUE)
        .dedup_window(duplicate_window)
        .facts(facts)
        .run_async(tokio::time::sleep, |_| async {
            // While it reconnects, async-nats would queue the message, even beyond the window.
            if js.client().connection_state() != async_nats::connection::State::Connected {
                let offline = Status::from_code(nats::CONNECTION_DISCONNECTED);
                return Err(Error::new(offline.with_facts(Facts::NOT_SENT)));
            }
            let ack = js.send_publish(subject.to_owned(), message.clone()).await?;
            Ok(ack.await?.sequence)
        })
        .await
}

#[tokio::main]
async fn main() -> Result<(), async_nats::Error> {
    let [_, address, number] = &std::env::args().collect::<Vec<_>>()[..] else {
        return Err("usage: orders ADDRESS ORDER_NUMBER".into());
    };
    let js = jetstream::new(async_nats::connect(address).await?);
    let stream = js.get_or_create_stream("ORDERS").await?;
    let window = stream.cached_info().config.duplicate_window;
    let order = PublishMessage::build().payload("3 apples".into());
    match publish(&js, "ORDERS", order, number.parse()?, window, Facts::NONE).await {
        Ok(sequence) => println!("order {number} is stored as message {sequence}"),
        Err(error) if error.in_doubt() => Err(format!("the order may be stored: {error}"))?,
        Err(error) => Err(format!("this run stored nothing: {error}"))?,
    }
    Ok(())
}
