//! MQTT's decoder.

use core::ffi::c_int;

use crate::wire::{decode, derrno_decoded};

/// Decodes a packet from an MQTT broker. `version` is 5, or 4 for MQTT 3.1.1. Negative
/// acknowledgements, and DISCONNECT packets with an error reason code, are treated as errors.
/// Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_mqtt(
    version: u8,
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe {
        decode(data, len, out, out_size, |data| {
            derrno::wire::mqtt::packet(data, version)
        })
    }
}
