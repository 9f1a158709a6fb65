//! Regression tests for sockets and general-purpose protocols.

use derrno::{Advice, Facts, Kind, Status};

use super::{in_doubt, refused};

fn code(text: &str) -> Status {
    text.parse()
        .unwrap_or_else(|error| panic!("{text}: {error}"))
}

#[test]
fn error_from_a_call_after_a_send_is_in_doubt() {
    in_doubt(code("errno:ENOTCONN"), Kind::CLOSED);
    in_doubt(code("errno:ENOMEM"), Kind::EXHAUSTED);
    in_doubt(code("errno:ENOBUFS"), Kind::EXHAUSTED);
    in_doubt(code("errno:EINTR"), Kind::CANCELLED);
    in_doubt(code("errno:ECONNREFUSED"), Kind::UNAVAILABLE);
    refused(
        code("errno:ENOTCONN@1+not_sent"),
        Kind::CLOSED,
        Advice::RECONNECT,
    );
}

#[test]
fn a_refusal_that_can_follow_a_hidden_resend_needs_a_fact() {
    for (text, kind) in [
        ("curl:6", Kind::UNAVAILABLE),
        ("curl:7", Kind::UNAVAILABLE),
        ("coap:429", Kind::THROTTLED),
        ("coap:503", Kind::UNAVAILABLE),
    ] {
        in_doubt(code(text), kind);
        refused(code(text).with(Facts::SENT_ONCE), kind, Advice::BACKOFF);
    }
}

#[test]
fn libmosquitto_can_run_out_of_memory_after_it_queued_the_message() {
    in_doubt(code("mosquitto:MOSQ_ERR_NOMEM"), Kind::EXHAUSTED);
}
