//! Properties of doubt, facts and text rules that must hold for every row.

use std::collections::HashSet;

use derrno::codes::{dqlite, fluss, jetstream, nats, sqlstate};
use derrno::{Domain, Doubt, Effect, Facts, Kind, Row, Status, Verdict};
use derrno_codes::Definition;
use derrno_tests::catalog::{rows, table};

/// Returns a message for a template, with `inserted` in the placeholder at `position` and a
/// harmless word in the others.
fn fill(template: &str, position: usize, inserted: &str) -> String {
    let mut parts = template.split('{');
    let mut message = parts.next().unwrap_or("").to_owned();
    for (i, part) in parts.enumerate() {
        message += if i == position { inserted } else { "x" };
        message += part.split_once('}').map_or(part, |(_, rest)| rest);
    }
    message
}

/// Returns the status that a program gets for a message, through the domain's adapter if it has
/// one.
fn classify(domain: Domain, native: i32, message: &str) -> Status {
    match domain {
        Domain::DQLITE | Domain::SQLITE => dqlite::from_failure(native, message),
        Domain::JETSTREAM => nats::from_client(nats::ERR.native(), native, message),
        Domain::FLUSS => fluss::from_client(native, message),
        _ if domain.has_symbolic_codes() => Status::new(domain, 0).with_text(message),
        _ => Status::new(domain, native).with_text(message),
    }
}

/// Returns whether `after` claims more about a write than `before` does.
fn is_weaker(after: Verdict, before: Verdict) -> bool {
    let claims_write =
        |verdict: Verdict| matches!(verdict.effect(), Effect::NONE | Effect::APPLIED);
    let keeps_doubt = after.doubt() == Doubt::UNKNOWN || after.doubt().contains(before.doubt());
    !keeps_doubt || claims_write(after) && !claims_write(before)
}

/// Returns the messages of a domain that quote something, each with its number.
fn templates(definition: &Definition) -> HashSet<(i32, &'static str)> {
    let rows = table(Domain::new(definition.number)).rows();
    let printed = rows.flat_map(|row| {
        let texts = derrno_codes::prints(&row).iter();
        texts.map(move |(_, text)| (row.native(), *text))
    });
    // If a row lists its exact wordings, its `text` is only a pattern for log lines.
    let sent = definition
        .rows
        .iter()
        .filter(|row| ["", "none"].contains(&row.details.matches));
    let printed = printed.chain(sent.map(|row| (row.native, row.text)));
    let worded = definition
        .wordings()
        .into_iter()
        .map(|(text, row)| (row.native, text));
    // A message that is nothing but a placeholder stands for the server's own, unlisted messages.
    let is_bare = |text: &str| text.starts_with('{') && text.find('}') == Some(text.len() - 1);
    printed
        .chain(worded)
        .filter(|(_, text)| text.contains('{') && !is_bare(text))
        .collect()
}

#[test]
fn quoted_text_never_weakens_the_effect() {
    // These once made any message mean "wrong port" or "not sent".
    let mut phrases = vec!["bad size 1213486160".to_owned(), "(a.c:1): ".to_owned()];
    for domain in derrno_codes::ALL {
        let contexts = domain.contexts.iter().flat_map(|context| context.patterns);
        phrases.extend(contexts.map(|phrase| (*phrase).to_owned()));
    }
    let (mut checked, mut weakened) = (0, Vec::new());
    for definition in derrno_codes::definitions() {
        let domain = Domain::new(definition.number);
        // dqlite's adapter also applies the rules of raft and SQLite.
        let related = derrno_codes::definitions()
            .iter()
            .filter(|other| other.system == definition.system);
        let mut attacks = phrases.clone();
        for (wording, _) in related.flat_map(Definition::wordings) {
            // Each tail of a wording can complete a message that begins in the same way.
            let tails = wording.match_indices('}').map(|(at, _)| &wording[at + 1..]);
            attacks.extend(
                tails
                    .chain([wording])
                    .map(|text| fill(text, usize::MAX, "")),
            );
        }
        for (native, template) in templates(definition) {
            let before = classify(domain, native, &fill(template, usize::MAX, ""));
            for position in 0..template.matches('{').count() {
                for attack in &attacks {
                    let message = fill(template, position, attack);
                    let after = classify(domain, native, &message);
                    if after != before && is_weaker(after.verdict(), before.verdict()) {
                        weakened.push(format!("`{message}`: {before} becomes {after}"));
                    }
                    checked += 1;
                }
            }
        }
    }
    assert!(checked > 80_000, "only {checked} messages were checked");
    assert!(weakened.is_empty(), "{}", weakened.join("\n"));
}

#[test]
fn every_wording_selects_its_row_in_any_case_and_only_at_the_start() {
    for definition in derrno_codes::definitions() {
        let domain = Domain::new(definition.number);
        for (wording, row) in definition.wordings() {
            let bare = Status::new(
                domain,
                if definition.text_identifies_code {
                    0
                } else {
                    row.native
                },
            );
            let expected = Status::new(domain, row.native).with_context_number(row.context);
            let message = fill(wording, usize::MAX, "");
            assert_eq!(bare.with_text(&message), expected, "{wording}");
            assert_eq!(
                bare.with_text(message.to_uppercase()),
                expected,
                "{wording}"
            );
            assert_eq!(bare.with_wording(format!("~{message}")), bare, "{wording}");
            let facts = Facts::RESENT;
            assert_eq!(
                bare.with_facts(facts).with_text(&message),
                expected.with_facts(facts)
            );
        }
    }
}

#[test]
fn a_code_without_text_rules_does_not_read_the_message() {
    struct Unread;
    impl AsRef<[u8]> for Unread {
        fn as_ref(&self) -> &[u8] {
            panic!("the message was read");
        }
    }
    for status in [
        dqlite::from_failure(10506, Unread),
        dqlite::from_failure(10250, Unread),
        dqlite::from_failure(2067, Unread),
        sqlstate::from_error("23505", "ERROR", Unread),
        nats::from_client(nats::ERR.native(), 10071, Unread),
        jetstream::from_error(10059, 404, Unread),
        fluss::from_client(12, Unread),
    ] {
        assert!(!status.verdict().is_unlisted(), "{status}");
    }
}

#[test]
fn a_fatal_sqlstate_is_in_doubt_unless_it_explains_why_the_session_ended() {
    let mut settled = Vec::new();
    for row in table(Domain::SQLSTATE).rows() {
        let state = derrno::internal::packed_sqlstate::unpack(row.native()).expect("a SQLSTATE");
        let status = sqlstate::from_error(state, "FATAL", "");
        assert_eq!(status, sqlstate::from_error(state, "PANIC", ""));
        if row.context_number() == 0 && status.verdict().effect() == Effect::NOT_APPLIED {
            settled.push(String::from_utf8_lossy(&state).into_owned());
        }
    }
    settled.sort();
    // A refused login, an idle session, or a conflict on a standby, which cannot write.
    let expected = "08001 08004 0A000 25P03 28000 28P01 3D000 40001 42501 53300 57P03 57P05";
    assert_eq!(
        settled.join(" "),
        expected,
        "the Rust and C docs list these"
    );
}

#[test]
fn an_unlisted_code_is_never_a_success() {
    for domain in Domain::ALL {
        let listed = table(*domain).rows().filter(|row| row.verdict().is_ok());
        // An extended code falls back to its primary code, and a SQLSTATE to its class.
        let relatives = listed.flat_map(|row| (0..31).map(move |bit| row.native() ^ 1 << bit));
        for native in (-1100..1100).chain(relatives) {
            for context in [0, 1, 2, 3, 400] {
                let status = Status::new(*domain, native).with_context_number(context);
                let verdict = status.verdict();
                assert_eq!(verdict.kind() == Kind::OK, status.is_ok(), "{status}");
                let is_failure = matches!(
                    verdict.effect(),
                    Effect::NOT_APPLIED | Effect::MAYBE_APPLIED
                );
                assert!(!verdict.is_unlisted() || is_failure, "{status}");
            }
        }
    }
}

#[test]
fn facts_combine_in_any_order_and_survive_printing() {
    for status in rows().map(|row| row.status()).step_by(7) {
        for ((first, _), (second, _)) in Facts::ALL.iter().zip(Facts::ALL.iter().rev()) {
            let both = status.with_facts(*first).with_facts(*second);
            assert_eq!(both, status.with_facts(*second | *first));
            assert_eq!(both.code(), status.code());
            assert_eq!(both.to_string().parse(), Ok(both));
        }
    }
}

#[test]
fn a_resending_client_puts_every_failure_in_doubt_except_for_a_read() {
    let is_failure = |row: &Row| {
        matches!(
            row.verdict().effect(),
            Effect::NOT_APPLIED | Effect::MAYBE_APPLIED
        )
    };
    for status in rows().filter(is_failure).map(|row| row.status()) {
        let effect = |facts| status.with_facts(facts).verdict().effect();
        assert_eq!(effect(Facts::NOT_SENT), Effect::NOT_APPLIED, "{status}");
        assert_eq!(
            effect(Facts::RESENT | Facts::NOT_SENT),
            Effect::MAYBE_APPLIED,
            "{status}"
        );
        assert_eq!(
            effect(Facts::RESENT | Facts::READ),
            Effect::NOT_APPLIED,
            "{status}"
        );
    }
}
