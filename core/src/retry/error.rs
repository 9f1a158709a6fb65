//! The error types that the retry loop accepts and returns.

use core::fmt;

use super::{Outcome, StopReason};
use crate::{Code, ToCode, Verdict};

/// A description of a failed attempt, used as input to the retry loop.
///
/// Build one in [`Retry::classify_with`](super::Retry::classify_with) if you have more information
/// than the error code provides:
///
/// ```
/// use derrno::retry::Failure;
/// use derrno::{Advice, Code, nats};
///
/// fn classify(code: &Code) -> Failure {
///     let mut failure = Failure::new(code);
///     if code.native() == nats::INSUFFICIENT_BUFFER {
///         failure.verdict = failure.verdict.with_advice(Advice::BACKOFF); // this buffer drains by itself
///     }
///     failure
/// }
/// # classify(&Code::new(nats::DOMAIN, 1));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The code to report.
    pub code: Code,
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
            code: error.code(),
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

    /// Sets how many milliseconds the server asked the client to wait.
    #[must_use]
    pub const fn retry_after(self, ms: u32) -> Failure {
        Failure {
            retry_after_ms: ms,
            ..self
        }
    }
}

/// An error that the retry loop can classify. It is implemented for every [`ToCode`] type and for
/// `std::io::Error`.
pub trait Classify {
    /// Describes the failed attempt.
    fn classify(&self) -> Failure;
}

impl<T: ToCode> Classify for T {
    fn classify(&self) -> Failure {
        Failure::new(self)
    }
}

impl Classify for Failure {
    fn classify(&self) -> Failure {
        *self
    }
}

/// Uses the wrapped [`Code`] or the OS error number. An error with neither is
/// [unlisted](Verdict::is_unlisted).
#[cfg(all(feature = "std", feature = "errno"))]
impl Classify for std::io::Error {
    fn classify(&self) -> Failure {
        let wrapped = self
            .get_ref()
            .and_then(|inner| inner.downcast_ref::<Code>())
            .copied();
        // `last_os_error` returns 0 after a failure that did not set errno. That value must not be
        // classified as a success.
        let from_os = || {
            self.raw_os_error()
                .filter(|number| *number != 0)
                .map(crate::errno::code)
        };
        Failure::new(
            &wrapped
                .or_else(from_os)
                .unwrap_or(Code::new(crate::errno::DOMAIN, -1)),
        )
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
    /// The number of attempts.
    pub attempts: u32,
    /// The code of the last error; `None` if no attempt was made.
    pub code: Option<Code>,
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
        self.code.map_or(Ok(()), |code| write!(f, ": {code}"))
    }
}

impl<E: core::error::Error + 'static> core::error::Error for RetryError<E> {
    fn source(&self) -> Option<&(dyn core::error::Error + 'static)> {
        self.error.as_ref().map(|error| error as _)
    }
}
