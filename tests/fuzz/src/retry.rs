//! Drives the retry engine with arbitrary calls and an arbitrary clock, and checks its invariants
//! after each call.
//!
//! The fuzz target and the property tests share this file.

use derrno::retry::{
    NO_TIMEOUT, Outcome, Request, Step, StopReason, ThrottleState, Verification, retry_after,
};
use derrno::{Advice, Effect, Kind, Lost, Situation, Verdict};

const REQUESTS: usize = 4;
const THROTTLES: usize = 2;

/// Several requests and throttles.
pub struct World {
    callers: [Caller; REQUESTS],
    throttles: [ThrottleState; THROTTLES],
    now: u32,
}

/// A request, and an independent record of what has happened to it.
#[derive(Clone, Copy, Debug)]
struct Caller {
    request: Request,
    situation: Situation,
    can_verify: bool,
    /// The step that has started but whose result has not been reported yet.
    in_flight: Option<Step>,
    continuing: bool,
    in_doubt: bool,
    applied: bool,
    started_at: u32,
    first_doubt_at: u32,
    last_doubt_at: u32,
}

/// Returns a number that is usually small.
fn number(next: &mut impl FnMut() -> u32) -> u32 {
    let word = next();
    match word & 7 {
        0 => 0,
        1 => next(),
        2 => u32::MAX - (word >> 28),
        3 => word >> 20,
        _ => word >> 12,
    }
}

fn verdict(next: &mut impl FnMut() -> u32) -> Verdict {
    let word = next();
    let kind = Kind::from_number((word >> 8) as u8 % (Kind::COUNT + 1));
    match word & 7 {
        0 => Verdict::from_bits(next()),
        1 => Verdict::from_kind(kind).into_unlisted(),
        2 => Verdict::from_kind(kind).with_effect(Effect::from_number((word >> 16) as u8)),
        3 => Verdict::from_kind(kind).with_lost(Lost::from_number((word >> 16) as u8)),
        4 => Verdict::from_kind(kind).with_advice(Advice::from_number((word >> 16) as u8)),
        _ => Verdict::from_kind(kind),
    }
}

/// Returns the time from `from` to `to`, which is negative if the clock has gone backwards.
fn elapsed(from: u32, to: u32) -> i32 {
    to.wrapping_sub(from) as i32
}

impl World {
    pub fn new() -> World {
        let caller = Caller::new(0, NO_TIMEOUT, 0);
        World {
            callers: [caller; REQUESTS],
            throttles: [ThrottleState::new(); THROTTLES],
            now: 0,
        }
    }

    /// Makes one call, chosen by `next`. Returns the step if the call was a poll.
    pub fn call(&mut self, next: &mut impl FnMut() -> u32) -> Option<Step> {
        let choice = next();
        self.now = match choice >> 24 {
            0 => next(),
            1..4 => self.now.wrapping_sub(choice >> 8 & 0xffff),
            4..16 => self.now.wrapping_add(next() >> 8),
            _ => self.now.wrapping_add(number(next) & 0x3ff),
        };
        let (now, random, rarely) = (self.now, next(), choice >> 8 & 15 == 0);
        let caller = &mut self.callers[(choice >> 4) as usize % REQUESTS];
        let throttle = &mut self.throttles[(choice >> 6) as usize % THROTTLES];
        let mut polled = None;
        match choice & 15 {
            0 => *caller = Caller::new(now, number(next), next()),
            1..4 if caller.is_finished() => *caller = Caller::new(now, number(next), next()),
            8..13 if caller.is_sending() || rarely => {
                let retry_after = if choice >> 16 & 3 == 0 {
                    number(next)
                } else {
                    0
                };
                caller.report(
                    throttle,
                    verdict(next),
                    choice >> 18 & 7 == 0,
                    retry_after,
                    now,
                    random,
                );
            }
            13 if rarely => {
                caller.request.cancel(throttle);
                caller.in_doubt |= caller.is_sending();
                caller.in_flight = None;
                assert!(caller.is_finished(), "{caller:?}");
            }
            14 if choice >> 8 & 3 == 0 => {
                caller.request.abandon(throttle, now, random);
                if caller.is_sending() {
                    (caller.in_doubt, caller.continuing, caller.last_doubt_at) = (true, false, now);
                }
                caller.in_flight = None;
            }
            8.. if caller.in_flight == Some(Step::Verify) || rarely => {
                caller.verify(next(), now, random)
            }
            _ => polled = Some(caller.poll(throttle, now)),
        }
        caller.check_outcome();
        assert!(throttle.pause_ms(now) <= 30_000, "{throttle:?}");
        polled
    }
}

impl Caller {
    fn new(now: u32, timeout: u32, options: u32) -> Caller {
        let (situation, can_verify) = (Situation::from_bits(options as u8), options & 0x100 != 0);
        let request = Request::new(now, timeout, situation);
        let request = if can_verify {
            request.with_verify()
        } else {
            request
        };
        Caller {
            request: if options & 0x200 != 0 {
                request.unshared()
            } else {
                request
            },
            situation,
            can_verify: can_verify && !situation.contains(Situation::NON_ATOMIC),
            in_flight: None,
            continuing: false,
            in_doubt: false,
            applied: false,
            started_at: now,
            first_doubt_at: now,
            last_doubt_at: now,
        }
    }

    fn is_finished(&self) -> bool {
        matches!(self.request.planned_step(), Step::Finished(_))
    }

    fn is_sending(&self) -> bool {
        matches!(self.in_flight, Some(Step::Send | Step::Redo))
    }

    /// Checks that the outcome is either correct or in doubt.
    fn check_outcome(&self) {
        let expected = match (
            self.in_doubt || self.continuing || self.in_flight.is_some(),
            self.applied,
        ) {
            (true, _) => Outcome::InDoubt,
            (false, true) => Outcome::Done,
            (false, false) => Outcome::Failed,
        };
        assert_eq!(self.request.outcome(), expected, "{self:?}");
        assert_eq!(
            self.request.stop_reason().is_some(),
            self.is_finished() && expected != Outcome::Done,
            "{self:?}"
        );
    }

    fn poll(&mut self, throttle: &mut ThrottleState, now: u32) -> Step {
        let was_finished = self.is_finished();
        let step = self.request.poll(throttle, now);
        let is = |flag| self.situation.contains(flag);
        assert!(
            !was_finished || matches!(step, Step::Finished(_)),
            "{self:?}"
        );
        assert!(
            self.in_flight.is_none() || matches!(step, Step::Wait(_)),
            "{self:?}"
        );
        match step {
            Step::Wait(ms) => {
                assert!(
                    ms > 0 && (ms <= self.request.remaining_ms(now) || self.in_flight.is_some()),
                    "{self:?}"
                );
                return step;
            }
            Step::Finished(_) => return step,
            Step::Verify => assert!(self.can_verify && self.in_doubt, "{self:?}"),
            Step::Send if self.continuing => {}
            Step::Send | Step::Redo => {
                let deduplicated =
                    is(Situation::DEDUP) && elapsed(self.first_doubt_at, now) < 117_000;
                let harmless = is(Situation::IDEMPOTENT)
                    || step == Step::Send && (is(Situation::GUARDED) || deduplicated);
                assert!(!self.in_doubt || harmless, "{self:?}");
                assert!(
                    self.request.attempts() == 1 || self.request.remaining_ms(now) > 0,
                    "{self:?}"
                );
                assert!(step == Step::Send || is(Situation::CAN_REDO), "{self:?}");
                if !self.in_doubt {
                    self.first_doubt_at = now;
                }
            }
        }
        (self.in_flight, self.started_at) = (Some(step), now);
        step
    }

    fn report(
        &mut self,
        throttle: &mut ThrottleState,
        verdict: Verdict,
        unsent: bool,
        wait: u32,
        now: u32,
        random: u32,
    ) {
        let report = if unsent {
            Request::report_unsent
        } else {
            Request::report
        };
        report(&mut self.request, throttle, verdict, wait, now, random);
        let (expected, next) = (self.is_sending(), self.request.planned_step());
        self.in_flight = None;
        if !expected {
            self.in_doubt = true;
            return assert!(self.is_finished(), "{self:?}");
        }
        let verdict = if unsent && verdict.kind() == Kind::OK {
            Verdict::from_kind(Kind::UNAVAILABLE)
        } else {
            verdict
        };
        self.continuing = verdict.advice() == Advice::CONTINUE && !verdict.is_unlisted();
        if self.continuing {
            return;
        }
        let is = |flag| self.situation.contains(flag);
        if next == Step::Finished(Outcome::Done) {
            let says_applied = verdict.effect() == Effect::Applied && !is(Situation::NON_ATOMIC);
            assert!(
                !unsent && (verdict.kind() == Kind::OK || says_applied),
                "{verdict:?} {self:?}"
            );
            (self.applied, self.in_doubt) = (true, false);
            return;
        }
        let transaction_is_lost =
            is(Situation::IN_TRANSACTION) && verdict.lost() >= Lost::TRANSACTION;
        let retryable = match verdict.advice() {
            Advice::RETRY_NOW | Advice::BACKOFF | Advice::REFRESH | Advice::RECONNECT => true,
            Advice::FIX_CONFIG => is(Situation::CAN_WAIT),
            _ => false,
        };
        match next {
            Step::Send => assert!(retryable && !transaction_is_lost, "{verdict:?} {self:?}"),
            Step::Redo => assert!(
                retryable || verdict.advice() == Advice::REDO,
                "{verdict:?} {self:?}"
            ),
            _ => {}
        }
        assert!(
            !verdict.is_unlisted() || self.request.stop_reason() == Some(StopReason::Unlisted),
            "{self:?}"
        );
        assert!(wait != retry_after::NEVER || self.is_finished(), "{self:?}");
        if !unsent && (verdict.effect() != Effect::NotApplied || is(Situation::NON_ATOMIC)) {
            (self.in_doubt, self.last_doubt_at) = (true, now);
        }
    }

    fn verify(&mut self, choice: u32, now: u32, random: u32) {
        let verification = [
            Verification::Unknown,
            Verification::Applied(()),
            Verification::NotApplied,
        ][choice as usize % 3];
        self.request.report_verification(verification, now, random);
        if self
            .in_flight
            .take_if(|step| *step == Step::Verify)
            .is_some()
        {
            let settled = elapsed(self.started_at, self.last_doubt_at.wrapping_add(3_000)) <= 0;
            self.applied = verification == Verification::Applied(());
            self.in_doubt = !(self.applied || verification == Verification::NotApplied && settled);
        }
    }
}

/// Makes calls chosen by `bytes`, and then pseudorandom calls until the total reaches `least`.
pub fn walk(bytes: &[u8], least: u64) {
    let mut words = bytes.chunks(4).map(|chunk| {
        chunk
            .iter()
            .fold(0, |word, byte| word << 8 | u32::from(*byte))
    });
    let (mut world, mut state, mut calls) = (World::new(), bytes.len() as u64, 0);
    while words.len() > 0 || calls < least {
        world.call(&mut || {
            let word = words.next();
            state = (state ^ u64::from(word.unwrap_or(0)))
                .wrapping_mul(0x5851_f42d_4c95_7f2d)
                .wrapping_add(1);
            word.unwrap_or((state >> 32) as u32)
        });
        calls += 1;
    }
}
