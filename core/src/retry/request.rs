//! The state machine for a single request, which combines the safety rules with the budget.

use super::budget::BudgetState;
use super::operation::Operation;
use super::options::{FOREVER, Failure, Options};
use super::outcome::{Outcome, StopReason};
use super::retry_after::NEVER;
use super::safety::{self, Decision, Event, History, Verification};
use crate::doubt::{Doubt, Facts};
use crate::health::Health;
use crate::kind::Kind;
use crate::verdict::Verdict;
use crate::vocabulary::{Advice, Effect, Lost};

/// The maximum timeout and the maximum wait: half the range of the clock, minus a minute in case
/// the clock steps backward.
const MAX_TIMEOUT_MS: u32 = i32::MAX as u32 - 0xffff;
/// If the timeout is below this threshold, each wait is limited to an eighth of the timeout.
const SHORT_TIMEOUT_MS: u32 = 4_000;
/// The longest delay before a retry that needs no token or can pay one. A request that has no token
/// also checks for one at about twice this interval.
const SHORT_DELAY_MS: u32 = 100;
/// How long "not the leader" is taken to mean that an election is under way.
const ELECTION_MS: u32 = 10_000;
/// A refused request makes another attempt if its deadline is further away than this.
const LATE_MS: u32 = 5_000;
/// The backoff that does not involve the budget doubles from twice this value.
const BACKOFF_UNIT_MS: u32 = 5;
const MAX_DOUBLINGS: u32 = 8;
/// Calls that continue an attempt are at most 2^5 ms apart.
const MAX_CONTINUE_DOUBLINGS: u8 = 5;
/// How many times a verification may find nothing. With the backoff, this takes about two seconds.
const MAX_NOT_FOUND: u8 = 9;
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
/// The latest attempt paid a token.
const PAID: u8 = 4;
const LOST_LEADER: u8 = 8;

/// What the caller should do next; see [`Request::poll`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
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

/// The state machine for a single request. It has no clock, lock or source of randomness of its
/// own.
///
/// Call [`poll`](Self::poll) to get the next step, and report each result exactly once. A result
/// that `poll` did not ask for stops the request in doubt, with [`StopReason::Misuse`]. `now` is a
/// monotonic time in milliseconds and may wrap around. `random` is any number whose low 15 bits are
/// random. Pass the same [`BudgetState`] to every call. See the [module documentation](super) for
/// an example.
///
/// Every bit pattern is valid, and an all-zero value represents a failed request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[repr(C)]
pub struct Request {
    created_at: u32,
    timeout_ms: u32,
    min_pause_ms: u32,
    max_pause_ms: u32,
    /// The earliest time at which the next step may start.
    ready_at: u32,
    /// The earliest time for the next attempt, which verifications do not change.
    resend_at: u32,
    /// The time from which the next attempt needs no token.
    free_at: u32,
    attempts: u32,
    /// The budget's round when the latest attempt started.
    round: u16,
    operation: Operation,
    facts: u8,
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
    /// Creates a request. If the options are invalid, the request has already failed.
    #[must_use]
    pub const fn new(options: &Options, now: u32) -> Request {
        let (phase, reason) = match options.error() {
            Some(reason) => (STOPPED, reason as u8),
            None => (SEND, 0),
        };
        let timeout_ms = match options.timeout_ms {
            FOREVER => FOREVER,
            finite => at_most(finite, MAX_TIMEOUT_MS),
        };
        let max_pause_ms = match options.max_pause_ms {
            0 if timeout_ms < SHORT_TIMEOUT_MS => timeout_ms / 8,
            0 => MAX_TIMEOUT_MS,
            stated => stated,
        };
        // An earlier request may have stored this write, even if this one never sends anything.
        let is_resumed =
            options.facts.contains(Facts::RESENT) && options.operation.copy_is_harmless();
        let doubt = if is_resumed && phase == SEND {
            Doubt::EARLIER_COPY
        } else {
            Doubt::NONE
        };
        Request {
            created_at: now,
            timeout_ms,
            min_pause_ms: at_most(options.min_pause_ms, MAX_TIMEOUT_MS),
            max_pause_ms,
            ready_at: now,
            resend_at: now,
            free_at: now,
            attempts: 0,
            round: 0,
            operation: options.operation,
            facts: options.facts.bits() as u8,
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
    #[must_use]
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
        } else {
            doubt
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

    /// Returns the number of attempts that have been started. Continuing an attempt does not count
    /// as a new attempt.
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
    #[must_use]
    pub const fn remaining_ms(&self, now: u32) -> u32 {
        match self.timeout_ms {
            FOREVER => FOREVER,
            timeout_ms => until(self.created_at.wrapping_add(timeout_ms), now),
        }
    }

    /// Returns the next step for the caller to perform. The first step is always [`Step::Send`],
    /// unless the options are invalid.
    ///
    /// After [`Step::Send`] or [`Step::Verify`], this method returns [`Step::Wait`] until the
    /// result is reported, even past the deadline.
    pub fn poll(&mut self, budget: &mut BudgetState, now: u32) -> Step {
        if self.is_finished() {
            return Step::Finished(self.outcome());
        }
        if self.has(IN_FLIGHT) {
            return Step::Wait(IN_FLIGHT_WAIT_MS);
        }
        if self.attempts > 0 {
            let wait = until(self.ready_at, now);
            if wait >= self.remaining_ms(now) {
                self.stop(StopReason::Deadline);
                return Step::Finished(self.outcome());
            }
            if wait > 0 {
                return Step::Wait(wait);
            }
        }
        if self.phase == SEND {
            let pause = until(self.free_at, now);
            let needs_token = pause > 0 && self.attempts > 0;
            if !needs_token || budget.try_pay(now) {
                self.set(PAID, needs_token);
                self.attempts = self.attempts.saturating_add(1);
                (self.round, self.follow_ups, self.not_found) = (budget.round, 0, 0);
            } else {
                // `free_at` is random, so requests that wait for a token do not poll in step.
                let recheck = 2 * SHORT_DELAY_MS + jitter(self.free_at, SHORT_DELAY_MS);
                let remaining = self.remaining_ms(now);
                if pause < remaining || remaining > recheck.max(self.timeout_ms / 8) {
                    return Step::Wait(pause.min(recheck));
                }
                // Stop waiting for a token while there is still time to verify.
                self.advance(Event::OutOfAttempts(StopReason::Deadline));
                if self.is_finished() {
                    return Step::Finished(self.outcome());
                }
            }
        }
        self.set(IN_FLIGHT, true);
        if self.phase == VERIFY {
            Step::Verify
        } else {
            Step::Send
        }
    }

    /// Records that the attempt succeeded.
    pub fn report_success(&mut self, budget: &mut BudgetState, now: u32) {
        if self.take_result(false) {
            budget.on_response(self.attempts > 1, now);
            self.phase = DONE;
        }
    }

    /// Records that the attempt failed. A verdict that means success is treated as an unknown
    /// error.
    pub fn report_failure(
        &mut self,
        budget: &mut BudgetState,
        failure: &Failure,
        now: u32,
        random: u32,
    ) {
        let was_continued = self.phase == CONTINUE;
        if !self.take_result(false) {
            return;
        }
        let verdict = if failure.verdict.is_ok() {
            Verdict::from_kind(Kind::UNKNOWN)
        } else {
            // Passing the failure's own facts again keeps the reasons for doubt that they added.
            let facts = Facts::from_bits(self.facts as u16).union(failure.status.facts());
            failure.verdict.given(facts)
        };
        self.note_losses(verdict, failure.unsent);
        self.advance(match (failure.unsent, was_continued) {
            (false, _) => Event::Failed(verdict),
            (true, false) => Event::Unsent(verdict),
            // The earlier calls of this attempt were sent, and their result will never be known.
            (true, true) => Event::Failed(verdict.with_effect(Effect::MAYBE_APPLIED)),
        });
        if self.phase == CONTINUE {
            let wait = 1 << self.follow_ups.min(MAX_CONTINUE_DOUBLINGS);
            self.follow_ups = self.follow_ups.saturating_add(1);
            self.ready_at = now.wrapping_add(wait);
            return;
        }
        self.follow_ups = 0;
        let (ready, free) = self.delays(budget, verdict, now, random);
        self.schedule(ready, free, failure.retry_after_ms, now, random);
    }

    /// Records the result of [`Step::Verify`]. If the check itself failed, pass its verdict.
    ///
    /// A check that failed with a retryable error is repeated until the deadline. Any other error
    /// counts as [`Verification::NotFound`].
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
                safety::obstacle(self.operation.transaction(), verdict).is_none(),
            ),
        };
        self.note_losses(result.err().unwrap_or(Verdict::OK), result.is_err());
        self.advance(event);
        if self.phase == SEND {
            // The write was ruled out. The server has just answered, so the budget's pause is not
            // needed, but the delay that the caller or the server asked for still applies.
            (self.ready_at, self.free_at) = (self.resend_at, self.resend_at);
        } else if self.phase == VERIFY {
            self.follow_ups = self.follow_ups.saturating_add(1);
            self.not_found = self.not_found.saturating_add(u8::from(!is_outage));
            let wait = self.limit(backoff(self.follow_ups.into(), random));
            self.ready_at = now.wrapping_add(wait);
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
            (self.phase, self.reason) = (STOPPED, StopReason::Misuse as u8);
            self.doubt = Doubt::UNKNOWN.bits();
        }
        is_expected
    }

    /// Applies the safety rules.
    fn advance(&mut self, event: Event) {
        let mut history = History {
            doubt: Doubt::from_bits(self.doubt),
            obstacle: StopReason::from_number(self.reason),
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
    }

    /// Records what must be replaced. A step that did not reach the server has not shown that the
    /// earlier losses were made good, so `keep_earlier` adds to them.
    fn note_losses(&mut self, verdict: Verdict, keep_earlier: bool) {
        let lost_leader = verdict.advice() == Advice::REFRESH
            || matches!(
                verdict.kind().health(),
                Health::Unreachable | Health::NoLeader | Health::TimedOut
            );
        self.set(
            LOST_LEADER,
            lost_leader || keep_earlier && self.has(LOST_LEADER),
        );
        if !keep_earlier || !self.lost.includes(verdict.lost()) {
            self.lost = verdict.lost();
        }
    }

    /// Records a failure in the budget, and returns the delays before a retry with a token and
    /// before one without.
    fn delays(
        &self,
        budget: &mut BudgetState,
        verdict: Verdict,
        now: u32,
        random: u32,
    ) -> (u32, u32) {
        let own = if verdict.advice() == Advice::RETRY_NOW && self.attempts == 1 {
            0
        } else {
            backoff(self.attempts, random)
        };
        let short = own.min(1 + jitter(random, SHORT_DELAY_MS));
        let mut health = verdict.kind().health();
        if verdict.kind() == Kind::NOT_LEADER {
            if until(now, self.created_at) < ELECTION_MS {
                budget.on_redirect();
                return (short, short);
            }
            health = Health::NoLeader;
        }
        match health {
            Health::Healthy => budget.on_response(self.has(PAID), now),
            Health::NoSignal => {}
            _ => {
                let round = (!self.has(PAID)).then_some(self.round);
                let was_calm = budget.is_calm(now);
                let mut pause = budget.on_failure(health, round, now).min(self.max_pause_ms);
                pause -= jitter(random, pause / 2);
                // One more attempt from every request would keep a busy server overloaded, so a
                // pause is shortened to fit the deadline only in these two cases.
                let remaining = self.remaining_ms(now);
                let was_refused = !matches!(health, Health::Overloaded | Health::TimedOut);
                if was_calm && health != Health::TimedOut {
                    pause = 0;
                } else if pause >= remaining && (was_calm || was_refused && remaining > LATE_MS) {
                    pause = remaining - remaining / 8 - jitter(random, remaining / 8);
                }
                return (short, short.max(pause));
            }
        }
        (own, own)
    }

    /// Fits the delays to the caller's limits, the server's request and the deadline.
    fn schedule(&mut self, ready: u32, free: u32, retry_after_ms: u32, now: u32, random: u32) {
        let asked = retry_after_ms.min(MAX_TIMEOUT_MS);
        let asked = (asked + jitter(random, asked / 8)).min(MAX_TIMEOUT_MS);
        let ready = self.limit(ready).max(asked);
        let free = if asked > 0 { ready } else { self.limit(free) };
        (self.resend_at, self.free_at) = (now.wrapping_add(ready), now.wrapping_add(free));
        if self.is_finished() {
            return;
        }
        // Resends can keep failing until the deadline, so the end of the timeout is left to
        // `verify`.
        let reserved = if self.has(CAN_VERIFY) && self.doubt != 0 {
            self.timeout_ms / 8
        } else {
            0
        };
        if retry_after_ms == NEVER {
            self.advance(Event::OutOfAttempts(StopReason::Pushback));
        } else if self.phase == SEND && ready + reserved >= self.remaining_ms(now) {
            self.advance(Event::OutOfAttempts(StopReason::Deadline));
        }
        self.ready_at = if self.phase == VERIFY {
            now
        } else {
            self.resend_at
        };
    }

    /// Applies the caller's shortest and longest pause.
    fn limit(&self, wait: u32) -> u32 {
        wait.min(self.max_pause_ms.max(1)).max(self.min_pause_ms)
    }
}

/// Returns a random delay whose upper bound is 10 ms after the first failure, and doubles with each
/// failure up to 1.28 s.
fn backoff(failures: u32, random: u32) -> u32 {
    1 + jitter(random, BACKOFF_UNIT_MS << failures.min(MAX_DOUBLINGS))
}

/// Maps `random` to a number below `n`, or to 0 if `n` is 0. Only the low 15 bits of `random` need
/// to be random.
///
/// This uses two 16-bit products because a Cortex-M0 has no 64-bit multiplication.
#[cfg_attr(not(target_pointer_width = "64"), inline(never))]
fn jitter(random: u32, n: u32) -> u32 {
    let fraction = random.wrapping_mul(0x9e37_79b1) >> 16;
    (n >> 16) * fraction + (((n & 0xffff) * fraction) >> 16)
}

/// Returns the time from `now` to `then`, or 0 if `then` has passed.
const fn until(then: u32, now: u32) -> u32 {
    let left = then.wrapping_sub(now);
    if left > i32::MAX as u32 { 0 } else { left }
}

const fn at_most(value: u32, limit: u32) -> u32 {
    if value > limit { limit } else { value }
}

const _: () = assert!(size_of::<Request>() == 44 && align_of::<Request>() == 4);
