//! libdqlite (one and three nodes), using the C API and the wire protocol.
//!
//! Each node runs in its own process. Failed writes are read back to see whether they were applied.
//! The library is located with pkg-config, so set `PKG_CONFIG_PATH` to select a different
//! installation.

mod sqlite;

use std::path::PathBuf;
use std::process::Command;

use derrno_tests::workspace::{library, scratch, stdout};

use crate::harness::{
    Server, assert_output_for, free_port, is_listening, program, programs, script,
};

fn pkg_config(options: &[&str]) -> String {
    stdout(Command::new("pkg-config").args(options).arg("dqlite"))
        .trim()
        .to_owned()
}

/// Calls `build` with the compiler flags that select libdqlite at both link time and run time.
fn with_libdqlite<T>(build: impl FnOnce(&[&str]) -> T) -> T {
    let flags = format!(
        "{} -Wl,-rpath,{}",
        pkg_config(&["--cflags", "--libs"]),
        pkg_config(&["--variable=libdir"])
    );
    build(&flags.split_whitespace().collect::<Vec<_>>())
}

fn node_program() -> PathBuf {
    with_libdqlite(|flags| program("dqlite/node.c", flags))
}

/// Runs a scenario and compares its output with the expected output for the selected libdqlite
/// release.
fn assert_output(command: &mut Command, expected: &str) {
    assert_output_for(&pkg_config(&["--modversion"]), command, expected);
}

/// Starts a single node and returns the node and its port.
pub(crate) fn node(name: &str) -> (Server, u16) {
    let (directory, port) = (scratch(name), free_port());
    let mut command = Command::new(node_program());
    command
        .args(["1", &format!("127.0.0.1:{port}")])
        .arg(directory.join("1"));
    (
        Server::start(&mut command, &directory.join("1.log"), || {
            is_listening(port)
        }),
        port,
    )
}

/// Runs a scenario script that starts its own three-node cluster.
fn three(path: &str, name: &str) {
    let ports = [(); 3].map(|()| free_port().to_string());
    let mut script = script(&format!("{path}.py"));
    script.arg(node_program()).arg(scratch(name)).args(ports);
    assert_output(&mut script, &format!("{path}.txt"));
}

#[test]
fn single_node_errors_are_classified() {
    let (_node, port) = node("live-dqlite-single");
    assert_output(
        script("dqlite/single.py").arg(port.to_string()),
        "dqlite/single.txt",
    );
}

#[test]
fn c_api_errors_are_classified() {
    for program in with_libdqlite(|flags| programs("dqlite/capi.c", "dqlite", flags)) {
        let mut calls = Command::new(program);
        calls
            .arg(scratch("live-dqlite-capi"))
            .arg(format!("127.0.0.1:{}", free_port()));
        assert_output(&mut calls, "dqlite/capi.txt");
    }
}

#[test]
fn a_write_may_be_applied_when_leadership_is_lost() {
    three("dqlite/cluster", "live-dqlite-cluster");
}

#[test]
fn a_transaction_must_restart_from_begin_when_leadership_is_lost() {
    three("dqlite/transaction", "live-dqlite-transaction");
}

#[test]
fn the_demo_survives_a_repeated_transaction_and_a_late_join() {
    library();
    three("dqlite/recipe", "live-dqlite-recipe");
}

#[test]
fn the_c_tutorial_prints_the_documented_output() {
    let directory = scratch("live-dqlite-tutorial");
    stdout(script("dqlite/tutorial.py").arg(directory));
}
