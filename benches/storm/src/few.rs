//! Simulates a few clients with long deadlines. The server is unavailable for 10 s, and each
//! request has a 30 s deadline.

use crate::policies::DynPolicy;
use crate::policy::Failure;
use crate::scenarios::SEEDS;
use crate::world::{Fault, Phase, SECOND, Scenario, ServerConfig, Workload};

/// The client counts to simulate. Each client makes three requests per second.
pub const CLIENTS: [u32; 3] = [1, 10, 100];
/// The outage types to simulate.
pub const FAULTS: [Fault; 2] = [Fault::Frozen, Fault::Down];

/// The percentage of requests started during the outage that succeed in time, by fault and number
/// of clients.
pub type Served = [[f64; CLIENTS.len()]; FAULTS.len()];

/// Runs every combination of fault and number of clients.
#[must_use]
pub fn run(policy: &dyn DynPolicy) -> Served {
    FAULTS.map(|fault| {
        CLIENTS.map(|clients| {
            SEEDS
                .map(|seed| served(policy, fault, clients, seed))
                .iter()
                .sum::<f64>()
                / SEEDS.len() as f64
        })
    })
}

fn served(policy: &dyn DynPolicy, fault: Fault, clients: u32, seed: u64) -> f64 {
    let (from, to) = (5 * SECOND, 15 * SECOND);
    let scenario = Scenario {
        clients,
        workload: Workload::Open {
            rate: 3.0 * f64::from(clients),
            until: to + 30 * SECOND,
        },
        build: ServerConfig {
            rate: 2_000.0,
            queue: 3 * SECOND,
            refusal: 100,
            full: Failure::Shed,
        },
        servers: vec![vec![Phase { from, to, fault }]],
        timeout: SECOND,
        deadline: Some(30 * SECOND),
    };
    let away = policy.run(&scenario, seed).sum(from, to);
    f64::from(away.ok) / f64::from(away.offered) * 100.0
}
