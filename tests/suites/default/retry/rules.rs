//! Tests what the safety rules report beyond the outcome, which is what the model checks.

use derrno::retry::{Options, Step, StopReason, Verification};
use derrno::{Facts, Kind, Lost, Operation, Verdict};

use super::{Caller, FAILED, IN_DOUBT, failure, rows};

#[test]
fn a_failure_before_the_commit_loses_at_least_the_transaction() {
    for (kind, lost) in [
        (Kind::TIMEOUT, Lost::TRANSACTION),
        (Kind::SESSION_EXPIRED, Lost::SESSION),
    ] {
        let mut caller = Caller::new(1_000, Operation::TRANSACTION.new_session());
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
        let mut caller = Caller::verifying(Operation::IDEMPOTENT);
        caller.fail(kind);
        caller.now += 60_000;
        assert_eq!(caller.wait(), Step::Verify);
        caller
            .request
            .report_verification(Ok(Verification::RuledOut), caller.now, 0);
        assert_eq!(caller.stopped(), (FAILED, reason));
    }
}

#[test]
fn the_missing_facts_are_exactly_those_that_would_settle_the_doubt() {
    let settling = Facts::ALL[..4].iter().map(|(fact, _)| *fact);
    let all = settling.clone().fold(Facts::NONE, Facts::union);
    for verdict in std::collections::HashSet::<Verdict>::from_iter(rows()) {
        for (operation, own) in [
            (Operation::SINGLE_WRITE, Facts::NONE),
            (Operation::SINGLE_WRITE, Facts::RESENT),
            (Operation::SEVERAL_STEPS, Facts::NONE),
        ] {
            let run = |facts| {
                let (mut options, mut failure) = (Options::new(0, operation), failure(verdict));
                (options.facts, failure.status) = (facts, failure.status.with_facts(own));
                let mut caller = Caller::with(options);
                caller.wait();
                (caller.report(failure), caller.request.missing_facts())
            };
            let (outcome, missing) = run(Facts::NONE);
            let can_be_settled = outcome == IN_DOUBT && run(all).0 == FAILED;
            for fact in settling.clone() {
                let is_needed = run(Facts::from_bits(all.bits() & !fact.bits())).0 == IN_DOUBT;
                assert_eq!(
                    missing.contains(fact),
                    can_be_settled && is_needed,
                    "{verdict}"
                );
            }
        }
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
