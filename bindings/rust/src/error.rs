//! One error type for an attempt that can fail in several ways.

use std::ops::Deref;
use std::time::Duration;
use std::{fmt, io};

use derrno::retry::Failure;
use derrno::{Effect, Status, ToStatus, Verdict};

use crate::{ClientError, UNKNOWN, find, from_dyn, from_error};

type Source = dyn std::error::Error + Send + Sync;

/// Any error, together with its verdict. The retry loop accepts it without `classify_with`.
///
/// `?` converts every [`ClientError`], `io::Error` and `Box<dyn Error + Send + Sync>` to this
/// type. [`from_dyn`] finds the verdict again if you wrap the error, even transparently.
///
/// ```
/// use derrno::{Kind, Status, ToStatus, codes::errno};
/// use derrno_clients::Error;
///
/// fn attempt(number: &str) -> Result<u32, Error> {
///     let invalid = Status::from_code(errno::EINVAL).with_facts(derrno::Facts::NOT_SENT);
///     let number = number.parse().map_err(|error| Error::with_status(invalid, error))?;
///     Err(zookeeper_client::Error::NoNode)?;
///     Ok(number)
/// }
///
/// assert!(!attempt("x").unwrap_err().verdict().in_doubt());
/// assert_eq!(attempt("7").unwrap_err().verdict().kind(), Kind::NOT_FOUND);
/// ```
#[derive(Debug)]
pub struct Error(Classified);

/// The source of an [`Error`]. A transparent wrapper hides the error itself, but not its source.
pub(crate) struct Classified {
    pub(crate) failure: Failure,
    /// Converting an `anyhow::Error` to a plain box would prevent downcasting.
    error: Box<dyn Deref<Target = Source> + Send + Sync>,
}

impl Error {
    /// Wraps an error of your own, and keeps its status, verdict and requested delay.
    ///
    /// If one of its sources is in doubt, so is the result, unless the facts of your status rule
    /// that out. If that source is a `RetryError`, the result is also never retried.
    pub fn new(error: impl ToStatus + std::error::Error + Send + Sync + 'static) -> Error {
        Error::classified(Failure::new(&error), error.into())
    }

    /// Gives a status to any error or message. The retry loop treats a successful status as an
    /// unknown error. As with [`new`](Self::new), only facts can remove the doubt of `error`.
    pub fn with_status(status: Status, error: impl Into<Box<Source>>) -> Error {
        Error::classified(Failure::new(&status), error.into())
    }

    /// Wraps an `anyhow::Error` or a similar box, and classifies it with [`from_dyn`].
    pub fn boxed(error: impl Deref<Target = Source> + Send + Sync + 'static) -> Error {
        let (failure, error) = (from_dyn(&*error), Box::new(error));
        Error(Classified { failure, error })
    }

    /// Returns the original error, which you can downcast.
    #[must_use]
    pub fn get_ref(&self) -> &Source {
        &**self.0.error
    }

    fn classified(mut failure: Failure, error: Box<Source>) -> Error {
        if let Some(cause) = find(&*error).filter(|cause| cause.verdict.in_doubt()) {
            let remaining = cause.status.with_facts(failure.status.facts()).verdict();
            if cause.status == UNKNOWN && remaining.in_doubt() {
                failure = cause;
            } else if !failure.verdict.doubt().contains(remaining.doubt()) {
                failure.verdict = failure.verdict.with_effect(Effect::MAYBE_APPLIED);
            }
        }
        let error = Box::new(error);
        Error(Classified { failure, error })
    }
}

impl<E: ClientError + std::error::Error + Send + Sync + 'static> From<E> for Error {
    fn from(error: E) -> Error {
        Error::with_status(from_error(&error), error)
    }
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Error {
        Error::boxed(Box::<Source>::from(error))
    }
}

impl From<Box<Source>> for Error {
    fn from(error: Box<Source>) -> Error {
        Error::boxed(error)
    }
}

impl ToStatus for Error {
    fn status(&self) -> Status {
        self.0.failure.status
    }

    fn verdict(&self) -> Verdict {
        self.0.failure.verdict
    }

    fn retry_after(&self) -> Option<Duration> {
        ToStatus::retry_after(&self.0.failure)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self.get_ref(), f)
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        Some(&self.0)
    }
}

impl fmt::Debug for Classified {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self}: {:?}", &**self.error)
    }
}

impl fmt::Display for Classified {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.failure.status, f)
    }
}

impl std::error::Error for Classified {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        self.error.source()
    }
}
