//! Retries a request until a deadline, and reports whether it is *done*, *failed* or *in doubt*.
//!
//! ```
//! # #[cfg(feature = "std")] {
//! # use derrno::Status;
//! # fn delete(_: &str) -> Result<(), Status> { Ok(()) }
//! use std::time::Duration;
//!
//! use derrno::{Situation, retry};
//!
//! let deleted = retry(Duration::from_secs(30), Situation::IDEMPOTENT, || delete("/old"));
//! assert!(deleted.is_ok());
//! # }
//! ```
//!
//! You supply a timeout and a [`Situation`](crate::Situation), which describes whether the request
//! is safe to retry. All other decisions are based on the error code. *In doubt* means that the
//! request may have been applied: report this to the user, and check whether the request was
//! applied before you retry it.
//!
//! The outcome takes all attempts into account, not only the last error. If the first attempt times
//! out and the second is rejected, the first may still have been applied, and the outcome is in
//! doubt.
//!
//! `Retry` implements the retry loop. It requires the `std` feature, or `embedded-hal-async` on a
//! device. Requests to one server should share a `Throttle`; see [`ThrottleState`] for details of
//! how long they wait. For a guide, see `docs/RETRY.md` in the repository.
//!
//! # Without the loop
//!
//! The loop drives two small state machines, which an event loop or firmware can also use directly:
//! a [`Request`] for each operation and a [`ThrottleState`] for each server. Neither uses a clock,
//! heap or lock.
//!
//! ```
//! # fn now() -> u32 { 0 }
//! # fn random() -> u32 { 0 }
//! # fn sleep(_: u32) {}
//! # fn create() -> i32 { 0 }
//! # fn read_back() -> Verification { Verification::Applied(()) }
//! use derrno::retry::{Outcome, Request, Step, ThrottleState, Verification};
//! use derrno::codes::zookeeper;
//! use derrno::Situation;
//!
//! fn create_once(throttle: &mut ThrottleState) -> Outcome {
//!     let mut request = Request::new(now(), 30_000, Situation::GUARDED).with_verify();
//!     loop {
//!         match request.poll(throttle, now()) {
//!             Step::Send | Step::Redo => {
//!                 let verdict = zookeeper::classify(create());
//!                 request.report(throttle, verdict, 0, now(), random());
//!             }
//!             Step::Verify => request.report_verification(read_back(), now(), random()),
//!             Step::Wait(ms) => sleep(ms),
//!             Step::Finished(outcome) => return outcome,
//!         }
//!     }
//! }
//! # assert_eq!(create_once(&mut ThrottleState::new()), Outcome::Done);
//! ```
//!
//! # How a result is handled
//!
//! 1. A code that means "the operation is still in progress" does not end the attempt. The same
//!    call is made again after 1 to 32 ms.
//! 2. The throttle records the server health that the response indicates.
//! 3. A success, or an error that shows that the request was already applied, ends the request as
//!    done.
//! 4. Any effect other than "not applied" puts the request in doubt until it is verified or an
//!    attempt succeeds.
//! 5. An unlisted code stops the request.
//! 6. Advice that rules out a retry also stops the request, unless an earlier attempt may have
//!    caused the error and the caller can verify whether it did. A lost transaction is only ever
//!    retried from the beginning.
//! 7. If the advice is to reconnect and the session was lost, the request stops unless the caller
//!    can renew the session.
//! 8. If the request is in doubt and a retry could apply it twice, the request is verified first.
//!    If verification is not possible, the request stops.
//! 9. If the next step would start at or after the deadline, the request stops immediately.

#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
mod clock;
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
mod error;
mod request;
pub mod retry_after;
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
mod run;
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
mod shared;
mod throttle;

use core::fmt;

#[cfg(feature = "embedded-hal-async")]
pub use clock::DelayClock;
pub use request::Request;
#[cfg(feature = "std")]
pub use run::retry;
pub use throttle::ThrottleState;
#[cfg(any(feature = "std", feature = "embedded-hal-async"))]
pub use {
    clock::Clock,
    error::{Failure, RetryError, ToFailure},
    run::{Attempt, Retry},
    shared::Throttle,
};

/// The timeout value for a [`Request`] that has no deadline.
pub const NO_TIMEOUT: u32 = u32::MAX;

/// What the caller should do next; see [`Request::poll`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
pub enum Step {
    /// Send the request, and report the result.
    Send,
    /// Run the whole transaction from the beginning, and report the result. This requires
    /// [`CAN_REDO`](crate::Situation::CAN_REDO).
    Redo,
    /// Check whether the request was applied, and report the result. This requires
    /// [`Request::with_verify`].
    Verify,
    /// Poll again after this many milliseconds (at least 1). Polling earlier is harmless.
    Wait(u32),
    /// The request has finished.
    Finished(Outcome),
}

/// How a request ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
#[repr(u8)]
pub enum Outcome {
    /// The request was applied.
    Done = 1,
    /// The request was definitely not applied.
    Failed = 2,
    /// The request may have been applied.
    InDoubt = 3,
}

impl Outcome {
    /// Returns `"done"`, `"failed"` or `"in_doubt"`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Outcome::Done => "done",
            Outcome::Failed => "failed",
            Outcome::InDoubt => "in_doubt",
        }
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(if *self == Outcome::InDoubt {
            "in doubt"
        } else {
            self.name()
        })
    }
}

/// The reason that a request stopped without succeeding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
#[non_exhaustive]
#[repr(u8)]
pub enum StopReason {
    /// Retrying would not fix the error.
    NotRetryable = 1,
    /// The error code is not in the table.
    Unlisted = 2,
    /// A retry could apply the request twice.
    NotIdempotent = 3,
    /// The deadline has passed, or would pass before the next attempt.
    Deadline = 4,
    /// The server asked the client not to retry.
    Pushback = 5,
    /// A session or handle was lost, and the caller did not set
    /// [`CAN_RENEW`](crate::Situation::CAN_RENEW).
    SessionLost = 6,
    /// The caller cancelled the request.
    Cancelled = 7,
    /// A result was reported when no attempt was in flight.
    Misuse = 8,
}

impl StopReason {
    /// Returns the reason whose discriminant is `number`, if there is one.
    #[must_use]
    pub const fn from_number(number: u8) -> Option<StopReason> {
        Some(match number {
            1 => StopReason::NotRetryable,
            2 => StopReason::Unlisted,
            3 => StopReason::NotIdempotent,
            4 => StopReason::Deadline,
            5 => StopReason::Pushback,
            6 => StopReason::SessionLost,
            7 => StopReason::Cancelled,
            8 => StopReason::Misuse,
            _ => return None,
        })
    }

    /// Returns the name in snake case, such as `"not_idempotent"`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            StopReason::NotRetryable => "not_retryable",
            StopReason::Unlisted => "unlisted",
            StopReason::NotIdempotent => "not_idempotent",
            StopReason::Deadline => "deadline",
            StopReason::Pushback => "pushback",
            StopReason::SessionLost => "session_lost",
            StopReason::Cancelled => "cancelled",
            StopReason::Misuse => "misuse",
        }
    }
}

impl fmt::Display for StopReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            StopReason::NotRetryable => "the error is not retryable",
            StopReason::Unlisted => "the error code is unknown",
            StopReason::NotIdempotent => "a retry could apply it twice",
            StopReason::Deadline => "the deadline was reached",
            StopReason::Pushback => "the server asked not to retry",
            StopReason::SessionLost => "the session or handle was lost",
            StopReason::Cancelled => "it was cancelled",
            StopReason::Misuse => "a result was reported without an attempt",
        })
    }
}

/// The result of checking whether an in-doubt request was applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
pub enum Verification<T = ()> {
    /// The check failed or was inconclusive. The check is retried after a backoff delay.
    Unknown,
    /// This request was applied, as opposed to an identical request from another client. The retry
    /// loop returns the contained value.
    Applied(T),
    /// No part of the request was applied. The read must be authoritative: a stale replica can
    /// cause a duplicate write.
    NotApplied,
}

/// Maps `random` to a number below `n`, or to 0 if `n` is 0. Only the low 15 bits of `random` need
/// to be random.
///
/// This uses two 16-bit products because a Cortex-M0 has no 64-bit multiplication.
#[cfg_attr(not(target_pointer_width = "64"), inline(never))]
fn jitter(random: u32, n: u32) -> u32 {
    let fraction = random.wrapping_mul(0x9e37_79b1) >> 16;
    (n >> 16) * fraction + (((n & 0xffff) * fraction) >> 16)
}

/// Returns the time from `now` to `then`, or 0 if `then` has passed.
const fn until(then: u32, now: u32) -> u32 {
    let left = then.wrapping_sub(now);
    if left > i32::MAX as u32 { 0 } else { left }
}
