//! How long a server is left alone: each test is named after what it prevents, with threads where others met it.

use derrno::retry::{Act, Request, Server, Why};
use derrno::{Kind, Situation, Verdict};
use derrno_tests::random::Random;

use super::Caller;

/// The pauses after failures in a row, each waited for.
fn pauses(kind: Kind, count: usize, random: u32) -> Vec<u32> {
    let mut caller = Caller { random, ..Caller::new(Situation::IDEMPOTENT) };
    let pauses = (0..count).map(|_| {
        caller.fails(kind);
        caller.server.pause(caller.now)
    });
    pauses.collect()
}

// aws-sdk-rust#1133, openai-go#519, onos#127, backrest#618, heminetwork#664, Polly#2163
#[test]
fn the_hundredth_failure_neither_overflows_nor_waits_longer_than_half_a_minute() {
    for kind in [Kind::UNAVAILABLE, Kind::THROTTLED, Kind::NO_LEADER, Kind::TIMEOUT] {
        let all = pauses(kind, 300, 1);
        assert!(all.iter().all(|pause| *pause <= 30_000), "{kind}: {all:?}");
        assert_eq!(all[20..], [29_900; 280], "{kind}");
    }
}

#[test]
fn a_pause_doubles_from_25_ms_and_is_longer_after_a_timeout() {
    let most = |kind, count| {
        let all: Vec<Vec<u32>> = (0..5_000).map(|random| pauses(kind, count, random * 7)).collect();
        (0..count).map(|i| all.iter().map(|pauses| pauses[i]).max().unwrap_or(0)).collect::<Vec<_>>()
    };
    assert_eq!(most(Kind::UNAVAILABLE, 6), [25, 50, 100, 200, 400, 800]);
    assert_eq!(most(Kind::THROTTLED, 1), [800]);
    assert_eq!(most(Kind::NO_LEADER, 1), [1_600]);
    assert!(most(Kind::TIMEOUT, 2).iter().zip([6_400, 12_800]).all(|(most, all)| *most > all - 10));
}

/// Milliseconds of the pause after a timeout, the longest by chance, of a client that has had a timeout before, and so many
/// answers since.
fn after_answers(answers: u32) -> u32 {
    let pause = |random| {
        let mut caller = Caller { random, ..Caller::new(Situation::IDEMPOTENT) };
        caller.fails(Kind::TIMEOUT);
        for _ in 0..answers {
            caller.got(Verdict::OK);
            caller.again();
        }
        caller.fails(Kind::TIMEOUT);
        caller.server.pause(caller.now)
    };
    (0..5_000).map(|random| pause(random * 7)).max().unwrap_or(0)
}

#[test]
fn who_had_a_timeout_lately_is_not_left_behind_for_it() {
    assert!(after_answers(1) > 6_000);
    assert_eq!([32, 64, 95].map(after_answers), [1_600, 400, 200]);
    assert_eq!(after_answers(200), 0);
}

/// The most of 10,000 devices that come in a tenth of a second, when their server is back after 5 minutes.
fn most_of_a_fleet(mut random: impl FnMut(&Request, u32, u32) -> u32) -> u32 {
    const BACK: u32 = 300_000;
    let mut tenths = vec![0; 301];
    for serial in 0..10_000_u32 {
        let begin = serial.wrapping_mul(1_000_003); // each has a clock of its own
        let mut device = Caller { now: begin, ..Caller::new(Situation::IDEMPOTENT) };
        let mut request = Request::new(begin, u32::MAX, Situation::IDEMPOTENT).alone();
        loop {
            let chance = random(&request, serial, device.now);
            let (step, gone) =
                (request.next(&mut device.server, device.now, chance), device.now.wrapping_sub(begin));
            match step.act() {
                Act::WAIT => device.now = device.now.wrapping_add(step.ms()),
                _ if gone >= BACK => {
                    tenths[(gone - BACK) as usize / 100] += 1;
                    break;
                }
                _ => {
                    let chance = random(&request, serial, device.now);
                    request.got(&mut device.server, Verdict::of(Kind::UNAVAILABLE), 0, device.now, chance);
                }
            }
        }
    }
    tenths.into_iter().max().unwrap_or(0)
}

// Finagle, Polly, resilience4j, librdkafka, agenda#1748, openclaw#68543: all of a fleet come at once
#[test]
fn ten_thousand_devices_whose_server_was_away_come_back_evenly_in_half_a_minute() {
    let mut random = Random(3);
    let most = most_of_a_fleet(|_, _, _| random.next());
    assert!(most <= 58, "{most} in 100 ms; 33 on the mean, and chance alone gives 50"); // the storm has the figure
    let most = most_of_a_fleet(|request, serial, now| request.spread(serial, now));
    assert!(most <= 38, "{most} in 100 ms by serial numbers; 33 on the mean");
}

#[test]
fn a_success_halves_what_a_failure_doubled() {
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    (0..6).for_each(|_| _ = caller.fails(Kind::UNAVAILABLE));
    let before = caller.server.pause(caller.now);
    let mut other = Request::new(caller.now, 5_000, Situation::PLAIN);
    assert_eq!(
        other.next(&mut caller.server, caller.now, 0).act(),
        Act::SEND,
        "a first send finds out how things are"
    );
    let mut third = Request::new(caller.now, 5_000, Situation::PLAIN);
    assert_eq!(third.next(&mut caller.server, caller.now, 0).act(), Act::WAIT, "one, and not the herd");
    other.got(&mut caller.server, Verdict::OK, 0, caller.now, 0);
    assert_eq!(caller.server.pause(caller.now), before / 2);
}

// sglang#25811, vllm-router#60, circuitbox#45: errors of requests shut the breaker
#[test]
fn errors_of_requests_never_make_a_server_unwell() {
    for kind in [Kind::INVALID_ARGUMENT, Kind::NOT_FOUND, Kind::PERMISSION_DENIED, Kind::CONFLICT, Kind::BUSY]
    {
        let mut caller = Caller::new(Situation::PLAIN);
        for _ in 0..10_000 {
            caller.again();
            assert_eq!(caller.next().act(), Act::SEND, "{kind}");
            caller.hinted(Verdict::of(kind), 0);
        }
    }
}

// jac#7909, Polly#254, future-agi#2693: a fault of many requests counts as many
#[test]
fn a_hundred_requests_that_fail_together_are_one_failure() {
    let mut server = Server::NEW;
    let mut all = vec![Request::new(0, u32::MAX, Situation::IDEMPOTENT); 100];
    assert!(all.iter_mut().all(|request| request.next(&mut server, 0, 0).act() == Act::SEND));
    for request in &mut all {
        request.got(&mut server, Verdict::of(Kind::UNAVAILABLE), 0, 10, 0);
    }
    assert_eq!(server.pause(10), 0, "half of them may go again at once");
    let sent = all
        .iter_mut()
        .map(|request| request.next(&mut server, 10, 0))
        .filter(|step| step.act() == Act::SEND)
        .count();
    assert_eq!(sent, 50);
}

// erpc#1118, resilience4j#544: a probe that never comes back keeps the breaker shut
#[test]
fn what_is_never_told_frees_its_place_after_a_minute() {
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    caller.fails(Kind::TIMEOUT);
    assert_eq!(caller.wait().act(), Act::SEND, "nobody says what became of it");
    caller.again();
    assert_eq!(caller.next().act(), Act::WAIT);
    let before = caller.now;
    assert_eq!(caller.wait().act(), Act::SEND);
    assert!((59_000..61_000).contains(&(caller.now - before)), "{} ms", caller.now - before);
    caller.request.dropped(&mut caller.server);
    caller.again();
    assert_eq!(caller.next().act(), Act::SEND, "one that is dropped frees it at once");
}

// go-retryablehttp#272, cenkalti#53: sleeps past the deadline
#[test]
fn who_is_alone_does_not_wait_in_vain_for_the_deadline() {
    let mut server = Server::NEW;
    let mut request = Request::new(0, 3_000, Situation::IDEMPOTENT).alone();
    request.next(&mut server, 0, 0);
    request.got(&mut server, Verdict::of(Kind::TIMEOUT), 0, 1_000, 0);
    let step = request.next(&mut server, 1_000, 0);
    assert_eq!((step.act(), step.why()), (Act::IN_DOUBT, Why::DEADLINE));
}

// crosspaste#4547, scylla#638, esp8266-weather#11, meshtastic#11281: wall clocks, and ticks that wrap
#[test]
fn a_clock_that_jumps_leaves_nobody_waiting() {
    for jump in [1, 40_000, 1 << 30, 1 << 31, u32::MAX - 40_000] {
        let mut caller = Caller { now: u32::MAX - 10, ..Caller::new(Situation::IDEMPOTENT) };
        caller.fails(Kind::TIMEOUT);
        caller.now = caller.now.wrapping_add(jump);
        let before = caller.now;
        caller.again();
        assert_eq!(caller.wait().act(), Act::SEND);
        assert!(caller.now.wrapping_sub(before) <= 30_000, "after a jump of {jump}");
    }
}
