//! Maps client library errors to statuses, and decides whether to retry. For a tutorial, see
//! `docs/RUST.md` in the repository.
//!
//! ```
//! use derrno::Operation;
//! use derrno_clients::{from_error, may_retry};
//!
//! let error = zookeeper_client::Error::ConnectionLoss;
//! assert!(from_error(&error).verdict().in_doubt());
//! assert!(may_retry(&error, Operation::READ) && !may_retry(&error, Operation::WRITE));
//! ```
//!
//! Each client has a feature named after its crate, which enables only its own system's tables.
//!
//! | feature | version | the code is taken from |
//! | --- | --- | --- |
//! | `async-nats` | 0.53 | JetStream's error code and description, or else the error's kind |
//! | `fluss-rs` | 1 | the server's error code; 1 if the RPC failed, and otherwise -2 with a variant selected by the error text |
//! | `zookeeper-client` | 0.11 | the error's variant |
//! | `tokio` (default) | 1 | the error of `tokio::time::timeout`, which is `errno::CALLER_TIMEOUT` |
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
mod error;
#[cfg(feature = "fluss-rs")]
mod fluss;
#[cfg(feature = "async-nats")]
mod nats;
#[cfg(test)]
mod upstream;
#[cfg(feature = "zookeeper-client")]
mod zookeeper;

use derrno::retry::Failure;
use derrno::{Domain, Doubt, Operation, Status};

pub use error::Error;

const UNKNOWN: Status = Status::new(Domain::NONE, 0);

/// The error types of the enabled clients, which [`from_error`] accepts. This trait is sealed.
///
/// Only the [supported versions](crate) implement it. Cargo can link two versions of a client into
/// one program, but an error of the other version does not compile, like any unsupported type:
///
/// ```compile_fail,E0277
/// derrno_clients::from_error(&std::fmt::Error);
/// ```
#[diagnostic::on_unimplemented(
    message = "derrno-clients does not support the error type `{Self}`",
    note = "enable the client's feature, and check that `cargo tree --duplicates` does not list \
            the client",
    note = "for an `io::Error` or an `anyhow::Error`, use `derrno_clients::Error` or `from_dyn`",
    note = "for an error of your own, use `derrno_clients::Error::new` or `Error::with_status`"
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

#[cfg(feature = "tokio")]
impl sealed::Sealed for tokio::time::error::Elapsed {}

#[cfg(feature = "tokio")]
impl ClientError for tokio::time::error::Elapsed {
    fn to_status(&self) -> Status {
        Status::from_code(derrno::codes::errno::CALLER_TIMEOUT)
    }
}

/// Returns whether the request may be retried, by applying
/// [`Verdict::may_retry`](derrno::Verdict::may_retry) to the error's [status](from_error). Returns
/// `false` for an unknown error.
pub fn may_retry<E: ClientError>(error: &E, operation: Operation) -> bool {
    from_error(error).verdict().may_retry(operation)
}

/// Returns the status of a client's error. For a wrapped error, use [`from_dyn`].
///
/// An unknown error, or an error that carries a success code, maps to a code in domain 0. Such a
/// code is unlisted, is treated as possibly applied, and is never retried.
#[must_use]
pub fn from_error<E: ClientError>(error: &E) -> Status {
    never_ok(error.to_status())
}

/// Returns the status and the verdict of an error whose type is erased or wrapped.
///
/// They come from the first [`ClientError`], [`Error`], [`Status`] or `io::Error` among `error` and
/// its [sources](std::error::Error::source). The result is unknown, and so in doubt, if there is
/// none, or if a `RetryError` that is in doubt comes first.
///
/// ```
/// let error = anyhow::Error::new(zookeeper_client::Error::NoNode).context("no configuration");
/// assert_eq!(derrno_clients::from_dyn(&*error).verdict.kind(), derrno::Kind::NOT_FOUND);
/// ```
///
/// Rust cannot find your own `ToStatus` types in the chain, or a client's error behind thiserror's
/// `#[error(transparent)]`. Convert those to an [`Error`] before you wrap them. That conversion
/// also lets the compiler check the client's version.
#[must_use]
pub fn from_dyn(error: &(dyn std::error::Error + 'static)) -> Failure {
    find(error).unwrap_or(Failure::new(&UNKNOWN))
}

fn never_ok(status: Status) -> Status {
    if status.is_ok() {
        Status::new(Domain::NONE, status.native())
    } else {
        status
    }
}

fn find(error: &(dyn std::error::Error + 'static)) -> Option<Failure> {
    type Recognizer = fn(&(dyn std::error::Error + 'static)) -> Option<Status>;
    const RECOGNIZERS: &[Recognizer] = &[
        #[cfg(feature = "fluss-rs")]
        fluss::recognize,
        #[cfg(feature = "async-nats")]
        nats::recognize,
        #[cfg(feature = "zookeeper-client")]
        zookeeper::recognize,
        #[cfg(feature = "tokio")]
        |error| (error.downcast_ref()).map(tokio::time::error::Elapsed::to_status),
        |error| error.downcast_ref().copied(),
        |error| error.is::<Doubt>().then_some(UNKNOWN), // a retry loop ended in doubt
    ];
    if let Some(status) = RECOGNIZERS.iter().find_map(|recognize| recognize(error)) {
        return Some(Failure::new(&never_ok(status)));
    }
    if let Some(classified) = error.downcast_ref::<error::Classified>() {
        return Some(classified.failure);
    }
    if let Some(error) = error.downcast_ref::<std::io::Error>() {
        // The `source` of an I/O error skips the error that it wraps.
        let wrapped = error.get_ref().and_then(|inner| find(inner));
        return wrapped.or(Some(Failure::new(error)).filter(|failure| failure.status != UNKNOWN));
    }
    let source = error.source()?;
    #[cfg(feature = "async-nats")]
    if !source.is::<error::Classified>() && nats::hides_earlier_write(error) {
        return Some(Failure::new(&nats::after_write(find(source)?.status)));
    }
    find(source)
}
