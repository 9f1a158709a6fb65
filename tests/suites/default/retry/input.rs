//! Checks that invalid input and API misuse have the documented results.

use derrno::retry::retry_after::{NEVER, fauna, fluss, grpc, http};
use derrno::retry::{Budget, FOREVER, Options, Outcome, Request, Step, StopReason, Verification};
use derrno::{Advice, Effect, Facts, Kind, Operation, Verdict};
use derrno_tests::random::Random;

use super::{Caller, DONE, FAILED, IN_DOUBT, failure};

const MINUTE_MS: u32 = 60_000;

fn refusal(operation: Operation, change: impl FnOnce(&mut Options)) -> Option<StopReason> {
    let mut options = Options::new(MINUTE_MS, operation);
    change(&mut options);
    let mut caller = Caller::with(options);
    let reason = caller.request.stop_reason();
    assert_eq!(caller.wait(), reason.map_or(Step::Send, |_| FAILED));
    reason
}

#[test]
fn contradictory_options_fail_before_anything_is_sent() {
    let (write, steps) = (Operation::WRITE, Operation::SEVERAL_STEPS);
    let both = Operation::from_bits(Operation::READ.bits() | Operation::UNIQUE.bits());
    for (case, reason) in [
        refusal(both, |_| {}),
        refusal(Operation::UNIQUE.rereads(), |_| {}),
        refusal(steps.transaction(), |_| {}),
        refusal(steps, |options| options.can_verify = true),
        refusal(Operation::READ, |options| options.can_verify = true),
        refusal(write, |options| options.facts = Facts::NOT_SENT),
        refusal(write, |options| options.facts = Facts::READ),
        refusal(write, |options| options.facts = Facts::SEVERAL_STEPS),
        refusal(write.transaction(), |options| {
            options.facts = Facts::BEFORE_COMMIT
        }),
        refusal(write.new_session(), |options| {
            options.facts = Facts::BEFORE_COMMIT
        }),
        refusal(write, |options| options.dedup_window_ms = FOREVER),
        refusal(write, |options| {
            (options.min_pause_ms, options.max_pause_ms) = (2, 1)
        }),
    ]
    .into_iter()
    .enumerate()
    {
        assert_eq!(reason, Some(StopReason::InvalidOptions), "case {case}");
    }
}

#[test]
fn a_unique_request_cannot_outlast_the_deduplication_window() {
    let refused = Some(StopReason::DedupWindow);
    for (timeout_ms, window_ms, expected) in [
        (MINUTE_MS, 0, None),
        (MINUTE_MS + 1, 0, refused),
        (FOREVER, 0, refused),
        (5_000, 10_000, None),
        (5_001, 10_000, refused),
        (FOREVER, FOREVER, None),
    ] {
        let reason = refusal(Operation::UNIQUE, |options| {
            (options.timeout_ms, options.dedup_window_ms) = (timeout_ms, window_ms);
        });
        assert_eq!(reason, expected, "{timeout_ms} of {window_ms}");
    }
}

#[test]
fn an_unknown_advice_or_effect_is_treated_cautiously() {
    let busy = Verdict::from_kind(Kind::BUSY);
    for advice in (Advice::ALL.len() as u8..=15).map(Advice::from_number) {
        let mut caller = Caller::new(MINUTE_MS, Operation::IDEMPOTENT);
        assert_eq!(
            caller.attempt(busy.with_advice(advice)),
            FAILED,
            "{advice:?}"
        );
    }
    let mut caller = Caller::new(MINUTE_MS, Operation::WRITE);
    assert_eq!(caller.attempt(busy.with_effect(Effect::NONE)), IN_DOUBT);
}

#[test]
fn only_a_write_that_can_be_resumed_starts_in_doubt() {
    for (operation, expected) in [
        (Operation::UNIQUE, Outcome::InDoubt),
        (Operation::IDEMPOTENT, Outcome::InDoubt),
        (Operation::READ, Outcome::Failed),
        (Operation::WRITE, Outcome::Failed),
    ] {
        let mut options = Options::new(MINUTE_MS, operation);
        options.facts = Facts::RESENT;
        assert_eq!(Request::new(&options, 0).outcome(), expected);
    }
}

#[test]
fn a_long_timeout_is_clamped() {
    let request = |timeout, now| Request::new(&Options::new(timeout, Operation::WRITE), now);
    assert_eq!(
        [0, 5_000, 1 << 31, u32::MAX - 1, FOREVER]
            .map(|timeout| request(timeout, 7).remaining_ms(7)),
        [0, 5_000, 0x7fff_0000, 0x7fff_0000, FOREVER]
    );
    assert_eq!(
        request(u32::MAX - 1, 0xffff).remaining_ms(0),
        0x7fff_ffff,
        "it does not expire if the clock steps back by a minute"
    );
}

#[test]
fn a_zero_timeout_allows_one_attempt() {
    assert_eq!(Caller::new(0, Operation::WRITE).attempt(Verdict::OK), DONE);
    let mut caller = Caller::new(0, Operation::WRITE);
    caller.fail(Kind::BUSY);
    assert_eq!(caller.stopped(), (FAILED, StopReason::Deadline));
}

#[test]
fn polling_during_an_attempt_does_not_start_another() {
    let mut caller = Caller::new(5_000, Operation::IDEMPOTENT);
    assert_eq!(caller.wait(), Step::Send);
    for now in (0..10_000).step_by(100) {
        assert!(matches!(caller.request.poll(now), Step::Wait(1..)));
    }
    assert_eq!(caller.report(failure(Verdict::OK)), DONE);
}

#[test]
fn a_result_that_was_not_asked_for_ends_in_doubt() {
    for earlier in [None, Some(Kind::OK), Some(Kind::BUSY), Some(Kind::TIMEOUT)] {
        let mut caller = Caller::verifying(Operation::WRITE);
        earlier.map(|kind| caller.fail(kind));
        let [mut succeeds, mut fails, mut verifies] = [(); 3].map(|()| caller.clone());
        succeeds.report(failure(Verdict::OK));
        fails.report(failure(Verdict::from_kind(Kind::BUSY)));
        verifies
            .request
            .report_verification(Ok(Verification::RuledOut), 0, 0);
        for mut caller in [succeeds, fails, verifies] {
            assert_eq!(
                caller.stopped(),
                (IN_DOUBT, StopReason::Misuse),
                "{earlier:?}"
            );
        }
    }
}

#[test]
fn verify_is_asked_briefly_if_it_finds_nothing_and_until_the_deadline_during_an_outage() {
    let duration_ms = |answer| {
        let mut caller = Caller::verifying(Operation::WRITE);
        caller.fail(Kind::TIMEOUT);
        while caller.wait() == Step::Verify {
            caller
                .request
                .report_verification(answer, caller.now, caller.now);
        }
        assert_eq!(caller.wait(), IN_DOUBT);
        caller.now - Caller::START
    };
    let error = |kind| Err(Verdict::from_kind(kind));
    assert!((500..3_000).contains(&duration_ms(Ok(Verification::NotFound))));
    assert!((500..3_000).contains(&duration_ms(error(Kind::PERMISSION_DENIED))));
    assert!(duration_ms(error(Kind::CONNECTION_LOST)) > MINUTE_MS - 3_000);
}

#[test]
fn calls_in_any_order_neither_panic_nor_revive_a_finished_request() {
    let (mut random, budget, mut now) = (Random(1), Budget::new(), 0_u32);
    let mut number = || random.next() >> random.below(32);
    for _ in 0..20_000 {
        let mut options = Options::new(number(), Operation::from_bits(number() as u8 & 0x53));
        options.can_verify = number() % 2 == 0;
        (options.min_pause_ms, options.max_pause_ms) = (number() >> 8, number());
        let mut request = Request::new(&options, now);
        for _ in 0..20 {
            now = now.wrapping_add(number() >> 8).wrapping_sub(10);
            let was_finished =
                request.stop_reason().is_some() || request.outcome() == Outcome::Done;
            let step = request.poll(now);
            assert!(step != Step::Wait(0) && (!was_finished || matches!(step, Step::Finished(_))));
            let verdict = match number() % 4 {
                0 => Verdict::from_bits(number()),
                _ => Verdict::from_kind(Kind::from_number(number() as u8 % Kind::COUNT)),
            };
            match (step, number() % 16) {
                (_, 13) => request.cancel(),
                (_, 14) => request.report_success(Some(&budget)),
                (Step::Verify, _) => request.report_verification(Err(verdict), now, number()),
                (Step::Send, _) | (_, 15) => {
                    let failure = failure(verdict).retry_after(number());
                    request.report_failure(&failure, Some(&budget), now, number());
                }
                _ => {}
            }
        }
    }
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
        assert_eq!(fluss(pressure), ms, "{pressure}");
    }
    for bits in [f32::NAN.to_bits(), f32::NEG_INFINITY.to_bits(), 1, u32::MAX] {
        assert_eq!(fluss(f32::from_bits(bits)), 0, "{bits:#x}");
    }
    assert_eq!(fluss(f32::INFINITY), 3_000);
}
