//! Randomly generated scenarios. Use different seeds when tuning the engine, so that these
//! scenarios remain a held-out test set.

use fastrand::Rng;

use crate::policies::DynPolicy;
use crate::policy::Failure;
use crate::scenarios::recovery;
use crate::world::{Fault, Outcome, Phase, SECOND, Scenario, ServerConfig, Time, Workload};

/// The number of scenarios.
pub const COUNT: u64 = 300;
/// The seed of the first scenario.
pub const FIRST: u64 = 1_512_000;

/// The server's capacity in requests per second.
const CAPACITY: f64 = 500.0;
const FAULTS: u64 = 5;
/// The time allowed for recovery after the last fault.
const AFTER: Time = 60 * SECOND;

/// Generates a scenario with 5 to 20,000 clients, a load of 0.4 to 0.9, five faults of 1 to 20 s, a
/// queue of 0.2 to 4 s, a rejection cost of 2 to 50 % of the cost of a request, and a timeout of
/// 0.3 to 2 s.
#[must_use]
pub fn scenario(seed: u64) -> Scenario {
    let mut rng = Rng::with_seed(seed);
    let octave = 5 << rng.u32(0..12); // each power of two is equally likely
    let clients = (octave + rng.u32(0..octave)).min(20_000);
    let load = 0.4 + 0.5 * rng.f64();
    let seconds = |rng: &mut Rng, least: f64, most: f64| {
        ((least + (most - least) * rng.f64()) * SECOND as f64) as Time
    };
    let mut phases = Vec::new();
    let mut time = 20 * SECOND;
    for _ in 0..FAULTS {
        let to = time + seconds(&mut rng, 1.0, 20.0);
        let fault = match rng.u32(0..6) {
            0 => Fault::Down,
            1 => Fault::Frozen,
            2 => Fault::Slow(rng.u32(200..800)),
            3 => Fault::NoLeader,
            4 => Fault::Partly(rng.u32(100..900)),
            _ => Fault::Answers {
                missing: rng.u32(0..800),
                broken: rng.u32(20..200),
            },
        };
        phases.push(Phase {
            from: time,
            to,
            fault,
        });
        time = to + seconds(&mut rng, 20.0, 40.0);
    }
    let last = phases.last().map_or(time, |phase| phase.to);
    let timeout = seconds(&mut rng, 0.3, 2.0);
    Scenario {
        clients,
        workload: Workload::Open {
            rate: load * CAPACITY,
            until: last + AFTER,
        },
        build: ServerConfig {
            rate: CAPACITY,
            queue: seconds(&mut rng, 0.2, 4.0),
            refusal: rng.u32(20..500),
            full: Failure::Shed,
        },
        servers: vec![phases],
        timeout,
        deadline: Some(5 * SECOND),
    }
}

/// The result of one policy in one scenario.
#[derive(Clone, Debug)]
pub struct Result {
    /// The recovery time in seconds after each fault, capped at the time until the next fault.
    pub recoveries: Vec<f64>,
    /// Whether the system recovered from the last fault.
    pub back: bool,
    /// The percentage of requests served, both during faults and overall.
    pub served: [f64; 2],
    /// Attempts per request.
    pub sends: f64,
}

/// Runs the scenario with the given seed.
#[must_use]
pub fn run(policy: &dyn DynPolicy, seed: u64) -> Result {
    let scenario = scenario(seed);
    let outcome = policy.run(&scenario, seed);
    let phases = &scenario.servers[0];
    let Workload::Open { until, .. } = scenario.workload else {
        unreachable!("random scenarios are open-loop")
    };
    let ends = phases.iter().skip(1).map(|next| next.from).chain([until]);
    let recoveries: Vec<f64> = phases
        .iter()
        .zip(ends)
        .map(|(phase, end)| capped(&outcome, phase.to, end))
        .collect();
    let last = phases.last().map_or(0, |phase| phase.to);
    let mut bad = [0.0; 2];
    for phase in phases {
        let sum = outcome.sum(phase.from, phase.to);
        bad[0] += f64::from(sum.ok);
        bad[1] += f64::from(sum.offered);
    }
    let all = outcome.sum(0, Time::MAX);
    Result {
        back: recovery(&outcome, last, until).is_finite(),
        recoveries,
        served: [
            bad[0] / bad[1] * 100.0,
            f64::from(all.ok) / f64::from(all.offered) * 100.0,
        ],
        sends: f64::from(all.sends) / f64::from(all.offered),
    }
}

fn capped(outcome: &Outcome, from: Time, end: Time) -> f64 {
    recovery(outcome, from, end).min((end - from) as f64 / SECOND as f64)
}

/// The results of one policy over all scenarios, compared with "no retry".
#[derive(Clone, Copy, Debug, Default)]
pub struct Summary {
    /// The number of scenarios in which the system never recovered.
    pub never: u32,
    /// The mean and maximum increase in recovery time relative to "no retry", in seconds.
    pub slower: [f64; 2],
    /// The percentage of requests served, both during faults and overall.
    pub served: [f64; 2],
    /// Attempts per request.
    pub sends: f64,
}

impl Summary {
    /// Summarizes `results`. `none` holds the results of "no retry" for the same scenarios.
    #[must_use]
    pub fn of(results: &[Result], none: &[Result]) -> Self {
        let count = results.len() as f64;
        let mut sum = Self::default();
        let mut faults = 0.0;
        for (result, none) in results.iter().zip(none) {
            sum.never += u32::from(!result.back);
            sum.sends += result.sends / count;
            for at in 0..2 {
                sum.served[at] += result.served[at] / count;
            }
            for (own, plain) in result.recoveries.iter().zip(&none.recoveries) {
                let slower = (own - plain).max(0.0);
                faults += 1.0;
                sum.slower[0] += slower;
                sum.slower[1] = sum.slower[1].max(slower);
            }
        }
        sum.slower[0] /= faults;
        sum
    }
}
