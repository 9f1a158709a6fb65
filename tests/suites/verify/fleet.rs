//! Runs examples/fleet on a small data set with each query engine, and tests the integrations with
//! OpenTelemetry, Prometheus, Grafana, journald and rsyslog.

use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant, SystemTime};

use derrno_tests::workspace::{
    self, fleet_python, read, root, run, scratch, stdout, tool, unpacked,
};

#[test]
fn every_engine_returns_the_same_results() {
    let data = scratch("fleet").join("data");
    let fleet = |args: &[&str]| {
        let mut python = Command::new(fleet_python());
        python
            .arg(root("examples/fleet/fleet.py"))
            .arg("--data")
            .arg(&data)
            .args(args);
        // The jobs are short, so limit JIT compilation.
        python.env(
            "DERRNO",
            workspace::prepared("tools/bin/derrno", "setup-verify"),
        ); // the build with Parquet support
        python.env(
            "JAVA_TOOL_OPTIONS",
            "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
        );
        python
    };
    run(&mut fleet(&["make", "200000", "--devices", "1000"]));
    // The script fails if the engines disagree.
    let output = stdout(&mut fleet(&["ask", "--cores", "2"]));
    for engine in ["DuckDB", "Polars", "ClickHouse", "Spark"] {
        assert!(output.contains(&format!("| {engine} | 2 | ")), "{output}");
    }
    // The ZooKeeper leader froze at 22:17, so the earliest error must be the resulting connection
    // loss.
    let first = output
        .lines()
        .skip_while(|line| *line != "began_first: 3 rows")
        .nth(1);
    assert!(
        first
            .is_some_and(|line| line.contains(" 22:1") && line.contains("zookeeper:-4 CONNECTION")),
        "{output}"
    );
}

#[test]
fn opentelemetry_exports_the_documented_attributes() {
    run(Command::new(fleet_python())
        .arg(root("tests/programs/python/otlp.py"))
        .arg(root("docs/PYTHON.md")));
}

#[test]
fn prometheus_raises_the_alerts() {
    run(workspace::server("usr/bin/promtool")
        .args(["test", "rules"])
        .arg(root("examples/fleet/alerts_test.yml")));
}

#[test]
fn grafana_dashboard_is_valid_and_prometheus_answers_its_queries() {
    let mut python = Command::new(fleet_python());
    python
        .arg(root("tests/programs/python/dashboard.py"))
        .arg(root("examples/fleet/dashboard.json"))
        .arg(tool());
    run(python.arg(scratch("fleet-dashboard")));
}

/// Returns the command given in docs/TOOL.md for a program, with its paths replaced.
fn documented_command(program: &str, paths: &[(&str, &str)]) -> String {
    let page = read("docs/TOOL.md");
    let line = page
        .lines()
        .find(|line| line.starts_with(&format!("| {program} | `")));
    let line = line.unwrap_or_else(|| panic!("docs/TOOL.md: no line for {program}"));
    let mut command = line
        .split('`')
        .nth(1)
        .expect("a command")
        .replace("\\|", "|");
    for (documented, actual) in paths {
        assert!(
            command.contains(documented),
            "docs/TOOL.md: expected `{documented}` in: {command}"
        );
        command = command.replace(documented, actual);
    }
    command
}

/// A child process that is killed when dropped.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

const LOST: &str = "KeeperErrorCode = ConnectionLoss for /jobs/7";

#[test]
fn journald_lines_are_scanned() {
    let journal = scratch("fleet-journald").join("app.journal");
    let add = |number: u32| {
        let mut remote = workspace::server("usr/lib/systemd/systemd-journal-remote");
        remote
            .arg("-o")
            .arg(&journal)
            .arg("-")
            .stdin(Stdio::piped())
            .stderr(Stdio::null());
        let mut remote = remote.spawn().expect("systemd-journal-remote runs");
        // Use the current time, because journald rotates a file that has entries with future
        // timestamps.
        let now = SystemTime::UNIX_EPOCH
            .elapsed()
            .expect("after 1970")
            .as_micros();
        let entry = format!(
            "__REALTIME_TIMESTAMP={now}\n__MONOTONIC_TIMESTAMP={number}\n_BOOT_ID={:032}\nMESSAGE={LOST}{number}\n\n",
            1
        );
        std::io::Write::write_all(&mut remote.stdin.take().expect("a pipe"), entry.as_bytes())
            .expect("the process reads its input");
        assert!(remote.wait().expect("the process exits").success());
    };
    add(1);
    let follow = format!(
        "exec {} usr/bin/journalctl --file {} -f",
        root("tests/setup/server").display(),
        journal.display()
    );
    let tool = format!("exec {} scan", tool().display());
    let command = documented_command(
        "journald",
        &[("journalctl -f", &follow), ("derrno scan", &tool)],
    );
    let (reader, scan) = command.split_once(" | ").expect("a pipe");
    let shell = |line: &str| {
        let mut shell = Command::new("sh");
        shell.args(["-c", line]).stdout(Stdio::piped());
        shell
    };
    let mut reader = Running(shell(reader).spawn().expect("sh runs"));
    let lines = reader.0.stdout.take().expect("a pipe");
    let mut scan = Running(shell(scan).stdin(lines).spawn().expect("sh runs"));
    let mut events = BufReader::new(scan.0.stdout.take().expect("a pipe")).lines();
    let mut event = || events.next().expect("an event").expect("UTF-8");
    assert!(event().contains("/jobs/71"));
    add(2);
    assert!(event().contains("/jobs/72"));
}

#[test]
fn rsyslog_lines_are_scanned() {
    let directory = scratch("fleet-rsyslog");
    let at = |name: &str| directory.join(name).display().to_string();
    let (socket, found) = (at("log"), at("found.json"));
    let paths = [
        ("/usr/local/bin/derrno", tool().to_str().expect("UTF-8")),
        ("/var/log/derrno.json", &found),
    ];
    let config = format!(
        "module(load=\"imuxsock\" SysSock.Use=\"off\")\ninput(type=\"imuxsock\" Socket=\"{socket}\")\n{}\n",
        documented_command("rsyslog", &paths)
    );
    std::fs::write(at("rsyslog.conf"), config).expect("the file can be written");
    let mut server = workspace::server("usr/sbin/rsyslogd");
    server.env(
        "RSYSLOG_MODDIR",
        unpacked(&format!(
            "usr/lib/{}-linux-gnu/rsyslog/",
            std::env::consts::ARCH
        )),
    );
    server
        .args(["-n", "-f", &at("rsyslog.conf"), "-i", &at("pid")])
        .stderr(Stdio::piped());
    let mut server = Running(server.spawn().expect("rsyslogd runs"));
    wait_until("rsyslogd listens", &mut server.0, || {
        Path::new(&socket).exists()
    });
    run(Command::new("logger").args(["-u", &socket, LOST]));
    let event = || std::fs::read_to_string(&found).is_ok_and(|text| text.contains(LOST));
    wait_until("the event is written", &mut server.0, event);
}

fn wait_until(what: &str, server: &mut Child, condition: impl Fn() -> bool) {
    let end = Instant::now() + Duration::from_secs(60);
    while !condition() {
        if Instant::now() > end || server.try_wait().expect("a child").is_some() {
            let _ = server.kill();
            let mut output = String::new();
            let _ = server
                .stderr
                .take()
                .map(|mut stderr| stderr.read_to_string(&mut output));
            panic!("the server exited or timed out while waiting until {what}: {output}");
        }
        std::thread::sleep(Duration::from_millis(20));
    }
}
