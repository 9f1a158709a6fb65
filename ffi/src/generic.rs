//! Codes that are not specific to a client. They belong to the errno domain.

use derrno::Status;
use derrno::codes::errno;

use crate::code::derrno_code;

/// Returns a success code, for clients that do not define one. Requires the errno system.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_ok() -> derrno_code {
    Status::from(errno::OK).into()
}

/// Returns the code for "the request was sent, but no response arrived": a timeout, an end of file
/// or a broken connection. It is never a success, and the write may have been applied. Requires the
/// errno system.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_no_response() -> derrno_code {
    derrno::no_response().into()
}
