//! Exactly-once writes to Fluss. docs/systems/fluss.md explains them.

use std::time::Duration;

use derrno::codes::fluss::TABLE_NOT_EXIST;
use derrno::{Advice, ToStatus, retry::Failure};
use derrno_clients::{Error, Operation, Retry, RetryError, RetryExt};
use fluss::{client::FlussConnection, metadata::TablePath, row::GenericRow};

const TIMEOUT: Duration = Duration::from_secs(120);
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(5); // fluss-rs itself waits forever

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
    retry.call(|_| async { send().await.map_err(advise) }).await
}

/// Retries a table that the client has forgotten, which it reports as missing.
pub fn advise(error: fluss::error::Error) -> Error {
    let error = Error::from(error);
    match error.code() {
        TABLE_NOT_EXIST => Error::new(Failure::new(&error).with_advice(Advice::REFRESH), error),
        _ => error,
    }
}
