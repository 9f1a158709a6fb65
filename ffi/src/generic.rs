//! Statuses that are not specific to a client. They belong to the errno domain, but do not need
//! its table.

use derrno::Status;

use crate::code::derrno_status;

/// Returns a success, for clients that have no code for it.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_ok() -> derrno_status {
    Status::OK.into()
}

/// Returns the status for "the request was sent, but no response arrived": a timeout, an end of file
/// or a broken connection. It is never a success, and the write may have been applied.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_no_response() -> derrno_status {
    derrno::no_response().into()
}
