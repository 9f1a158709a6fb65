//! PostgreSQL 15, by psycopg and raw.

use derrno_tests::c::guide_programs;
use derrno_tests::place::scratch;

use crate::harness::{agrees, free_port, programs, script};

/// Runs a program of this folder with so many free ports.
fn scene(name: &str, ports: usize) {
    let ports = (0..ports).map(|_| free_port().to_string());
    agrees(script(&format!("sqlstate/{name}.py")).args(ports), &format!("sqlstate/{name}.txt"));
}

#[test]
fn postgresql_says_what_the_table_knows() {
    scene("errors", 1);
}

#[test]
fn postgresql_stores_what_the_table_says() {
    scene("effects", 2);
}

#[test]
fn psycopg_raises_what_the_table_knows() {
    scene("client", 1);
}

#[test]
fn the_header_for_libpq_reads_what_has_no_sqlstate() {
    for program in programs("sqlstate/header.c", "sqlstate --retry", &["-I/usr/include/postgresql", "-lpq"]) {
        agrees(script("sqlstate/header.py").arg(free_port().to_string()).arg(program), "sqlstate/header.txt");
    }
}

#[test]
fn psycopg2_and_asyncpg_raise_what_the_table_knows() {
    scene("others", 1);
}

#[test]
fn the_blocking_client_of_the_c_guide_stores_each_job_once() {
    let (out, flags) = (scratch("live-guide-libpq"), ["-I/usr/include/postgresql", "-lpq"]);
    for program in guide_programs(&out, "enqueue.c", "sqlstate", &flags) {
        agrees(script("sqlstate/guide.py").arg(free_port().to_string()).arg(program), "sqlstate/guide.txt");
    }
}
