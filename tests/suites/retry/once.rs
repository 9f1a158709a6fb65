//! Tests the handling of requests that may have been applied. The comments cite issues in which
//! other projects had the same problem.

use derrno::retry::{Outcome, Step, StopReason, Verification};
use derrno::{Advice, Effect, Kind, Lost, Situation, Verdict};

use super::{Caller, DONE, FAILED, IN_DOUBT};

const APPLIED: Verification = Verification::Applied(());

// axios-retry#66, urllib3.future#280, netbox-ip-controller#14, medplum#9969, node-request-retry#145
#[test]
fn a_plain_request_that_may_have_been_applied_is_not_retried() {
    let mut caller = Caller::new(Situation::PLAIN);
    caller.fail(Kind::TIMEOUT);
    assert_eq!(caller.stopped(), (IN_DOUBT, StopReason::NotIdempotent));
    assert_eq!(caller.poll(), IN_DOUBT);
    for situation in [Situation::IDEMPOTENT, Situation::GUARDED, Situation::DEDUP] {
        assert_eq!(
            Caller::new(situation).fail(Kind::TIMEOUT),
            Step::Send,
            "{situation:?}"
        );
        assert!(
            Verdict::from_kind(Kind::TIMEOUT).may_retry(situation),
            "{situation:?}"
        );
    }
    assert_eq!(
        Caller::verifying(Situation::PLAIN).fail(Kind::TIMEOUT),
        Step::Verify
    );
}

// couchdb#3569, MongoDB's specification
#[test]
fn a_later_rejection_does_not_clear_the_doubt() {
    let mut caller = Caller::new(Situation::GUARDED);
    caller.fail(Kind::TIMEOUT);
    caller.fail(Kind::BUSY);
    assert_eq!(caller.fail(Kind::PERMISSION_DENIED), IN_DOUBT);
}

// curator#788, ClickHouse#113662
#[test]
fn a_guarded_write_that_conflicts_with_its_own_first_attempt_is_verified_or_in_doubt() {
    assert_eq!(
        Caller::verifying(Situation::GUARDED).fail(Kind::ALREADY_EXISTS),
        FAILED
    );

    let mut caller = Caller::verifying(Situation::GUARDED);
    assert_eq!(caller.fail(Kind::CONNECTION_LOST), Step::Send);
    assert_eq!(caller.fail(Kind::ALREADY_EXISTS), Step::Verify);
    assert_eq!(caller.clone().verify(APPLIED), DONE);
    caller.verify_not_applied();
    assert_eq!(
        caller.fail(Kind::ALREADY_EXISTS),
        FAILED,
        "another client created it"
    );

    let mut caller = Caller::new(Situation::GUARDED);
    caller.fail(Kind::CONNECTION_LOST);
    caller.fail(Kind::ALREADY_EXISTS);
    assert_eq!(caller.stopped(), (IN_DOUBT, StopReason::NotRetryable));
}

#[test]
fn applied_is_trusted_immediately_and_not_applied_after_three_seconds() {
    let mut caller = Caller::verifying(Situation::PLAIN);
    caller.poll();
    caller.now += 5_000; // connecting was slow, so the request was sent just before the failure
    let failed_at = caller.now;
    caller.report(Verdict::from_kind(Kind::CONNECTION_LOST), 0);
    let mut applied = caller.clone();
    assert_eq!(applied.verify(APPLIED), DONE);
    assert!(applied.now - failed_at < 200);
    assert_eq!(caller.verify(Verification::Unknown), Step::Verify);
    assert_eq!(
        caller.verify(Verification::NotApplied),
        Step::Verify,
        "the write may still arrive"
    );
    assert!(caller.now - failed_at < 3_000);
    assert_eq!(caller.verify(Verification::NotApplied), Step::Send);
    assert!(caller.now - failed_at >= 3_000);
}

#[test]
fn a_slow_verification_counts_from_its_start() {
    let mut caller = Caller::verifying(Situation::PLAIN);
    caller.fail(Kind::CONNECTION_LOST);
    assert_eq!(caller.wait(), Step::Verify);
    caller.now += 10_000;
    caller
        .request
        .report_verification(Verification::NotApplied, caller.now, 0);
    assert_eq!(caller.poll(), Step::Verify);
}

#[test]
fn an_id_expires_three_seconds_before_the_server_forgets_it() {
    for (elapsed, next) in [(116_999, Step::Send), (117_000, IN_DOUBT)] {
        let mut caller = Caller::new(Situation::DEDUP);
        caller.poll();
        caller.now += elapsed;
        assert_eq!(
            caller.report(Verdict::from_kind(Kind::TIMEOUT), 0),
            next,
            "after {elapsed} ms"
        );
    }
}

// nats-server#7302
#[test]
fn an_id_is_trusted_for_two_minutes_from_its_first_attempt() {
    for (mut caller, end) in [
        (Caller::new(Situation::DEDUP), IN_DOUBT),
        (Caller::verifying(Situation::DEDUP), Step::Verify),
    ] {
        let (first, mut last) = (caller.now, 0);
        let mut step = caller.wait();
        while step == Step::Send {
            last = caller.now;
            caller.report(Verdict::from_kind(Kind::TIMEOUT), 0);
            step = caller.wait();
        }
        assert_eq!(step, end);
        assert!(
            (60_000..117_000).contains(&(last - first)),
            "last sent after {} ms",
            last - first
        );
    }
}

// murmur#141, nats-server#2921
#[test]
fn a_duplicate_after_nothing_but_rejections_is_verified() {
    let duplicate = Verdict::from_kind(Kind::OUT_OF_SEQUENCE).with_effect(Effect::Applied);
    let mut caller = Caller::verifying(Situation::DEDUP);
    caller.fail(Kind::THROTTLED); // the server remembers the ID of a message that it rejected
    assert_eq!(caller.attempt(duplicate), Step::Verify);
    assert_eq!(caller.verify_not_applied(), Step::Send);
    for first in [None, Some(Kind::TIMEOUT)] {
        let mut caller = Caller::verifying(Situation::DEDUP);
        first.map(|kind| caller.fail(kind));
        assert_eq!(caller.attempt(duplicate), DONE, "after {first:?}");
    }
}

#[test]
fn any_failure_of_a_non_atomic_request_is_in_doubt() {
    let steps = Situation::NON_ATOMIC;
    for kind in (1..Kind::COUNT).map(Kind::from_number) {
        for effect in [Effect::NotApplied, Effect::Applied] {
            let verdict = Verdict::from_kind(kind).with_effect(effect);
            for situation in [
                steps,
                steps | Situation::CAN_REDO,
                steps | Situation::CAN_WAIT,
            ] {
                assert_eq!(
                    Caller::new(situation).attempt(verdict),
                    IN_DOUBT,
                    "{verdict:?}"
                );
                assert!(
                    !verdict.may_retry(situation) && !verdict.may_redo(situation),
                    "{verdict:?}"
                );
            }
        }
    }
    assert_eq!(Caller::new(steps).attempt(Verdict::OK), DONE);
    assert_eq!(
        Caller::new(steps | Situation::IDEMPOTENT).fail(Kind::BUSY),
        Step::Send
    );
    assert!(Verdict::from_kind(Kind::BUSY).may_retry(steps | Situation::IDEMPOTENT));
}

#[test]
fn a_non_atomic_request_is_never_verified() {
    for situation in [
        Situation::NON_ATOMIC,
        Situation::NON_ATOMIC | Situation::CAN_REDO,
    ] {
        let mut caller = Caller::verifying(situation);
        assert_eq!(caller.fail(Kind::BUSY), IN_DOUBT);
        assert_eq!(caller.stopped(), (IN_DOUBT, StopReason::NotIdempotent));
    }
}

#[test]
fn an_unsent_attempt_is_neither_done_nor_in_doubt() {
    for verdict in [
        Verdict::OK,
        Verdict::from_kind(Kind::TIMEOUT),
        Verdict::from_kind(Kind::BUSY).with_effect(Effect::Applied),
    ] {
        let mut caller = Caller::new(Situation::NON_ATOMIC);
        caller.poll();
        caller
            .request
            .report_unsent(&mut caller.throttle, verdict, 0, caller.now, 0);
        assert_eq!(
            (caller.request.planned_step(), caller.request.outcome()),
            (Step::Send, Outcome::Failed),
            "{verdict:?}"
        );
    }
}

#[test]
fn a_statement_is_not_retried_after_its_transaction_was_lost() {
    let inside = Situation::IN_TRANSACTION;
    let redo = inside | Situation::CAN_REDO | Situation::CAN_RENEW;
    for lost in [
        Lost::TRANSACTION,
        Lost::LINK,
        Lost::SESSION,
        Lost::HANDLE,
        Lost::NODE,
    ] {
        for advice in [
            Advice::RETRY_NOW,
            Advice::BACKOFF,
            Advice::REFRESH,
            Advice::RECONNECT,
        ] {
            let gone = Verdict::from_kind(Kind::NOT_LEADER)
                .with_advice(advice)
                .with_lost(lost);
            for situation in [
                inside,
                inside | Situation::IDEMPOTENT,
                inside | Situation::GUARDED,
            ] {
                let mut caller = Caller::new(situation);
                caller.attempt(gone);
                assert_eq!(
                    caller.stopped(),
                    (FAILED, StopReason::NotRetryable),
                    "{situation:?}"
                );
            }
            let mut caller = Caller::new(redo);
            assert_eq!(
                (caller.attempt(gone), caller.request.lost()),
                (Step::Redo, lost)
            );
        }
    }
    let busy = Verdict::from_kind(Kind::BUSY).with_lost(Lost::STATEMENT);
    assert_eq!(
        Caller::new(inside).attempt(busy),
        Step::Send,
        "the transaction is still open"
    );

    let mut caller = Caller::verifying(inside | Situation::GUARDED);
    caller.fail(Kind::TIMEOUT);
    assert_eq!(
        caller.attempt(Verdict::from_kind(Kind::ABORTED).with_lost(Lost::TRANSACTION)),
        Step::Verify
    );
    assert_eq!(
        caller.verify_not_applied(),
        FAILED,
        "not even after a verification"
    );
}

#[test]
fn a_guard_does_not_protect_a_body_that_is_redone() {
    // If the body were rerun, it would read the version that it had just written and increment the
    // value again.
    let mut caller = Caller::new(Situation::GUARDED | Situation::CAN_REDO);
    assert_eq!(caller.fail(Kind::CONFLICT), Step::Redo);
    assert_eq!(caller.fail(Kind::TIMEOUT), IN_DOUBT);
}

#[test]
fn a_commit_in_doubt_is_verified_before_it_is_redone() {
    let redo = Situation::IN_TRANSACTION | Situation::CAN_REDO;
    let lost = Verdict::from_kind(Kind::LEADERSHIP_LOST).with_lost(Lost::SESSION);
    assert_eq!(Caller::new(redo).attempt(lost), IN_DOUBT);
    let mut caller = Caller::verifying(redo);
    assert_eq!(
        (caller.attempt(lost), caller.request.lost()),
        (Step::Verify, Lost::SESSION)
    );
    assert_eq!(caller.verify_not_applied(), Step::Redo);
}

#[test]
fn a_lost_session_stops_the_request_unless_the_caller_renews_it() {
    let expired =
        derrno::codes::zookeeper::classify(derrno::codes::zookeeper::SESSIONEXPIRED.native());
    let mut caller = Caller::new(Situation::IDEMPOTENT);
    caller.attempt(expired);
    assert_eq!(
        (caller.stopped(), caller.request.lost()),
        ((IN_DOUBT, StopReason::SessionLost), Lost::SESSION)
    );
    assert_eq!(
        Caller::new(Situation::IDEMPOTENT | Situation::CAN_RENEW).attempt(expired),
        Step::Send
    );
}

// hedgedhttp#18, azure-sdk-for-rust#4896
#[test]
fn an_attempt_that_is_never_reported_may_have_been_applied() {
    for (mut caller, next) in [
        (Caller::new(Situation::PLAIN), IN_DOUBT),
        (Caller::verifying(Situation::PLAIN), Step::Verify),
        (Caller::new(Situation::IDEMPOTENT), Step::Send),
    ] {
        assert_eq!(
            caller.request.outcome(),
            Outcome::Failed,
            "nothing has been sent"
        );
        assert_eq!(
            (caller.poll(), caller.request.outcome()),
            (Step::Send, Outcome::InDoubt)
        );
        caller
            .request
            .abandon(&mut caller.throttle, caller.now, caller.random);
        assert_eq!(
            (caller.wait(), caller.request.outcome()),
            (next, Outcome::InDoubt)
        );
    }
}

#[test]
fn a_call_that_asks_to_be_continued_is_one_attempt() {
    let again = Verdict::from_kind(Kind::BUSY)
        .with_advice(Advice::CONTINUE)
        .with_effect(Effect::MaybeApplied);
    let mut caller = Caller::with_timeout(60_000, Situation::PLAIN);
    let start = caller.now;
    (0..100).for_each(|_| assert_eq!(caller.attempt(again), Step::Send));
    assert!(
        (1_000..3_200).contains(&(caller.now - start)),
        "{} ms",
        caller.now - start
    );
    assert_eq!(
        (
            caller.request.attempts(),
            caller.throttle.pause_ms(caller.now)
        ),
        (1, 0)
    );
    assert_eq!(caller.clone().attempt(Verdict::OK), DONE);
    assert_eq!(caller.clone().fail(Kind::PERMISSION_DENIED), FAILED);
    while caller.attempt(again) == Step::Send {}
    assert_eq!(caller.stopped(), (IN_DOUBT, StopReason::Deadline));

    assert_eq!(
        Caller::new(Situation::NON_ATOMIC).attempt(again),
        IN_DOUBT,
        "the earlier steps would run twice"
    );
    assert!(again.may_retry(Situation::PLAIN) && !again.may_retry(Situation::NON_ATOMIC));
}

#[test]
fn can_wait_retries_until_someone_else_fixes_the_problem() {
    assert_eq!(
        Caller::new(Situation::PLAIN).fail(Kind::QUOTA_EXCEEDED),
        FAILED
    );
    let mut caller = Caller {
        random: u32::MAX,
        ..Caller::new(Situation::CAN_WAIT)
    };
    let mut waits = Vec::new();
    for _ in 0..14 {
        let before = caller.now;
        assert_eq!(caller.fail(Kind::QUOTA_EXCEEDED), Step::Send);
        waits.push(caller.now - before);
    }
    assert!(
        waits[4] < 160 && (5_000..=20_480).contains(&waits[13]),
        "{waits:?}"
    );
    assert!(Verdict::from_kind(Kind::QUOTA_EXCEEDED).may_retry(Situation::CAN_WAIT));
    assert!(!Verdict::from_kind(Kind::QUOTA_EXCEEDED).may_retry(Situation::IDEMPOTENT));
}
