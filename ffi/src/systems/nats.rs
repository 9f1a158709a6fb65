//! The adapters and the decoder for NATS.

use core::ffi::{c_char, c_int};

use derrno::Status;
use derrno::codes::nats_err;
use derrno::wire::Decoded;
use derrno::wire::nats::{headers, jetstream, line};

use crate::code::derrno_code;
use crate::pointer::bytes;
use crate::wire::{decode, derrno_decoded};

/// Returns the code for a server's "-ERR" line, or for just the message in that line. Returns an
/// unlisted code if `line` is NULL or is not recognized.
///
/// # Safety
/// `line` is NULL or points to `len` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_from_nats_err(line: *const c_char, len: usize) -> derrno_code {
    // SAFETY: the caller upholds the safety contract of `bytes`.
    Status::new(
        nats_err::DOMAIN,
        nats_err::number(unsafe { bytes(line.cast(), len) }),
    )
    .into()
}

/// Internal: use derrno_from_nats().
#[unsafe(no_mangle)]
pub extern "C" fn derrno_nats_code_(status: i32, js_err_code: i32) -> derrno_code {
    derrno::codes::nats::from_client(status, js_err_code).into()
}

/// For derrno_decode_nats(): a control line, such as "-ERR ...".
pub const DERRNO_NATS_PART_LINE: c_int = 0;
/// For derrno_decode_nats(): the header block of a message.
pub const DERRNO_NATS_PART_HEADERS: c_int = 1;
/// For derrno_decode_nats(): the JSON body of a JetStream reply or acknowledgement.
pub const DERRNO_NATS_PART_JETSTREAM: c_int = 2;

/// Decodes data from a NATS server.
/// `part` is a DERRNO_NATS_PART_* value; any other value results in DERRNO_DECODED_MALFORMED.
/// Library only.
///
/// # Safety
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_nats(
    part: c_int,
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe {
        decode(data, len, out, out_size, |data| match part {
            DERRNO_NATS_PART_LINE => line(data),
            DERRNO_NATS_PART_HEADERS => headers(data),
            DERRNO_NATS_PART_JETSTREAM => jetstream(data),
            _ => Decoded::Malformed(0),
        })
    }
}
