//! Bad input gets a documented answer.

use derrno::retry::hint::{PUSHBACK, fauna, fluss, grpc_pushback, retry_after};
use derrno::retry::{Act, Found, Request, Server, Why};
use derrno::{Advice, Effect, Kind, Situation, Verdict};

use super::Caller;

#[test]
fn a_word_of_any_bits_has_its_answer() {
    let answer = |verdict| Caller::new(Situation::IDEMPOTENT).got(verdict);
    let busy = Verdict::of(Kind::BUSY);
    assert_eq!(answer(busy.unlisted()).why(), Why::UNLISTED);
    for number in 9..=15 {
        let step = answer(busy.with_advice(Advice::from_number(number)));
        assert_eq!((step.act(), step.why()), (Act::FAILED, Why::ANSWER), "advice {number}");
    }
    for reserved in 23..31 {
        assert_eq!(answer(Verdict::from_bits(busy.bits() | 1 << reserved)), answer(busy), "bit {reserved}");
    }
    for kind in Kind::COUNT..=255 {
        let of = |kind: u8| Verdict::from_bits(busy.bits() & !0xff | u32::from(kind));
        assert_eq!(answer(of(kind)), answer(of(Kind::UNKNOWN.number())), "kind {kind}");
    }
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    caller.got(busy.with_effect(Effect::NONE));
    assert!(caller.request.doubt(), "an effect that does not apply is not 'not applied'");
}

#[test]
fn a_timeout_of_any_length_is_cut_or_none() {
    let left = |timeout| Request::new(7, timeout, Situation::PLAIN).left(7);
    assert_eq!(left(0), 0);
    assert_eq!(left(5_000), 5_000);
    assert_eq!(left(1 << 31), 0x7fff_0000);
    assert_eq!(left(u32::MAX - 1), 0x7fff_0000);
    assert_eq!(left(u32::MAX), u32::MAX);
    let mut server = Server::NEW;
    let step = Request::new(7, 0, Situation::PLAIN).next(&mut server, 7, 0);
    assert_eq!((step.act(), step.why()), (Act::FAILED, Why::DEADLINE));
}

#[test]
fn what_was_not_asked_for_counts_or_is_ignored() {
    let mut caller = Caller::new(Situation::GUARDED | Situation::CAN_LOOK);
    caller.hinted(Verdict::of(Kind::TIMEOUT), 0);
    assert_eq!(caller.request.sends(), 1, "a failure without a send is one");
    let before = caller.request;
    for found in [Found::THERE, Found::ABSENT, Found::UNKNOWN, Found::from_number(3)] {
        caller.request.looked(&mut caller.server, found, caller.now, 0);
        assert_eq!(caller.request, before, "nobody asked for a look");
    }
    for _ in 0..3 {
        assert_eq!(caller.hinted(Verdict::OK, 0).act(), Act::DONE);
        assert_eq!(caller.hinted(Verdict::of(Kind::TIMEOUT), 0).act(), Act::DONE, "it has ended");
    }
}

#[test]
fn a_loop_without_a_deadline_is_never_hot() {
    let now = Verdict::of(Kind::BUSY).with_advice(Advice::RETRY_NOW);
    for random in 0..100 {
        let mut caller = Caller { random, ..Caller::new(Situation::PLAIN) };
        let began = caller.now;
        (0..500).for_each(|_| _ = caller.got(now));
        assert!(caller.now - began >= 498, "a millisecond each, but for the first: {}", caller.now - began);
    }
}

// aws-sdk-go-v2 and others that ignore what a server asks for
#[test]
fn a_hint_is_kept_and_a_longer_one_than_the_time_ends_it() {
    let hinted = |hint| {
        let mut caller = Caller::new(Situation::PLAIN);
        caller.request = Request::new(caller.now, 60_000, Situation::PLAIN);
        caller.next();
        let (step, began) = (caller.hinted(Verdict::of(Kind::BUSY), hint), caller.now);
        if !step.is_end() {
            caller.wait();
        }
        (step.why(), caller.now - began)
    };
    assert!((10_000..=11_250).contains(&hinted(10_000).1));
    assert_eq!(hinted(60_001), (Why::DEADLINE, 0));
    assert_eq!(hinted(PUSHBACK), (Why::PUSHBACK, 0));
    let mut endless = Caller::new(Situation::PLAIN);
    endless.next();
    endless.hinted(Verdict::of(Kind::BUSY), 3 * 3_600_000);
    assert_eq!(endless.next().ms(), (1 << 23) - 1, "a long wait comes in parts");
}

#[test]
fn hints_are_read_from_any_bytes() {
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
        assert_eq!(retry_after(value), ms, "{value:?}");
    }
    for (value, ms) in [(&b"0"[..], 0), (b"15", 15), (b"-5", PUSHBACK), (b"", PUSHBACK), (b"soon", PUSHBACK)]
    {
        assert_eq!(grpc_pushback(value), ms, "{value:?}");
    }
    assert_eq!(grpc_pushback(b"4294967295"), u32::MAX - 1);
    for (body, ms) in [
        (&br#"{"stats":{"rate_limits_hit":["compute","read"]}}"#[..], 1_000),
        (br#"{"stats":{"rate_limits_hit":[]}}"#, 0),
        (br#"{"stats":{}}"#, 0),
        (b"[]", 0),
        (b"{", 0),
        (b"", 0),
    ] {
        assert_eq!(fauna(body), ms, "{body:?}");
    }
    for (pressure, ms) in
        [(0.0, 0), (0.1, 29), (0.5, 750), (0.999, 2_993), (1.0, 3_000), (9.0, 3_000), (-1.0, 0)]
    {
        assert_eq!(fluss(f32::to_bits(pressure)), ms, "{pressure}");
    }
    for bits in [f32::NAN.to_bits(), f32::NEG_INFINITY.to_bits(), 1, u32::MAX] {
        assert_eq!(fluss(bits), 0, "{bits:#x}");
    }
    assert_eq!(fluss(f32::INFINITY.to_bits()), 3_000);
}
