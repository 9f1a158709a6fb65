//! Maps client library errors to statuses, and decides whether to retry.
//!
//! Each client has a feature named after its crate. No features are enabled by default.
//!
//! ```
//! use derrno::{Effect, Operation};
//! let db = rusqlite::Connection::open_in_memory().unwrap();
//! db.execute_batch("CREATE TABLE t(v UNIQUE); INSERT INTO t VALUES(1)").unwrap();
//! let error = db.execute("INSERT INTO t VALUES(1)", []).unwrap_err();
//! assert!(!derrno_clients::may_retry(&error, Operation::IDEMPOTENT));
//! let code = derrno_clients::from_error(&error);
//! assert_eq!(code.to_string(), "sqlite:2067 SQLITE_CONSTRAINT_UNIQUE");
//! assert_eq!(code.verdict().effect(), Effect::NotApplied);
//! ```
//!
//! With `backon`, the retry condition is one line:
//! `publish.retry(backoff).when(|e| may_retry(e, Operation::UNIQUE))`.
//!
//! | feature | the code is taken from |
//! | --- | --- |
//! | `async-nats` | JetStream's error code and description, or else the error's kind |
//! | `fluss-rs` | the server's error code; 1 if the RPC failed, and otherwise -2 with a variant selected by the error text |
//! | `rdkafka` | librdkafka's error code |
//! | `reqwest` | the status reported by `error_for_status`, or else the type of failure and whether the request was sent |
//! | `rusqlite` | the extended code; `from_rusqlite` also detects partial writes left by `OR FAIL` |
//! | `sqlx` | SQLSTATE, or SQLite's extended code |
//! | `tokio-postgres` | SQLSTATE, severity and text; 08006 if the connection broke, 08001 if connecting failed |
//! | `tonic` | the status, refined by its message, and whether connecting failed |
//! | `zookeeper-client` | the error's variant |
//! | always | `std::io::Error`: the OS error number, or else the error's kind |

use std::error::Error;
use std::io;

use derrno::codes::errno;
#[allow(unused_imports)] // which are used depends on the enabled clients
use derrno::{Code, Domain, Facts, Operation, Status};

/// Returns whether the request may be retried, by applying
/// [`Verdict::may_retry`](derrno::Verdict::may_retry) to the error's [status](from_error). Returns
/// `false` for an unknown error.
pub fn may_retry<E: AsError + ?Sized>(error: &E, operation: Operation) -> bool {
    from_error(error).verdict().may_retry(operation)
}

/// Returns the status of the first recognized error in the [`source`](Error::source) chain,
/// starting with `error` itself.
///
/// An unknown error, or an error that carries a success code, maps to a code in domain 0. Such a
/// code is unlisted, is treated as possibly applied, and is never retried. For a boxed error, write
/// `from_error(&*boxed)`.
#[must_use]
pub fn from_error<E: AsError + ?Sized>(error: &E) -> Status {
    let code = find(error.as_error()).unwrap_or(Status::new(Domain::NONE, 0));
    // librdkafka reports events such as _PARTITION_EOF as errors, although they are not failures.
    let is_event = code.domain() == Domain::KAFKA && code.native() != 0;
    if code.is_ok() && !is_event {
        Status::new(Domain::NONE, code.native())
    } else {
        code
    }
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
/// assert_eq!(effect("INSERT OR FAIL INTO t VALUES(2), (1)"), Effect::MaybeApplied);
/// assert_eq!(effect("INSERT INTO t VALUES(3), (1)"), Effect::NotApplied);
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
        return code.with(Facts::SEVERAL_STEPS);
    }
    // Outside a transaction, the statement's own transaction was rolled back with it.
    let undone = code.in_context(derrno::codes::sqlite::UNDONE);
    let is_undone =
        connection.is_autocommit() && !connection.is_busy() && undone.row() != code.row();
    if is_undone && code.domain() == Domain::SQLITE {
        undone
    } else {
        code
    }
}

/// The argument type of [`from_error`]. This trait is implemented for every error type and for the
/// `dyn Error` trait objects.
pub trait AsError {
    /// Returns the error as a trait object.
    fn as_error(&self) -> &(dyn Error + 'static);
}

impl<E: Error + 'static> AsError for E {
    fn as_error(&self) -> &(dyn Error + 'static) {
        self
    }
}

macro_rules! impl_as_error {
    ($($type:ty),*) => {
        $(impl AsError for $type {
            fn as_error(&self) -> &(dyn Error + 'static) {
                self
            }
        })*
    };
}

impl_as_error!(dyn Error, dyn Error + Send, dyn Error + Send + Sync);

fn find(error: &(dyn Error + 'static)) -> Option<Status> {
    let mut next = Some(error);
    while let Some(error) = next {
        let code = recognize(error);
        if code.is_some() {
            return code;
        }
        next = error.source();
    }
    None
}

/// Returns the code if the error comes from one of the enabled clients.
fn recognize(error: &(dyn Error + 'static)) -> Option<Status> {
    macro_rules! try_downcast {
        ($($feature:literal $type:ty => $function:path;)*) => {
            $(#[cfg(feature = $feature)]
            if let Some(error) = error.downcast_ref::<$type>() {
                return $function(error);
            })*
        };
    }
    try_downcast! {
        "fluss-rs" ::fluss::error::Error => fluss;
        "rdkafka" ::rdkafka::error::KafkaError => kafka;
        "reqwest" ::reqwest::Error => http;
        "rusqlite" ::rusqlite::Error => sqlite;
        "sqlx" sqlx_core::Error => sqlx;
        "tokio-postgres" ::tokio_postgres::Error => postgres;
        "tonic" ::tonic::Status => grpc;
        "tonic" ::tonic::ConnectError => grpc_connect;
        "zookeeper-client" zookeeper_client::Error => zookeeper;
    }
    #[cfg(feature = "async-nats")]
    if let Some(code) = nats::recognize(error) {
        return Some(code);
    }
    error.downcast_ref().and_then(io_error)
}

/// Classifies an I/O error by the client's error that it wraps, or else as [`errno::from_io`] does.
fn io_error(error: &io::Error) -> Option<Status> {
    let inner = error.get_ref().and_then(|inner| find(inner));
    inner.or(Some(errno::from_io(error)).filter(|status| status.domain() != Domain::NONE))
}

/// Returns the status of a failed connect, given the error that caused it.
#[cfg(any(feature = "reqwest", feature = "tonic"))]
fn failed_connect(cause: Option<Status>, default: Code) -> Status {
    let cause = cause.filter(|cause| cause.domain() == Domain::ERRNO);
    cause
        .unwrap_or(default.into())
        .in_context(errno::CONNECT)
        .with(Facts::NOT_SENT)
}

/// Uses the same numbers as the client's Python and C++ bindings.
#[cfg(feature = "fluss-rs")]
fn fluss(error: &::fluss::error::Error) -> Option<Status> {
    use ::fluss::error::Error;
    use derrno::codes::fluss::{CLIENT_ERROR, NETWORK_EXCEPTION, from_client};
    Some(match error {
        Error::FlussAPIError { api_error } => Status::new(Domain::FLUSS, api_error.code),
        Error::RpcError { .. } => from_client(NETWORK_EXCEPTION.native(), error.to_string()),
        _ => from_client(CLIENT_ERROR.native(), error.to_string()),
    })
}

#[cfg(feature = "rdkafka")]
fn kafka(error: &::rdkafka::error::KafkaError) -> Option<Status> {
    error
        .rdkafka_error_code()
        .map(|code| Status::new(Domain::KAFKA, code as i32))
}

#[cfg(feature = "reqwest")]
fn http(error: &::reqwest::Error) -> Option<Status> {
    if let Some(status) = error.status() {
        return Some(Status::new(Domain::HTTP, status.as_u16().into()));
    }
    let cause = error.source().and_then(find);
    if error.is_connect() {
        let code = if error.is_timeout() {
            errno::ETIMEDOUT
        } else {
            errno::ECONNREFUSED
        };
        Some(failed_connect(cause, code))
    } else if error.is_timeout() {
        Some(errno::ETIMEDOUT.into())
    } else if error.is_request() || error.is_body() {
        Some(cause.unwrap_or(errno::ECONNRESET.into()))
    } else {
        cause
    }
}

#[cfg(feature = "rusqlite")]
fn sqlite(error: &::rusqlite::Error) -> Option<Status> {
    let (code, message) = match error {
        ::rusqlite::Error::SqliteFailure(code, message) => (code, message.as_deref().unwrap_or("")),
        _ => return None,
    };
    Some(Status::new(Domain::SQLITE, code.extended_code).with_text(message))
}

#[cfg(any(feature = "sqlx", feature = "tokio-postgres"))]
fn sqlstate(characters: &str) -> Option<Status> {
    Some(derrno::codes::sqlstate::from_error(characters, "", ""))
}

/// A SQLSTATE has five characters, whereas a SQLite code has one to four digits.
#[cfg(feature = "sqlx")]
fn sqlx(error: &sqlx_core::Error) -> Option<Status> {
    match error {
        sqlx_core::Error::Database(reported) => {
            let code = reported.code()?;
            match code.parse() {
                Ok(native) if code.len() < 5 => {
                    Some(Status::new(Domain::SQLITE, native).with_text(reported.message()))
                }
                _ => Some(derrno::codes::sqlstate::from_error(
                    &*code,
                    "",
                    reported.message(),
                )),
            }
        }
        sqlx_core::Error::PoolTimedOut => sqlstate("08001"),
        sqlx_core::Error::PoolClosed => sqlstate("08003"),
        _ => None, // the caller continues with the error's source
    }
}

/// Client-side failures in tokio-postgres can only be distinguished by their error text.
#[cfg(feature = "tokio-postgres")]
fn postgres(error: &::tokio_postgres::Error) -> Option<Status> {
    if let Some(reported) = error.as_db_error() {
        let severity = reported
            .parsed_severity()
            .map(|severity| severity.to_string())
            .unwrap_or_default();
        return Some(derrno::codes::sqlstate::from_error(
            reported.code().code(),
            severity,
            reported.message(),
        ));
    }
    match error.to_string() {
        text if text.starts_with("error connecting") || text.starts_with("timeout waiting") => {
            sqlstate("08001")
        }
        text if text.starts_with("error communicating")
            || error.is_closed() && !text.is_empty() =>
        {
            sqlstate("08006")
        }
        _ => None,
    }
}

#[cfg(feature = "tonic")]
fn grpc(error: &::tonic::Status) -> Option<Status> {
    let status = Status::new(Domain::GRPC, error.code() as i32).with_text(error.message());
    // Only the type of the cause proves a failed connect. The message may describe a downstream
    // call that the server made after applying the write.
    let mut causes = std::iter::successors(error.source(), |cause| (*cause).source());
    let unsent = causes.any(|cause| cause.is::<::tonic::ConnectError>());
    Some(if unsent {
        status.with(Facts::NOT_SENT)
    } else {
        status
    })
}

#[cfg(feature = "tonic")]
fn grpc_connect(error: &::tonic::ConnectError) -> Option<Status> {
    Some(failed_connect(find(&*error.0), errno::ECONNREFUSED))
}

#[cfg(feature = "zookeeper-client")]
fn zookeeper(error: &zookeeper_client::Error) -> Option<Status> {
    use zookeeper_client::Error as E;
    let native = match error {
        E::UnexpectedErrorCode(native) => *native,
        E::UnmarshalError { .. } | E::MarshallingError => -5,
        E::BadArguments(_) => -8,
        E::Unimplemented => -6,
        E::RuntimeInconsistent => -2,
        E::NoHosts | E::ConnectionLoss => -4,
        // The client treats its session as expired after any of these errors, and the handle
        // becomes unusable.
        E::Timeout | E::SessionMoved | E::SessionExpired => -112,
        E::ClientClosed => -116,
        E::NoNode => -101,
        E::NoAuth => -102,
        E::BadVersion => -103,
        E::NoChildrenForEphemerals => -108,
        E::NodeExists => -110,
        E::NotEmpty => -111,
        E::InvalidAcl => -114,
        E::AuthFailed => -115,
        E::NotReadOnly => -119,
        E::NoWatcher => -121,
        E::ReconfigDisabled => -123,
        E::QuotaExceeded => -125,
        E::Throttled => -127,
        _ => return None, // client-side errors differ only in their error text
    };
    Some(Status::new(Domain::ZOOKEEPER, native))
}

#[cfg(feature = "async-nats")]
mod nats {
    use std::error::Error;

    use async_nats::jetstream::context::{
        CreateStreamError, CreateStreamErrorKind as Create, PublishError,
        PublishErrorKind as Publish, RequestError as ApiError, RequestErrorKind as Api,
    };
    use async_nats::jetstream::{context, kv, stream};
    use async_nats::{
        ConnectError, ConnectErrorKind as Connect, RequestError, RequestErrorKind as Request,
    };
    use derrno::Status;
    use derrno::codes::{jetstream, nats as codes};

    /// Classifies a JetStream error, which many of the client's error types carry in their kind.
    /// Client-side errors are identified by their kind alone.
    pub(crate) fn recognize(error: &(dyn Error + 'static)) -> Option<Status> {
        macro_rules! carriers {
            ($($kind:ident)::+ $(, $($more:ident)::+)*) => {
                if let Some(error) = error.downcast_ref::<async_nats::error::Error<$($kind)::+>>() {
                    if let $($kind)::+::JetStream(inner) = error.kind() {
                        return api_error(&inner);
                    }
                }
                carriers!($($($more)::+),*);
            };
            () => {};
        }
        carriers!(
            context::AccountErrorKind,
            context::ConsumerInfoErrorKind,
            context::CreateStreamErrorKind,
            context::GetStreamByNameErrorKind,
            context::GetStreamErrorKind,
            kv::StatusErrorKind,
            stream::ConsumerCreateStrictErrorKind,
            stream::ConsumerErrorKind,
            stream::ConsumerResetErrorKind,
            stream::ConsumerUpdateErrorKind,
            stream::DeleteMessageErrorKind,
            stream::LastRawMessageErrorKind,
            stream::PurgeErrorKind
        );
        if let Some(error) = error.downcast_ref() {
            return api_error(error);
        }
        if let Some(error) = error.downcast_ref::<PublishError>() {
            return publish(error.kind());
        }
        let code = if let Some(error) = error.downcast_ref::<RequestError>() {
            match error.kind() {
                Request::TimedOut => codes::TIMEOUT,
                Request::NoResponders => codes::NO_RESPONDERS,
                Request::InvalidSubject => codes::INVALID_SUBJECT,
                Request::MaxPayloadExceeded => codes::MAX_PAYLOAD,
                Request::Other => return None,
            }
        } else if let Some(error) = error.downcast_ref::<ApiError>() {
            match error.kind() {
                Api::TimedOut => codes::TIMEOUT,
                Api::NoResponders => codes::NO_RESPONDERS,
                Api::InvalidSubject => codes::INVALID_SUBJECT,
                Api::Other => return None,
            }
        } else if let Some(error) = error.downcast_ref::<CreateStreamError>() {
            match error.kind() {
                Create::TimedOut => codes::TIMEOUT,
                Create::JetStreamUnavailable => codes::NO_RESPONDERS,
                _ => return None,
            }
        } else if let Some(error) = error.downcast_ref::<ConnectError>() {
            match error.kind() {
                Connect::ServerParse => codes::ADDRESS_MISSING,
                Connect::Authentication | Connect::AuthorizationViolation => {
                    codes::CONNECTION_AUTH_FAILED
                }
                Connect::Tls => codes::SSL_ERROR,
                Connect::Configuration => codes::INVALID_CONFIG,
                // In all of these cases, the request was not sent.
                Connect::TimedOut | Connect::MaxReconnects | Connect::Dns | Connect::Io => {
                    codes::NO_SERVER
                }
            }
        } else {
            return None;
        };
        Some(code.into())
    }

    fn publish(kind: Publish) -> Option<Status> {
        let code = match kind {
            // There was no responder: no stream listens on the subject, or JetStream is still
            // starting.
            Publish::StreamNotFound => codes::NO_RESPONDERS,
            Publish::TimedOut | Publish::BrokenPipe => codes::TIMEOUT, // sent, but no response arrived
            Publish::MaxPayloadExceeded => codes::MAX_PAYLOAD,
            Publish::MaxAckPending => codes::INSUFFICIENT_BUFFER,
            Publish::WrongLastMessageId => jetstream::STREAM_WRONG_LAST_MSG_ID_ERR_F,
            Publish::WrongLastSequence => jetstream::STREAM_WRONG_LAST_SEQUENCE_ERR_F,
            Publish::Other => return None,
        };
        Some(code.into())
    }

    fn api_error(error: &async_nats::jetstream::Error) -> Option<Status> {
        // The description has no accessor. It is displayed as `description (code 404, ...)`.
        let text = error.to_string();
        let description = text
            .rsplit_once(" (code ")
            .map_or("", |(description, _)| description);
        let (native, status) = (
            error.error_code().0.try_into().ok()?,
            error.code().try_into(),
        );
        Some(jetstream::from_error(
            native,
            status.unwrap_or(0),
            description,
        ))
    }
}
