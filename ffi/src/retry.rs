//! The retry state machine for C. `include/derrno/retry_state.h` declares these functions and
//! mirrors the two state types; `ffi/vendor/retry.c` is the equivalent C implementation.
//!
//! Only the inline functions of `include/derrno/retry.h` call the `derrno_request_` functions. The
//! callers pass pointers to distinct struct members to which they have exclusive access. Every bit
//! pattern is valid for both types, so it is sound to use references here.

use core::ffi::c_char;
use core::mem::MaybeUninit;

use derrno::retry::{BudgetState, Failure, Options, Request, Step, Verification, retry_after};
use derrno::{Domain, Facts, Operation, Status, Verdict};

use crate::pointer::bytes;

// Special results of `derrno_request_poll_`. Any other result is a delay of 1 to `i32::MAX`
// milliseconds.
const POLL_FINISHED: u32 = 0;
const POLL_SEND: u32 = u32::MAX;
const POLL_VERIFY: u32 = u32::MAX - 1;

// Results of a verification. Any other value means "not found".
const FOUND: u32 = 0x7001;
const RULED_OUT: u32 = 0x7003;
const UNREACHABLE: u32 = 0x7004;

/// See [`Options`].
#[derive(Clone, Copy, Debug)]
#[repr(C)]
#[allow(missing_docs)]
pub struct derrno_request_options_ {
    pub timeout_ms: u32,
    pub min_pause_ms: u32,
    pub max_pause_ms: u32,
    pub dedup_window_ms: u32,
    pub operation: u8,
    pub facts: u8,
    pub can_verify: bool,
}

/// See [`Failure`]. Of its status, the state machine needs only the facts.
#[derive(Clone, Copy, Debug)]
#[repr(C)]
#[allow(missing_docs)]
pub struct derrno_request_failure_ {
    pub verdict: u32,
    pub retry_after_ms: u32,
    pub facts: u8,
    pub unsent: bool,
}

/// See [`Request::new`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_init_(
    request: &mut MaybeUninit<Request>,
    given: &derrno_request_options_,
    now: u32,
) {
    let mut options = Options::new(given.timeout_ms, Operation::from_bits(given.operation));
    options.facts = Facts::from_bits(given.facts.into());
    options.can_verify = given.can_verify;
    options.min_pause_ms = given.min_pause_ms;
    options.max_pause_ms = given.max_pause_ms;
    options.dedup_window_ms = given.dedup_window_ms;
    request.write(Request::new(&options, now));
}

/// See [`Request::poll`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_poll_(
    request: &mut Request,
    budget: &mut BudgetState,
    now: u32,
) -> u32 {
    match request.poll(budget, now) {
        Step::Send => POLL_SEND,
        Step::Verify => POLL_VERIFY,
        Step::Wait(ms) => ms,
        Step::Finished(_) => POLL_FINISHED,
    }
}

/// See [`Request::report_success`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_report_success_(
    request: &mut Request,
    budget: &mut BudgetState,
    now: u32,
) {
    request.report_success(budget, now);
}

/// See [`Request::report_failure`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_report_failure_(
    request: &mut Request,
    budget: &mut BudgetState,
    given: &derrno_request_failure_,
    now: u32,
    random: u32,
) {
    let failure = Failure {
        status: Status::new(Domain::new(0), 0).with_facts(Facts::from_bits(given.facts.into())),
        verdict: Verdict::from_bits(given.verdict),
        retry_after_ms: given.retry_after_ms,
        unsent: given.unsent,
    };
    request.report_failure(budget, &failure, now, random);
}

/// See [`Request::report_verification`]. `error` is used only if `result` is `DERRNO_UNREACHABLE`.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_report_verification_(
    request: &mut Request,
    result: u32,
    error: u32,
    now: u32,
    random: u32,
) {
    let result = match result {
        FOUND => Ok(Verification::Found(())),
        RULED_OUT => Ok(Verification::RuledOut),
        UNREACHABLE => Err(Verdict::from_bits(error)),
        _ => Ok(Verification::NotFound),
    };
    request.report_verification(result, now, random);
}

/// See [`Request::cancel`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_cancel_(request: &mut Request) {
    request.cancel();
}

/// See [`Request::outcome`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_outcome_(request: &Request) -> u8 {
    request.outcome() as u8
}

/// See [`Request::doubt`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_doubt_(request: &Request) -> u8 {
    request.doubt().bits()
}

/// See [`Request::stop_reason`]. Zero is `None`.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_stop_reason_(request: &Request) -> u8 {
    request.stop_reason().map_or(0, |reason| reason as u8)
}

/// See [`Request::lost_leader`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_lost_leader_(request: &Request) -> bool {
    request.lost_leader()
}

/// See [`Request::remaining_ms`].
#[unsafe(no_mangle)]
pub extern "C" fn derrno_request_remaining_ms_(request: &Request, now: u32) -> u32 {
    request.remaining_ms(now)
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
