//! The error of a ready-made call, and those of its steps.

use std::error::Error;
use std::fmt;
use std::iter::successors;

use derrno::retry::{Outcome, RetryError, StopReason};
use derrno::{Doubt, Facts, Kind, Status, ToStatus};

#[cfg(feature = "async-nats")]
use super::resume::Resume;
use crate::{ClientError, UNKNOWN, from_error};

type Source = Box<dyn Error + Send + Sync>;

/// The error of every ready-made call. Unless it is [in doubt](Self::in_doubt), the call has
/// failed: it was not applied, and never will be.
///
/// ```
/// # async fn example(zk: derrno_clients::ZooKeeper) -> anyhow::Result<()> {
/// match zk.delete("/jobs/17", Some(0)).await {
///     Ok(()) => println!("the job is ours"),
///     Err(error) if error.is_conflict() => println!("the job has changed"),
///     Err(error) if error.failed_with() == Some(&zookeeper_client::Error::NoNode) => {
///         println!("another worker has taken the job")
///     }
///     Err(error) => return Err(error.into()),
/// }
/// # Ok(()) }
/// ```
///
/// If the call has failed, the [`source`](Error::source) is the client's error. If it is in doubt,
/// the source prints that error but cannot be downcast to it, so that the rejection of a second
/// copy is not mistaken for the outcome. A retry loop around a call never retries one that is in
/// doubt.
#[derive(Debug)]
pub struct CallError(pub(super) Box<Details>);

#[derive(Debug)]
pub(super) struct Details {
    in_doubt: bool,
    stop_reason: StopReason,
    attempts: u32,
    status: Status,
    message: String,
    source: Source,
    #[cfg(feature = "async-nats")]
    pub(super) resume: Option<Resume>,
    #[cfg(feature = "zookeeper-client")]
    pub(super) receipt: Option<String>,
}

impl CallError {
    /// Returns whether the write may have been applied, or may still be.
    #[must_use]
    pub fn in_doubt(&self) -> bool {
        self.0.in_doubt
    }

    /// Returns whether the call failed because another write came first: the key or node exists,
    /// or has another revision or version. This is `false` if the call is in doubt.
    #[must_use]
    pub fn is_conflict(&self) -> bool {
        let kind = self.to_status().verdict().kind();
        kind == Kind::CONFLICT || kind == Kind::ALREADY_EXISTS
    }

    /// Returns the client's error of this type, or `None` if there is none or the call is in doubt.
    #[must_use]
    pub fn failed_with<E: ClientError + Error + 'static>(&self) -> Option<&E> {
        successors(self.source(), |error| (*error).source()).find_map(|error| error.downcast_ref())
    }

    /// Returns the status of the whole call, as [`from_error`] does. If the call is in doubt, that
    /// is an unknown code, because the last attempt says nothing about the earlier ones.
    pub fn status(&self) -> Status {
        from_error(self)
    }

    /// Returns why the call stopped retrying.
    #[must_use]
    pub fn stop_reason(&self) -> StopReason {
        self.0.stop_reason
    }

    /// Returns the number of attempts, which is zero if an argument was refused.
    #[must_use]
    pub fn attempts(&self) -> u32 {
        self.0.attempts
    }

    /// Returns what is needed to resume a NATS write, or `None` if it is not in doubt.
    #[cfg(feature = "async-nats")]
    #[must_use]
    pub fn resume(&self) -> Option<Resume> {
        self.0.resume.clone().filter(|_| self.in_doubt())
    }

    /// Returns the receipt to [settle](crate::ZooKeeper::settle) a ZooKeeper write with, or `None`
    /// if it is not in doubt.
    #[cfg(feature = "zookeeper-client")]
    #[must_use]
    pub fn receipt(&self) -> Option<&str> {
        self.0.receipt.as_deref().filter(|_| self.in_doubt())
    }

    /// Converts the loop's error. `stop` is the ending of a step that stopped the loop.
    pub(super) fn new(error: RetryError<Setback>, stop: Option<Ending>) -> CallError {
        let (in_doubt, attempts) = (error.in_doubt(), error.attempts);
        let (mut stop_reason, mut message) = (error.stop_reason, error.to_string());
        let last = error.into_last_error();
        let mut last = last.unwrap_or_else(|| Setback::new(UNKNOWN, stop_reason.to_string()));
        if let Some((reason, note)) = stop {
            (last.stop_reason, last.note) = (Some(reason), Some(note));
        }
        stop_reason = last.stop_reason.unwrap_or(stop_reason);
        if !in_doubt || last.stop_reason.is_some() {
            message = last.describe(in_doubt, attempts);
        }
        CallError::from_parts(last, in_doubt, stop_reason, attempts, message)
    }

    /// Ends a call that cannot be sent. It has failed, unless it resumes one that is in doubt.
    pub(super) fn refused(mistake: Setback, is_resumed: bool) -> CallError {
        let message = mistake.describe(is_resumed, 0);
        let stop_reason = mistake.stop_reason.unwrap_or(StopReason::InvalidOptions);
        CallError::from_parts(mistake, is_resumed, stop_reason, 0, message)
    }

    /// Converts the source, if it has the type `A`.
    pub(super) fn map_source<A, B>(mut self) -> CallError
    where
        A: Error + 'static,
        B: From<A> + Error + Send + Sync + 'static,
    {
        self.0.source = match self.0.source.downcast::<A>() {
            Ok(error) => Box::new(B::from(*error)),
            Err(other) => other,
        };
        self
    }

    fn from_parts(
        last: Setback,
        in_doubt: bool,
        stop_reason: StopReason,
        attempts: u32,
        message: String,
    ) -> CallError {
        let source: Source = match in_doubt {
            true => Box::new(Hidden(last.source)),
            false => last.source,
        };
        CallError(Box::new(Details {
            in_doubt,
            stop_reason,
            attempts,
            status: last.status,
            message,
            source,
            #[cfg(feature = "async-nats")]
            resume: None,
            #[cfg(feature = "zookeeper-client")]
            receipt: None,
        }))
    }
}

impl crate::sealed::Sealed for CallError {}

impl ClientError for CallError {
    /// The client's error alone can look like doubt, which the call has already ruled out.
    fn to_status(&self) -> Status {
        match self.in_doubt() {
            true => UNKNOWN,
            false => self.0.status.with_facts(Facts::NOT_SENT),
        }
    }
}

impl fmt::Display for CallError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.message)
    }
}

impl Error for CallError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        Some(&*self.0.source)
    }
}

/// Prints the last error of a call that is in doubt, but hides its type.
#[derive(Debug)]
struct Hidden(Source);

impl fmt::Display for Hidden {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl Error for Hidden {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        Some(&Doubt::UNKNOWN)
    }
}

/// Why a step stopped its call, and the explanation for the user.
pub(super) type Ending = (StopReason, String);

/// The error of one step.
pub(super) struct Setback {
    pub(super) status: Status,
    pub(super) source: Source,
    /// What the source does not say.
    note: Option<String>,
    /// Replaces the loop's reason if the call ends with this error.
    stop_reason: Option<StopReason>,
    is_final: bool,
}

impl Setback {
    pub(super) fn new(status: Status, source: impl Into<Source>) -> Setback {
        Setback {
            status,
            source: source.into(),
            note: None,
            stop_reason: None,
            is_final: false,
        }
    }

    /// Ends a call that is in doubt, without sending anything.
    pub(super) fn stop(reason: StopReason, note: &str) -> Setback {
        Setback::new(UNKNOWN, note).stopping(reason, note)
    }

    /// Ends the call with this error, without sending anything.
    pub(super) fn stopping(mut self, reason: StopReason, note: &str) -> Setback {
        self.is_final = true;
        self.unsent().noting(note).ending_with(reason)
    }

    pub(super) fn as_stop(&self) -> Option<Ending> {
        Some((self.stop_reason?, self.note.clone()?)).filter(|_| self.is_final)
    }

    /// States that the caller's write was not sent in this step.
    pub(super) fn unsent(mut self) -> Setback {
        self.status = self.status.with_facts(Facts::NOT_SENT);
        self
    }

    pub(super) fn noting(mut self, note: impl Into<String>) -> Setback {
        self.note = Some(note.into());
        self
    }

    pub(super) fn ending_with(mut self, reason: StopReason) -> Setback {
        self.stop_reason = Some(reason);
        self
    }

    fn describe(&self, in_doubt: bool, attempts: u32) -> String {
        let outcome = match in_doubt {
            true => Outcome::InDoubt,
            false => Outcome::Failed,
        };
        let when = match attempts {
            0 => String::new(),
            1 => " after 1 attempt".to_owned(),
            _ => format!(" after {attempts} attempts"),
        };
        match &self.note {
            Some(note) => format!("{outcome}{when}: {note}"),
            None => format!("{outcome}{when}: {}", self.source),
        }
    }
}

impl<E: ClientError + Error + Send + Sync + 'static> From<E> for Setback {
    fn from(error: E) -> Setback {
        Setback::new(from_error(&error), error)
    }
}

impl ToStatus for Setback {
    fn status(&self) -> Status {
        self.status
    }

    fn verdict(&self) -> derrno::Verdict {
        self.status.verdict()
    }
}
