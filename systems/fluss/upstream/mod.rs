//! Compares the tables with the Java client's and the server's jars, pyfluss and fluss-rs.

use std::path::PathBuf;
use std::process::Command;

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::workspace::{jars, root, run, scratch};

use crate::check::check;
use crate::clients::{ask, code_list, crate_source, python_client, read_facts};
use crate::fact::{Compared, Fact};
use crate::texts::texts_in;

/// The release of fluss-rs whose codes are compared.
const FLUSS_RS: &str = "1.0.0";

#[test]
fn matches_upstream() {
    let rust = read_facts(
        &mut Command::new(fluss_rs(FLUSS_RS)),
        &code_list(Domain::FLUSS),
    );
    let mut compared = Vec::from([Compared::new(Domain::FLUSS, "fluss-rs", FLUSS_RS, &rust)]);
    compared.extend(python_client(
        "fluss",
        "pyfluss",
        "pyfluss",
        Domain::FLUSS,
        [Domain::FLUSS],
    ));
    let java = java_facts();
    compared.extend(
        [Domain::FLUSS, Domain::FLUSS_JAVA]
            .map(|domain| Compared::new(domain, "Java", "1.0.0", &java)),
    );
    let texts = texts_in(Client::FLUSS_RS, &rust);
    check("fluss", &compared, &texts);
}

#[test]
fn upstream_contains_the_texts_of_the_log_patterns() {
    run(&mut ask("fluss", "check_patterns"));
}

/// Returns the codes and classes of the latest Java client, plus the classes that only the server
/// has. Maven Central has no server of that release.
fn java_facts() -> Vec<Fact> {
    let class_path = std::env::join_paths(["fluss-latest", "fluss-server"].map(jars));
    let mut java = Command::new("java");
    java.arg("-cp")
        .arg(class_path.expect("the paths have no separator"))
        .arg(root("systems/fluss/upstream/Ask.java"));
    read_facts(&mut java, "")
}

/// Builds the program that queries fluss-rs, using only the source file that defines the crate's
/// error codes.
fn fluss_rs(version: &str) -> PathBuf {
    let source = crate_source("fluss-rs", version);
    let program = scratch("upstream-fluss").join("fluss");
    run(Command::new("rustc")
        .args(["--edition=2024", "-o"])
        .arg(&program)
        .arg(root("systems/fluss/upstream/fluss_rs.rs"))
        .env("FLUSS_RS_SOURCE", source));
    program
}
