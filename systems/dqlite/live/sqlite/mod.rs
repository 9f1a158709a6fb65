//! libsqlite3, with a fault-injecting VFS.
//!
//! The scenarios check the state of the transaction after each error.

use std::process::Command;

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, program, programs};

#[test]
fn errors_affect_transactions_as_classified() {
    let mut errors = Command::new(program("dqlite/sqlite/errors.c", &["-lsqlite3"]));
    assert_output(
        errors.arg(scratch("live-sqlite").join("db")),
        "dqlite/sqlite/errors.txt",
    );
}

#[test]
fn the_sqlite_adapter_recognizes_a_busy_commit() {
    for program in programs("dqlite/sqlite/header.c", "dqlite", &["-lsqlite3"]) {
        let database = scratch("live-sqlite-header").join("db");
        assert_output(
            Command::new(program).arg(database),
            "dqlite/sqlite/header.txt",
        );
    }
}
