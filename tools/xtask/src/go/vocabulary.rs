//! The Go types and constants that describe a verdict and a request.

use derrno::{Advice, Doubt, Effect, Facts, Kind, Lost, Operation, Origin, Severity, Verdict};
use derrno_codes::Definition;

use super::camel;

/// `Operation::WRITE` is zero, but in Go it needs a bit so that `OpRead | OpWrite` can be rejected.
const WRITE_BIT: u8 = 0x80;

const FACTS: &str = "
// Facts say what is known about a call, and combine with |. They change only the effect and the
// doubt. A false fact can make a retry duplicate a write.
//
//   - SentOnce: no client or proxy resent the request or answered it. Clears DoubtEarlierCopy.
//   - SingleStep: the request is one command, not a script or batch. Clears DoubtEarlierStep.
//   - Unreplicated: only one server and one stream can receive the request. Clears
//     DoubtOtherReplica.
//   - BeforeCommit: the request is part of a transaction that stays open. Clears DoubtCommit.
//   - Resent: the request may have been sent before. Adds DoubtEarlierCopy.
//   - SeveralSteps: the request's steps are not rolled back together. Adds DoubtEarlierStep.
//   - NotSent: the call failed before it sent anything.
//   - Read: the request writes nothing, so it is never in doubt.
type Facts uint16
";

const OPERATION: &str = "
// An Operation says what a second copy of a request would do. Choose one of these:
//
//   - OpWrite, or zero: it would be applied again.
//   - OpRead: it changes nothing.
//   - OpIdempotent: it is harmless, even after later writes.
//   - OpUnique: the server rejects or drops it, because of a key chosen before the first attempt.
//   - OpSeveralSteps: it would repeat steps that were not rolled back.
//
// To retry after a conflict or a lost session, add any of these with |:
//
//   - OpTransaction: each attempt runs a whole transaction.
//   - OpRereads: each attempt reads the current version before it writes. Invalid with OpUnique.
//   - OpNewSession: the request relies on no lock, ephemeral node or open transaction.
type Operation uint8
";

const DOUBT: &str = "
// Doubt is a set of reasons why a failed write may have been applied. [Facts] rule reasons out.
type Doubt uint8
";

type Values = Vec<(u16, String)>;

fn values<T: Copy, B: Into<u16>>(all: &[(T, &str)], bits: impl Fn(T) -> B) -> Values {
    all.iter()
        .map(|&(value, name)| (bits(value).into(), name.to_owned()))
        .collect()
}

/// Returns the declarations of the root package.
pub(super) fn public(domains: &[&Definition]) -> String {
    let mut text = String::new();
    macro_rules! field {
        ($type:ident, $get:ident, $meaning:literal) => {
            let all = $type::ALL
                .iter()
                .map(|value| (value.number().into(), value.name().to_owned()));
            text += &field(stringify!($type), $meaning, &all.collect());
            text += &position(stringify!($get), |bit| {
                Verdict::from_bits(bit).$get().number() != 0
            });
        };
    }
    field!(
        Kind,
        kind,
        "what happened, in terms that are the same for every system"
    );
    field!(Advice, advice, "what the caller should do");
    field!(Effect, effect, "whether a write was applied");
    field!(Severity, severity, "how severe the error is");
    field!(Origin, origin, "which component reported the error");
    field!(
        Lost,
        lost,
        "which resource must be replaced before the next attempt"
    );

    text += DOUBT;
    text += &constants("Doubt", " Doubt", &values(Doubt::ALL, Doubt::bits));
    let sets = (0..=Doubt::UNKNOWN.bits()).map(|bits| {
        let names: Vec<_> = Doubt::from_bits(bits).names().collect();
        (
            bits.into(),
            if bits == 0 {
                "none".to_owned()
            } else {
                names.join(", ")
            },
        )
    });
    text += &stringer("Doubt", &sets.collect());
    let in_doubt = Verdict::OK.with_effect(Effect::MAYBE_APPLIED).bits();
    text += &position("doubt", |bit| {
        !matches!(
            Verdict::from_bits(in_doubt | bit).doubt(),
            Doubt::NONE | Doubt::UNKNOWN
        )
    });

    text += FACTS;
    text += &constants("", " Facts", &values(Facts::ALL, Facts::bits));
    text += OPERATION;
    let bit = |operation| match operation {
        Operation::WRITE => WRITE_BIT,
        _ => operation.bits(),
    };
    text += &constants("Op", " Operation", &values(Operation::NAMES, bit));

    let domains = domains
        .iter()
        .map(|domain| (domain.number.into(), domain.name.to_owned()))
        .collect();
    text += "\n// A Domain is a space of error numbers.\ntype Domain uint8\n";
    text + &constants("Domain", " Domain", &domains) + &stringer("Domain", &domains)
}

/// Returns the constants that the systems' packages share with the root package.
pub(super) fn internal(domains: &[&Definition]) -> String {
    let limit = domains
        .iter()
        .map(|domain| domain.number + 1)
        .max()
        .unwrap_or(0);
    let unknown = Verdict::from_kind(Kind::UNKNOWN);
    let unlisted = unknown.into_unlisted().bits();
    format!(
        "\nconst DomainLimit = {limit}\nconst UnknownVerdict = {unlisted:#x}\n\
         const UnlistedBit = {:#x}\n{}",
        unlisted ^ unknown.bits(),
        constants("Doubt", "", &values(Doubt::ALL, Doubt::bits))
    )
}

fn field(name: &str, meaning: &str, values: &Values) -> String {
    let lower = name.to_lowercase();
    format!(
        "\n// {name} says {meaning}.\ntype {name} uint8\n{}{}\n// {name} returns {meaning}.\n\
         func (v Verdict) {name}() {name} {{ return {name}(v & {lower}Mask >> {lower}Shift) }}\n",
        constants(name, &format!(" {name}"), values),
        stringer(name, values)
    )
}

/// Declares the mask and shift of the verdict bits for which `belongs` is true.
fn position(name: &str, belongs: impl Fn(u32) -> bool) -> String {
    let mask: u32 = (0..u32::BITS)
        .map(|at| 1 << at)
        .filter(|bit| belongs(*bit))
        .sum();
    format!(
        "\nconst {name}Mask, {name}Shift = {mask:#x}, {}\n",
        mask.trailing_zeros()
    )
}

fn constants(prefix: &str, typed: &str, values: &Values) -> String {
    let width = values
        .iter()
        .map(|(_, name)| camel(name).len())
        .max()
        .unwrap_or(0);
    let mut text = "\nconst (\n".to_owned();
    for (number, name) in values {
        text += &format!("\t{prefix}{:width$}{typed} = {number}\n", camel(name));
    }
    text + ")\n"
}

fn stringer(name: &str, values: &Values) -> String {
    let mut text = format!(
        "\n// String returns the name in snake case, or \"unknown\".\n\
         func (x {name}) String() string {{\n\tswitch x {{\n"
    );
    for (number, name) in values {
        text += &format!("\tcase {number}:\n\t\treturn {name:?}\n");
    }
    text + "\t}\n\treturn \"unknown\"\n}\n"
}
