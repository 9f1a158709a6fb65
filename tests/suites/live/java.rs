//! The Java library on NATS and ZooKeeper. The Fluss and Kafka scenarios run its other clients.

use std::process::Command;

use derrno_tests::workspace::{go_program, python, root, scratch};

use crate::harness::{Server, free_port, is_listening, stdout};
use crate::systems::zookeeper;

#[test]
fn everyday_errors_are_classified_and_the_guide_runs() {
    let (home, port) = (scratch("java-clients"), free_port());
    let mut nats = Command::new(go_program("nats-server"));
    nats.args(["-js", "-a", "127.0.0.1", "-p", &port.to_string(), "-sd"])
        .arg(&home)
        .arg("-c")
        .arg(root("tests/programs/java/nats.conf"));
    let _nats = Server::start(&mut nats, &home.join("log"), || is_listening(port));
    let (_zookeeper, zookeeper_port) = zookeeper::server("java-clients", "forceSync=no");
    let mut check = Command::new(python());
    check.arg(root("tests/programs/java/check.py")).arg("live");
    check.args([port.to_string(), zookeeper_port].map(|port| format!("127.0.0.1:{port}")));
    stdout(check.env("PYTHONPATH", root("tests/programs/python")));
}
