//! Compares the engine's decisions with tests/snapshots/decisions.txt, for every row's verdict in
//! every situation. `cargo xtask generate` writes that file.

use std::collections::BTreeMap;

use derrno::retry::{Step, StopReason};
use derrno::{Domain, Situation, Verdict};
use derrno_tests::block::write_mode;
use derrno_tests::workspace::{read, root};

use super::{Caller, DONE};

const FILE: &str = "tests/snapshots/decisions.txt";
const HEAD: &str = "# What the retry engine does after a failure, by kind, advice, effect and lost.\n\
# D done, G failed or in doubt, L the same because a session was lost, s send, t redo, v verify. The first group is for a\n\
# first failure, the second for one after an attempt in doubt. The situations are: plain, IDEMPOTENT, GUARDED, DEDUP,\n\
# verify, GUARDED + verify, IN_TRANSACTION, IN_TRANSACTION + CAN_REDO, the same + verify, NON_ATOMIC. The digest covers all.\n\
# A dash means that no second attempt follows.\n";
/// The option bit that enables verification. It is above the bits that `Situation` uses.
const VERIFY: u16 = 0x100;
const SHOWN: [u16; 10] = [0, 1, 4, 8, VERIFY, VERIFY | 4, 2, 34, VERIFY | 34, 16];

/// Returns the letter that represents the decision in the snapshot, or `-` if the first attempt is
/// in doubt and no second attempt follows.
fn decision(verdict: Verdict, options: u16, doubt: bool) -> char {
    let situation = Situation::from_bits(options as u8);
    let mut caller = if options & VERIFY == 0 {
        Caller::new(situation)
    } else {
        Caller::verifying(situation)
    };
    if doubt {
        caller.poll();
        caller.request.abandon(&mut caller.throttle, caller.now, 0);
        if !matches!(caller.request.planned_step(), Step::Send | Step::Redo) {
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
    for row in Domain::ALL
        .iter()
        .flat_map(|domain| domain.table().expect("every system is enabled").rows())
    {
        let verdict = row.verdict();
        if !seen.insert(verdict) {
            continue;
        }
        let (kind, advice, effect, lost) = (
            verdict.kind(),
            verdict.advice(),
            verdict.effect(),
            verdict.lost(),
        );
        let mut digest = 0xcbf2_9ce4_8422_2325_u64;
        for situation in 0..2 * VERIFY {
            for doubt in [false, true] {
                digest = (digest ^ decision(verdict, situation, doubt) as u64)
                    .wrapping_mul(0x100_0000_01b3);
            }
        }
        let decisions = |doubt| {
            SHOWN
                .map(|situation| decision(verdict, situation, doubt))
                .iter()
                .collect::<String>()
        };
        let decisions = format!("{} {} {digest:016x}", decisions(false), decisions(true));
        let before = lines
            .entry((kind.number(), format!("{kind} {advice} {effect} {lost}")))
            .or_insert_with(|| decisions.clone());
        assert_eq!(
            *before,
            decisions,
            "{}: the decision differs from that for another code with the same kind, advice, effect and lost",
            row.status()
        );
    }
    lines
        .into_iter()
        .map(|((_, words), decisions)| format!("{words}: {decisions}"))
        .collect()
}

#[test]
fn generated_decisions_are_up_to_date() {
    let actual = lines();
    if write_mode() {
        let text = actual
            .iter()
            .fold(HEAD.to_owned(), |text, line| text + line + "\n");
        return std::fs::write(root(FILE), text).expect("the snapshot can be written");
    }
    let snapshot = read(FILE);
    let snapshot: std::collections::BTreeSet<&str> = snapshot
        .lines()
        .filter(|line| !line.starts_with('#'))
        .collect();
    let current: std::collections::BTreeSet<&str> = actual.iter().map(String::as_str).collect();
    let changes: Vec<String> = (snapshot
        .difference(&current)
        .map(|line| format!("- {line}")))
    .chain(
        current
            .difference(&snapshot)
            .map(|line| format!("+ {line}")),
    )
    .collect();
    assert!(
        changes.is_empty(),
        "the decisions have changed; if that is intended, run `cargo xtask generate`:\n{}",
        changes.join("\n")
    );
    assert!(actual.len() > 100, "too few verdicts were checked");
}
