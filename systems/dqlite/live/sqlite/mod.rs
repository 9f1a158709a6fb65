//! libsqlite3, on a file system that fails when told.
//!
//! What is left of a transaction.

use std::process::Command;

use derrno_tests::place::scratch;

use crate::harness::{agrees, program, programs};

#[test]
fn what_an_error_does_to_a_transaction() {
    let mut errors = Command::new(program("dqlite/sqlite/errors.c", &["-lsqlite3"]));
    agrees(errors.arg(scratch("live-sqlite").join("db")), "dqlite/sqlite/errors.txt");
}

#[test]
fn the_header_for_sqlite_knows_a_commit_that_waits() {
    for program in programs("dqlite/sqlite/header.c", "dqlite", &["-lsqlite3"]) {
        let database = scratch("live-sqlite-header").join("db");
        agrees(Command::new(program).arg(database), "dqlite/sqlite/header.txt");
    }
}
