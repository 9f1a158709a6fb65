//! Decides whether another attempt is safe, and what the outcome is. Nothing here reads a clock.
//!
//! tests/suites/default/retry/model.rs checks these rules against every history of a few attempts.

use super::operation::Operation;
use super::outcome::StopReason;
use crate::doubt::{Doubt, Facts};
use crate::kind::Kind;
use crate::verdict::Verdict;
use crate::vocabulary::{Advice, Effect, Lost};

/// The answer to the question of whether a request in doubt was applied.
///
/// # Examples
///
/// Store a request ID with the write, and read it back. Comparing the data is not enough, because
/// another client can write the same value. This example assumes that the node is never deleted or
/// overwritten; otherwise, finding another ID does not rule out the write.
///
/// ```
/// # #[cfg(feature = "std")] {
/// use std::{cell::Cell, time::Duration};
/// use derrno::codes::zookeeper::{CONNECTIONLOSS, NODEEXISTS};
/// use derrno::retry::{Retry, Verification};
/// use derrno::{Operation, Status};
/// # fn random_id() -> u128 { 7 }
///
/// let id = random_id(); // chosen once, before the first attempt
/// let node = Cell::new(None); // a server that loses its first response
/// let create = |_| {
///     if node.get().is_some() {
///         return Err(Status::from_code(NODEEXISTS));
///     }
///     node.set(Some(id));
///     Err(Status::from_code(CONNECTIONLOSS))
/// };
/// let read_back = |_| match node.get() {
///     Some(stored) if stored == id => Ok(Verification::Found(())),
///     Some(_) => Ok(Verification::RuledOut), // another client created the node first
///     None => Ok(Verification::NotFound),    // the write may still arrive
/// };
///
/// let retry = Retry::new(Duration::from_secs(30), Operation::UNIQUE);
/// assert_eq!(retry.verify_with(read_back).run(create), Ok(()));
/// # }
/// ```
///
/// `Retry::run_async` has an example that does not need `std`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
pub enum Verification<T = ()> {
    /// This request's write is there, as opposed to an identical one from another client. The retry
    /// loop returns the contained value.
    Found(T),
    /// The write is not there now. This proves nothing, because it may still be in a buffer, a
    /// queue or a Raft log. The loop asks again for about two seconds, and then stops in doubt.
    /// If no attempt was in doubt, and only the key was rejected, the request fails at once.
    NotFound,
    /// The write was not applied and never can be, for example because another client holds the
    /// key. This ends the doubt about the attempts so far: the loop resends if the last error is
    /// retryable, and otherwise fails.
    RuledOut,
}

/// Everything that safety depends on, apart from the operation.
#[derive(Clone, Copy)]
pub(super) struct History {
    /// Why some attempt may have been applied.
    pub(super) doubt: Doubt,
    /// Why no further attempt may be made, regardless of doubt.
    pub(super) obstacle: Option<StopReason>,
    /// An attempt was rejected in a way that an earlier call with the same key can cause, and
    /// `verify` has not answered since.
    pub(super) key_was_rejected: bool,
    /// `verify` has been called since the latest attempt.
    pub(super) was_verified: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Event {
    /// An attempt failed after it may have been sent.
    Failed(Verdict),
    /// An attempt failed before anything was sent.
    Unsent(Verdict),
    Verified(Verification),
    /// The read for a verification failed.
    ReadFailed(Verdict),
    /// The clock, the deduplication window, the server or the budget forbids further attempts.
    OutOfAttempts(StopReason),
    /// The next step would start after the deadline.
    Deadline,
}

#[derive(Clone, Copy)]
pub(super) enum Decision {
    Done,
    Resend,
    /// Make the same call again, to continue an attempt that is still running.
    Continue,
    Verify,
    /// The outcome is "failed" if the history has no doubt, and "in doubt" otherwise.
    Stop(StopReason),
}

/// Returns what a failure means for the whole attempt, given the facts about the failed call.
pub(super) fn for_attempt(operation: Operation, verdict: Verdict, facts: Facts) -> Verdict {
    if operation.is_transaction() && facts.contains(Facts::BEFORE_COMMIT) {
        // Only a commit can apply the attempt, provided that the next one does not join its
        // transaction. The facts that add doubt still do.
        let lost = match verdict.lost() {
            larger if larger.includes(Lost::TRANSACTION) => larger,
            _ => Lost::TRANSACTION,
        };
        (verdict.with_effect(Effect::NOT_APPLIED).with_lost(lost)).given(facts)
    } else {
        verdict.given(facts)
    }
}

/// Adds an event to the history, and returns what to do next.
pub(super) const fn decide(
    operation: Operation,
    can_verify: bool,
    history: &mut History,
    event: Event,
) -> Decision {
    match event {
        Event::Failed(verdict) | Event::Unsent(verdict) => {
            let sent = matches!(event, Event::Failed(_));
            history.was_verified = false;
            // "Call again" and "already applied" describe one call, not an attempt with several.
            if operation.is_one_call() && !verdict.is_unlisted() {
                match (verdict.advice(), verdict.effect()) {
                    (Advice::CONTINUE, _) => return Decision::Continue,
                    // "Duplicate". A server can remember the ID of a write that it did not store,
                    // so the caller's own check is preferred.
                    (Advice::NONE, Effect::APPLIED) if sent && !can_verify => {
                        return Decision::Done;
                    }
                    _ => {}
                }
            }
            if sent {
                history.doubt = history.doubt.union(doubt(operation, verdict));
                history.key_was_rejected |= can_verify
                    && operation.is(Operation::UNIQUE)
                    && verdict.kind().may_be_own_write();
            }
            history.obstacle = obstacle(operation, verdict);
        }
        Event::Verified(Verification::Found(())) => return Decision::Done,
        Event::Verified(answer) => {
            if matches!(answer, Verification::RuledOut) {
                history.doubt = Doubt::NONE;
            }
            (history.key_was_rejected, history.was_verified) = (false, true);
        }
        Event::ReadFailed(verdict) => {
            if loses_session(operation, verdict) {
                history.obstacle = Some(StopReason::SessionLost);
            }
            // Many clients report a missing key as an error.
            history.key_was_rejected &= !matches!(verdict.kind(), Kind::NOT_FOUND);
            history.was_verified = true;
        }
        Event::OutOfAttempts(reason) => history.obstacle = Some(reason),
        // An attempt that overran the deadline still gets one verification.
        Event::Deadline if history.was_verified => return Decision::Stop(StopReason::Deadline),
        Event::Deadline if history.obstacle.is_none() => {
            history.obstacle = Some(StopReason::Deadline);
        }
        Event::Deadline => {}
    }
    let in_doubt = !matches!(history.doubt, Doubt::NONE);
    match history.obstacle {
        None if !in_doubt || operation.copy_is_harmless() => Decision::Resend,
        _ if in_doubt && can_verify || history.key_was_rejected => Decision::Verify,
        None => Decision::Stop(StopReason::NotIdempotent),
        Some(reason) => Decision::Stop(reason),
    }
}

/// Returns why an attempt that was sent and failed may have been applied.
const fn doubt(operation: Operation, verdict: Verdict) -> Doubt {
    let doubt = match verdict.effect() {
        Effect::NOT_APPLIED | Effect::MAYBE_APPLIED => verdict.doubt(),
        // An error with the effect "applied" can describe a partial or unreplicated write.
        Effect::APPLIED | Effect::NONE => Doubt::UNKNOWN,
    };
    if operation.is(Operation::READ) {
        Doubt::NONE
    } else if operation.is(Operation::SEVERAL_STEPS) {
        doubt.union(Doubt::EARLIER_STEP)
    } else {
        doubt
    }
}

/// Returns why this failure must not be retried even if it was not applied.
pub(super) const fn obstacle(operation: Operation, verdict: Verdict) -> Option<StopReason> {
    let (advice, lost) = (verdict.advice(), verdict.lost());
    let is_conflict = matches!(advice, Advice::REDO);
    let is_transient = matches!(
        advice,
        Advice::RETRY_NOW | Advice::BACKOFF | Advice::REFRESH | Advice::RECONNECT
    );
    // A statement that is resent after a rollback runs outside its transaction. Waiting for a lock
    // can leave a transaction unable to proceed, but does not end it.
    let rolled_back = matches!(lost, Lost::TRANSACTION) && !matches!(verdict.kind(), Kind::BUSY);
    if verdict.is_unlisted() {
        Some(StopReason::Unlisted)
    } else if !is_transient && !is_conflict {
        Some(StopReason::NotRetryable)
    } else if loses_session(operation, verdict) {
        Some(StopReason::SessionLost)
    } else if is_conflict && !operation.retries_conflicts()
        || rolled_back && !operation.is_transaction()
    {
        Some(StopReason::Conflict)
    } else {
        None
    }
}

const fn loses_session(operation: Operation, verdict: Verdict) -> bool {
    let lost = verdict.lost();
    lost.includes(Lost::SESSION) && !operation.accepts_new_session()
        || lost.includes(Lost::HANDLE) && !operation.accepts_new_handle()
}

impl Verdict {
    /// Returns whether the [retry loop](mod@crate::retry) would make another attempt if this were
    /// the verdict of the first one.
    ///
    /// This is `false` for a success, an unlisted code and a contradictory operation. It says
    /// nothing about the outcome: if you retry a request that is in doubt, it stays in doubt until
    /// an attempt succeeds, whatever the later errors say. A verdict does not carry
    /// [`Facts::BEFORE_COMMIT`], so the loop may rerun a transaction for which this is `false`.
    ///
    /// ```
    /// use derrno::Operation;
    /// let lost = derrno::codes::zookeeper::classify(-4); // CONNECTIONLOSS: may have been applied
    /// assert!(!lost.may_retry(Operation::SINGLE_WRITE));
    /// assert!(lost.may_retry(Operation::READ));
    /// assert!(lost.may_retry(Operation::UNIQUE)); // such as a create, which cannot succeed twice
    /// ```
    #[must_use]
    #[inline]
    pub const fn may_retry(self, operation: Operation) -> bool {
        if cfg!(target_pointer_width = "64") {
            self.retries_without_branches(operation)
        } else {
            // Firmware shares `decide` with the retry loop, which saves flash.
            self.retries(operation)
        }
    }

    #[inline]
    const fn retries(self, operation: Operation) -> bool {
        let mut history = History {
            doubt: Doubt::NONE,
            obstacle: None,
            key_was_rejected: false,
            was_verified: false,
        };
        let decision = decide(operation, false, &mut history, Event::Failed(self));
        matches!(decision, Decision::Resend | Decision::Continue)
            && operation.is_valid()
            && !self.is_ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn may_retry_agrees_with_decide() {
        // The advice, effect, lost and unlisted fields, and one reason for doubt.
        const FIELDS: u32 = 0x81f0_3f00;
        let next = |bits: &u32| Some(bits.checked_sub(1)? & FIELDS);
        for bits in core::iter::successors(Some(FIELDS), next) {
            for kind in Kind::ALL {
                let verdict = Verdict::from_bits(bits | u32::from(kind.0));
                for operation in (0..=0xff).chain([0x101]).map(Operation::from_bits) {
                    assert_eq!(
                        verdict.retries_without_branches(operation),
                        verdict.retries(operation),
                        "{verdict} {operation:?}"
                    );
                }
            }
        }
    }
}
