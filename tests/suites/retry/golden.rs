//! What the engine does with the verdict of every row, in every situation, fresh and in doubt: against
//! tests/snapshots/decisions.txt. `cargo xtask generate` writes it.

use std::collections::BTreeMap;

use derrno::retry::{Act, Request, Server, Why};
use derrno::{Domain, Situation, Verdict};
use derrno_tests::block::writes;
use derrno_tests::place::{read, root};

const FILE: &str = "tests/snapshots/decisions.txt";
const HEAD: &str = "# Kind, advice, effect and lost of a verdict: what the retry engine does after such a failure.\n\
# Letters: done D, failed or in doubt G, the same because a session is lost L, send s, redo t, look l. First fresh, then\n\
# in doubt. Situations: plain, IDEMPOTENT, GUARDED, DEDUP, CAN_LOOK, GUARDED|CAN_LOOK, IN_TRANSACTION,\n\
# IN_TRANSACTION|CAN_REDO, IN_TRANSACTION|CAN_REDO|CAN_LOOK. Then a digest over all 128 situations.\n";
const SHOWN: [u8; 9] = [0, 1, 4, 8, 16, 20, 2, 34, 50];

/// What the first failure gives, or the first after a doubt.
fn act(verdict: Verdict, situation: u8, doubt: bool) -> char {
    let (mut request, mut server) = (Request::new(0, u32::MAX, Situation::from_bits(situation)), Server::NEW);
    if doubt {
        request.next(&mut server, 0, 0);
        request.dropped(&mut server);
    }
    request.got(&mut server, verdict, 0, 0, 0);
    match request.step().act() {
        Act::DONE => 'D',
        Act::SEND => 's',
        Act::REDO => 't',
        Act::LOOK => 'l',
        _ if request.step().why() == Why::LOST => 'L',
        _ => 'G',
    }
}

/// A line for each verdict that a row has, as far as it decides: severity, origin and the mark *unlisted* do not.
fn lines() -> Vec<String> {
    let mut lines = BTreeMap::new();
    for row in Domain::ALL.iter().flat_map(|domain| domain.table().expect("all features are on").rows()) {
        let verdict = row.verdict();
        let (kind, advice, effect, lost) =
            (verdict.kind(), verdict.advice(), verdict.effect(), verdict.lost());
        let mut digest = 0xcbf2_9ce4_8422_2325_u64;
        for situation in 0..128 {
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
