//! The codes of errors that the real clients make.

use std::future::Future;
use std::io::{Read, Write};
use std::net::TcpListener;
use std::time::Duration;

use derrno::{Advice, Effect, Kind, Lost, Situation};
use derrno_clients::{AsError, code_of, may_retry};

fn said<E: AsError + ?Sized>(error: &E) -> String {
    code_of(error).to_string()
}

fn run<T>(what: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(what)
}

/// A port of loopback at which nobody listens, and which nobody can take meanwhile.
fn refusing() -> (std::net::UdpSocket, String) {
    let claim = std::net::UdpSocket::bind("127.0.0.1:0").expect("a port");
    let address = claim.local_addr().unwrap().to_string();
    (claim, address)
}

/// A server that reads something of each link and then says this.
fn answering(says: &'static [u8]) -> String {
    let server = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = server.local_addr().unwrap().to_string();
    std::thread::spawn(move || {
        for link in server.incoming() {
            let mut link = link.expect("a link");
            let _ = link.read(&mut [0; 4096]);
            let _ = link.write_all(says);
        }
    });
    address
}

#[test]
fn an_io_error_keeps_the_number_of_the_system() {
    let error = std::fs::File::open("/nowhere/at all").unwrap_err();
    assert_eq!(said(&error), "errno:2 ENOENT");
    let closed = std::io::Error::from(std::io::ErrorKind::UnexpectedEof);
    assert_eq!(said(&closed), "errno:104 ECONNRESET");
    assert!(may_retry(&closed, Situation::IDEMPOTENT) && !may_retry(&closed, Situation::PLAIN));
    let wraps = std::io::Error::other(std::io::Error::from_raw_os_error(111));
    assert_eq!(said(&wraps), "errno:111 ECONNREFUSED", "what it holds");
    let boxed: Box<dyn std::error::Error + Send + Sync> = Box::new(closed);
    assert_eq!(said(&*boxed), "errno:104 ECONNRESET");
    let own = std::io::Error::other("Rust's own");
    assert!(code_of(&own).verdict().is_unlisted() && !may_retry(&own, Situation::IDEMPOTENT));
}

#[test]
fn errors_of_rusqlite_keep_the_extended_number() {
    let folder = std::env::temp_dir().join(format!("derrno-clients-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    let open = || {
        let db = rusqlite::Connection::open(folder.join("db")).unwrap();
        db.busy_timeout(Duration::ZERO).unwrap();
        db
    };
    let (one, two) = (open(), open());
    let fails = |db: &rusqlite::Connection, sql: &str| said(&db.execute(sql, []).unwrap_err());
    one.execute_batch("PRAGMA journal_mode=WAL; CREATE TABLE t(v UNIQUE); INSERT INTO t VALUES(1)").unwrap();
    assert_eq!(fails(&one, "INSERT INTO t VALUES(1)"), "sqlite:2067 SQLITE_CONSTRAINT_UNIQUE");
    assert_eq!(fails(&one, "INSERT INTO nowhere VALUES(1)"), "sqlite:1 SQLITE_ERROR");
    one.execute_batch("BEGIN; SELECT * FROM t").unwrap();
    two.execute_batch("BEGIN IMMEDIATE; INSERT INTO t VALUES(2)").unwrap();
    assert_eq!(fails(&one, "INSERT INTO t VALUES(3)"), "sqlite:5 SQLITE_BUSY");
    two.execute_batch("COMMIT").unwrap();
    assert_eq!(fails(&one, "INSERT INTO t VALUES(3)"), "sqlite:517 SQLITE_BUSY_SNAPSHOT");
    let own = two.query_row("SELECT v FROM t WHERE v = 9", [], |row| row.get::<_, i32>(0)).unwrap_err();
    assert!(code_of(&own).verdict().is_unlisted(), "no rows is no error of SQLite's");
    std::fs::remove_dir_all(&folder).unwrap();
}

fn answer(json: &str) -> async_nats::jetstream::Error {
    serde_json::from_str(json).expect("an error as JetStream sends it")
}

#[test]
fn answers_of_jetstream_are_told_by_number_and_description() {
    let code = |json: &str| code_of(&answer(json));
    let missing = r#"{"code":404,"err_code":10059,"description":"stream not found"}"#;
    assert_eq!(code(missing).to_string(), "jetstream:10059 JSStreamNotFoundErr");
    let full = r#"{"code":503,"err_code":10077,"description":"maximum bytes exceeded"}"#;
    assert_eq!(
        (code(full).verdict().kind(), code(full).verdict().effect()),
        (Kind::QUOTA_EXCEEDED, Effect::MAYBE_APPLIED)
    );
    let store = code(r#"{"code":503,"err_code":10077,"description":"store is closed"}"#).verdict();
    assert_eq!(store.effect(), Effect::MAYBE_APPLIED);
    assert_eq!(code(r#"{"code":404,"description":"stream not found"}"#).native(), 10059, "before 2.3");
    assert!(code(r#"{"code":500,"err_code":19999,"description":"new"}"#).verdict().is_unlisted());

    // In the types that wrap it: in the kind, without a source; and as a source.
    use async_nats::jetstream::context::{
        CreateStreamError, CreateStreamErrorKind, PublishError, PublishErrorKind,
    };
    use async_nats::jetstream::context::{GetStreamError, GetStreamErrorKind};
    let get = GetStreamError::new(GetStreamErrorKind::JetStream(answer(missing)));
    assert_eq!(code_of(&get), code(missing));
    let create = CreateStreamError::new(CreateStreamErrorKind::JetStream(answer(full)));
    assert_eq!(code_of(&create), code(full));
    assert_eq!(code_of(&PublishError::with_source(PublishErrorKind::Other, answer(full))), code(full));
}

#[test]
fn errors_of_async_nats_have_the_code_of_their_kind() {
    use async_nats::client::{RequestError, RequestErrorKind};
    use async_nats::jetstream::context::{PublishError, PublishErrorKind};
    let publish = |kind| said(&PublishError::new(kind));
    assert_eq!(publish(PublishErrorKind::StreamNotFound), "nats:34 NATS_NO_RESPONDERS", "what it is made of");
    assert_eq!(publish(PublishErrorKind::WrongLastSequence), "jetstream:10071 JSStreamWrongLastSequenceErrF");
    assert_eq!(said(&RequestError::new(RequestErrorKind::MaxPayloadExceeded)), "nats:21 NATS_MAX_PAYLOAD");
    let late = PublishError::new(PublishErrorKind::TimedOut);
    assert_eq!(said(&late), "nats:26 NATS_TIMEOUT");
    assert!(!may_retry(&late, Situation::PLAIN) && may_retry(&late, Situation::DEDUP));
    assert!(code_of(&PublishError::new(PublishErrorKind::Other)).verdict().is_unlisted());
}

#[test]
fn a_server_that_is_not_there_was_sent_nothing() {
    let (_claim, address) = refusing();
    run(async {
        let by_nats = async_nats::connect(&address).await.unwrap_err();
        assert_eq!(said(&by_nats), "nats:6 NATS_NO_SERVER", "{by_nats}");
        let connector = zookeeper_client::Client::connector().with_fail_eagerly();
        let by_zookeeper = connector.connect(&address).await.err().unwrap();
        assert_eq!(said(&by_zookeeper), "zookeeper:-4 CONNECTIONLOSS", "{by_zookeeper}");
        let url = format!("http://{address}");
        let by_http = reqwest::get(&url).await.unwrap_err();
        assert_eq!(said(&by_http), "errno:111@1 ECONNREFUSED", "{by_http:?}");
        let by_grpc = tonic::transport::Endpoint::from_shared(url).unwrap().connect().await.unwrap_err();
        assert_eq!(said(&by_grpc), "errno:111 ECONNREFUSED", "{by_grpc:?}");
        let (host, port) = address.split_once(':').unwrap();
        let config = format!("host={host} port={port} user=nobody");
        let by_postgres = tokio_postgres::connect(&config, tokio_postgres::NoTls).await.err().unwrap();
        assert_eq!(
            said(&by_postgres),
            "sqlstate:08001 sqlclient_unable_to_establish_sqlconnection",
            "{by_postgres:?}"
        );
        for error in [&by_nats as &(dyn std::error::Error + 'static), &by_http, &by_grpc, &by_postgres] {
            assert!(may_retry(error, Situation::PLAIN), "{error:?}");
        }
    });
}

#[test]
fn answers_of_http_and_links_that_broke() {
    let get = |address: String| run(async { reqwest::get(format!("http://{address}")).await });
    let busy = get(answering(b"HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n\r\n"));
    assert_eq!(said(&busy.unwrap().error_for_status().unwrap_err()), "http:503 Service Unavailable");
    let closed = get(answering(b"")).unwrap_err();
    assert_eq!(said(&closed), "errno:104 ECONNRESET", "{closed:?}");
    assert!(may_retry(&closed, Situation::IDEMPOTENT) && !may_retry(&closed, Situation::PLAIN));
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", silent.local_addr().unwrap());
    let client = reqwest::Client::builder().timeout(Duration::from_millis(200)).build().unwrap();
    let late = run(async { client.get(url).send().await }).unwrap_err();
    assert_eq!(said(&late), "errno:110 ETIMEDOUT", "{late:?}");
}

/// The answer of a PostgreSQL that starts, to both clients.
#[test]
fn sqlstate_comes_with_severity_and_text() {
    const STARTS: &[u8] = b"E\0\0\0\x39SFATAL\0VFATAL\0C57P03\0Mthe database system starts up\0\0";
    let address = answering(STARTS);
    let (host, port) = address.split_once(':').unwrap();
    let config = format!("host={host} port={port} user=nobody sslmode=disable");
    let error = run(async { tokio_postgres::connect(&config, tokio_postgres::NoTls).await }).err().unwrap();
    assert_eq!(said(&error), "sqlstate:57P03 cannot_connect_now", "{error:?}");

    use sqlx_core::connection::Connection;
    let url = format!("postgres://nobody@{address}/nothing?sslmode=disable");
    let error = run(sqlx_postgres::PgConnection::connect(&url)).unwrap_err();
    assert_eq!(said(&error), "sqlstate:57P03 cannot_connect_now", "{error:?}");
    assert!(may_retry(&sqlx_core::Error::PoolTimedOut, Situation::PLAIN));
    assert!(code_of(&sqlx_core::Error::RowNotFound).verdict().is_unlisted());
}

#[test]
fn a_session_that_zookeeper_client_gave_up_is_gone() {
    use zookeeper_client::Error as E;
    for error in [E::Timeout, E::SessionMoved, E::SessionExpired] {
        assert_eq!(code_of(&error).verdict().lost(), Lost::SESSION, "{error}");
    }
    let exists = code_of(&E::NodeExists).verdict();
    assert_eq!((exists.kind(), exists.advice()), (Kind::ALREADY_EXISTS, Advice::FIX_REQUEST));
    assert_eq!(code_of(&E::UnexpectedErrorCode(-122)).native(), -122);
    assert!(code_of(&E::UnexpectedError("x".into())).verdict().is_unlisted());
}

#[test]
fn a_status_of_grpc_and_a_code_of_librdkafka() {
    assert_eq!(said(&tonic::Status::unavailable("down")), "grpc:14 UNAVAILABLE");
    assert_eq!(
        said(&tonic::Status::unavailable("failed to connect to all addresses")),
        "grpc:14 UNAVAILABLE"
    );
    use rdkafka::error::{KafkaError, RDKafkaErrorCode};
    let late = KafkaError::MessageProduction(RDKafkaErrorCode::MessageTimedOut);
    assert_eq!(said(&late), "kafka:-192 _MSG_TIMED_OUT");
    assert!(code_of(&KafkaError::Canceled).verdict().is_unlisted());
}

#[test]
fn backon_asks_in_one_line() {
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
    let end = run(async { publish.retry(backoff).when(|error| may_retry(error, Situation::DEDUP)).await });
    assert_eq!((end.unwrap_err().kind(), sent.get()), (PublishErrorKind::MaxPayloadExceeded, 3));
}

/// The enum of fluss-rs, from the file of the crate, as the whole client takes minutes to build.
#[allow(dead_code)]
mod proto {
    pub struct ErrorResponse {
        pub error_code: i32,
        pub error_message: Option<String>,
    }
}

#[allow(dead_code, clippy::wrong_self_convention)]
mod upstream {
    include!(concat!(env!("FLUSS_RS_SOURCE"), "/src/rpc/fluss_api_error.rs"));
}

#[test]
fn an_error_of_fluss_rs_keeps_its_code() {
    let response = proto::ErrorResponse { error_code: 46, error_message: None };
    let error = upstream::ApiError::from(response);
    let code = derrno::fluss::code(error.code, error.message.as_bytes());
    assert_eq!(code.to_string(), "fluss:46 AUTHENTICATE_EXCEPTION");
}

#[test]
fn no_error_is_a_success_and_a_read_timeout_is_in_doubt() {
    let socket = std::net::UdpSocket::bind("127.0.0.1:0").expect("a port");
    socket.set_read_timeout(Some(Duration::from_millis(1))).expect("a valid timeout");
    let done = rusqlite::Error::SqliteFailure(rusqlite::ffi::Error::new(rusqlite::ffi::SQLITE_DONE), None);
    for code in [
        code_of(&socket.recv(&mut [0]).unwrap_err()),
        code_of(&std::io::Error::from_raw_os_error(0)),
        code_of(&tonic::Status::ok("")),
        code_of(&zookeeper_client::Error::UnexpectedErrorCode(0)),
        code_of(&done),
    ] {
        assert_eq!(code.verdict().effect(), Effect::MAYBE_APPLIED, "{code}");
    }
    assert_eq!(code_of(&done).native(), 101);
}
