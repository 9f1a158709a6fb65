//! Shows that the model can fail.

use derrno::retry::{FOREVER, Options, Step, Verification};
use derrno::{Facts, Kind, Operation, Verdict};
use derrno_tests::retry::State;

use super::engine::{Engine, Report, Rust};
use super::model::*;

/// The Rust engine with a defect that derrno once had, put back by changing the engine's input.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Defect {
    /// "Not found" ends the doubt.
    TrustsNotFound,
    /// A request is retried after its session has expired.
    IgnoresSession,
    /// One statement is resent as if it were the whole transaction.
    RedoesStatement,
    /// A compare-and-set that rereads is accepted as unique.
    AcceptsUniqueRereads,
    /// A rejected key is taken to be someone else's.
    TrustsRejection,
    /// A transaction is in doubt although its commit was never sent.
    IgnoresBeforeCommit,
    /// `verify` is not called after the deadline.
    SkipsLateVerify,
    /// A resumed request starts without doubt.
    IgnoresResumed,
    /// A resumed request whose options are refused reports that it failed.
    FailsWhenRefused,
    /// The deduplication window starts again when a request is resumed.
    RestartsWindow,
    /// A write in doubt is resent until the timeout, whatever the window.
    IgnoresWindow,
    /// The deadline interrupts an attempt, whose response is then never read.
    AbandonsAtDeadline,
}
use Defect::*;

impl Engine for Defect {
    fn start(&self, options: &Options) -> State {
        let mut options = *options;
        match self {
            IgnoresSession => options.operation = options.operation.new_session(),
            RedoesStatement => options.operation = options.operation.transaction(),
            AcceptsUniqueRereads => options.operation = Operation::UNIQUE.transaction(),
            IgnoresResumed | FailsWhenRefused => options.resumed = false,
            RestartsWindow => options.key_age_ms = 1,
            IgnoresWindow => options.dedup_window_ms = FOREVER,
            _ => {}
        }
        Rust.start(&options)
    }

    fn poll(&self, request: State, now: u32) -> (State, Step) {
        match Rust.poll(request, now) {
            (late, Step::Verify) if *self == SkipsLateVerify && now >= TIMEOUT_MS => Rust.poll(
                Rust.verified(late, Err(Verdict::from_kind(Kind::TIMEOUT))),
                now,
            ),
            polled => polled,
        }
    }

    fn fail(&self, request: State, report: &Report) -> State {
        let mut report = *report;
        let failure = &mut report.failure;
        if *self == TrustsRejection && failure.verdict.kind() == Kind::ALREADY_EXISTS {
            failure.verdict = Verdict::from_kind(Kind::INVALID_ARGUMENT);
        }
        if *self == IgnoresBeforeCommit && failure.status.facts() == Facts::BEFORE_COMMIT {
            failure.verdict = failure.verdict.given(Facts::BEFORE_COMMIT);
            failure.status = failure.status.without_facts();
        }
        if *self == AbandonsAtDeadline && report.now >= TIMEOUT_MS {
            report.failure = super::failure(Verdict::from_kind(Kind::TIMEOUT));
        }
        Rust.fail(request, &report)
    }

    fn verified(&self, request: State, answer: Result<Verification, Verdict>) -> State {
        let is_trusted = *self == TrustsNotFound && answer == Ok(Verification::NotFound);
        let trusted = is_trusted.then_some(Ok(Verification::RuledOut));
        Rust.verified(request, trusted.unwrap_or(answer))
    }
}

#[test]
fn the_model_catches_earlier_defects() {
    use Call::*;
    let (write, unique) = (Operation::SINGLE_WRITE, Operation::UNIQUE);
    for (defect, operation, call, expected) in [
        (TrustsNotFound, write, First, STORED_TWICE),
        (
            TrustsNotFound,
            unique.transaction(),
            First,
            FAILED_BUT_STORED,
        ),
        (
            IgnoresSession,
            Operation::IDEMPOTENT,
            First,
            SENT_WITHOUT_SESSION,
        ),
        (RedoesStatement, write, First, SENT_OUTSIDE_TRANSACTION),
        (AcceptsUniqueRereads, unique.rereads(), First, STORED_TWICE),
        (TrustsRejection, unique, Repeated, OWN_KEY_FAILED),
        (
            IgnoresBeforeCommit,
            Operation::TRANSACTION,
            First,
            NEEDLESS_DOUBT,
        ),
        (SkipsLateVerify, write, First, NEVER_VERIFIED),
        (IgnoresResumed, unique, Resumed(0), FAILED_BUT_STORED),
        (
            FailsWhenRefused,
            unique.rereads(),
            Resumed(0),
            FAILED_BUT_STORED,
        ),
        (
            RestartsWindow,
            unique,
            Resumed(KEY_AGES_MS[1]),
            STORED_TWICE,
        ),
        (IgnoresWindow, unique, First, STORED_TWICE),
        (AbandonsAtDeadline, write, First, NEEDLESS_DOUBT),
    ] {
        let declared = Declared {
            operation,
            can_verify: true,
            call,
            key_expires: matches!(defect, RestartsWindow | IgnoresWindow),
        };
        let (_, violations) = check(&defect, std::iter::once(declared));
        assert!(violations.contains(expected), "{defect:?}: {violations:?}");
    }
}
