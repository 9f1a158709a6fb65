//! Many clients and one server. Requests arrive at random, whether or not earlier ones have
//! completed.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use derrno::Kind;
use derrno::retry::Step;
use fastrand::Rng;

use crate::policy::{Call, Client, MS, Policy, SECOND, Time};
use crate::server::{FROZEN, Fault, Phase, Server};

struct Scenario {
    server: Server,
    clients: usize,
    /// The mean time between two requests, of all clients together.
    interval: Time,
    attempt_timeout: Time,
    timeout: Time,
    seconds: usize,
}

/// The requests that started in one second, and how many of them were served in time.
#[derive(Clone, Copy, Default)]
struct Count {
    offered: u32,
    served: u32,
}

fn percent_served(counts: &[Count]) -> f64 {
    let sum = |field: fn(&Count) -> u32| f64::from(counts.iter().map(field).sum::<u32>());
    100.0 * sum(|count| count.served) / sum(|count| count.offered)
}

fn run(policy: Policy, mut scenario: Scenario, seed: u64) -> Vec<Count> {
    // Arrivals have their own generator, so that every policy sees the same requests.
    let (mut arrivals, mut rng) = (Rng::with_seed(seed), Rng::with_seed(!seed));
    let mut clients = vec![Client::default(); scenario.clients];
    let mut counts = vec![Count::default(); scenario.seconds];
    // Each call has a client, and the result of its attempt if one is in flight.
    let mut calls: Vec<(Call, usize, Option<Kind>)> = Vec::new();
    let mut events = BinaryHeap::new();
    let (mut arrival, end) = (0, scenario.seconds as Time * SECOND);
    loop {
        let is_due = |event: &Reverse<(Time, usize)>| event.0.0 <= arrival || arrival >= end;
        let (now, index) = if events.peek().is_some_and(is_due) {
            events.pop().unwrap().0
        } else if arrival < end {
            let now = arrival;
            arrival += arrivals.u64(..=2 * scenario.interval);
            counts[(now / SECOND) as usize].offered += 1;
            let call = Call::new(policy, now, scenario.timeout);
            calls.push((call, arrivals.u32(..scenario.clients as u32) as usize, None));
            (now, calls.len() - 1)
        } else {
            return counts;
        };
        let (call, client, result) = &mut calls[index];
        let client = &mut clients[*client];
        if (result.take()).is_some_and(|kind| call.report(client, kind, now, &mut rng)) {
            counts[(call.started_at / SECOND) as usize].served += 1;
            continue;
        }
        let next = match call.poll(client, now) {
            Step::Wait(ms) => now + Time::from(ms) * MS,
            Step::Send => {
                let expires = (now + scenario.attempt_timeout).min(call.deadline).max(now);
                let (time, kind) = scenario.server.respond(now, &mut rng);
                *result = Some(if time <= expires { kind } else { Kind::TIMEOUT });
                time.min(expires)
            }
            _ => continue,
        };
        events.push(Reverse((next, index)));
    }
}

/// Runs a random storm, whose elections answer with `election`. Returns whether the server had
/// recovered a minute after the last fault, and the percentage of all requests that were served.
pub(crate) fn storm(policy: Policy, election: Kind, timeout: Time, seed: u64) -> (bool, f64) {
    const SERVICE: Time = 2 * MS;
    let mut rng = Rng::with_seed(seed);
    let mut to = 0;
    let phases = [(); 5].map(|()| {
        let from = to + rng.u64(20 * SECOND..40 * SECOND);
        to = from + rng.u64(SECOND..20 * SECOND);
        let fault = match rng.u32(..6) {
            0 => Fault::Down(100),
            1 => Fault::Down(rng.u64(10..90)),
            2 => FROZEN,
            3 => Fault::Slow(rng.u64(20..80)),
            4 => Fault::Election(election),
            _ => Fault::Errors {
                missing: rng.u64(..80),
                broken: rng.u64(2..20),
            },
        };
        Phase { from, to, fault }
    });
    let octave = 5 << rng.u32(..12);
    let scenario = Scenario {
        server: Server::new(
            SERVICE,
            rng.u64(200 * MS..4 * SECOND),
            rng.u64(2..50),
            &phases,
        ),
        clients: (octave + rng.u32(..octave)).min(20_000) as usize,
        interval: SERVICE * 100 / rng.u64(40..=90),
        attempt_timeout: rng.u64(300 * MS..2 * SECOND),
        timeout,
        seconds: (to / SECOND) as usize + 60,
    };
    let counts = run(policy, scenario, seed);
    let has_recovered = percent_served(&counts[counts.len() - 1..]) >= 95.0;
    (has_recovered, percent_served(&counts))
}

/// Returns the percentage served of the requests that `clients` start during a 10 s outage.
pub(crate) fn outage(policy: Policy, fault: Fault, clients: usize, seed: u64) -> f64 {
    let (from, to) = (5 * SECOND, 15 * SECOND);
    let scenario = Scenario {
        server: Server::new(MS / 2, 3 * SECOND, 10, &[Phase { from, to, fault }]),
        clients,
        interval: SECOND / 3 / clients as Time,
        attempt_timeout: SECOND,
        timeout: 30 * SECOND,
        seconds: 45,
    };
    percent_served(&run(policy, scenario, seed)[5..15])
}
