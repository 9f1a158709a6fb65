//! The options of a request, and the description of a failed attempt.

use core::time::Duration;

use super::operation::Operation;
use super::outcome::StopReason;
use super::retry_after::NEVER;
use crate::{Facts, Status, ToStatus, Verdict};

/// The value of [`Options::timeout_ms`] or [`Options::dedup_window_ms`] that never expires.
pub const FOREVER: u32 = u32::MAX;

/// The longest timeout of a unique request that states no deduplication window. A timeout does not
/// show which system it came from, so this is safe for the shortest default window, JetStream's.
const MAX_UNSTATED_TIMEOUT_MS: u32 = 60_000;

/// The options of a [`Request`](super::Request). Times are in milliseconds, and finite times are
/// capped at 24.8 days.
///
/// A request whose options contradict each other fails before its first attempt, with
/// [`StopReason::InvalidOptions`]. These are the contradictions:
///
/// - `UNIQUE` with `rereads`, or `SEVERAL_STEPS` with `rereads` or `transaction`.
/// - `can_verify` for `READ`, which has nothing to verify, or for `SEVERAL_STEPS`, where one step
///   says nothing about the others.
/// - The fact `NOT_SENT`, which cannot hold for every attempt, or the facts `READ` and
///   `SEVERAL_STEPS` without the operation of the same name.
/// - The fact `BEFORE_COMMIT`, which describes one statement of an open transaction, with
///   `transaction` or `new_session`.
/// - A deduplication window for an operation other than `UNIQUE`.
/// - A shortest pause that exceeds the longest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Options {
    /// How long to keep retrying, or [`FOREVER`]. Zero allows one attempt.
    pub timeout_ms: u32,
    /// What a second copy of the request would do.
    pub operation: Operation,
    /// Facts that hold for every attempt. They are added to the facts of each failure.
    pub facts: Facts,
    /// Whether the caller can check if the request was applied, which enables
    /// [`Step::Verify`](super::Step::Verify).
    pub can_verify: bool,
    /// The shortest pause before a retry.
    pub min_pause_ms: u32,
    /// The longest pause before a retry, unless the server asks for more. Zero sets no limit
    /// beyond that of the backoff.
    pub max_pause_ms: u32,
    /// How long the server remembers the key of a unique request: [`FOREVER`] for a primary key or
    /// a path, or zero if unstated, which allows a timeout of up to one minute.
    ///
    /// A resend that arrives after the window is stored again. To leave it time to arrive, a
    /// request whose timeout exceeds half of the window fails before its first attempt, with
    /// [`StopReason::DedupWindow`].
    pub dedup_window_ms: u32,
}

impl Options {
    /// Creates options with the defaults for everything else.
    #[must_use]
    pub const fn new(timeout_ms: u32, operation: Operation) -> Options {
        Options {
            timeout_ms,
            operation,
            facts: Facts::NONE,
            can_verify: false,
            min_pause_ms: 0,
            max_pause_ms: 0,
            dedup_window_ms: 0,
        }
    }

    /// Returns why a request with these options must not start.
    pub(super) const fn error(&self) -> Option<StopReason> {
        let (operation, facts) = (self.operation, self.facts);
        let is_read = operation.is(Operation::READ);
        let has_steps = operation.is(Operation::SEVERAL_STEPS);
        let is_unique = operation.is(Operation::UNIQUE);
        let leaves_transaction = operation.is_transaction() || operation.accepts_new_session();
        let max_timeout_ms = match self.dedup_window_ms {
            0 => MAX_UNSTATED_TIMEOUT_MS,
            FOREVER => FOREVER,
            stated => stated / 2,
        };
        if !operation.is_valid()
            || self.can_verify && (is_read || has_steps)
            || facts.contains(Facts::NOT_SENT)
            || facts.contains(Facts::READ) && !is_read
            || facts.contains(Facts::SEVERAL_STEPS) && !has_steps
            || facts.contains(Facts::BEFORE_COMMIT) && leaves_transaction
            || self.dedup_window_ms != 0 && !is_unique
            || self.max_pause_ms != 0 && self.min_pause_ms > self.max_pause_ms
        {
            Some(StopReason::InvalidOptions)
        } else if is_unique && self.timeout_ms > max_timeout_ms {
            Some(StopReason::DedupWindow)
        } else {
            None
        }
    }
}

/// A description of a failed attempt, used as input to the retry loop.
///
/// Build one in `Retry::classify_with` if you know more than the error code shows:
///
/// ```
/// use derrno::retry::Failure;
/// use derrno::codes::nats;
/// use derrno::{Advice, Status};
///
/// fn classify(status: &Status) -> Failure {
///     let mut failure = Failure::new(status);
///     if status.is(nats::INSUFFICIENT_BUFFER) {
///         // This buffer drains by itself.
///         failure.verdict = failure.verdict.with_advice(Advice::BACKOFF);
///     }
///     failure
/// }
/// # classify(&Status::new(nats::DOMAIN, 1));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failure {
    /// The status to report.
    pub status: Status,
    /// The verdict to act on.
    pub verdict: Verdict,
    /// How long the server asked the client to wait, or 0 if it did not; see
    /// [`retry_after`](super::retry_after).
    pub retry_after_ms: u32,
    /// Whether the attempt failed before any of its steps was sent, in which case it cannot have
    /// been applied.
    pub unsent: bool,
}

impl Failure {
    /// Creates a failure with the status, the verdict and the requested delay of `error`.
    #[must_use]
    pub fn new(error: &impl ToStatus) -> Failure {
        error.to_failure()
    }

    /// Creates a failure that has this verdict instead of that of `status`. This links no table.
    #[must_use]
    pub const fn with_verdict(status: Status, verdict: Verdict) -> Failure {
        Failure {
            status,
            verdict,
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

impl ToStatus for Failure {
    fn status(&self) -> Status {
        self.status
    }

    fn verdict(&self) -> Verdict {
        self.verdict
    }

    fn retry_after(&self) -> Option<Duration> {
        match self.retry_after_ms {
            0 => None,
            NEVER => Some(Duration::MAX),
            ms => Some(Duration::from_millis(ms.into())),
        }
    }

    fn to_failure(&self) -> Failure {
        *self
    }
}

/// Converts a duration to milliseconds. Only `Duration::MAX` becomes [`FOREVER`].
pub(crate) fn milliseconds(duration: Duration) -> u32 {
    if duration == Duration::MAX {
        return FOREVER;
    }
    u32::try_from(duration.as_millis()).map_or(FOREVER - 1, |ms| ms.min(FOREVER - 1))
}
