//! Regression tests for embedded network stacks and modems. Each system's reviews.toml cites the
//! upstream code paths.

use derrno::{Advice, Kind};

use super::{in_doubt, refused};

#[test]
fn an_error_that_can_follow_a_sent_request_is_in_doubt() {
    for (code, kind) in [
        ("lwip:ERR_CONN", Kind::CLOSED),
        ("lwip:ERR_BUF", Kind::EXHAUSTED),
        ("mbedtls:MBEDTLS_ERR_NET_INVALID_CONTEXT", Kind::CLOSED),
        ("esp:ESP_ERR_NO_MEM", Kind::EXHAUSTED),
        ("wifi:WIFI_REASON_ASSOC_TOOMANY", Kind::QUOTA_EXCEEDED),
        ("modem:27@1", Kind::UNAVAILABLE),
    ] {
        in_doubt(code.parse().unwrap(), kind);
    }
}

#[test]
fn a_context_rules_out_the_sent_request() {
    for (code, context, kind) in [
        ("lwip:ERR_RTE", 2, Kind::UNAVAILABLE),
        ("lwip:ERR_MEM", 3, Kind::THROTTLED),
        ("mbedtls:MBEDTLS_ERR_X509_ALLOC_FAILED", 1, Kind::EXHAUSTED),
        ("esp:ESP_ERR_HTTP_CONNECT", 2, Kind::UNAVAILABLE),
    ] {
        in_doubt(code.parse().unwrap(), kind);
        refused(
            format!("{code}@{context}").parse().unwrap(),
            kind,
            Advice::BACKOFF,
        );
    }
}
