//! Fluss's adapter and decoder.

use core::ffi::{c_char, c_int};

use derrno::wire::Decoded;
use derrno::wire::fluss::{CodeField, frame, item};

use crate::code::derrno_status;
use crate::pointer::bytes;
use crate::wire::{decode, derrno_decoded};

/// Returns the status for a libfluss `Result`. All client-side errors have the number -2, so the
/// error message in `text` is used to distinguish them. `text` may be NULL.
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

/// For derrno_decode_fluss(): a complete frame, including its length prefix.
/// vendor: omit
pub const DERRNO_FLUSS_PART_FRAME: c_int = 0;
/// For derrno_decode_fluss(): the protobuf message of an item whose code is field 1.
/// vendor: omit
pub const DERRNO_FLUSS_PART_ITEM_1: c_int = 1;
/// For derrno_decode_fluss(): the protobuf message of an item whose code is field 2.
/// vendor: omit
pub const DERRNO_FLUSS_PART_ITEM_2: c_int = 2;
/// For derrno_decode_fluss(): the protobuf message of an item whose code is field 3.
/// vendor: omit
pub const DERRNO_FLUSS_PART_ITEM_3: c_int = 3;

/// Decodes a response from a Fluss server.
/// `part` is a DERRNO_FLUSS_PART_* value; any other value results in DERRNO_DECODED_MALFORMED.
/// Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_fluss(
    part: c_int,
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe {
        decode(data, len, out, out_size, |data| match part {
            DERRNO_FLUSS_PART_FRAME => frame(data),
            DERRNO_FLUSS_PART_ITEM_1 => item(data, CodeField::First),
            DERRNO_FLUSS_PART_ITEM_2 => item(data, CodeField::Second),
            DERRNO_FLUSS_PART_ITEM_3 => item(data, CodeField::Third),
            _ => Decoded::Malformed(0),
        })
    }
}
