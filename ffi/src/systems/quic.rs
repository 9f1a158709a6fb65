//! QUIC's decoder.

use core::ffi::c_int;

use crate::wire::{decode, derrno_decoded};

/// Decodes a decrypted QUIC frame. CONNECTION_CLOSE, RESET_STREAM and STOP_SENDING frames are
/// treated as errors. Their codes belong to the QUIC, TLS alert or HTTP/3 domain. Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_quic(
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe { decode(data, len, out, out_size, derrno::wire::quic::frame) }
}
