//! Stores an order in JetStream exactly once. Usage: `orders ADDRESS ORDER_NUMBER`

use std::time::Duration;

use async_nats::jetstream::{self, Context, context::PublishError, message::PublishMessage};
use derrno::retry::{Retry, RetryError};
use derrno::{Facts, Operation};

/// Stores a message once, and returns its sequence number. The ID can be a UUID.
pub async fn publish(
    js: &Context,
    subject: &str,
    message: PublishMessage,
    id: u128,
    duplicate_window: Duration,
    facts: Facts,
) -> Result<u64, RetryError<PublishError>> {
    let message = message.message_id(id.to_string());
    Retry::new(duplicate_window / 2, Operation::UNIQUE)
        .dedup_window(duplicate_window)
        .facts(facts)
        .classify_with(derrno_clients::from_error)
        .run_async(tokio::time::sleep, |_| async {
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
