//! The recogniser: lines of the kinds that people hold in their hands, every text of every client in
//! the forms of that client, and bytes that are no text.

use std::collections::{BTreeMap, BTreeSet};

use derrno::{Code, Domain, Row};
use derrno_codes::Client;
use derrno_tests::block::writes;
use derrno_tests::place::root;
use derrno_text::{Confidence, Finding, Meaning, Recogniser, Scanner, recognise};

fn code(text: &str) -> Code {
    text.parse().unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn codes(found: &[Finding]) -> Vec<String> {
    found.iter().map(|finding| finding.code().map_or("nothing".into(), |code| code.to_string())).collect()
}

#[test]
fn lines_of_every_kind_get_their_code() {
    let mut reader = csv::Reader::from_path(root("tests/text/lines.csv")).expect("tests/text/lines.csv");
    let mut wrong = Vec::new();
    let mut lines = 0;
    for line in reader.records() {
        let line = line.expect("a line of CSV");
        let found = recognise(line[0].as_bytes());
        lines += 1;
        let fits = match &line[1] {
            "-" => found.is_empty(),
            "nothing" => matches!(found.first().map(|first| first.meaning), Some(Meaning::Uninformative(_))),
            first => {
                let best = found.first().and_then(Finding::code);
                let among = line[2].split(';').filter(|one| !one.is_empty()).map(code);
                first.split(';').any(|one| best == Some(code(one)))
                    && among.into_iter().all(|one| found.iter().any(|finding| finding.code() == Some(one)))
            }
        };
        if !fits {
            wrong.push(format!(
                "{}\n    wants {} {}, gets {:?}",
                &line[0],
                &line[1],
                &line[2],
                codes(&found)
            ));
        }
    }
    println!("{lines} lines");
    assert!(wrong.is_empty(), "{} of {lines} lines:\n{}", wrong.len(), wrong.join("\n"));
}

/// As Arrow holds a column: nothing stands between two texts, and words must not be found across them.
#[test]
fn a_column_gives_what_its_lines_give() {
    let mut reader = csv::Reader::from_path(root("tests/text/lines.csv")).expect("tests/text/lines.csv");
    let lines =
        reader.records().flat_map(|line| [line.expect("a line of CSV")[0].replace('\n', " "), String::new()]);
    let mut lines: Vec<String> = lines.collect();
    lines.extend(["database is lo".to_owned(), "cked (code 517)".to_owned()]);
    let mut column = Vec::new();
    let ends = lines.iter().map(|line| {
        column.extend_from_slice(line.as_bytes());
        column.len()
    });
    let ends: Vec<usize> = ends.collect();
    let (scanner, mut found) = (Scanner::new(), vec![Vec::new(); lines.len()]);
    scanner.scan_column(&column, &ends, |row, findings| found[row] = codes(findings));
    for (line, found) in lines.iter().zip(&found) {
        let mut alone = Vec::new();
        scanner.scan(line.as_bytes(), |_, findings| alone = codes(findings));
        assert_eq!(*found, alone, "{line}");
    }
    assert!(found.iter().filter(|found| !found.is_empty()).count() > 100);
}

/// What derrno's own formatters print, of every domain.
#[test]
fn every_code_is_read_as_derrno_prints_it() {
    let rows = Domain::ALL.iter().filter_map(|domain| domain.table()).flat_map(|table| table.rows());
    for code in rows.map(|row| row.code()).filter(|code| !code.verdict().is_ok()) {
        let line = format!("x failed: {code} (y)");
        let found = recognise(line.as_bytes());
        assert_eq!(found.first().and_then(Finding::code), Some(code), "{line}: {:?}", codes(&found));
        assert_eq!(found[0].confidence, Confidence::Sure, "{line}");
    }
}

/// Each system that elects a leader says so: a guess, unless one is named that has derrno's inside.
#[test]
fn words_of_every_elected_leader_are_a_guess_without_a_name() {
    for line in ["core: leadership lost, standing by", "shard 7: not leader", "job 9: leadership lost"] {
        let found = recognise(line.as_bytes());
        assert!(found.iter().all(|finding| finding.confidence == Confidence::Possible), "{line}: {found:?}");
    }
    for line in ["k3s[7]: begin transaction: not leader", "lxd.daemon[7]: commit: leadership lost"] {
        let found = recognise(line.as_bytes());
        assert_eq!(found.first().map(|first| first.confidence), Some(Confidence::Likely), "{line}");
    }
    // A program with a system inside has numbers of its own.
    assert_eq!(recognise(b"lxd: instance stopped, error code=5"), []);
}

/// A cause that several codes wrap is no proof of one of them.
#[test]
fn a_cause_without_the_number_of_its_code_is_not_sure() {
    let found = recognise(b"nats: error: stream store EOF");
    assert!(found.iter().all(|finding| finding.confidence >= Confidence::Likely), "{found:?}");
    let numbered = recognise(b"nats: error: stream store EOF (10057)");
    assert_eq!(numbered[0].confidence, Confidence::Sure, "{numbered:?}");
}

/// A text with something in its variable parts.
fn filled(pattern: &str) -> String {
    let mut text = String::new();
    let mut rest = pattern;
    while let Some((literal, tail)) = rest.split_once('{') {
        text.push_str(literal);
        text.push_str("x7");
        rest = tail.split_once('}').map_or("", |(_, after)| after);
    }
    text + rest
}

/// The lines in which a client shows a text of a row: the name of each form and the line.
fn forms(row: &Row, client: Client, text: &str) -> Vec<(&'static str, String)> {
    let text = filled(text);
    let (native, status) = (row.native(), row.status());
    // No error, one word, or a number after a variable part: the text alone.
    let open = client == Client::SQLITE3_ERRMSG && text.ends_with("x7");
    if row.verdict().is_ok() || open || text == "interrupted" {
        return vec![("", text)];
    }
    let class = row.raised_as().map_or("APIError", |class| class.name());
    match (client, row.code().domain()) {
        (Client::SERVER, Domain::JETSTREAM) => vec![
            ("the description", text.clone()),
            ("the CLI", format!("nats: error: could not load: {text} ({native})")),
            ("nats.go, js", format!("nats: {text}")),
            (
                "nats.go, jetstream",
                format!("nats: API error: code={status} err_code={native} description={text}"),
            ),
            ("nats.rs", format!("{text} (code {status}, error code {native})")),
            ("nats.java", format!("io.nats.client.JetStreamApiException: {text} [{native}]")),
            ("nats.net", format!("NATS.Client.JetStream.NatsJSApiException: {text}")),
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
            ("with its path", format!("org.apache.zookeeper.KeeperException${text}: x")),
            ("nested", format!("Caused by: KeeperException.{text}")),
        ],
        (Client::NODE_ZOOKEEPER, _) => vec![("", format!("Exception: {text}[{native}]@/a"))],
        (Client::FQL_V4, _) => vec![("", format!(r#"{{"errors":[{{"position":[],"code":"{text}"}}]}}"#))],
        (Client::RUSQLITE, _) => {
            vec![("", text.clone()), ("with its number", format!("Error code {native}: {text}"))]
        }
        (Client::SQLITE3_ERRSTR | Client::SQLITE3_ERRMSG, _) => vec![
            ("", text.clone()),
            ("Python", format!("sqlite3.OperationalError: {text}")),
            ("with its number", format!("Error: stepping, {text} ({native})")),
            ("with number and name", format!("{text} ({native}) ({})", row.name())),
        ],
        (Client::NATS_C, _) => {
            vec![("", text.clone()), ("with its number", format!("Error: {native} - {text}"))]
        }
        (Client::NATS_NET, _) if text.contains(' ') => {
            vec![("", text.clone()), ("its exception", format!("NATS.Client.Core.NatsException: {text}"))]
        }
        (Client::NATS_NET, _) => vec![("its class", format!("NATS.Client.Core.{text}: x"))],
        (Client::NATS_JS, _) if !text.contains(' ') => {
            vec![(
                "its class",
                format!("{text}: x\n    at f (/app/node_modules/@nats-io/nats-core/lib/core.js:1:1)"),
            )]
        }
        (Client::KAFKA, _) => {
            vec![("", text.clone()), ("the log of Java", format!("ERROR [o.a.k.c.p.Sender] kafka: {text}"))]
        }
        (Client::KAFKA_CLASS, _) => {
            vec![("with its path", format!("org.apache.kafka.common.errors.{text}: x"))]
        }
        (Client::KAFKA_PYTHON, _) => vec![
            ("with its path", format!("kafka.errors.{text}: [Error {native}] {text}: x")),
            ("its own words", format!("[Error {native}] {text}")),
        ],
        (Client::RDKAFKA, _) => vec![
            ("", text.clone()),
            ("confluent-kafka", format!("KafkaError{{code=ERR,val={native},str=\"{text}\"}}")),
            ("the log", format!("%3|1.0|FAIL|rdkafka#producer-1| [thrd:b:9092/1]: b:9092/1: {text}")),
            ("rdkafka of Rust", format!("KafkaError (Message production error: X ({text}))")),
        ],
        (Client::FLUSS_RS, _) => vec![
            ("", text.clone()),
            (
                "its API error",
                format!("Fluss API Error: ApiError {{ code: {native}, message: \"{text}\" }}."),
            ),
            ("pyfluss", format!("fluss.FlussError: FlussError(code={native}): {text}")),
        ],
        (Client::TONIC, _) => vec![
            ("", text.clone()),
            ("wrapped", format!("cannot go on: {text}")),
            ("its status", format!("code: '{text}', message: \"m\"")),
        ],
        // Alone they may be of any database: a name of PostgreSQL stands there, or a severity as it writes one.
        (Client::POSTGRES, _) => {
            let shown = Code::new(Domain::SQLSTATE, native).to_string();
            let characters = &shown["sqlstate:".len()..][..5];
            let class = row.aliases().find(|alias| !alias.contains('_') && *alias != characters);
            vec![
                ("psql", format!("ERROR:  {text}")),
                ("psql, verbose", format!("ERROR:  {characters}: {text}")),
                ("the log with %e", format!("2026-11-26 09:00:00 UTC [7] {characters} ERROR:  {text}")),
                ("lib/pq", format!("pq: {text}")),
                ("pgx", format!("ERROR: {text} (SQLSTATE {characters})")),
                ("JDBC", format!("org.postgresql.util.PSQLException: ERROR: {text}")),
                ("JDBC, its state", format!("x failed: y SQLState: {characters}")),
                ("PDO", format!("SQLSTATE[{characters}]: Y: 7 ERROR:  {text}")),
                ("psycopg", format!("psycopg.errors.{}: {text}", class.unwrap_or("Error"))),
                ("psycopg, its class", format!("raise psycopg.errors.{}", class.unwrap_or("Error"))),
            ]
        }
        (Client::LIBPQ, _) => vec![
            ("psql", format!("psql: error: {text}")),
            ("psycopg", format!("psycopg.OperationalError: consuming input failed: {text}")),
        ],
        // Words of anybody's, which count beside the name of their library.
        (Client::ESPHOME, _) => {
            vec![("its log", format!("[W][wifi:557]: Event: Disconnected ssid='x' reason='{text}'"))]
        }
        (Client::LIBCOAP, _) => {
            vec![("its client", format!("coap: {}.{:02} {text}", native / 100, native % 100))]
        }
        (Client::MODEM_MANAGER, _) if native < 300 => vec![
            ("a modem, with AT+CMEE=2", format!("+CME ERROR: {text}")),
            ("D-Bus", format!("GDBus.Error:org.freedesktop.ModemManager1.Error.MobileEquipment.X: {text}")),
        ],
        (Client::MODEM_MANAGER, _) => vec![
            ("a modem, with AT+CMEE=2", format!("+CMS ERROR: {text}")),
            ("D-Bus", format!("GDBus.Error:org.freedesktop.ModemManager1.Error.Message.X: {text}")),
        ],
        (Client::GAMMU, _) => vec![
            ("its log", format!("CMS Error {native}: \"{text}\"")),
            ("a modem, with AT+CMEE=2", format!("+CMS ERROR: {text}")),
        ],
        _ => vec![("", text.clone()), ("wrapped", format!("cannot go on: {text}"))],
    }
}

#[test]
fn every_text_of_every_client_is_recognised_in_its_forms() {
    let mut counts: BTreeMap<(Client, &str), [usize; 2]> = BTreeMap::new();
    let (mut missed, mut wrapped) = (Vec::new(), BTreeSet::new());
    for table in Domain::ALL.iter().filter_map(|domain| domain.table()) {
        for row in table.rows() {
            let (code, domain) = (row.code(), row.code().domain());
            // The descriptions of JetStream are a column of their own.
            let own = (Client::SERVER, row.text());
            let described = domain == Domain::JETSTREAM && row.context() == 0 && !row.text().is_empty();
            let texts = derrno_codes::prints(&row).iter().copied().chain(described.then_some(own));
            for (client, text) in texts {
                for (form, line) in forms(&row, client, text) {
                    let hit = |line: &str| {
                        recognise(line.as_bytes()).iter().any(|finding| finding.code() == Some(code))
                    };
                    let [hits, all] = counts.entry((client, form)).or_default();
                    *all += 1;
                    if hit(&line) {
                        *hits += 1;
                        continue;
                    }
                    let is_named = || {
                        [domain.name(), domain.system()].iter().any(|name| hit(&format!("{name}: {line}")))
                    };
                    if form == "wrapped" && is_named() {
                        wrapped.insert([client.name().to_owned(), text.to_owned()]);
                    } else {
                        let found = codes(&recognise(line.as_bytes()));
                        let sentence = format!("{client:?} {form}: {line}: wants {code}, gets {found:?}");
                        missed.push((client, form.is_empty() && is_named(), sentence));
                    }
                }
            }
        }
    }
    for ((client, form), [hits, all]) in &counts {
        println!("{:24} {form:24} {hits} of {all}", client.name());
    }
    // Of some clients hardly a text counts but beside the name of the system.
    let counts_alone = |client: &Client| counts.get(&(*client, "")).is_none_or(|[hits, all]| 2 * hits > *all);
    missed.retain(|(client, is_named, _)| !is_named || counts_alone(client));
    let missed: Vec<_> = missed.into_iter().map(|(_, _, sentence)| sentence).collect();
    assert!(missed.is_empty(), "{} missed:\n{}", missed.len(), missed.join("\n"));
    wrapped.retain(|[client, _]| counts.keys().any(|(one, _)| one.name() == client && counts_alone(one)));
    // Inside of somebody's sentence, words that everybody uses say nothing unless the system is named, as is tried
    // above: each such text is listed.
    let mut reader =
        csv::Reader::from_path(root("tests/text/everyday.csv")).expect("tests/text/everyday.csv");
    let listed: BTreeSet<[String; 2]> = reader
        .records()
        .map(|line| {
            let line = line.expect("a line of CSV");
            [0, 1].map(|column| line[column].to_owned())
        })
        .collect();
    let new: Vec<_> = wrapped.difference(&listed).map(|line| line.join(",")).collect();
    assert!(new.is_empty(), "missed in a sentence, not in tests/text/everyday.csv:\n{}", new.join("\n"));
    let stale: Vec<_> = listed.difference(&wrapped).map(|line| line.join(",")).collect();
    assert!(stale.is_empty(), "recognised, remove from tests/text/everyday.csv:\n{}", stale.join("\n"));
}

#[test]
fn a_place_is_told_in_the_line_as_it_was_given() {
    let line = r#"{"log":"\u001b[31mfailed\u001b[0m\npq: relation \"orders\" does not exist\n"}"#;
    let span = recognise(line.as_bytes())[0].span.clone();
    assert!(line[span.clone()].ends_with(r#"relation \"orders\" does not exist"#), "{}", &line[span]);
}

/// Somebody who read a node is not sent to look for a write; and no such line takes the doubt away.
#[test]
fn a_line_about_a_read_speaks_of_no_write() {
    let write = |line: &str| recognise(line.as_bytes())[0].answer([], line).write;
    assert_eq!(write(r#""POST /a HTTP/1.1" 504"#), "Your write may have been applied.");
    assert_eq!(write(r#""GET /a HTTP/1.1" 504"#), "If a write was under way, it may have been applied.");
}

#[test]
fn bytes_that_are_no_text_are_taken_as_they_are() {
    let random: Vec<u8> = (0_u32..300_000).map(|n| (n.wrapping_mul(2_654_435_761) >> 13) as u8).collect();
    for bytes in [
        &b""[..],
        b"\0",
        b"\xff\xfe\0zk: \xff node already exists\0",
        b"err_code=",
        b"[-",
        b"-ERR '",
        b"NATS/1.0 ",
    ] {
        let _ = recognise(bytes);
    }
    let _ = recognise(&random);
    // Every prefix and suffix of a line, so that each form ends in the middle.
    let line = b"zk retcode=-7 KeeperErrorCode = NoNode NATS/1.0 409 x -ERR 'x' {\"code\":\"time_out\"} (code 5) SQLITE_BUSY (517)";
    for cut in 0..line.len() {
        let _ = recognise(&line[..cut]);
        let _ = recognise(&line[cut..]);
    }
}

#[test]
fn a_code_at_the_end_of_a_long_line_is_found_at_its_place() {
    let mut line = b"zookeeper ".repeat(7_000_000);
    let start = line.len();
    line.extend_from_slice(b"KeeperErrorCode = NodeExists for /x");
    let found = recognise(&line);
    let best = found.first().expect("a finding");
    assert_eq!(best.code(), Some(Code::new(Domain::ZOOKEEPER, -110)));
    assert_eq!(best.span.start, start);
    assert_eq!(best.confidence, Confidence::Sure);
}

/// What docs/C.md gives as the reason for having no recogniser in C.
#[test]
fn the_automaton_takes_what_the_page_says() {
    let megabytes = |bytes: usize| [bytes / 1_000_000, bytes / 1_000_000 + 1];
    let (one, scan) = (Recogniser::shared().memory_usage(), Scanner::new().memory_usage());
    let page = derrno_tests::place::read("docs/C.md");
    let mut figures = megabytes(one).into_iter().flat_map(|one| megabytes(scan).map(|scan| (one, scan)));
    let says = |(one, scan)| page.contains(&format!("of about {one} MB on the heap, {scan} more for a scan"));
    assert!(
        figures.any(says),
        "docs/C.md does not say `of about {one} B on the heap, {scan} more for a scan`, in MB"
    );
}

/// The words stay on the host: what a client prints, or a note says, is not in the C library, unless it is also a
/// name, a message or a text of the wire, which are.
#[test]
fn the_c_library_has_none_of_the_clients_texts_and_no_note() {
    let library =
        std::fs::read(derrno_tests::place::library().join("libderrno.so")).expect("the library is built");
    let (mut own, mut texts) = (Vec::new(), Vec::new());
    for row in Domain::ALL.iter().filter_map(|domain| domain.table()).flat_map(|table| table.rows()) {
        own.extend(row.aliases().chain([row.name(), row.message(), row.text()]));
        texts.extend(
            derrno_codes::prints(&row).iter().map(|(_, text)| *text).chain([derrno_codes::note(&row)]),
        );
    }
    texts.retain(|text| text.len() >= 12 && !own.iter().any(|own| own.contains(text)));
    assert!(texts.len() > 300, "only {} texts to look for", texts.len());
    let there: Vec<_> =
        texts.into_iter().filter(|text| memchr::memmem::find(&library, text.as_bytes()).is_some()).collect();
    assert!(there.is_empty(), "in libderrno.so: {there:?}");
}

/// The texts of a gettext catalogue by their English ones, with `{x}` for variable parts in both.
fn catalogue(path: &str) -> BTreeMap<String, String> {
    let bytes =
        std::fs::read(path).unwrap_or_else(|error| panic!("{path}: {error}; `tools/need test` installs it"));
    let number = |at: usize| u32::from_le_bytes(bytes[at..at + 4].try_into().expect("four bytes")) as usize;
    assert_eq!(number(0), 0x9504_12de, "{path} is a catalogue");
    let text = |at: usize| std::str::from_utf8(&bytes[number(at + 4)..][..number(at)]).unwrap_or_default();
    let holes = |text: &str| {
        let mut parts = text.split('%');
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            // `%s`, `%zu`, `%1$s`
            let end =
                part.find(|c: char| c.is_ascii_alphabetic() && !"lzh".contains(c)).map_or(0, |end| end + 1);
            filled += "{x}";
            filled += &part[end..];
        }
        filled
    };
    (0..number(8)).map(|i| (holes(text(number(12) + 8 * i)), holes(text(number(16) + 8 * i)))).collect()
}

/// A text of a row with `{x}` for each variable part, as a catalogue gives it.
fn filled_with_x(text: &str) -> String {
    let (mut filled, mut rest) = (String::new(), text);
    while let Some((literal, tail)) = rest.split_once('{') {
        filled += literal;
        filled += "{x}";
        rest = tail.split_once('}').map_or("", |(_, after)| after);
    }
    filled + rest
}

/// strerror and PostgreSQL in the languages that most logs are in, as Debian's catalogues have them.
#[test]
fn generated_translations_are_those_of_the_catalogues() {
    let mut table = String::new();
    for language in ["de", "es", "fr", "ja", "ru", "zh_CN"] {
        let of = |name: &str| catalogue(&format!("/usr/share/locale/{language}/LC_MESSAGES/{name}.mo"));
        let (libc, postgres) = (of("libc"), of("postgres-15"));
        for row in [Domain::ERRNO, Domain::GAI, Domain::SQLSTATE].iter().filter_map(|domain| domain.table()) {
            for row in row.rows().filter(|row| !row.verdict().is_ok()) {
                let catalogue = if row.code().domain() == Domain::SQLSTATE { &postgres } else { &libc };
                let clients = [Client::STRERROR, Client::GAI_STRERROR, Client::POSTGRES];
                for (_, text) in
                    derrno_codes::prints(&row).iter().filter(|(client, _)| clients.contains(client))
                {
                    let english = filled_with_x(text);
                    // A word alone may be anybody's.
                    let translated = catalogue.get(&english).filter(|text| **text != english);
                    if let Some(text) = translated.filter(|text| text.contains(' ') || !text.is_ascii()) {
                        let code = row.code().to_string();
                        let code = code.split(' ').next().unwrap_or_default();
                        table += &format!("{code}\t{text}\n");
                    }
                }
            }
        }
    }
    let path = root("host/text/src/translations.tsv");
    if writes() {
        std::fs::write(&path, &table).expect("the table is written");
    }
    let written = std::fs::read_to_string(&path).expect("host/text/src/translations.tsv");
    assert!(written == table, "host/text/src/translations.tsv is stale: run `make generate`");
}

/// What stands in the server's source stands in its catalogues, and the texts whose codes a real server gave have the same here.
#[test]
fn the_texts_of_postgresql_are_those_of_its_catalogues() {
    let of = |name: &str| catalogue(&format!("/usr/share/locale/de/LC_MESSAGES/{name}.mo")).into_keys();
    // A text with a plural has both.
    let one = |text: String| text.split('\0').next().unwrap_or_default().to_owned();
    let known: BTreeSet<_> = of("postgres-15").chain(of("plpgsql-15")).map(one).collect();
    let table = derrno_tests::place::read("host/text/src/postgres.tsv");
    let table: BTreeMap<_, _> =
        table.lines().filter_map(|line| line.split_once('\t')).map(|(state, text)| (text, state)).collect();
    assert!(table.len() > 2000, "only {} texts", table.len());
    let unknown: Vec<_> = table.keys().filter(|text| !known.contains(**text)).collect();
    assert!(unknown.is_empty(), "PostgreSQL 15 does not say {unknown:#?}");
    let mut compared = 0;
    for row in Domain::SQLSTATE.table().into_iter().flat_map(|table| table.rows()) {
        for (_, text) in derrno_codes::prints(&row).iter().filter(|(client, _)| *client == Client::POSTGRES) {
            let Some(state) = table.get(filled_with_x(text).as_str()) else { continue };
            let code = row.code().in_context(0).to_string();
            assert!(
                code.contains(&format!(":{state} ")),
                "{text}: {code}, and {state} in host/text/src/postgres.tsv"
            );
            compared += 1;
        }
    }
    assert!(compared > 20, "only {compared} texts were compared");
}

/// Not the line counts but its kind: the same with other names and numbers, in the wrappers of several logs. Each gets its
/// code, and the thing to do that the column `do` has.
#[test]
fn lines_of_a_kind_get_the_same_code_and_advice() {
    let mut reader = csv::Reader::from_path(root("tests/text/kinds.csv")).expect("tests/text/kinds.csv");
    let mut wrong = Vec::new();
    for line in reader.records() {
        let line = line.expect("a line of CSV");
        // `nothing`: a line that has no code, and an answer all the same.
        let want = (&line[1] != "nothing").then(|| code(&line[1]));
        for (n, word, host) in
            [("7", "pump", "db-1"), ("4711", "Orders_eu", "10.1.2.3"), ("90210", "x", "a.test")]
        {
            let filled = line[0].replace("{n}", n).replace("{word}", word).replace("{host}", host);
            let escaped = |text: &str| text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
            let quoted = escaped(&filled);
            for wrapped in [
                filled.clone(),
                format!("Nov 26 09:00:00 host-{n} daemon[{n}]: {filled}"),
                format!("2026-11-26T09:00:00.000Z ERROR [main] c.e.{word} - {filled}"),
                format!("{{\"level\":\"error\",\"ts\":{n},\"msg\":\"{quoted}\"}}"),
                format!("time=\"2026-11-26T09:00:00Z\" level=error msg=\"{quoted}\" attempt={n}"),
                format!("{word}-{n} | {filled}\n    at f ({word}.js:{n}:1)"),
                format!("\x1b[1;31m{filled}\x1b[0m"),
                // Docker's log around that of a program
                format!("{{\"log\":\"{}\\n\"}}", escaped(&format!("{{\"msg\":\"failed\\n{quoted}\"}}"))),
            ] {
                let found = recognise(wrapped.as_bytes());
                let best = found.first().map(Finding::code);
                let fits = best.is_some_and(|best| match (best, want) {
                    (Some(best), Some(want)) => {
                        best == want || want.context() == 0 && best.in_context(0) == want
                    }
                    (best, want) => best == want,
                });
                if !fits {
                    wrong.push(format!("{wrapped}\n    wants {}, gets {:?}", &line[1], codes(&found)));
                    continue;
                }
                let answer = found[0].answer(&found[1..], &wrapped).to_string();
                if !answer.contains(&line[3]) {
                    wrong.push(format!("{wrapped}\n    wants `{}` in: {answer}", &line[3]));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{} lines:\n{}", wrong.len(), wrong.join("\n"));
}
