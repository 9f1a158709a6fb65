//! MariaDB 10.11, a node of Galera, MySQL 8.4 and a group of two, by PyMySQL, mysqlclient, Connector/Python and Connector/C.
//!
//! The node of Galera loses its quorum, and so does a member of the group.

use std::path::Path;

use derrno_tests::place::mysql;

use crate::harness::{agrees, free_port, programs, script};

/// Runs a program of this folder, with the folder of MySQL when it is needed, and so many free ports.
fn scene(name: &str, mysql: Option<&Path>, ports: usize) {
    let ports = (0..ports).map(|_| free_port().to_string());
    agrees(script(&format!("mysql/{name}.py")).args(mysql).args(ports), &format!("mysql/{name}.txt"));
}

#[test]
fn mariadb_refuses_as_the_table_says() {
    scene("errors", None, 1);
}

#[test]
fn mariadb_stores_what_the_table_says() {
    scene("effects", None, 2);
}

#[test]
fn a_node_of_galera_without_its_quorum() {
    scene("galera", None, 3);
}

#[test]
fn mysql_undoes_what_the_table_says() {
    scene("oracle", Some(mysql()), 1);
}

#[test]
fn a_group_of_mysql_that_loses_a_member() {
    scene("group", Some(mysql()), 4);
}

#[test]
fn what_the_drivers_of_python_raise_of_mariadb() {
    scene("client", None, 1);
}

#[test]
fn the_header_for_the_client_library() {
    for program in programs("mysql/header.c", "mysql", &["-I/usr/include/mariadb", "-lmariadb"]) {
        agrees(script("mysql/header.py").arg(free_port().to_string()).arg(program), "mysql/header.txt");
    }
}
