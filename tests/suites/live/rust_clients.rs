//! Starts the servers for the live tests of the derrno-clients crate.
//!
//! These tests are not among their systems' scenarios, so that `make test` does not have to build
//! the Rust clients.

use std::process::Command;

use derrno_tests::block;
use derrno_tests::cargo::clients;
use derrno_tests::logged::assert_in_doubt;
use derrno_tests::workspace::{go_program, read, root, run, scratch};

use crate::harness::{REMOTE, Server, free_port, is_listening, stdout};
use crate::systems::zookeeper;

const NATS_CONFIGURATION: &str = "
jetstream { domain: hub }
no_auth_user: app
authorization { users: [
    { user: app, password: app }
    { user: guest, password: guest, permissions: { publish: allowed, subscribe: allowed } }
] }
";

#[test]
fn async_nats_and_zookeeper_client_errors_are_classified() {
    run(clients("test").arg("--no-run")); // also builds the tutorial's program
    let (home, port) = (scratch("rust-clients"), free_port());
    let configuration = home.join("nats.conf");
    std::fs::write(&configuration, NATS_CONFIGURATION).expect("the file can be written");
    let mut nats = Command::new(go_program("nats-server"));
    nats.args(["-js", "-a", "127.0.0.1", "-p", &port.to_string(), "-sd"])
        .arg(&home)
        .arg("-c")
        .arg(configuration);
    let _nats = Server::start(&mut nats, &home.join("log"), || is_listening(port));
    // A slow disk must not make a write time out, and a node with a TTL is an extended type.
    let settings = "forceSync=no\nextendedTypesEnabled=true";
    let (_zookeeper, zookeeper_port) = zookeeper::server("rust-clients", settings);
    // The tests spend their time waiting for timeouts, so they all run at once.
    let output = stdout(
        clients("test")
            .args(["--test=clients", "--", "--ignored", "--test-threads=16"])
            .arg("--show-output")
            .env("DERRNO_REMOTE", root(REMOTE))
            .env("DERRNO_NATS", format!("127.0.0.1:{port}"))
            .env("DERRNO_ZOOKEEPER", format!("127.0.0.1:{zookeeper_port}")),
    );
    assert_in_doubt(&output);
}

#[test]
fn the_tutorial_shows_the_tested_code() {
    for (name, path) in [
        ("orders", "bindings/rust/examples/orders.rs"),
        ("classify", "bindings/rust/tests/clients/classify.rs"),
        ("settings", "bindings/rust/examples/recipes/settings.rs"),
        ("counter", "bindings/rust/examples/recipes/counter.rs"),
        ("jobs", "bindings/rust/examples/recipes/jobs.rs"),
        ("plain", "bindings/rust/examples/recipes/plain.rs"),
    ] {
        let source = read(path);
        let (_header, code) = source.split_once("\n\n").expect("a module comment");
        let code = format!("```rust\n{code}```\n");
        block::check("docs/RUST.md", name, &code, str::eq);
    }
}
