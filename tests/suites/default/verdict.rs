//! Building verdicts and operations, formatting them, and converting kinds to other error types.

use std::io::ErrorKind;

use derrno::codes::zookeeper;
use derrno::{Kind, Operation, Origin, Status, Verdict};

#[test]
fn a_default_origin_applies_only_to_an_error_without_one() {
    let busy = Verdict::from_kind(Kind::BUSY);
    let from_client = busy.with_origin(Origin::CLIENT);
    assert_eq!(
        busy.with_default_origin(Origin::HOST),
        busy.with_origin(Origin::HOST)
    );
    assert_eq!(from_client.with_default_origin(Origin::HOST), from_client);
    assert_eq!(Verdict::OK.with_default_origin(Origin::HOST), Verdict::OK);
}

#[test]
fn a_kind_from_a_newer_release_behaves_like_unknown() {
    let columns = |kind: Kind| {
        (
            kind.name(),
            kind.family(),
            kind.grpc(),
            kind.to_http(),
            kind.errno(),
        )
    };
    for kind in (Kind::COUNT..=u8::MAX).map(Kind::from_number) {
        assert_eq!(columns(kind), columns(Kind::UNKNOWN), "{kind:?}");
    }
}

#[test]
fn formatted_values_contain_their_names() {
    let code = Status::from_code(zookeeper::CONNECTIONLOSS);
    let (verdict, row) = (code.verdict(), code.row().expect("a listed code"));
    for (text, name) in [
        (
            format!("{verdict}"),
            "connection_lost (advice: reconnect, effect: maybe_applied, doubt: unknown",
        ),
        (format!("{}", verdict.into_unlisted()), "unlisted"),
        (format!("{verdict:?}"), "connection_lost"),
        (format!("{:?}", verdict.kind()), "connection_lost"),
        (format!("{:?}", Operation::UNIQUE), "unique"),
        (format!("{code:?}"), "CONNECTIONLOSS"),
        (format!("[{code:<30}]"), "CONNECTIONLOSS   ]"),
        (format!("{row:?}"), "CONNECTIONLOSS"),
        (format!("{:?}", code.table_domain()), "zookeeper"),
        (format!("{:?}", row.table()), "zookeeper"),
    ] {
        assert!(text.contains(name), "`{text}` does not contain `{name}`");
    }
}

#[test]
fn a_kind_converts_to_the_closest_io_error_kind() {
    for (kind, expected) in [
        (Kind::OUT_OF_RANGE, ErrorKind::InvalidInput),
        (Kind::TOO_LARGE, ErrorKind::FileTooLarge),
        (Kind::UNSUPPORTED, ErrorKind::Unsupported),
        (Kind::UNAUTHENTICATED, ErrorKind::PermissionDenied),
        (Kind::ALREADY_EXISTS, ErrorKind::AlreadyExists),
        (Kind::READ_ONLY, ErrorKind::ReadOnlyFilesystem),
        (Kind::BUSY, ErrorKind::ResourceBusy),
        (Kind::SESSION_EXPIRED, ErrorKind::NotConnected),
        (Kind::CONNECTION_LOST, ErrorKind::ConnectionReset),
        (Kind::NO_QUORUM, ErrorKind::HostUnreachable),
        (Kind::TIMEOUT, ErrorKind::TimedOut),
        (Kind::QUOTA_EXCEEDED, ErrorKind::QuotaExceeded),
        (Kind::PROTOCOL, ErrorKind::InvalidData),
    ] {
        assert_eq!(ErrorKind::from(kind), expected, "{kind}");
    }
}

#[test]
fn an_unlisted_code_gets_the_kind_of_its_status_but_is_never_retried() {
    for (number, kind) in [
        (400, Kind::INVALID_ARGUMENT),
        (401, Kind::UNAUTHENTICATED),
        (403, Kind::PERMISSION_DENIED),
        (408, Kind::TIMEOUT),
        (412, Kind::FAILED_PRECONDITION),
        (413, Kind::TOO_LARGE),
        (501, Kind::UNSUPPORTED),
        (599, Kind::INTERNAL),
    ] {
        let verdict = derrno::internal::http_fallback(number);
        assert_eq!(
            (verdict.kind(), verdict.may_retry(Operation::IDEMPOTENT)),
            (kind, false),
            "{number}"
        );
    }
}
