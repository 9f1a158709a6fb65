//! The state machine for a single request, which combines the safety rules with the backoff.

use super::backoff;
use super::budget::Budget;
use super::operation::Operation;
use super::options::{FOREVER, Failure, Options};
use super::outcome::{Outcome, StopReason};
use super::retry_after::NEVER;
use super::safety::{self, Decision, Event, History, Verification};
use crate::doubt::{Doubt, Facts};
use crate::kind::Kind;
use crate::verdict::Verdict;
use crate::vocabulary::{Advice, Effect, Lost};

/// The maximum timeout and the maximum wait: half the range of the clock, minus a minute in case
/// the clock steps backward.
const MAX_TIMEOUT_MS: u32 = i32::MAX as u32 - 0xffff;
/// Calls that continue an attempt are at most 2^5 ms apart.
const MAX_CONTINUE_DOUBLINGS: u8 = 5;
/// How many times a verification may find nothing. With the backoff, this takes about two seconds.
const MAX_NOT_FOUND: u8 = 10;
/// The delay that `poll` returns while a result is outstanding.
const IN_FLIGHT_WAIT_MS: u32 = 1_000;

// What the request does next. These are integers, not an enum, because C callers own the memory.
// Any other value is treated as stopped.
const STOPPED: u8 = 0;
const SEND: u8 = 1;
const CONTINUE: u8 = 2;
const VERIFY: u8 = 3;
const DONE: u8 = 4;

// Flags.
const CAN_VERIFY: u8 = 1;
/// An attempt or a verification has started, and its result has not been reported.
const IN_FLIGHT: u8 = 2;
/// A fact has added a reason for doubt, which no other fact clears.
const FACT_ADDED_DOUBT: u8 = 4;
const LOST_LEADER: u8 = 8;
// The fields of `History` with these names.
const KEY_WAS_REJECTED: u8 = 16;
const WAS_VERIFIED: u8 = 32;

/// What the caller should do next; see [`Request::poll`].
///
/// A later release may add a step, but returns it only to callers that opt in.
///
/// The [module's example](super#without-the-loop) handles each step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
#[non_exhaustive]
pub enum Step {
    /// Send the request, and report the result.
    Send,
    /// Check whether the request was applied, and report the result. This requires
    /// [`Options::can_verify`].
    Verify,
    /// Poll again after this many milliseconds (at least 1). Polling earlier is harmless.
    Wait(u32),
    /// The request has finished.
    Finished(Outcome),
}

/// The state machine for a single request. It has no clock, lock or source of randomness.
///
/// Call [`poll`](Self::poll) to get the next step, and report each result exactly once. A result
/// that `poll` did not ask for stops the request in doubt, with [`StopReason::Misuse`]. `now` is a
/// monotonic time in milliseconds and may wrap around. `random` is any number whose low 15 bits are
/// random. See the [module documentation](super) for an example.
///
/// A request cannot be copied, because a failure that is reported to a copy would be lost:
///
/// ```compile_fail,E0599
/// # use derrno::retry::{Operation, Options, Request};
/// Request::new(&Options::new(0, Operation::SINGLE_WRITE), 0).clone();
/// ```
// C callers own the memory, so every bit pattern must be valid. All zeros is a failed request.
#[derive(Debug)]
#[repr(C)]
pub struct Request {
    created_at: u32,
    timeout_ms: u32,
    min_pause_ms: u32,
    /// The difference between the longest and the shortest pause.
    spread_ms: u32,
    /// The earliest time at which the next step may start.
    ready_at: u32,
    /// The earliest time for the next attempt, which verifications do not change.
    resend_at: u32,
    /// For how long after the key's first send a write in doubt may be resent.
    half_window_ms: u32,
    /// When that time ends. It has no meaning unless the request is in doubt.
    resend_until: u32,
    attempts: u32,
    facts: u16,
    operation: Operation,
    phase: u8,
    flags: u8,
    /// The bits of [`History::doubt`].
    doubt: u8,
    /// [`History::obstacle`], or the reason why the request stopped. Zero is `None`.
    reason: u8,
    lost: Lost,
    /// How many verifications or continuations have followed the latest attempt.
    follow_ups: u8,
    /// How many of those verifications found nothing.
    not_found: u8,
    reserved: u8,
}

impl Request {
    /// Creates a request. If the options are invalid, the request has already stopped.
    #[must_use]
    pub const fn new(options: &Options, now: u32) -> Request {
        let (phase, reason) = if options.is_valid() {
            (SEND, 0)
        } else {
            (STOPPED, StopReason::InvalidOptions as u8)
        };
        let half_window_ms = capped(options.half_window_ms());
        let spread_ms = match options.max_pause_ms {
            0 => u32::MAX,
            stated => stated.saturating_sub(options.min_pause_ms),
        };
        // An earlier request may have stored this write, even if this one never sends anything.
        let doubt = if options.is_resumed() && !options.operation.is(Operation::READ) {
            Doubt::UNKNOWN
        } else {
            Doubt::NONE
        };
        Request {
            created_at: now,
            timeout_ms: capped(options.timeout_ms),
            min_pause_ms: at_most(options.min_pause_ms, MAX_TIMEOUT_MS),
            spread_ms,
            ready_at: now,
            resend_at: now,
            half_window_ms,
            resend_until: now.wrapping_add(half_window_ms.saturating_sub(options.key_age_ms)),
            attempts: 0,
            operation: options.operation,
            facts: options.facts.bits(),
            phase,
            flags: if options.can_verify { CAN_VERIFY } else { 0 },
            doubt: doubt.bits(),
            reason,
            lost: Lost::NOTHING,
            follow_ups: 0,
            not_found: 0,
            reserved: 0,
        }
    }

    /// Returns the outcome that the request would have if it stopped now.
    pub const fn outcome(&self) -> Outcome {
        match (self.phase, self.doubt()) {
            (DONE, _) => Outcome::Done,
            (_, Doubt::NONE) => Outcome::Failed,
            _ => Outcome::InDoubt,
        }
    }

    /// Returns why the request may have been applied, taking all attempts into account, including
    /// one that is still running. This is [`Doubt::NONE`] unless the outcome is in doubt.
    #[must_use]
    pub const fn doubt(&self) -> Doubt {
        let doubt = Doubt::from_bits(self.doubt);
        let is_running = self.phase == CONTINUE || self.phase == SEND && self.has(IN_FLIGHT);
        if self.phase == DONE {
            Doubt::NONE
        } else if doubt.contains(Doubt::UNKNOWN)
            || is_running && !self.operation.is(Operation::READ)
        {
            Doubt::UNKNOWN
        } else if self.has(KEY_WAS_REJECTED) {
            doubt.union(Doubt::EARLIER_COPY)
        } else {
            doubt
        }
    }

    /// Returns the facts that would have kept the request out of doubt if they had been stated, or
    /// [`Facts::NONE`] if there is no doubt, or no fact would settle it.
    #[must_use]
    pub const fn missing_facts(&self) -> Facts {
        if self.has(FACT_ADDED_DOUBT | KEY_WAS_REJECTED)
            || self.operation.is(Operation::SEVERAL_STEPS)
        {
            Facts::NONE
        } else {
            self.doubt().cleared_by()
        }
    }

    /// Returns why the request stopped, or `None` if it is still running or has succeeded.
    #[must_use]
    pub const fn stop_reason(&self) -> Option<StopReason> {
        match self.phase {
            SEND | CONTINUE | VERIFY | DONE => None,
            _ => StopReason::from_number(self.reason),
        }
    }

    /// Returns how many attempts have started. Continuing an attempt does not count.
    #[must_use]
    pub const fn attempts(&self) -> u32 {
        self.attempts
    }

    /// Returns the resource that must be replaced before the next attempt or verification.
    #[must_use]
    pub const fn lost(&self) -> Lost {
        self.lost
    }

    /// Returns whether to look up the leader before the next attempt or verification, because the
    /// server said that it is not the leader, could not be reached, or did not respond.
    #[must_use]
    pub const fn lost_leader(&self) -> bool {
        self.has(LOST_LEADER)
    }

    /// Returns the number of milliseconds until the deadline, or [`FOREVER`].
    const fn remaining_ms(&self, now: u32) -> u32 {
        match self.timeout_ms {
            FOREVER => FOREVER,
            timeout_ms => until(self.created_at.wrapping_add(timeout_ms), now),
        }
    }

    /// Returns the next step for the caller to perform. The first step is always [`Step::Send`],
    /// unless the options are invalid or the key of a resumed request is too old.
    ///
    /// After [`Step::Send`] or [`Step::Verify`], this method returns [`Step::Wait`] until the
    /// result is reported, even past the deadline. No attempt but the first starts after the
    /// deadline, but one verification can.
    pub fn poll(&mut self, now: u32) -> Step {
        if self.is_finished() {
            return Step::Finished(self.outcome());
        }
        if self.has(IN_FLIGHT) {
            return Step::Wait(IN_FLIGHT_WAIT_MS);
        }
        let is_first = self.attempts == 0 && self.phase == SEND;
        let mut wait = if is_first {
            0
        } else {
            until(self.ready_at, now)
        };
        if self.phase == SEND && self.key_may_be_forgotten(wait, now) {
            self.advance(Event::OutOfAttempts(StopReason::DedupWindow));
            wait = 0;
        }
        if !is_first && !self.is_finished() && wait >= self.remaining_ms(now) {
            if self.phase == CONTINUE {
                // The open call is abandoned, like one that timed out.
                self.doubt = self.doubt().bits();
                self.set(LOST_LEADER, true);
            }
            self.advance(Event::Deadline);
        } else if wait > 0 {
            return Step::Wait(wait);
        }
        if self.is_finished() {
            return Step::Finished(self.outcome());
        }
        self.set(IN_FLIGHT, true);
        if self.phase == SEND {
            self.attempts = self.attempts.saturating_add(1);
            (self.follow_ups, self.not_found) = (0, 0);
            if self.doubt == Doubt::NONE.bits() {
                self.resend_until = now.wrapping_add(self.half_window_ms);
            }
        }
        if self.phase == VERIFY {
            Step::Verify
        } else {
            Step::Send
        }
    }

    /// Records that the attempt succeeded. Pass the same `budget`, or `None`, to every report.
    pub fn report_success(&mut self, budget: Option<&Budget>) {
        if self.take_result(false) {
            self.phase = DONE;
            if let Some(budget) = budget {
                budget.record_success();
            }
        }
    }

    /// Records that the attempt failed. A verdict that means success is treated as an unknown
    /// error.
    pub fn report_failure(
        &mut self,
        failure: &Failure,
        budget: Option<&Budget>,
        now: u32,
        random: u32,
    ) {
        let was_continued = self.phase == CONTINUE;
        if !self.take_result(false) {
            return;
        }
        // Passing the failure's own facts again keeps the reasons for doubt that they added.
        let facts = Facts::from_bits(self.facts).union(failure.status.facts());
        let verdict = if failure.verdict.is_ok() {
            Verdict::from_kind(Kind::UNKNOWN)
        } else {
            safety::for_attempt(self.operation, failure.verdict, facts)
        };
        let sent_nothing = failure.unsent || facts.contains(Facts::NOT_SENT);
        if !failure.unsent && facts.adds_doubt() {
            self.set(FACT_ADDED_DOUBT, true);
        }
        self.note_losses(verdict, sent_nothing);
        self.advance(if sent_nothing && was_continued {
            // The earlier calls of this attempt were sent, and their result will never be known.
            Event::Failed(verdict.with_effect(Effect::MAYBE_APPLIED))
        } else if failure.unsent {
            Event::Unsent(verdict)
        } else {
            Event::Failed(verdict)
        });
        if self.phase == CONTINUE {
            let wait = 1 << self.follow_ups.min(MAX_CONTINUE_DOUBLINGS);
            self.follow_ups = self.follow_ups.saturating_add(1);
            self.ready_at = now.wrapping_add(wait);
            return;
        }
        self.follow_ups = 0;
        let is_charged =
            safety::obstacle(self.operation, verdict).is_none() && !backoff::is_contention(verdict);
        let is_denied = is_charged && budget.is_some_and(|budget| !budget.record_failure());
        if self.is_finished() {
            return;
        }
        // Only the first retry is immediate, so that a repeated "retry now" cannot spin.
        let pause = if verdict.advice() == Advice::RETRY_NOW && self.attempts == 1 {
            self.min_pause_ms
        } else {
            let cap = backoff::cap(verdict, now.wrapping_sub(self.created_at));
            self.pause(self.attempts, cap, random)
        };
        // Up to an eighth is added, so that clients given the same delay do not return together.
        let asked = failure.retry_after_ms.min(MAX_TIMEOUT_MS);
        let pause = pause.max((asked + backoff::jitter(random, asked / 8)).min(MAX_TIMEOUT_MS));
        if failure.retry_after_ms == NEVER {
            self.advance(Event::OutOfAttempts(StopReason::Pushback));
        } else if is_denied {
            self.advance(Event::OutOfAttempts(StopReason::Budget));
        } else if self.phase == SEND && pause >= self.remaining_ms(now) {
            self.advance(Event::OutOfAttempts(StopReason::Deadline));
        }
        self.resend_at = now.wrapping_add(pause);
        self.ready_at = if self.phase == VERIFY {
            now
        } else {
            self.resend_at
        };
    }

    /// Records the result of [`Step::Verify`]. If the check itself failed, pass its verdict.
    ///
    /// A check that failed with a retryable error is repeated until the deadline. An error of the
    /// kind [`Kind::NOT_FOUND`] counts as [`Verification::NotFound`]. After any other error, the
    /// check is repeated for about two seconds, and the request then stops in doubt.
    pub fn report_verification(
        &mut self,
        result: Result<Verification, Verdict>,
        now: u32,
        random: u32,
    ) {
        if !self.take_result(true) {
            return;
        }
        let (event, is_outage) = match result {
            Ok(answer) => (Event::Verified(answer), false),
            Err(verdict) => (
                Event::ReadFailed(verdict),
                // Like a whole transaction, a read can be repeated after a conflict.
                safety::obstacle(self.operation.transaction(), verdict).is_none(),
            ),
        };
        self.note_losses(result.err().unwrap_or(Verdict::OK), result.is_err());
        self.advance(event);
        if self.phase == SEND {
            self.ready_at = self.resend_at; // the write was ruled out
        } else if self.phase == VERIFY {
            self.follow_ups = self.follow_ups.saturating_add(1);
            self.not_found = self.not_found.saturating_add(u8::from(!is_outage));
            let cap = match result {
                Err(verdict) if is_outage => {
                    backoff::cap(verdict, now.wrapping_sub(self.created_at))
                }
                _ => backoff::OUTAGE_CAP_MS,
            };
            self.ready_at = now.wrapping_add(self.pause(self.follow_ups.into(), cap, random));
            if self.not_found >= MAX_NOT_FOUND {
                self.stop(
                    StopReason::from_number(self.reason).unwrap_or(StopReason::NotIdempotent),
                );
            }
        }
    }

    /// Stops the request with [`StopReason::Cancelled`], unless it has already finished. A write
    /// that is in flight is then in doubt, even if its result is reported later.
    pub fn cancel(&mut self) {
        if !self.is_finished() {
            self.stop(StopReason::Cancelled);
        }
    }

    /// Stops the request in doubt with [`StopReason::Misuse`], even if it has finished.
    #[doc(hidden)]
    pub fn report_misuse(&mut self) {
        (self.phase, self.reason) = (STOPPED, StopReason::Misuse as u8);
        self.doubt = Doubt::UNKNOWN.bits();
    }

    const fn has(&self, flag: u8) -> bool {
        self.flags & flag != 0
    }

    fn set(&mut self, flag: u8, value: bool) {
        self.flags = self.flags & !flag | if value { flag } else { 0 };
    }

    const fn is_finished(&self) -> bool {
        !matches!(self.phase, SEND | CONTINUE | VERIFY)
    }

    fn stop(&mut self, reason: StopReason) {
        self.doubt = self.doubt().bits();
        (self.phase, self.reason) = (STOPPED, reason as u8);
    }

    /// Ends the step in flight, and returns whether its result should be recorded.
    fn take_result(&mut self, of_verification: bool) -> bool {
        let was_in_flight = self.has(IN_FLIGHT);
        self.set(IN_FLIGHT, false);
        if was_in_flight && self.is_finished() {
            return false; // a late result of a cancelled request
        }
        let is_expected = was_in_flight && (self.phase == VERIFY) == of_verification;
        if !is_expected {
            self.report_misuse();
        }
        is_expected
    }

    /// Returns whether an attempt that starts after `wait` could arrive after the server has
    /// forgotten an earlier one.
    const fn key_may_be_forgotten(&self, wait: u32, now: u32) -> bool {
        self.half_window_ms != FOREVER
            && self.doubt != Doubt::NONE.bits()
            && wait >= until(self.resend_until, now)
    }

    /// Applies the safety rules.
    fn advance(&mut self, event: Event) {
        let mut history = History {
            doubt: Doubt::from_bits(self.doubt),
            obstacle: StopReason::from_number(self.reason),
            key_was_rejected: self.has(KEY_WAS_REJECTED),
            was_verified: self.has(WAS_VERIFIED),
        };
        self.phase = match safety::decide(self.operation, self.has(CAN_VERIFY), &mut history, event)
        {
            Decision::Done => DONE,
            Decision::Resend => SEND,
            Decision::Continue => CONTINUE,
            Decision::Verify => VERIFY,
            Decision::Stop(reason) => {
                history.obstacle = Some(reason);
                STOPPED
            }
        };
        self.doubt = history.doubt.bits();
        self.reason = history.obstacle.map_or(0, |reason| reason as u8);
        self.set(KEY_WAS_REJECTED, history.key_was_rejected);
        self.set(WAS_VERIFIED, history.was_verified);
    }

    /// Records what must be replaced. A step that did not reach the server has not shown that the
    /// earlier losses were made good, so `keep_earlier` adds to them.
    fn note_losses(&mut self, verdict: Verdict, keep_earlier: bool) {
        // A needless lookup is cheap, so every error that a failing leader can cause counts.
        let lost_leader = verdict.advice() == Advice::REFRESH
            || matches!(
                verdict.kind(),
                Kind::NO_LEADER
                    | Kind::LEADERSHIP_LOST
                    | Kind::NO_QUORUM
                    | Kind::UNAVAILABLE
                    | Kind::CONNECTION_LOST
                    | Kind::TIMEOUT
                    | Kind::IO
                    | Kind::PROTOCOL
                    | Kind::INTERNAL
            );
        self.set(
            LOST_LEADER,
            lost_leader || keep_earlier && self.has(LOST_LEADER),
        );
        if !keep_earlier || !self.lost.includes(verdict.lost()) {
            self.lost = verdict.lost();
        }
    }

    /// Returns the backoff, fitted to the caller's limits.
    fn pause(&self, failures: u32, cap: u32, random: u32) -> u32 {
        // Adding the shortest pause, rather than rounding up to it, keeps the jitter.
        let backoff = backoff::pause(failures, cap.min(self.spread_ms), random);
        // Even a loop that fails instantly yields to other tasks.
        self.min_pause_ms.wrapping_add(backoff).max(1)
    }
}

/// Returns the time from `now` to `then`, or 0 if `then` has passed.
const fn until(then: u32, now: u32) -> u32 {
    let left = then.wrapping_sub(now);
    if left > i32::MAX as u32 { 0 } else { left } // the upper half of the range is the past
}

const fn capped(ms: u32) -> u32 {
    match ms {
        FOREVER => FOREVER,
        finite => at_most(finite, MAX_TIMEOUT_MS),
    }
}

const fn at_most(value: u32, limit: u32) -> u32 {
    if value > limit { limit } else { value }
}

// ffi/vendor/retry.c has the same layout, and a test compares the two states.
const _: () = assert!(size_of::<Request>() == 48 && align_of::<Request>() == 4);
