//! A counter in a key-value store. Create its key with the value `{"count": 0}`.

use std::time::Duration;

use anyhow::{Context, Result};
use async_nats::jetstream::kv::Store;
use derrno_clients::{Operation, Retry, RetryExt};

/// Adds 1 to a counter once. Each worker makes one call at a time, with a new token.
/// After an error, call it again with the same token.
pub async fn increment(kv: &Store, key: &str, worker: &str, token: &str) -> Result<()> {
    let retry = Retry::new(Duration::from_secs(120), Operation::IDEMPOTENT.rereads());
    Ok(retry
        .call(|_| try_increment(kv, key, worker, token))
        .await?)
}

async fn try_increment(kv: &Store, key: &str, worker: &str, token: &str) -> Result<()> {
    let entry = kv.entry(key).await?.context("the counter is missing")?;
    let mut counter: serde_json::Value = serde_json::from_slice(&entry.value)?;
    if counter["tokens"][worker] != token {
        let count = counter["count"].as_u64().context("the count is missing")?;
        counter["count"] = (count + 1).into();
        counter["tokens"][worker] = token.into();
        let value = counter.to_string().into();
        kv.update(key, value, entry.revision).await?;
    }
    Ok(())
}
