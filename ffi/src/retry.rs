//! The retry state machine for C. `include/derrno/retry_state.h` declares these functions;
//! `ffi/vendor/retry.c` is the equivalent C implementation.
//!
//! The header requires valid pointers, and exclusive access to a request that is being changed.
//! Every bit pattern is a valid `Request` or `Budget`, so it is sound to use references here.

use core::ffi::c_char;
use core::mem::MaybeUninit;

use derrno::retry::{Budget, Failure, Options, Outcome, Request, Step, Verification, retry_after};
use derrno::{Domain, Effect, Facts, Kind, Operation, Status, Verdict};

use crate::code::derrno_verdict;
use crate::pointer::bytes;

// Special results of `derrno_request_poll`. Any other result is a delay of 1 to `i32::MAX`
// milliseconds.
const POLL_FINISHED: u32 = 0;
const POLL_SEND: u32 = u32::MAX;
const POLL_VERIFY: u32 = u32::MAX - 1;

// Results of a verification. Any other value is an unknown error.
const FOUND: u32 = 0x7001;
const NOT_FOUND: u32 = 0x7002;
const RULED_OUT: u32 = 0x7003;
const UNREACHABLE: u32 = 0x7004;

/// The size of `struct derrno_request`, which leaves room for later releases.
const REQUEST_BYTES: usize = 64;
const _: () = assert!(size_of::<Request>() <= REQUEST_BYTES && align_of::<Request>() == 4);

/// See [`Options`].
#[derive(Clone, Copy, Debug)]
#[repr(C)]
#[allow(missing_docs)]
pub struct derrno_request_options {
    pub timeout_ms: u32,
    pub min_pause_ms: u32,
    pub max_pause_ms: u32,
    pub dedup_window_ms: u32,
    pub key_age_ms: u32,
    pub facts: u16,
    pub operation: u16,
    pub can_verify: bool,
    pub resumed: bool,
    pub reserved: [u16; 3],
}

/// See [`Request::new`].
#[unsafe(export_name = internal!("derrno_request_init"))]
pub extern "C" fn derrno_request_init(
    request: &mut MaybeUninit<Request>,
    given: &derrno_request_options,
    now: u32,
) {
    let mut options = Options::new(given.timeout_ms, Operation::from_bits(given.operation));
    options.facts = Facts::from_bits(given.facts);
    options.can_verify = given.can_verify;
    options.min_pause_ms = given.min_pause_ms;
    options.max_pause_ms = given.max_pause_ms;
    options.dedup_window_ms = given.dedup_window_ms;
    options.resumed = given.resumed;
    options.key_age_ms = given.key_age_ms;
    request.write(Request::new(&options, now));
}

/// See [`Request::poll`].
#[unsafe(export_name = internal!("derrno_request_poll"))]
pub extern "C" fn derrno_request_poll(request: &mut Request, now: u32) -> u32 {
    match request.poll(now) {
        Step::Send => POLL_SEND,
        Step::Verify => POLL_VERIFY,
        Step::Wait(ms) => ms,
        _ => POLL_FINISHED,
    }
}

/// See [`Request::report_success`].
#[unsafe(export_name = internal!("derrno_request_report_success"))]
pub extern "C" fn derrno_request_report_success(request: &mut Request, budget: Option<&Budget>) {
    request.report_success(budget);
}

/// See [`Request::report_failure`].
#[unsafe(export_name = internal!("derrno_request_report_failure"))]
pub extern "C" fn derrno_request_report_failure(
    request: &mut Request,
    verdict: derrno_verdict,
    facts: u16,
    retry_after_ms: u32,
    unsent: bool,
    budget: Option<&Budget>,
    now: u32,
    random: u32,
) {
    // Of the status, the state machine needs only the facts.
    let status = Status::new(Domain::new(0), 0).with_facts(Facts::from_bits(facts));
    let mut failure = Failure::with_verdict(status, verdict.into());
    (failure.retry_after_ms, failure.unsent) = (retry_after_ms, unsent);
    request.report_failure(&failure, budget, now, random);
}

/// See [`Request::report_verification`]. `error` is used only if `result` is `DERRNO_UNREACHABLE`.
#[unsafe(export_name = internal!("derrno_request_report_verification"))]
pub extern "C" fn derrno_request_report_verification(
    request: &mut Request,
    result: u32,
    error: derrno_verdict,
    now: u32,
    random: u32,
) {
    let result = match result {
        FOUND => Ok(Verification::Found(())),
        RULED_OUT => Ok(Verification::RuledOut),
        UNREACHABLE => Err(error.into()),
        NOT_FOUND => Ok(Verification::NotFound),
        _ => Err(Verdict::from_kind(Kind::UNKNOWN)),
    };
    request.report_verification(result, now, random);
}

/// Stops the request in doubt, even if it has finished.
#[unsafe(export_name = internal!("derrno_request_report_misuse"))]
pub extern "C" fn derrno_request_report_misuse(request: &mut Request) {
    request.report_misuse();
}

/// See [`Request::cancel`].
#[unsafe(export_name = internal!("derrno_request_cancel"))]
pub extern "C" fn derrno_request_cancel(request: &mut Request) {
    request.cancel();
}

/// See [`Request::outcome`]. Returns the number of the effect that means the same.
#[unsafe(export_name = internal!("derrno_request_outcome"))]
pub extern "C" fn derrno_request_outcome(request: &Request) -> u8 {
    let effect = match request.outcome() {
        Outcome::Done => Effect::APPLIED,
        Outcome::Failed => Effect::NOT_APPLIED,
        Outcome::InDoubt => Effect::MAYBE_APPLIED,
    };
    effect.number()
}

/// See [`Request::doubt`].
#[unsafe(export_name = internal!("derrno_request_doubt"))]
pub extern "C" fn derrno_request_doubt(request: &Request) -> u8 {
    request.doubt().bits()
}

/// See [`Request::stop_reason`]. Zero is `None`.
#[unsafe(export_name = internal!("derrno_request_stop_reason"))]
pub extern "C" fn derrno_request_stop_reason(request: &Request) -> u8 {
    request.stop_reason().map_or(0, |reason| reason as u8)
}

/// See [`Request::attempts`].
#[unsafe(export_name = internal!("derrno_request_attempts"))]
pub extern "C" fn derrno_request_attempts(request: &Request) -> u32 {
    request.attempts()
}

/// See [`Request::lost`].
#[unsafe(export_name = internal!("derrno_request_lost"))]
pub extern "C" fn derrno_request_lost(request: &Request) -> u8 {
    request.lost().number()
}

/// See [`Request::lost_leader`].
#[unsafe(export_name = internal!("derrno_request_lost_leader"))]
pub extern "C" fn derrno_request_lost_leader(request: &Request) -> bool {
    request.lost_leader()
}

/// See [`Request::missing_facts`].
#[unsafe(export_name = internal!("derrno_request_missing_facts"))]
pub extern "C" fn derrno_request_missing_facts(request: &Request) -> u16 {
    request.missing_facts().bits()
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
pub extern "C" fn derrno_retry_after_fluss(pressure: f32) -> u32 {
    retry_after::fluss(pressure)
}
