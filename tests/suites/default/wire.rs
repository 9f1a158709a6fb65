//! Tests the decoders on sample messages, on every prefix of those messages, and on corrupt and
//! random input.

use derrno::wire::{Decoded, fluss, json, nats, zookeeper};
use derrno::{Domain, Status};
use derrno_tests::random::Random;
use derrno_tests::samples::{Sample, by_system, failure, hex, wire};

// The invariants that the fuzz targets check.
#[path = "../../fuzz/src/lib.rs"]
#[allow(unreachable_pub)]
mod fuzz;

fn samples() -> Vec<Sample> {
    by_system()
        .into_iter()
        .flat_map(|(_, samples)| samples)
        .collect()
}

#[test]
fn every_sample_decodes_as_expected() {
    for sample in samples() {
        let shown = String::from_utf8_lossy(&sample.bytes).into_owned();
        match (sample.decode)(&sample.bytes) {
            Decoded::NotAnError(length) => {
                assert_eq!(sample.code, "", "{shown}");
                assert_eq!(length, sample.bytes.len(), "{shown}");
            }
            Decoded::Failed(failure) => {
                assert_eq!(
                    failure.status,
                    sample.code.parse::<Status>().expect(sample.code),
                    "{shown}"
                );
                assert_eq!(
                    String::from_utf8_lossy(failure.message),
                    sample.message,
                    "{shown}"
                );
                assert_eq!(failure.closes, sample.closes, "{shown}");
                assert_eq!(failure.length, sample.bytes.len(), "{shown}");
            }
            other => panic!("{shown}: {other:?}"),
        }
    }
}

#[test]
fn every_prefix_of_a_sample_is_incomplete() {
    for sample in samples().iter().filter(|sample| sample.framed) {
        for cut in 0..sample.bytes.len() {
            let prefix = &sample.bytes[..cut];
            let shown = String::from_utf8_lossy(prefix).into_owned();
            match (sample.decode)(prefix) {
                Decoded::Incomplete(missing) => {
                    assert!(
                        missing > 0 && missing <= sample.bytes.len() - cut,
                        "{shown}: {missing}"
                    );
                }
                // A Fauna error with an empty body is complete, because the HTTP status is enough.
                Decoded::Failed(failure)
                    if failure.status.table_domain() == Domain::FAUNA && cut == 0 => {}
                other => panic!("{shown}: {other:?}"),
            }
        }
    }
}

#[test]
fn trailing_bytes_do_not_change_the_result() {
    for sample in samples() {
        let is_self_delimiting = sample.framed
            && !matches!(
                sample.code.split(':').next(),
                Some("fauna" | "jetstream" | "")
            );
        if is_self_delimiting {
            let longer = [&sample.bytes[..], b"\xff\x00PING\r\n\r\n"].concat();
            let (a, b) = ((sample.decode)(&sample.bytes), (sample.decode)(&longer));
            assert_eq!(a, b, "{}", sample.code);
        }
    }
}

#[test]
fn mutated_samples_satisfy_the_invariants() {
    let samples = samples();
    let mut random = Random(7);
    for round in 0..400_000 {
        let sample = &samples[round % samples.len()];
        let mut bytes = sample.bytes.clone();
        for _ in 0..=random.roll(4) {
            let at = random.roll(bytes.len().max(1));
            match random.roll(4) {
                0 if !bytes.is_empty() => bytes[at] ^= 1 << random.roll(8),
                1 if !bytes.is_empty() => bytes[at] = random.roll(256) as u8,
                2 => bytes.truncate(at),
                _ => bytes.insert(at.min(bytes.len()), random.roll(256) as u8),
            }
        }
        // Run the sample's own decoder, and then the decoders of a randomly chosen system.
        fuzz::check_invariants(&bytes, (sample.decode)(&bytes));
        let all = [
            fuzz::fluss,
            fuzz::dqlite,
            fuzz::zookeeper,
            fuzz::nats,
            fuzz::fauna,
            fuzz::web,
        ];
        all[random.roll(all.len())](&bytes);
    }
}

#[test]
fn invalid_http_response_is_malformed_at_its_first_bad_byte() {
    use derrno::wire::http;
    for (bytes, at) in [
        ("GET / HTTP/1.1\r\n\r\n", 0),
        ("HTTP 503 x\r\n\r\n", 4),
        ("HTTP/ 503 x\r\n\r\n", 5),
        ("HTTP/1.1\r\n\r\n", 8),
        ("HTTP/1.1503 x\r\n\r\n", 11),
        ("HTTP/1.1 50 x\r\n\r\n", 8),
        ("HTTP/1.1 5030 x\r\n\r\n", 8),
        ("HTTP/1.1 050 x\r\n\r\n", 8),
        ("HTTP/1.1 50x x\r\n\r\n", 8),
    ] {
        assert_eq!(
            http::response(bytes.as_bytes()),
            Decoded::Malformed(at),
            "{bytes}"
        );
    }
}

#[test]
fn dqlite_failure_is_decoded_after_any_partial_result() {
    let mut random = Random(11);
    for _ in 0..100_000 {
        let before: Vec<u64> = (0..random.roll(12))
            .map(|_| (random.roll(1 << 31) as u64) << random.roll(33))
            .collect();
        let code = [1, 5, 517, 2067, 10250, 10506][random.roll(6)];
        let text: String = (0..random.roll(40))
            .map(|_| (b' ' + random.roll(95) as u8) as char)
            .collect();
        let bytes = failure(&before, code, &text);
        let Decoded::Failed(found) = wire(&bytes) else {
            panic!("{before:?} {code} {text}")
        };
        assert_eq!(
            (found.status.native(), found.message),
            (code as i32, text.as_bytes())
        );
        assert_eq!(found.detail.len(), 8 * before.len());
    }
}

#[test]
fn fluss_item_has_its_code_in_one_of_three_fields() {
    use fluss::CodeField::{First, Second, Third};
    fn code(decoded: Decoded<'_>) -> Option<(i32, Vec<u8>)> {
        match decoded {
            Decoded::Failed(failure) => Some((failure.status.native(), failure.message.to_vec())),
            Decoded::NotAnError(_) => None,
            other => panic!("{other:?}"),
        }
    }
    // bucket 7, code 12, text "no"
    let item = hex("0807 100c 1a02 6e6f");
    assert_eq!(code(fluss::item(&item, Second)), Some((12, b"no".to_vec())));
    assert_eq!(
        code(fluss::item(&hex("080c 1202 6e6f"), First)),
        Some((12, b"no".to_vec()))
    );
    assert_eq!(
        code(fluss::item(&hex("0801 1005 180c"), Third)),
        Some((12, vec![]))
    );
    assert_eq!(
        code(fluss::item(&hex("0801 1005 1800"), Third)),
        None,
        "an explicit 0 is success"
    );
    assert_eq!(
        code(fluss::item(&[], First)),
        None,
        "a missing code means success"
    );
    assert!(matches!(
        fluss::item(&hex("08"), First),
        Decoded::Malformed(1)
    ));
}

#[test]
fn each_operation_of_a_multi_has_its_result() {
    let failed = hex(
        "ffffffff0000000000 00000000 ffffffff00ffffff99 ffffff99 ffffffff00fffffffe fffffffe ffffffff01ffffffff",
    );
    let codes: Vec<String> = zookeeper::results(&failed, true)
        .map(|result| result.status.to_string())
        .collect();
    assert_eq!(
        codes,
        [
            "zookeeper:0@1 OK",
            "zookeeper:-103@1 BADVERSION",
            "zookeeper:-2@1 RUNTIMEINCONSISTENCY"
        ]
    );
    let kinds: Vec<&str> = zookeeper::results(&failed, true)
        .map(|result| result.status.verdict().kind().name())
        .collect();
    assert_eq!(kinds, ["aborted", "conflict", "aborted"]);
}

#[test]
fn members_are_found_as_raw_slices() {
    let body = br#" { "a" : [ 1 , {"b":"}"} ] , "a" : "last", "esc\"aped" : null } "#;
    assert_eq!(json::member(body, "a"), Some(&b"\"last\""[..]));
    assert_eq!(json::member(body, "b"), None);
    assert_eq!(json::member(body, "esc\\\"aped"), Some(&b"null"[..]));
    assert_eq!(json::member(b"", "a"), None);
    assert_eq!(json::member(b"[1]", "a"), None);
    assert_eq!(
        json::member(br#"{"a":1"#, "a"),
        Some(&b"1"[..]),
        "truncated input"
    );
    let deep = |n: usize| format!("{}{}", "[".repeat(n), "]".repeat(n));
    assert!(matches!(
        nats::jetstream(format!("{{\"a\":{}}}", deep(127)).as_bytes()),
        Decoded::NotAnError(_)
    ));
    assert!(matches!(
        nats::jetstream(format!("{{\"a\":{}}}", deep(128)).as_bytes()),
        Decoded::Malformed(_)
    ));
}

#[test]
fn mutated_code_text_is_rejected_or_round_trips() {
    let mut random = Random(13);
    let texts = [
        "zookeeper:-101 NONODE",
        "fauna:time_out@503",
        "0x0081:7",
        "dqlite:5@16 SQLITE_BUSY",
        "nats_err:20",
    ];
    for round in 0..100_000 {
        let mut bytes = texts[round % texts.len()].as_bytes().to_vec();
        for _ in 0..random.roll(3) {
            let at = random.roll(bytes.len());
            bytes[at] = b' ' + random.roll(95) as u8;
        }
        fuzz::text(&bytes);
    }
}

#[test]
fn random_log_input_satisfies_the_invariants() {
    let mut random = Random(17);
    for _ in 0..20_000 {
        let bytes: Vec<u8> = (0..random.roll(60))
            .map(|_| random.roll(256) as u8 & 0xf)
            .collect();
        fuzz::log(&bytes);
    }
}

#[test]
fn invalid_fluss_frame_is_malformed_at_its_first_bad_byte() {
    for (bytes, at) in [
        ("00000000", 0),                            // no room for a type
        ("00000001 01", 0),                         // no room for a request ID
        ("00000005 03 00000001", 4),                // an unknown type
        ("00000001 02", 5),                         // no code
        ("00000007 01 00000001 0800", 9),           // the code 0
        ("00000008 01 00000001 080c 0b", 11),       // an unknown wire type
        ("0000000c 02 08 ffffffffffffffffff02", 6), // a varint of 65 bits
    ] {
        assert_eq!(fluss::frame(&hex(bytes)), Decoded::Malformed(at), "{bytes}");
    }
}

#[test]
fn unknown_fluss_fields_and_mqtt_properties_are_skipped() {
    let code_and_message = |decoded| match decoded {
        Decoded::Failed(derrno::wire::PeerError {
            status, message, ..
        }) => (status.native(), message),
        other => panic!("{other:?}"),
    };
    // Fields of 64 and 32 bits, the varint 128, and then the code and the text.
    let item = hex("29 0102030405060708 35 01020304 38 8001 080c 1202 6e6f");
    assert_eq!(
        code_and_message(fluss::item(&item, fluss::CodeField::First)),
        (12, &b"no"[..])
    );
    // A DISCONNECT with a byte, a 32-bit integer, a varint and a string before the reason.
    let packet = hex("e0 15 8b 13 2401 1100000005 0b8001 1c000161 1f00026e6f");
    assert_eq!(
        code_and_message(derrno::wire::mqtt::packet(&packet, 5)),
        (0x8b, &b"no"[..])
    );
}

#[test]
fn mqtt_packet_must_have_a_valid_type_flags_and_length() {
    for (bytes, expected) in [
        ("62 02 0001", Decoded::NotAnError(4)),              // PUBREL
        ("3b 00", Decoded::NotAnError(2)),                   // PUBLISH with flags
        ("30 ffffff7f", Decoded::Incomplete((1 << 28) - 1)), // the longest packet
        ("60 02 0001", Decoded::Malformed(0)),               // PUBREL without its flag
        ("10 00", Decoded::Malformed(0)),                    // CONNECT
        ("30 8080808000", Decoded::Malformed(1)),            // a length of five bytes
    ] {
        assert_eq!(
            derrno::wire::mqtt::packet(&hex(bytes), 5),
            expected,
            "{bytes}"
        );
    }
}

#[test]
fn invalid_dqlite_or_zookeeper_message_is_malformed_at_its_first_bad_byte() {
    let too_large = failure(&[1, 2, 3], 1 << 40, "no");
    assert_eq!(wire(&too_large), Decoded::Malformed(32));
    let connected = hex("00000017 00000000 00007530 0000000000000001 00000000 00 ffff");
    assert_eq!(zookeeper::connect(&connected), Decoded::Malformed(25));
    let unknown_operation = multi_reply("00000002 00 00000000  00000063 00 00000000");
    assert_eq!(zookeeper::multi(&unknown_operation), Decoded::Malformed(29));
}

/// Returns ZooKeeper's reply to a multi with these results.
fn multi_reply(results: &str) -> Vec<u8> {
    let body = hex(&format!(
        "00000001 0000000000000001 00000000 {results} ffffffff 01 ffffffff"
    ));
    [&(body.len() as u32).to_be_bytes()[..], &body].concat()
}

#[test]
fn a_multi_is_read_past_every_kind_of_successful_result() {
    let (path, stat) = ("00000002 2f61", "00".repeat(68));
    // create, setData, getData and create2
    let reply = multi_reply(&format!(
        "00000001 00 00000000 {path}  00000005 00 00000000 {stat}
         00000004 00 00000000 {path} {stat}  0000000f 00 00000000 {path} {stat}"
    ));
    assert_eq!(zookeeper::multi(&reply), Decoded::NotAnError(reply.len()));
}

#[test]
fn a_multi_reports_the_first_operation_that_failed_by_itself() {
    for (errors, expected) in [([-2, -101, -110], -101), ([0, -2, -2], 0)] {
        let reply = multi_reply(
            &errors
                .map(|error: i32| format!("ffffffff 00 {error:08x} {error:08x}"))
                .concat(),
        );
        let Decoded::Failed(failure) = zookeeper::multi(&reply) else {
            panic!("{errors:?}")
        };
        assert_eq!(failure.status.native(), expected, "{errors:?}");
    }
}

#[test]
fn a_fauna_body_that_is_not_an_object_leaves_only_the_status() {
    use derrno::wire::fauna;
    for (body, message) in [("[1]", "[1]"), (" ", "")] {
        let Decoded::Failed(failure) = fauna::response(503, body.as_bytes()) else {
            panic!("{body}")
        };
        assert_eq!(
            (failure.status.context_number(), failure.message),
            (503, message.as_bytes())
        );
    }
    assert_eq!(fauna::response(200, b"[1]"), Decoded::NotAnError(3));
    assert_eq!(fauna::event(b"[1]\n"), Decoded::Malformed(0));
    assert_eq!(fauna::event(b"{x"), Decoded::Malformed(1));
}

/// `make verify` runs the complete JSONTestSuite.
#[test]
fn json_is_validated_strictly() {
    let is_valid = |value| {
        matches!(
            nats::jetstream(format!("{{\"a\":{value}}}").as_bytes()),
            Decoded::NotAnError(_)
        )
    };
    for value in ["true", "false", "-1.5e+3", r#""\u00e9""#] {
        assert!(is_valid(value), "{value}");
    }
    for value in ["[1}", "1.", r#""\u00g9""#, "\"\t\"", "1} {"] {
        assert!(!is_valid(value), "{value}");
    }
}

#[test]
fn any_error_in_reply_to_zookeeper_authentication_closes_the_connection() {
    for (xid, closes) in [("fffffffc", true), ("00000004", false)] {
        let reply = hex(&format!("00000010 {xid} 0000000000000001 fffffff8"));
        assert!(
            matches!(zookeeper::reply(&reply), Decoded::Failed(found) if found.closes == closes),
            "{xid}"
        );
    }
}
