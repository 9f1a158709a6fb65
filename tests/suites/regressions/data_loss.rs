//! Answers that led to duplicate writes or hid lost data. The rows and notices give the reasons.

use derrno::{Code, Effect, Severity, Situation};

#[test]
fn errors_that_can_follow_a_stored_write_do_not_permit_a_retry() {
    let decoded = [
        derrno::sqlstate::failure("57014", "ERROR", "canceling statement due to statement timeout"),
        derrno::sqlstate::failure("57014", "ERROR", "canceling statement due to user request"),
        derrno::kafka::code(19, 0),
        derrno::kafka::code(-192, 0),
        derrno::kafka::code(-195, 0),
        derrno::kafka::code(-152, 0),
    ];
    let named = [
        "fluss:29",
        "fluss_java:NotEnoughReplicasException",
        "fauna:too many requests@429",
        "fauna_driver:RetryableFaunaException",
        "fauna:contended_transaction",
        "fauna:contended_transaction@409",
        "fauna_driver:ContendedTransactionError",
    ];
    let is_unsafe = |code: &Code| {
        let verdict = code.verdict();
        verdict.effect() != Effect::MAYBE_APPLIED
            || verdict.may_retry(Situation::PLAIN)
            || verdict.may_redo(Situation::PLAIN)
    };
    let all = decoded.into_iter().chain(named.map(|code| code.parse().unwrap()));
    let wrong: Vec<String> = all.filter(is_unsafe).map(|code| code.to_string()).collect();
    assert!(wrong.is_empty(), "these must be in doubt: {wrong:#?}");
}

#[test]
fn a_refusal_that_can_follow_a_hidden_retry_is_definite_only_after_a_single_attempt() {
    use derrno::{fluss, kafka};
    let fluss =
        [9, 14, 29, 44, 70, 72].map(|native| (Code::new(fluss::DOMAIN, native), fluss::SINGLE_ATTEMPT));
    let kafka = [2, 14, 19].map(|native| (Code::new(kafka::DOMAIN, native), kafka::SINGLE_ATTEMPT));
    for (code, single_attempt) in fluss.into_iter().chain(kafka) {
        assert_eq!(code.verdict().effect(), Effect::MAYBE_APPLIED, "{code}");
        assert!(code.in_context(single_attempt).verdict().may_retry(Situation::PLAIN), "{code}");
    }
    // These can follow the append of the only attempt.
    let after_append = [
        Code::new(fluss::DOMAIN, 12).in_context(fluss::SINGLE_ATTEMPT),
        Code::new(kafka::DOMAIN, 6).in_context(kafka::SINGLE_ATTEMPT),
    ];
    for code in after_append {
        assert_eq!(code.verdict().effect(), Effect::MAYBE_APPLIED, "{code}");
    }
}

/// With a truncated block file, nats-server 2.10.27 lost 400 of 1,000 acknowledged messages and logged only the
/// first two of these lines.
#[test]
fn nats_store_recovery_warnings_are_not_harmless() {
    let lines = [
        "Filestore [S] Stream state outdated, last block has additional entries, will rebuild",
        "Filestore [S] Recovering stream state from index errored: prior state file",
        "Filestore [S] Stream state checksum did not match",
        "Filestore [S] Stream state encountered internal inconsistency on recover",
        "RAFT [1cUzlF31 - S-R3F-yUHsbLVr] Corrupt WAL, will truncate",
        "RAFT [1cUzlF31 - S-R3F-yUHsbLVr] Snapshot corrupt, checksums did not match",
        "Detected bad stream state, resetting '$G > S'",
    ];
    let is_harmless = |text: &&str| {
        let line = format!("[2412] 2026/12/25 21:40:08.293115 [WRN] {text}");
        let found = derrno_text::recognise(line.as_bytes());
        found.first().expect(text).meaning.verdict().severity() == Severity::INFO
    };
    let harmless: Vec<&str> = lines.into_iter().filter(is_harmless).collect();
    assert!(harmless.is_empty(), "these can report lost messages: {harmless:#?}");
}
