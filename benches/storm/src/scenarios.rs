//! The single-fault scenarios, B to I.

use crate::policies::DynPolicy;
use crate::policy::Failure;
use crate::world::{BIN, Fault, Outcome, Phase, SECOND, Scenario, ServerConfig, Time, Workload};

/// The client counts to simulate. The total request rate does not depend on the count.
pub const CLIENT_COUNTS: [u32; 3] = [10_000, 1_000, 20];
/// The seeds over which each result is averaged.
pub const SEEDS: [u64; 3] = [1, 2, 3];

/// The total capacity of the servers in requests per second.
pub const CAPACITY: f64 = 2_000.0;
/// The offered load in requests per second.
pub const LOAD: f64 = 0.5 * CAPACITY;
/// The higher load used in scenarios D, E and I. D and E need it because a server running at half
/// speed could still keep up with `LOAD`.
pub const HIGH_LOAD: f64 = 0.7 * CAPACITY;
/// The start time of the fault. It is late enough for retry budgets and sliding windows to fill up
/// first.
pub const FROM: Time = 20 * SECOND;
/// The time allowed for recovery after the fault.
const AFTER: Time = 30 * SECOND;

/// A single-fault scenario and its metric.
pub struct Case {
    /// The letter that identifies the scenario in the report.
    pub letter: char,
    /// A description of the fault.
    pub title: &'static str,
    /// The reported metric.
    pub metric: Metric,
    /// The duration of the fault.
    pub duration: Time,
    fault: Fault,
    queue: Time,
    servers: usize,
    load: f64,
    deadline: Time,
}

/// The metric that is reported for a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Metric {
    /// Attempts per request during the outage.
    Sends,
    /// Seconds from the end of the fault until recovery.
    Recovery,
    /// The percentage of requests started during the fault that were served.
    Served,
}

const fn case(
    letter: char,
    title: &'static str,
    metric: Metric,
    duration: Time,
    fault: Fault,
    queue: Time,
) -> Case {
    Case {
        letter,
        title,
        metric,
        duration,
        fault,
        queue,
        servers: 1,
        load: LOAD,
        deadline: 5 * SECOND,
    }
}

const HALF: Fault = Fault::Slow(500);

/// All single-fault scenarios.
pub const CASES: [Case; 8] = [
    case(
        'B',
        "refused for 20 s",
        Metric::Sends,
        20 * SECOND,
        Fault::Down,
        3 * SECOND,
    ),
    case(
        'C',
        "frozen for 10 s, a queue of 3 s",
        Metric::Recovery,
        10 * SECOND,
        Fault::Frozen,
        3 * SECOND,
    ),
    Case {
        load: HIGH_LOAD,
        ..case(
            'D',
            "half speed for 20 s, a queue of 3 s",
            Metric::Recovery,
            20 * SECOND,
            HALF,
            3 * SECOND,
        )
    },
    Case {
        load: HIGH_LOAD,
        ..case(
            'E',
            "half speed for 20 s, sheds at 0.5 s",
            Metric::Served,
            20 * SECOND,
            HALF,
            SECOND / 4,
        )
    },
    Case {
        deadline: 10 * SECOND,
        ..case(
            'F',
            "no leader for 3 s",
            Metric::Served,
            3 * SECOND,
            Fault::NoLeader,
            3 * SECOND,
        )
    },
    Case {
        servers: 3,
        ..case(
            'G',
            "one of three servers dead for 30 s",
            Metric::Served,
            30 * SECOND,
            Fault::Down,
            3 * SECOND,
        )
    },
    case(
        'H',
        "80 % not found, 2 % failures, for 30 s",
        Metric::Served,
        30 * SECOND,
        Fault::Answers {
            missing: 800,
            broken: 20,
        },
        3 * SECOND,
    ),
    Case {
        load: HIGH_LOAD,
        deadline: 10 * SECOND,
        ..case(
            'I',
            "F at a load of 70 %",
            Metric::Served,
            3 * SECOND,
            Fault::NoLeader,
            3 * SECOND,
        )
    },
];

impl Case {
    /// Returns the scenario for the given number of clients.
    #[must_use]
    pub fn scenario(&self, clients: u32) -> Scenario {
        let mut servers = vec![Vec::new(); self.servers];
        servers[0] = vec![Phase {
            from: FROM,
            to: FROM + self.duration,
            fault: self.fault,
        }];
        Scenario {
            clients,
            workload: Workload::Open {
                rate: self.load,
                until: FROM + self.duration + AFTER,
            },
            build: ServerConfig {
                rate: CAPACITY / self.servers as f64,
                queue: self.queue,
                refusal: 100,
                full: Failure::Shed,
            },
            servers,
            timeout: SECOND,
            deadline: Some(self.deadline),
        }
    }

    /// Runs the scenario with a policy.
    #[must_use]
    pub fn run(&self, policy: &dyn DynPolicy, clients: u32, seed: u64) -> Figures {
        let outcome = policy.run(&self.scenario(clients), seed);
        let (from, to) = (FROM, FROM + self.duration);
        let fault = outcome.sum(from, to);
        Figures {
            sends: f64::from(fault.sends) / f64::from(fault.offered),
            attempts: f64::from(fault.attempts) / f64::from(fault.offered),
            served: f64::from(fault.ok) / f64::from(fault.offered) * 100.0,
            refused: f64::from(fault.refused) / f64::from(fault.offered) * 100.0,
            recovery: recovery(&outcome, to, to + AFTER),
        }
    }
}

/// The results of a scenario.
#[derive(Clone, Copy, Debug)]
pub struct Figures {
    /// The number of attempts sent during the fault, divided by the number of requests started in
    /// the same period.
    pub sends: f64,
    /// The average number of attempts for requests started during the fault, including attempts
    /// made after it.
    pub attempts: f64,
    /// The percentage of requests started during the fault that succeeded.
    pub served: f64,
    /// The percentage of requests started during the fault that the client rejected locally.
    pub refused: f64,
    /// The recovery time in seconds, or infinity if it exceeds 30 s.
    pub recovery: f64,
}

/// Returns the number of seconds from `from` until at least 95 % of new requests are served in
/// every remaining second, or infinity if that does not happen before `until`.
#[must_use]
pub fn recovery(outcome: &Outcome, from: Time, until: Time) -> f64 {
    let healthy = |at: &Time| {
        let second = outcome.sum(*at, *at + SECOND);
        f64::from(second.ok) >= 0.95 * f64::from(second.offered)
    };
    let mut starts: Vec<Time> = (from..=until - SECOND).step_by(BIN as usize).collect();
    starts.reverse();
    let good = starts.iter().take_while(|at| healthy(at)).count();
    match good {
        0 => f64::INFINITY,
        good => (starts[good - 1] - from) as f64 / SECOND as f64,
    }
}
