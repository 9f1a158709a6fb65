//! ZooKeeper's adapters and decoder.

use core::ffi::c_int;

use derrno::wire::Decoded;
use derrno::wire::zookeeper::{connect, multi, multi_read, reply, results};

use crate::code::derrno_status;
use crate::pointer::{bytes, write};
use crate::wire::{decode, derrno_decoded};

/// Returns the status for a libzookeeper connection state, from zoo_state() or a session event.
/// Returns an unlisted code for an unknown state.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_from_zookeeper_state(state: i32) -> derrno_status {
    derrno::codes::zookeeper::from_state(state).into()
}

/// Returns the status for a libzookeeper result and the handle's zoo_state(), or 0 if that is
/// unknown. With libzookeeper's header at hand, use derrno_from_zookeeper().
#[unsafe(no_mangle)]
pub extern "C" fn derrno_from_zookeeper_client(rc: i32, state: i32) -> derrno_status {
    derrno::codes::zookeeper::from_client(rc, state).into()
}

/// For derrno_decode_zookeeper(): the reply to an ordinary request.
/// vendor: omit
pub const DERRNO_ZOOKEEPER_PART_REPLY: c_int = 0;
/// For derrno_decode_zookeeper(): the reply to a connect request.
/// vendor: omit
pub const DERRNO_ZOOKEEPER_PART_CONNECT: c_int = 1;
/// For derrno_decode_zookeeper(): the reply to a multi request.
/// vendor: omit
pub const DERRNO_ZOOKEEPER_PART_MULTI: c_int = 2;
/// For derrno_decode_zookeeper(): the reply to a read-only multi request.
/// vendor: omit
pub const DERRNO_ZOOKEEPER_PART_MULTI_READ: c_int = 3;

/// Decodes a reply from a ZooKeeper server.
/// `part` is a DERRNO_ZOOKEEPER_PART_* value; any other value results in DERRNO_DECODED_MALFORMED.
/// Library only.
///
/// `data` is NULL or points to `len` bytes; `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_decode_zookeeper(
    part: c_int,
    data: *const u8,
    len: usize,
    out: *mut derrno_decoded,
    out_size: usize,
) -> c_int {
    // SAFETY: the caller upholds the safety contract of `decode`.
    unsafe {
        decode(data, len, out, out_size, |data| match part {
            DERRNO_ZOOKEEPER_PART_REPLY => reply(data),
            DERRNO_ZOOKEEPER_PART_CONNECT => connect(data),
            DERRNO_ZOOKEEPER_PART_MULTI => multi(data),
            DERRNO_ZOOKEEPER_PART_MULTI_READ => multi_read(data),
            _ => Decoded::Malformed(0),
        })
    }
}

/// Iterates over the results of a multi request. Pass the same `part` that you passed to
/// derrno_decode_zookeeper(), along with the `detail` field of that function's output. Set `*at` to
/// 0 before the first call. Returns false after the last result, if the input is malformed, or if a
/// pointer is NULL. Library only.
///
/// `detail` is NULL or points to `len` bytes; `at` and `out` are NULL or point to a writable value.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_zookeeper_result(
    part: c_int,
    detail: *const u8,
    len: usize,
    at: *mut usize,
    out: *mut derrno_status,
) -> bool {
    if at.is_null()
        || out.is_null()
        || !matches!(
            part,
            DERRNO_ZOOKEEPER_PART_MULTI | DERRNO_ZOOKEEPER_PART_MULTI_READ
        )
    {
        return false;
    }
    // SAFETY: `at` is not NULL, so the caller guarantees that it is readable. The caller also
    // upholds the safety contract of `bytes`.
    let (start, detail) = unsafe { (at.read(), bytes(detail, len)) };
    let mut walk = results(
        detail.get(start..).unwrap_or(&[]),
        part == DERRNO_ZOOKEEPER_PART_MULTI,
    );
    let Some(result) = walk.next() else {
        return false;
    };
    // SAFETY: the caller upholds the safety contract of `write`.
    unsafe {
        write(at, detail.len() - walk.rest().len());
        write(out, result.status.into());
    }
    true
}
