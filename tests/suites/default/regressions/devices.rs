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
fn a_fact_rules_out_the_sent_request() {
    for (code, fact, kind) in [
        ("lwip:ERR_RTE", "not_sent", Kind::UNAVAILABLE),
        ("lwip:ERR_MEM", "not_sent", Kind::THROTTLED),
        (
            "mbedtls:MBEDTLS_ERR_X509_ALLOC_FAILED",
            "not_sent",
            Kind::EXHAUSTED,
        ),
        ("esp:ESP_ERR_HTTP_CONNECT", "sent_once", Kind::UNAVAILABLE),
    ] {
        in_doubt(code.parse().unwrap(), kind);
        refused(
            format!("{code}+{fact}").parse().unwrap(),
            kind,
            Advice::BACKOFF,
        );
    }
}
