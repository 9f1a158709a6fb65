//! Tests what `derrno scan` concludes from a log.

use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::tool::derrno;

const LOSS: &str = "KeeperErrorCode = ConnectionLoss for /x";

fn file(name: &str, text: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("summary-{name}.log"));
    std::fs::write(&path, text).expect("the directory is writable");
    path
}

/// Formats a line that was logged the given number of seconds after midnight on 1 November.
fn line(seconds: u32, text: &str) -> String {
    let (day, hour, minute) = (1 + seconds / 86_400, seconds / 3600 % 24, seconds / 60 % 60);
    format!(
        "2026-11-{day:02} {hour:02}:{minute:02}:{:02} {text}\n",
        seconds % 60
    )
}

fn output(args: &[&str], files: &[PathBuf]) -> String {
    let output = derrno(&["scan"])
        .args(args)
        .args(files)
        .output()
        .expect("derrno starts");
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).expect("the output is UTF-8")
}

/// The objects that `scan --json` prints.
#[derive(Debug)]
struct Scan(Vec<Value>);

impl Scan {
    fn new(args: &[&str], files: &[PathBuf]) -> Scan {
        let text = output(&[&["--json"], args].concat(), files);
        Scan(
            text.lines()
                .map(|line| serde_json::from_str(line).expect("each line is JSON"))
                .collect(),
        )
    }

    fn all(&self, kind: &str) -> Vec<&Value> {
        self.0
            .iter()
            .filter(|object| object["type"] == kind)
            .collect()
    }

    fn summary(&self) -> &Value {
        self.all("summary")[0]
    }
}

/// Returns the data of the HTML report for a log.
fn report(name: &str, log: &str) -> Value {
    let page = output(&["--html", "-"], &[file(name, log)]);
    let (_, data) = page.split_once("id=\"data\">").expect("a data element");
    let (data, _) = data.split_once("</script>").expect("a closing tag");
    serde_json::from_str(data).expect("the data is JSON")
}

#[test]
fn unrecognized_errors_are_counted_and_shown() {
    let mut first = line(0, "INFO starting with no ERROR");
    first.extend((1..=6).map(|n| line(n, &format!("WARN [pool-{n}] pump {n} is running dry"))));
    // The level is on the first line of the event, and the code is on the second.
    first += &line(
        7,
        &format!("ERROR request failed\norg.x.Failure: {LOSS}\n\tat org.x.A(A.java:1)"),
    );
    let second = line(8, "WARN pump 12 is running dry")
        + &line(9, "FATAL the tank burst")
        + &line(90, "INFO done");
    let files = [file("first", &first), file("second", &second)];

    let scan = Scan::new(&[], &files);
    let summary = scan.summary();
    assert_eq!([&summary["recognized"], &summary["unrecognized"]], [1, 8]);
    assert_eq!(
        [&summary["first"], &summary["last"]],
        ["2026-11-01 00:00:00", "2026-11-01 00:01:30"]
    );
    let templates: Value = scan
        .all("unrecognized")
        .iter()
        .map(|one| json!([one["template"], one["count"], one["examples"][0]["line"]]))
        .collect();
    assert_eq!(
        templates,
        json!([["the tank burst", 1, 2], ["pump <*> is running dry", 7, 2]])
    );

    assert!(output(&[], &files).contains("pump <*> is running dry"));
    assert!(output(&["--html", "-"], &files).contains("is running dry"));
}

#[test]
fn frequent_warnings_do_not_hide_a_rare_error() {
    let names = ('a'..='z').map(|letter| line(0, &format!("WARN {letter}pump is dry")).repeat(3));
    let log = names.collect::<String>()
        + &line(1, "ERROR the tank burst")
        + &line(1, "FATAL the roof fell");
    assert!(output(&[], &[file("rare", &log)]).contains("the tank burst"));
}

#[test]
fn templates_do_not_reveal_credentials() {
    let files = [file(
        "secret",
        &line(
            0,
            "ERROR cannot open https://ann:opensesame@example.org/pump",
        ),
    )];
    for args in [&[][..], &["--json"], &["--html", "-"]] {
        let text = output(args, &files);
        assert!(
            text.contains("example.org/pump") && !text.contains("opensesame"),
            "{text}"
        );
    }
    assert_eq!(Scan::new(&[], &files).summary()["masked"], 1);
}

#[test]
fn only_selects_notices_by_their_verdict() {
    let log = [
        "ERROR create failed: KeeperErrorCode = ConnectionLoss for /x",
        "INFO [QuorumCnxManager@514] - Have smaller server identifier, so dropping the connection: (myId:1 --> sid:3)",
        "INFO [Leader@819] - Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]",
        "WARN the pump is dry",
        "ERROR the tank burst",
    ];
    let files = [file("only", &log.map(|text| line(0, text)).concat())];
    let selected = |word| -> Vec<u64> {
        let scan = Scan::new(&["--only", word], &files);
        let mut lines: Vec<_> = scan
            .0
            .iter()
            .filter_map(|one| one["examples"][0]["line"].as_u64())
            .collect();
        lines.sort_unstable();
        lines
    };
    assert_eq!(selected("maybe_applied"), [1]);
    assert_eq!(selected("warning"), [1, 3, 4]);
    assert_eq!(selected("info"), [2]);
    assert_eq!(selected("connection_lost"), [1]);
}

#[test]
fn rows_are_ranked_by_the_level_in_the_log_first() {
    // The most severe and most frequent codes have the lowest levels.
    let log = [
        line(0, "INFO sqlite3: SQLITE_CORRUPT").repeat(9),
        line(1, "INFO starting\npanicked at sqlite3: SQLITE_NOTADB").repeat(5),
        line(2, "WARN sqlite3: SQLITE_FULL").repeat(3),
        line(3, &format!("INFO {LOSS}")),
        line(4, &format!("ERROR {LOSS}")),
        line(5, "FATAL the tank burst"),
    ]
    .concat();
    let files = [file("ranked", &log)];
    let expected = [
        ("fatal", "tank"),
        ("error", "ERROR Keeper"),
        ("warning", "SQLITE_FULL"),
        ("none", "SQLITE_NOTADB"),
        ("info", "SQLITE_CORRUPT"),
    ];
    let (scan, report) = (Scan::new(&[], &files), report("ranked", &log));
    for (at, (level, words)) in expected.into_iter().enumerate() {
        for row in [&scan.0[at], &report["rows"][at]["series"][0]] {
            assert_eq!(row["level"], level);
        }
        assert!(scan.0[at]["examples"].to_string().contains(words));
    }
    let text = output(&[], &files);
    let offsets = expected.map(|(_, words)| text.find(words).expect("a row"));
    assert!(offsets.is_sorted(), "{text}");
}

#[test]
fn the_messages_of_one_notice_share_a_row() {
    let log = [
        "Connection broken for id 1, my id = 3",
        "Interrupting SendWorker",
        "Send worker leaving thread",
    ]
    .map(|text| line(0, &format!("WARN [QuorumCnxManager] - {text}")));
    let files = [file("notice", &log.concat())];
    assert_eq!(Scan::new(&[], &files).0[0]["count"], log.len());
}

#[test]
fn the_report_opens_on_the_errors_and_has_examples_of_stray_events() {
    const DAY: u32 = 86_400;
    const START: u32 = 9 * DAY;
    // Warnings count only if there are no errors.
    for (level, noise) in [("ERROR", "WARN"), ("WARN", "INFO")] {
        let error = |at| line(at, &format!("{level} the pump is dry"));
        let mut log = error(0);
        log.extend((0..=24).map(|minute| error(START + minute * 60)));
        log += &line(20 * DAY, &format!("{noise} {LOSS}")).repeat(200);
        log += &error(27 * DAY);
        let data = report("focus", &log);
        let number = |value: &Value| value.as_u64().expect("a number");
        let focus = [0, 1].map(|end| number(&data["focus"][end]) * number(&data["step"]) / 1000);
        assert_eq!(focus, [START, START + 24 * 60].map(u64::from));
        let examples = data["rows"][0]["series"][0]["examples"]
            .as_array()
            .expect("an array");
        assert!(examples.iter().any(|one| one["time"] == data["span"][1]));
    }
}

#[test]
fn a_merged_file_without_a_time_zone_is_flagged() {
    let files = [
        file("zoned", "2026-11-01T00:00:00+01:00 WARN the pump is dry\n"),
        file("zoneless", &line(0, "INFO x")),
    ];
    assert_eq!(
        Scan::new(&[], &files).summary()["files_without_zone"],
        json!([files[1]])
    );
    assert_eq!(
        Scan::new(&[], &files[1..]).summary()["files_without_zone"],
        json!([])
    );
}

#[test]
fn a_shortened_example_keeps_the_error() {
    let padding = "é ".repeat(5000);
    let scan = Scan::new(
        &[],
        &[file(
            "wide",
            &line(0, &format!("ERROR {padding}{LOSS} {padding}")),
        )],
    );
    let text = scan.all("code")[0]["examples"][0]["line_text"]
        .as_str()
        .expect("a string");
    assert!(text.contains(LOSS) && text.chars().count() <= 300, "{text}");
}

#[test]
fn facts_split_the_events_of_a_code_only_if_they_change_its_verdict() {
    let log = ["+not_sent", "+sent_once", ""]
        .map(|facts| line(0, &format!("ERROR zookeeper:-4{facts} CONNECTIONLOSS")));
    let scan = Scan::new(&[], &[file("facts", &log.concat())]);
    let rows = scan.all("code").into_iter();
    let rows: Value = rows
        .map(|row| json!([row["effect"], row["count"]]))
        .collect();
    assert_eq!(rows, json!([["maybe_applied", 2], ["not_applied", 1]]));
}

#[test]
fn a_rare_event_outranks_frequent_errors_only_if_it_is_fatal() {
    let log = [
        ("k8s-dqlite: list failed: context canceled", 1),
        ("exec: database is locked (code 5)", 30),
        ("the pump is dry", 20),
        ("sqlite3: SQLITE_CORRUPT", 2),
    ]
    .map(|(text, count)| line(0, &format!("ERROR {text}")).repeat(count));
    let scan = Scan::new(&[], &[file("frequent", &log.concat())]);
    let counts = scan.0.iter().filter_map(|row| row["count"].as_u64());
    assert_eq!(counts.collect::<Vec<_>>(), [2, 30, 20, 1]);
}

#[test]
fn an_event_with_an_attempt_in_doubt_has_its_own_row() {
    const REJECTED: &str = "nats: no responders available for request";
    let log = line(0, &format!("ERROR {REJECTED}")).repeat(2)
        + &line(
            1,
            &format!("ERROR failed:\n#1: nats: timeout\n#2: {REJECTED}"),
        );
    let scan = Scan::new(&[], &[file("attempts", &log)]);
    let rows = scan.all("code").into_iter();
    let rows: Value = rows
        .map(|row| json!([row["effect"], row["count"]]))
        .collect();
    assert_eq!(rows, json!([["not_applied", 2], ["maybe_applied", 1]]));
}

/// Errors without a level cannot be counted, so a share of the log's errors would be a guess.
#[test]
fn the_summary_states_no_percentage() {
    let log = line(0, &format!("ERROR {LOSS}")) + &line(1, "the pump failed").repeat(99);
    assert!(!output(&[], &[file("share", &log)]).contains('%'));
}

#[test]
fn the_summary_says_that_it_does_not_count_an_unknown_notation() {
    let unknown = line(0, "<<Fehler>> the pump failed");
    let mixed = unknown.clone() + &line(1, "ERROR the valve failed");
    for log in [unknown, mixed] {
        let text = output(&[], &[file("notation", &log)]).replace('\n', " ");
        assert!(text.contains("unknown notation"), "{text}");
    }
}
