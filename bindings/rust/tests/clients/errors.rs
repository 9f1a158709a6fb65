//! Checks the codes assigned to errors from real clients.

use std::future::Future;
use std::time::Duration;

use derrno::{Advice, Effect, Kind, Lost, Operation};
use derrno_clients::{ClientError, from_error, may_retry};

fn displayed<E: ClientError>(error: &E) -> String {
    from_error(error).to_string()
}

fn run<T>(what: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .unwrap()
        .block_on(what)
}

/// Returns a loopback address with no listener, and a socket that reserves the port.
fn closed_port() -> (tokio::net::TcpSocket, String) {
    let claim = tokio::net::TcpSocket::new_v4().unwrap();
    claim.bind(([127, 0, 0, 1], 0).into()).expect("a port");
    let address = claim.local_addr().unwrap().to_string();
    (claim, address)
}

#[test]
fn io_error_keeps_its_os_number() {
    let error = std::fs::File::open("/nowhere/at all").unwrap_err();
    assert_eq!(from_error(&error).code(), derrno::codes::errno::ENOENT);
    let closed = std::io::Error::from(std::io::ErrorKind::UnexpectedEof);
    assert_eq!(from_error(&closed), derrno::no_response());
}

fn api_error(json: &str) -> async_nats::jetstream::Error {
    serde_json::from_str(json).expect("an error as JetStream sends it")
}

#[test]
fn jetstream_error_is_identified_by_number_and_description() {
    let code = |json: &str| from_error(&api_error(json));
    let missing = r#"{"code":404,"err_code":10059,"description":"stream not found"}"#;
    assert_eq!(
        code(missing).to_string(),
        "jetstream:10059@404 JSStreamNotFoundErr"
    );
    let full = r#"{"code":503,"err_code":10077,"description":"maximum bytes exceeded"}"#;
    assert_eq!(
        (code(full).verdict().kind(), code(full).verdict().effect()),
        (Kind::QUOTA_EXCEEDED, Effect::MAYBE_APPLIED)
    );
    let store = code(r#"{"code":503,"err_code":10077,"description":"store is closed"}"#).verdict();
    assert_eq!(store.effect(), Effect::MAYBE_APPLIED);
    let forged = std::io::Error::other("bad key: x (code 400, error code 10058)");
    assert!(
        from_error(&forged).verdict().is_unlisted(),
        "only the type identifies an error"
    );
    assert!(
        code(r#"{"code":500,"err_code":19999,"description":"new"}"#)
            .verdict()
            .is_unlisted()
    );
}

#[test]
fn refused_connection_maps_to_a_connect_error() {
    let (_claim, address) = closed_port();
    run(async {
        let by_nats = async_nats::connect(&address).await.unwrap_err();
        assert_eq!(displayed(&by_nats), "nats:6 NATS_NO_SERVER", "{by_nats}");
        let connector = zookeeper_client::Client::connector().with_fail_eagerly();
        let by_zookeeper = connector.connect(&address).await.err().unwrap();
        assert_eq!(
            displayed(&by_zookeeper),
            "zookeeper:-4 CONNECTIONLOSS",
            "{by_zookeeper}"
        );
        assert!(may_retry(&by_nats, Operation::SINGLE_WRITE.new_session()));
    });
}

#[test]
fn session_abandoned_by_zookeeper_client_is_lost() {
    use zookeeper_client::Error as E;
    for error in [E::Timeout, E::SessionMoved, E::SessionExpired] {
        assert_eq!(
            from_error(&error).verdict().lost(),
            Lost::SESSION,
            "{error}"
        );
    }
    let exists = from_error(&E::NodeExists).verdict();
    assert_eq!(
        (exists.kind(), exists.advice()),
        (Kind::ALREADY_EXISTS, Advice::FIX_REQUEST)
    );
    assert_eq!(from_error(&E::UnexpectedErrorCode(-122)).native(), -122);
    let unexpected = from_error(&E::UnexpectedError("x".into()));
    assert_eq!(unexpected.verdict().effect(), Effect::MAYBE_APPLIED);
}

#[test]
fn may_retry_works_as_a_backon_predicate() {
    use async_nats::jetstream::context::{PublishError, PublishErrorKind};
    use backon::{ExponentialBuilder, Retryable};
    let sent = std::cell::Cell::new(0);
    let publish = || async {
        sent.set(sent.get() + 1);
        Err::<(), _>(PublishError::new(match sent.get() {
            1 | 2 => PublishErrorKind::TimedOut,
            _ => PublishErrorKind::MaxPayloadExceeded,
        }))
    };
    let backoff = ExponentialBuilder::default().with_min_delay(Duration::from_millis(1));
    let end = run(async {
        publish
            .retry(backoff)
            .when(|error| may_retry(error, Operation::UNIQUE))
            .await
    });
    assert_eq!(
        (end.unwrap_err().kind(), sent.get()),
        (PublishErrorKind::MaxPayloadExceeded, 3)
    );
}

/// The Fluss live tests cover the errors that need a cluster.
#[test]
fn fluss_rs_error_is_classified_by_its_code_or_variant() {
    use fluss::error::{ApiError, Error};
    let unknown = Error::from(ApiError {
        code: 9999,
        message: String::new(),
    });
    assert_eq!(displayed(&unknown), "fluss:9999");
    let broken = Error::from(fluss::error::RpcError::IO(
        std::io::ErrorKind::ConnectionRefused.into(),
    ));
    assert_eq!(displayed(&broken), "fluss:1 NETWORK_EXCEPTION");
    let closed = Error::WriterClosed {
        message: "the writer is closed".into(),
    };
    assert_eq!(from_error(&closed).verdict().kind(), Kind::CLOSED);
    let full = Error::BufferExhausted {
        message: "the buffer is full".into(),
    };
    let too_large = Error::IllegalArgument {
        message: "Batch size 2 exceeds total buffer memory limit 1".into(),
    };
    crate::assert_in_doubt(&[&closed, &full, &too_large].map(from_error));
}

#[test]
fn errors_with_success_codes_and_read_timeouts_are_in_doubt() {
    let socket = std::net::UdpSocket::bind("127.0.0.1:0").expect("a port");
    socket
        .set_read_timeout(Some(Duration::from_millis(1)))
        .expect("a valid timeout");
    for code in [
        from_error(&socket.recv(&mut [0]).unwrap_err()),
        from_error(&std::io::Error::from_raw_os_error(0)),
        from_error(&anyhow::anyhow!(derrno::Status::OK)),
        from_error(&zookeeper_client::Error::UnexpectedErrorCode(0)),
    ] {
        assert_eq!(code.verdict().effect(), Effect::MAYBE_APPLIED, "{code}");
    }
}
