//! Tests how the retry engine handles codes that mean "call again to continue".

use derrno::retry::{Step, StopReason};
use derrno::{Advice, Effect, Kind, Operation, Severity, Status, Verdict};
use derrno_codes::{Answer, Mentions};
use derrno_tests::catalog::rows;

use super::{Caller, DONE, FAILED, IN_DOUBT, failure};

/// Codes for an operation that is in progress and is resumed by making the same call again.
const CONTINUE: [&str; 17] = [
    "embedded:NalWouldBlock",
    "errno:WSA_IO_INCOMPLETE",
    "esp:ESP_ERR_HTTP_CONNECTING",
    "esp:ESP_ERR_HTTP_EAGAIN@1",
    "esp:ESP_ERR_HTTPS_OTA_IN_PROGRESS",
    "gai:EAI_INPROGRESS",
    "mbedtls:MBEDTLS_ERR_ECP_IN_PROGRESS",
    "mbedtls:MBEDTLS_ERR_SSL_ASYNC_IN_PROGRESS",
    "mbedtls:MBEDTLS_ERR_SSL_CONTINUE_PROCESSING",
    "mbedtls:MBEDTLS_ERR_SSL_CRYPTO_IN_PROGRESS",
    "mbedtls:MBEDTLS_ERR_SSL_RECEIVED_EARLY_DATA",
    "mbedtls:MBEDTLS_ERR_SSL_RECEIVED_NEW_SESSION_TICKET",
    "mbedtls:MBEDTLS_ERR_SSL_WANT_READ",
    "mbedtls:MBEDTLS_ERR_SSL_WANT_WRITE",
    "mbedtls:PSA_OPERATION_INCOMPLETE",
    "mosquitto:MOSQ_ERR_CONN_PENDING",
    "mosquitto:-1@1",
];

/// Codes for a call that had no effect, so calling again is an ordinary retry.
const NOT_STARTED: [&str; 3] = [
    "errno:EAGAIN@1",
    "curl:CURLE_AGAIN+not_sent",
    "lwip:ERR_WOULDBLOCK+not_sent",
];

/// Codes for an in-progress operation for which calling again would start a second operation or is
/// not known to resume the first one.
const WAIT_ELSEWHERE: [&str; 11] = [
    "errno:EAGAIN", // also returned when a blocking `recv` times out
    "errno:EINPROGRESS",
    "errno:EALREADY",
    "errno:EIOCBQUEUED",
    "errno:WSA_IO_PENDING",
    "esp:ESP_ERR_HTTP_EAGAIN",
    "esp:ESP_ERR_WIFI_WOULD_BLOCK",
    "kafka:_IN_PROGRESS",
    "lwip:ERR_ALREADY",
    "lwip:ERR_INPROGRESS",
    "lwip:ERR_WOULDBLOCK", // also returned by a read
];

fn codes<const N: usize>(texts: [&str; N]) -> [Status; N] {
    texts.map(|text| {
        text.parse()
            .unwrap_or_else(|error| panic!("{text}: {error}"))
    })
}

#[test]
fn the_list_is_complete() {
    let mut listed = codes(CONTINUE);
    listed.sort();
    let mut found: Vec<Status> = rows()
        .filter(|row| row.verdict().advice() == Advice::CONTINUE)
        .map(|row| row.status())
        .collect();
    found.sort();
    assert_eq!(found, listed);

    let known = [&listed[..], &codes(NOT_STARTED), &codes(WAIT_ELSEWHERE)].concat();
    for row in rows().filter(|row| row.context_number() == 0) {
        let name = row.name().to_ascii_uppercase().replace('_', "");
        let is_suspect = ["WANTREAD", "WANTWRITE", "WOULDBLOCK"]
            .iter()
            .any(|word| name.contains(word));
        assert!(
            !is_suspect
                || known
                    .iter()
                    .any(|known| known.without_facts() == row.status()),
            "decide whether {} continues",
            row.status()
        );
    }
}

#[test]
fn a_continued_operation_counts_as_one_attempt_with_the_result_of_its_last_call() {
    for code in codes(CONTINUE) {
        let verdict = code.verdict();
        assert_eq!(
            (verdict.effect(), verdict.severity()),
            (Effect::MAYBE_APPLIED, Severity::INFO),
            "{code}"
        );
        let read_back = Answer::new("", Verdict::from_kind(Kind::TIMEOUT), Mentions::Nothing).write;
        assert_ne!(
            Answer::for_code(code).write,
            read_back,
            "{code}: continuing needs no read-back"
        );
        for operation in [
            Operation::SINGLE_WRITE,
            Operation::IDEMPOTENT,
            Operation::READ,
        ] {
            let mut caller = Caller::new(60_000, operation);
            (0..500).for_each(|_| assert_eq!(caller.attempt(verdict), Step::Send, "{code}"));
            assert_eq!(caller.request.attempts(), 1, "{code}");
            assert_eq!(caller.clone().attempt(Verdict::OK), DONE, "{code}");
            let rejected = derrno::codes::mbedtls::classify(
                derrno::codes::mbedtls::ERR_X509_CERT_VERIFY_FAILED.native(),
            );
            assert_eq!(caller.attempt(rejected), FAILED, "{code}");
        }
    }
}

#[test]
fn operation_interrupted_by_the_deadline_is_in_doubt() {
    for code in codes(CONTINUE) {
        let mut caller = Caller::new(2_000, Operation::SINGLE_WRITE);
        let start = caller.now;
        while caller.wait() == Step::Send {
            caller.report(failure(code.verdict()));
        }
        assert_eq!(caller.stopped(), (IN_DOUBT, StopReason::Deadline), "{code}");
        assert!(
            (1_900..=2_000).contains(&caller.now.wrapping_sub(start)),
            "{code}"
        );
    }
}

#[test]
fn a_call_that_did_nothing_is_retried_and_never_in_doubt() {
    for code in codes(NOT_STARTED) {
        let mut caller = Caller::new(2_000, Operation::SINGLE_WRITE);
        while caller.wait() == Step::Send {
            caller.report(failure(code.verdict()));
        }
        assert_eq!(caller.stopped(), (FAILED, StopReason::Deadline), "{code}");
        assert!(caller.request.attempts() > 3, "{code}");
    }
}

#[test]
fn request_is_not_retried_if_that_could_apply_it_twice() {
    for code in codes(WAIT_ELSEWHERE) {
        assert_eq!(
            Caller::new(60_000, Operation::SINGLE_WRITE).attempt(code.verdict()),
            IN_DOUBT,
            "{code}"
        );
    }
    for code in codes(CONTINUE) {
        assert_eq!(
            Caller::new(60_000, Operation::SEVERAL_STEPS).attempt(code.verdict()),
            IN_DOUBT,
            "{code}"
        );
    }
}
