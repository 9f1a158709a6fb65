//! Fauna's decoder.

use core::ffi::c_int;

use derrno::wire::fauna::{event, response};

use crate::wire::{decode, derrno_decoded};

/// Decodes the HTTP status and the complete body of a Fauna response. If `status` is 0, the input
/// is decoded as one line of an event stream or feed. Library only.
///
/// # Safety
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
