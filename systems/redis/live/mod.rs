//! redis-server (standalone, with a replica, and as a cluster node), using hiredis.
//!
//! The scenario includes a failover to the replica.

use std::process::Command;

use derrno_tests::workspace::{self, scratch};

use crate::harness::{Server, assert_output, free_port, is_listening, programs, script};

#[test]
fn redis_errors_and_effects_match_the_table() {
    programs("redis/client.c", "redis", &["-lhiredis"])
        .into_iter()
        .for_each(|client| scenario(Command::new(client)));
}

fn start(name: &str, cluster_enabled: &str) -> (Server, u16) {
    let (home, port) = (scratch(&format!("live-redis-{name}")), free_port());
    let mut server = workspace::server("usr/bin/redis-server");
    server.args(["--bind", "127.0.0.1", "--port", &port.to_string()]);
    server.args(["--save", "", "--repl-diskless-sync-delay", "0"]);
    server.args(["--cluster-enabled", cluster_enabled]);
    server.arg("--dir").arg(&home);
    let server = Server::start(&mut server, &home.join("log"), || is_listening(port));
    (server, port)
}

fn scenario(mut client: Command) {
    let servers = ["one", "two", "cluster"].map(|name| {
        let (server, port) = start(name, if name == "cluster" { "yes" } else { "no" });
        client.args([port.to_string(), server.pid().to_string()]);
        server
    });
    assert_output(&mut client, "redis/client.txt");
    drop(servers);
}

#[test]
fn the_event_loop_example_stores_each_job_once() {
    for program in programs("examples/event-loop.c", "redis errno --retry", &["-luv"]) {
        let (_server, port) = start("guide", "no");
        assert_output(
            script("redis/guide.py").arg(port.to_string()).arg(program),
            "redis/guide.txt",
        );
    }
}
