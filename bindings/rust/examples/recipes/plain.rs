//! A write without a key, which stops in doubt instead of storing a second copy.

use std::time::Duration;

use async_nats::jetstream::Context;
use derrno_clients::{Error, Operation, Retry, RetryError, RetryExt};

pub async fn append(
    js: &Context,
    subject: &str,
    timeout: Duration,
) -> Result<u64, RetryError<Error>> {
    let send = |_| async {
        let ack = js.publish(subject.to_owned(), "3 apples".into()).await?;
        anyhow::Ok(ack.await?.sequence)
    };
    Retry::new(timeout, Operation::SINGLE_WRITE)
        .call(send)
        .await
}
