//! The state machine for a single request, from its first attempt to its outcome.

use super::retry_after::NEVER;
use super::throttle::{FAILOVER_MS, Incident, MAX_HOLD_MS, SlotRequest, ThrottleState};
use super::{NO_TIMEOUT, Outcome, Step, StopReason, Verification, jitter, until};
use crate::health::Health;
use crate::kind::Kind;
use crate::verdict::Verdict;
use crate::vocabulary::{Advice, Effect, Lost, Situation};

/// The maximum timeout and the maximum wait: half the range of the clock, minus a minute in case
/// the clock steps backward.
const MAX_TIMEOUT_MS: u32 = i32::MAX as u32 - 0xffff;
/// How long a failed attempt may remain in transit and still be applied by the server.
const LATE_ARRIVAL_MS: u32 = 3_000;
/// How long a [`Situation::DEDUP`] request may be resent, given that servers remember an ID for two
/// minutes.
const DEDUP_MS: u32 = 120_000 - LATE_ARRIVAL_MS;
/// If the timeout is below this threshold, each wait is limited to an eighth of the timeout.
const SHORT_TIMEOUT_MS: u32 = 4_000;
/// The maximum pause after a "not the leader" response, while the cluster may be holding an
/// election.
const ELECTION_PROBE_MS: u32 = 400;
/// The delay that `poll` returns while a result is outstanding.
const IN_FLIGHT_WAIT_MS: u32 = 1_000;

// What the request does next. These are integers, not an enum, because C callers own the memory.
// Any other value is treated as finished.
const FINISHED: u8 = 0;
const SEND: u8 = 1;
const REDO: u8 = 2;
const VERIFY: u8 = 3;
const CONTINUE: u8 = 4;

// Flags.
/// The request is known to have been applied.
const APPLIED: u8 = 1;
/// A completed attempt may have been applied.
const IN_DOUBT: u8 = 2;
/// An attempt or a verification has started but its result has not been reported.
const IN_FLIGHT: u8 = 4;
/// The single immediate retry has been used.
const RETRIED_IMMEDIATELY: u8 = 8;
/// No other request uses the throttle.
const UNSHARED: u8 = 16;
/// The caller can verify whether the request was applied.
const CAN_VERIFY: u8 = 32;

/// The state machine for a single request. It has no clock, lock or source of randomness of its
/// own.
///
/// Call [`poll`](Self::poll) to get the next step, and report each result exactly once. `now` is a
/// monotonic time in milliseconds and may wrap around. `random` is any number whose low 15 bits are
/// random; it is not used after a success. Pass the same [`ThrottleState`] to every call. See the
/// [module documentation](super) for an example.
///
/// Every bit pattern is valid, and an all-zero value represents a failed request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(C)]
pub struct Request {
    created_at: u32,
    timeout_ms: u32,
    /// The earliest time at which the next step may start.
    ready_at: u32,
    /// When the latest attempt or verification started.
    started_at: u32,
    /// When the first attempt that is still in doubt started.
    first_doubt_at: u32,
    /// When the latest in-doubt attempt was reported.
    last_doubt_at: u32,
    attempts: u32,
    phase: u8,
    flags: u8,
    situation: Situation,
    /// A [`StopReason`], or 0.
    stop_reason: u8,
    lost: Lost,
    /// The throttle's epoch when the latest attempt started.
    epoch: u8,
    /// How many verifications have been inconclusive.
    verifications: u8,
    /// How many times the current attempt has been continued after [`Advice::CONTINUE`].
    continuations: u8,
}

impl Request {
    /// Creates a request that may be retried for `timeout_ms` milliseconds, or indefinitely with
    /// [`NO_TIMEOUT`].
    ///
    /// A timeout of 0 allows one attempt. Finite timeouts are capped at 24.8 days.
    #[must_use]
    pub const fn new(now: u32, timeout_ms: u32, situation: Situation) -> Request {
        let too_long = timeout_ms > MAX_TIMEOUT_MS && timeout_ms != NO_TIMEOUT;
        Request {
            created_at: now,
            timeout_ms: if too_long { MAX_TIMEOUT_MS } else { timeout_ms },
            ready_at: now,
            started_at: now,
            first_doubt_at: now,
            last_doubt_at: now,
            attempts: 0,
            phase: SEND,
            flags: 0,
            situation,
            stop_reason: 0,
            lost: Lost::NOTHING,
            epoch: 0,
            verifications: 0,
            continuations: 0,
        }
    }

    /// Declares that the caller can check whether the request was applied, which enables
    /// [`Step::Verify`].
    ///
    /// This has no effect on a [`Situation::NON_ATOMIC`] request, because checking one step does
    /// not show whether the other steps were applied.
    #[must_use]
    pub const fn with_verify(mut self) -> Request {
        if !self.situation.contains(Situation::NON_ATOMIC) {
            self.flags |= CAN_VERIFY;
        }
        self
    }

    /// Declares that no other request uses the [`ThrottleState`].
    ///
    /// No other request can then shorten a pause, so the request stops as soon as a pause would
    /// outlast its deadline.
    #[must_use]
    pub const fn unshared(mut self) -> Request {
        self.flags |= UNSHARED;
        self
    }

    /// Returns the outcome that the request would have if it stopped now. An attempt that has not
    /// been reported is in doubt.
    #[must_use]
    pub const fn outcome(&self) -> Outcome {
        if self.has(IN_DOUBT | IN_FLIGHT) || self.phase == CONTINUE {
            Outcome::InDoubt
        } else if self.has(APPLIED) {
            Outcome::Done
        } else {
            Outcome::Failed
        }
    }

    /// Returns why the request stopped, or `None` if it is still running or has succeeded.
    #[must_use]
    pub const fn stop_reason(&self) -> Option<StopReason> {
        StopReason::from_number(self.stop_reason)
    }

    /// Returns the number of attempts that have been started. Continuing an attempt does not count
    /// as a new attempt.
    #[must_use]
    pub const fn attempts(&self) -> u32 {
        self.attempts
    }

    /// Returns the resource that the latest failure invalidated. The caller must replace it before
    /// the next attempt or verification.
    #[must_use]
    pub const fn lost(&self) -> Lost {
        self.lost
    }

    /// Returns the number of milliseconds until the deadline, or [`NO_TIMEOUT`].
    #[must_use]
    pub const fn remaining_ms(&self, now: u32) -> u32 {
        if self.timeout_ms == NO_TIMEOUT {
            NO_TIMEOUT
        } else {
            until(self.created_at.wrapping_add(self.timeout_ms), now)
        }
    }

    /// Returns the next step after any pending wait, without starting the step. The result is never
    /// [`Step::Wait`].
    #[must_use]
    pub const fn planned_step(&self) -> Step {
        match self.phase {
            SEND | CONTINUE => Step::Send,
            REDO => Step::Redo,
            VERIFY => Step::Verify,
            _ => Step::Finished(self.outcome()),
        }
    }

    /// Estimates the number of milliseconds until the planned step. The actual delay can change if
    /// other requests share the throttle.
    #[must_use]
    pub fn delay_ms(&self, throttle: &ThrottleState, now: u32) -> u32 {
        match self.phase {
            SEND | REDO => until(self.ready_at, now).max(throttle.pause_ms(now)),
            VERIFY | CONTINUE => until(self.ready_at, now),
            _ => 0,
        }
    }

    /// Returns a value to pass as `random` so that devices with consecutive serial numbers retry at
    /// evenly spaced times.
    ///
    /// After an outage of a minute or more, each device then reconnects at its own offset within
    /// each 30 s cycle, and the peak load is a third lower than with random jitter. Create the
    /// request when the connection is lost, with [`NO_TIMEOUT`]. Non-consecutive serial numbers
    /// work as well as random numbers.
    #[must_use]
    pub const fn spread(&self, serial: u32, now: u32) -> u32 {
        // `jitter` multiplies by 0x9e3779b1, which turns this factor into -2^32 / 29,900. As a
        // result, the pause is shortened by the time already elapsed in the current 29.9 s cycle.
        const PER_MS: u32 = 0x6616_5224;
        serial.wrapping_add(PER_MS.wrapping_mul(now.wrapping_sub(self.created_at)))
    }

    /// Returns the next step for the caller to perform.
    ///
    /// After [`Step::Send`], [`Step::Redo`] or [`Step::Verify`], this method returns [`Step::Wait`]
    /// until the result is reported, even past the deadline.
    pub fn poll(&mut self, throttle: &mut ThrottleState, now: u32) -> Step {
        if self.is_finished() {
            return self.planned_step();
        }
        if self.has(IN_FLIGHT) {
            return Step::Wait(IN_FLIGHT_WAIT_MS);
        }
        let mut wait = if self.has(UNSHARED) {
            self.delay_ms(throttle, now)
        } else {
            until(self.ready_at, now)
        };
        if self.attempts > 0 {
            self.check_next_attempt(wait, now);
        }
        if wait == 0 && self.is_sending() {
            wait = self.start_attempt(throttle, now);
        }
        if wait > 0 && self.remaining_ms(now) == 0 && !self.is_finished() {
            self.stop(StopReason::Deadline);
        }
        if self.is_finished() {
            return self.planned_step();
        }
        if wait > 0 {
            return Step::Wait(wait.min(self.remaining_ms(now)));
        }
        self.flags |= IN_FLIGHT;
        self.started_at = now;
        self.planned_step()
    }

    /// Records the result of an attempt. Call it for successes too, with [`Verdict::OK`].
    ///
    /// `retry_after_ms` is how long the server asked the client to wait. Pass 0 if the server
    /// requested no delay, or [`NEVER`] if it asked the client not to retry. Reporting a result
    /// when no attempt is in flight ends the request in doubt, with [`StopReason::Misuse`].
    pub fn report(
        &mut self,
        throttle: &mut ThrottleState,
        verdict: Verdict,
        retry_after_ms: u32,
        now: u32,
        random: u32,
    ) {
        // An error in one step does not show whether the earlier steps were applied.
        let partial = self.situation.contains(Situation::NON_ATOMIC) && !verdict.is_ok();
        let verdict = if partial {
            verdict.with_effect(Effect::MaybeApplied)
        } else {
            verdict
        };
        self.record(throttle, verdict, retry_after_ms, now, random);
    }

    /// Records an attempt that failed before anything was sent, for example while connecting. The
    /// attempt counts as not applied.
    ///
    /// A success verdict is not valid here, and is treated as [`Kind::UNAVAILABLE`].
    pub fn report_unsent(
        &mut self,
        throttle: &mut ThrottleState,
        verdict: Verdict,
        retry_after_ms: u32,
        now: u32,
        random: u32,
    ) {
        let verdict = if verdict.is_ok() {
            Verdict::from_kind(Kind::UNAVAILABLE)
        } else {
            verdict
        };
        self.record(
            throttle,
            verdict.with_effect(Effect::NotApplied),
            retry_after_ms,
            now,
            random,
        );
    }

    /// Records the result of [`Step::Verify`]. The call is ignored if no verification is in flight.
    ///
    /// An attempt can reach the server late, so [`Verification::NotApplied`] is trusted only if the
    /// verification started at least 3 s after the attempt was reported. Otherwise another
    /// verification is scheduled for the end of those 3 s.
    pub fn report_verification(&mut self, verification: Verification, now: u32, random: u32) {
        if self.phase != VERIFY || !self.has(IN_FLIGHT) {
            return;
        }
        self.flags &= !IN_FLIGHT;
        let settled_at = self.last_doubt_at.wrapping_add(LATE_ARRIVAL_MS);
        match verification {
            Verification::Applied(()) => self.succeed(),
            Verification::Unknown => {
                self.verifications = self.verifications.saturating_add(1);
                self.ready_at =
                    now.wrapping_add(self.backoff_ms(self.verifications.into(), random));
            }
            Verification::NotApplied if until(settled_at, self.started_at) > 0 => {
                self.ready_at = settled_at
            }
            Verification::NotApplied => {
                self.flags &= !IN_DOUBT;
                if self.situation.contains(Situation::CAN_REDO) {
                    self.phase = REDO;
                } else if self.transaction_is_lost() {
                    return self.stop(StopReason::NotRetryable);
                } else {
                    self.phase = SEND;
                }
                (self.lost, self.ready_at) = (Lost::NOTHING, now);
            }
        }
    }

    /// Gives up on the attempt or verification in flight, if there is one, without stopping the
    /// request.
    ///
    /// The attempt is treated as having received no response: it may have been applied, and it is
    /// retried after a backoff delay if that is safe. The throttle does not count it as a server
    /// failure. A blocking loop calls this when the loop body ends without reporting a result.
    pub fn abandon(&mut self, throttle: &mut ThrottleState, now: u32, random: u32) {
        if self.phase == VERIFY {
            self.report_verification(Verification::Unknown, now, random);
        } else if self.has(IN_FLIGHT) {
            self.record(
                throttle,
                Verdict::from_kind(Kind::UNKNOWN).with_advice(Advice::BACKOFF),
                0,
                now,
                random,
            );
        }
    }

    /// Stops the request with [`StopReason::Cancelled`], unless it has already finished. Any
    /// attempt in flight is considered in doubt.
    pub fn cancel(&mut self, throttle: &mut ThrottleState) {
        if !self.is_finished() {
            if self.take_in_flight(throttle) {
                self.flags |= IN_DOUBT;
            }
            self.stop(StopReason::Cancelled);
        }
    }

    /// Returns whether any of `flags` is set.
    const fn has(&self, flags: u8) -> bool {
        self.flags & flags != 0
    }

    const fn is_finished(&self) -> bool {
        !matches!(self.phase, SEND | REDO | VERIFY | CONTINUE)
    }

    /// Returns whether the planned or current step is a new attempt, which needs a slot in the
    /// throttle.
    const fn is_sending(&self) -> bool {
        matches!(self.phase, SEND | REDO)
    }

    fn transaction_is_lost(&self) -> bool {
        self.situation.contains(Situation::IN_TRANSACTION) && self.lost >= Lost::TRANSACTION
    }

    fn succeed(&mut self) {
        self.flags = self.flags & !IN_DOUBT | APPLIED;
        (self.phase, self.lost) = (FINISHED, Lost::NOTHING);
    }

    fn stop(&mut self, reason: StopReason) {
        if self.phase == CONTINUE {
            self.flags |= IN_DOUBT;
        }
        self.flags &= !IN_FLIGHT;
        (self.phase, self.stop_reason) = (FINISHED, reason as u8);
    }

    /// Starts an attempt and returns 0, or returns the number of milliseconds by which the throttle
    /// delays it.
    fn start_attempt(&mut self, throttle: &mut ThrottleState, now: u32) -> u32 {
        let slot_request = SlotRequest {
            first: self.attempts == 0,
            waited_ms: until(now, self.ready_at),
            max_hold_ms: MAX_HOLD_MS.min(self.timeout_ms / 4),
        };
        let wait = throttle.acquire(&slot_request, now);
        if wait == 0 {
            self.attempts = self.attempts.saturating_add(1);
            (self.epoch, self.continuations) = (throttle.epoch(), 0);
            if !self.has(IN_DOUBT) {
                self.first_doubt_at = now;
            }
        }
        wait
    }

    /// Ends the attempt in flight and frees its slot. Returns `false` if there is none.
    fn take_in_flight(&mut self, throttle: &mut ThrottleState) -> bool {
        if !self.has(IN_FLIGHT) || self.phase == VERIFY {
            return false;
        }
        self.flags &= !IN_FLIGHT;
        if self.is_sending() {
            throttle.release(self.started_at);
        }
        true
    }

    fn record(
        &mut self,
        throttle: &mut ThrottleState,
        verdict: Verdict,
        retry_after_ms: u32,
        now: u32,
        random: u32,
    ) {
        if !self.take_in_flight(throttle) {
            // The caller reported an attempt that `poll` did not start. A late report after
            // `cancel` changes nothing.
            if !(self.is_finished() && self.has(IN_DOUBT)) {
                self.flags |= IN_DOUBT;
                self.stop(StopReason::Misuse);
            }
            return;
        }
        if verdict.advice() == Advice::CONTINUE && !verdict.is_unlisted() {
            return self.continue_attempt(verdict, now);
        }
        self.phase = SEND; // the attempt is over, even if it was being continued

        let health = self.update_throttle(throttle, verdict, now, random);
        if verdict.is_ok() || verdict.effect() == Effect::Applied && !self.duplicate_is_suspect() {
            return self.succeed();
        }
        let may_be_own_write = self.has(IN_DOUBT) && verdict.kind().may_be_own_write();
        if verdict.effect() != Effect::NotApplied {
            self.flags |= IN_DOUBT;
            self.last_doubt_at = now;
        }
        self.lost = verdict.lost();
        match self.next_phase(verdict, may_be_own_write) {
            Err(reason) => return self.stop(reason),
            Ok(_) if retry_after_ms == NEVER => return self.stop(StopReason::Pushback),
            Ok(phase) => self.phase = phase,
        }

        let mut wait = 0;
        if retry_after_ms > 0 {
            let asked = retry_after_ms.min(MAX_TIMEOUT_MS);
            wait = (asked + jitter(random, asked / 8)).min(MAX_TIMEOUT_MS);
        } else if verdict.advice() == Advice::RETRY_NOW && !self.has(RETRIED_IMMEDIATELY) {
            self.flags |= RETRIED_IMMEDIATELY;
        } else if matches!(health, Health::Healthy | Health::NoSignal) {
            wait = self.backoff_ms(self.attempts, random); // the throttle adds no pause in these cases
        }
        self.schedule(wait, now);
        if self.phase == VERIFY {
            // A verification does not occupy a throttle slot. It waits for the throttle's pause,
            // but for at most half of the remaining time, so that it can still run before the
            // deadline.
            let pause = throttle.pause_ms(now).min(self.remaining_ms(now) / 2);
            self.ready_at = now.wrapping_add(wait.max(pause));
        }
    }

    /// Schedules the next call for an operation that is still running.
    fn continue_attempt(&mut self, verdict: Verdict, now: u32) {
        self.phase = CONTINUE;
        // Rerunning a multi-step request would also repeat the steps that precede the unfinished
        // one.
        let repeats_steps = self.situation.contains(Situation::NON_ATOMIC)
            && verdict.effect() != Effect::NotApplied;
        let harmless = Situation::IDEMPOTENT | Situation::GUARDED | Situation::DEDUP;
        if repeats_steps && self.situation.bits() & harmless.bits() == 0 {
            return self.stop(StopReason::NotIdempotent);
        }
        let wait = 1 << self.continuations.min(5);
        self.continuations = self.continuations.saturating_add(1);
        self.schedule(wait, now);
    }

    /// Derives the server's health from a verdict, records it in the throttle, and returns it.
    fn update_throttle(
        &self,
        throttle: &mut ThrottleState,
        verdict: Verdict,
        now: u32,
        random: u32,
    ) -> Health {
        let mut health = verdict.kind().health();
        // On the first attempt, "not the leader" is just a redirect. On a retry, it means that an
        // election is under way.
        if verdict.kind() == Kind::NOT_LEADER && self.attempts > 1 {
            health = Health::Unreachable;
        }
        match health {
            Health::NoSignal => {}
            Health::Healthy => {
                throttle.on_healthy(now);
                if verdict.is_ok() {
                    throttle.on_success(now);
                }
            }
            Health::Unreachable | Health::Overloaded | Health::NoLeader | Health::TimedOut => {
                let mut max_pause_ms = self.max_wait_ms();
                if verdict.kind() == Kind::NOT_LEADER && until(now, self.created_at) < FAILOVER_MS {
                    max_pause_ms = max_pause_ms.min(ELECTION_PROBE_MS);
                }
                let duration_ms = until(now, self.started_at);
                throttle.on_failure(
                    &Incident {
                        health,
                        epoch: self.epoch,
                        duration_ms,
                        max_pause_ms,
                    },
                    now,
                    random,
                );
            }
        }
        health
    }

    /// Returns whether a "duplicate" response needs to be verified. If every earlier attempt was
    /// rejected, the server may have remembered the ID of a message that it did not store.
    fn duplicate_is_suspect(&self) -> bool {
        self.attempts > 1
            && !self.has(IN_DOUBT)
            && self.has(CAN_VERIFY)
            && self.situation.contains(Situation::DEDUP)
    }

    /// Chooses the next phase after a failure. `may_be_own_write` means that an earlier attempt may
    /// have caused the failure.
    fn next_phase(&self, verdict: Verdict, may_be_own_write: bool) -> Result<u8, StopReason> {
        if verdict.is_unlisted() {
            return Err(StopReason::Unlisted);
        }
        let is = |flag| self.situation.contains(flag);
        let advice = verdict.advice();
        let can_resend = match advice {
            Advice::RETRY_NOW | Advice::BACKOFF | Advice::REFRESH | Advice::RECONNECT => true,
            Advice::FIX_CONFIG => is(Situation::CAN_WAIT),
            _ => false,
        };
        let can_redo = is(Situation::CAN_REDO) && (can_resend || advice == Advice::REDO);
        let transaction_is_open = is(Situation::IN_TRANSACTION) && !self.transaction_is_lost();
        let needs_verifying =
            may_be_own_write && self.has(CAN_VERIFY) && !(can_resend && is(Situation::IDEMPOTENT));

        let phase = if needs_verifying || verdict.effect() == Effect::Applied {
            VERIFY
        } else if can_resend && transaction_is_open {
            SEND
        } else if can_redo {
            REDO
        } else if can_resend && !self.transaction_is_lost() {
            SEND
        } else {
            return Err(StopReason::NotRetryable);
        };
        if advice == Advice::RECONNECT && self.lost >= Lost::SESSION && !is(Situation::CAN_RENEW) {
            return Err(StopReason::SessionLost);
        }
        Ok(phase)
    }

    /// Returns the maximum wait allowed by a short timeout, or `u32::MAX` if there is no limit.
    fn max_wait_ms(&self) -> u32 {
        if self.timeout_ms < SHORT_TIMEOUT_MS {
            (self.timeout_ms / 8).max(1)
        } else {
            u32::MAX
        }
    }

    /// Returns the backoff delay. Its upper bound is 10 ms after the first failure, and doubles
    /// with each failure up to 1.28 s, or up to 20.48 s if the caller can wait.
    fn backoff_ms(&self, failures: u32, random: u32) -> u32 {
        let max_doublings = if self.situation.contains(Situation::CAN_WAIT) {
            12
        } else {
            8
        };
        1 + jitter(
            random,
            self.max_wait_ms().min(5 << failures.min(max_doublings)),
        )
    }

    fn schedule(&mut self, wait: u32, now: u32) {
        self.ready_at = now.wrapping_add(wait);
        self.check_next_attempt(wait, now);
    }

    /// Switches to verification, or stops the request, if a resend could apply the write twice.
    /// Also stops the request if `wait` would reach the deadline.
    fn check_next_attempt(&mut self, wait: u32, now: u32) {
        if self.is_sending() && self.has(IN_DOUBT) && !self.is_safe_to_resend(now) {
            if !self.has(CAN_VERIFY) {
                return self.stop(StopReason::NotIdempotent);
            }
            self.phase = VERIFY;
        }
        if wait >= self.remaining_ms(now) {
            self.stop(StopReason::Deadline);
        }
    }

    /// Returns whether another attempt is harmless even if an earlier one was applied.
    fn is_safe_to_resend(&self, now: u32) -> bool {
        let is = |flag| self.situation.contains(flag);
        let deduplicated = is(Situation::DEDUP) && until(now, self.first_doubt_at) < DEDUP_MS;
        // A transaction that is redone reads new versions and gets new IDs, so neither `GUARDED`
        // nor `DEDUP` protects it.
        is(Situation::IDEMPOTENT) || self.phase == SEND && (is(Situation::GUARDED) || deduplicated)
    }
}

const _: () = assert!(size_of::<Request>() == 36 && align_of::<Request>() == 4);
