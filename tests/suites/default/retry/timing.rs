//! Tests when attempts start, on a simulated clock. benches/retry.py measures it on real servers.

use derrno::retry::{Budget, FOREVER, Options, Outcome, Request, Step, StopReason};
use derrno::{Kind, Operation, Verdict};
use derrno_tests::random::Random;

use super::failure;

const OUTAGES: [Kind; 4] = [
    Kind::UNAVAILABLE,
    Kind::TIMEOUT,
    Kind::NO_LEADER,
    Kind::NOT_LEADER,
];
const OTHERS: [Kind; 3] = [Kind::BUSY, Kind::CONFLICT, Kind::THROTTLED];

/// A client whose attempts take no time.
struct Client {
    now: u32,
    random: Random,
}

impl Client {
    /// The clock wraps during the first minute.
    fn new(seed: u64) -> Client {
        Client {
            now: 0_u32.wrapping_sub(seed as u32 * 300),
            random: Random(seed + 1),
        }
    }

    /// Runs a request that always fails, and returns when each attempt started.
    fn starts(&mut self, options: &Options, kind: Kind, retry_after_ms: u32) -> Vec<u32> {
        let failure = failure(Verdict::from_kind(kind)).retry_after(retry_after_ms);
        let (start, mut times) = (self.now, Vec::new());
        let mut request = Request::new(options, start);
        loop {
            match request.poll(self.now) {
                Step::Wait(ms) => self.now = self.now.wrapping_add(ms),
                Step::Send => {
                    times.push(self.now.wrapping_sub(start));
                    request.report_failure(&failure, None, self.now, self.random.next());
                }
                _ => break,
            }
        }
        assert_eq!(request.stop_reason(), Some(StopReason::Deadline));
        assert!(self.now.wrapping_sub(start) < options.timeout_ms);
        times
    }
}

fn within(timeout_ms: u32) -> Options {
    Options::new(timeout_ms, Operation::IDEMPOTENT.transaction())
}

fn cases() -> impl Iterator<Item = (u64, Kind)> {
    (0..200).flat_map(|seed| {
        OUTAGES
            .into_iter()
            .chain(OTHERS)
            .map(move |kind| (seed, kind))
    })
}

#[test]
fn a_first_attempt_is_never_delayed() {
    let mut random = Random(1);
    for timeout_ms in [0, 1, 30_000, FOREVER].repeat(1_000) {
        let mut options = within(timeout_ms);
        options.min_pause_ms = random.next();
        let mut request = Request::new(&options, random.next());
        assert_eq!(request.poll(random.next()), Step::Send);
    }
}

#[test]
fn pauses_are_uniform_below_a_limit_that_doubles_up_to_the_cap() {
    for kind in OUTAGES.into_iter().chain(OTHERS) {
        let mut quarters = [0_u32; 4];
        for seed in 0..200 {
            let starts = Client::new(seed).starts(&within(60_000), kind, 0);
            for (failures, pair) in starts.windows(2).enumerate() {
                let cap = match kind {
                    Kind::BUSY | Kind::CONFLICT => 100,
                    Kind::THROTTLED => 10_000,
                    _ => (pair[0] / 4).clamp(100, 1_000),
                };
                let (pause, limit) = (pair[1] - pair[0], cap.min(10 << failures.min(20)));
                assert!((1..=limit).contains(&pause), "{kind:?}: {starts:?}");
                quarters[(4 * pause / (limit + 1)) as usize] += 1;
            }
        }
        let total: u32 = quarters.iter().sum();
        let is_even = quarters
            .iter()
            .all(|n| (20..30).contains(&(100 * n / total)));
        assert!(is_even, "{kind:?}: {quarters:?}");
    }
}

#[test]
fn the_deadline_only_drops_attempts_and_never_moves_one() {
    for (seed, kind) in cases() {
        let unlimited = Client::new(seed).starts(&within(60_000), kind, 0);
        for timeout_ms in [20, 500, 30_000] {
            let before = unlimited.partition_point(|start| *start < timeout_ms);
            let starts = Client::new(seed).starts(&within(timeout_ms), kind, 0);
            assert_eq!(starts, unlimited[..before], "{kind:?}");
        }
    }
}

#[test]
fn pauses_stay_within_the_limits_of_the_caller_and_the_server() {
    for (seed, kind) in cases() {
        let (mut client, mut options) = (Client::new(seed), within(60_000));
        let min = 1 + client.random.next() % 500;
        let max = min + 1 + client.random.next() % 200;
        (options.min_pause_ms, options.max_pause_ms) = (min, max);
        for asked in [0, 100 + client.random.next() % 3_000] {
            let allowed = min.max(asked)..=max.max(asked + asked / 8);
            let starts = client.starts(&options, kind, asked);
            let pauses = Vec::from_iter(starts.windows(2).map(|pair| pair[1] - pair[0]));
            assert!(pauses.iter().all(|ms| allowed.contains(ms)), "{pauses:?}");
            assert!(pauses.iter().any(|ms| *ms != pauses[0]), "no jitter");
        }
        assert_eq!(client.starts(&options, kind, 60_000), [0]);
    }
}

/// Reports the result of a first attempt.
fn first_attempt(options: &Options, kind: Kind, budget: &Budget) -> Request {
    let mut request = Request::new(options, 0);
    assert_eq!(request.poll(0), Step::Send);
    match kind {
        Kind::OK => request.report_success(Some(budget)),
        _ => request.report_failure(&failure(Verdict::from_kind(kind)), Some(budget), 0, 0),
    }
    request
}

#[test]
fn a_budget_allows_retries_only_while_it_is_more_than_half_full() {
    let (budget, mut random, mut denials) = (Budget::new(), Random(1), 0);
    let mut tenths: u32 = 100;
    for _ in 0..100_000 {
        let kind = match random.below(14) {
            0 => OUTAGES[random.below(4) as usize],
            1 => [Kind::BUSY, Kind::CONFLICT, Kind::NOT_FOUND][random.below(3) as usize],
            _ => Kind::OK,
        };
        let is_charged = OUTAGES.contains(&kind);
        if is_charged {
            tenths = tenths.saturating_sub(10);
        } else if kind == Kind::OK {
            tenths = 100.min(tenths + 1);
        }
        let reason = first_attempt(&within(60_000), kind, &budget).stop_reason();
        let is_denied = reason == Some(StopReason::Budget);
        assert_eq!(is_denied, is_charged && tenths <= 50, "{kind:?} {tenths}");
        denials += u32::from(is_denied);
    }
    assert!(denials > 100);
}

#[test]
fn a_request_that_is_denied_a_retry_is_still_verified() {
    let (budget, mut options) = (Budget::new(), within(60_000));
    options.can_verify = true;
    let mut last = (0..5).map(|_| first_attempt(&options, Kind::TIMEOUT, &budget));
    let mut request = last
        .by_ref()
        .fold(None, |_, next| Some(next))
        .expect("five requests");
    assert_eq!(request.poll(0), Step::Verify);
    request.report_verification(Ok(derrno::retry::Verification::RuledOut), 0, 0);
    assert_eq!(request.poll(0), Step::Finished(Outcome::Failed));
    assert_eq!(request.stop_reason(), Some(StopReason::Budget));
}
