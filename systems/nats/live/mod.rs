//! nats-server (one and three servers), using nats.c, nats-py and the wire protocol.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use derrno_tests::c::SANITIZE;
use derrno_tests::logged::assert_in_doubt;
use derrno_tests::workspace::{installed, nats_server, root, run, scratch, stdout};

use crate::harness::{
    Server, assert_output_for, free_port, is_listening, program, programs, script, script_with,
    until,
};

/// A server configuration with low JetStream limits, an account without JetStream, and a restricted
/// user.
const FULL: &str = r#"
max_payload: 8192
max_control_line: 512
authorization {timeout: 60}
jetstream {store_dir: "@home@"}
accounts {
  STORE {
    users: [
      {user: store, password: store}
      {user: reader, password: reader}
      {user: narrow, password: narrow, permissions: {publish: "open.>", subscribe: ["open.>", "_INBOX.>"]}}
    ]
    jetstream: {max_mem: 64M, max_file: 64M, max_streams: 8, max_consumers: 4}
  }
  PLAIN {users: [{user: plain, password: plain}]}
}
"#;

/// A server configuration with a limit of one connection, a three-second authentication timeout,
/// and route, leaf node and gateway ports.
const STRICT: &str = r#"
max_connections: 1
authorization {timeout: 3}
system_account: SYSTEM
accounts {
  SYSTEM {}
  STORE {users: [{user: store, password: store}]}
}
cluster {name: strict, listen: "127.0.0.1:@route@"}
leafnodes {listen: "127.0.0.1:@leaf@"}
gateway {name: strict, listen: "127.0.0.1:@gateway@"}
"#;

/// A server configuration that pings every second and disconnects a client after two unanswered
/// pings.
const IMPATIENT: &str = r#"
ping_interval: "1s"
ping_max: 2
"#;

/// A server configuration with a limit of two subscriptions.
const FEW: &str = "max_subscriptions: 2\n";

/// Runs a scenario and compares its output with the expected output for the selected nats-server
/// release.
fn assert_output(command: &mut Command, expected: &str) {
    let version = stdout(nats_server().arg("--version"));
    assert_output_for(
        version.trim().trim_start_matches("nats-server: v"),
        command,
        expected,
    );
}

/// Starts nats-server, and returns the server, its port and the path of its configuration file.
fn start(test: &str, name: &str, config: &str) -> (Server, u16, String) {
    start_with(test, name, config, &[])
}

/// Like `start`, but also waits for the ports in `others`, which the server opens one at a time.
fn start_with(test: &str, name: &str, config: &str, others: &[u16]) -> (Server, u16, String) {
    let home = scratch(&format!("nats-{test}-{name}"));
    let path = home.join("server.conf");
    std::fs::write(&path, config.replace("@home@", &home.display().to_string()))
        .expect("the configuration can be written");
    let port = free_port();
    (serve(&path, port, others), port, path.display().to_string())
}

/// Starts or restarts nats-server on `port`.
fn serve(config: &Path, port: u16, others: &[u16]) -> Server {
    let mut command = nats_server();
    command
        .arg("-c")
        .arg(config)
        .args(["-a", "127.0.0.1", "-p", &port.to_string()]);
    let ready = || is_listening(port) && others.iter().all(|&other| is_listening(other));
    Server::start(&mut command, &config.with_file_name("log"), ready)
}

#[test]
fn nats_wire_errors_are_classified() {
    let others = [(); 3].map(|()| free_port());
    let names = ["@route@", "@leaf@", "@gateway@"].into_iter().zip(others);
    let strict = names.fold(STRICT.to_owned(), |config, (name, port)| {
        config.replace(name, &port.to_string())
    });
    let (_full, full, _) = start("raw", "full", FULL);
    let (_strict, strict, _) = start_with("raw", "strict", &strict, &others);
    let (_few, few, _) = start("raw", "few", FEW);
    let (_impatient, impatient, _) = start("raw", "impatient", IMPATIENT);
    let ports = [full, strict, few, impatient]
        .into_iter()
        .chain(others)
        .map(|port| port.to_string());
    assert_output(script("nats/raw.py").args(ports), "nats/raw.txt");
}

#[test]
fn nats_client_exceptions_are_classified() {
    let (_full, full, _) = start("client", "full", FULL);
    let (_impatient, impatient, _) = start("client", "impatient", IMPATIENT);
    assert_output(
        script("nats/client.py").args([full, impatient].map(|port| port.to_string())),
        "nats/client.txt",
    );
}

#[test]
fn everyday_errors_on_a_single_server_leave_no_doubt() {
    let (_full, full, _) = start("everyday", "full", FULL);
    let (_plain, plain, _) = start("everyday", "plain", "");
    assert_output(
        script("nats/everyday.py").args([full, plain].map(|port| port.to_string())),
        "nats/everyday.txt",
    );
}

#[test]
fn one_server_can_apply_a_request_that_another_rejects() {
    let mut script = script_with("nats/responders.py", 8);
    assert_output(&mut script, "nats/responders.txt");
}

#[test]
fn libnats_errors_are_classified() {
    let (server, port, config) = start("libnats", "full", FULL);
    let mut client = Command::new(program("nats/libnats.c", &["-lnats", "-lpthread"]));
    client.args([port.to_string(), server.pid().to_string(), config]);
    assert_output(&mut client, "nats/libnats.txt");
}

#[test]
fn the_nats_adapter_reads_the_error_code_and_text_after_the_call() {
    for program in programs("nats/header.c", "nats", &["-lnats"]) {
        let (_server, port, _) = start("header", "full", FULL);
        assert_output(
            Command::new(program).arg(port.to_string()),
            "nats/header.txt",
        );
    }
}

#[test]
fn nats_effects_match_the_table() {
    let (server, port, config) = start("effect", "full", FULL);
    let (_impatient, impatient, _) = start("effect", "impatient", &format!("{FULL}{IMPATIENT}"));
    let known = [
        port.to_string(),
        server.pid().to_string(),
        config,
        impatient.to_string(),
    ];
    assert_output(script("nats/effect.py").args(known), "nats/effect.txt");
}

#[test]
fn cluster_errors_invalidate_the_state_listed_in_the_table() {
    let mut script = script_with("nats/cluster.py", 6);
    assert_output(&mut script, "nats/cluster.txt");
}

#[test]
fn the_key_value_recipes_survive_contention() {
    let mut script = script_with("nats/retries.py", 6);
    assert_output(&mut script, "nats/retries.txt");
}

#[test]
fn the_nats_py_wrappers_report_what_the_server_stored() {
    assert_in_doubt(&stdout(&mut script_with("nats/wrapper.py", 2)));
}

#[test]
fn a_full_disk_keeps_acknowledged_messages() {
    let mut script = script_with("nats/full.py", 1);
    assert_output(&mut script, "nats/full.txt");
}

#[test]
fn a_put_over_the_quota_can_evict_the_previous_value() {
    assert_output(&mut script_with("nats/quota.py", 1), "nats/quota.txt");
}

/// Sends `lines` over a new connection and reads until `marker` appears. Returns the connection and
/// the text read.
fn exchange(port: u16, lines: &str, marker: &str) -> (BufReader<TcpStream>, String) {
    let mut link = TcpStream::connect(("127.0.0.1", port)).expect("the server listens");
    let login = r#"CONNECT {"user":"store","pass":"store","verbose":false}"#;
    write!(link, "{login}\r\n{lines}PING\r\n").expect("the server reads");
    let mut link = BufReader::new(link);
    let mut output = String::new();
    while !output.contains(marker) {
        assert!(
            link.read_line(&mut output).expect("the server answers") > 0,
            "{output}"
        );
        assert!(
            !output.contains("-ERR") && !output.contains("\"error\""),
            "{output}"
        );
    }
    (link, output)
}

/// Creates a stream for the subjects `name.*`, with a message size limit of 100 bytes.
fn stream(port: u16, name: &str) {
    let config = format!(r#"{{"name":"{name}","subjects":["{name}.*"],"max_msg_size":100}}"#);
    let create = format!(
        "SUB r 1\r\nPUB $JS.API.STREAM.CREATE.{name} r {}\r\n{config}\r\n",
        config.len()
    );
    exchange(port, &create, "\"config\":");
}

/// Returns the number of messages in a stream.
fn stored(port: u16, name: &str) -> usize {
    let ask = format!("SUB r 1\r\nPUB $JS.API.STREAM.INFO.{name} r 0\r\n\r\n");
    let (_, output) = exchange(port, &ask, "\"messages\":");
    let count = output
        .split("\"messages\":")
        .nth(1)
        .and_then(|rest| rest.split(',').next());
    count
        .and_then(|count| count.parse().ok())
        .unwrap_or_else(|| panic!("{output}"))
}

/// The example program, driven through its standard input and output.
struct Publisher {
    process: Child,
    to: ChildStdin,
    from: BufReader<ChildStdout>,
}

impl Publisher {
    fn new(example: &Path, login: &str, port: u16) -> Publisher {
        let mut command = Command::new(example);
        command
            .arg(format!("nats://{login}@127.0.0.1:{port}"))
            .arg("--single-server")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let mut process = command.spawn().expect("the example runs");
        let (to, from) = (
            process.stdin.take().expect("its input"),
            process.stdout.take().expect("its output"),
        );
        Publisher {
            process,
            to,
            from: BufReader::new(from),
        }
    }

    fn send(&mut self, line: &str) {
        writeln!(self.to, "{line}").expect("it reads");
    }

    /// Returns the next output line, or an empty string if the program has exited.
    fn line(&mut self) -> String {
        let mut output = String::new();
        self.from.read_line(&mut output).expect("text");
        output
    }

    /// Skips the failed attempts of a publish and returns its outcome.
    fn end(&mut self) -> String {
        loop {
            let line = self.line();
            if !line.starts_with("attempt failed: ") {
                return line;
            }
        }
    }
}

impl Drop for Publisher {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

#[test]
fn the_c_publish_sends_headers_and_respects_the_window() {
    let flags = [SANITIZE, &["-lnats"]].concat();
    for program in programs("nats/calls.c", "nats --retry", &flags) {
        let (_server, port, _) = start("calls", "full", FULL);
        let cases = root("tests/data/cases");
        run(Command::new(program).arg(port.to_string()).arg(cases));
    }
}

#[test]
fn the_nats_example_retries_only_when_it_is_safe() {
    let out = scratch("nats-example-program");
    let example = out.join("example");
    run(Command::new("cc")
        .args(["-Wall", "-Wextra", "-Wpedantic", "-Werror"])
        .arg(root("examples/nats.c"))
        .arg("-o")
        .arg(&example)
        .args(installed(&out))
        .arg("-lnats"));
    let many = FULL.replace("max_streams: 8", "max_streams: 1000");
    let (_server, port, _) = start("example", "many", &many);
    let output = Publisher::new(&example, "store:wrong", port).line();
    let rejected = derrno::Status::from_code(derrno::codes::nats::CONNECTION_AUTH_FAILED);
    assert!(
        output.contains(rejected.message().expect("a listed code")),
        "{output}"
    );

    // Each scenario uses a new stream, and is repeated if a slow machine delays a reply.
    let mut publisher = Publisher::new(&example, "store:store", port);
    let mut number = 0;
    let mut scenario = |what: &str, play: &mut dyn FnMut(&mut Publisher, &str) -> bool| {
        until(what, || {
            number += 1;
            play(&mut publisher, &format!("s{number}"))
        });
    };
    scenario(
        "a publish with an ID is stored once",
        &mut |publisher, name| {
            stream(port, name);
            let once = (0..2).all(|_| {
                publisher.send(&format!("{name}.x one id"));
                publisher.end() == format!("{name}.x: done after 1 attempt\n")
            });
            assert_eq!(stored(port, name), 1);
            once
        },
    );
    scenario(
        "an oversized message is not retried",
        &mut |publisher, name| {
            stream(port, name);
            publisher.send(&format!("{name}.x {} id", "x".repeat(101)));
            let output = publisher.end();
            output.contains(": failed after 1 attempt (")
                && output.contains("JSStreamMessageExceedsMaximumErr")
        },
    );
    // With no responders, the publish was not applied, so the stream's window does not matter.
    scenario(
        "a publish is retried until the stream exists",
        &mut |publisher, name| {
            publisher.send(&format!("{name}.x one id"));
            let output = publisher.line();
            stream(port, name);
            publisher.end().contains(": done after ")
                && output == "attempt failed: NATS_NO_RESPONDERS\n"
        },
    );
    // If a subscriber never replies, the publish is in doubt, and no stream would drop a copy.
    scenario("a publish gets no reply", &mut |publisher, name| {
        let silent = exchange(port, &format!("SUB {name}.* 1\r\n"), "PONG");
        publisher.send(&format!("{name}.x one id"));
        let output = publisher.end();
        assert!(
            output.contains(": in doubt after ") && output.contains("`dedup_window_ms`"),
            "{output}"
        );
        drop(silent);
        true
    });
    scenario("a plain subscriber replies", &mut |publisher, name| {
        let (mut link, _) = exchange(port, &format!("SUB {name}.* 1\r\n"), "PONG");
        publisher.send(&format!("{name}.x one id"));
        let mut lines = (&mut link).lines().map(|line| line.expect("a line"));
        let message = lines.find(|line| line.starts_with("MSG "));
        let message = message.expect("the subscriber receives the message");
        let inbox = message.split(' ').nth(3).expect("a reply subject");
        write!(link.get_mut(), "PUB {inbox} 2\r\n{{}}\r\n").expect("the server reads");
        let output = publisher.end();
        assert!(output.contains(": in doubt after "), "{output}");
        !output.contains("NATS_TIMEOUT")
    });
}
