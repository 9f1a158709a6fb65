//! fluss-rs. The numbers are the same as in the client's Python and C++ bindings.

use derrno::codes::fluss::{CLIENT_ERROR, NETWORK_EXCEPTION, from_client};
use derrno::{Domain, Status};
use fluss::error::{ApiError, Error, FlussError};
use fluss::metadata::{AclError, BucketStatsError};

map_errors! {
    |error|
    impl Error => {
        match (error) in Error;
        FlussAPIError { api_error } => api_error.to_status(),
        RpcError { .. } => from_client(NETWORK_EXCEPTION.native(), error.to_string()),
        // The text selects a row, as it does for the bindings.
        BufferExhausted { .. } | IllegalArgument { .. } | InvalidServerType { .. }
        | RowConvertError { .. } | UnexpectedError { .. } | UnsupportedOperation { .. }
        | UnsupportedVersion { .. } | WakeupError { .. } | WriterClosed { .. }
            => from_client(CLIENT_ERROR.native(), error.to_string()),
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
    impl ApiError => (Status::new(Domain::FLUSS, error.code))
    impl AclError => (Status::new(Domain::FLUSS, error.code))
    impl BucketStatsError => (Status::new(Domain::FLUSS, error.code))
    impl FlussError => (Status::new(Domain::FLUSS, error.code()))
}
