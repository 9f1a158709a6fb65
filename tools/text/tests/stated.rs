//! Tests events in which derrno itself states the doubt. The suites of each language check that its
//! printers still use these words.

use derrno::{Domain, Doubt, Effect, Facts, Status};
use derrno_text::report::{Log, Options};
use derrno_text::{Recognizer, Scanner};

const OUTCOME: &str = "in doubt after 2 attempts (the timeout expired)";

fn error_codes() -> impl Iterator<Item = Status> {
    let tables = Domain::ALL.iter().filter_map(|domain| domain.table());
    let codes = tables.flat_map(|table| table.rows().map(|row| row.status()));
    codes.filter(|code| !code.verdict().is_ok())
}

/// Returns the doubt of each event in a log.
fn doubts(scanner: &Scanner, log: &str) -> Vec<Doubt> {
    let mut doubts = Vec::new();
    scanner.scan(log.as_bytes(), |_, found| {
        doubts.push(found[0].verdict().doubt())
    });
    doubts
}

#[test]
fn every_code_is_kept_and_explained_as_in_doubt() {
    for code in error_codes().flat_map(|code| [code, code.with_facts(Facts::NOT_SENT)]) {
        let line = format!("mbedtls_ssl_handshake: {OUTCOME}: {code}");
        let found = Recognizer::shared().recognize(line.as_bytes());
        let failed = Recognizer::shared().recognize(line.replace("in doubt", "failed").as_bytes());
        assert_eq!(found[0].code(), failed[0].code());
        for finding in &found {
            assert_eq!(finding.verdict().doubt(), Doubt::UNKNOWN, "{line}");
        }
        let write = found[0].answer(&found[1..], &line).write;
        assert!(write.contains("may have been applied"), "{line}: {write}");
    }
}

#[test]
fn a_statement_needs_no_code() {
    let scanner = Scanner::new();
    for text in [
        OUTCOME,
        "upstream: connection refused (in doubt; derrno does not recognize the error)",
        r#"{"log":"{\"effect\":\"maybe_applied\"}\n"}"#,
        "{'derrno.effect': 'maybe_applied'}",
        "level=ERROR effect=MAYBE_APPLIED",
        "nats:34+not_sent NATS_NO_RESPONDERS in doubt: true",
    ] {
        assert_eq!(doubts(&scanner, text), [Doubt::UNKNOWN], "{text}");
    }
}

#[test]
fn a_harmless_message_does_not_hide_a_statement() {
    let harmless = "Unable to read additional data from client, it probably closed the socket";
    let severity = |text: &str| {
        let found = Recognizer::shared().recognize(text.as_bytes());
        found[0].verdict().severity()
    };
    assert_ne!(
        severity(&format!("{OUTCOME}: {harmless}")),
        severity(harmless)
    );
}

#[test]
fn other_words_add_no_doubt() {
    let scanner = Scanner::new();
    for text in [
        "failed after 3 attempts (the timeout expired)",
        "in doubt: false",
        "done: 7, in doubt: 0",
        "the link is slow; when in doubt: reboot",
        "leaving unacknowledged messages in doubt; update the broker's ACL",
        "the vote is in doubt after the recount",
        "derrno scan --only maybe_applied",
        r#"{"maybe_applied": 0, "effect": "not_applied"}"#,
        r#"if status.effect == "maybe_applied":"#,
        r#"user_agent="in doubt after 2 attempts""#,
    ] {
        let line = format!("nats:34+not_sent NATS_NO_RESPONDERS {text}");
        assert_eq!(doubts(&scanner, &line), [Doubt::NONE], "{text}");
    }
    for message in error_codes().filter_map(|code| code.message()) {
        let found = Recognizer::shared().recognize(message.as_bytes());
        let mut titles = found.iter().map(|one| one.meaning.to_string());
        assert!(titles.all(|title| title != "\"in doubt\""), "{message}");
    }
}

#[test]
fn a_report_separates_a_doubt_from_a_failure_with_the_same_code() {
    let (scanner, code) = (Scanner::new(), "errno:32+not_sent EPIPE");
    let mut log = Log::new(&scanner, Options::default());
    log.begin("app.log");
    log.push(format!("failed after 2 attempts: {code}\n{OUTCOME}: {code}\n").as_bytes());
    log.end();
    let rows = log.summary().rows(0);
    let rows = rows
        .iter()
        .map(|row| (&*row.title, row.seen.unwrap().verdict.effect()));
    assert_eq!(
        Vec::from_iter(rows),
        [
            ("errno:32 EPIPE", Effect::MAYBE_APPLIED),
            (code, Effect::NOT_APPLIED)
        ]
    );
}
