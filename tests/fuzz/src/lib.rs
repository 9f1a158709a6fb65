//! Invariants that hold for any input. The fuzz targets and the property tests share this file.

use derrno::log::{MAX_FRAME, Record, dump, find_text};
use derrno::wire::{Decoded, dqlite, fauna, fluss, http, json, mqtt, nats, zookeeper};
use derrno::{Domain, Status};

/// Checks that all offsets and slices are within the input, and that a failure never has a success
/// verdict.
pub fn check_invariants(bytes: &[u8], decoded: Decoded<'_>) {
    match decoded {
        Decoded::NotAnError(length) => assert!(length <= bytes.len(), "{bytes:?}"),
        Decoded::Incomplete(missing) => assert!(missing > 0, "{bytes:?}"),
        Decoded::Malformed(at) => assert!(at <= bytes.len(), "{bytes:?}: {at}"),
        Decoded::Failed(failure) => {
            assert!(
                failure.length <= bytes.len() && !failure.status.verdict().is_ok(),
                "{bytes:?}"
            );
            for slice in [failure.message, failure.detail] {
                let all = bytes.as_ptr_range();
                let part = slice.as_ptr_range();
                assert!(
                    slice.is_empty() || all.start <= part.start && part.end <= all.end,
                    "a slice is outside the input"
                );
            }
            let _ = json::member(failure.detail, "code");
            zookeeper::results(failure.detail, true)
                .take(1000)
                .for_each(drop);
        }
    }
}

/// Runs the Fluss decoders.
pub fn fluss(bytes: &[u8]) {
    check_invariants(bytes, fluss::frame(bytes));
    for code_field in [
        fluss::CodeField::First,
        fluss::CodeField::Second,
        fluss::CodeField::Third,
    ] {
        check_invariants(bytes, fluss::item(bytes, code_field));
    }
}

/// Runs the dqlite decoder.
pub fn dqlite(bytes: &[u8]) {
    check_invariants(bytes, dqlite::message(bytes));
}

/// Runs the ZooKeeper decoders.
pub fn zookeeper(bytes: &[u8]) {
    for decode in [
        zookeeper::reply,
        zookeeper::connect,
        zookeeper::multi,
        zookeeper::multi_read,
    ] {
        check_invariants(bytes, decode(bytes));
    }
    zookeeper::results(bytes, false).take(1000).for_each(drop);
}

/// Runs the NATS decoders.
pub fn nats(bytes: &[u8]) {
    for decode in [nats::line, nats::headers, nats::jetstream] {
        check_invariants(bytes, decode(bytes));
    }
}

/// Runs the Fauna decoders.
pub fn fauna(bytes: &[u8]) {
    for status in [0, 200, 400, 403, 440, 503, 999] {
        check_invariants(bytes, fauna::response(status, bytes));
    }
    check_invariants(bytes, fauna::event(bytes));
}

/// Runs the HTTP and MQTT decoders.
pub fn web(bytes: &[u8]) {
    check_invariants(bytes, http::response(bytes));
    for version in [3, 4, 5, 6] {
        check_invariants(bytes, mqtt::packet(bytes, version));
    }
}

/// Checks that a parsed code round-trips through formatting and parsing.
pub fn text(bytes: &[u8]) {
    for domain in Domain::ALL {
        for native in [-2, 0, 1] {
            let _ = Status::new(*domain, native).with_text(bytes);
        }
    }
    let Ok(text) = std::str::from_utf8(bytes) else {
        return;
    };
    let Ok(code) = text.parse::<Status>() else {
        return;
    };
    let printed = code.to_string();
    assert_eq!(
        printed.parse(),
        Ok(code),
        "{text:?} is printed as {printed:?}"
    );
    let mut buffer = [0; 300];
    let length = code.write(&mut buffer);
    assert_eq!(&buffer[..length], printed.as_bytes());
}

/// Checks that reading frames and RAM dumps never panics, and that each record round-trips through
/// encoding and decoding.
pub fn log(bytes: &[u8]) {
    let round_trip = |record: &Record| Record::from_frame(record.encode_frame(&mut [0; MAX_FRAME]));
    for record in bytes.split(|byte| *byte == 0).flat_map(Record::from_frame) {
        assert_eq!(round_trip(&record), Ok(record));
    }
    let text = [b"[derrno:", bytes].concat();
    if let Some((range, _)) = find_text(&text) {
        assert!(!text[range].is_empty());
    }
    // The fuzzer would take a long time to find the magic numbers, so prepend them.
    let start = [0x6e72_7201u32, 0x9a4c_3101, 3, 3, 3]
        .map(u32::to_le_bytes)
        .concat();
    for dump in dump::find(&[&start, bytes].concat()) {
        assert!(
            dump.records.iter().all(|record| round_trip(record).is_ok()),
            "{dump:?}"
        );
    }
}
