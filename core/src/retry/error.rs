//! The error that the retry loop returns.

use core::error::Error;
use core::fmt;

use super::outcome::{Outcome, StopReason};
use crate::{Doubt, Facts, Status};

/// The error of a request that failed or is in doubt.
///
/// If the request failed, the [`source`](Error::source) is the error of the last attempt. If it is
/// in doubt, the sources print that error but cannot be downcast to it, and end with a [`Doubt`].
/// Code that searches them therefore cannot mistake the last rejection for the outcome.
///
/// # Examples
///
/// Check [`in_doubt`](Self::in_doubt) before you look at the last error. Here, the node may exist
/// because the first attempt created it:
///
/// ```
/// # #[cfg(feature = "std")] {
/// use std::time::Duration;
/// use derrno::codes::zookeeper::{CONNECTIONLOSS, NODEEXISTS};
/// use derrno::{Operation, Status, retry};
///
/// let mut errors = [CONNECTIONLOSS, NODEEXISTS].map(Status::from_code).into_iter();
/// let create = || Err(errors.next().unwrap());
///
/// let report = match retry(Duration::from_secs(30), Operation::UNIQUE, create) {
///     Ok(()) => "created",
///     Err(error) if error.in_doubt() => "may have been created",
///     Err(error) if error.status.is_some_and(|last| last.is(NODEEXISTS)) => "already existed",
///     Err(_) => "not created",
/// };
/// assert_eq!(report, "may have been created");
/// # }
/// ```
///
/// A [`Verification`](super::Verification) can resolve the doubt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RetryError<E> {
    /// Why the loop stopped.
    pub stop_reason: StopReason,
    /// Why the request may have been applied, taking all attempts into account. It is
    /// [`Doubt::NONE`] if the request definitely failed.
    pub doubt: Doubt,
    /// The facts that would have kept the request out of doubt. State those that are true of your
    /// deployment with [`Retry::facts`](super::Retry::facts).
    pub missing_facts: Facts,
    /// The number of attempts.
    pub attempts: u32,
    /// The status of the last attempt; `None` if no attempt was made. Its verdict says nothing
    /// about earlier attempts, so use [`in_doubt`](Self::in_doubt) for the outcome.
    pub status: Option<Status>,
    pub(super) last: Option<LastError<E>>,
}

impl<E> RetryError<E> {
    /// Returns the error of the last attempt, or `None` if there was none or it was abandoned.
    pub fn last_error(&self) -> Option<&E> {
        self.last.as_ref().map(|last| &last.0)
    }

    /// Like [`last_error`](Self::last_error), but discards the outcome.
    pub fn into_last_error(self) -> Option<E> {
        self.last.map(|last| last.0)
    }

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
        let (attempts, reason) = (self.attempts, self.stop_reason);
        let plural = if attempts == 1 { "" } else { "s" };
        write!(f, "{outcome} after {attempts} attempt{plural} ({reason})")?;
        if let Some(status) = self.status {
            write!(f, ": {status}")?;
        }
        // For an unknown reason, the sentence would only repeat "in doubt".
        if self.in_doubt() && !self.doubt.contains(Doubt::UNKNOWN) {
            write!(f, ". {}", self.doubt)?;
        }
        let mut separator = " Facts that would settle this, if true:";
        for name in self.missing_facts.names() {
            write!(f, "{separator} {name}")?;
            separator = ",";
        }
        if self.missing_facts != Facts::NONE {
            f.write_str(".")?;
        }
        Ok(())
    }
}

impl<E: Error + 'static> Error for RetryError<E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match (&self.last, self.in_doubt()) {
            (Some(last), true) => Some(last),
            (None, true) => Some(&self.doubt),
            (last, false) => Some(&last.as_ref()?.0),
        }
    }
}

/// Prints an error and its sources, but hides their types.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LastError<E>(pub(super) E);

impl<E: Error> fmt::Display for LastError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)?;
        core::iter::successors(self.0.source(), |error| (*error).source())
            .try_for_each(|source| write!(f, ": {source}"))
    }
}

impl<E: Error> Error for LastError<E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        Some(&Doubt::UNKNOWN)
    }
}

/// Marks a chain of errors as in doubt. [`RetryError`] is generic, so it cannot be searched for.
impl Error for Doubt {}
