//! Tests the retry engine's safety properties for any input and any order of calls.

mod continuation;
mod golden;
mod input;
mod misuse;
mod model;
mod once;
mod run;
mod throttle;
#[allow(unreachable_pub)] // shared with the fuzz target
#[path = "../../fuzz/src/retry.rs"]
mod walk;
mod walks;

use derrno::retry::{NO_TIMEOUT, Outcome, Request, Step, StopReason, ThrottleState, Verification};
use derrno::{Kind, Situation, Verdict};

const DONE: Step = Step::Finished(Outcome::Done);
const FAILED: Step = Step::Finished(Outcome::Failed);
const IN_DOUBT: Step = Step::Finished(Outcome::InDoubt);

/// A request and its throttle on a virtual clock. The methods that report a result return the
/// planned step.
#[derive(Clone)]
struct Caller {
    throttle: ThrottleState,
    request: Request,
    situation: Situation,
    now: u32,
    random: u32,
}

impl Caller {
    /// Starts a request without a deadline.
    fn new(situation: Situation) -> Caller {
        Caller::with_timeout(NO_TIMEOUT, situation)
    }

    fn with_timeout(timeout: u32, situation: Situation) -> Caller {
        let now = 1_000;
        Caller {
            throttle: ThrottleState::new(),
            request: Request::new(now, timeout, situation),
            situation,
            now,
            random: 1,
        }
    }

    fn verifying(situation: Situation) -> Caller {
        let caller = Caller::new(situation);
        Caller {
            request: caller.request.with_verify(),
            ..caller
        }
    }

    /// Replaces the request with a new one, and keeps the throttle.
    fn restart(&mut self) {
        self.request = Request::new(self.now, NO_TIMEOUT, self.situation);
    }

    fn poll(&mut self) -> Step {
        self.request.poll(&mut self.throttle, self.now)
    }

    /// Polls until the step is not a wait.
    fn wait(&mut self) -> Step {
        for _ in 0..10_000 {
            match self.poll() {
                Step::Wait(ms) => self.now = self.now.wrapping_add(ms),
                step => return step,
            }
        }
        panic!("the request waits forever");
    }

    fn report(&mut self, verdict: Verdict, retry_after: u32) -> Step {
        self.request.report(
            &mut self.throttle,
            verdict,
            retry_after,
            self.now,
            self.random,
        );
        self.request.planned_step()
    }

    /// Makes the next attempt. A timeout advances the clock by one second; any other result is
    /// immediate.
    fn attempt(&mut self, verdict: Verdict) -> Step {
        let step = self.wait();
        assert!(matches!(step, Step::Send | Step::Redo), "{step:?}");
        self.now = self.now.wrapping_add(if verdict.kind() == Kind::TIMEOUT {
            1_000
        } else {
            0
        });
        self.report(verdict, 0)
    }

    fn fail(&mut self, kind: Kind) -> Step {
        self.attempt(Verdict::from_kind(kind))
    }

    fn verify(&mut self, verification: Verification) -> Step {
        assert_eq!(self.wait(), Step::Verify);
        self.request
            .report_verification(verification, self.now, self.random);
        self.request.planned_step()
    }

    /// Reports "not applied" until the engine stops asking for verification.
    fn verify_not_applied(&mut self) -> Step {
        while self.verify(Verification::NotApplied) == Step::Verify {}
        self.request.planned_step()
    }

    /// Returns the planned step and the stop reason of a request that has stopped.
    fn stopped(&self) -> (Step, StopReason) {
        (
            self.request.planned_step(),
            self.request.stop_reason().expect("the request has stopped"),
        )
    }
}
