//! What must hold of any answer to any bytes: for the fuzzer's programs and for the property test.

use derrno::log::{MAX_FRAME, Record, dump};
use derrno::wire::{
    Decoded, dqlite, fauna, fluss, grpc, http, http2, json, mqtt, nats, quic, sqlstate, tls, zookeeper,
};
use derrno::{Code, Domain};

/// An answer is within the bytes, and a failure is no success.
pub fn sane(bytes: &[u8], decoded: Decoded<'_>) {
    match decoded {
        Decoded::NotAnError(length) => assert!(length <= bytes.len(), "{bytes:?}"),
        Decoded::Incomplete(missing) => assert!(missing > 0, "{bytes:?}"),
        Decoded::Malformed(at) => assert!(at <= bytes.len(), "{bytes:?}: {at}"),
        Decoded::Failed(failure) => {
            assert!(failure.length <= bytes.len() && !failure.code.verdict().is_ok(), "{bytes:?}");
            for slice in [failure.message, failure.detail] {
                let all = bytes.as_ptr_range();
                let part = slice.as_ptr_range();
                assert!(slice.is_empty() || all.start <= part.start && part.end <= all.end, "borrowed");
            }
            let _ = json::member(failure.detail, "code");
            zookeeper::results(failure.detail, true).take(1000).for_each(drop);
        }
    }
}

/// The decoders of Fluss.
pub fn fluss(bytes: &[u8]) {
    sane(bytes, fluss::frame(bytes));
    for numbering in [fluss::Numbering::First, fluss::Numbering::Second, fluss::Numbering::Third] {
        sane(bytes, fluss::item(bytes, numbering));
    }
}

/// The decoder of dqlite, for current and old servers.
pub fn dqlite(bytes: &[u8]) {
    sane(bytes, dqlite::message(bytes, derrno::dqlite::WIRE));
    sane(bytes, dqlite::message(bytes, derrno::dqlite::LEGACY));
}

/// The decoders of ZooKeeper.
pub fn zookeeper(bytes: &[u8]) {
    for decode in [zookeeper::reply, zookeeper::connect, zookeeper::multi, zookeeper::multi_read] {
        sane(bytes, decode(bytes));
    }
    zookeeper::results(bytes, false).take(1000).for_each(drop);
}

/// The decoders of NATS.
pub fn nats(bytes: &[u8]) {
    for decode in [nats::line, nats::headers, nats::jetstream] {
        sane(bytes, decode(bytes));
    }
}

/// The decoders of PostgreSQL.
pub fn sqlstate(bytes: &[u8]) {
    for decode in [sqlstate::message, sqlstate::commit] {
        sane(bytes, decode(bytes));
    }
    for letter in 0..=u8::MAX {
        let text = sqlstate::field(bytes, letter).unwrap_or_default();
        assert!(!text.contains(&0), "{bytes:?} {letter}");
    }
}

/// The decoders of Fauna.
pub fn fauna(bytes: &[u8]) {
    for status in [0, 200, 400, 403, 440, 503, 999] {
        sane(bytes, fauna::response(status, bytes));
    }
    sane(bytes, fauna::event(bytes));
}

/// The decoders of gRPC, HTTP in its versions, QUIC and TLS.
pub fn web(bytes: &[u8]) {
    for decode in [grpc::trailers, grpc::web, http::response, tls::record, quic::frame] {
        sane(bytes, decode(bytes));
    }
    for stream in [0, 1, 5, u32::MAX] {
        sane(bytes, http2::frame(bytes, stream));
    }
    for version in [3, 4, 5, 6] {
        sane(bytes, mqtt::packet(bytes, version));
    }
    assert!(grpc::text(bytes).count() <= bytes.len());
}

/// Codes and texts: what is parsed is printed, and parsed again, as itself.
pub fn text(bytes: &[u8]) {
    for domain in Domain::ALL {
        let table = domain.table().expect("all features are on");
        let _ = table.by_text(None, bytes);
    }
    let Ok(text) = std::str::from_utf8(bytes) else { return };
    let Ok(code) = text.parse::<Code>() else { return };
    let printed = code.to_string();
    assert_eq!(printed.parse(), Ok(code), "{text:?} is printed as {printed:?}");
    let mut buffer = [0; 300];
    let length = code.write(&mut buffer);
    assert_eq!(&buffer[..length], printed.as_bytes());
}

/// Frames and RAM dumps: nothing panics, and a record that was read survives being encoded and decoded.
pub fn log(bytes: &[u8]) {
    let round_trip = |record: &Record| Record::from_frame(record.encode_frame(&mut [0; MAX_FRAME]));
    for record in bytes.split(|byte| *byte == 0).flat_map(Record::from_frame) {
        assert_eq!(round_trip(&record), Ok(record));
    }
    // The fuzzer would take long to find the magic numbers, so they are supplied.
    let start = [0x6e72_7264u32, 0x9a4c_31e7, 3, 3, 3].map(u32::to_le_bytes).concat();
    for dump in dump::find(&[&start, bytes].concat()) {
        assert!(dump.records.iter().all(|record| round_trip(record).is_ok()), "{dump:?}");
    }
}
