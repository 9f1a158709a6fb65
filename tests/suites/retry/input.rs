//! Checks that invalid input and API misuse have the documented results.

use derrno::retry::retry_after::{NEVER, fauna, fluss, grpc, http};
use derrno::retry::{NO_TIMEOUT, Request, Step, StopReason, Verification};
use derrno::{Advice, Effect, Kind, Situation, Verdict};

use super::{Caller, DONE, FAILED, IN_DOUBT};

#[test]
fn any_bit_pattern_is_accepted_as_a_verdict() {
    let after = |verdict| {
        let mut caller = Caller::new(Situation::IDEMPOTENT);
        (caller.attempt(verdict), caller.request.stop_reason())
    };
    let busy = Verdict::from_kind(Kind::BUSY);
    assert_eq!(
        after(busy.into_unlisted()),
        (FAILED, Some(StopReason::Unlisted))
    );
    for advice in (Advice::ALL.len() as u8..=15).map(Advice::from_number) {
        assert_eq!(
            after(busy.with_advice(advice)),
            (FAILED, Some(StopReason::NotRetryable)),
            "{advice:?}"
        );
    }
    for reserved in 23..31 {
        assert_eq!(
            after(Verdict::from_bits(busy.bits() | 1 << reserved)),
            after(busy),
            "bit {reserved}"
        );
    }
    for kind in Kind::COUNT..=255 {
        let of = |kind: u8| Verdict::from_bits(busy.bits() & !0xff | u32::from(kind));
        assert_eq!(
            after(of(kind)),
            after(of(Kind::UNKNOWN.number())),
            "kind {kind}"
        );
    }
    assert_eq!(
        Caller::new(Situation::PLAIN).attempt(busy.with_effect(Effect::None)),
        IN_DOUBT
    );
}

#[test]
fn a_long_timeout_is_clamped() {
    let remaining = |timeout| Request::new(7, timeout, Situation::PLAIN).remaining_ms(7);
    assert_eq!(
        [0, 5_000, 1 << 31, u32::MAX - 1, NO_TIMEOUT].map(remaining),
        [0, 5_000, 0x7fff_0000, 0x7fff_0000, NO_TIMEOUT]
    );
    let longest = Request::new(0xffff, u32::MAX - 1, Situation::PLAIN);
    assert_eq!(
        longest.remaining_ms(0),
        0x7fff_ffff,
        "it does not expire if the clock steps back by a minute"
    );
}

#[test]
fn a_zero_timeout_makes_one_attempt_even_if_the_window_is_full() {
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    let request = Request::new(caller.now, 0, Situation::IDEMPOTENT);
    caller.fail(Kind::TIMEOUT);
    caller.wait();
    caller.request = request;
    assert_eq!(caller.poll(), Step::Send);
    assert_eq!(caller.clone().report(Verdict::OK, 0), DONE);
    caller.report(Verdict::from_kind(Kind::BUSY), 0);
    assert_eq!(caller.stopped(), (FAILED, StopReason::Deadline));
}

#[test]
fn polling_during_an_attempt_does_not_start_another() {
    let mut caller = Caller::with_timeout(5_000, Situation::IDEMPOTENT);
    assert_eq!(caller.poll(), Step::Send);
    for _ in 0..100 {
        assert!(matches!(caller.poll(), Step::Wait(1..)));
        caller.now += 100;
    }
    assert_eq!(
        (caller.report(Verdict::OK, 0), caller.request.attempts()),
        (DONE, 1)
    );
}

#[test]
fn a_report_without_an_attempt_ends_in_doubt() {
    for earlier in [
        None,
        Some(Kind::OK),
        Some(Kind::BUSY),
        Some(Kind::NOT_FOUND),
    ] {
        for kind in [Kind::OK, Kind::BUSY] {
            let mut caller = Caller::new(Situation::IDEMPOTENT);
            earlier.map(|kind| caller.fail(kind));
            caller.report(Verdict::from_kind(kind), 0);
            assert_eq!(
                caller.stopped(),
                (IN_DOUBT, StopReason::Misuse),
                "{earlier:?}, then {kind}"
            );
        }
    }
}

#[test]
fn a_verification_that_was_not_requested_is_ignored() {
    let mut caller = Caller::verifying(Situation::PLAIN);
    caller.fail(Kind::TIMEOUT);
    let before = caller.request;
    for verification in [
        Verification::Applied(()),
        Verification::NotApplied,
        Verification::Unknown,
    ] {
        caller
            .request
            .report_verification(verification, caller.now, 0);
        assert_eq!(caller.request, before);
    }
}

#[test]
fn a_loop_without_a_deadline_never_spins() {
    let retry_now = Verdict::from_kind(Kind::BUSY).with_advice(Advice::RETRY_NOW);
    for random in 0..100 {
        let mut reporting = Caller {
            random,
            ..Caller::new(Situation::IDEMPOTENT)
        };
        let (mut skipping, start) = (reporting.clone(), reporting.now);
        for _ in 0..500 {
            reporting.attempt(retry_now);
            skipping.wait();
            skipping
                .request
                .abandon(&mut skipping.throttle, skipping.now, random);
        }
        assert!(
            reporting.now.min(skipping.now) - start >= 498,
            "every retry but one waits"
        );
    }
}

// aws-sdk-go-v2 and other clients ignore the retry delay requested by the server.
#[test]
fn retry_after_is_honored_and_stops_the_request_if_it_exceeds_the_deadline() {
    let after = |retry_after| {
        let mut caller = Caller::with_timeout(60_000, Situation::PLAIN);
        let start = caller.now;
        caller.poll();
        caller.report(Verdict::from_kind(Kind::BUSY), retry_after);
        caller.wait();
        (caller.request.stop_reason(), caller.now - start)
    };
    assert!((10_000..=11_250).contains(&after(10_000).1));
    assert_eq!(after(60_001), (Some(StopReason::Deadline), 0));
    assert_eq!(after(NEVER), (Some(StopReason::Pushback), 0));
}

#[test]
fn retry_after_is_parsed_from_any_bytes() {
    for (value, ms) in [
        (&b"0"[..], 0),
        (b"120", 120_000),
        (b"\t1 ", 1_000),
        (b"", 0),
        (b"-1", 0),
        (b"1.5", 0),
        (b"Wed, 21 Oct 2015 07:28:00 GMT", 0),
        (b"4294967", 4_294_967_000),
        (b"4294968", u32::MAX - 1),
        (b"18446744073709551617", u32::MAX - 1),
        (b"\xff\x00", 0),
    ] {
        assert_eq!(http(value), ms, "{value:?}");
    }
    for (value, ms) in [
        (&b"0"[..], 0),
        (b"15", 15),
        (b"-5", NEVER),
        (b"", NEVER),
        (b"soon", NEVER),
    ] {
        assert_eq!(grpc(value), ms, "{value:?}");
    }
    assert_eq!(grpc(b"4294967295"), u32::MAX - 1);
    for (body, ms) in [
        (
            &br#"{"stats":{"rate_limits_hit":["compute","read"]}}"#[..],
            1_000,
        ),
        (br#"{"stats":{"rate_limits_hit":[]}}"#, 0),
        (br#"{"stats":{}}"#, 0),
        (b"[]", 0),
        (b"{", 0),
        (b"", 0),
    ] {
        assert_eq!(fauna(body), ms, "{body:?}");
    }
    for (pressure, ms) in [
        (0.0, 0),
        (0.1, 29),
        (0.5, 750),
        (0.999, 2_993),
        (1.0, 3_000),
        (9.0, 3_000),
        (-1.0, 0),
    ] {
        assert_eq!(fluss(f32::to_bits(pressure)), ms, "{pressure}");
    }
    for bits in [f32::NAN.to_bits(), f32::NEG_INFINITY.to_bits(), 1, u32::MAX] {
        assert_eq!(fluss(bits), 0, "{bits:#x}");
    }
    assert_eq!(fluss(f32::INFINITY.to_bits()), 3_000);
}
