//! PostgreSQL 15, using psycopg and the wire protocol.

use crate::harness::{assert_output, free_port, programs, script};

/// Runs a scenario with `ports` free ports.
fn scenario(name: &str, ports: usize) {
    let ports = (0..ports).map(|_| free_port().to_string());
    assert_output(
        script(&format!("sqlstate/{name}.py")).args(ports),
        &format!("sqlstate/{name}.txt"),
    );
}

#[test]
fn postgresql_errors_are_classified() {
    scenario("errors", 1);
}

#[test]
fn postgresql_effects_match_the_table() {
    scenario("effects", 2);
}

#[test]
fn psycopg_exceptions_are_classified() {
    scenario("client", 1);
}

#[test]
fn the_recipe_waits_for_a_standby_and_retries_only_whole_transactions() {
    scenario("recipe", 1);
}

#[test]
fn a_failed_reconnect_in_django_does_not_hide_a_lost_commit() {
    scenario("cleanup", 1);
}

#[test]
fn the_libpq_adapter_classifies_errors_without_a_sqlstate() {
    for program in programs(
        "sqlstate/header.c",
        "sqlstate --retry",
        &["-I/usr/include/postgresql", "-lpq"],
    ) {
        assert_output(
            script("sqlstate/header.py")
                .arg(free_port().to_string())
                .arg(program),
            "sqlstate/header.txt",
        );
    }
}

#[test]
fn psycopg2_and_asyncpg_exceptions_are_classified() {
    scenario("others", 1);
}
