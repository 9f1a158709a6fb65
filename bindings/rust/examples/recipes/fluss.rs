//! Exactly-once writes to Fluss. docs/systems/fluss.md explains them.

use std::time::Duration;

use derrno::codes::fluss::{LEADER_NOT_AVAILABLE_EXCEPTION, TABLE_NOT_EXIST};
use derrno::retry::{Retry, RetryError};
use derrno::{Facts, Operation, Status, ToStatus};
use derrno_clients::Error;
use fluss::{client::FlussConnection, metadata::TablePath, row::GenericRow};
use tokio::time::{sleep, timeout};

const TIMEOUT: Duration = Duration::from_secs(120);
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(5); // fluss-rs itself waits forever

/// Writes a row to a table whose merge engine is `first_row` or `versioned`.
pub async fn write(
    connection: &FlussConnection,
    path: &TablePath,
    row: &GenericRow<'_>,
    facts: Facts,
) -> Result<(), RetryError<Error>> {
    let send = || async {
        let table = connection.get_table(path).await?; // reloads the leaders after an outage
        table.new_upsert()?.create_writer()?.upsert(row)?.await
    };
    let attempt = |_| async { Ok(timeout(ATTEMPT_TIMEOUT, send()).await??) };
    Retry::new(TIMEOUT, Operation::IDEMPOTENT)
        .facts(facts)
        .classify_with(classify)
        .run_async(sleep, attempt)
        .await
}

/// Retries a table that the client has forgotten, which it reports as missing.
pub fn classify(error: &Error) -> Status {
    match error.code() {
        TABLE_NOT_EXIST => Status::from_code(LEADER_NOT_AVAILABLE_EXCEPTION),
        _ => error.status(),
    }
}
