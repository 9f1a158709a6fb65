//! How a request ends.

use core::fmt;

/// How a request ended.
///
/// # Examples
///
/// Treating *in doubt* as *failed* leads to duplicate writes, so handle all three outcomes:
///
/// ```
/// use derrno::Operation;
/// use derrno::codes::dqlite;
/// use derrno::retry::{Failure, Options, Outcome, Request, Step};
/// # let (now, random) = (0, 0);
///
/// let mut request = Request::new(&Options::new(30_000, Operation::TRANSACTION), now);
/// assert_eq!(request.poll(now), Step::Send);
/// let error = dqlite::from_failure(10506, "leadership lost");
/// request.report_failure(&Failure::new(&error), None, now, random);
///
/// let reply = match request.poll(now) {
///     Step::Finished(Outcome::Done) => "your order was placed",
///     Step::Finished(Outcome::Failed) => "your order was not placed",
///     Step::Finished(Outcome::InDoubt) => "your order may have been placed",
///     _ => "please wait",
/// };
/// assert_eq!(reply, "your order may have been placed");
/// ```
///
/// The retry loop returns `Ok` for *done*, and `RetryError::in_doubt` distinguishes the other two.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
#[repr(u8)]
#[must_use]
pub enum Outcome {
    /// The request was applied.
    Done = 1,
    /// The request was not applied, and never will be.
    Failed = 2,
    /// The request may have been applied, or may still be.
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
        f.pad(match self {
            Outcome::InDoubt => "in doubt",
            _ => self.name(),
        })
    }
}

macro_rules! stop_reasons {
    ($($(#[$doc:meta])* $number:literal $variant:ident $name:literal $text:literal)*) => {
        /// The reason that a request stopped without succeeding.
        ///
        /// # Examples
        ///
        /// The reason explains why there was no further attempt. It does not say whether the
        /// request was applied.
        ///
        /// ```
        /// # #[cfg(feature = "std")] {
        /// use std::time::Duration;
        /// use derrno::codes::dqlite;
        /// use derrno::retry::StopReason;
        /// use derrno::{Operation, retry};
        ///
        /// let insert = || Err::<(), _>(dqlite::from_failure(10250, "not leader"));
        /// let error = retry(Duration::from_secs(30), Operation::TRANSACTION, insert).unwrap_err();
        ///
        /// // If each attempt can reconnect, use `Operation::TRANSACTION.new_session()`.
        /// assert_eq!(error.stop_reason, StopReason::SessionLost);
        /// # }
        /// ```
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[cfg_attr(feature = "defmt", derive(defmt::Format))]
        #[non_exhaustive]
        #[repr(u8)]
        pub enum StopReason {
            $($(#[$doc])* $variant = $number,)*
        }

        impl StopReason {
            #[doc(hidden)]
            #[must_use]
            pub const fn from_number(number: u8) -> Option<StopReason> {
                match number {
                    $($number => Some(StopReason::$variant),)*
                    _ => None,
                }
            }

            /// Returns the name in snake case, such as `"not_idempotent"`.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(StopReason::$variant => $name,)*
                }
            }
        }

        impl fmt::Display for StopReason {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.pad(match self {
                    $(StopReason::$variant => $text,)*
                })
            }
        }
    };
}

stop_reasons! {
    /// Retrying would not fix the error.
    1 NotRetryable "not_retryable" "the error is not retryable"
    /// The error code is not in the table.
    2 Unlisted "unlisted" "the error code is unknown"
    /// A retry could apply the request twice.
    3 NotIdempotent "not_idempotent" "a retry could apply the request twice"
    /// The timeout has expired, or would expire before the next attempt.
    4 Deadline "deadline" "the timeout expired"
    /// The server asked the client not to retry.
    5 Pushback "pushback" "the server asked not to retry"
    /// A session or handle was lost, and the operation does not
    /// [accept a new one](super::Operation::new_session).
    6 SessionLost "session_lost" "the session was lost, and the operation does not accept a new one"
    /// The caller cancelled the request.
    7 Cancelled "cancelled" "the request was cancelled"
    /// A result was reported when no attempt was in flight.
    8 Misuse "misuse" "the retry API was misused"
    /// The request met a conflict or was rolled back, and the operation is not a
    /// [whole transaction](super::Operation::transaction) and does not
    /// [reread](super::Operation::rereads).
    9 Conflict "conflict" "only a whole transaction, or a request that rereads, can be retried"
    /// The [options](super::Options) contradict each other. Nothing was sent.
    10 InvalidOptions "invalid_options" "the retry options are invalid or contradict each other"
    /// A write is in doubt, and the server might not recognize a resend. In the retry loop, its key
    /// has used up half of the [deduplication window](super::Options::dedup_window_ms). A
    /// ready-made NATS call also stops if it cannot read the window, if a header could hide the
    /// message's ID, or if an earlier copy of a key-value write may have expired.
    11 DedupWindow "dedup_window" "the server might not recognize a resend"
    /// The [budget](super::Budget) denied a retry.
    12 Budget "budget" "the retry budget is exhausted"
}
