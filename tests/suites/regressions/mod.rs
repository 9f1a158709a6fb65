//! Responses that were once mapped to the wrong code. The verdict of each row is pinned by tests/snapshots/codes.txt.

mod data_loss;
mod devices;
mod dqlite;
mod fauna;
mod fluss;
mod nats;
mod network;
mod zookeeper;

use derrno::{Advice, Code, Effect, Kind, Situation};

/// The verdict says this, and no plain request is sent again with it.
fn in_doubt(code: Code, kind: Kind) {
    let verdict = code.verdict();
    assert_eq!((verdict.kind(), verdict.effect()), (kind, Effect::MAYBE_APPLIED), "{code}");
    assert!(!verdict.may_retry(Situation::PLAIN) && !verdict.may_redo(Situation::PLAIN), "{code}");
}

/// The verdict says that the request was refused and nothing changed.
fn refused(code: Code, kind: Kind, advice: Advice) {
    let verdict = code.verdict();
    let ours = (verdict.kind(), verdict.advice(), verdict.effect());
    assert_eq!(ours, (kind, advice, Effect::NOT_APPLIED), "{code}");
}
