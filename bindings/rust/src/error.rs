//! One error type for an attempt that can fail in several ways.

use std::ops::Deref;
use std::time::Duration;
use std::{fmt, io};

use derrno::{Effect, Facts, Status, ToStatus, Verdict};

use crate::{ClientError, UNKNOWN, find, from_error};

type Source = dyn std::error::Error + Send + Sync;

/// Any error, together with its verdict.
///
/// [`from_error`] keeps its doubt through any wrapper that preserves the chain of
/// [sources](std::error::Error::source). Its [`status`](ToStatus::status) alone can have less
/// doubt, so a wrapper that implements [`ToStatus`] must also forward the verdict.
///
/// `?` and `From` convert the errors of the enabled clients, `io::Error`, `anyhow::Error` and
/// `Box<dyn Error + Send + Sync>`, and classify them as [`from_error`] does.
///
/// ```
/// use derrno::{Facts, Kind, Status, ToStatus, codes::errno};
/// use derrno_clients::Error;
///
/// fn attempt(number: &str) -> Result<u32, Error> {
///     let invalid = Status::from_code(errno::EINVAL).with_facts(Facts::NOT_SENT);
///     let number = number.parse().map_err(|error| Error::new(invalid, error))?;
///     Err(zookeeper_client::Error::NoNode)?;
///     Ok(number)
/// }
///
/// assert!(!attempt("x").unwrap_err().verdict().in_doubt());
/// assert_eq!(attempt("7").unwrap_err().verdict().kind(), Kind::NOT_FOUND);
/// ```
#[derive(Debug)]
pub struct Error(Classified);

/// What derrno knows about an error. The verdict can have more doubt than that of the status.
#[derive(Clone, Copy)]
pub(crate) struct Class {
    pub(crate) status: Status,
    pub(crate) verdict: Verdict,
    retry_after: Option<Duration>,
}

impl Class {
    pub(crate) fn of(error: &impl ToStatus) -> Class {
        Class {
            status: error.status(),
            verdict: error.verdict(),
            retry_after: error.retry_after(),
        }
    }
}

/// The source of an [`Error`]. A transparent wrapper hides the error itself, but not its source.
pub(crate) struct Classified {
    pub(crate) class: Class,
    /// Converting an `anyhow::Error` to a plain box would prevent downcasting.
    error: Box<dyn Deref<Target = Source> + Send + Sync>,
}

impl Error {
    /// Gives a status to any error or message. The retry loop treats a successful status as an
    /// unknown error.
    ///
    /// Only the facts of `status` can remove doubt. So the result is in doubt if `error` is, or if
    /// it has a source that is in doubt or is not recognized. After a `RetryError` that is in
    /// doubt, it is also never retried.
    pub fn new(status: impl ToStatus, error: impl Into<Box<Source>>) -> Error {
        let (mut class, error) = (Class::of(&status), error.into());
        let facts = class.status.facts();
        let remaining = match find(&*error) {
            Some(cause) if cause.status == UNKNOWN && cause.verdict.given(facts).in_doubt() => {
                return Error::with_class(cause, error);
            }
            Some(cause) => cause.verdict.given(facts),
            None if error.source().is_some() => UNKNOWN.with_facts(facts).verdict(),
            None => class.verdict,
        };
        if !class.verdict.doubt().contains(remaining.doubt()) {
            class.verdict = class.verdict.with_effect(Effect::MAYBE_APPLIED);
        }
        Error::with_class(class, error)
    }

    /// Adds facts about the call that failed, such as [`Facts::NOT_SENT`] for a failure to connect.
    #[must_use]
    pub fn with_facts(mut self, facts: Facts) -> Error {
        let class = &mut self.0.class;
        class.status = class.status.with_facts(facts);
        class.verdict = class.verdict.given(class.status.facts());
        self
    }

    /// Returns the original error, which you can downcast.
    #[must_use]
    pub fn get_ref(&self) -> &Source {
        &**self.0.error
    }

    fn with_class(
        class: Class,
        error: impl Deref<Target = Source> + Send + Sync + 'static,
    ) -> Error {
        let error = Box::new(error);
        Error(Classified { class, error })
    }

    fn erased(error: impl Deref<Target = Source> + Send + Sync + 'static) -> Error {
        Error::with_class(find(&*error).unwrap_or(Class::of(&UNKNOWN)), error)
    }
}

impl<E: ClientError + std::error::Error + Send + Sync + 'static> From<E> for Error {
    fn from(error: E) -> Error {
        Error::with_class(Class::of(&from_error(&error)), Box::<Source>::from(error))
    }
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Error {
        Error::erased(Box::<Source>::from(error))
    }
}

impl From<Box<Source>> for Error {
    fn from(error: Box<Source>) -> Error {
        Error::erased(error)
    }
}

#[cfg(feature = "anyhow")]
impl From<anyhow::Error> for Error {
    fn from(error: anyhow::Error) -> Error {
        Error::erased(error)
    }
}

impl ToStatus for Error {
    fn status(&self) -> Status {
        self.0.class.status
    }

    fn verdict(&self) -> Verdict {
        self.0.class.verdict
    }

    fn retry_after(&self) -> Option<Duration> {
        self.0.class.retry_after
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
        fmt::Display::fmt(&self.class.status, f)
    }
}

impl std::error::Error for Classified {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        self.error.source()
    }
}
