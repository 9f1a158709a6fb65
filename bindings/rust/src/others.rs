//! I/O errors, and the clients that pass on their server's error code.

use std::error::Error;
use std::io;

use derrno::codes::errno;
#[allow(unused_imports)] // which are used depends on the enabled clients
use derrno::{Code, Domain, Facts, Status};

use crate::{ClientError, UNKNOWN, find};

/// Implements [`ClientError`] with functions that return `None` to defer to the error's source.
macro_rules! adapters {
    ($($($feature:literal:)? ($type:ty) => $function:path;)*) => {
        $($(#[cfg(feature = $feature)])?
        impl crate::sealed::Sealed for $type {}

        $(#[cfg(feature = $feature)])?
        impl ClientError for $type {
            fn to_status(&self) -> Status {
                find(self).unwrap_or(UNKNOWN)
            }
        })*

        pub(crate) fn recognize(error: &(dyn Error + 'static)) -> Option<Status> {
            $($(#[cfg(feature = $feature)])?
            if let Some(error) = error.downcast_ref::<$type>() {
                return $function(error);
            })*
            None
        }
    };
}

adapters! {
    "rdkafka": (rdkafka::error::KafkaError) => kafka;
    "reqwest": (reqwest::Error) => http;
    "rusqlite": (rusqlite::Error) => sqlite;
    "sqlx": (sqlx_core::Error) => sqlx;
    "tokio-postgres": (tokio_postgres::Error) => postgres;
    "tonic": (tonic::Status) => grpc;
    "tonic": (tonic::ConnectError) => grpc_connect;
    (io::Error) => io_error;
}

/// Classifies an I/O error by the client's error that it wraps, or else as [`errno::from_io`] does.
fn io_error(error: &io::Error) -> Option<Status> {
    let inner = error.get_ref().and_then(|inner| find(inner));
    inner.or(Some(errno::from_io(error)).filter(|status| status.code().domain() != Domain::NONE))
}

/// Returns the status of a failed connect, given the error that caused it.
#[cfg(any(feature = "reqwest", feature = "tonic"))]
fn failed_connect(cause: Option<Status>, default: Code) -> Status {
    let cause = cause.filter(|cause| cause.code().domain() == Domain::ERRNO);
    cause
        .unwrap_or(Status::from_code(default))
        .with_context(errno::CONNECT)
        .with_facts(Facts::NOT_SENT)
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
        Some(Status::from_code(errno::ETIMEDOUT))
    } else if error.is_request() || error.is_body() {
        Some(cause.unwrap_or(Status::from_code(errno::ECONNRESET)))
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
        sqlx_core::Error::PoolClosed => sqlstate("08003").map(|it| it.with_facts(derrno::Facts::NOT_SENT)),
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
        status.with_facts(Facts::NOT_SENT)
    } else {
        status
    })
}

#[cfg(feature = "tonic")]
fn grpc_connect(error: &::tonic::ConnectError) -> Option<Status> {
    Some(failed_connect(find(&*error.0), errno::ECONNREFUSED))
}
