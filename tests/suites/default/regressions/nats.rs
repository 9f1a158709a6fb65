//! Regression tests for NATS and JetStream.

use derrno::wire::{Decoded, nats};
use derrno::{Advice, Domain, Effect, Facts, Kind, Operation, Status};

use super::{in_doubt, refused};

/// Decodes the body of a JetStream error response.
fn body(text: &str) -> Status {
    match nats::jetstream(text.as_bytes()) {
        Decoded::Failed(failure) => failure.status,
        other => panic!("{text}: {other:?}"),
    }
}

/// Decodes a response with this status, `err_code` and description.
fn response(http: u16, err_code: i32, description: &str) -> Status {
    body(&format!(
        r#"{{"error":{{"code":{http},"err_code":{err_code},"description":"{description}"}}}}"#
    ))
}

#[test]
fn a_failed_store_is_in_doubt_since_a_replica_may_hold_the_message() {
    // On a three-server cluster, the message turned out to have been stored after the leader
    // stepped down.
    in_doubt(
        response(
            503,
            10077,
            "Error creating msg block file: no space left on device",
        ),
        Kind::IO,
    );
    in_doubt(
        response(503, 10077, "store is closed"),
        Kind::QUOTA_EXCEEDED,
    );
    in_doubt(response(503, 10077, ""), Kind::QUOTA_EXCEEDED);
    for full in [
        "maximum messages exceeded",
        "maximum bytes exceeded",
        "maximum messages per subject exceeded",
    ] {
        in_doubt(response(503, 10077, full), Kind::QUOTA_EXCEEDED);
    }
    refused(
        response(503, 10077, "message too large").with_facts(Facts::UNREPLICATED),
        Kind::TOO_LARGE,
        Advice::FIX_REQUEST,
    );
}

#[test]
fn wrapper_code_is_refined_by_the_text_of_its_cause() {
    #[rustfmt::skip]
    let causes = [
        (500, 10012, "ack policy can not be updated", Kind::INVALID_ARGUMENT),
        (500, 10012, "can not update pull consumer to push based", Kind::INVALID_ARGUMENT),
        (400, 10005, r#"preferred server \"n1\" is already leader"#, Kind::ALREADY_EXISTS),
        (400, 10005, r#"preferred server \"n9\" not known"#, Kind::NOT_FOUND),
        (400, 10005, "no suitable peers for placement, tags not matched ['ssd']", Kind::EXHAUSTED),
        (400, 10005, "no suitable peers for placement, miscellaneous issue, tags not matched ['ssd']", Kind::EXHAUSTED),
        (500, 10041, "raft: cannot remove the last peer", Kind::FAILED_PRECONDITION),
        (500, 10049, "subjects overlap with an existing stream", Kind::ALREADY_EXISTS),
        (500, 10051, "sealed stream", Kind::READ_ONLY),
        (500, 10057, "message delete not permitted", Kind::UNSUPPORTED),
        (500, 10057, "stream store EOF", Kind::NOT_FOUND),
        (500, 10069, "change to limits violates consumers: a, b", Kind::FAILED_PRECONDITION),
        (500, 10110, "stream purge not permitted", Kind::UNSUPPORTED),
        (500, 10111, "rollup not permitted", Kind::UNSUPPORTED),
    ];
    for (http, err_code, text, kind) in causes {
        let status = response(http, err_code, text).with_facts(Facts::UNREPLICATED);
        assert_eq!(status.verdict().kind(), kind, "{text}");
        assert_eq!(status.verdict().effect(), Effect::NOT_APPLIED, "{text}");
    }
    // If the cause is unknown, the same codes are in doubt.
    for err_code in [
        10012, 10041, 10048, 10049, 10050, 10051, 10057, 10069, 10110,
    ] {
        in_doubt(response(500, err_code, "something new"), Kind::INTERNAL);
    }
}

#[test]
fn a_body_without_err_code_is_classified_by_its_status() {
    let old = body(r#"{"error":{"code":404,"description":"stream not found"}}"#);
    in_doubt(old, Kind::NOT_FOUND);
    assert!(old.verdict().is_unlisted());
}

#[test]
fn a_bare_error_object_is_an_error() {
    let bare = r#"{"code":404,"err_code":10059,"description":"stream not found"}"#;
    assert_eq!(body(bare).native(), 10059);
    assert_eq!(
        body(r#"{"code":503,"description":"JetStream not enabled"}"#).native(),
        0
    );
    assert_eq!(body(r#"{"err_code":10059}"#).native(), 10059);
    for success in [
        r#"{"stream":"S","seq":7}"#,
        r#"{"code":7,"description":"of the caller"}"#,
        r#"{"err_code":0}"#,
    ] {
        assert!(
            matches!(nats::jetstream(success.as_bytes()), Decoded::NotAnError(_)),
            "{success}"
        );
    }
}

#[test]
fn request_rejected_by_one_cluster_member_may_be_stored_by_another() {
    // The leader also receives the request that this server rejects.
    in_doubt(
        response(500, 10009, "JetStream cluster can not handle request"),
        Kind::NOT_LEADER,
    );
    in_doubt(
        body(r#"{"error":{"code":503,"description":"raft: not leader"},"stream":"S","seq":0}"#),
        Kind::NOT_LEADER,
    );
    // The Raft group has already committed the message, and another replica may have room to store
    // it.
    in_doubt(
        response(503, 10023, "insufficient resources"),
        Kind::EXHAUSTED,
    );
    in_doubt(
        response(400, 10002, "resource limits exceeded for account"),
        Kind::QUOTA_EXCEEDED,
    );
}

#[test]
fn a_former_leader_can_refuse_a_message_that_its_successor_stores() {
    // This was observed with code 10071 on a three-server cluster running version 2.15.3.
    for err_code in [10070, 10071, 10164] {
        in_doubt(
            response(400, err_code, "wrong last sequence: 7"),
            Kind::CONFLICT,
        );
        let single_replica =
            Status::new(Domain::JETSTREAM, err_code).with_facts(Facts::UNREPLICATED);
        refused(single_replica, Kind::CONFLICT, Advice::REDO);
    }
    in_doubt(response(429, 10167, "too many requests"), Kind::THROTTLED);
    for text in [
        "no replacement peer connected",
        "no suitable peers for placement",
        "no suitable peers for placement, miscellaneous issue",
        "no suitable peers for placement, peer offline",
    ] {
        in_doubt(response(400, 10005, text), Kind::UNAVAILABLE);
    }
}

#[test]
fn a_member_can_fail_after_the_assignment_was_committed() {
    in_doubt(
        response(500, 10012, "error creating store for consumer"),
        Kind::IO,
    );
    in_doubt(
        response(500, 10047, "insufficient storage resources available"),
        Kind::QUOTA_EXCEEDED,
    );
    in_doubt(response(404, 10059, "stream not found"), Kind::NOT_FOUND);
}

#[test]
fn a_connection_limit_also_closes_established_connections() {
    for text in [
        "maximum connections exceeded",
        "maximum account active connections exceeded",
    ] {
        in_doubt(derrno::codes::nats_err::from_line(text), Kind::THROTTLED);
    }
}

#[test]
fn jetstream_error_code_applies_only_to_some_statuses() {
    // "No responders" used to be classified as `backoff` or `fix_config`, depending on whether the
    // status or the JetStream code was used.
    let no_responders = derrno::codes::nats::from_client(34, 10076, "");
    assert_eq!(no_responders.to_string(), "nats:34 NATS_NO_RESPONDERS");
    assert_eq!(no_responders.verdict().advice(), Advice::BACKOFF);
    for (status, jerr, code) in [
        (0, 0, "nats:0"),
        (0, 10059, "nats:0"),
        (1, 0, "nats:1"),
        (1, 10071, "jetstream:10071"),
        (1, 10076, "jetstream:10076"), // an actual server response has this status
        (1, 19999, "jetstream:19999"),
        (13, 10014, "jetstream:10014"),
        (13, 0, "nats:13"),
        (26, 10076, "nats:26"),
        (5, 10059, "nats:5"),
        (i32::MIN, i32::MAX, "nats:-2147483648"),
    ] {
        assert_eq!(
            derrno::codes::nats::from_client(status, jerr, ""),
            code.parse::<Status>().unwrap(),
            "{status}, {jerr}"
        );
    }
}

#[test]
fn service_error_code_has_a_message() {
    let block =
        b"NATS/1.0\r\nNats-Service-Error: no such order\r\nNats-Service-Error-Code: 404\r\n\r\n";
    let Decoded::Failed(failure) = nats::headers(block) else {
        panic!("an error")
    };
    assert!(failure.status.message().is_some());
    in_doubt(failure.status, Kind::NOT_FOUND);
    assert!(
        !failure.status.verdict().may_retry(Operation::IDEMPOTENT),
        "a service's own code guarantees nothing"
    );
    assert_eq!(
        Status::new(Domain::NATS_MICRO, 499).message(),
        None,
        "499 is not a standard HTTP status"
    );
}
