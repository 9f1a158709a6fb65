//! The HTTP/1 decoder.

use core::ffi::c_int;

use crate::wire::{decode, derrno_decoded};

/// Decodes the head of an HTTP/1 response, up to and including the empty line. Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_http(
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe { decode(data, len, out, out_size, derrno::wire::http::response) }
}
