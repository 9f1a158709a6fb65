//! Compares the tables with the server's jar, pyfluss and fluss-rs.

use std::path::PathBuf;
use std::process::Command;

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::catalog::{file, get};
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
            .map(|domain| Compared::new(domain, "Java", "0.9.1", &java)),
    );
    let texts = texts_in(Client::FLUSS_RS, &rust);
    check("fluss", &compared, &texts);
}

#[test]
fn the_java_texts_of_the_log_patterns_are_in_the_jars() {
    run(&mut ask("fluss", "check_patterns"));
}

/// Returns the codes and classes in the server's jar, plus the entries in `newer.csv`, which come
/// from later Fluss versions.
fn java_facts() -> Vec<Fact> {
    let mut java = Command::new("java");
    java.arg("-cp")
        .arg(jars("fluss-server"))
        .arg(root("systems/fluss/upstream/Ask.java"));
    let mut facts = read_facts(&mut java, "");
    for line in file("systems/fluss/upstream/newer.csv") {
        let domain = Domain::by_name(get(&line, "domain")).expect("a domain");
        let [code, fact, value] =
            ["code", "fact", "value"].map(|column| get(&line, column).to_owned());
        let in_jar =
            |known: &Fact| known.fact == fact && known.code.rsplit('.').next() == Some(&code);
        assert!(
            !facts.iter().any(in_jar),
            "{}: remove this line, because the jar has it",
            get(&line, "at")
        );
        facts.push(Fact {
            domain,
            code,
            fact,
            value,
        });
    }
    facts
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
