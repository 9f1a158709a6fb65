//! The constants that describe a verdict and a request.

use std::fmt::Write;

use derrno::{Advice, Effect, Kind, Lost, Origin, Severity, Situation, Verdict};

/// Returns the constants for each field of a verdict, and the flags that describe a request.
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
        "Lost: the resource that the error invalidated. It must be replaced before the next attempt.",
        "LOST",
        Lost::ALL
    );

    text +=
        "\n// Flags that describe a request, combined with |. 0 means a non-idempotent write.\n";
    for &(flag, name) in Situation::ALL.iter() {
        let meaning = match name {
            "IDEMPOTENT" => "applying the request twice has the same effect as applying it once",
            "IN_TRANSACTION" => "the request is one statement of an open transaction",
            "GUARDED" => "a condition, such as a version or a unique key, rejects a duplicate",
            "DEDUP" => "the server discards duplicates",
            "NON_ATOMIC" => {
                "the request has several statements or steps, so a failure may leave some applied"
            }
            "CAN_REDO" => "each attempt runs the whole transaction",
            "CAN_RENEW" => "each attempt replaces a lost session or handle",
            "CAN_WAIT" => "keep retrying while an operator fixes the configuration",
            _ => "see docs/RETRY.md",
        };
        let _ = writeln!(text, "#define DERRNO_{name} {}u // {meaning}", flag.bits());
    }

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
