//! Classifies the errors of client libraries, and writes through them exactly once. For a tutorial,
//! see `docs/RUST.md` in the repository.
//!
//! There are three levels. [`from_error`] and [`may_retry`] classify an error. `JetStream`,
//! `KeyValue` and `ZooKeeper` have ready-made calls, which all return a `CallError`.
//! `RetryExt::call` runs the retry loop around any other call.
//!
//! ```
//! use derrno_clients::{Operation, from_error, may_retry};
//!
//! let error = zookeeper_client::Error::ConnectionLoss;
//! assert!(from_error(&error).verdict().in_doubt());
//! assert!(may_retry(&error, Operation::READ) && !may_retry(&error, Operation::SINGLE_WRITE));
//! ```
//!
//! Each client has a feature named after its crate, which enables only its own system's tables.
//!
//! | feature | version | the code is taken from |
//! | --- | --- | --- |
//! | `async-nats` | 0.53 | JetStream's error code and description, or else the error's kind |
//! | `fluss-rs` | 1 | the server's error code; 1 if the RPC failed, and otherwise -2 with a variant selected by the error text |
//! | `zookeeper-client` | 0.11.2 | the error's variant |
//! | `tokio` (default) | 1 | the error of `tokio::time::timeout`, which is `errno::CALLER_TIMEOUT`; the loop and the calls need this feature |
//! | `anyhow` (default) | 1 | the first error in the chain that is recognized |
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
#[cfg(all(
    feature = "tokio",
    any(feature = "async-nats", feature = "zookeeper-client")
))]
mod calls;
mod error;
#[cfg(feature = "fluss-rs")]
mod fluss;
#[cfg(feature = "async-nats")]
mod nats;
#[cfg(feature = "tokio")]
mod retry;
#[cfg(test)]
mod upstream;
#[cfg(feature = "zookeeper-client")]
mod zookeeper;

use derrno::{Domain, Doubt, Status};

#[cfg(all(
    feature = "tokio",
    any(feature = "async-nats", feature = "zookeeper-client")
))]
pub use calls::error::CallError;
#[cfg(all(feature = "tokio", feature = "async-nats"))]
pub use calls::{
    bucket::{KeyValue, KeyWrite},
    jetstream::{JetStream, Publish},
    resume::Resume,
};
#[cfg(all(feature = "tokio", feature = "zookeeper-client"))]
pub use calls::{
    receipts::LockLost,
    zookeeper::{MultiWriter, ZooKeeper, ZooKeeperLock},
};
pub use derrno::retry::{Retry, RetryError, Verification};
pub use derrno::{Facts, Operation};
use error::Class;
pub use error::Error;
#[cfg(feature = "tokio")]
pub use retry::RetryExt;

const UNKNOWN: Status = Status::new(Domain::NONE, 0);

/// The error types of the enabled clients. This trait is sealed.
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
    note = "for any other error, use `anyhow::Error`, or `derrno_clients::Error::new`"
)]
pub trait ClientError: sealed::Sealed {
    /// Returns the status that the error carries. Callers should use [`from_error`], which also
    /// handles an error that carries a success code.
    #[doc(hidden)]
    fn to_status(&self) -> Status;
}

mod sealed {
    pub trait Sealed {}

    pub trait Classify {
        fn classify(&self) -> derrno::Status;
    }
}

/// The errors that [`from_error`] accepts: a [`ClientError`], an [`Error`], an `io::Error`, an
/// `anyhow::Error` or a `dyn Error`, boxed or not. This trait is sealed.
pub trait AnyError: sealed::Classify {}

impl<E: sealed::Classify + ?Sized> AnyError for E {}

impl<E: ClientError> sealed::Classify for E {
    fn classify(&self) -> Status {
        never_ok(self.to_status())
    }
}

/// Implements [`AnyError`] for types that hide the client's error.
macro_rules! erased {
    ($($(#[$cfg:meta])* $type:ty => |$error:ident| $erased:expr;)*) => {$(
        $(#[$cfg])*
        impl sealed::Classify for $type {
            fn classify(&self) -> Status {
                let $error = self;
                erased_status($erased)
            }
        }
    )*};
}

erased! {
    dyn std::error::Error => |error| error;
    dyn std::error::Error + Send + Sync => |error| error;
    Box<dyn std::error::Error> => |error| &**error;
    Box<dyn std::error::Error + Send + Sync> => |error| &**error;
    std::io::Error => |error| error;
    Error => |error| error;
    #[cfg(feature = "anyhow")]
    anyhow::Error => |error| &**error;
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
pub fn may_retry<E: AnyError + ?Sized>(error: &E, operation: Operation) -> bool {
    from_error(error).verdict().may_retry(operation)
}

/// Returns the status of an error.
///
/// If the error's type is erased or wrapped, the status is that of the first [`ClientError`],
/// [`Error`], [`Status`] or `io::Error` among it and its [sources](std::error::Error::source).
///
/// ```
/// let error = anyhow::Error::new(zookeeper_client::Error::NoNode).context("no configuration");
/// assert_eq!(derrno_clients::from_error(&error).verdict().kind(), derrno::Kind::NOT_FOUND);
/// ```
///
/// An unknown error, an error that carries a success code, and a [`RetryError`] that is in doubt
/// map to a code in domain 0. Such a code is unlisted, is in doubt, and is never retried.
///
/// Rust cannot find your own `ToStatus` types in the chain, or a client's error behind thiserror's
/// `#[error(transparent)]`. Convert those to an [`Error`] before you wrap them. That conversion
/// also lets the compiler check the client's version.
pub fn from_error<E: AnyError + ?Sized>(error: &E) -> Status {
    error.classify()
}

/// Returns a status that has all the doubt of `error`.
fn erased_status(error: &(dyn std::error::Error + 'static)) -> Status {
    let Some(Class {
        status, verdict, ..
    }) = find(error)
    else {
        return UNKNOWN;
    };
    let with_copy = status.with_facts(Facts::RESENT); // as for an `io::Error`
    let has_doubt = |status: &Status| status.verdict().doubt().contains(verdict.doubt());
    never_ok(
        [status, with_copy]
            .into_iter()
            .find(has_doubt)
            .unwrap_or(UNKNOWN),
    )
}

fn never_ok(status: Status) -> Status {
    if status.is_ok() {
        Status::new(Domain::NONE, status.native())
    } else {
        status
    }
}

fn find(error: &(dyn std::error::Error + 'static)) -> Option<Class> {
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
        #[cfg(all(
            feature = "tokio",
            any(feature = "async-nats", feature = "zookeeper-client")
        ))]
        |error| error.downcast_ref().map(CallError::to_status),
        #[cfg(all(feature = "tokio", feature = "zookeeper-client"))]
        |error| error.downcast_ref().map(LockLost::to_status),
        |error| error.downcast_ref().copied(),
        |error| error.is::<Doubt>().then_some(UNKNOWN), // a retry loop ended in doubt
    ];
    if let Some(status) = RECOGNIZERS.iter().find_map(|recognize| recognize(error)) {
        return Some(Class::of(&never_ok(status)));
    }
    if let Some(classified) = error.downcast_ref::<error::Classified>() {
        return Some(classified.class);
    }
    if let Some(error) = error.downcast_ref::<std::io::Error>() {
        // The `source` of an I/O error skips the error that it wraps.
        let wrapped = error.get_ref().and_then(|inner| find(inner));
        return wrapped.or(Some(Class::of(error)).filter(|class| class.status != UNKNOWN));
    }
    let source = error.source()?;
    #[cfg(feature = "async-nats")]
    if !source.is::<error::Classified>() && nats::hides_earlier_write(error) {
        return Some(Class::of(&nats::after_write(find(source)?.status)));
    }
    find(source)
}
