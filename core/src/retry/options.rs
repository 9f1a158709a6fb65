//! The options of a request, and the description of a failed attempt.

use core::time::Duration;

use super::operation::Operation;
use super::retry_after::NEVER;
use crate::{Advice, Facts, Status, ToStatus, Verdict};

/// The value of [`Options::timeout_ms`] or [`Options::dedup_window_ms`] that never expires.
pub const FOREVER: u32 = u32::MAX;

/// The deduplication window of a unique request that states none. A timeout does not show which
/// system it came from, so this is the shortest default window, JetStream's.
const UNSTATED_WINDOW_MS: u32 = 120_000;

/// The options of a [`Request`](super::Request). Times are in milliseconds, and finite times are
/// capped at 24.8 days.
///
/// A request whose options contradict each other stops before its first attempt, with
/// [`InvalidOptions`](super::StopReason::InvalidOptions). These are the contradictions:
///
/// - `UNIQUE` with `rereads`, or `SEVERAL_STEPS` with `rereads` or `transaction`.
/// - `can_verify` for `READ`, which has nothing to verify, or for `SEVERAL_STEPS`, where one step
///   says nothing about the others.
/// - The fact `NOT_SENT`, which cannot hold for every attempt, or the facts `READ` and
///   `SEVERAL_STEPS` without the operation of the same name.
/// - The fact `BEFORE_COMMIT`, which describes one statement of an open transaction, with
///   `READ`, `transaction` or `new_session`.
/// - A deduplication window for an operation other than `UNIQUE`.
/// - `resumed` for an operation other than `UNIQUE` and `IDEMPOTENT`, or without the age of a key
///   that expires.
/// - A shortest pause that exceeds the longest.
///
/// # Examples
///
/// Resume an insert that a reset interrupted, with the same primary key. The
/// [module's example](super#without-the-loop) shows the loop that follows.
///
/// ```
/// use derrno::Operation;
/// use derrno::retry::{FOREVER, Options, Outcome, Request, Step};
/// # let now = 0;
///
/// let mut options = Options::new(30_000, Operation::UNIQUE);
/// options.dedup_window_ms = FOREVER; // the row is never deleted
/// options.resumed = true;
///
/// let mut request = Request::new(&options, now);
/// assert_eq!(request.outcome(), Outcome::InDoubt); // the earlier call may have stored it
/// assert_eq!(request.poll(now), Step::Send);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Options {
    /// How long to keep retrying, or [`FOREVER`]. Zero allows one attempt.
    pub timeout_ms: u32,
    /// What an attempt does.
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
    /// a path, or zero if unstated, which means two minutes.
    ///
    /// The window starts with the first attempt that may have been applied. A resend that arrives
    /// after it is stored again, so to leave it time to arrive, none starts in its second half.
    pub dedup_window_ms: u32,
    /// Whether this request repeats an earlier call that may have been applied. It then starts in
    /// doubt, even if its options are refused.
    pub resumed: bool,
    /// For a resumed request, how long ago its key was first sent, or zero if unstated. A stated
    /// age implies `resumed`.
    pub key_age_ms: u32,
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
            resumed: false,
            key_age_ms: 0,
        }
    }

    pub(super) const fn is_resumed(&self) -> bool {
        self.resumed || self.key_age_ms != 0
    }

    /// Returns how long a write in doubt may be resent, or [`FOREVER`].
    pub(super) const fn half_window_ms(&self) -> u32 {
        match self.dedup_window_ms {
            _ if !self.operation.is(Operation::UNIQUE) => FOREVER,
            FOREVER => FOREVER,
            0 => UNSTATED_WINDOW_MS / 2,
            stated => stated / 2,
        }
    }

    pub(super) const fn is_valid(&self) -> bool {
        let (operation, facts) = (self.operation, self.facts);
        let is_read = operation.is(Operation::READ);
        let has_steps = operation.is(Operation::SEVERAL_STEPS);
        let leaves_transaction = operation.is_transaction() || operation.accepts_new_session();
        let lacks_age = self.key_age_ms == 0 && self.half_window_ms() != FOREVER;
        let is_contradictory = self.can_verify && (is_read || has_steps)
            || facts.contains(Facts::NOT_SENT)
            || facts.contains(Facts::READ) && !is_read
            || facts.contains(Facts::SEVERAL_STEPS) && !has_steps
            || facts.contains(Facts::BEFORE_COMMIT) && leaves_transaction
            || self.dedup_window_ms != 0 && !operation.is(Operation::UNIQUE)
            || self.is_resumed() && (!operation.copy_is_harmless() || lacks_age)
            || self.max_pause_ms != 0 && self.min_pause_ms > self.max_pause_ms;
        operation.is_valid() && !is_contradictory
    }
}

/// A failed attempt, as the retry loop sees it.
///
/// An attempt can return one as its error if you know more than the code shows. That changes what
/// to do and when, but only [facts](Status::with_facts) change whether the write is in doubt.
///
/// ```
/// use derrno::codes::nats;
/// use derrno::retry::Failure;
/// use derrno::{Advice, Status, ToStatus};
///
/// // This buffer drains by itself.
/// let full = Status::from_code(nats::INSUFFICIENT_BUFFER);
/// let failure = Failure::new(&full).with_advice(Advice::BACKOFF);
/// assert_eq!(failure.verdict().advice(), Advice::BACKOFF);
/// assert_eq!(failure.verdict().effect(), full.verdict().effect());
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failure {
    #[doc(hidden)]
    pub status: Status,
    #[doc(hidden)]
    pub verdict: Verdict,
    #[doc(hidden)]
    pub retry_after_ms: u32,
    /// Whether none of the attempt's steps was sent, which a binding knows if it was still
    /// connecting. [`Facts::NOT_SENT`] says that only of the call that failed.
    #[doc(hidden)]
    pub unsent: bool,
}

impl Failure {
    /// Creates a failure with the status, the verdict and the requested delay of `error`.
    #[must_use]
    pub fn new(error: &impl ToStatus) -> Failure {
        error.to_failure()
    }

    /// Creates a failure that has this verdict instead of that of `status`. This links no table.
    #[doc(hidden)]
    #[must_use]
    pub const fn with_verdict(status: Status, verdict: Verdict) -> Failure {
        Failure {
            status,
            verdict,
            retry_after_ms: 0,
            unsent: false,
        }
    }

    /// Overrides the advice. [`Advice::NONE`] and [`Advice::CONTINUE`] are ignored, because they
    /// are statements about the write, and an unlisted code is still never retried.
    #[must_use]
    pub const fn with_advice(mut self, advice: Advice) -> Failure {
        if !matches!(advice, Advice::NONE | Advice::CONTINUE) && !self.verdict.is_ok() {
            self.verdict = self.verdict.with_advice(advice);
        }
        self
    }

    /// Sets how many milliseconds the server asked the client to wait; see
    /// [`retry_after`](super::retry_after).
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
