//! ZooKeeper (one and three servers), using libzookeeper, kazoo and the wire protocol.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Command, Stdio};
use std::time::Duration;

use derrno_tests::block;
use derrno_tests::c::SANITIZE;
use derrno_tests::logged::assert_in_doubt;
use derrno_tests::workspace::{python, root, run, scratch};

use crate::harness::{
    Server, assert_output, assert_text, free_port, program, programs, script, script_with, stdout,
    until,
};

/// Starts a server with `configuration` appended to its settings, and returns the server and its
/// port.
pub(crate) fn server(name: &str, configuration: &str) -> (Server, String) {
    server_with_options(name, configuration, &[])
}

/// Like [`server`], for the settings that only Java's options can change.
pub(crate) fn server_with_options(
    name: &str,
    configuration: &str,
    options: &[&str],
) -> (Server, String) {
    let home = scratch(&format!("zookeeper-{name}"));
    let port = free_port();
    let text = format!(
        "dataDir={}\nclientPort={port}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n\
         tickTime=500\nmaxSessionTimeout=60000\n4lw.commands.whitelist=srvr\n{configuration}",
        home.display()
    );
    let file = home.join("zoo.cfg");
    std::fs::write(&file, text).expect("the configuration can be written");
    let mut java = Command::new(root("systems/zookeeper/live/server"));
    java.arg(file).args(options);
    (
        Server::start(&mut java, &home.join("log"), || serves(port)),
        port.to_string(),
    )
}

/// Returns whether the server is ready for requests. `ruok` succeeds too early, and the first
/// probes may get no response.
fn serves(port: u16) -> bool {
    let ask = || {
        let mut output = String::new();
        let mut link = TcpStream::connect(("127.0.0.1", port))?;
        link.set_read_timeout(Some(Duration::from_secs(1)))?;
        link.write_all(b"srvr")?;
        link.read_to_string(&mut output)?;
        std::io::Result::Ok(output)
    };
    ask().is_ok_and(|output| output.starts_with("Zookeeper version"))
}

#[test]
fn replies_are_decoded_and_rejected_requests_are_not_applied() {
    let (_server, port) = server("wire", "extendedTypesEnabled=true\nenforceQuota=true\n");
    assert_output(script("zookeeper/wire.py").arg(&port), "zookeeper/wire.txt");
}

#[test]
fn unauthenticated_and_throttled_requests_are_not_applied() {
    let guard = "request_throttle_max_requests=1\nthrottled_op_wait_time=1\n\
                 enforce.auth.enabled=true\nenforce.auth.schemes=digest\n";
    let (_server, port) = server("guarded", guard);
    assert_output(
        script("zookeeper/guarded.py").arg(&port),
        "zookeeper/guarded.txt",
    );
}

#[test]
fn a_create_on_a_frozen_server_may_be_applied() {
    let (server, port) = server("frozen", "");
    let client = program("zookeeper/client.c", &["-DTHREADED", "-lzookeeper_mt"]);
    let mut client = Command::new(client);
    client
        .arg(format!("127.0.0.1:{port}"))
        .arg(server.pid().to_string());
    assert_output(&mut client, "zookeeper/client.txt");
}

#[test]
fn the_zookeeper_adapter_reads_the_handle_state() {
    let (_server, port) = server("header", "");
    for program in programs(
        "zookeeper/header.c",
        "zookeeper errno",
        &["-DTHREADED", "-lzookeeper_mt"],
    ) {
        assert_output(
            Command::new(program).arg(format!("127.0.0.1:{port}")),
            "zookeeper/header.txt",
        );
    }
}

#[test]
fn ensemble_errors_invalidate_the_state_listed_in_the_table() {
    let handle = program("zookeeper/handle.c", &["-DTHREADED", "-lzookeeper_mt"]);
    let ports = [(); 9].map(|()| free_port().to_string());
    let mut cluster = script("zookeeper/cluster.py");
    assert_output(
        cluster
            .arg(handle)
            .arg(scratch("zookeeper-ensemble"))
            .args(ports),
        "zookeeper/cluster.txt",
    );
}

#[test]
fn writes_rejected_for_a_local_session_or_by_a_read_only_server_are_not_applied() {
    let mut script = script_with("zookeeper/local.py", 9);
    assert_output(&mut script, "zookeeper/local.txt");
}

#[test]
fn a_broken_connection_or_full_disk_leaves_a_create_in_doubt() {
    let (_server, port) = server("broken", "");
    let mut broken = script("zookeeper/broken.py");
    broken
        .arg(&port)
        .arg(scratch("zookeeper-full"))
        .arg(free_port().to_string());
    assert_output(&mut broken, "zookeeper/broken.txt");
}

#[test]
fn kazoo_exceptions_match_their_codes() {
    let (server, port) = server("kazoo", "extendedTypesEnabled=true\nenforceQuota=true\n");
    let mut kazoo = script("zookeeper/raised.py");
    assert_output(
        kazoo.arg(&port).arg(server.pid().to_string()),
        "zookeeper/raised.txt",
    );
}

#[test]
fn few_everyday_errors_leave_a_write_in_doubt() {
    let (_server, port) = server("everyday", "");
    assert_output(
        script("zookeeper/everyday.py").arg(&port),
        "zookeeper/everyday.txt",
    );
}

#[test]
fn the_kazoo_wrapper_reports_what_the_server_stored() {
    let (_server, port) = server("wrapper", "");
    let output = run(script("zookeeper/wrapper.py").arg(&port)).stdout;
    assert_in_doubt(&String::from_utf8_lossy(&output));
}

/// Runs the counter example of the README and the Python guide. Set `DERRNO_GENERATE=write` to
/// update the output that they show.
#[test]
fn the_counter_example_matches_the_python_guide() {
    let (_server, port) = server("counter", "");
    let output = stdout(
        Command::new(python())
            .arg(root("examples/counter.py"))
            .arg(format!("127.0.0.1:{port}")),
    );
    for page in ["README.md", "docs/PYTHON.md"] {
        block::check(page, "counter", &output, |shown, now| shown == now);
    }
}

#[test]
fn the_c_calls_respect_chroots_locks_and_limits() {
    let flags = [SANITIZE, &["-DTHREADED", "-lzookeeper_mt"]].concat();
    let [library, _only_compiled] = programs("zookeeper/calls.c", "zookeeper --retry", &flags);
    let guard = "enforce.auth.enabled=true\nenforce.auth.schemes=digest\n";
    let (_server, port) = server("calls", guard);
    let (address, cases) = (format!("127.0.0.1:{port}"), root("tests/data/cases"));
    stdout(Command::new(library).arg(address).arg(cases));
}

/// The fault matrix runs the same calls under faults.
#[test]
fn the_example_stops_on_permanent_errors() {
    let (_server, port) = server("example", "");
    let example = program("examples/zookeeper.c", &["-DTHREADED", "-lzookeeper_mt"]);
    let mut example = Command::new(example);
    example
        .arg(format!("127.0.0.1:{port}"))
        .stdin(Stdio::piped())
        .stdout(Stdio::piped());
    let mut example = example.spawn().expect("the example runs");
    let mut to = example.stdin.take().expect("its input");
    let mut from = BufReader::new(example.stdout.take().expect("its output")).lines();
    let mut line = || {
        from.next()
            .expect("the example is still running")
            .expect("UTF-8")
    };

    // Repeat the scenario if the connection is lost or a create request times out on a slow
    // machine.
    let (mut number, mut output) = (0, String::new());
    until("each request completes in one attempt", || {
        number += 1;
        let app = format!("/app-{number}");
        let requests = format!(
            "lead {app}-leader a\nlead {app}-leader b\ncreate {app} 1\ncreate {app} 2\n\
             create relative 1\nadd /none 1\nadd {app} 1\n"
        );
        to.write_all(requests.as_bytes())
            .expect("the example reads");
        let ends = [(); 7].map(|()| line());
        output = ends
            .iter()
            .map(|line| line.replace(&app, "/app") + "\n")
            .collect();
        let is_prompt = |line: &String| line.contains(" after 1 ") || line.contains(" after 0 ");
        ends.iter().all(is_prompt)
    });
    drop(to); // EOF makes the example exit
    assert!(example.wait().expect("it ends").success(), "{output}");
    assert_text(&output, "zookeeper/example.txt");
}
