//! Regression tests for Fluss.

use derrno::codes::fluss;
use derrno::{Advice, Domain, Kind, Operation, Status};

use super::{in_doubt, refused};

#[test]
fn client_error_is_identified_by_its_text() {
    refused(
        fluss::from_client(-2, b"Fluss writer closed: Memory limiter is closed."),
        Kind::CLOSED,
        Advice::RECONNECT,
    );
    refused(
        fluss::from_client(-2, b"Fluss buffer exhausted: 64 of 64 bytes in use."),
        Kind::EXHAUSTED,
        Advice::BACKOFF,
    );
    let bad = fluss::from_client(-2, b"Fluss hitting row convert error no such column.");
    refused(bad, Kind::INVALID_ARGUMENT, Advice::FIX_REQUEST);
    in_doubt(
        fluss::from_client(-2, b"Fluss hitting unexpected rpc error oops: Io"),
        Kind::CONNECTION_LOST,
    );
    let offset = fluss::from_client(
        -2,
        b"Fluss hitting unexpected error The fetching offset 7 is out of range: m: None",
    );
    assert_eq!(offset.verdict(), fluss::classify(19));
    in_doubt(
        fluss::from_client(-2, b"Fluss hitting unexpected error what: None"),
        Kind::UNKNOWN,
    );
    // The client's texts do not affect a server error code.
    assert_eq!(
        fluss::from_client(44, b"Fluss writer closed: x."),
        Status::new(Domain::FLUSS, 44)
    );
    assert!(fluss::from_client(0, b"").verdict().is_ok());
    assert_eq!(
        fluss::from_client(9999, b"new"),
        Status::new(Domain::FLUSS, 9999)
    );
}

#[test]
fn only_the_message_shows_that_a_cluster_is_starting() {
    let not_ready =
        "java.lang.IllegalStateException: CoordinatorEventProcessor is not initialized yet.\n\tat";
    in_doubt(fluss::from_client(-1, not_ready), Kind::UNAVAILABLE);
    let too_few = "Replication factor: 3 larger than available tablet servers: 0.";
    let bootstrap = |reason| {
        let prefix = "Fluss hitting illegal argument error Unable to initialize cluster";
        format!("{prefix} from bootstrap servers 'a:1': {reason}.")
    };
    for (code, starting, permanent) in [
        (-1, not_ready, "java.lang.IllegalStateException: a bug"),
        (
            4,
            "Database fluss does not exist.",
            "Database shop does not exist.",
        ),
        (
            4,
            "Database 'fluss' does not exist.",
            "Database 'shop' does not exist.",
        ),
        (
            -2,
            &bootstrap("failed to lookup address information: Try again"),
            &bootstrap("invalid port value"),
        ),
        (7, "Table not found: a.b", "Table a.b does not exist."),
        (
            15,
            "Table info not found for a.b",
            "Table name a b is invalid",
        ),
        (17, too_few, "Replication factor must be larger than 0."),
    ] {
        let is_retried = |text| {
            fluss::from_client(code, text)
                .verdict()
                .may_retry(Operation::IDEMPOTENT)
        };
        assert!(is_retried(starting) && !is_retried(permanent), "{starting}");
    }
}

#[test]
fn the_wire_decoder_reads_the_message_too() {
    use derrno::wire::{Decoded, fluss::CodeField, fluss::frame, fluss::item};
    let body = b"\x08\x04\x12\x1eDatabase fluss does not exist.";
    let framed = [&b"\0\0\0\x27\x01\0\0\0\x05"[..], body].concat();
    for decoded in [frame(&framed), item(body, CodeField::First)] {
        let Decoded::Failed(failure) = decoded else {
            panic!("{decoded:?}")
        };
        refused(failure.status, Kind::NOT_FOUND, Advice::BACKOFF);
    }
}

/// The coordinator's ZooKeeper client resends a create, whatever the Fluss client does.
#[test]
fn a_create_that_was_sent_once_can_report_its_own_node() {
    for code in [
        fluss::DATABASE_ALREADY_EXIST,
        fluss::PARTITION_ALREADY_EXISTS,
    ] {
        let status = fluss::from_client(code.native(), "");
        in_doubt(
            status.with_facts(derrno::Facts::SENT_ONCE),
            Kind::ALREADY_EXISTS,
        );
    }
}
