//! gRPC's decoder.

use core::ffi::c_int;

use derrno::wire::Decoded;
use derrno::wire::grpc::{trailers, web};

use crate::wire::{decode, derrno_decoded};

/// For derrno_decode_grpc(): the trailers, or a trailers-only response, as "name: value" lines.
pub const DERRNO_GRPC_PART_TRAILERS: c_int = 0;
/// For derrno_decode_grpc(): a gRPC-Web frame.
pub const DERRNO_GRPC_PART_WEB: c_int = 1;

/// Decodes the final status of a gRPC call. The message remains percent-encoded. `part` is a
/// DERRNO_GRPC_PART_* value; any other value results in DERRNO_DECODED_MALFORMED. Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_grpc(
    part: c_int,
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe {
        decode(data, len, out, out_size, |data| match part {
            DERRNO_GRPC_PART_TRAILERS => trailers(data),
            DERRNO_GRPC_PART_WEB => web(data),
            _ => Decoded::Malformed(0),
        })
    }
}
