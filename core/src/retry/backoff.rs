//! Capped exponential backoff with full jitter.

use crate::{Advice, Kind, Verdict};

/// The limit of the first pause. It doubles with each failure, up to a cap.
const FIRST_LIMIT_MS: u32 = 10;
/// Enough to exceed every cap.
const MAX_DOUBLINGS: u32 = 10;
/// Also the cap under contention, where a long pause only lets newer requests win again.
const MIN_CAP_MS: u32 = 100;
/// The most that a request can be late after the server has recovered.
pub(super) const OUTAGE_CAP_MS: u32 = 1_000;
/// Higher, because each retry adds to the load that caused the failure.
const OVERLOAD_CAP_MS: u32 = 10_000;

/// Returns whether the request lost a race with another one, on a server that works.
pub(super) fn is_contention(verdict: Verdict) -> bool {
    verdict.advice() == Advice::REDO || verdict.kind() == Kind::BUSY
}

/// Returns the longest pause after this failure of a request that began `elapsed_ms` ago.
pub(super) fn cap(verdict: Verdict, elapsed_ms: u32) -> u32 {
    match verdict.kind() {
        Kind::THROTTLED | Kind::EXHAUSTED => OVERLOAD_CAP_MS,
        _ if is_contention(verdict) => MIN_CAP_MS,
        // A short outage then delays the request by at most a quarter of its length.
        _ => (elapsed_ms / 4).clamp(MIN_CAP_MS, OUTAGE_CAP_MS),
    }
}

/// Returns a random pause of at most `cap` for a request that has failed this many times.
pub(super) fn pause(failures: u32, cap: u32, random: u32) -> u32 {
    let limit = FIRST_LIMIT_MS << failures.saturating_sub(1).min(MAX_DOUBLINGS);
    jitter(random, limit.min(cap) + 1)
}

/// Maps `random` to a number below `n`, or to 0 if `n` is 0. Only the low 15 bits of `random` need
/// to be random.
///
/// This uses two 16-bit products because a Cortex-M0 has no 64-bit multiplication.
pub(super) fn jitter(random: u32, n: u32) -> u32 {
    // Multiplying by 2^32 / phi moves the low bits to the top. C's `rand` may provide only 15.
    let fraction = random.wrapping_mul(0x9e37_79b1) >> 16;
    (n >> 16) * fraction + (((n & 0xffff) * fraction) >> 16)
}
