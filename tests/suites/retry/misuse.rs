//! A model of careless callers that share a throttle. They break out of loops, drop futures, skip
//! reports and nest requests. These mistakes occur in random order, mixed with ordinary traffic,
//! both before and after an outage.

use derrno::retry::{NO_TIMEOUT, Request, Step, ThrottleState};
use derrno::{Kind, Situation, Verdict};
use derrno_tests::random::Random;

/// The behaviour of a loop body when the engine returns a send step.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Body {
    /// Sends the request and reports the result.
    Report,
    /// Abandons the request without any further call, like `break` or `return` in C.
    Leak,
    /// Cancels the request, like an exception or a dropped future.
    Cancel,
    /// Starts the next iteration without reporting a result, like `continue`.
    Skip,
    /// Runs another request through the same throttle first.
    Nest,
}

struct Call {
    request: Request,
    created_at: u64,
    polls: u64,
    in_flight: bool,
}

/// A thread, with its stack of nested requests.
struct Task {
    calls: Vec<Call>,
    wake_at: u64,
}

struct Model {
    seed: u64,
    random: Random,
    throttle: ThrottleState,
    /// The loop bodies to choose from.
    bodies: Vec<Body>,
    max_latency: u32,
    now: u64,
    /// The server fails every attempt with `outage` until this time.
    recovers_at: u64,
    outage: Kind,
    last_failure_at: u64,
    longest_hold: u64,
}

impl Model {
    fn call(&mut self, timeout: u32) -> Call {
        let request = Request::new(self.now as u32, timeout, Situation::IDEMPOTENT);
        Call {
            request,
            created_at: self.now,
            polls: 0,
            in_flight: false,
        }
    }

    /// Runs the innermost request of a task for one step, and returns how long the task then
    /// sleeps.
    fn step(&mut self, calls: &mut Vec<Call>) -> u32 {
        let (now, seed, depth) = (self.now as u32, self.seed, calls.len());
        let call = calls.last_mut().expect("the task has a request");
        if std::mem::take(&mut call.in_flight) {
            let failed = self.now < self.recovers_at;
            let verdict = Verdict::from_kind(if failed { self.outage } else { Kind::OK });
            call.request
                .report(&mut self.throttle, verdict, 0, now, self.random.next());
            self.last_failure_at = if failed {
                self.now
            } else {
                self.last_failure_at
            };
        }
        let (age, unsent) = (self.now - call.created_at, call.request.attempts() == 0);
        call.polls += 1;
        assert!(
            call.polls <= 60 + age / 10,
            "seed {seed}: {} polls in {age} ms",
            call.polls
        );

        let step = call.request.poll(&mut self.throttle, now);
        if unsent && call.created_at > self.last_failure_at {
            assert!(age <= 1_000, "seed {seed}: unsent for {age} ms");
            assert!(
                !matches!(step, Step::Finished(_)),
                "seed {seed}: a request failed without an attempt"
            );
            self.longest_hold = self.longest_hold.max(age);
        }
        match step {
            Step::Wait(ms) => return ms,
            Step::Finished(_) => drop(calls.pop()),
            _ => match self.bodies[self.random.roll(self.bodies.len())] {
                Body::Leak => drop(calls.pop()),
                Body::Cancel => {
                    call.request.cancel(&mut self.throttle);
                    calls.pop();
                }
                Body::Skip => call
                    .request
                    .abandon(&mut self.throttle, now, self.random.next()),
                Body::Nest if depth < 8 => {
                    call.in_flight = true;
                    let inner = self.call(30_000);
                    calls.push(inner);
                }
                Body::Nest | Body::Report => {
                    call.in_flight = true;
                    return self.random.below(self.max_latency);
                }
            },
        }
        0
    }
}

/// Runs one scenario, and returns the longest time that a new request to the healthy server was
/// held back.
fn play(seed: u64) -> u64 {
    let mut random = Random(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15));
    let mut bodies = vec![Body::Report];
    for body in [
        Body::Report,
        Body::Leak,
        Body::Cancel,
        Body::Skip,
        Body::Nest,
    ] {
        bodies.extend(std::iter::repeat_n(body, [0, 0, 1, 4][random.roll(4)]));
    }
    // The 32-bit clock wraps during most scenarios.
    let start = u64::from(u32::MAX - random.below(60_000));
    let gap = [40, 200, 1_000][random.roll(3)];
    let mut model = Model {
        seed,
        throttle: ThrottleState::new(),
        bodies,
        max_latency: [1, 50, 2_000][random.roll(3)],
        now: start,
        recovers_at: start + [100, 3_000, 30_000][random.roll(3)],
        outage: [
            Kind::UNAVAILABLE,
            Kind::THROTTLED,
            Kind::NO_LEADER,
            Kind::TIMEOUT,
        ][random.roll(4)],
        last_failure_at: 0,
        longest_hold: 0,
        random,
    };
    // The longest pause is 30 s.
    let (healed_at, mut next_arrival, mut tasks) =
        (model.recovers_at + 45_000, start, Vec::<Task>::new());
    while model.now < healed_at + 2_000 {
        if model.now == next_arrival {
            let timeout = [0, 300, 5_000, 30_000, NO_TIMEOUT][model.random.roll(5)];
            tasks.push(Task {
                calls: vec![model.call(timeout)],
                wake_at: model.now,
            });
            next_arrival += 1 + u64::from(model.random.below(gap));
        }
        for task in &mut tasks {
            while task.wake_at == model.now && !task.calls.is_empty() {
                task.wake_at += u64::from(model.step(&mut task.calls));
            }
        }
        tasks.retain(|task| !task.calls.is_empty());
        model.now = tasks
            .iter()
            .map(|task| task.wake_at)
            .fold(next_arrival, u64::min);
    }
    for call in tasks.iter().filter_map(|task| task.calls.last()) {
        let starved = call.request.attempts() == 0 && call.created_at < healed_at;
        assert!(
            !starved,
            "seed {seed}: a request from the outage is still unsent"
        );
    }
    model.longest_hold
}

#[test]
fn no_sequence_of_careless_calls_blocks_a_healthy_server_or_spins() {
    let holds: Vec<u64> = (1..=100).map(play).collect();
    let held = holds.iter().filter(|hold| **hold >= 500).count();
    println!(
        "longest hold: {:?} ms; {held} of 100 scenarios held a request for 500 ms or more",
        holds.iter().max()
    );
    assert!(held > 20, "the scenarios must fill the window: {held}");
}
