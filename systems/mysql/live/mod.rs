//! MariaDB 10.11, a Galera node and MySQL 8.4 (standalone and a two-member group), using PyMySQL,
//! mysqlclient, Connector/Python and Connector/C.

use std::path::Path;

use derrno_tests::workspace::mysql;

use crate::harness::{assert_output, free_port, programs, script};

/// Runs a scenario, passing it the MySQL directory (if given) and `ports` free ports.
fn scenario(name: &str, mysql: Option<&Path>, ports: usize) {
    let ports = (0..ports).map(|_| free_port().to_string());
    assert_output(
        script(&format!("mysql/{name}.py")).args(mysql).args(ports),
        &format!("mysql/{name}.txt"),
    );
}

#[test]
fn mariadb_errors_are_classified() {
    scenario("errors", None, 1);
}

#[test]
fn mariadb_effects_match_the_table() {
    scenario("effects", None, 2);
}

#[test]
fn a_galera_node_without_a_quorum_rejects_requests() {
    scenario("galera", None, 3);
}

#[test]
fn mysql_rollbacks_match_the_table() {
    scenario("oracle", Some(mysql()), 1);
}

#[test]
fn a_failed_binary_log_rotation_is_reported_after_the_commit() {
    scenario("rotation", Some(mysql()), 1);
}

#[test]
fn group_replication_effects_match_the_table() {
    scenario("group", Some(mysql()), 4);
}

#[test]
fn python_driver_exceptions_are_classified() {
    scenario("client", None, 1);
}

#[test]
fn the_mysql_adapter_classifies_client_errors() {
    for program in programs(
        "mysql/header.c",
        "mysql",
        &["-I/usr/include/mariadb", "-lmariadb"],
    ) {
        assert_output(
            script("mysql/header.py")
                .arg(free_port().to_string())
                .arg(program),
            "mysql/header.txt",
        );
    }
}
