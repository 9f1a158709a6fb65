//! Tests that scanning a log gives the same results as explaining each of its events.

use std::fs;
use std::path::Path;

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

#[test]
fn scan_and_explain_agree_on_every_event() {
    let mut state = 1_u32;
    let mut random = |bound: usize| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (state >> 16) as usize % bound
    };
    let (mut log, mut events) = (String::new(), Vec::new());
    for example in examples() {
        let json = format!("{example:?}");
        let html = example.replace('"', "&quot;").replace('\'', "&#39;");
        for text in [format!("{json:?}"), json, html, example] {
            let mut lines = vec![TIMESTAMPS[random(TIMESTAMPS.len())].to_owned()];
            for _ in 0..random(5) {
                lines.push(CONTINUATIONS[random(CONTINUATIONS.len())].to_owned());
            }
            // An example with a timestamp of its own would start another event.
            let has_time = text.lines().any(|line| time(line.as_bytes(), 0).is_some());
            match random(lines.len() + 1) {
                at if at > 0 && !has_time => lines.insert(at, text),
                _ => lines[0] += &format!(" {}", text.replace('\n', "\n\t")),
            }
            let event = lines.join("\n");
            events.push(log.len()..log.len() + event.len());
            log += &(event + "\n");
        }
    }

    let mut scanned = Vec::new();
    Scanner::new().scan(log.as_bytes(), |event, found| {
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
