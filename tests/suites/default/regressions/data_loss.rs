//! Regression tests for verdicts that led to duplicate writes or hid data loss. The reasons are
//! documented with the affected rows and notices.

use derrno::{Effect, Facts, Operation, Severity, Status};

#[test]
fn errors_that_can_follow_a_stored_write_do_not_permit_a_retry() {
    let decoded = [
        derrno::codes::sqlstate::from_error(
            "57014",
            "ERROR",
            "canceling statement due to statement timeout",
        ),
        derrno::codes::sqlstate::from_error(
            "57014",
            "ERROR",
            "canceling statement due to user request",
        ),
        derrno::codes::kafka::from_delivery(19, 0),
        derrno::codes::kafka::from_delivery(-192, 0),
        derrno::codes::kafka::from_delivery(-195, 0),
        derrno::codes::kafka::from_delivery(-152, 0),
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
    let is_unsafe = |code: &Status| {
        let verdict = code.verdict();
        verdict.effect() != Effect::MAYBE_APPLIED
            || verdict.may_retry(Operation::SINGLE_WRITE.transaction().new_session())
    };
    let all = decoded
        .into_iter()
        .chain(named.map(|code| code.parse().unwrap()));
    let wrong: Vec<String> = all.filter(is_unsafe).map(|code| code.to_string()).collect();
    assert!(wrong.is_empty(), "these must be in doubt: {wrong:#?}");
}

#[test]
fn a_refusal_that_can_follow_a_hidden_retry_is_definite_only_after_a_single_attempt() {
    use derrno::codes::{fluss, kafka};
    let fluss = [9, 14, 29, 44, 70, 72].map(|native| Status::new(fluss::DOMAIN, native));
    let kafka = [2, 14, 19].map(|native| Status::new(kafka::DOMAIN, native));
    for code in fluss.into_iter().chain(kafka) {
        assert_eq!(code.verdict().effect(), Effect::MAYBE_APPLIED, "{code}");
        assert!(
            code.with_facts(Facts::SENT_ONCE)
                .verdict()
                .may_retry(Operation::SINGLE_WRITE),
            "{code}"
        );
    }
    // The server can return these codes after appending the record, even if the client made only
    // one attempt.
    let after_append = [
        Status::new(fluss::DOMAIN, 12).with_facts(Facts::SENT_ONCE),
        Status::new(kafka::DOMAIN, 6).with_facts(Facts::SENT_ONCE),
    ];
    for code in after_append {
        assert_eq!(code.verdict().effect(), Effect::MAYBE_APPLIED, "{code}");
    }
}

/// With a truncated block file, nats-server 2.10.27 lost 400 of 1,000 acknowledged messages and
/// logged only the first two of these lines.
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
        "RAFT [1cUzlF31 - S-R3F-yUHsbLVr] Resetting WAL state",
        "RAFT [1cUzlF31 - S-R3F-yUHsbLVr] Wrong index, ae is &{}, index stored was 7, n.pindex is 9, will reset",
        "Consumer '$G > S > C' error on store update from snapshot entry: bad ack floor",
    ];
    for text in lines {
        assert!(
            !is_harmless(&format!("[2412] 2026/12/25 21:40:08.293115 [WRN] {text}")),
            "{text}"
        );
    }
}

#[test]
fn lines_that_can_accompany_lost_data_or_lost_security_are_not_harmless() {
    for line in [
        "WARN Non-monotonic update of high watermark from 90 to 40 for bucket TableBucket{tableId=1, bucket=0}",
        "INFO currentEpoch not found! Creating with a reasonable default of 0.",
    ] {
        assert!(!is_harmless(line), "{line}");
    }
}

/// A gap in the zxid sequence must not be mistaken for the first proposal after an election, which
/// reports `expected 0x1`.
#[test]
fn a_zxid_gap_is_not_harmless() {
    assert!(is_harmless("WARN Got zxid 0x100000009 expected 0x1"));
    let found = derrno_text::recognize(b"WARN Got zxid 0x100000009 expected 0x100000005");
    assert!(
        found
            .iter()
            .all(|finding| finding.meaning.verdict().severity() != Severity::INFO)
    );
}

fn is_harmless(line: &str) -> bool {
    let found = derrno_text::recognize(line.as_bytes());
    found.first().expect(line).meaning.verdict().severity() == Severity::INFO
}
