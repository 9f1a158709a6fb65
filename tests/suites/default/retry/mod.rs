//! Tests the retry engine.

mod cases;
mod continuation;
mod defects;
mod engine;
mod golden;
mod input;
mod model;
mod rules;
mod run;
mod timing;

use std::collections::HashSet;

use derrno::retry::{Failure, Options, Outcome, Request, Step, StopReason};
use derrno::{Domain, Doubt, Facts, Kind, Operation, Origin, Severity, Status, Verdict};
use derrno_tests::retry::State;

const DONE: Step = Step::Finished(Outcome::Done);
const FAILED: Step = Step::Finished(Outcome::Failed);
const IN_DOUBT: Step = Step::Finished(Outcome::InDoubt);

/// Returns each distinct verdict that a failure can have: those of the rows, with and without
/// doubt, and those of unlisted codes. Severity and origin are cleared, and all known reasons for
/// doubt become one, because a test in `golden.rs` shows that they affect no decision.
fn verdicts() -> Vec<Verdict> {
    let listed = rows().flat_map(|verdict| {
        [Facts::NONE, Facts::NOT_SENT, Facts::RESENT].map(|facts| verdict.given(facts))
    });
    let unlisted = (Kind::ALL.iter()).map(|kind| Verdict::from_kind(*kind).into_unlisted());
    let distinct: HashSet<Verdict> = (listed.chain(unlisted))
        .filter(|verdict| !verdict.is_ok())
        .map(|verdict| (verdict.with_severity(Severity::INFO)).with_origin(Origin::UNKNOWN))
        .map(|verdict| match verdict.doubt() {
            Doubt::NONE | Doubt::UNKNOWN => verdict,
            _ => verdict.with_doubt(Doubt::COMMIT),
        })
        .collect();
    distinct.into_iter().collect()
}

fn rows() -> impl Iterator<Item = Verdict> {
    let tables = Domain::ALL.iter().filter_map(|domain| domain.table());
    tables.flat_map(|table| table.rows().map(|row| row.verdict()))
}

fn failure(verdict: Verdict) -> Failure {
    Failure::with_verdict(Status::new(Domain::NONE, 0), verdict)
}

/// Returns the failure of an attempt that sent none of its steps.
fn unsent(mut failure: Failure) -> Failure {
    failure.unsent = true;
    failure
}

/// A request on a virtual clock.
#[derive(Clone)]
struct Caller {
    request: State,
    now: u32,
}

impl Caller {
    const START: u32 = 1_000;

    fn new(timeout_ms: u32, operation: Operation) -> Caller {
        Caller::with(Options::new(timeout_ms, operation))
    }

    fn with(options: Options) -> Caller {
        Caller {
            request: Request::new(&options, Caller::START).into(),
            now: Caller::START,
        }
    }

    fn verifying(operation: Operation) -> Caller {
        let mut options = Options::new(60_000, operation);
        options.can_verify = true;
        Caller::with(options)
    }

    /// Polls until the step is not a wait.
    fn wait(&mut self) -> Step {
        for _ in 0..10_000 {
            match self.request.poll(self.now) {
                Step::Wait(ms) => self.now = self.now.wrapping_add(ms),
                step => return step,
            }
        }
        panic!("the request waits forever");
    }

    /// Reports the result of the attempt in flight, and returns the step that will follow.
    fn report(&mut self, failure: Failure) -> Step {
        let request = &mut self.request;
        if failure.verdict.is_ok() {
            request.report_success(None);
        } else {
            request.report_failure(&failure, None, self.now, self.now);
        }
        self.clone().wait()
    }

    /// Makes the next attempt, and returns the step that will follow.
    fn attempt(&mut self, verdict: Verdict) -> Step {
        assert_eq!(self.wait(), Step::Send);
        self.report(failure(verdict))
    }

    fn fail(&mut self, kind: Kind) -> Step {
        self.attempt(Verdict::from_kind(kind))
    }

    /// Returns the last step and the stop reason of a request that has stopped.
    fn stopped(&mut self) -> (Step, StopReason) {
        let step = self.wait();
        (step, self.request.stop_reason().expect("it has stopped"))
    }
}
