//! Compares all stable numbers other than error codes with tests/data/snapshots/numbers.txt.
//!
//! `cargo xtask generate` appends new lines. Changing or removing a line is an error.

use std::collections::HashSet;

use derrno::retry::{Outcome, StopReason};
use derrno::{Advice, Domain, Effect, Kind, Lost, Operation, Origin, Severity, Verdict};
use derrno_tests::block::write_mode;
use derrno_tests::workspace::{read, root};

const FILE: &str = "tests/data/snapshots/numbers.txt";

/// Returns one line for each stable number.
fn stable_numbers() -> Vec<String> {
    let mut lines = Vec::new();
    // Setting a field to its maximum value yields the field's mask.
    let ok = Verdict::OK;
    for (field, word) in [
        (
            "kind",
            Verdict::from_kind(Kind::from_number(255)).bits() & 0xff,
        ),
        ("advice", ok.with_advice(Advice::from_number(15)).bits()),
        ("effect", ok.with_effect(Effect::from_number(3)).bits()),
        (
            "severity",
            ok.with_severity(Severity::from_number(3)).bits(),
        ),
        ("origin", ok.with_origin(Origin::from_number(15)).bits()),
        ("lost", ok.with_lost(Lost::from_number(15)).bits()),
        (
            "doubt",
            ok.with_doubt(derrno::Doubt::from_bits(15)).bits()
                ^ ok.with_effect(Effect::MAYBE_APPLIED).bits(),
        ),
        (
            "unlisted",
            Verdict::from_kind(Kind::BUSY).into_unlisted().bits()
                ^ Verdict::from_kind(Kind::BUSY).bits(),
        ),
    ] {
        lines.push(format!("layout {field} {word:#010x}"));
    }
    lines.extend(
        (0..Kind::COUNT)
            .map(Kind::from_number)
            .map(|kind| format!("kind {} {kind}", kind.number())),
    );
    let facts = derrno::Facts::ALL.iter();
    lines.extend(facts.map(|(fact, name)| format!("fact {} {name}", fact.bits())));
    let reasons = derrno::Doubt::ALL.iter();
    lines.extend(reasons.map(|(reason, name)| format!("doubt {} {name}", reason.bits())));
    lines.extend(
        Advice::ALL
            .iter()
            .map(|advice| format!("advice {} {advice}", advice.number())),
    );
    lines.extend(
        Effect::ALL
            .iter()
            .map(|effect| format!("effect {} {effect}", effect.number())),
    );
    lines.extend(
        Severity::ALL
            .iter()
            .map(|severity| format!("severity {} {severity}", severity.number())),
    );
    lines.extend(
        Origin::ALL
            .iter()
            .map(|origin| format!("origin {} {origin}", origin.number())),
    );
    lines.extend(
        Lost::ALL
            .iter()
            .map(|lost| format!("lost {} {lost}", lost.number())),
    );
    lines.extend(
        Operation::NAMES
            .iter()
            .map(|(flag, name)| format!("operation {} {name}", flag.bits())),
    );
    let outcomes = [Outcome::Done, Outcome::Failed, Outcome::InDoubt];
    lines.extend(outcomes.map(|outcome| format!("outcome {} {}", outcome as u8, outcome.name())));
    let reasons = (0..=u8::MAX).filter_map(StopReason::from_number);
    lines.extend(reasons.map(|reason| format!("stop_reason {} {}", reason as u8, reason.name())));
    lines.extend(
        Domain::ALL
            .iter()
            .map(|domain| format!("domain {} {domain}", domain.number())),
    );
    lines
}

#[test]
fn generated_number_snapshot_only_grows() {
    let snapshot = if root(FILE).exists() {
        read(FILE)
    } else {
        String::new()
    };
    let snapshot: Vec<&str> = snapshot.lines().collect();
    let current = stable_numbers();
    let set: HashSet<&str> = current.iter().map(String::as_str).collect();
    for line in &snapshot {
        assert!(
            set.contains(line),
            "`{line}` no longer holds, but numbers and names must never change or be \
             removed; restore it, and assign a new number to the new item"
        );
    }
    let known: HashSet<&str> = snapshot.iter().copied().collect();
    let new: Vec<&str> = current
        .iter()
        .map(String::as_str)
        .filter(|line| !known.contains(line))
        .collect();
    if write_mode() {
        let text = snapshot
            .iter()
            .copied()
            .chain(new)
            .map(|line| format!("{line}\n"))
            .collect::<String>();
        std::fs::write(root(FILE), text).expect("the snapshot can be written");
    } else {
        assert!(
            new.is_empty(),
            "{} new numbers, such as `{}`: freeze them with `cargo xtask generate`",
            new.len(),
            new[0]
        );
    }
    assert!(current.len() > 100, "too few numbers were checked");
}
