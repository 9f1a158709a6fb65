//! fluss-rs. The numbers are the same as in the client's Python and C++ bindings.

use derrno::codes::fluss::{CLIENT_ERROR, NETWORK_EXCEPTION, from_client};
use derrno::{Domain, Facts, Status};
use fluss::error::{ApiError, Error, FlussError};
use fluss::metadata::{AclError, BucketStatsError};

map_errors! {
    |error|
    impl Error => {
        match (error) in Error;
        FlussAPIError { api_error } => api_error.to_status(),
        RpcError { .. } => from_client(NETWORK_EXCEPTION.native(), error.to_string()),
        BufferExhausted { .. } | IllegalArgument { .. } | InvalidServerType { .. }
        | RowConvertError { .. } | UnexpectedError { .. } | UnsupportedOperation { .. }
        | UnsupportedVersion { .. } | WakeupError { .. } | WriterClosed { .. }
            => client_error(error),
        // These do not show how far the request got.
        ArrowError { .. } | IoUnexpectedError { .. } | IoUnsupported { .. } | JsonSerdeError { .. }
        | RemoteStorageUnexpectedError { .. } => CLIENT_ERROR,
    }
    impl fluss::error::RpcError => {
        match (error) in fluss::error::RpcError;
        ConnectionError(_) | IO(_) | Poisoned(_) | ReadMessageError(_) | RpcDecodeError(_)
        | TooMuchData { .. } | WriteMessageError(_) => NETWORK_EXCEPTION,
        _ => crate::UNKNOWN,
    }
    @values
    impl ApiError => (from_client(error.code, &error.message))
    impl AclError => (Status::new(Domain::FLUSS, error.code))
    impl BucketStatsError => (Status::new(Domain::FLUSS, error.code))
    impl FlussError => (Status::new(Domain::FLUSS, error.code()))
}

/// The text selects a row, as it does for the bindings.
fn client_error(error: &Error) -> Status {
    let status = from_client(CLIENT_ERROR.native(), error.to_string());
    // `append_arrow_batch` queues one part for each bucket. If the buffer rejects a part, the
    // earlier parts are still sent.
    let is_from_buffer = match error {
        Error::BufferExhausted { .. } | Error::WriterClosed { .. } => true,
        Error::IllegalArgument { message } => message.contains("total buffer memory limit"),
        _ => false,
    };
    if is_from_buffer {
        status.with_facts(Facts::SEVERAL_STEPS)
    } else {
        status
    }
}
