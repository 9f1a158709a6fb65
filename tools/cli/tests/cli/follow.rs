//! `derrno scan --follow`.

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::tool::{Running, derrno, directory, wait_until};

/// Returns error lines that end in the given names.
fn lines(names: &[&str]) -> String {
    names
        .iter()
        .map(|name| format!("KeeperErrorCode = ConnectionLoss for /{name}\n"))
        .collect()
}

fn append(path: &Path, names: &[&str]) {
    File::options()
        .append(true)
        .create(true)
        .open(path)
        .unwrap()
        .write_all(lines(names).as_bytes())
        .unwrap();
}

/// Asserts that the next events come from the lines with these names.
fn expect(follower: &Running, names: &[&str]) {
    for name in names {
        let event: Value = serde_json::from_str(&follower.line()).unwrap();
        assert_eq!(event["line_text"], lines(&[name]).trim_end());
    }
}

/// Follows a new log, and waits until its first line has been read.
fn follow(name: &str) -> (Running, PathBuf) {
    let log = directory(name).join("app.log");
    append(&log, &["first"]);
    let follower = Running::start(derrno(&["scan", "--follow", "--json"]).arg(&log));
    expect(&follower, &["first"]);
    (follower, log)
}

/// Rotates the log between two consecutive polls by the follower.
fn while_stopped(follower: &Running, rotate: impl FnOnce()) {
    follower.signal("STOP");
    wait_until("derrno stops", || follower.status("State") == "T");
    rotate();
    follower.signal("CONT");
}

#[test]
fn no_line_is_lost_when_the_log_is_renamed() {
    let (follower, log) = follow("follow-rename");
    let old = log.with_extension("log.1");
    while_stopped(&follower, || {
        append(&log, &["before"]);
        fs::rename(&log, &old).unwrap();
        append(&log, &["new"]);
    });
    expect(&follower, &["before", "new"]);
    // A writer that has not reopened the log yet
    append(&old, &["late"]);
    expect(&follower, &["late"]);
}

#[test]
fn no_line_is_lost_when_the_log_is_copied_and_truncated() {
    let (follower, log) = follow("follow-truncate");
    // The new contents are longer than the old offset in the first case, and shorter in the second.
    for new in [&["a", "b", "c"][..], &["d"]] {
        while_stopped(&follower, || {
            append(&log, &["before"]);
            fs::copy(&log, log.with_extension("log.1")).unwrap();
            fs::write(
                log.with_extension("log.unrelated"),
                lines(&["unrelated"; 9]),
            )
            .unwrap();
            fs::write(&log, lines(new)).unwrap();
        });
        expect(&follower, &["before"]);
        expect(&follower, new);
    }
    while_stopped(&follower, || fs::write(&log, lines(&["no-copy"])).unwrap());
    expect(&follower, &["no-copy"]);
}

#[test]
fn an_input_that_cannot_be_followed_is_an_error() {
    let compressed = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/data/log.gz");
    for input in ["/no/such/file", "/", compressed] {
        assert_eq!(
            Running::start(&mut derrno(&["scan", "--follow", input])).exit_code(),
            Some(2),
            "{input}"
        );
    }
    let mut follower = Running::start(&mut derrno(&[
        "scan",
        "--follow",
        "--json",
        "/no/such/file",
        "-",
    ]));
    follower.write(lines(&["a"]));
    expect(&follower, &["a"]);
    follower.child.stdin.take();
    assert_eq!(follower.exit_code(), Some(2));
}

#[test]
fn counts_are_printed_while_standard_input_is_quiet() {
    let follower = Running::start(&mut derrno(&[
        "scan",
        "--follow",
        "--metrics",
        "--every",
        "1s",
    ]));
    while follower.line() != "# EOF" {}
}

#[test]
fn repeats_are_limited_except_in_json() {
    let input = lines(&["a"; 30]) + "zk: node already exists\n";
    for (args, expected) in [(&["--repeats", "2"][..], 2), (&[], 10), (&["--json"], 30)] {
        let mut follower = Running::start(derrno(&["scan", "--follow"]).args(args));
        follower.write(&input);
        let printed = std::iter::repeat_with(|| follower.line())
            .take_while(|line| !line.contains("NODEEXISTS"));
        assert_eq!(
            printed
                .filter(|line| line.contains("CONNECTIONLOSS"))
                .count(),
            expected,
            "{args:?}"
        );
    }
}
