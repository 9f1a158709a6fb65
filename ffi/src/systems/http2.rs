//! The HTTP/2 decoder.

use core::ffi::c_int;

use crate::wire::{decode, derrno_decoded};

/// Decodes an HTTP/2 frame for the request on `stream`, or for the connection if `stream` is 0.
/// GOAWAY frames, and RST_STREAM frames on this stream, are treated as errors, except for a
/// graceful GOAWAY that still covers the stream. If `stream` is greater than the GOAWAY's last
/// stream ID, the code has the fact DERRNO_FACT_NOT_SENT. Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_http2(
    stream: u32,
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe {
        decode(data, len, out, out_size, |data| {
            derrno::wire::http2::frame(data, stream)
        })
    }
}
