//! The SQLSTATE adapter and PostgreSQL's decoder.

use core::ffi::{c_char, c_int};

use derrno::wire::Decoded;
use derrno::wire::sqlstate::{commit, message};

use crate::code::derrno_status;
use crate::pointer::{LazyString, exact_string};
use crate::wire::{decode, derrno_decoded};

/// Returns the code for a five-character SQLSTATE. `severity` (in English, such as "ERROR") and the
/// error message in `text` refine the code; both may be NULL. Returns the unlisted code -1 if
/// `state` is NULL or invalid. With libpq, use derrno_from_libpq().
///
/// Each argument is NULL or a NUL-terminated string.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_sqlstate(
    state: *const c_char,
    severity: *const c_char,
    text: *const c_char,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contracts of `exact_string` and `new`.
    let (state, severity, text) = unsafe {
        (
            exact_string::<5>(state).map_or(&[][..], |state| state),
            LazyString::new(severity),
            LazyString::new(text),
        )
    };
    derrno::codes::sqlstate::from_error(state, severity, text).into()
}

/// For derrno_decode_sqlstate(): any message.
pub const DERRNO_SQLSTATE_PART_MESSAGE: c_int = 0;
/// For derrno_decode_sqlstate(): the response to COMMIT, where the command tag ROLLBACK is also an
/// error.
pub const DERRNO_SQLSTATE_PART_COMMIT: c_int = 1;

/// Decodes a message from a PostgreSQL server (protocol version 3).
/// `part` is a DERRNO_SQLSTATE_PART_* value; any other value results in DERRNO_DECODED_MALFORMED.
/// Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_sqlstate(
    part: c_int,
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe {
        decode(data, len, out, out_size, |data| match part {
            DERRNO_SQLSTATE_PART_MESSAGE => message(data),
            DERRNO_SQLSTATE_PART_COMMIT => commit(data),
            _ => Decoded::Malformed(0),
        })
    }
}
