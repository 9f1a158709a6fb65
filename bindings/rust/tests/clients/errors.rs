//! Checks the codes assigned to errors from real clients.

use std::future::Future;
use std::io::{Read, Write};
use std::net::TcpListener;
use std::time::Duration;

use derrno::{Advice, Effect, Kind, Lost, Operation};
use derrno_clients::{ClientError, from_dyn, from_error, may_retry};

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

/// Starts a server that reads from each connection and then sends this response.
fn serve(response: &'static [u8]) -> String {
    let server = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = server.local_addr().unwrap().to_string();
    std::thread::spawn(move || {
        for connection in server.incoming() {
            let mut connection = connection.expect("a connection");
            let _ = connection.read(&mut [0; 4096]);
            let _ = connection.write_all(response);
        }
    });
    address
}

#[test]
fn io_error_keeps_its_os_number() {
    let error = std::fs::File::open("/nowhere/at all").unwrap_err();
    assert_eq!(displayed(&error), "errno:2 ENOENT");
    let closed = std::io::Error::from(std::io::ErrorKind::UnexpectedEof);
    assert_eq!(displayed(&closed), "errno:1100 NO_RESPONSE");
    assert!(may_retry(&closed, Operation::IDEMPOTENT) && !may_retry(&closed, Operation::WRITE));
    let wraps = std::io::Error::other(std::io::Error::from_raw_os_error(111));
    assert_eq!(
        displayed(&wraps),
        "errno:111 ECONNREFUSED",
        "the code comes from the wrapped error"
    );
    let boxed: Box<dyn std::error::Error + Send + Sync> = Box::new(closed);
    assert_eq!(
        from_dyn::<std::io::Error>(&*boxed).to_string(),
        "errno:1100 NO_RESPONSE"
    );
    let unknown = std::io::Error::other("not an OS error");
    assert!(
        from_error(&unknown).verdict().is_unlisted() && !may_retry(&unknown, Operation::IDEMPOTENT)
    );
}

#[test]
fn rusqlite_error_keeps_its_extended_code() {
    let directory = std::env::temp_dir().join(format!("derrno-clients-{}", std::process::id()));
    std::fs::create_dir_all(&directory).unwrap();
    let open = || {
        let db = rusqlite::Connection::open(directory.join("db")).unwrap();
        db.busy_timeout(Duration::ZERO).unwrap();
        db
    };
    let (one, two) = (open(), open());
    let fails = |db: &rusqlite::Connection, sql: &str| displayed(&db.execute(sql, []).unwrap_err());
    one.execute_batch("PRAGMA journal_mode=WAL; CREATE TABLE t(v UNIQUE); INSERT INTO t VALUES(1)")
        .unwrap();
    assert_eq!(
        fails(&one, "INSERT INTO t VALUES(1)"),
        "sqlite:2067 SQLITE_CONSTRAINT_UNIQUE"
    );
    assert_eq!(
        fails(&one, "INSERT INTO nowhere VALUES(1)"),
        "sqlite:1@4 SQLITE_ERROR"
    );
    one.execute_batch("BEGIN; SELECT * FROM t").unwrap();
    two.execute_batch("BEGIN IMMEDIATE; INSERT INTO t VALUES(2)")
        .unwrap();
    assert_eq!(
        fails(&one, "INSERT INTO t VALUES(3)"),
        "sqlite:5 SQLITE_BUSY"
    );
    two.execute_batch("COMMIT").unwrap();
    assert_eq!(
        fails(&one, "INSERT INTO t VALUES(3)"),
        "sqlite:517 SQLITE_BUSY_SNAPSHOT"
    );
    let unknown = two
        .query_row("SELECT v FROM t WHERE v = 9", [], |row| {
            row.get::<_, i32>(0)
        })
        .unwrap_err();
    assert!(
        from_error(&unknown).verdict().is_unlisted(),
        "an empty result is not a SQLite error"
    );
    std::fs::remove_dir_all(&directory).unwrap();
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
        let url = format!("http://{address}");
        let by_http = reqwest::get(&url).await.unwrap_err();
        assert_eq!(
            displayed(&by_http),
            "errno:111@1+not_sent ECONNREFUSED",
            "{by_http:?}"
        );
        let by_grpc = tonic::transport::Endpoint::from_shared(url)
            .unwrap()
            .connect()
            .await
            .unwrap_err();
        assert_eq!(
            from_dyn::<tonic::Status>(&by_grpc).to_string(),
            "errno:111@1+not_sent ECONNREFUSED",
            "{by_grpc:?}"
        );
        let (host, port) = address.split_once(':').unwrap();
        let config = format!("host={host} port={port} user=nobody");
        let by_postgres = tokio_postgres::connect(&config, tokio_postgres::NoTls)
            .await
            .err()
            .unwrap();
        assert_eq!(
            displayed(&by_postgres),
            "sqlstate:08001 sqlclient_unable_to_establish_sqlconnection",
            "{by_postgres:?}"
        );
        for error in [
            &by_nats as &(dyn std::error::Error + 'static),
            &by_http,
            &by_grpc,
            &by_postgres,
        ] {
            assert!(
                from_dyn::<tonic::Status>(error)
                    .verdict()
                    .may_retry(Operation::WRITE.new_session()),
                "{error:?}"
            );
        }
    });
}

#[test]
fn reqwest_distinguishes_statuses_resets_and_timeouts() {
    let get = |address: String| run(async { reqwest::get(format!("http://{address}")).await });
    let busy = get(serve(
        b"HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n",
    ));
    assert_eq!(
        displayed(&busy.unwrap().error_for_status().unwrap_err()),
        "http:503 Service Unavailable"
    );
    let closed = get(serve(b"")).unwrap_err();
    assert_eq!(displayed(&closed), "errno:104 ECONNRESET", "{closed:?}");
    assert!(may_retry(&closed, Operation::IDEMPOTENT) && !may_retry(&closed, Operation::WRITE));
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", silent.local_addr().unwrap());
    let client = reqwest::Client::builder()
        .timeout(Duration::from_millis(200))
        .build()
        .unwrap();
    let timed_out = run(async { client.get(url).send().await }).unwrap_err();
    assert_eq!(
        displayed(&timed_out),
        "errno:110 ETIMEDOUT",
        "{timed_out:?}"
    );
}

/// Both clients receive the response from a PostgreSQL server that is starting up.
#[test]
fn postgres_error_keeps_its_sqlstate() {
    const STARTING_UP: &[u8] =
        b"E\0\0\0\x39SFATAL\0VFATAL\0C57P03\0Mthe database system starts up\0\0";
    let address = serve(STARTING_UP);
    let (host, port) = address.split_once(':').unwrap();
    let config = format!("host={host} port={port} user=nobody sslmode=disable");
    let error = run(async { tokio_postgres::connect(&config, tokio_postgres::NoTls).await })
        .err()
        .unwrap();
    assert_eq!(
        displayed(&error),
        "sqlstate:57P03 cannot_connect_now",
        "{error:?}"
    );

    use sqlx_core::connection::Connection;
    let url = format!("postgres://nobody@{address}/nothing?sslmode=disable");
    let error = run(sqlx_postgres::PgConnection::connect(&url)).unwrap_err();
    assert_eq!(
        displayed(&error),
        "sqlstate:57P03 cannot_connect_now",
        "{error:?}"
    );
    assert!(may_retry(
        &sqlx_core::Error::PoolTimedOut,
        Operation::WRITE.new_session()
    ));
    assert!(
        from_error(&sqlx_core::Error::RowNotFound)
            .verdict()
            .is_unlisted()
    );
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
fn tonic_and_rdkafka_errors_keep_their_codes() {
    assert_eq!(
        displayed(&tonic::Status::unavailable("down")),
        "grpc:14 UNAVAILABLE"
    );
    assert_eq!(
        displayed(&tonic::Status::unavailable(
            "failed to connect to all addresses"
        )),
        "grpc:14 UNAVAILABLE"
    );
    use rdkafka::error::{KafkaError, RDKafkaErrorCode};
    let timed_out = KafkaError::MessageProduction(RDKafkaErrorCode::MessageTimedOut);
    assert_eq!(displayed(&timed_out), "kafka:-192 _MSG_TIMED_OUT");
    assert!(from_error(&KafkaError::Canceled).verdict().is_unlisted());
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
    let done =
        rusqlite::Error::SqliteFailure(rusqlite::ffi::Error::new(rusqlite::ffi::SQLITE_DONE), None);
    for code in [
        from_error(&socket.recv(&mut [0]).unwrap_err()),
        from_error(&std::io::Error::from_raw_os_error(0)),
        from_error(&tonic::Status::ok("")),
        from_error(&zookeeper_client::Error::UnexpectedErrorCode(0)),
        from_error(&done),
    ] {
        assert_eq!(code.verdict().effect(), Effect::MAYBE_APPLIED, "{code}");
    }
    assert_eq!(from_error(&done).native(), 101);
}

#[test]
fn a_wrapped_retry_error_keeps_the_doubt_of_earlier_attempts() {
    use async_nats::RequestError;
    use async_nats::RequestErrorKind::{MaxPayloadExceeded, NoResponders, TimedOut};
    for (first, effect) in [
        (TimedOut, Effect::MAYBE_APPLIED),
        (NoResponders, Effect::NOT_APPLIED),
    ] {
        let error = || {
            let mut kinds = [first, MaxPayloadExceeded].into_iter();
            derrno::retry::Retry::new(Duration::MAX, Operation::IDEMPOTENT)
                .pause(Duration::ZERO..=Duration::from_millis(1))
                .classify_with(from_error)
                .run(|_| Err::<(), _>(RequestError::new(kinds.next().unwrap())))
                .unwrap_err()
        };
        assert_eq!(error().attempts, 2);
        for status in [
            from_dyn::<RequestError>(&*anyhow::Error::new(error()).context("cannot publish")),
            from_error(&std::io::Error::other(error())),
        ] {
            assert_eq!(status.verdict().effect(), effect, "{status}");
        }
    }
}
