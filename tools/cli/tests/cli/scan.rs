//! Tests `derrno scan` on the command line.

use std::path::PathBuf;

use crate::tool::{derrno, fails};

const LOG: &str = "\
2026-11-26T00:05:35Z INFO all is well
2026-11-26T00:05:36Z ERROR KeeperErrorCode = ConnectionLoss for /x
2026-11-26T00:05:37Z ERROR nats: wrong last sequence: 65
{\"ts\":\"2026-11-26T00:05:38Z\",\"msg\":\"KeeperErrorCode = ConnectionLoss for /y\"}
2026-11-26T00:05:39Z WARN retry: driver: bad connection
nothing of ours: connection refused, already exists, no such host
";

/// A line with a code and conclusive evidence of its cause.
const PROOF: &str =
    "ERROR KeeperErrorCode = ConnectionLoss for /x: Packet len10350856 is out of range!\n";

fn file(name: &str, bytes: &[u8]) -> PathBuf {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, bytes).expect("the file is writable");
    path
}

/// Parses the JSON objects for codes and events.
fn objects(text: &str) -> Vec<serde_json::Value> {
    text.lines()
        .map(|line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{line}: {error}")))
        .filter(|object: &serde_json::Value| object["type"] == "code" || object["type"] == "event")
        .collect()
}

/// Runs the program and returns its standard output and standard error.
fn scanned(args: &[&str]) -> (String, String) {
    let output = derrno(args).output().expect("derrno starts");
    assert!(
        output.status.success(),
        "derrno {args:?}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    let text = |bytes| String::from_utf8(bytes).expect("derrno prints UTF-8");
    (text(output.stdout), text(output.stderr))
}

#[test]
fn codes_are_counted() {
    let log = file("counted.log", LOG.as_bytes());
    let log = log.to_str().expect("a UTF-8 path");
    let found = objects(&scanned(&["scan", "--json", "--examples", "5", log]).0);
    assert_eq!(found.len(), 3, "{found:?}");
    let loss = found
        .iter()
        .find(|one| one["native"] == -4)
        .expect("CONNECTIONLOSS");
    assert_eq!([&loss["count"], &loss["sure"]], [2, 2]);
    assert_eq!(
        [&loss["first"], &loss["last"]],
        ["2026-11-26 00:05:36", "2026-11-26 00:05:38"]
    );
    assert_eq!(loss["examples"][1]["line"], 4);
    let text = scanned(&["scan", log]).0;
    assert!(
        text.contains(" 2  zookeeper:-4 CONNECTIONLOSS") && text.contains(&format!("{log}:2: ")),
        "{text}"
    );
}

#[test]
fn a_cause_is_stated_only_if_a_line_proves_it() {
    let causes = |log: &str| {
        let log = file("causes.log", log.as_bytes());
        let found = objects(&scanned(&["scan", "--json", log.to_str().expect("a UTF-8 path")]).0);
        found[0]["causes"].as_array().expect("an array").len()
    };
    let plain = "ERROR KeeperErrorCode = ConnectionLoss for /x\n";
    assert_eq!(causes(plain), 0);
    assert_eq!(causes(PROOF), 1);
    assert_eq!(causes(&(plain.repeat(20) + PROOF)), 1);
    assert_eq!(causes(&(plain.repeat(300) + &PROOF.repeat(300))), 1);
}

/// Stack traces from two clients. Each spans many lines and contains several codes.
const TRACES: &str = r#"2026-11-26 00:05:35,123 ERROR sink: not written
java.io.IOException: Unrecoverable exception from the writer
	at org.apache.fluss.flink.sink.writer.FlinkSinkWriter.checkAsyncException(FlinkSinkWriter.java:283)
Caused by: org.apache.fluss.exception.TimeoutException: a
	... 2 more
Caused by: org.apache.fluss.exception.TableNotExistException: orders
2026-11-26 00:06:35,123 ERROR client: not asked
Traceback (most recent call last):
  File "client.py", line 3, in ask
    raise self._exception
kazoo.exceptions.ConnectionLoss

During handling of the above exception, another exception occurred:

Traceback (most recent call last):
  File "client.py", line 5, in ask
kazoo.exceptions.NoNodeError
"#;

#[test]
fn a_stack_trace_is_one_event_with_the_code_of_its_root_cause() {
    let log = file("traces.log", TRACES.as_bytes());
    let found = objects(&scanned(&["scan", "--json", log.to_str().expect("text")]).0);
    let codes: Vec<_> = found
        .iter()
        .map(|one| (one["code"].as_str().expect("a code"), &one["count"]))
        .collect();
    assert_eq!(codes.len(), 2, "{codes:?}");
    assert!(
        codes
            .iter()
            .any(|(code, count)| code.contains("TableNotExist") && **count == 1),
        "{codes:?}"
    );
    assert!(
        codes
            .iter()
            .any(|(code, count)| code.contains("ConnectionLoss") && **count == 1),
        "{codes:?}"
    );
    let java = found
        .iter()
        .find(|one| one["domain"] == "fluss_java")
        .expect("a Fluss class");
    assert_eq!(java["examples"][0]["line"], 6);
}

#[test]
fn color_codes_are_stripped() {
    let log = file(
        "colors.log",
        b"\x1b[1;31mERROR\x1b[0m exec: \x1b[1mdatabase is locked\x1b[0m\n",
    );
    let (out, _) = scanned(&["scan", log.to_str().expect("text")]);
    assert!(
        out.contains("sqlite:5 ") && out.contains(":1: ERROR exec: database is locked\n"),
        "{out}"
    );
}

#[test]
fn the_summary_links_to_the_source_of_a_proven_cause() {
    let log = file("source.log", PROOF.as_bytes());
    let log = log.to_str().expect("text");
    let found = objects(&scanned(&["scan", "--json", log]).0);
    let source = found[0]["causes"][0]["source"].as_str().expect("a source");
    assert!(source.starts_with("https://") && scanned(&["scan", log]).0.contains(source));
}

#[test]
fn an_unknown_filter_is_an_error() {
    assert!(fails(&["scan", "--only", "happy"], 2).contains("happy"));
}

#[test]
fn the_verdict_does_not_depend_on_the_words_around_the_code() {
    let lines = ["INSERT INTO jobs", "INSERT INTO handshake", "SELECT 1"]
        .map(|request| format!("ERROR {request} failed: leadership lost (10506)\n"));
    let input = std::fs::File::open(file("verdicts.log", lines.concat().as_bytes()))
        .expect("the file is readable");
    let mut scan = derrno(&["scan", "--json", "--only", "maybe_applied"]);
    let output = scan.stdin(input).output().expect("derrno starts");
    let found = objects(&String::from_utf8_lossy(&output.stdout));
    assert_eq!(found[0]["count"], lines.len(), "{found:?}");
    assert_eq!(
        [&found[0]["effect"], &found[0]["doubt"]],
        ["maybe_applied", "unknown"]
    );
}

#[test]
fn a_count_of_one_is_singular() {
    let log = file("singular.log", PROOF.as_bytes());
    let (out, error) = scanned(&["scan", log.to_str().expect("text")]);
    for count in ["1 event", "1 line", "1 file"] {
        for text in [&out, &error] {
            assert!(
                text.contains(count) && !text.contains(&format!("{count}s")),
                "{text}"
            );
        }
    }
}
