//! The retry state machine for C. `include/derrno/retry_state.h` declares these functions and
//! mirrors the two state types; `ffi/vendor/retry.c` is the equivalent C implementation.
//!
//! Only the inline functions of `include/derrno/retry.h` call the `derrno_request_` functions. The
//! callers pass pointers to distinct struct members to which they have exclusive access. Every bit
//! pattern is valid for both types, so it is sound to use references here.

use core::ffi::c_char;

use derrno::retry::{Request, Step, ThrottleState, Verification, retry_after};
use derrno::{Situation, Verdict};

use crate::pointer::bytes;

// Special results of `derrno_request_poll_`. Any other result is a delay of 1 to `i32::MAX`
// milliseconds.
const POLL_FINISHED: u32 = 0;
const POLL_SEND: u32 = u32::MAX;
const POLL_VERIFY: u32 = u32::MAX - 1;

/// See [`Request::new`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_init_(
    request: &mut Request,
    now: u32,
    timeout_ms: u32,
    situation: u8,
    can_verify: bool,
    shared: bool,
) {
    let new = Request::new(now, timeout_ms, Situation::from_bits(situation));
    let new = if can_verify { new.with_verify() } else { new };
    *request = if shared { new } else { new.unshared() };
}

/// See [`Request::poll`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_poll_(
    request: &mut Request,
    throttle: &mut ThrottleState,
    now: u32,
) -> u32 {
    match request.poll(throttle, now) {
        Step::Send | Step::Redo => POLL_SEND,
        Step::Verify => POLL_VERIFY,
        Step::Wait(ms) => ms,
        Step::Finished(_) => POLL_FINISHED,
    }
}

/// See [`Request::report`] and [`Request::report_unsent`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_report_(
    request: &mut Request,
    throttle: &mut ThrottleState,
    verdict: u32,
    sent: bool,
    retry_after_ms: u32,
    now: u32,
    random: u32,
) {
    let verdict = Verdict::from_bits(verdict);
    if sent {
        request.report(throttle, verdict, retry_after_ms, now, random);
    } else {
        request.report_unsent(throttle, verdict, retry_after_ms, now, random);
    }
}

/// See [`Request::report_verification`]. Returns whether a verification was in flight.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_verified_(
    request: &mut Request,
    conclusive: bool,
    applied: bool,
    now: u32,
    random: u32,
) -> bool {
    let verification = match (conclusive, applied) {
        (false, _) => Verification::Unknown,
        (true, true) => Verification::Applied(()),
        (true, false) => Verification::NotApplied,
    };
    let before = *request;
    request.report_verification(verification, now, random);
    *request != before
}

/// See [`Request::abandon`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_abandon_(
    request: &mut Request,
    throttle: &mut ThrottleState,
    now: u32,
    random: u32,
) {
    request.abandon(throttle, now, random);
}

/// See [`Request::cancel`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_cancel_(request: &mut Request, throttle: &mut ThrottleState) {
    request.cancel(throttle);
}

/// See [`Request::outcome`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_outcome_(request: &Request) -> u8 {
    request.outcome() as u8
}

/// See [`Request::remaining_ms`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_remaining_ms_(request: &Request, now: u32) -> u32 {
    request.remaining_ms(now)
}

/// See [`Request::spread`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_spread_(request: &Request, serial: u32, now: u32) -> u32 {
    request.spread(serial, now)
}

/// See [`retry_after::http`].
///
/// # Safety
/// `value` is NULL or points to `len` readable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_retry_after_http(value: *const c_char, len: usize) -> u32 {
    // SAFETY: `bytes` has the same requirement as this function.
    retry_after::http(unsafe { bytes(value.cast(), len) })
}

/// See [`retry_after::grpc`].
///
/// # Safety
/// `value` is NULL or points to `len` readable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_retry_after_grpc(value: *const c_char, len: usize) -> u32 {
    // SAFETY: `bytes` has the same requirement as this function.
    retry_after::grpc(unsafe { bytes(value.cast(), len) })
}

/// See [`retry_after::fauna`].
///
/// # Safety
/// `body` is NULL or points to `len` readable bytes.
#[cfg(feature = "fauna")]
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_retry_after_fauna(body: *const c_char, len: usize) -> u32 {
    // SAFETY: `bytes` has the same requirement as this function.
    retry_after::fauna(unsafe { bytes(body.cast(), len) })
}

/// See [`retry_after::fluss`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_retry_after_fluss(pressure: u32) -> u32 {
    retry_after::fluss(pressure)
}
