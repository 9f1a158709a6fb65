//! Tests when attempts start, on a simulated clock. benches/storm measures the effect on a crowd.

use derrno::retry::{BudgetState, FOREVER, Failure, Options, Request, Step, StopReason};
use derrno::{Domain, Kind, Operation, Status, Verdict};

/// One kind for each way in which a server can be unhealthy.
const KINDS: [Kind; 5] = [
    Kind::UNAVAILABLE,
    Kind::THROTTLED,
    Kind::TIMEOUT,
    Kind::NO_LEADER,
    Kind::NOT_LEADER,
];

/// A client whose attempts take no time.
struct Client {
    budget: BudgetState,
    now: u32,
    seed: u64,
}

impl Client {
    fn new(seed: u64) -> Client {
        Client {
            budget: BudgetState::new(),
            now: 0,
            seed,
        }
    }

    /// Creates a client with any time on its clock and any bits in its budget.
    fn arbitrary(seed: u64) -> Client {
        let mut client = Client::new(seed);
        let mut bits = [(); 3].map(|()| client.random() >> (client.random() % 32));
        // The budget ignores its history unless its time is close to the clock's.
        bits[1] = client.random();
        client.now = bits[1].wrapping_add(client.random() >> (client.random() % 32));
        // SAFETY: every bit pattern is a valid `BudgetState`.
        client.budget = unsafe { std::mem::transmute::<[u32; 3], BudgetState>(bits) };
        client
    }

    fn random(&mut self) -> u32 {
        self.seed = (self.seed.wrapping_add(1)).wrapping_mul(0x5851_f42d_4c95_7f2d);
        (self.seed >> 32) as u32
    }

    /// Polls until the step is not a wait.
    fn wait(&mut self, request: &mut Request) -> Step {
        for _ in 0..10_000 {
            match request.poll(&mut self.budget, self.now) {
                Step::Wait(ms) => self.now = self.now.wrapping_add(ms),
                step => return step,
            }
        }
        panic!("the request waits forever");
    }

    fn fail(&mut self, request: &mut Request, kind: Kind, retry_after_ms: u32) {
        let mut failure = Failure::new(&Status::new(Domain::NONE, 0)).retry_after(retry_after_ms);
        failure.verdict = Verdict::from_kind(kind);
        let random = self.random();
        request.report_failure(&mut self.budget, &failure, self.now, random);
    }

    fn succeed(&mut self, requests: u32) {
        for _ in 0..requests {
            let mut request = Request::new(&within(0), self.now);
            self.wait(&mut request);
            request.report_success(&mut self.budget, self.now);
        }
    }

    /// Runs a request that always fails, and returns the pause before each of its retries.
    fn pauses(&mut self, options: &Options, kind: Kind, retry_after_ms: u32) -> Vec<u32> {
        let (start, mut times) = (self.now, Vec::new());
        let mut request = Request::new(options, start);
        while self.wait(&mut request) == Step::Send {
            times.push(self.now.wrapping_sub(start));
            self.fail(&mut request, kind, retry_after_ms);
        }
        assert_eq!(request.stop_reason(), Some(StopReason::Deadline));
        assert!(
            self.now.wrapping_sub(start) <= options.timeout_ms,
            "it outlived its deadline"
        );
        times.windows(2).map(|pair| pair[1] - pair[0]).collect()
    }
}

fn within(timeout_ms: u32) -> Options {
    Options::new(timeout_ms, Operation::IDEMPOTENT)
}

fn cases() -> impl Iterator<Item = (u64, Kind)> {
    (0..200).flat_map(|seed| KINDS.map(|kind| (seed, kind)))
}

#[test]
fn a_first_attempt_is_never_delayed() {
    for seed in 0..10_000 {
        let mut client = Client::arbitrary(seed);
        let mut options = within([0, 1, 30_000, FOREVER][seed as usize % 4]);
        options.min_pause_ms = client.random();
        let mut request = Request::new(&options, client.now);
        let polled_at = client.now.wrapping_add(client.random());
        assert_eq!(request.poll(&mut client.budget, polled_at), Step::Send);
    }
}

#[test]
fn pauses_stay_within_the_limits_of_the_caller_and_the_server() {
    for (seed, kind) in cases() {
        let mut client = Client::arbitrary(seed);
        let mut options = within(60_000);
        let min = 1 + client.random() % 500;
        let max = min + client.random() % 2_000;
        (options.min_pause_ms, options.max_pause_ms) = (min, max);
        for asked in [0, client.random() % 5_000] {
            let allowed = min.max(asked)..=max.max(asked + asked / 8);
            let pauses = client.pauses(&options, kind, asked);
            assert!(pauses.len() >= 10, "{kind:?}: {pauses:?}");
            assert!(
                pauses.iter().all(|ms| allowed.contains(ms)),
                "{allowed:?}: {pauses:?}"
            );
        }
        assert_eq!(client.pauses(&options, kind, 60_000), [0; 0]);
    }
}

#[test]
fn a_short_deadline_gets_several_attempts() {
    for (seed, kind) in cases() {
        for timeout_ms in [20, 500, 3_999] {
            let pauses = Client::arbitrary(seed).pauses(&within(timeout_ms), kind, 0);
            assert!(pauses.len() >= 7, "{kind:?}: {pauses:?}");
        }
    }
}

#[test]
fn the_first_failure_after_an_idle_period_is_retried() {
    for (seed, kind) in cases() {
        let mut client = Client::new(seed);
        client.pauses(&within(60_000), kind, 0);
        client.now += 300_000;
        let pauses = client.pauses(&within(4_000), kind, 0);
        let allowed = if kind == Kind::TIMEOUT {
            3_000..4_000
        } else {
            0..11
        };
        assert!(allowed.contains(&pauses[0]), "{kind:?}: {pauses:?}");
    }
}

#[test]
fn a_refused_request_keeps_trying_until_its_deadline_is_near() {
    for seed in 0..200 {
        let pauses = Client::arbitrary(seed).pauses(&within(30_000), Kind::UNAVAILABLE, 0);
        assert!(pauses.iter().sum::<u32>() >= 25_000, "{pauses:?}");
    }
}

#[test]
fn a_request_whose_resends_keep_failing_has_time_to_verify() {
    for (seed, kind) in (0..200).flat_map(|seed| [(seed, Kind::TIMEOUT), (seed, Kind::BUSY)]) {
        let (mut client, mut options) = (Client::new(seed), Options::new(8_000, Operation::UNIQUE));
        options.can_verify = true;
        let mut request = Request::new(&options, client.now);
        client.wait(&mut request);
        client.fail(&mut request, Kind::TIMEOUT, 0);
        while client.wait(&mut request) == Step::Send {
            client.fail(&mut request, kind, 0);
        }
        assert_eq!(request.stop_reason(), None, "it stopped without verifying");
        assert!(request.remaining_ms(client.now) >= 700);
    }
}

#[test]
fn the_clock_may_wrap() {
    for (seed, kind) in cases() {
        // Both starts are multiples of the period in which tokens decay.
        let starts = [1 << 20, 0_u32.wrapping_sub(1_024 * (1 + seed as u32 % 50))];
        let [plain, wrapped] = starts.map(|now| {
            let mut client = Client::new(seed);
            // A new budget would take a time just before the wrap for a clock that lags behind.
            client.now = now - (1 << 19);
            client.succeed(1);
            client.now = now;
            client.succeed(1_000);
            client.pauses(&within(60_000), kind, 0)
        });
        assert_eq!(plain, wrapped, "{kind:?}");
    }
}

#[test]
fn retries_are_bounded_by_earlier_successes() {
    const TEN_MINUTES: u32 = 600_000;
    for (seed, kind) in cases().take(100) {
        // "Not the leader" needs no token for 10 s.
        let free = if kind == Kind::NOT_LEADER { 300 } else { 50 };
        for successes in [0, 1_000] {
            let mut client = Client::new(seed);
            client.succeed(successes);
            let pauses = client.pauses(&within(TEN_MINUTES), kind, 0);
            assert!(
                pauses.len() as u32 <= free + successes / 10,
                "{kind:?}: {}",
                pauses.len()
            );
            assert!(
                pauses.iter().all(|ms| *ms <= 30_000),
                "{kind:?}: {pauses:?}"
            );
        }
    }
}

/// A shared budget must not turn rare errors into pauses for everybody.
#[test]
fn random_overload_errors_barely_delay_256_workers() {
    const LATENCY_MS: u32 = 20;
    for (one_in, percent) in [(100, 95), (20, 85)] {
        let mut client = Client::new(0);
        let mut workers = [(Request::new(&within(5_000), 0), 0, false); 256];
        let mut sent = 0;
        for now in 0..10_000 {
            client.now = now;
            for (request, due, in_flight) in workers.iter_mut().filter(|worker| worker.1 == now) {
                if *in_flight && client.random().is_multiple_of(one_in) {
                    client.fail(request, Kind::THROTTLED, 0);
                } else if *in_flight {
                    request.report_success(&mut client.budget, now);
                    *request = Request::new(&within(5_000), now);
                }
                (*due, *in_flight) = match request.poll(&mut client.budget, now) {
                    Step::Send => (now + LATENCY_MS, true),
                    Step::Wait(ms) => (now + ms, false),
                    step => panic!("a request ended with {step:?}"),
                };
                sent += u32::from(*in_flight);
            }
        }
        let at_once = 256 * 10_000 / LATENCY_MS;
        assert!(
            sent * 100 >= at_once * percent,
            "{sent} of {at_once} attempts"
        );
    }
}
