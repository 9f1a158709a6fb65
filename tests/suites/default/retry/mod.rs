//! Tests the retry engine.

mod budget;
mod continuation;
mod engine;
mod golden;
mod input;
mod model;
mod run;

use std::collections::HashSet;

use derrno::retry::{BudgetState, Failure, Options, Outcome, Request, Step, StopReason};
use derrno::{Domain, Facts, Kind, Operation, Origin, Severity, Status, Verdict};

const DONE: Step = Step::Finished(Outcome::Done);
const FAILED: Step = Step::Finished(Outcome::Failed);
const IN_DOUBT: Step = Step::Finished(Outcome::InDoubt);

/// Returns each distinct verdict that a failure can have: those of the rows, with and without
/// doubt, and those of unlisted codes. Severity and origin are cleared, because a test in
/// `golden.rs` shows that they affect no decision.
fn verdicts() -> Vec<Verdict> {
    let listed = rows().flat_map(|verdict| {
        [Facts::NONE, Facts::NOT_SENT, Facts::RESENT].map(|facts| verdict.given(facts))
    });
    let unlisted = (Kind::ALL.iter()).map(|kind| Verdict::from_kind(*kind).into_unlisted());
    let distinct: HashSet<Verdict> = (listed.chain(unlisted))
        .filter(|verdict| !verdict.is_ok())
        .map(|verdict| (verdict.with_severity(Severity::INFO)).with_origin(Origin::UNKNOWN))
        .collect();
    distinct.into_iter().collect()
}

fn rows() -> impl Iterator<Item = Verdict> {
    let tables = Domain::ALL.iter().filter_map(|domain| domain.table());
    tables.flat_map(|table| table.rows().map(|row| row.verdict()))
}

fn failure(verdict: Verdict) -> Failure {
    Failure {
        verdict,
        ..Failure::new(&Status::new(Domain::NONE, 0))
    }
}

/// A request and its budget on a virtual clock.
#[derive(Clone)]
struct Caller {
    budget: BudgetState,
    request: Request,
    now: u32,
}

impl Caller {
    const START: u32 = 1_000;

    fn new(timeout_ms: u32, operation: Operation) -> Caller {
        Caller::with(Options::new(timeout_ms, operation))
    }

    fn with(options: Options) -> Caller {
        Caller {
            budget: BudgetState::new(),
            request: Request::new(&options, Caller::START),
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
            match self.request.poll(&mut self.budget, self.now) {
                Step::Wait(ms) => self.now = self.now.wrapping_add(ms),
                step => return step,
            }
        }
        panic!("the request waits forever");
    }

    /// Reports the result of the attempt in flight, and returns the step that will follow.
    fn report(&mut self, failure: Failure) -> Step {
        let (request, budget) = (&mut self.request, &mut self.budget);
        if failure.verdict.is_ok() {
            request.report_success(budget, self.now);
        } else {
            request.report_failure(budget, &failure, self.now, self.now);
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
