//! The parts of the JSON export that a language binding needs in addition to the rows.
//! `export.schema.json` describes them.

use std::cmp::Reverse;
use std::ops::RangeInclusive;

use derrno::codes::errno::Platform;
use derrno::internal::http_fallback;
use derrno::{Advice, Doubt, Effect, Facts, Kind, Lost, Operation, Origin, Severity, Verdict};
use derrno_codes::codegen::tables::rules::parts;
use derrno_codes::{Definition, Space};
use serde_json::{Value, json};

use crate::Selection;

/// Increase this if a reader of the previous version could misinterpret the document.
const FORMAT_VERSION: u32 = 1;

const ANY_NATIVE: RangeInclusive<i32> = i32::MIN..=i32::MAX;
const ANY_CONTEXT: RangeInclusive<u16> = 0..=599;

/// Returns every member of the document except `rows`.
pub(super) fn members(selection: &Selection) -> [(&'static str, Value); 12] {
    // Rules that are applied to only some of a domain's rows give wrong verdicts.
    let is_complete = |domain: &&Definition| {
        let only_this = Selection {
            domain: Some(domain.name.to_owned()),
            ..Selection::default()
        };
        *selection == Selection::default() || *selection == only_this
    };
    let custom = derrno_codes::custom::definitions();
    let domains = derrno_codes::definitions().iter().chain(&custom);
    let mut clients: Value = serde_json::from_str(include_str!("generated/clients.json"))
        .expect("the generator writes valid JSON");
    let unrecognized = Verdict::from_kind(Kind::UNKNOWN).into_unlisted();
    let operations = Operation::NAMES.iter();
    let operations = operations.map(|(one, name)| (*name, one.bits()));
    let key_kinds = Kind::ALL.iter().filter(|kind| kind.may_be_own_write());
    [
        ("format_version", FORMAT_VERSION.into()),
        ("derrno_version", env!("CARGO_PKG_VERSION").into()),
        ("verdict_fields", verdict_fields()),
        ("reasons", Doubt::ALL.iter().map(reason).collect()),
        ("facts", Facts::ALL.iter().map(fact).collect()),
        (
            "errno_platforms",
            Platform::ALL.iter().map(platform).collect(),
        ),
        ("unrecognized", unrecognized.bits().into()),
        ("operations", operations.collect()),
        ("key_kinds", key_kinds.map(|kind| kind.name()).collect()),
        ("java_exceptions", clients["java_exceptions"].take()),
        ("resending_clients", clients["resending_clients"].take()),
        ("domains", domains.filter(is_complete).map(domain).collect()),
    ]
}

/// Returns the layout that is documented on [`Verdict`].
fn verdict_fields() -> Value {
    macro_rules! field {
        ($type:ty, $shift:literal, $bits:literal) => {{
            let values = <$type>::ALL.iter().map(|one| (one.name(), one.number()));
            json!({"shift": $shift, "bits": $bits, "values": Value::from_iter(values)})
        }};
    }
    json!({
        "kind": field!(Kind, 0, 8),
        "advice": field!(Advice, 8, 4),
        "effect": field!(Effect, 12, 2),
        "severity": field!(Severity, 14, 2),
        "origin": field!(Origin, 16, 4),
        "lost": field!(Lost, 20, 4),
    })
}

fn in_doubt(doubt: Doubt) -> Verdict {
    Verdict::from_kind(Kind::UNKNOWN).with_doubt(doubt)
}

fn reason(&(doubt, name): &(Doubt, &'static str)) -> (&'static str, Value) {
    let mask = in_doubt(doubt).bits() ^ in_doubt(Doubt::UNKNOWN).bits();
    (name, json!({"mask": mask, "message": doubt.to_string()}))
}

/// Describes a fact by observing what it does to each reason.
fn fact(&(fact, name): &(Facts, &'static str)) -> (&'static str, Value) {
    let given = |doubt, facts| in_doubt(doubt).given(facts).doubt();
    let clears = Doubt::ALL
        .iter()
        .filter(|(doubt, _)| given(*doubt, fact) == Doubt::NONE);
    let value = json!({
        "bit": fact.bits(),
        "clears": Value::from_iter(clears.map(|(_, name)| *name)),
        "adds": Value::from_iter(given(Doubt::NONE, fact).names()),
        "overrides": given(Doubt::NONE, fact | Facts::RESENT) == Doubt::NONE,
    });
    (name, value)
}

fn platform(platform: &Platform) -> (&'static str, Value) {
    let pairs = (1..=i32::from(u16::MAX))
        .filter_map(|number| Some((number.to_string(), platform.code(number)?.native())));
    (platform.name(), pairs.collect())
}

fn domain(domain: &Definition) -> (&'static str, Value) {
    let contexts = domain.contexts.iter().map(|context| {
        let value = json!({"number": context.number, "description": context.description});
        (context.name, value)
    });
    let client_messages = domain.rows.iter().flat_map(|row| {
        row.details.prints.iter().map(|(client, text)| {
            let (native, context, client) = (row.native, row.context, client.name());
            json!({"native": native, "context": context, "client": client, "text": text})
        })
    });
    let space = match domain.space {
        Space::Numbers => "numbers",
        Space::Names => "names",
        Space::Characters => "characters",
    };
    let value = json!({
        "number": domain.number,
        "system": (!domain.system.is_empty()).then_some(domain.system),
        "classes": (!domain.classes.is_empty()).then_some(domain.classes),
        "space": space,
        "contexts": Value::from_iter(contexts),
        "status_is_context": domain.status_is_context,
        "text_identifies_code": domain.text_identifies_code,
        "text_rules": text_rules(domain),
        "client_messages": Value::from_iter(client_messages),
        "primary_mask": domain.primary_mask,
        "unlisted": unlisted(domain),
    });
    (domain.name, value)
}

/// Returns the text rules in the order in which the library's tree tries them.
fn text_rules(domain: &Definition) -> Value {
    let wordings = domain.wordings().into_iter();
    let mut rules: Vec<_> = wordings.map(|(text, row)| (parts(text), row)).collect();
    // The library does not apply the wordings of a custom domain.
    if domain.system.is_empty() {
        rules.clear();
    }
    rules.sort_by_key(|(parts, _)| Reverse((parts[0].len(), parts.concat().len())));
    rules
        .iter()
        .map(|(parts, row)| json!({"native": row.native, "context": row.context, "parts": parts}))
        .collect()
}

/// Returns the rules for numbers without a row. The last rule applies to every code.
fn unlisted(domain: &Definition) -> Vec<Value> {
    let rule = |natives: RangeInclusive<i32>, contexts: RangeInclusive<u16>, verdict: Verdict| {
        json!({
            "natives": natives.into_inner(),
            "contexts": contexts.into_inner(),
            "verdict": verdict.into_unlisted().bits(),
        })
    };
    let mut rules = Vec::new();
    if domain.status_is_context {
        let statuses: Vec<u16> = ANY_CONTEXT.skip(1).collect();
        for run in statuses.chunk_by(|a, b| http_fallback(*a) == http_fallback(*b)) {
            let (first, last) = (run[0], run[run.len() - 1]);
            rules.push(rule(ANY_NATIVE, first..=last, http_fallback(first)));
        }
    }
    for one in domain.unlisted {
        let contexts = one.context.map_or(ANY_CONTEXT, |only| only..=only);
        rules.push(rule(one.natives.clone(), contexts, one.verdict));
    }
    rules.push(rule(
        ANY_NATIVE,
        ANY_CONTEXT,
        Verdict::from_kind(Kind::UNKNOWN),
    ));
    rules
}
