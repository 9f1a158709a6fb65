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

    fn highlight(&self, topic: &str) -> Option<&Value> {
        self.summary()["story"]
            .as_array()
            .expect("an array")
            .iter()
            .find(|one| one["topic"] == topic)
    }
}

#[test]
fn unrecognised_errors_are_counted_and_shown() {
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
    assert_eq!([&summary["recognised"], &summary["unrecognised"]], [1, 8]);
    assert_eq!(
        [&summary["first"], &summary["last"]],
        ["2026-11-01 00:00:00", "2026-11-01 00:01:30"]
    );
    let templates: Value = scan
        .all("unrecognised")
        .iter()
        .map(|one| json!([one["template"], one["count"], one["examples"][0]["line"]]))
        .collect();
    assert_eq!(
        templates,
        json!([["the tank burst", 1, 2], ["pump <*> is running dry", 7, 2]])
    );
    assert_eq!(
        scan.highlight("most_severe").expect("a finding")["subject"],
        "the tank burst"
    );

    assert!(output(&[], &files).contains("pump <*> is running dry"));
    assert!(output(&["--html", "-"], &files).contains("is running dry"));
    assert!(output(&["--metrics"], &files).contains("\nderrno_unrecognised_total 8\n"));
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
fn scattered_events_did_not_persist() {
    let persisted = |name, interval: u32| {
        let log: String = (0..28)
            .map(|n| line(n * interval, &format!("ERROR {LOSS}")))
            .collect();
        Scan::new(&[], &[file(name, &log)]).all("code")[0]["persisted_seconds"].clone()
    };
    assert_eq!(persisted("daily", 86_400), Value::Null);
    assert_eq!(persisted("continuous", 10), 270);
}

#[test]
fn the_story_has_the_most_severe_finding_and_the_biggest_burst() {
    let mut log = line(0, "INFO KeeperErrorCode = NodeExists for /x");
    log.extend((0..10).map(|n| line(600 + n, "WARN the valve is slow")));
    log.extend((0..100).map(|n| line(3600 + n, "WARN the pump is dry")));
    log += &line(
        7200,
        "ERROR sqlite3: SQLITE_CORRUPT: database disk image is malformed",
    );
    let scan = Scan::new(&[], &[file("story", &log)]);
    assert_eq!(
        scan.highlight("most_severe").expect("a finding")["subject"],
        "sqlite:11 SQLITE_CORRUPT"
    );
    let burst = scan.highlight("burst").expect("a burst");
    assert_eq!(
        [&burst["first"], &burst["last"]],
        ["2026-11-01 01:00:00", "2026-11-01 01:01:39"]
    );
    assert_eq!(burst["subject"], "the pump is dry");

    let steady: String = (0..1000)
        .map(|n| line(n * 7, "WARN the pump is dry"))
        .collect();
    assert_eq!(
        Scan::new(&[], &[file("steady", &steady)]).highlight("burst"),
        None
    );
}

#[test]
fn a_frozen_leader_is_identified() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/frozen-leader");
    let files = [
        "shop.log",
        "zookeeper-1.log",
        "zookeeper-2.log",
        "zookeeper-3.log",
    ]
    .map(|name| directory.join(name));
    let scan = Scan::new(&[], &files);
    assert_eq!(
        scan.highlight("leader_change").expect("an election")["silent_file"],
        json!(files[3])
    );
    assert!(scan.highlight("writes_in_doubt").is_some());

    // Without the old leader's log, nothing shows that the leader was frozen. The server logs do
    // not show any in-doubt writes.
    let scan = Scan::new(&[], &files[1..3]);
    assert_eq!(
        scan.highlight("leader_change").expect("an election")["silent_file"],
        Value::Null
    );
    assert_eq!(scan.highlight("writes_in_doubt"), None);
}

#[test]
fn an_election_at_startup_is_not_an_incident() {
    let elected = line(5, "INFO 8e9e became leader at term 3");
    assert_eq!(
        Scan::new(&[], &[file("startup", &elected)]).highlight("leader_change"),
        None
    );
    let log = line(4, "INFO raft.node: 8e9e lost leader 91bc at term 3") + &elected;
    assert!(
        Scan::new(&[], &[file("failover", &log)])
            .highlight("leader_change")
            .is_some()
    );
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
fn facts_do_not_split_the_events_of_a_code() {
    let log = ["", "+sent_once", "+resent"]
        .map(|facts| line(0, &format!("ERROR failed: errno:2{facts} ENOENT")));
    let metrics = output(&["--metrics"], &[file("facts", &log.concat())]);
    let counts = metrics.lines();
    let counts = counts.filter(|line| line.starts_with("derrno_errors_total"));
    let counts: Vec<_> = counts.filter_map(|line| line.rsplit(' ').next()).collect();
    assert_eq!(counts, ["3"], "{metrics}");
}
