//! Fauna's adapter and decoder.

use core::ffi::{c_char, c_int};

use derrno::wire::fauna::{event, response};

use crate::code::derrno_status;
use crate::pointer::LazyString;
use crate::wire::{decode, derrno_decoded};

/// Returns the status for the `code` string of an error response, such as "time_out", and the
/// response's HTTP status. An unknown string results in an unlisted code, whose kind is derived
/// from the status. Pass 0 if the status is unknown; only one from 400 to 599 is kept.
///
/// `code` is NULL or a NUL-terminated string.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_fauna(
    code: *const c_char,
    http_status: c_int,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contract of `new`.
    let code = unsafe { LazyString::new(code) };
    derrno::codes::fauna::from_error(code, http_status.try_into().unwrap_or(0)).into()
}

/// Decodes the HTTP status and the complete body of a Fauna response. If `status` is 0, the input
/// is decoded as one line of an event stream or feed. Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_fauna(
    status: u16,
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe {
        decode(data, len, out, out_size, |data| {
            if status == 0 {
                event(data)
            } else {
                response(status, data)
            }
        })
    }
}
