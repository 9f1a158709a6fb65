//! Tests that scanning a log gives the same results as explaining each of its events.

use std::fs;
use std::path::Path;

use derrno_text::report::{Log, Options};
use derrno_text::{Confidence, Recognizer, Scanner, last_event, time};
use toml::Value;

/// Lines that may follow the first line of an event.
const CONTINUATIONS: [&str; 6] = [
    "",
    "\tat a.B.c(B.java:1)",
    "The driver has not heard from its peer.",
    "Caused by: a.BException: c",
    "a.BException: NotAfter: Mon Jan 05 10:00:00 UTC 2026",
    "Traceback (most recent call last):",
];

const TIMESTAMPS: [&str; 3] = [
    "2026-01-05 10:00:00,000 app -",
    "[7] 2026/01/05 10:00:00.000000 [app]",
    "Jan  5 10:00:00 host app[7]: job 7:",
];

fn collect_examples(value: &Value, examples: &mut Vec<String>) {
    examples.extend(
        value
            .get("example")
            .and_then(Value::as_str)
            .map(str::to_owned),
    );
    let members = value
        .as_table()
        .into_iter()
        .flat_map(|table| table.values());
    for child in members.chain(value.as_array().into_iter().flatten()) {
        collect_examples(child, examples);
    }
}

/// Returns the example of every pattern in `systems/`.
fn examples() -> Vec<String> {
    let mut examples = Vec::new();
    let systems = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../systems");
    for system in fs::read_dir(systems)
        .unwrap()
        .map(|entry| entry.unwrap().path())
    {
        let files = ["patterns.toml", "notices.toml"].map(|file| system.join(file));
        for file in files.iter().filter(|file| file.exists()) {
            let table = fs::read_to_string(file).unwrap().parse().unwrap();
            collect_examples(&Value::Table(table), &mut examples);
        }
    }
    examples.sort();
    examples
}

fn has_warning_level(scanner: &Scanner, text: &str) -> bool {
    let mut log = Log::new(scanner, Options::default());
    log.begin("example");
    log.push(text.as_bytes());
    log.end();
    log.summary().recognized() + log.summary().unrecognized() > 0
}

#[test]
fn scan_and_explain_agree_on_every_event() {
    let mut state = 1_u32;
    let mut random = |bound: usize| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (state >> 16) as usize % bound
    };
    let (scanner, mut log, mut events) = (Scanner::new(), String::new(), Vec::new());
    for example in examples() {
        let json = format!("{example:?}");
        let html = example.replace('"', "&quot;").replace('\'', "&#39;");
        for text in [format!("{json:?}"), json, html, example] {
            let mut lines = vec![TIMESTAMPS[random(TIMESTAMPS.len())].to_owned()];
            for _ in 0..random(5) {
                lines.push(CONTINUATIONS[random(CONTINUATIONS.len())].to_owned());
            }
            // An example with a timestamp or a level of its own would start another event.
            let has_time = text.lines().any(|line| time(line.as_bytes(), 0).is_some());
            let has_header = has_time || has_warning_level(&scanner, &text);
            match random(lines.len() + 1) {
                at if at > 0 && !has_header => lines.insert(at, text),
                _ => lines[0] += &format!(" {}", text.replace('\n', "\n\t")),
            }
            let event = lines.join("\n");
            events.push(log.len()..log.len() + event.len());
            log += &(event + "\n");
        }
    }

    let mut scanned = Vec::new();
    scanner.scan(log.as_bytes(), |event, found| {
        scanned.push((event, found.to_vec()))
    });
    assert!(scanned.len() > events.len() / 2);
    let mut scanned = scanned.into_iter();
    for event in events {
        let text = &log[event.clone()];
        assert_eq!(
            last_event(&log.as_bytes()[..=event.end]),
            event.start,
            "{text}"
        );
        let found = Recognizer::shared().recognize(text.as_bytes());
        if found
            .first()
            .is_some_and(|best| best.confidence <= Confidence::Likely)
        {
            assert_eq!(scanned.next(), Some((event, found)), "{text}");
        }
    }
    assert_eq!(scanned.next(), None);
}

#[test]
fn an_unindented_message_does_not_split_a_stack_trace() {
    let event = "2026-01-05 10:00:00,000 ERROR app - Unable to connect to database\n\
        com.mysql.cj.jdbc.exceptions.CommunicationsException: Communications link failure\n\n\
        The last packet sent successfully to the server was 0 milliseconds ago.\n\
        \tat java.sql.DriverManager.getConnection(DriverManager.java:677)\n\
        Caused by: java.net.NoRouteToHostException: No route to host (Host unreachable)";
    let mut lengths = Vec::new();
    Scanner::new().scan(event.as_bytes(), |span, _| lengths.push(span.len()));
    assert_eq!(lengths, [event.len()]);
}

/// Asserts that a log of these events is split into exactly them. Each event must have a code.
fn assert_events(scanner: &Scanner, events: &[&str]) {
    let (log, mut scanned) = (events.join("\n"), Vec::new());
    scanner.scan(log.as_bytes(), |span, _| scanned.push(&log[span]));
    assert_eq!(scanned, events);
}

/// Lines with a timestamp, after which a log may have no other.
const HEADERS: [&str; 3] = [
    "=~=~= PuTTY log 2026.01.05 10:00:00 =~=~= errno:104 ECONNRESET",
    "E (412) pump: errno:104 ECONNRESET",
    "2026-01-05 10:00:00,123 INFO errno:104 ECONNRESET",
];

#[test]
fn a_line_with_its_own_level_starts_an_event() {
    let scanner = Scanner::new();
    for level in [
        "[   900][W][net.cpp:7] send():",
        "Connecting..[  2210][E][pump.cpp:57]",
        "\x1b[0;33m[W][wifi:536]:",
        "[E/pump.drv]",
        "<err> app:",
        "E:",
        "ERROR",
        "\x1b[31mERROR\x1b[0m",
        "FATAL:",
        "ERROR:root:",
        "ERROR at least one Error:",
        "[error]",
        "[main] WARN a.B -",
        "11930:23:08 [OSS][Error]",
        "level=error",
    ] {
        let first = format!("{level} errno:28 ENOSPC\nand a line without a level");
        let second = format!("{level} ESP_ERR_NO_MEM: Error 1\r");
        for header in HEADERS {
            assert_events(&scanner, &[header, &first, &second, &first]);
        }
    }
}

/// Stack traces with lines that quote a level, or begin with one.
const TRACES: [&str; 15] = [
    "Traceback (most recent call last):\n  File \"db.py\", line 9\n\
     psycopg2.errors.UniqueViolation: duplicate key value violates unique constraint \"a\"\n\
     DETAIL:  Key (id)=(7) already exists.\n\
     WARNING:  there is no transaction in progress\n\n\
     The above exception was the direct cause of the following exception:\n\n\
     Traceback (most recent call last):\n  File \"shop.py\", line 4\n\
     sqlalchemy.exc.IntegrityError: duplicate key\n\
     [SQL: INSERT INTO a VALUES ('ERROR')]\n[parameters: [(1,), [2], ('ERROR',)]]",
    "Traceback (most recent call last):\n  File \"db.py\", line 3\n\
     psycopg2.OperationalError: FATAL:  password authentication failed for user \"shop\"\n\
     FATAL:  no pg_hba.conf entry for host \"10.0.0.2\"\n",
    "Traceback (most recent call last):\n  File \"job.py\", line 3\n\
     RuntimeError: the command failed\nstderr:\nERROR: errno:28 ENOSPC",
    "java.lang.IllegalStateException: Logback configuration error detected: \n\
     ERROR in a.B - openFile() failed. java.io.IOException: errno:28 ENOSPC\n\tat a.B.c(B.java:1)",
    "PG::ConnectionBad (FATAL:  errno:28 ENOSPC\nFATAL:  no pg_hba.conf entry\n):",
    "panic: it failed:\nERROR: errno:28 ENOSPC\n\ngoroutine 1 [running]:\nmain.main()\n\t/a.go:1",
    "a.BException: it failed:\nERROR: errno:28 ENOSPC\nand the Exception went on\n\tat a.B.c(B.java:1)",
    "org.postgresql.util.PSQLException: ERROR: deadlock detected\n\tat a.B.c(B.java:1)",
    "a.PersistenceException: \n### Error updating database.  Cause: a.PSQLException: ERROR: errno:28 ENOSPC\n\
     ; ERROR: no space; nested exception is a.PSQLException\n\tat a.B.c(B.java:1)",
    "java.io.IOException: the command failed:\nERROR: errno:28 ENOSPC\n[ERROR] giving up\n\tat a.B.c(B.java:1)\n\
     Caused by: a.B: its output was\nWARNING: the disk is full\n\tat a.B.c(B.java:1)",
    "Error: connect ECONNREFUSED 10.0.0.2:5432\n    at afterConnect (node:net:1555:16)",
    "error: errno:28 ENOSPC\n    at Parser.parseErrorMessage (parser.js:287:98)",
    "[error] \tat a.B.c(B.java:1)\n[error] Caused by: a.B: errno:28 ENOSPC\n[error] \t... 2 more",
    "S3Exception: errno:28 ENOSPC\n<?xml version=\"1.0\"?>\n<Error><Code>NoSuchBucket</Code></Error>",
    "PHP Fatal error:  Uncaught PDOException: errno:28 ENOSPC\nFATAL:  password authentication failed\nStack trace:\n#0 {main}",
];

#[test]
fn a_stack_trace_stays_whole_and_ends_at_the_next_record() {
    let scanner = Scanner::new();
    for trace in TRACES {
        let timed = format!("2026-01-05 10:00:00,123 ERROR order 7 failed\n{trace}");
        let untimed = format!("ERROR:root:order 8 failed\n{trace}");
        assert_events(
            &scanner,
            &[&timed, &untimed, &untimed, "ERROR:    errno:32 EPIPE"],
        );
    }
}

#[test]
fn a_trace_with_a_level_on_every_line_is_one_event() {
    let trace = "[error] a.BException: errno:28 ENOSPC\n[error]   Detail: errno:32 EPIPE\n\
                 [error] \tat a.B.c(B.java:1) ~[a.jar:1]";
    assert_events(&Scanner::new(), &[HEADERS[0], trace, trace]);
}

#[test]
fn a_stack_trace_does_not_swallow_the_records_around_it() {
    let events = [
        HEADERS[0],
        "[ERROR] Error connecting: errno:28 ENOSPC",
        "[WARN] [errno:32 EPIPE]",
        "[ERROR] it failed: Error: errno:28 ENOSPC\n    at f (a.js:1:1)",
        "ERROR:    it failed\nTraceback (most recent call last):\n  File \"a.py\", line 1\n\
         OSError: errno:28 ENOSPC\nINFO:     ok",
        "WARNING:  errno:32 EPIPE",
    ];
    assert_events(&Scanner::new(), &events);
}

#[test]
fn a_level_below_its_timestamp_does_not_start_an_event() {
    let record = "Jan 05, 2026 10:00:00 AM io.nats.client.impl.ErrorListenerLoggerImpl errorOccurred\n\
                  SEVERE: errno:104 ECONNRESET";
    assert_events(&Scanner::new(), &[record, "SEVERE: errno:32 EPIPE", record]);
}
