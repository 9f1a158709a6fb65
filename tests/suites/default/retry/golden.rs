//! Pins the engine's first decision for every row's verdict in tests/data/snapshots/decisions.txt,
//! which `cargo xtask generate` writes.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use derrno::retry::{Options, Step, StopReason};
use derrno::{Operation, Verdict};
use derrno_tests::block::write_mode;
use derrno_tests::workspace::{read, root};

use super::{Caller, DONE, FAILED, rows, verdicts};

const FILE: &str = "tests/data/snapshots/decisions.txt";
const HEAD: &str = "\
# What the retry engine does after a first failure, by kind, advice, effect and lost.
# D done, F failed, ? in doubt, s send, v verify. The operations are single write, the same with
# verify, read, idempotent, unique, several steps, single write that rereads, and transaction. The
# second group is for the same operations if they accept a new session.
";
const SHOWN: [(Operation, bool); 8] = [
    (Operation::SINGLE_WRITE, false),
    (Operation::SINGLE_WRITE, true),
    (Operation::READ, false),
    (Operation::IDEMPOTENT, false),
    (Operation::UNIQUE, false),
    (Operation::SEVERAL_STEPS, false),
    (Operation::SINGLE_WRITE.rereads(), false),
    (Operation::TRANSACTION, false),
];

fn decision(verdict: Verdict, operation: Operation, can_verify: bool) -> char {
    let mut options = Options::new(60_000, operation);
    options.can_verify = can_verify;
    match Caller::with(options).attempt(verdict) {
        DONE => 'D',
        FAILED => 'F',
        Step::Send => 's',
        Step::Verify => 'v',
        _ => '?',
    }
}

#[test]
fn may_retry_is_the_first_decision_of_the_loop() {
    for verdict in verdicts().into_iter().chain([Verdict::OK]) {
        for operation in (0..=0x100).map(Operation::from_bits) {
            let refusal = Caller::new(0, operation).request.stop_reason();
            let retries = refusal != Some(StopReason::InvalidOptions)
                && decision(verdict, operation, false) == 's';
            assert_eq!(
                verdict.may_retry(operation),
                retries,
                "{verdict} {operation:?}"
            );
        }
    }
}

#[test]
fn generated_decisions_are_up_to_date() {
    let mut lines = BTreeMap::new();
    for verdict in rows().collect::<HashSet<_>>() {
        let group = |adapt: fn(Operation) -> Operation| {
            String::from_iter(SHOWN.map(|(op, verify)| decision(verdict, adapt(op), verify)))
        };
        let (kind, advice) = (verdict.kind(), verdict.advice());
        let fields = format!("{kind} {advice} {} {}", verdict.effect(), verdict.lost());
        let line = format!(
            "{fields}: {} {}\n",
            group(|op| op),
            group(Operation::new_session)
        );
        let earlier = lines.insert((kind.number(), fields), line.clone());
        assert!(
            earlier.is_none_or(|earlier| earlier == line),
            "another field of {verdict} affects the decision"
        );
    }
    let current = HEAD.to_owned() + &String::from_iter(lines.into_values());
    if write_mode() {
        return std::fs::write(root(FILE), current).expect("the snapshot can be written");
    }
    let snapshot = read(FILE);
    let [old, new] = [&snapshot, &current].map(|text| BTreeSet::from_iter(text.lines()));
    let changes = Vec::from_iter(old.symmetric_difference(&new));
    assert!(
        changes.is_empty(),
        "the decisions have changed; if that is intended, run `cargo xtask generate`: {changes:#?}"
    );
}
