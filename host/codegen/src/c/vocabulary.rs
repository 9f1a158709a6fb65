//! The constants that describe a verdict and a request.

use std::fmt::Write;

use derrno::{Advice, Doubt, Effect, Facts, Kind, Lost, Origin, Severity, Situation, Verdict};

/// Moves the facts above the request flags, so that one cannot be mistaken for the other.
const FACT_SHIFT: u32 = 8;

/// Returns the constants for each field of a verdict, and the flags and facts about a request.
#[must_use]
pub fn vocabulary() -> String {
    let mut text = String::new();
    macro_rules! section {
        ($title:literal, $prefix:literal, $items:expr) => {
            text += concat!("\n// ", $title, "\n");
            for item in $items {
                let name = item.name().to_ascii_uppercase();
                let _ = writeln!(text, "#define DERRNO_{}_{name} {}", $prefix, item.number());
            }
        };
    }
    section!(
        "Kind: what happened.",
        "KIND",
        (0..Kind::COUNT).map(Kind::from_number)
    );
    section!("Advice: what the caller should do.", "ADVICE", Advice::ALL);
    section!(
        "Effect: whether a write was applied.",
        "EFFECT",
        Effect::ALL
    );
    section!("Severity.", "SEVERITY", Severity::ALL);
    section!(
        "Origin: which component reported the error.",
        "ORIGIN",
        Origin::ALL
    );
    section!(
        "Lost: the resource that the error invalidated. Replace it before the next attempt.",
        "LOST",
        Lost::ALL
    );

    text +=
        "\n// Flags that describe a request, combined with |. 0 means a non-idempotent write.\n";
    for &(flag, name) in Situation::ALL.iter() {
        let meaning = match name {
            "IDEMPOTENT" => "applying the request twice is the same as applying it once",
            "IN_TRANSACTION" => "the request is one statement of an open transaction",
            "GUARDED" => "a condition, such as a version, rejects a duplicate",
            "DEDUP" => "the server discards duplicates",
            "NON_ATOMIC" => "a failure may leave some of the request's steps applied",
            "CAN_REDO" => "each attempt runs the whole transaction",
            "CAN_RENEW" => "each attempt replaces a lost session or handle",
            "CAN_WAIT" => "keep retrying while an operator fixes the configuration",
            _ => "see docs/RETRY.md",
        };
        let _ = writeln!(text, "#define DERRNO_{name} {}u // {meaning}", flag.bits());
    }

    let all = Situation::ALL
        .iter()
        .fold(0, |all, (flag, _)| all | flag.bits());
    let _ = writeln!(text, "#define DERRNO_ALL_FLAGS_ UINT32_C({all:#x})");

    text += "\n// Reasons why a failed write may have been applied; see derrno_doubt().\n";
    for &(reason, name) in Doubt::ALL {
        let meaning = match reason {
            Doubt::EARLIER_COPY => "a client or proxy may have sent the request twice",
            Doubt::EARLIER_STEP => "an earlier step of the request may have been applied",
            Doubt::OTHER_REPLICA => "another replica may have applied the request",
            Doubt::COMMIT => "the request may have included a commit",
            _ => "the error does not show how far the request got",
        };
        let (name, bit) = (name.to_ascii_uppercase(), reason.bits());
        let _ = writeln!(text, "#define DERRNO_DOUBT_{name} {bit}u // {meaning}");
    }

    text += "\n// Facts about a call, combined with |; see derrno_with_facts().\n";
    let mut all = 0;
    for &(fact, name) in Facts::ALL {
        let meaning = match fact {
            Facts::SENT_ONCE => "no client or proxy resent the request or answered it",
            Facts::SINGLE_STEP => "one command, not a script, batch or procedure",
            Facts::UNREPLICATED => "a single server holds the only copy of the data",
            Facts::BEFORE_COMMIT => "a statement in a transaction that stays open",
            Facts::RESENT => "the client resends requests and reports only the last error",
            Facts::SEVERAL_STEPS => "the request's steps are not rolled back together",
            Facts::NOT_SENT => "the call failed before it sent anything",
            Facts::READ => "the request writes nothing",
            _ => "see docs/C.md",
        };
        let (name, bit) = (
            name.to_ascii_uppercase(),
            u32::from(fact.bits()) << FACT_SHIFT,
        );
        let _ = writeln!(text, "#define DERRNO_FACT_{name} {bit:#06x}u // {meaning}");
        all |= bit;
    }
    let _ = writeln!(text, "#define DERRNO_ALL_FACTS_ UINT32_C({all:#x})");
    let _ = writeln!(text, "#define DERRNO_FACT_SHIFT_ {FACT_SHIFT}");

    text += "\n// The default verdict of each kind, for errors that are not in any table.\n";
    for kind in (0..Kind::COUNT).map(Kind::from_number) {
        let (name, bits) = (
            kind.name().to_ascii_uppercase(),
            Verdict::from_kind(kind).bits(),
        );
        let _ = writeln!(text, "#define DERRNO_VERDICT_{name} {bits:#010x}u");
    }
    text
}
