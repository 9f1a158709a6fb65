//! Tests what the safety rules report beyond the outcome, which is what the model checks.

use derrno::retry::{Step, StopReason, Verification};
use derrno::{Facts, Kind, Lost, Operation, Verdict};

use super::{Caller, FAILED, IN_DOUBT, failure};

#[test]
fn a_failure_before_the_commit_loses_at_least_the_transaction() {
    for (kind, lost) in [
        (Kind::TIMEOUT, Lost::TRANSACTION),
        (Kind::SESSION_EXPIRED, Lost::SESSION),
    ] {
        let mut caller = Caller::new(1_000, Operation::WRITE.transaction().new_session());
        let mut failure = failure(Verdict::from_kind(kind));
        failure.status = failure.status.with_facts(Facts::BEFORE_COMMIT);
        caller.wait();
        assert_eq!(caller.report(failure), Step::Send);
        assert_eq!(caller.request.lost(), lost);
    }
}

#[test]
fn the_deadline_allows_one_verification_and_hides_no_other_reason() {
    for (kind, reason) in [
        (Kind::TIMEOUT, StopReason::Deadline),
        (Kind::INTERNAL, StopReason::NotRetryable),
    ] {
        let mut caller = Caller::verifying(Operation::UNIQUE);
        caller.fail(kind);
        caller.now += caller.request.remaining_ms(caller.now);
        assert_eq!(caller.wait(), Step::Verify);
        caller
            .request
            .report_verification(Ok(Verification::RuledOut), caller.now, 0);
        assert_eq!(caller.stopped(), (FAILED, reason));
    }
}

#[test]
fn a_rejected_key_fails_only_if_the_read_shows_that_it_is_missing() {
    for (kind, outcome) in [(Kind::NOT_FOUND, FAILED), (Kind::TIMEOUT, IN_DOUBT)] {
        let mut caller = Caller::verifying(Operation::UNIQUE);
        assert_eq!(caller.fail(Kind::ALREADY_EXISTS), Step::Verify);
        while caller.wait() == Step::Verify {
            let error = Err(Verdict::from_kind(kind));
            caller
                .request
                .report_verification(error, caller.now, caller.now);
        }
        assert_eq!(caller.wait(), outcome);
    }
}
