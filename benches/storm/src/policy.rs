//! The retry policies: derrno's own state machine, and models of its rivals.

use derrno::retry::{BudgetState, Failure, Options, Outcome, Request, Step};
use derrno::{Domain, Kind, Operation, Status, Verdict};
use fastrand::Rng;

/// Microseconds since the start of a simulation.
pub(crate) type Time = u64;
pub(crate) const MS: Time = 1_000;
pub(crate) const SECOND: Time = 1_000 * MS;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Policy {
    /// derrno, with one budget per client.
    Derrno,
    /// derrno, for a caller who passes no budget.
    Unshared,
    NoRetry,
    /// Sleeps for this long after every failure.
    Fixed(Time),
    /// Doubles from 100 ms to 10 s, with full jitter.
    Backoff,
    /// The example in gRPC's proposal A6: four attempts, a backoff from 100 ms, and 10 tokens. A
    /// failure costs one, a success earns a tenth, and a retry needs more than five.
    Grpc,
}

/// The state that the requests of one client share.
#[derive(Clone, Copy, Default)]
pub(crate) struct Client {
    budget: BudgetState,
    /// How many tenths of a gRPC token have been spent.
    spent: u32,
}

/// One idempotent request.
pub(crate) struct Call {
    policy: Policy,
    pub(crate) started_at: Time,
    pub(crate) deadline: Time,
    request: Request,
    own_budget: BudgetState,
    /// For a rival: the number of failures, and the time of the next attempt.
    failures: u32,
    ready_at: Time,
}

/// derrno's clock, which wraps around 30 s into every simulation.
fn tick(now: Time) -> u32 {
    ((now / MS) as u32).wrapping_sub(30_000)
}

/// Describes an error by its kind alone, which is all that the timing depends on.
pub(crate) fn failure(kind: Kind) -> Failure {
    Failure {
        status: Status::new(Domain::NONE, 0),
        verdict: Verdict::from_kind(kind),
        retry_after_ms: 0,
        unsent: false,
    }
}

impl Call {
    pub(crate) fn new(policy: Policy, now: Time, timeout: Time) -> Call {
        let options = Options::new((timeout / MS) as u32, Operation::IDEMPOTENT);
        Call {
            policy,
            started_at: now,
            deadline: now + timeout,
            request: Request::new(&options, tick(now)),
            own_budget: BudgetState::new(),
            failures: 0,
            ready_at: now,
        }
    }

    /// Returns the next step. Not to be called after a success.
    pub(crate) fn poll(&mut self, client: &mut Client, now: Time) -> Step {
        match self.policy {
            Policy::Derrno => self.request.poll(&mut client.budget, tick(now)),
            Policy::Unshared => self.request.poll(&mut self.own_budget, tick(now)),
            _ if self.ready_at >= self.deadline => Step::Finished(Outcome::Failed),
            _ if self.ready_at > now => Step::Wait((self.ready_at - now).div_ceil(MS) as u32),
            _ => Step::Send,
        }
    }

    /// Records the result of an attempt, and returns whether the server gave a final answer.
    pub(crate) fn report(
        &mut self,
        client: &mut Client,
        kind: Kind,
        now: Time,
        rng: &mut Rng,
    ) -> bool {
        let is_served = kind == Kind::OK || kind == Kind::NOT_FOUND;
        let budget = match self.policy {
            Policy::Derrno => &mut client.budget,
            Policy::Unshared => &mut self.own_budget,
            _ if is_served => {
                client.spent = client.spent.saturating_sub(1);
                return true;
            }
            rival => {
                client.spent = (client.spent + 10).min(100);
                let backoff = rng.u64(..((100 * MS) << self.failures.min(7)).min(10 * SECOND));
                self.failures += 1;
                self.ready_at = match rival {
                    Policy::Fixed(pause) => now + pause,
                    Policy::Backoff => now + backoff,
                    Policy::Grpc if self.failures < 4 && client.spent < 50 => now + backoff,
                    _ => Time::MAX,
                };
                return false;
            }
        };
        if kind == Kind::OK {
            self.request.report_success(budget, tick(now));
        } else {
            self.request
                .report_failure(budget, &failure(kind), tick(now), rng.u32(..));
        }
        is_served
    }

    /// Returns whether to try another node. The rivals do so after every failure.
    pub(crate) fn lost_leader(&self) -> bool {
        self.failures > 0 || self.request.lost_leader()
    }
}
