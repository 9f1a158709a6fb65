//! The error that the retry loop returns.

use core::fmt;

use super::outcome::{Outcome, StopReason};
use crate::{Doubt, Status};

/// The error of a request that failed or is in doubt.
///
/// To return it as an `io::Error`, use `map_err(io::Error::other)`. An outer loop does not retry
/// such an error.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RetryError<E> {
    /// Why the loop stopped.
    pub reason: StopReason,
    /// Why the request may have been applied, taking all attempts into account. It is
    /// [`Doubt::NONE`] if the request definitely failed.
    pub doubt: Doubt,
    /// The number of attempts.
    pub attempts: u32,
    /// The status of the last attempt; `None` if no attempt was made. Its verdict says nothing
    /// about earlier attempts, so use [`in_doubt`](Self::in_doubt) for the outcome.
    pub status: Option<Status>,
    /// The error of the last attempt; `None` if no attempt was made.
    pub error: Option<E>,
}

impl<E> RetryError<E> {
    /// Returns whether the request may have been applied, taking all attempts into account.
    #[must_use]
    pub fn in_doubt(&self) -> bool {
        self.doubt != Doubt::NONE
    }
}

impl<E> fmt::Display for RetryError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let outcome = if self.in_doubt() {
            Outcome::InDoubt
        } else {
            Outcome::Failed
        };
        let (attempts, reason) = (self.attempts, self.reason);
        let plural = if attempts == 1 { "" } else { "s" };
        write!(f, "{outcome} after {attempts} attempt{plural} ({reason})")?;
        if let Some(status) = self.status {
            write!(f, ": {status}")?;
        }
        // For an unknown reason, the sentence would only repeat "in doubt".
        if self.in_doubt() && !self.doubt.contains(Doubt::UNKNOWN) {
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
