//! Fluss's adapter.

use core::ffi::c_char;

use crate::code::derrno_status;
use crate::pointer::bytes;

/// Returns the status for a libfluss `Result`. All client-side errors have the number -2, so the
/// error message in `text` is used to distinguish them, and to refine a few server errors.
/// `text` may be NULL.
///
/// `text` is NULL or points to `len` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_fluss(
    error_code: i32,
    text: *const c_char,
    len: usize,
) -> derrno_status {
    // SAFETY: the caller upholds the safety contract of `bytes`.
    derrno::codes::fluss::from_client(error_code, unsafe { bytes(text.cast(), len) }).into()
}
