//! The adapters for NATS.

use core::ffi::{c_char, c_int};

use derrno::codes::{self, nats_err};

use crate::code::derrno_status;
use crate::pointer::{LazyString, bytes};

/// Returns the status for a server's "-ERR" line, or for just the message in that line. Returns an
/// unlisted code if `line` is NULL or is not recognized.
///
/// `line` is NULL or points to `len` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_nats_err(line: *const c_char, len: usize) -> derrno_status {
    // SAFETY: the caller upholds the safety contract of `bytes`.
    nats_err::from_line(unsafe { bytes(line.cast(), len) }).into()
}

/// Returns the status for the `err_code`, `code` and `description` fields of a JetStream error. The
/// kind of an unlisted number is derived from `http_status`. Pass 0 if that is unknown; only a
/// status from 400 to 599 is kept. With nats.c, use derrno_from_nats().
///
/// `description` is NULL or a NUL-terminated string.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_jetstream(
    err_code: i32,
    http_status: c_int,
    description: *const c_char,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contract of `new`.
    let description = unsafe { LazyString::new(description) };
    codes::jetstream::from_error(err_code, http_status.try_into().unwrap_or(0), description).into()
}

/// Returns the status for nats.c's natsStatus, jsErrCode (0 if there is none) and last error text.
/// With nats.c's header at hand, use derrno_from_nats().
///
/// `text` is NULL or a NUL-terminated string.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_nats_client(
    status: i32,
    js_err_code: i32,
    text: *const c_char,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contract of `new`.
    codes::nats::from_client(status, js_err_code, unsafe { LazyString::new(text) }).into()
}
