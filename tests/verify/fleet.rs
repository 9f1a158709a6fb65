//! examples/fleet: a small fleet, and the same answers from each engine. And derrno in a ClickHouse server, in OpenTelemetry
//! and in Prometheus' alerts.

use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant, SystemTime};

use derrno_tests::place::{self, engines, read, root, run, scratch, stdout, tool, unpacked};

#[test]
fn every_engine_gives_the_same_answers() {
    let program = read("examples/fleet/fleet.py");
    let page = read("docs/PYTHON.md");
    for line in page.lines().filter(|line| line.contains("create_function(") || line.contains("mapInArrow("))
    {
        assert!(program.contains(line), "docs/PYTHON.md: the example says it in other words: {line}");
    }
    let data = scratch("fleet").join("data");
    let fleet = |args: &[&str]| {
        let mut python = Command::new(engines());
        python.arg(root("examples/fleet/fleet.py")).arg("--data").arg(&data).args(args);
        // Short programs: the JVM compiles less.
        python.env("DERRNO", place::prepared("tools/bin/derrno", "setup-verify")); // the build with Parquet
        python.env("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        python
    };
    run(&mut fleet(&["make", "200000", "--devices", "1000"]));
    // It fails where an engine answers otherwise.
    let said = stdout(&mut fleet(&["ask", "--cores", "2"]));
    for engine in ["DuckDB", "Polars", "ClickHouse", "Spark"] {
        assert!(said.contains(&format!("| {engine} | 2 | ")), "{said}");
    }
    // The leader of ZooKeeper froze at 22:17: what began first is the cause.
    let first = said.lines().skip_while(|line| *line != "began_first: 3 rows").nth(1);
    assert!(
        first.is_some_and(|line| line.contains(" 22:1") && line.contains("zookeeper:-4 CONNECTION")),
        "{said}"
    );
}

#[test]
fn clickhouse_runs_it_as_an_executable_function() {
    let mut python = Command::new(engines());
    let folder = engines().parent().expect("bin").canonicalize().expect("it was made");
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap_or_default());
    python.arg(root("tests/python/clickhouse.py")).arg(root("examples/fleet/clickhouse"));
    run(python.arg(scratch("fleet-clickhouse")).env("PATH", path));
}

#[test]
fn opentelemetry_carries_the_attributes_of_the_page() {
    run(Command::new(engines()).arg(root("tests/python/otlp.py")).arg(root("docs/PYTHON.md")));
}

#[test]
fn prometheus_raises_the_alerts() {
    run(place::server("usr/bin/promtool")
        .args(["test", "rules"])
        .arg(root("examples/fleet/alerts_test.yml")));
}

#[test]
fn grafana_knows_the_dashboard_and_prometheus_answers_it() {
    let mut python = Command::new(engines());
    python.arg(root("tests/python/dashboard.py")).arg(root("examples/fleet/dashboard.json")).arg(tool());
    run(python.arg(scratch("fleet-dashboard")));
}

/// The command of docs/TOOL.md for a program, with the paths that a test has.
fn from_the_page(program: &str, paths: &[(&str, &str)]) -> String {
    let page = read("docs/TOOL.md");
    let line = page.lines().find(|line| line.starts_with(&format!("| {program} | `")));
    let line = line.unwrap_or_else(|| panic!("docs/TOOL.md: no line for {program}"));
    let mut command = line.split('`').nth(1).expect("a command").replace("\\|", "|");
    for (on_the_page, here) in paths {
        assert!(command.contains(on_the_page), "docs/TOOL.md: the test wants `{on_the_page}` in: {command}");
        command = command.replace(on_the_page, here);
    }
    command
}

/// Ends with the test, however that ends.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

const LOST: &str = "KeeperErrorCode = ConnectionLoss for /jobs/7";

#[test]
fn journald_hands_over_its_lines() {
    let journal = scratch("fleet-journald").join("app.journal");
    let add = |number: u32| {
        let mut remote = place::server("usr/lib/systemd/systemd-journal-remote");
        remote.arg("-o").arg(&journal).arg("-").stdin(Stdio::piped()).stderr(Stdio::null());
        let mut remote = remote.spawn().expect("systemd-journal-remote runs");
        // Not in the future: journald puts a file with such entries aside.
        let now = SystemTime::UNIX_EPOCH.elapsed().expect("after 1970").as_micros();
        let entry = format!(
            "__REALTIME_TIMESTAMP={now}\n__MONOTONIC_TIMESTAMP={number}\n_BOOT_ID={:032}\nMESSAGE={LOST}{number}\n\n",
            1
        );
        std::io::Write::write_all(&mut remote.stdin.take().expect("a pipe"), entry.as_bytes())
            .expect("it reads");
        assert!(remote.wait().expect("it ends").success());
    };
    add(1);
    let follow = format!(
        "exec {} usr/bin/journalctl --file {} -f",
        root("tests/setup/server").display(),
        journal.display()
    );
    let tool = format!("exec {} scan", tool().display());
    let command = from_the_page("journald", &[("journalctl -f", &follow), ("derrno scan", &tool)]);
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
fn rsyslog_hands_over_its_lines() {
    let folder = scratch("fleet-rsyslog");
    let at = |name: &str| folder.join(name).display().to_string();
    let (socket, found) = (at("log"), at("found.json"));
    let paths =
        [("/usr/local/bin/derrno", tool().to_str().expect("UTF-8")), ("/var/log/derrno.json", &found)];
    let config = format!(
        "module(load=\"imuxsock\" SysSock.Use=\"off\")\ninput(type=\"imuxsock\" Socket=\"{socket}\")\n{}\n",
        from_the_page("rsyslog", &paths)
    );
    std::fs::write(at("rsyslog.conf"), config).expect("the file can be written");
    let mut server = place::server("usr/sbin/rsyslogd");
    server.env("RSYSLOG_MODDIR", unpacked(&format!("usr/lib/{}-linux-gnu/rsyslog/", std::env::consts::ARCH)));
    server.args(["-n", "-f", &at("rsyslog.conf"), "-i", &at("pid")]).stderr(Stdio::piped());
    let mut server = Running(server.spawn().expect("rsyslogd runs"));
    until("rsyslogd listens", &mut server.0, || Path::new(&socket).exists());
    run(Command::new("logger").args(["-u", &socket, LOST]));
    let event = || std::fs::read_to_string(&found).is_ok_and(|text| text.contains(LOST));
    until("the event is there", &mut server.0, event);
}

fn until(what: &str, server: &mut Child, is_so: impl Fn() -> bool) {
    let end = Instant::now() + Duration::from_secs(60);
    while !is_so() {
        if Instant::now() > end || server.try_wait().expect("a child").is_some() {
            let _ = server.kill();
            let mut said = String::new();
            let _ = server.stderr.take().map(|mut stderr| stderr.read_to_string(&mut said));
            panic!("{what}: not in a minute. {said}");
        }
        std::thread::sleep(Duration::from_millis(20));
    }
}
