//! Tests the recognizer on typical log lines, on each client's error messages in that client's
//! output formats, and on binary input.

use std::collections::{BTreeMap, BTreeSet};

use derrno::codes::sqlite;
use derrno::{Domain, Row, Status};
use derrno_codes::{Answer, Client};
use derrno_tests::catalog::rows;
use derrno_tests::workspace::root;
use derrno_text::{Confidence, Finding, Meaning, recognize};

fn code(text: &str) -> Status {
    text.parse()
        .unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn codes(found: &[Finding]) -> Vec<String> {
    found
        .iter()
        .map(|finding| {
            finding
                .code()
                .map_or("nothing".into(), |code| code.to_string())
        })
        .collect()
}

#[test]
fn sample_lines_get_their_expected_codes() {
    let mut reader = csv::Reader::from_path(root("tests/data/text/lines.csv"))
        .expect("tests/data/text/lines.csv");
    let mut wrong = Vec::new();
    let mut lines = 0;
    for line in reader.records() {
        let line = line.expect("a valid CSV record");
        let found = recognize(line[0].as_bytes());
        lines += 1;
        let matches = match &line[1] {
            "-" => found.is_empty(),
            "nothing" => matches!(
                found.first().map(|first| first.meaning),
                Some(Meaning::Notice(_))
            ),
            first => {
                let best = found.first().and_then(Finding::code);
                let among = line[2].split(';').filter(|one| !one.is_empty()).map(code);
                first.split(';').any(|one| best == Some(code(one)))
                    && among
                        .into_iter()
                        .all(|one| found.iter().any(|finding| finding.code() == Some(one)))
            }
        };
        if !matches {
            wrong.push(format!(
                "{}\n    expected {} {}, found {:?}",
                &line[0],
                &line[1],
                &line[2],
                codes(&found)
            ));
        }
    }
    println!("{lines} lines");
    assert!(
        wrong.is_empty(),
        "{} of {lines} lines:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}

#[test]
fn every_code_is_recognized_in_derrnos_own_format() {
    for code in rows()
        .map(|row| row.status())
        .filter(|code| !code.verdict().is_ok())
    {
        let line = format!("x failed: {code} (y)");
        let found = recognize(line.as_bytes());
        assert_eq!(
            found.first().and_then(Finding::code),
            Some(code),
            "{line}: {:?}",
            codes(&found)
        );
        assert_eq!(found[0].confidence, Confidence::Sure, "{line}");
    }
}

/// Any system with leader election can print these phrases, so they count only as a possible match
/// unless the line names a program that embeds a known system.
#[test]
fn generic_leadership_text_is_only_possible_without_a_system_name() {
    for line in [
        "core: leadership lost, standing by",
        "shard 7: not leader",
        "job 9: leadership lost",
    ] {
        let found = recognize(line.as_bytes());
        assert!(
            found
                .iter()
                .all(|finding| finding.confidence == Confidence::Possible),
            "{line}: {found:?}"
        );
    }
    for line in [
        "k3s[7]: begin transaction: not leader",
        "lxd.daemon[7]: commit: leadership lost",
    ] {
        let found = recognize(line.as_bytes());
        assert_eq!(
            found.first().map(|first| first.confidence),
            Some(Confidence::Likely),
            "{line}"
        );
    }
    // A program that embeds a system also has error numbers of its own.
    assert_eq!(recognize(b"lxd: instance stopped, error code=5"), []);
}

/// If several codes can wrap the same cause, the cause's message alone does not identify the code.
#[test]
fn cause_without_its_code_number_is_not_certain() {
    let found = recognize(b"nats: error: stream store EOF");
    assert!(
        found
            .iter()
            .all(|finding| finding.confidence >= Confidence::Likely),
        "{found:?}"
    );
    let numbered = recognize(b"nats: error: stream store EOF (10057)");
    assert_eq!(numbered[0].confidence, Confidence::Sure, "{numbered:?}");
}

/// Fills in the placeholders in a text.
fn expanded(pattern: &str) -> String {
    let mut text = String::new();
    let mut rest = pattern;
    while let Some((literal, tail)) = rest.split_once('{') {
        text.push_str(literal);
        text.push_str("x7");
        rest = tail.split_once('}').map_or("", |(_, after)| after);
    }
    text + rest
}

/// Returns the log lines that a client can print for a row's text, each paired with the name of its
/// format.
fn forms(row: &Row, client: Client, text: &str) -> Vec<(&'static str, String)> {
    // This template has only generic words around its wildcard, so it requires its number.
    let requires_number = text == "sequence {seq} not found";
    let text = expanded(text);
    let (native, status) = (row.native(), row.http_status());
    // If the text is not an error, is a single word, or ends with a placeholder that would absorb a
    // number, test only the bare text.
    let open = client == Client::SQLITE3_ERRMSG && text.ends_with("x7");
    if row.verdict().is_ok() || open || text == "interrupted" {
        return vec![("", text)];
    }
    if requires_number {
        return vec![("the CLI", format!("nats: error: {text} ({native})"))];
    }
    let class = row.raised_as().map_or("APIError", |class| class.name());
    match (client, row.status().table_domain()) {
        (Client::SERVER, Domain::JETSTREAM) => vec![
            ("the description", text.clone()),
            (
                "the CLI",
                format!("nats: error: could not load: {text} ({native})"),
            ),
            ("nats.go, js", format!("nats: {text}")),
            (
                "nats.go, jetstream",
                format!("nats: API error: code={status} err_code={native} description={text}"),
            ),
            (
                "nats.rs",
                format!("{text} (code {status}, error code {native})"),
            ),
            (
                "nats.java",
                format!("io.nats.client.JetStreamApiException: {text} [{native}]"),
            ),
            (
                "nats.net",
                format!("NATS.Client.JetStream.NatsJSApiException: {text}"),
            ),
            ("nats.js", format!("JetStreamApiError: {text}")),
            (
                "nats-py",
                format!(
                    "nats.js.errors.{class}: nats: {class}: code={status} err_code={native} description='{text}'"
                ),
            ),
            (
                "the reply",
                format!(
                    r#"{{"type":"x","error":{{"code":{status},"err_code":{native},"description":"{text}"}}}}"#
                ),
            ),
        ],
        (Client::KEEPER, _) => vec![("", format!("KeeperErrorCode = {text} for /a/b"))],
        (Client::KEEPER_CLASS, _) => vec![
            (
                "with its path",
                format!("org.apache.zookeeper.KeeperException${text}: x"),
            ),
            ("nested", format!("Caused by: KeeperException.{text}")),
        ],
        (Client::NODE_ZOOKEEPER, _) => vec![("", format!("Exception: {text}[{native}]@/a"))],
        (Client::FQL_V4, _) => vec![(
            "",
            format!(r#"{{"errors":[{{"position":[],"code":"{text}"}}]}}"#),
        )],
        (Client::RUSQLITE, _) => {
            vec![
                ("", text.clone()),
                ("with its number", format!("Error code {native}: {text}")),
            ]
        }
        (Client::SQLITE3_ERRSTR | Client::SQLITE3_ERRMSG, _) => vec![
            ("", text.clone()),
            ("Python", format!("sqlite3.OperationalError: {text}")),
            (
                "with its number",
                format!("Error: stepping, {text} ({native})"),
            ),
            (
                "with number and name",
                format!("{text} ({native}) ({})", row.name()),
            ),
        ],
        (Client::NATS_C, _) => {
            vec![
                ("", text.clone()),
                ("with its number", format!("Error: {native} - {text}")),
            ]
        }
        (Client::NATS_NET, _) if text.contains(' ') => {
            vec![
                ("", text.clone()),
                (
                    "its exception",
                    format!("NATS.Client.Core.NatsException: {text}"),
                ),
            ]
        }
        (Client::NATS_NET, _) => vec![("its class", format!("NATS.Client.Core.{text}: x"))],
        (Client::NATS_JS, _) if !text.contains(' ') => {
            vec![(
                "its class",
                format!(
                    "{text}: x\n    at f (/app/node_modules/@nats-io/nats-core/lib/core.js:1:1)"
                ),
            )]
        }
        (Client::KAFKA, _) => {
            vec![
                ("", text.clone()),
                (
                    "the Java log",
                    format!("ERROR [o.a.k.c.p.Sender] kafka: {text}"),
                ),
            ]
        }
        (Client::KAFKA_CLASS, _) => {
            vec![(
                "with its path",
                format!("org.apache.kafka.common.errors.{text}: x"),
            )]
        }
        (Client::KAFKA_PYTHON, _) => vec![("with its path", format!("kafka.errors.{text}: x"))],
        (Client::RDKAFKA, _) => vec![
            ("", text.clone()),
            (
                "confluent-kafka",
                format!("KafkaError{{code=ERR,val={native},str=\"{text}\"}}"),
            ),
            (
                "the log",
                format!("%3|1.0|FAIL|rdkafka#producer-1| [thrd:b:9092/1]: b:9092/1: {text}"),
            ),
            (
                "rust-rdkafka",
                format!("KafkaError (Message production error: X ({text}))"),
            ),
        ],
        (Client::FLUSS_RS, _) => vec![
            ("", text.clone()),
            (
                "its API error",
                format!("Fluss API Error: ApiError {{ code: {native}, message: \"{text}\" }}."),
            ),
            (
                "pyfluss",
                format!("fluss.FlussError: FlussError(code={native}): {text}"),
            ),
        ],
        (Client::TONIC, _) => vec![
            ("", text.clone()),
            ("wrapped", format!("cannot go on: {text}")),
            ("its status", format!("code: '{text}', message: \"m\"")),
        ],
        // These texts could come from any database, so each line has a PostgreSQL client name or
        // severity prefix.
        (Client::POSTGRES, _) => vec![
            ("psql", format!("ERROR:  {text}")),
            ("lib/pq", format!("pq: {text}")),
        ],
        (Client::LIBPQ, _) => vec![
            ("psql", format!("psql: error: {text}")),
            (
                "psycopg",
                format!("psycopg.OperationalError: consuming input failed: {text}"),
            ),
        ],
        // These texts are generic, so they match only when they appear next to the name of their
        // library.
        (Client::ESPHOME, _) => {
            vec![(
                "its log",
                format!("[W][wifi:557]: Event: Disconnected ssid='x' reason='{text}'"),
            )]
        }
        (Client::LIBCOAP, _) => {
            vec![(
                "its client",
                format!("coap: {}.{:02} {text}", native / 100, native % 100),
            )]
        }
        (Client::MODEM_MANAGER, _) if native < 300 => vec![
            ("a modem, with AT+CMEE=2", format!("+CME ERROR: {text}")),
            (
                "D-Bus",
                format!(
                    "GDBus.Error:org.freedesktop.ModemManager1.Error.MobileEquipment.X: {text}"
                ),
            ),
        ],
        (Client::MODEM_MANAGER, _) => vec![
            ("a modem, with AT+CMEE=2", format!("+CMS ERROR: {text}")),
            (
                "D-Bus",
                format!("GDBus.Error:org.freedesktop.ModemManager1.Error.Message.X: {text}"),
            ),
        ],
        (Client::GAMMU, _) => vec![
            ("its log", format!("CMS Error {native}: \"{text}\"")),
            ("a modem, with AT+CMEE=2", format!("+CMS ERROR: {text}")),
        ],
        _ => vec![
            ("", text.clone()),
            ("wrapped", format!("cannot go on: {text}")),
        ],
    }
}

#[test]
fn every_client_text_is_recognized_in_each_format() {
    let mut counts: BTreeMap<(Client, &str), [usize; 2]> = BTreeMap::new();
    let (mut missed, mut wrapped) = (Vec::new(), BTreeSet::new());
    for row in rows() {
        let (code, domain) = (row.status(), row.status().table_domain());
        // JetStream's descriptions are in the `text` column.
        let description = (Client::SERVER, row.text());
        let described =
            domain == Domain::JETSTREAM && row.context_number() == 0 && !row.text().is_empty();
        let texts = derrno_codes::prints(&row)
            .iter()
            .copied()
            .chain(described.then_some(description));
        for (client, text) in texts {
            for (form, line) in forms(&row, client, text) {
                // A variant that has exactly this text is a more specific result.
                let is_right = |found: Status| {
                    let found = found.without_facts();
                    // SQLite's UNDONE has no text of its own.
                    let is_specific = found.context() == Some(sqlite::UNDONE)
                        || found.row().is_some_and(|row| row.text() == text);
                    found == code || found.with_context_number(0) == code && is_specific
                };
                let hit = |line: &str| {
                    recognize(line.as_bytes())
                        .iter()
                        .any(|finding| finding.code().is_some_and(is_right))
                };
                let [hits, all] = counts.entry((client, form)).or_default();
                *all += 1;
                if hit(&line) {
                    *hits += 1;
                    continue;
                }
                let is_named = || {
                    [domain.name(), domain.system()]
                        .iter()
                        .any(|name| hit(&format!("{name}: {line}")))
                };
                if form == "wrapped" && is_named() {
                    wrapped.insert([client.name().to_owned(), text.to_owned()]);
                } else {
                    let found = codes(&recognize(line.as_bytes()));
                    let message =
                        format!("{client:?} {form}: {line}: expected {code}, found {found:?}");
                    missed.push((client, form.is_empty() && is_named(), message));
                }
            }
        }
    }
    for ((client, form), [hits, all]) in &counts {
        println!("{:24} {form:24} {hits} of {all}", client.name());
    }
    // For some clients, most texts match only when they appear next to the name of the system.
    let needs_no_system_name = |client: &Client| {
        counts
            .get(&(*client, ""))
            .is_none_or(|[hits, all]| 2 * hits > *all)
    };
    missed.retain(|(client, is_named, _)| !is_named || needs_no_system_name(client));
    let missed: Vec<_> = missed.into_iter().map(|(_, _, message)| message).collect();
    assert!(
        missed.is_empty(),
        "{} missed:\n{}",
        missed.len(),
        missed.join("\n")
    );
    wrapped.retain(|[client, _]| {
        counts
            .keys()
            .any(|(one, _)| one.name() == client && needs_no_system_name(one))
    });
    // A generic text inside another message matches only if the system is named, as checked above.
    // everyday.csv must list each such text.
    let mut reader = csv::Reader::from_path(root("tests/data/text/everyday.csv"))
        .expect("tests/data/text/everyday.csv");
    let listed: BTreeSet<[String; 2]> = reader
        .records()
        .map(|line| {
            let line = line.expect("a valid CSV record");
            [0, 1].map(|column| line[column].to_owned())
        })
        .collect();
    let new: Vec<_> = wrapped
        .difference(&listed)
        .map(|line| line.join(","))
        .collect();
    assert!(
        new.is_empty(),
        "not recognized inside another message, and missing from tests/data/text/everyday.csv:\n{}",
        new.join("\n")
    );
    let stale: Vec<_> = listed
        .difference(&wrapped)
        .map(|line| line.join(","))
        .collect();
    assert!(
        stale.is_empty(),
        "these are now recognized; remove them from tests/data/text/everyday.csv:\n{}",
        stale.join("\n")
    );
}

#[test]
fn span_refers_to_the_original_escaped_line() {
    let line = r#"{"log":"\u001b[31mfailed\u001b[0m\npq: relation \"orders\" does not exist\n"}"#;
    let span = recognize(line.as_bytes())[0].span.clone();
    assert!(
        line[span.clone()].ends_with(r#"relation \"orders\" does not exist"#),
        "{}",
        &line[span]
    );
}

#[test]
fn binary_and_truncated_input_does_not_panic() {
    let random: Vec<u8> = (0_u32..300_000)
        .map(|n| (n.wrapping_mul(2_654_435_761) >> 13) as u8)
        .collect();
    for bytes in [
        &b""[..],
        b"\0",
        b"\xff\xfe\0zk: \xff node already exists\0",
        b"err_code=",
        b"[-",
        b"-ERR '",
        b"NATS/1.0 ",
    ] {
        let _ = recognize(bytes);
    }
    let _ = recognize(&random);
    // Try every prefix and suffix of a line, so that each format is truncated at every position.
    let line = b"zk retcode=-7 KeeperErrorCode = NoNode NATS/1.0 409 x -ERR 'x' {\"code\":\"time_out\"} (code 5) SQLITE_BUSY (517)";
    for cut in 0..line.len() {
        let _ = recognize(&line[..cut]);
        let _ = recognize(&line[cut..]);
    }
}

#[test]
fn code_at_the_end_of_a_long_line_has_the_right_span() {
    let mut line = b"zookeeper ".repeat(7_000_000);
    let start = line.len();
    line.extend_from_slice(b"KeeperErrorCode = NodeExists for /x");
    let found = recognize(&line);
    let best = found.first().expect("a finding");
    assert_eq!(best.code(), Some(Status::new(Domain::ZOOKEEPER, -110)));
    assert_eq!(best.span.start, start);
    assert_eq!(best.confidence, Confidence::Sure);
}

/// Returns an identifier for each cause or notice that an answer uses: either its first pattern or
/// the code of an underlying error.
fn causes(found: &[Finding], line: &str) -> Vec<String> {
    let answer = found[0].answer(&found[1..], line);
    let best = answer
        .cause
        .as_ref()
        .or(answer.candidates.first())
        .filter(|cause| cause.matched);
    let identify = |(i, finding): (usize, &Finding)| match finding.meaning {
        Meaning::Notice(notice) => (i == 0).then(|| notice.text.to_owned()),
        Meaning::Status(code) => {
            let (best, row) = (best?, code.row()?);
            match derrno_codes::causes(&row)
                .iter()
                .find(|cause| cause.summary == best.summary)
            {
                Some(cause) => cause.patterns.first().map(|pattern| (*pattern).to_owned()),
                None => (i > 0 && best.summary == Answer::for_code(code).summary)
                    .then(|| code.without_facts().to_string()),
            }
        }
    };
    found.iter().enumerate().filter_map(identify).collect()
}

/// Expands each line of kinds.csv with different names and numbers, and wraps it in several log
/// formats. Every variation must yield the same code. If the `cause` column is not empty, every
/// variation must also yield that cause.
#[test]
fn variations_of_a_line_get_the_same_code_and_cause() {
    let mut reader = csv::Reader::from_path(root("tests/data/text/kinds.csv"))
        .expect("tests/data/text/kinds.csv");
    let mut wrong = Vec::new();
    for line in reader.records() {
        let line = line.expect("a valid CSV record");
        // `nothing` means that the line matches a notice instead of a code.
        let expected = (&line[1] != "nothing").then(|| code(&line[1]));
        for (n, word, host) in [
            ("7", "pump", "db-1"),
            ("4711", "Orders_eu", "10.1.2.3"),
            ("90210", "x", "a.test"),
        ] {
            let expanded = line[0]
                .replace("{n}", n)
                .replace("{word}", word)
                .replace("{host}", host);
            let escaped = |text: &str| {
                text.replace('\\', "\\\\")
                    .replace('"', "\\\"")
                    .replace('\n', "\\n")
            };
            let quoted = escaped(&expanded);
            for wrapped in [
                expanded.clone(),
                format!("Nov 26 09:00:00 host-{n} daemon[{n}]: {expanded}"),
                format!("2026-11-26T09:00:00.000Z ERROR [main] c.e.{word} - {expanded}"),
                format!("{{\"level\":\"error\",\"ts\":{n},\"msg\":\"{quoted}\"}}"),
                format!("time=\"2026-11-26T09:00:00Z\" level=error msg=\"{quoted}\" attempt={n}"),
                format!("{word}-{n} | {expanded}\n    at f ({word}.js:{n}:1)"),
                format!("\x1b[1;31m{expanded}\x1b[0m"),
                // A JSON log line inside Docker's JSON log.
                format!(
                    "{{\"log\":\"{}\\n\"}}",
                    escaped(&format!("{{\"msg\":\"failed\\n{quoted}\"}}"))
                ),
            ] {
                let found = recognize(wrapped.as_bytes());
                let best = found.first().map(Finding::code);
                let matches = best.is_some_and(|best| match (best, expected) {
                    (Some(best), Some(expected)) => {
                        // An expected code without a context or facts accepts any.
                        best == expected
                            || expected == Status::new(best.table_domain(), best.native())
                    }
                    (best, expected) => best == expected,
                });
                if !matches {
                    wrong.push(format!(
                        "{wrapped}\n    expected {}, found {:?}",
                        &line[1],
                        codes(&found)
                    ));
                    continue;
                }
                let causes = causes(&found, &wrapped);
                if !line[3].is_empty() && !causes.iter().any(|cause| *cause == line[3]) {
                    wrong.push(format!(
                        "{wrapped}\n    expected the cause `{}`, found {causes:?}",
                        &line[3]
                    ));
                }
            }
        }
    }
    assert!(
        wrong.is_empty(),
        "{} lines:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}

/// Log lines from unsupported software must not be reported as errors of a supported system.
#[test]
fn lines_from_other_software_are_not_recognized() {
    let corpus = derrno_tests::workspace::read("tests/data/text/foreign.log");
    let mut wrong = Vec::new();
    for line in corpus.lines().flat_map(|line| {
        [
            line.to_owned(),
            format!("Nov 26 00:05:35 host program[77]: {line}"),
        ]
    }) {
        let found = recognize(line.as_bytes());
        if found
            .first()
            .is_some_and(|best| best.confidence != Confidence::Possible)
        {
            wrong.push(format!("{line}\n    found {:?}", codes(&found)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
