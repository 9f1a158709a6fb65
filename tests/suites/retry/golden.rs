//! Compares the engine's decision for every row's verdict, in every situation, with tests/snapshots/decisions.txt.
//! `cargo xtask generate` writes that file.

use std::collections::BTreeMap;

use derrno::retry::{Step, StopReason};
use derrno::{Domain, Situation, Verdict};
use derrno_tests::block::writes;
use derrno_tests::place::{read, root};

use super::{Caller, DONE};

const FILE: &str = "tests/snapshots/decisions.txt";
const HEAD: &str = "# What the retry engine does after a failure, by kind, advice, effect and lost.\n\
# D done, G failed or in doubt, L the same because a session was lost, s send, t redo, v verify. The first group is for a\n\
# first failure, the second for one after an attempt in doubt. The situations are: plain, IDEMPOTENT, GUARDED, DEDUP,\n\
# verify, GUARDED + verify, IN_TRANSACTION, IN_TRANSACTION + CAN_REDO, the same + verify, NON_ATOMIC. The digest covers all.\n\
# A dash means that no second attempt follows.\n";
/// A bit above those of a `Situation`, which enables verification.
const VERIFY: u16 = 0x100;
const SHOWN: [u16; 10] = [0, 1, 4, 8, VERIFY, VERIFY | 4, 2, 34, VERIFY | 34, 16];

/// Returns the letter of the decision. If the first attempt is in doubt and no second one follows, it is `-`.
fn act(verdict: Verdict, options: u16, doubt: bool) -> char {
    let situation = Situation::from_bits(options as u8);
    let mut caller =
        if options & VERIFY == 0 { Caller::new(situation) } else { Caller::verifying(situation) };
    if doubt {
        caller.poll();
        caller.request.abandon(&mut caller.throttle, caller.now, 0);
        if !matches!(caller.request.planned(), Step::Send | Step::Redo) {
            return '-';
        }
    }
    match caller.attempt(verdict) {
        DONE => 'D',
        Step::Send => 's',
        Step::Redo => 't',
        Step::Verify => 'v',
        _ if caller.request.stop_reason() == Some(StopReason::SessionLost) => 'L',
        _ => 'G',
    }
}

/// Returns one line for each distinct verdict. Severity and origin must not affect a decision.
fn lines() -> Vec<String> {
    let (mut lines, mut seen) = (BTreeMap::new(), std::collections::HashSet::new());
    for row in Domain::ALL.iter().flat_map(|domain| domain.table().expect("all features are on").rows()) {
        let verdict = row.verdict();
        if !seen.insert(verdict) {
            continue;
        }
        let (kind, advice, effect, lost) =
            (verdict.kind(), verdict.advice(), verdict.effect(), verdict.lost());
        let mut digest = 0xcbf2_9ce4_8422_2325_u64;
        for situation in 0..2 * VERIFY {
            for doubt in [false, true] {
                digest = (digest ^ act(verdict, situation, doubt) as u64).wrapping_mul(0x100_0000_01b3);
            }
        }
        let acts = |doubt| SHOWN.map(|situation| act(verdict, situation, doubt)).iter().collect::<String>();
        let acts = format!("{} {} {digest:016x}", acts(false), acts(true));
        let before = lines
            .entry((kind.number(), format!("{kind} {advice} {effect} {lost}")))
            .or_insert_with(|| acts.clone());
        assert_eq!(*before, acts, "{}: another code with these four words is decided otherwise", row.code());
    }
    lines.into_iter().map(|((_, words), acts)| format!("{words}: {acts}")).collect()
}

#[test]
fn the_generated_decisions_about_the_verdict_of_every_row_are_current() {
    let now = lines();
    if writes() {
        let text = now.iter().fold(HEAD.to_owned(), |text, line| text + line + "\n");
        return std::fs::write(root(FILE), text).expect("the lock file can be written");
    }
    let locked = read(FILE);
    let locked: std::collections::BTreeSet<&str> =
        locked.lines().filter(|line| !line.starts_with('#')).collect();
    let current: std::collections::BTreeSet<&str> = now.iter().map(String::as_str).collect();
    let moved: Vec<String> = (locked.difference(&current).map(|line| format!("- {line}")))
        .chain(current.difference(&locked).map(|line| format!("+ {line}")))
        .collect();
    assert!(
        moved.is_empty(),
        "decisions move; if they should, run `cargo xtask generate`:\n{}",
        moved.join("\n")
    );
    assert!(now.len() > 100, "the verdicts of all rows");
}
