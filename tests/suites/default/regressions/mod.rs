//! Regression tests for responses that were once mapped to the wrong code. The verdict of each row
//! is pinned by tests/data/snapshots/codes.txt.

mod data_loss;
mod dqlite;
mod fauna;
mod fluss;
mod nats;
mod zookeeper;

use derrno::{Advice, Effect, Kind, Operation, Status};

/// Asserts that a code has this kind, may have been applied, and does not permit retrying a plain
/// request.
fn in_doubt(code: Status, kind: Kind) {
    let verdict = code.verdict();
    assert_eq!(
        (verdict.kind(), verdict.effect()),
        (kind, Effect::MAYBE_APPLIED),
        "{code}"
    );
    assert!(
        !verdict.may_retry(Operation::SINGLE_WRITE.transaction().new_session()),
        "{code}"
    );
}

/// Asserts that a code has this kind and advice, and that the request was not applied.
fn refused(code: Status, kind: Kind, advice: Advice) {
    let verdict = code.verdict();
    let ours = (verdict.kind(), verdict.advice(), verdict.effect());
    assert_eq!(ours, (kind, advice, Effect::NOT_APPLIED), "{code}");
}
