//! The error types that the retry loop accepts and returns.

use core::fmt;

use super::{Outcome, StopReason};
use crate::{Doubt, Facts, Status, ToCode, Verdict};

/// A description of a failed attempt, used as input to the retry loop.
///
/// Build one in [`Retry::classify_with`](super::Retry::classify_with) if you have more information
/// than the error code provides:
///
/// ```
/// use derrno::retry::Failure;
/// use derrno::codes::nats;
/// use derrno::{Advice, Status};
///
/// fn classify(status: &Status) -> Failure {
///     let mut failure = Failure::new(status);
///     if *status == nats::INSUFFICIENT_BUFFER {
///         // This buffer drains by itself.
///         failure.verdict = failure.verdict.with_advice(Advice::BACKOFF);
///     }
///     failure
/// }
/// # classify(&Status::new(nats::DOMAIN, 1));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The status to report.
    pub status: Status,
    /// The verdict to act on.
    pub verdict: Verdict,
    /// How long the server asked the client to wait, or 0 if it did not; see
    /// [`retry_after`](super::retry_after).
    pub retry_after_ms: u32,
    /// Whether the attempt failed before anything was sent, in which case it cannot have been
    /// applied.
    pub unsent: bool,
}

impl Failure {
    /// Creates a failure with the code and verdict of `error`.
    #[must_use]
    pub fn new(error: &impl ToCode) -> Failure {
        Failure {
            status: error.status(),
            verdict: error.verdict(),
            retry_after_ms: 0,
            unsent: false,
        }
    }

    /// Marks the attempt as having failed before anything was sent, for example while connecting.
    #[must_use]
    pub const fn unsent(self) -> Failure {
        Failure {
            unsent: true,
            ..self
        }
    }

    /// Adds facts, without discarding changes that the caller made to the verdict.
    pub(super) fn with(self, facts: Facts) -> Failure {
        if facts == Facts::NONE {
            return self;
        }
        // Passing the earlier facts again keeps the reasons that they added.
        let status = self.status.with(facts);
        Failure {
            status,
            verdict: self.verdict.given(status.facts()),
            ..self
        }
    }

    /// Sets how many milliseconds the server asked the client to wait.
    #[must_use]
    pub const fn retry_after(self, ms: u32) -> Failure {
        Failure {
            retry_after_ms: ms,
            ..self
        }
    }
}

/// An error that the retry loop can classify. It is implemented for every [`ToCode`] type, which
/// includes `std::io::Error`.
pub trait ToFailure {
    /// Describes the failed attempt.
    fn to_failure(&self) -> Failure;
}

impl<T: ToCode> ToFailure for T {
    fn to_failure(&self) -> Failure {
        Failure::new(self)
    }
}

impl ToFailure for Failure {
    fn to_failure(&self) -> Failure {
        *self
    }
}

/// The error returned by the retry loop when no attempt returned `Ok`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RetryError<E> {
    /// Whether the request was applied. This is [`Outcome::Done`] if the error shows that the
    /// request was applied, as a "duplicate message" error does. In that case there is no value to
    /// return.
    pub outcome: Outcome,
    /// Why the loop stopped; `None` if the outcome is [`Outcome::Done`].
    pub reason: Option<StopReason>,
    /// Why the request may have been applied, taking all attempts into account. It is
    /// [`Doubt::NONE`] unless the outcome is [`Outcome::InDoubt`].
    pub doubt: Doubt,
    /// The number of attempts.
    pub attempts: u32,
    /// The status of the last error; `None` if no attempt was made.
    pub status: Option<Status>,
    /// The last error; `None` if no attempt was made.
    pub error: Option<E>,
}

impl<E> RetryError<E> {
    /// Returns whether the request may have been applied, taking all attempts into account.
    #[must_use]
    pub fn in_doubt(&self) -> bool {
        self.outcome == Outcome::InDoubt
    }
}

impl<E> fmt::Display for RetryError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} after {} attempt{}",
            self.outcome,
            self.attempts,
            if self.attempts == 1 { "" } else { "s" }
        )?;
        if let Some(reason) = self.reason {
            write!(f, " ({reason})")?;
        }
        if let Some(status) = self.status {
            write!(f, ": {status}")?;
        }
        // For an unknown reason, the sentence would only repeat "in doubt".
        if self.doubt != Doubt::NONE && !self.doubt.contains(Doubt::UNKNOWN) {
            write!(f, ". {}", self.doubt)?;
        }
        Ok(())
    }
}

impl<E: core::error::Error + 'static> core::error::Error for RetryError<E> {
    fn source(&self) -> Option<&(dyn core::error::Error + 'static)> {
        self.error.as_ref().map(|error| error as _)
    }
}
