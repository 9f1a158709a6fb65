//! Regression tests for Fluss.

use derrno::codes::fluss;
use derrno::{Advice, Domain, Kind, Status};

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
    // The text does not affect a server error code.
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
