//! The reconnect storm: a server goes down, and all of its clients try to reconnect.

use crate::policies::DynPolicy;
use crate::policy::Failure;
use crate::world::{BIN, Fault, Phase, SECOND, Scenario, ServerConfig, Time, Workload};

const CLIENTS: u32 = 10_000;
/// How long the server is down.
const DOWN: Time = 5 * SECOND;
/// How long the fleet's broker is down.
const BROKER_DOWN: Time = 300 * SECOND;
/// Handshakes per second.
const RATE: f64 = 500.0;
/// The time at which the simulation stops.
const UNTIL: Time = 1_200 * SECOND;

/// The ideal time in seconds to reconnect all clients, assuming that no handshake is wasted and the
/// server is never idle.
pub const IDEAL: f64 = DOWN as f64 / SECOND as f64 + CLIENTS as f64 / RATE;
/// The cost of a rejection to the server, in thousandths of a handshake.
pub const REFUSALS: [u32; 2] = [100, 10];

/// The result of a reconnect storm.
#[derive(Clone, Copy, Debug)]
pub struct Storm {
    /// The time in seconds until the last client connected, or infinity if that took over 20
    /// minutes.
    pub connected: f64,
    /// Attempts per client.
    pub sends: f64,
    /// The peak number of attempts in any 0.1 s interval while the server was up.
    pub peak: u32,
}

/// Simulates a fleet whose broker is down for 5 minutes. Returns the peak number of attempts in any
/// 0.1 s interval and the longest wait in seconds, both measured after the broker restarts.
#[must_use]
pub fn fleet(policy: &dyn DynPolicy, seed: u64) -> (u32, f64) {
    let scenario = Scenario {
        clients: CLIENTS,
        workload: Workload::Herd {
            until: BROKER_DOWN + UNTIL,
        },
        build: ServerConfig {
            rate: 5_000.0,
            queue: SECOND,
            refusal: 10,
            full: Failure::Refused,
        },
        servers: vec![vec![Phase {
            from: 0,
            to: BROKER_DOWN,
            fault: Fault::Down,
        }]],
        timeout: 5 * SECOND,
        deadline: None,
    };
    let outcome = policy.run(&scenario, seed);
    let peak = outcome
        .bins
        .iter()
        .skip((BROKER_DOWN / BIN) as usize)
        .map(|bin| bin.sends)
        .max()
        .unwrap_or(0);
    let all = outcome.sum(0, Time::MAX).ok == CLIENTS;
    (
        peak,
        if all {
            (outcome.last - BROKER_DOWN) as f64 / SECOND as f64
        } else {
            f64::INFINITY
        },
    )
}

/// Runs the reconnect storm.
#[must_use]
pub fn run(policy: &dyn DynPolicy, refusal: u32, seed: u64) -> Storm {
    let scenario = Scenario {
        clients: CLIENTS,
        workload: Workload::Herd { until: UNTIL },
        build: ServerConfig {
            rate: RATE,
            queue: SECOND,
            refusal,
            full: Failure::Refused,
        },
        servers: vec![vec![Phase {
            from: 0,
            to: DOWN,
            fault: Fault::Down,
        }]],
        timeout: 5 * SECOND,
        deadline: None,
    };
    let outcome = policy.run(&scenario, seed);
    let all = outcome.sum(0, Time::MAX);
    let up = (DOWN / BIN) as usize;
    Storm {
        connected: if all.ok == CLIENTS {
            outcome.last as f64 / SECOND as f64
        } else {
            f64::INFINITY
        },
        sends: f64::from(all.sends) / f64::from(CLIENTS),
        peak: outcome
            .bins
            .iter()
            .skip(up)
            .map(|bin| bin.sends)
            .max()
            .unwrap_or(0),
    }
}
