//! The constants that describe a verdict and a request.

use std::fmt::Write;

use derrno::{Advice, Doubt, Effect, Facts, Kind, Lost, Operation, Origin, Severity, Verdict};

/// Moves the facts above the 16 bits of an operation, so that one cannot be mistaken for the other.
const FACT_SHIFT: u32 = 16;

/// A field of a verdict: its name, a comment, and the names and numbers of its values.
type Field = (&'static str, &'static str, Vec<(String, u8)>);

fn fields() -> [Field; 6] {
    macro_rules! field {
        ($name:literal, $comment:literal, $items:expr) => {{
            let constant = |item| format!("derrno_{}_{item}", $name).to_ascii_uppercase();
            let values = $items.map(|item| (constant(item.name()), item.number()));
            ($name, $comment, values.collect())
        }};
    }
    [
        field!(
            "kind",
            "What happened.",
            (0..Kind::COUNT).map(Kind::from_number)
        ),
        field!("advice", "What the caller should do.", Advice::ALL.iter()),
        field!("effect", "Whether a write was applied.", Effect::ALL.iter()),
        field!("severity", "How severe the error is.", Severity::ALL.iter()),
        field!(
            "origin",
            "Which component reported the error.",
            Origin::ALL.iter()
        ),
        field!(
            "lost",
            "The resource that the error invalidated. Replace it before the next attempt.",
            Lost::ALL.iter()
        ),
    ]
}

/// Returns a macro for each enumerator of [`vocabulary`], which gives it the type of its enum.
#[must_use]
pub fn typed_constants() -> String {
    let mut text = String::new();
    for (field, _, values) in fields() {
        for (name, number) in values {
            let _ = writeln!(text, "#define {name} ((enum derrno_{field}){number})");
        }
    }
    text
}

/// Returns the constants for each field of a verdict, and the operations and facts that describe a
/// request.
#[must_use]
pub fn vocabulary() -> String {
    let mut text = String::new();
    for (field, comment, values) in fields() {
        let _ = writeln!(
            text,
            "\n// {comment}\nenum derrno_{field} DERRNO_OPEN_ENUM_ {{"
        );
        for (name, number) in values {
            let _ = writeln!(text, "    {name} = {number},");
        }
        text += "};\n";
    }

    text += "\n// Operations: what an attempt does. There is no default. Pick one of the first six, and add\n\
             // any of the last three with |.\n\
             //\n\
             // An attempt is a single write if it makes one write, builds it inside the attempt, and waits\n\
             // for its acknowledgment, and that write is the last thing that can fail, including cleanup.\n";
    for &(operation, name) in Operation::NAMES {
        let meaning = match name {
            "single_write" => "a second copy would be applied again",
            "read" => "the request changes nothing",
            "idempotent" => "a second copy is harmless, even after later writes",
            "unique" => "the server rejects or drops a second copy, because of a key or ID",
            "several_steps" => "the steps are not rolled back together",
            "transaction" => "each attempt runs a whole transaction",
            "rereads" => "each attempt reads the current value or version before it writes",
            "new_session" => "the request may continue in a new session",
            _ => "see docs/RETRY.md",
        };
        let bit = operation.bits();
        let name = name.to_ascii_uppercase();
        let _ = writeln!(text, "#define DERRNO_OP_{name} {bit:#04x} // {meaning}");
    }

    text += "\n// Reasons why a failed write may have been applied; see derrno_doubt().\n";
    for &(reason, name) in Doubt::ALL {
        let meaning = match reason {
            Doubt::EARLIER_COPY => "the request may already have been sent",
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
            Facts::UNREPLICATED => "only one server and one stream can receive the request",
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
        let _ = writeln!(text, "#define DERRNO_FACT_{name} {bit:#08x}u // {meaning}");
        all |= bit;
    }
    let _ = writeln!(text, "#define DERRNO_ALL_FACTS_ UINT32_C({all:#x})");
    let _ = writeln!(text, "#define DERRNO_FACT_SHIFT_ {FACT_SHIFT}");

    text += "\n// Internal: the bits of two verdicts that do not come from a table.\n";
    for kind in [Kind::UNKNOWN, Kind::CONNECTION_LOST] {
        let (name, bits) = (
            kind.name().to_ascii_uppercase(),
            Verdict::from_kind(kind).bits(),
        );
        let _ = writeln!(text, "#define DERRNO_{name}_BITS_ {bits:#010x}u");
    }
    text
}
