//! A conversion to errno, HTTP or gRPC never hides a possible write, and changes nothing else.

use std::time::Duration;

use derrno::codes::{errno, grpc, http, zookeeper};
use derrno::{Code, Domain, Effect, Facts, Kind, Operation, Status, Verdict};
use derrno_tests::catalog::rows;

/// Checks a conversion against the table of the system that it converts to.
#[track_caller]
fn check(verdict: Verdict, converted: i32, closest: i32, fallback: Code) {
    let in_doubt = |native| Status::new(fallback.domain(), native).verdict().in_doubt();
    let is_applied_error = verdict.effect() == Effect::APPLIED && !verdict.is_ok();
    let hides_write = |native| (verdict.in_doubt() || is_applied_error) && !in_doubt(native);
    assert!(!hides_write(converted), "{verdict} becomes {converted}");
    let expected = if hides_write(closest) {
        fallback.native()
    } else {
        closest
    };
    assert_eq!(converted, expected, "{verdict}");
}

fn check_verdict(verdict: Verdict) {
    let kind = verdict.kind();
    check(verdict, verdict.to_grpc(), kind.to_grpc(), grpc::UNKNOWN);
    let (converted, closest) = (verdict.to_http().into(), kind.to_http().into());
    check(verdict, converted, closest, http::INTERNAL_SERVER_ERROR);
}

#[test]
fn every_status_keeps_its_doubt_with_any_facts() {
    let listed = rows().map(|row| (row.status(), row.errno()));
    let unlisted = Domain::ALL.iter().map(|domain| {
        let status = Status::new(*domain, i32::MAX);
        (status, status.verdict().kind().errno())
    });
    for (status, closest) in listed.chain(unlisted) {
        // The last value is a fact from a later release.
        for facts in (0..=1 << Facts::ALL.len()).map(Facts::from_bits) {
            let status = status.with_facts(facts);
            let (verdict, closest) = (status.verdict(), closest.number().into());
            check(verdict, status.to_errno(), closest, errno::EIO);
            check_verdict(verdict);
        }
    }
}

#[test]
fn every_custom_verdict_keeps_its_doubt() {
    for kind in (0..=u8::MAX).map(Kind::from_number) {
        for effect in Effect::ALL {
            check_verdict(Verdict::from_kind(kind).with_effect(*effect));
        }
    }
}

/// A client would take 410 Gone to mean that its own resource no longer exists.
#[test]
fn an_expired_session_converts_to_service_unavailable() {
    for facts in [Facts::NONE, Facts::NOT_SENT, Facts::READ] {
        let status = Status::from_code(zookeeper::SESSIONEXPIRED).with_facts(facts);
        let converted = i32::from(status.verdict().to_http());
        assert_eq!(converted, http::SERVICE_UNAVAILABLE.native(), "{status}");
    }
}

/// Follows the rule for Rust in docs/TAXONOMY.md.
#[test]
fn the_error_of_a_loop_converts_to_a_specific_code_only_if_nothing_was_written() {
    const GENERIC: (i32, u16, i32) = (errno::EIO.native(), 500, grpc::UNKNOWN.native());
    for row in rows() {
        for (operation, own_facts, added) in [
            (Operation::SINGLE_WRITE, Facts::NONE, Facts::NOT_SENT),
            (Operation::READ, Facts::NONE, Facts::READ),
            // The error of `read_exact` has this fact, which `NOT_SENT` does not override.
            (Operation::READ, Facts::SEVERAL_STEPS, Facts::READ),
        ] {
            let attempt = || Err::<(), _>(row.status().with_facts(own_facts));
            let error = derrno::retry(Duration::ZERO, operation, attempt).unwrap_err();
            let failure = error.status.filter(|it| !error.in_doubt() && !it.is_ok());
            let codes = failure.map_or(GENERIC, |status| {
                let status = status.with_facts(added);
                let verdict = status.verdict();
                (status.to_errno(), verdict.to_http(), verdict.to_grpc())
            });
            assert!(codes.0 > 0 && codes.1 >= 400 && codes.2 > 0, "{row:?}");
            if row.verdict().effect() == Effect::NOT_APPLIED {
                assert_eq!(codes.0, i32::from(row.errno().number()), "{row:?}");
            } else if operation != Operation::READ {
                assert_eq!(codes, GENERIC, "{row:?}");
            }
        }
    }
}
