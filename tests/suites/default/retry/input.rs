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
    let (write, steps) = (Operation::SINGLE_WRITE, Operation::SEVERAL_STEPS);
    let both = Operation::from_bits(Operation::READ.bits() | Operation::UNIQUE.bits());
    for (case, reason) in [
        refusal(Operation::from_bits(0), |_| {}),
        refusal(Operation::from_bits(0).new_session(), |_| {}),
        refusal(Operation::from_bits(write.bits() | 0x100), |_| {}),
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
fn a_write_in_doubt_is_resent_during_half_of_the_window_that_follows_its_first_send() {
    for (window_ms, half_ms) in [(0, MINUTE_MS), (10_000, 5_000)] {
        let mut options = Options::new(FOREVER, Operation::UNIQUE);
        options.dedup_window_ms = window_ms;
        let mut caller = Caller::with(options);
        // A refused attempt stores no key, so it does not start the window.
        while caller.now < 10 * MINUTE_MS {
            caller.fail(Kind::BUSY);
        }
        caller.wait();
        let first_send = caller.now;
        caller.report(failure(Verdict::from_kind(Kind::TIMEOUT)));
        while caller.wait() == Step::Send {
            caller.report(failure(Verdict::from_kind(Kind::BUSY)));
        }
        assert_eq!(caller.stopped(), (IN_DOUBT, StopReason::DedupWindow));
        assert!((half_ms - 100..half_ms).contains(&(caller.now - first_send)));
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
    let mut caller = Caller::new(MINUTE_MS, Operation::SINGLE_WRITE);
    assert_eq!(caller.attempt(busy.with_effect(Effect::NONE)), IN_DOUBT);
}

#[test]
fn the_fact_resent_does_not_resume_a_request() {
    let mut options = Options::new(MINUTE_MS, Operation::UNIQUE);
    options.facts = Facts::RESENT;
    assert_eq!(Request::new(&options, 0).outcome(), Outcome::Failed);
}

#[test]
fn a_long_timeout_is_clamped() {
    const LONGEST_MS: u32 = 0x7fff_0000;
    let retries_after = |timeout_ms, elapsed_ms| {
        let mut caller = Caller::new(timeout_ms, Operation::READ);
        caller.wait();
        caller.now = caller.now.wrapping_add(elapsed_ms);
        caller.report(failure(Verdict::from_kind(Kind::BUSY))) == Step::Send
    };
    for timeout_ms in [1 << 31, FOREVER - 1] {
        assert!(retries_after(timeout_ms, LONGEST_MS - 100));
        assert!(!retries_after(timeout_ms, LONGEST_MS));
        let clock_steps_back = MINUTE_MS.wrapping_neg();
        assert!(retries_after(timeout_ms, clock_steps_back));
    }
    assert!(retries_after(FOREVER, LONGEST_MS));
}

#[test]
fn a_zero_timeout_allows_one_attempt() {
    assert_eq!(
        Caller::new(0, Operation::SINGLE_WRITE).attempt(Verdict::OK),
        DONE
    );
    let mut caller = Caller::new(0, Operation::SINGLE_WRITE);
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
        let mut caller = Caller::verifying(Operation::SINGLE_WRITE);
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
        let mut caller = Caller::verifying(Operation::SINGLE_WRITE);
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
        let mut options = Options::new(number(), Operation::from_bits(number() as u16 & 0xd7));
        options.can_verify = number() % 2 == 0;
        options.key_age_ms = number() >> 8;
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
