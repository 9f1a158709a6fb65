//! A write without a key, which stops in doubt instead of storing a second copy.

use std::time::Duration;

use async_nats::jetstream::Context;
use derrno::retry::{Operation, Retry, RetryError};
use derrno_clients::Error;
use tokio::time::{sleep, timeout};

pub async fn append(js: &Context, subject: &str) -> Result<u64, RetryError<Error>> {
    Retry::new(Duration::from_secs(120), Operation::WRITE)
        .run_async(sleep, |attempt| async move {
            let ack = js.publish(subject.to_owned(), "3 apples".into()).await?;
            Ok(timeout(attempt.remaining, ack).await??.sequence)
        })
        .await
}
