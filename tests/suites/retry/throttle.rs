//! Tests how long the throttle makes requests wait. The comments cite issues in which other
//! projects ran into each pitfall.

use derrno::retry::{NO_TIMEOUT, Request, Step, StopReason, ThrottleState};
use derrno::{Kind, Situation, Verdict};
use derrno_tests::random::Random;

use super::{Caller, IN_DOUBT};

/// Returns the longest pause observed after each of `count` consecutive failures, sampled over many
/// jitter values.
fn longest_pauses(caller: &Caller, kind: Kind, count: usize) -> Vec<u32> {
    let mut longest = vec![0; count];
    for random in 0..5_000 {
        let mut caller = Caller {
            random: random * 7,
            ..caller.clone()
        };
        for pause in &mut longest {
            caller.fail(kind);
            *pause = caller.throttle.pause_ms(caller.now).max(*pause);
        }
    }
    longest
}

/// Returns a caller whose requests have been succeeding every `interval` milliseconds.
fn busy(interval: u32) -> Caller {
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    for _ in 0..50 {
        caller.attempt(Verdict::OK);
        caller.now += interval;
        caller.restart();
    }
    caller
}

// aws-sdk-rust#1133, openai-go#519, onos#127, backrest#618, heminetwork#664, Polly#2163
#[test]
fn the_pause_neither_overflows_nor_exceeds_half_a_minute() {
    for kind in [
        Kind::UNAVAILABLE,
        Kind::THROTTLED,
        Kind::NO_LEADER,
        Kind::TIMEOUT,
    ] {
        let mut caller = Caller::new(Situation::IDEMPOTENT);
        for failures in 0..300 {
            caller.fail(kind);
            let pause = caller.throttle.pause_ms(caller.now);
            assert!(
                pause == 29_900 || failures < 20 && pause < 29_900,
                "{kind}, failure {failures}: {pause}"
            );
        }
    }
}

#[test]
fn the_pause_doubles_from_a_level_that_depends_on_the_failure() {
    let caller = Caller::new(Situation::IDEMPOTENT);
    assert_eq!(
        longest_pauses(&caller, Kind::UNAVAILABLE, 6),
        [25, 50, 100, 200, 400, 800]
    );
    assert_eq!(longest_pauses(&caller, Kind::THROTTLED, 1), [800]);
    assert_eq!(longest_pauses(&caller, Kind::NO_LEADER, 1), [1_600]);
    assert!(longest_pauses(&caller, Kind::TIMEOUT, 1)[0] > 6_390);
}

#[test]
fn a_busy_client_probes_often_for_ten_seconds() {
    for kind in [Kind::NO_LEADER, Kind::TIMEOUT] {
        assert_eq!(longest_pauses(&busy(10), kind, 5), [100; 5], "{kind}");
        assert!(longest_pauses(&busy(1_000), kind, 1)[0] >= 1_600, "{kind}");
    }
    assert_eq!(longest_pauses(&busy(300), Kind::NO_LEADER, 5), [300; 5]);
    assert!(
        longest_pauses(&busy(300), Kind::TIMEOUT, 1)[0] > 6_000,
        "many such clients would overload the server"
    );
    assert_eq!(
        longest_pauses(&busy(10), Kind::THROTTLED, 1),
        [800],
        "an overloaded server is not probed"
    );

    let mut caller = busy(10);
    let start = caller.now;
    while caller.now - start < 120_000 {
        caller.fail(Kind::UNAVAILABLE);
    }
    assert!(
        caller.request.attempts() < 200,
        "a long outage backs off: {}",
        caller.request.attempts()
    );
}

#[test]
fn repeated_not_leader_responses_are_probed_often_without_any_history() {
    let pauses = longest_pauses(&Caller::new(Situation::PLAIN), Kind::NOT_LEADER, 20);
    assert_eq!((pauses[0], pauses.iter().max()), (0, Some(&400)));
}

#[test]
fn frequent_probing_ends_after_exactly_ten_seconds() {
    let mut was_busy = busy(10);
    let last_success = was_busy.now - 10;
    let mut in_election = Caller::new(Situation::PLAIN);
    let created = in_election.now;
    (0..6).for_each(|_| _ = in_election.fail(Kind::NOT_LEADER));
    for (elapsed, expected) in [(9_999, [100, 400]), (10_000, [1_600, 800])] {
        (was_busy.now, in_election.now) = (last_success + elapsed, created + elapsed);
        let pauses = [
            longest_pauses(&was_busy, Kind::NO_LEADER, 1),
            longest_pauses(&in_election, Kind::NOT_LEADER, 1),
        ];
        assert_eq!(pauses.concat(), expected, "after {elapsed} ms");
    }
}

#[test]
fn a_bus_timeout_gets_several_attempts_in_two_seconds() {
    for (timeout, attempt_ms, least) in [
        (2_000, 1, 6),
        (2_000, 25, 6),
        (2_000, 250, 4),
        (100, 5, 4),
        (5_000, 25, 4),
    ] {
        for random in 0..200 {
            let mut caller = Caller {
                random,
                ..Caller::with_timeout(timeout, Situation::IDEMPOTENT)
            };
            while caller.wait() == Step::Send {
                caller.now += attempt_ms;
                caller.report(Verdict::from_kind(Kind::TIMEOUT), 0);
            }
            let attempts = caller.request.attempts();
            assert!(
                (least..100).contains(&attempts),
                "{attempts} attempts of {attempt_ms} ms in {timeout} ms"
            );
        }
    }
}

/// Returns the peak number of reconnects in any 100 ms interval when 10,000 devices reconnect after
/// a five-minute outage.
fn fleet_peak(mut random: impl FnMut(&Request, u32, u32) -> u32) -> u32 {
    const OUTAGE: u32 = 300_000;
    let mut bins = vec![0; 301];
    for serial in 0..10_000_u32 {
        let start = serial.wrapping_mul(1_000_003); // each device has its own clock
        let request = Request::new(start, NO_TIMEOUT, Situation::IDEMPOTENT);
        let mut device = Caller {
            now: start,
            request,
            ..Caller::new(Situation::IDEMPOTENT)
        };
        while device.wait() == Step::Send && device.now.wrapping_sub(start) < OUTAGE {
            device.random = random(&device.request, serial, device.now);
            device.report(Verdict::from_kind(Kind::UNAVAILABLE), 0);
        }
        bins[(device.now.wrapping_sub(start) - OUTAGE) as usize / 100] += 1;
    }
    bins.into_iter().max().unwrap_or(0)
}

// Finagle, Polly, resilience4j, librdkafka, agenda#1748, openclaw#68543: a whole fleet reconnects
// at once
#[test]
fn a_fleet_reconnects_evenly_over_half_a_minute() {
    let mut random = Random(3);
    let peak = fleet_peak(|_, _, _| random.next());
    assert!(
        peak <= 58,
        "{peak} in 100 ms; the mean is 33, and uniform jitter gives about 50"
    );
    let peak = fleet_peak(|request, serial, now| request.spread(serial, now));
    assert!(peak <= 38, "{peak} in 100 ms with serial numbers");
}

#[test]
fn one_new_request_probes_during_a_pause_and_its_success_halves_it() {
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    (0..6).for_each(|_| _ = caller.fail(Kind::UNAVAILABLE));
    let before = caller.throttle.pause_ms(caller.now);
    caller.restart();
    let mut another = caller.request;
    assert_eq!(caller.poll(), Step::Send);
    assert!(matches!(
        another.poll(&mut caller.throttle, caller.now),
        Step::Wait(_)
    ));
    caller.report(Verdict::OK, 0);
    assert_eq!(caller.throttle.pause_ms(caller.now), before / 2);
}

// sglang#25811, vllm-router#60, circuitbox#45: client errors open the circuit breaker
#[test]
fn client_errors_do_not_count_against_the_server() {
    for kind in [
        Kind::INVALID_ARGUMENT,
        Kind::NOT_FOUND,
        Kind::PERMISSION_DENIED,
        Kind::CONFLICT,
        Kind::BUSY,
    ] {
        let mut caller = Caller::new(Situation::PLAIN);
        (0..1_000).for_each(|_| {
            caller.restart();
            caller.fail(kind);
        });
        for _ in 0..10 {
            caller.restart();
            assert_eq!(caller.poll(), Step::Send, "{kind}");
        }
    }
}

// jac#7909, Polly#254, future-agi#2693: one incident is counted once for each request
#[test]
fn a_hundred_requests_that_fail_together_are_one_failure() {
    let mut throttle = ThrottleState::new();
    let mut all = vec![Request::new(0, NO_TIMEOUT, Situation::IDEMPOTENT); 100];
    assert!(
        all.iter_mut()
            .all(|request| request.poll(&mut throttle, 0) == Step::Send)
    );
    for request in &mut all {
        request.report(
            &mut throttle,
            Verdict::from_kind(Kind::UNAVAILABLE),
            0,
            10,
            0,
        );
    }
    let steps = all
        .iter_mut()
        .map(|request| request.poll(&mut throttle, 10));
    assert_eq!(steps.filter(|step| *step == Step::Send).count(), 50);
}

// erpc#1118, resilience4j#544: a probe that never returns keeps the circuit breaker open
#[test]
fn leaked_slots_expire_and_cancelled_ones_are_freed_immediately() {
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    caller.fail(Kind::UNAVAILABLE);
    assert_eq!(caller.wait(), Step::Send);
    let mut cancelled = caller.clone();
    cancelled.request.cancel(&mut cancelled.throttle);
    cancelled.restart();
    assert_eq!(cancelled.poll(), Step::Send);

    let mut leaked = vec![Request::new(caller.now, 60_000, Situation::PLAIN); 100_000];
    caller.now += 800;
    assert!(
        leaked
            .iter_mut()
            .all(|request| request.poll(&mut caller.throttle, caller.now) == Step::Send)
    );
    caller.restart();
    assert!(matches!(caller.poll(), Step::Wait(_)));
    caller.now += 3_072;
    caller.restart();
    assert_eq!(caller.poll(), Step::Send);
}

#[test]
fn a_nested_retry_is_not_blocked_by_the_enclosing_request() {
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    assert_eq!(caller.poll(), Step::Send);
    caller.restart();
    caller.fail(Kind::CONNECTION_LOST);
    let failed_at = caller.now;
    assert_eq!(caller.wait(), Step::Send);
    assert!(
        caller.now - failed_at <= 1_000,
        "{} ms",
        caller.now - failed_at
    );
}

// go-retryablehttp#272, cenkalti#53: sleeping past the deadline
#[test]
fn an_unshared_request_stops_as_soon_as_the_pause_outlasts_its_deadline() {
    let mut caller = Caller::with_timeout(4_000, Situation::IDEMPOTENT);
    caller.request = caller.request.unshared();
    caller.fail(Kind::TIMEOUT);
    caller.poll();
    assert_eq!(caller.stopped(), (IN_DOUBT, StopReason::Deadline));
}

// crosspaste#4547, scylla#638, esp8266-weather#11, meshtastic#11281: wall clocks, and ticks that
// wrap
#[test]
fn a_clock_jump_does_not_delay_a_new_request() {
    for jump in [1, 40_000, 1 << 30, 1 << 31, u32::MAX - 40_000] {
        let mut caller = Caller {
            now: u32::MAX - 10,
            ..Caller::new(Situation::IDEMPOTENT)
        };
        caller.restart();
        caller.fail(Kind::TIMEOUT);
        caller.wait();
        caller.now = caller.now.wrapping_add(jump);
        let before = caller.now;
        caller.restart();
        assert_eq!(caller.wait(), Step::Send);
        assert!(
            caller.now.wrapping_sub(before) <= 1_000,
            "after a jump of {jump}"
        );
    }
}
