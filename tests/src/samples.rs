//! Protocol messages and their expected decodings. They are used by the decoder tests and as seeds
//! for the fuzzer.

use derrno::wire::{Decoded, dqlite, fauna, fluss, http, mqtt, nats, zookeeper};

/// A message and its expected decoding.
pub struct Sample {
    /// The decoder to call.
    pub decode: fn(&[u8]) -> Decoded<'_>,
    /// The received bytes.
    pub bytes: Vec<u8>,
    /// The expected code, or `""` if the message is not an error.
    pub code: &'static str,
    /// The expected error message.
    pub message: &'static str,
    /// Whether the peer closes the connection.
    pub closes: bool,
    /// Whether the message is self-delimiting, so that every proper prefix is incomplete.
    pub framed: bool,
}

fn sample(
    decode: fn(&[u8]) -> Decoded<'_>,
    bytes: impl AsRef<[u8]>,
    code: &'static str,
    message: &'static str,
) -> Sample {
    Sample {
        decode,
        bytes: bytes.as_ref().to_vec(),
        code,
        message,
        closes: false,
        framed: true,
    }
}

impl Sample {
    fn closing(self) -> Sample {
        Sample {
            closes: true,
            ..self
        }
    }

    fn unframed(self) -> Sample {
        Sample {
            framed: false,
            ..self
        }
    }
}

/// Returns the samples, grouped by fuzz target.
#[must_use]
pub fn by_system() -> [(&'static str, Vec<Sample>); 6] {
    [
        ("fluss", fluss_samples()),
        ("dqlite", dqlite_samples()),
        ("zookeeper", zookeeper_samples()),
        ("nats", nats_samples()),
        ("fauna", fauna_samples()),
        (
            "web",
            http_samples().into_iter().chain(mqtt_samples()).collect(),
        ),
    ]
}

/// Decodes hexadecimal digits, ignoring all other characters.
pub fn hex(text: &str) -> Vec<u8> {
    let digits: Vec<u32> = text.chars().filter_map(|c| c.to_digit(16)).collect();
    digits
        .chunks(2)
        .map(|pair| (pair[0] * 16 + pair[1]) as u8)
        .collect()
}

/// Decodes a message from a dqlite server.
pub fn wire(bytes: &[u8]) -> Decoded<'_> {
    dqlite::message(bytes)
}

/// Builds a dqlite FAILURE message. `before` is the partial result, in 64-bit words, that the
/// server wrote before it failed.
pub fn failure(before: &[u64], code: u64, text: &str) -> Vec<u8> {
    let mut body: Vec<u8> = before.iter().flat_map(|word| word.to_le_bytes()).collect();
    body.extend(code.to_le_bytes());
    body.extend(text.as_bytes());
    body.resize(body.len() / 8 * 8 + 8, 0);
    let mut message = ((body.len() / 8) as u32).to_le_bytes().to_vec();
    message.extend([0; 4]);
    message.extend(body);
    message
}

fn word(text: &str) -> u64 {
    let mut bytes = [0; 8];
    bytes[..text.len()].copy_from_slice(text.as_bytes());
    u64::from_le_bytes(bytes)
}

fn framed(body: &[u8]) -> Vec<u8> {
    let mut frame = (body.len() as u32).to_be_bytes().to_vec();
    frame.extend(body);
    frame
}

fn fauna_400(body: &[u8]) -> Decoded<'_> {
    fauna::response(400, body)
}

fn fauna_503(body: &[u8]) -> Decoded<'_> {
    fauna::response(503, body)
}

fn fauna_200(body: &[u8]) -> Decoded<'_> {
    fauna::response(200, body)
}

/// Fluss error frames and a success frame.
fn fluss_samples() -> Vec<Sample> {
    vec![
        sample(
            fluss::frame,
            hex("00000007 01 00000005 082E"),
            "fluss:46",
            "",
        ),
        sample(
            fluss::frame,
            hex("00000010 01 00000005 08FFFFFFFFFFFFFFFFFF01"),
            "fluss:-1",
            "",
        ),
        sample(fluss::frame, hex("00000003 02 082E"), "fluss:46", "").closing(),
        sample(fluss::frame, hex("00000005 00 00000005"), "", ""),
        sample(
            fluss::frame,
            hex("0000000c 01 00000005 0801 1203 6f6f70"),
            "fluss:1",
            "oop",
        ),
        sample(
            fluss::frame,
            hex("00000008 01 00000005 08 8f4e"),
            "fluss:9999",
            "",
        ),
    ]
}

/// Well-formed and misframed dqlite messages, as observed with versions 1.11.1 and 1.18.6.
fn dqlite_samples() -> Vec<Sample> {
    let names = [5, word("a"), word("b"), word("c"), word("d"), word("e")];
    let rows = [
        2,
        word("jj"),
        word("kk"),
        0x11,
        word("x"),
        2,
        0x11,
        word("y"),
        2,
    ];
    vec![
        sample(
            wire,
            hex(
                "0500000000000000 0100000000000000 6e65617220225345 4c4543223a207379 6e74617820657272 6f72000000000000",
            ),
            "dqlite:1@32",
            "near \"SELEC\": syntax error",
        ),
        sample(
            wire,
            failure(&[], 10506, "disk I/O error"),
            "dqlite:10506",
            "disk I/O error",
        ),
        sample(
            wire,
            failure(&[], 10506, "leadership lost"),
            "dqlite:10506",
            "leadership lost",
        ),
        sample(
            wire,
            failure(&[], 12, "no database opened"),
            "dqlite:12@1",
            "no database opened",
        ),
        sample(
            wire,
            failure(&[], 5, "database is locked"),
            "dqlite:5@16",
            "database is locked",
        ),
        sample(
            wire,
            failure(&[], 0, "empty statement"),
            "dqlite:0@16",
            "empty statement",
        ),
        sample(wire, failure(&[], 4242, "?"), "sqlite:4242", "?"),
        sample(wire, failure(&[], 1, ""), "sqlite:1", ""),
        sample(
            wire,
            failure(&[], 8202, "not leader"),
            "dqlite:8202@2",
            "not leader",
        ),
        sample(
            wire,
            failure(&names, 2067, "UNIQUE constraint failed: t.e"),
            "sqlite:2067",
            "UNIQUE constraint failed: t.e",
        ),
        sample(
            wire,
            failure(&rows, 1, "malformed JSON"),
            "sqlite:1",
            "malformed JSON",
        ),
        sample(wire, hex("01000000 04000000 0000000000000000"), "", ""),
    ]
}

/// ZooKeeper replies, as observed with version 3.8.0.
fn zookeeper_samples() -> Vec<Sample> {
    let reply = |bytes: &str| framed(&hex(bytes));
    let password = "00000010 00000000000000000000000000000000 00";
    let header = "00000001 0000000000000020 00000000";
    let failed = "ffffffff0000000000 00000000 ffffffff00ffffff99 ffffff99 ffffffff00fffffffe fffffffe ffffffff01ffffffff";
    let created = "00000001 00 00000000 00000002 2f61 00000002 00 00000000 0000000d 00 00000000 ffffffff01ffffffff";
    let read =
        "ffffffff00ffffff9b ffffff9b 00000008 00 00000000 00000001 00000001 61 ffffffff01ffffffff";
    vec![
        sample(
            zookeeper::reply,
            reply("00000001 0000000000000020 ffffff9b"),
            "zookeeper:-101",
            "",
        ),
        sample(
            zookeeper::reply,
            reply("fffffffc 0000000000000000 ffffff8d"),
            "zookeeper:-115",
            "",
        )
        .closing(),
        sample(
            zookeeper::reply,
            reply("00000001 ffffffffffffffff fffffffa"),
            "zookeeper:-6",
            "",
        )
        .closing(),
        sample(
            zookeeper::reply,
            reply("00000001 0000000000000020 fffffffa"),
            "zookeeper:-6",
            "",
        ),
        sample(
            zookeeper::reply,
            reply("00000001 0000000000000020 00000000"),
            "",
            "",
        ),
        sample(
            zookeeper::reply,
            reply("ffffffff 0000000000000020 00000000 00000001 00000003"),
            "",
            "",
        ),
        sample(
            zookeeper::reply,
            reply("00000001 0000000000000020 ffff0000"),
            "zookeeper:-65536",
            "",
        ),
        sample(
            zookeeper::connect,
            reply(&format!("00000000 00000000 0000000000000000 {password}")),
            "zookeeper:-112",
            "",
        )
        .closing(),
        sample(
            zookeeper::connect,
            reply(&format!("00000000 00001f40 0100000000000001 {password}")),
            "",
            "",
        ),
        sample(
            zookeeper::connect,
            reply("00000000 0000000000000000 ffffff89"),
            "zookeeper:-119",
            "",
        ),
        sample(
            zookeeper::multi,
            reply(&format!("{header} {failed}")),
            "zookeeper:-103@1",
            "",
        ),
        sample(
            zookeeper::multi,
            reply(&format!("{header} {created}")),
            "",
            "",
        ),
        sample(
            zookeeper::multi_read,
            reply(&format!("{header} {read}")),
            "zookeeper:-101",
            "",
        ),
    ]
}

/// NATS messages, as observed with versions 2.9.10 and 2.14.5.
fn nats_samples() -> Vec<Sample> {
    let js = r#"{"type":"io.nats.jetstream.api.v1.stream_info_response","error":{"code":404,"err_code":10059,"description":"stream not found","new":[{}]}}"#;
    vec![
        sample(
            nats::line,
            "-ERR 'Authorization Violation'\r\n",
            "nats_err:Authorization Violation",
            "Authorization Violation",
        )
        .closing(),
        sample(
            nats::line,
            "-err 'AUTHORIZATION violation' \r\n",
            "nats_err:Authorization Violation",
            "AUTHORIZATION violation",
        )
        .closing(),
        sample(
            nats::line,
            "-ERR 'Permissions Violation for Publish to \"it's.X\"'\r\n",
            "nats_err:20",
            r#"Permissions Violation for Publish to "it's.X""#,
        ),
        sample(nats::line, "-ERR\r\n", "nats_err:0", "").closing(),
        sample(
            nats::line,
            "-ERR 'Something New'\r\n",
            "nats_err:0",
            "Something New",
        )
        .closing(),
        sample(nats::line, "INFO {\"ldm\":true}\r\n", "", ""),
        sample(nats::headers, "NATS/1.0 503\r\n\r\n", "nats_status:503", ""),
        sample(
            nats::headers,
            "NATS/1.0 503\r\nNats-Subject: nobody.home\r\n\r\n",
            "nats_status:503",
            "",
        ),
        sample(nats::headers, "NATS/1.0503\r\n\r\n", "nats_status:503", ""),
        sample(
            nats::headers,
            "NATS/1.0 409 Exceeded MaxRequestBatch of 5\r\nNats-Pending-Messages: 1\r\n\r\n",
            "nats_status:409@3",
            "Exceeded MaxRequestBatch of 5",
        ),
        sample(
            nats::headers,
            "NATS/1.0 418 I'm a teapot\r\n\r\n",
            "nats_status:418",
            "I'm a teapot",
        ),
        sample(
            nats::headers,
            "NATS/1.0 100 Idle Heartbeat\r\nNats-Last-Consumer: 1\r\n\r\n",
            "",
            "",
        ),
        sample(nats::headers, "NATS/1.0\r\nA: b\r\n\r\n", "", ""),
        sample(
            nats::headers,
            "NATS/1.0\r\nNats-Service-Error: no such thing\r\nNats-Service-Error-Code: 404\r\n\r\n",
            "nats_micro:404",
            "no such thing",
        ),
        sample(
            nats::headers,
            "NATS/1.0\r\nNats-Service-Error-Code: VALIDATION_ERROR\r\n\r\n",
            "nats_micro:VALIDATION_ERROR",
            "",
        ),
        sample(
            nats::headers,
            "NATS/1.0\r\nnats-service-error: oops\r\n\r\n",
            "nats_micro:0",
            "oops",
        ),
        sample(
            nats::jetstream,
            js,
            "jetstream:10059@404",
            "stream not found",
        ),
        sample(
            nats::jetstream,
            r#"{"error":{"code":503}}"#,
            "jetstream:0@503",
            "",
        ),
        sample(
            nats::jetstream,
            r#"{"error":"stream not found"}"#,
            "jetstream:0",
            "stream not found",
        ),
        sample(
            nats::jetstream,
            r#"{"code":404,"description":"consumer not found"}"#,
            "jetstream:0@404",
            "consumer not found",
        ),
        sample(
            nats::jetstream,
            r#"{"error":{"code":503,"err_code":10077,"description":"maximum bytes exceeded"}}"#,
            "jetstream:10077@2",
            "maximum bytes exceeded",
        ),
        sample(nats::jetstream, r#"{"stream":"S","seq":7}"#, "", ""),
    ]
}

/// Fauna responses in each supported format.
fn fauna_samples() -> Vec<Sample> {
    vec![
        sample(
            fauna_400,
            r#"{"error":{"code":"abort","message":"no","abort":{"a":[1]}},"summary":""}"#,
            "fauna:abort@400",
            "no",
        ),
        sample(
            fauna_503,
            r#"{"error":{"code":"time_out","message":"late"}}"#,
            "fauna:time_out@503",
            "late",
        ),
        sample(
            fauna_503,
            r#"{"error":"internal server error"}"#,
            "fauna:0@503",
            "internal server error",
        ),
        sample(
            fauna_400,
            r#"{"error":{"message":"schema"}}"#,
            "fauna:0@400",
            "schema",
        ),
        sample(
            fauna_400,
            r#"{"code":"unauthorized","message":"m"}"#,
            "fauna:unauthorized@400",
            "m",
        ),
        sample(
            fauna_400,
            r#"{"errors":[{"code":"not found","description":"d"}]}"#,
            "fauna:not_found@400",
            "d",
        ),
        sample(
            fauna_200,
            r#"{"errors":[{"message":"m","extensions":{"code":"contended transaction"}}]}"#,
            "fauna:6",
            "m",
        ),
        sample(fauna_200, r#"{"data":{"error":1},"summary":""}"#, "", ""),
        sample(fauna_503, "<html>", "fauna:0@503", "<html>").unframed(),
        sample(
            fauna::event,
            "{\"type\":\"error\",\"error\":{\"code\":\"permission_loss\",\"message\":\"m\"}}\r\n",
            "fauna:permission_loss",
            "m",
        )
        .closing(),
        sample(
            fauna::event,
            "{\"type\":\"status\",\"txn_ts\":1}\r\n",
            "",
            "",
        ),
    ]
}

/// HTTP/1 responses from nginx 1.22.1 and other servers.
fn http_samples() -> Vec<Sample> {
    let busy =
        "HTTP/1.1 503 Service Temporarily Unavailable\r\nServer: nginx\r\nRetry-After: 3\r\n\r\n";
    vec![
        sample(
            http::response,
            busy,
            "http:503",
            "Service Temporarily Unavailable",
        ),
        sample(
            http::response,
            "HTTP/1.1 413 Content Too Large\r\nconnection: x, Close\r\n\r\n",
            "http:413",
            "Content Too Large",
        )
        .closing(),
        sample(
            http::response,
            "HTTP/1.0 404 Not Found\r\n\r\n",
            "http:404",
            "Not Found",
        )
        .closing(),
        sample(
            http::response,
            "HTTP/1.0 404 Not Found\r\nConnection: keep-alive\r\n\r\n",
            "http:404",
            "Not Found",
        ),
        sample(http::response, "HTTP/1.1 504\n\n", "http:504", ""),
        sample(
            http::response,
            "HTTP/2 307 \r\nlocation: /b\r\n\r\n",
            "http:307",
            "",
        ),
        sample(
            http::response,
            "HTTP/1.1 599 What\r\n\r\n",
            "http:599",
            "What",
        ),
        sample(
            http::response,
            "HTTP/1.1 999 What\r\n\r\n",
            "http:999",
            "What",
        ),
        sample(http::response, "HTTP/1.1 100 Continue\r\n\r\n", "", ""),
        sample(
            http::response,
            "HTTP/1.1 204 No Content\r\nDate: x\r\n\r\n",
            "",
            "",
        ),
    ]
}

/// MQTT packets from mosquitto, and packets with properties that mosquitto omits.
fn mqtt_samples() -> Vec<Sample> {
    let old: fn(&[u8]) -> Decoded<'_> = |bytes| mqtt::packet(bytes, 4);
    let new: fn(&[u8]) -> Decoded<'_> = |bytes| mqtt::packet(bytes, 5);
    vec![
        sample(old, hex("20 02 00 05"), "mqtt:5@1+not_sent", "").closing(),
        sample(new, hex("20 02 00 01"), "mqtt:1@1+not_sent", "").closing(), // a 3.1.1 broker rejects a version 5 client
        sample(old, hex("20 02 01 00"), "", ""),
        sample(old, hex("40 02 0007"), "", ""),
        sample(old, hex("90 04 0001 00 80"), "mqtt:128@2", ""),
        sample(new, hex("20 09 00 00 06 22000a 210014"), "", ""),
        sample(new, hex("20 03 00 87 00"), "mqtt:135@1+not_sent", "").closing(),
        sample(
            new,
            hex("20 08 00 86 05 1f 0002 6e6f"),
            "mqtt:134@1+not_sent",
            "no",
        )
        .closing(),
        sample(new, hex("40 03 0007 87"), "mqtt:135@2", ""),
        sample(new, hex("40 03 0007 10"), "", ""),
        sample(new, hex("70 04 0007 92 00"), "mqtt:146@2", ""),
        sample(new, hex("90 05 0001 00 01 8f"), "mqtt:143@2", ""),
        sample(new, hex("b0 04 0001 00 11"), "", ""),
        sample(new, hex("e0 01 9a"), "mqtt:154", "").closing(),
        sample(
            new,
            hex("e0 0d 8b 0b 26 0001 61 0001 62 1f 0001 78"),
            "mqtt:139",
            "x",
        )
        .closing(),
        sample(new, hex("e0 00"), "", ""),
        sample(new, hex("30 05 0001 61 00 78"), "", ""), // PUBLISH
        sample(new, hex("d0 00"), "", ""),               // PINGRESP
    ]
}

/// Returns a NATS `-ERR` line for each known text with its placeholders filled in, together with
/// uppercase and altered copies.
#[must_use]
pub fn err_lines() -> Vec<String> {
    let mut lines = vec![
        "-ERR\r\n".to_owned(),
        "-err ''\r\n".to_owned(),
        "-ERR 'it''s new'\r\n".to_owned(),
    ];
    for row in derrno::codes::nats_err::TABLE.rows() {
        for filling in ["a", "it's \"x\" (sid", "", "foo.bar, too many tokens"] {
            let parts = row
                .name()
                .split('{')
                .map(|part| part.split_once('}').map_or(part, |(_, rest)| rest));
            let text = parts.collect::<Vec<_>>().join(filling);
            lines.extend([
                format!("-ERR '{text}'\r\n"),
                format!(" -err {}  \r\n", text.to_ascii_uppercase()),
                format!("-ERR '{}'\r\n", &text[1..]),
                format!("-ERR '{text} '\r\n"),
            ]);
        }
    }
    lines
}
