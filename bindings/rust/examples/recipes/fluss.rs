//! Exactly-once writes to Fluss. docs/systems/fluss.md explains them.

use std::time::Duration;

use derrno_clients::{Error, Operation, Retry, RetryError, RetryExt};
use fluss::{client::FlussConnection, config::Config, metadata::TablePath, row::GenericRow};

const TIMEOUT: Duration = Duration::from_secs(120);
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(5); // fluss-rs itself waits forever
const BUFFER_TIMEOUT_MS: u64 = 100; // a full buffer blocks the thread, which no timer interrupts

/// Returns the settings that [`write`] requires of its connection.
pub fn config(bootstrap_servers: &str) -> Config {
    Config {
        bootstrap_servers: bootstrap_servers.into(),
        writer_buffer_wait_timeout_ms: BUFFER_TIMEOUT_MS,
        ..Config::default()
    }
}

/// Writes a row to a table whose merge engine is `first_row` or `versioned`.
pub async fn write(
    connection: &FlussConnection,
    path: &TablePath,
    row: &GenericRow<'_>,
    is_resumed: bool,
) -> Result<(), RetryError<Error>> {
    let send = || async {
        let table = connection.get_table(path).await?; // reloads the leaders after an outage
        table.new_upsert()?.create_writer()?.upsert(row)?.await
    };
    let retry = Retry::new(TIMEOUT, Operation::IDEMPOTENT).attempt_timeout(ATTEMPT_TIMEOUT);
    let retry = if is_resumed { retry.resumed() } else { retry };
    retry.call(|_| send()).await
}
