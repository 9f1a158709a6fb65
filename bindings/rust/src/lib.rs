//! Maps client library errors to statuses, and decides whether to retry.
//!
//! Each client has a feature named after its crate. No features are enabled by default. For a
//! tutorial, see `docs/RUST.md` in the repository.
//!
//! ```
//! use derrno::{Effect, Operation};
//! let db = rusqlite::Connection::open_in_memory().unwrap();
//! db.execute_batch("CREATE TABLE t(v UNIQUE); INSERT INTO t VALUES(1)").unwrap();
//! let error = db.execute("INSERT INTO t VALUES(1)", []).unwrap_err();
//! assert!(!derrno_clients::may_retry(&error, Operation::IDEMPOTENT));
//! let code = derrno_clients::from_error(&error);
//! assert_eq!(code.to_string(), "sqlite:2067 SQLITE_CONSTRAINT_UNIQUE");
//! assert_eq!(code.verdict().effect(), Effect::NOT_APPLIED);
//! ```
//!
//! With `backon`, the retry condition is one line:
//! `publish.retry(backoff).when(|e| may_retry(e, Operation::UNIQUE))`.
//!
//! | feature | version | the code is taken from |
//! | --- | --- | --- |
//! | `async-nats` | 0.53 | JetStream's error code and description, or else the error's kind |
//! | `fluss-rs` | 1 | the server's error code; 1 if the RPC failed, and otherwise -2 with a variant selected by the error text |
//! | `rdkafka` | 0.40 | librdkafka's error code |
//! | `reqwest` | 0.13 | the status reported by `error_for_status`, or else the type of failure and whether the request was sent |
//! | `rusqlite` | 0.37 to 0.44 | the extended code; `from_rusqlite` also detects partial writes left by `OR FAIL` |
//! | `sqlx` | 0.9 | SQLSTATE, or SQLite's extended code |
//! | `tokio-postgres` | 0.7 | SQLSTATE, severity and text; 08006 if the connection broke, 08001 if connecting failed |
//! | `tonic` | 0.14 | the status, refined by its message, and whether connecting failed |
//! | `zookeeper-client` | 0.11 | the error's variant |
//! | always | | `std::io::Error`: the OS error number, or else the error's kind |
//!
//! async-nats needs a cryptography provider: its default `ring` feature, or `aws-lc-rs`.

#![forbid(unsafe_code)]
#![deny(missing_docs)]

#[cfg(any(
    feature = "async-nats",
    feature = "fluss-rs",
    feature = "zookeeper-client"
))]
#[macro_use]
mod mapping;
mod boxed;
#[cfg(feature = "fluss-rs")]
mod fluss;
#[cfg(feature = "async-nats")]
mod nats;
mod others;
#[cfg(test)]
mod upstream;
#[cfg(feature = "zookeeper-client")]
mod zookeeper;

use std::error::Error;

use derrno::retry::Outcome;
use derrno::{Domain, Operation, Status};

pub use boxed::{Boxed, boxed};

const UNKNOWN: Status = Status::new(Domain::NONE, 0);

/// The error types of the enabled clients, which [`from_error`] accepts. This trait is sealed.
///
/// Only the [supported versions](crate) implement it.
/// Cargo can link two versions of a client into one program, but an error of the
/// other version does not compile:
///
/// ```compile_fail,E0277
/// let _ = |error: reqwest_0_12::Error| derrno_clients::from_error(&error);
/// ```
///
/// For an error type of your own that wraps a client's, implement [`derrno::ToStatus`]. The retry
/// loop then accepts it directly:
///
/// ```
/// use derrno_clients::from_error;
///
/// enum AppError {
///     Http(reqwest::Error),
///     Io(std::io::Error),
/// }
///
/// impl derrno::ToStatus for AppError {
///     fn status(&self) -> derrno::Status {
///         match self {
///             AppError::Http(error) => from_error(error),
///             AppError::Io(error) => from_error(error),
///         }
///     }
/// }
/// # let _: Option<reqwest_0_12::Error> = None; // so the example above fails for the right reason
/// ```
#[diagnostic::on_unimplemented(
    message = "derrno-clients does not support the error type `{Self}`",
    note = "enable the client's feature, and check that `cargo tree --duplicates` does not list \
            the client",
    note = "for a boxed error or an `anyhow::Error`, use `derrno_clients::boxed` or `from_dyn`",
    note = "for an error type of your own, implement `derrno::ToStatus`"
)]
pub trait ClientError: sealed::Sealed {
    /// Returns the status that the error carries. Callers should use [`from_error`], which also
    /// handles an error that carries a success code.
    #[doc(hidden)]
    fn to_status(&self) -> Status;
}

mod sealed {
    pub trait Sealed {}
}

/// Returns whether the request may be retried, by applying
/// [`Verdict::may_retry`](derrno::Verdict::may_retry) to the error's [status](from_error). Returns
/// `false` for an unknown error.
pub fn may_retry<E: ClientError>(error: &E, operation: Operation) -> bool {
    from_error(error).verdict().may_retry(operation)
}

/// Returns the status of a client's error. For a boxed error, use [`from_dyn`].
///
/// An unknown error, or an error that carries a success code, maps to a code in domain 0. Such a
/// code is unlisted, is treated as possibly applied, and is never retried.
#[must_use]
pub fn from_error<E: ClientError>(error: &E) -> Status {
    as_failure(error.to_status())
}

/// Like [`from_error`], but for an error whose type is erased, as in `Box<dyn Error>` or
/// `anyhow::Error`. Uses the first error in the [`source`](Error::source) chain that comes from
/// any enabled client, starting with `error` itself. Your own `ToStatus` implementations are
/// not consulted. For the retry loop, use [`boxed()`].
///
/// A `RetryError` that is in doubt maps to an unknown code, whatever its last attempt returned.
/// thiserror's `#[error(transparent)]` removes the client's error from the chain, so implement
/// [`derrno::ToStatus`] for such a type instead.
///
/// `E` is any error type of the client that you called. It does not affect the result. It lets the
/// compiler check that your version of the client is supported.
///
/// ```
/// use async_nats::{RequestError, RequestErrorKind};
/// let boxed: async_nats::Error = RequestError::new(RequestErrorKind::TimedOut).into();
/// assert!(derrno_clients::from_dyn::<RequestError>(&*boxed).is(derrno::codes::nats::TIMEOUT));
/// ```
///
/// ```compile_fail,E0277
/// derrno_clients::from_dyn::<reqwest_0_12::Error>(&std::fmt::Error);
/// ```
#[must_use]
pub fn from_dyn<E: ClientError>(error: &(dyn Error + 'static)) -> Status {
    as_failure(find(error).unwrap_or(UNKNOWN))
}

/// Like [`from_error`], but also detects a constraint error that left changes to earlier rows in
/// place, as `OR FAIL`, `ON CONFLICT FAIL` and `RAISE(FAIL)` do. It also detects that a failed
/// statement was rolled back. Call it before the next statement on `connection`.
///
/// SQLite's change count excludes rows written by triggers, so use [`Operation::SEVERAL_STEPS`] if
/// a trigger writes before such a failure.
///
/// ```
/// let db = rusqlite::Connection::open_in_memory().unwrap();
/// db.execute_batch("CREATE TABLE t(v UNIQUE); INSERT INTO t VALUES(1)").unwrap();
/// let status = |sql| derrno_clients::from_rusqlite(&db, &db.execute(sql, []).unwrap_err());
/// let effect = |sql| status(sql).verdict().effect();
/// # use derrno::Effect;
/// assert_eq!(effect("INSERT OR FAIL INTO t VALUES(2), (1)"), Effect::MAYBE_APPLIED);
/// assert_eq!(effect("INSERT INTO t VALUES(3), (1)"), Effect::NOT_APPLIED);
/// ```
#[cfg(feature = "rusqlite")]
#[must_use]
pub fn from_rusqlite(connection: &::rusqlite::Connection, error: &::rusqlite::Error) -> Status {
    use ::rusqlite::ffi::{
        SQLITE_CONSTRAINT, SQLITE_CONSTRAINT_COMMITHOOK, SQLITE_CONSTRAINT_FOREIGNKEY,
    };
    let code = from_error(error);
    // Foreign key and commit hook failures never leave partial writes. They can occur at COMMIT,
    // when the change count still refers to an earlier statement.
    let can_keep_rows = code.native() & 0xff == SQLITE_CONSTRAINT
        && ![SQLITE_CONSTRAINT_FOREIGNKEY, SQLITE_CONSTRAINT_COMMITHOOK].contains(&code.native());
    if can_keep_rows && connection.changes() != 0 {
        return code.with_facts(derrno::Facts::SEVERAL_STEPS);
    }
    // Outside a transaction, the statement's own transaction was rolled back with it.
    let undone = code.with_context(derrno::codes::sqlite::UNDONE);
    let is_undone =
        connection.is_autocommit() && !connection.is_busy() && undone.row() != code.row();
    if is_undone && code.code().domain() == Domain::SQLITE {
        undone
    } else {
        code
    }
}

fn as_failure(status: Status) -> Status {
    // librdkafka reports events such as _PARTITION_EOF as errors, although they are not failures.
    let is_event = status.code().domain() == Domain::KAFKA && status.native() != 0;
    if status.is_ok() && !is_event {
        Status::new(Domain::NONE, status.native())
    } else {
        status
    }
}

/// Returns the status of the first error in the chain that comes from an enabled client.
fn find(error: &(dyn Error + 'static)) -> Option<Status> {
    let clients = [
        #[cfg(feature = "fluss-rs")]
        fluss::recognize,
        #[cfg(feature = "async-nats")]
        nats::recognize,
        #[cfg(feature = "zookeeper-client")]
        zookeeper::recognize,
        others::recognize,
        loop_in_doubt,
    ];
    std::iter::successors(Some(error), |error| (*error).source())
        .find_map(|error| clients.iter().find_map(|recognize| recognize(error)))
}

/// Stops the search at a `RetryError` that is in doubt, because its source describes only the last
/// attempt. The type is generic, so it cannot be downcast.
fn loop_in_doubt(error: &(dyn Error + 'static)) -> Option<Status> {
    let prefix = format!("{} after ", Outcome::InDoubt);
    error.to_string().starts_with(&prefix).then_some(UNKNOWN)
}
