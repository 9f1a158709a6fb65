//! A single client: its throughput when some attempts fail, and its stall when the leader does.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::thread;
use std::time::{Duration, Instant};

use derrno::retry::{Budget, Retry, Step};
use derrno::{Kind, Operation};
use fastrand::Rng;

use crate::policy::{Call, Client, MS, Policy, SECOND, Time, failure};

const LATENCY: Time = 20 * MS;
const TIMEOUT: Time = 5 * SECOND;

/// The server of the throughput benchmarks rejects `errors` percent of the attempts, whatever the
/// load.
fn respond(errors: u32, rng: &mut Rng) -> Kind {
    if rng.u32(..100) < errors {
        Kind::THROTTLED
    } else {
        Kind::OK
    }
}

/// Returns how many requests `workers` complete in two minutes, as a percentage of the number that
/// they complete by retrying at once. A worker whose request fails starts the next one.
pub(crate) fn throughput(policy: Policy, workers: usize, errors: u32) -> f64 {
    let completed = |policy| {
        let (mut client, mut done) = (Client::default(), 0);
        let (mut server, mut rng) = (Rng::with_seed(1), Rng::with_seed(2));
        let mut calls: Vec<_> = (0..workers)
            .map(|_| Call::new(policy, 0, TIMEOUT))
            .collect();
        let mut events: BinaryHeap<_> = (0..workers).map(|at| Reverse((0, at, false))).collect();
        while let Some(Reverse((now @ ..120_000_000, worker, was_sent))) = events.pop() {
            let call = &mut calls[worker];
            if was_sent && call.report(&mut client, respond(errors, &mut server), now, &mut rng) {
                (*call, done) = (Call::new(policy, now, TIMEOUT), done + 1);
            }
            events.push(Reverse(match call.poll(&mut client, now) {
                Step::Send => (now + LATENCY, worker, true),
                Step::Wait(ms) => (now + Time::from(ms) * MS, worker, false),
                _ => {
                    *call = Call::new(policy, now, TIMEOUT);
                    (now, worker, false)
                }
            }));
        }
        f64::from(done)
    };
    100.0 * completed(policy) / completed(Policy::Fixed(0))
}

/// Like [`throughput`], but runs `Retry::run` on real threads for ten seconds.
pub(crate) fn throughput_of_threads(workers: usize, errors: u32) -> f64 {
    let budget = Budget::new();
    let retry = Retry::new(Duration::from_micros(TIMEOUT), Operation::IDEMPOTENT).budget(&budget);
    let end = Instant::now() + Duration::from_secs(10);
    let work = |seed, at_once: bool| {
        let (mut server, mut done) = (Rng::with_seed(seed), 0);
        let mut send = || {
            thread::sleep(Duration::from_micros(LATENCY));
            match respond(errors, &mut server) {
                Kind::OK => Ok(()),
                error => Err(failure(error)),
            }
        };
        while Instant::now() < end {
            done += u32::from(if at_once {
                send().is_ok()
            } else {
                retry.run(|_| send()).is_ok()
            });
        }
        f64::from(done)
    };
    // Both groups run at the same time, so that other load on the machine affects them equally.
    let [derrno, at_once] = thread::scope(|scope| {
        let spawn =
            |at_once| (0..workers as u64).map(move |seed| scope.spawn(move || work(seed, at_once)));
        let groups = [false, true].map(|at_once| spawn(at_once).collect::<Vec<_>>());
        groups.map(|group| {
            group
                .into_iter()
                .map(|thread| thread.join().unwrap())
                .sum::<f64>()
        })
    });
    100.0 * derrno / at_once
}

/// Returns the mean stall of a client that writes `rate` times per second, relative to a loop that
/// sleeps for 50 ms, or `None` if the policy gives up.
pub(crate) fn stall(policy: Policy, is_frozen: bool, rate: u64) -> Option<f64> {
    let total = |policy| {
        let stalls = (0..2_000).map(|seed| failover(policy, is_frozen, rate, seed));
        stalls.sum::<Option<Time>>().map(|total| total as f64)
    };
    Some(total(policy)? / total(Policy::Fixed(50 * MS))?)
}

/// Node 0 of three fails, and one of the others is elected. The client tries the nodes in turn.
fn failover(policy: Policy, is_frozen: bool, rate: u64, seed: u64) -> Option<Time> {
    const FAILS_AT: Time = 5 * SECOND;
    let (mut client, mut rng) = (Client::default(), Rng::with_seed(seed));
    let (elected_at, leader) = (FAILS_AT + rng.u64(1_500 * MS..3 * SECOND), rng.u32(1..3));
    for now in (0..FAILS_AT).step_by((SECOND / rate) as usize) {
        let mut call = Call::new(policy, now, TIMEOUT);
        call.poll(&mut client, now);
        call.report(&mut client, Kind::OK, now, &mut rng);
    }
    let (mut call, mut now, mut node) = (Call::new(policy, FAILS_AT, 60 * SECOND), FAILS_AT, 0);
    loop {
        match call.poll(&mut client, now) {
            Step::Wait(ms) => now += Time::from(ms) * MS,
            Step::Send => {
                node = (node + u32::from(call.lost_leader())) % 3;
                let kind = match node {
                    0 if is_frozen => Kind::TIMEOUT,
                    0 if now == FAILS_AT => Kind::CONNECTION_LOST,
                    0 => Kind::UNAVAILABLE,
                    _ if node == leader && now >= elected_at => Kind::OK,
                    _ => Kind::NOT_LEADER,
                };
                now += if kind == Kind::TIMEOUT {
                    SECOND
                } else {
                    2 * MS
                };
                if call.report(&mut client, kind, now, &mut rng) {
                    return Some(now - FAILS_AT);
                }
            }
            _ => return None,
        }
    }
}

/// Returns the percentage of requests that are served if each is alone, has a 30 s deadline, and
/// fails with `kind` for up to 20 s.
pub(crate) fn alone(policy: Policy, kind: Kind) -> f64 {
    let is_served = |seed: &u64| {
        let (mut client, mut rng) = (Client::default(), Rng::with_seed(*seed));
        let (mut call, mut now) = (Call::new(policy, 0, 30 * SECOND), 0);
        let returns_at = rng.u64(1..20 * SECOND);
        loop {
            match call.poll(&mut client, now) {
                Step::Wait(ms) => now += Time::from(ms) * MS,
                Step::Send if now < returns_at => {
                    now += if kind == Kind::TIMEOUT { SECOND } else { MS };
                    call.report(&mut client, kind, now, &mut rng);
                }
                step => return step == Step::Send,
            }
        }
    };
    (0..1_000).filter(is_served).count() as f64 / 10.0
}
