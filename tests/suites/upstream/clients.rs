//! Runs the programs that query upstream libraries.

use std::collections::BTreeSet;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use derrno::Domain;
pub(crate) use derrno_tests::cargo::crate_source;
use derrno_tests::catalog::table;
use derrno_tests::workspace::{missing, node_modules, prepared, python, root, stdout};

use crate::fact::{Compared, Fact};

/// Returns a domain's codes as the `domain,code` lines that the query programs read. A code
/// includes its status if the client's behavior depends on the status.
pub(crate) fn code_list(domain: Domain) -> String {
    let codes: BTreeSet<String> = table(domain)
        .rows()
        // FQL v4 codes contain spaces. The drivers under test use v10.
        .filter(|row| domain != Domain::FAUNA || !row.name().contains(' '))
        .map(|row| match domain {
            Domain::JETSTREAM => format!("{domain},{} {}\n", row.native(), row.http_status()),
            // Codes from older documentation have no status, so use 400, the status of a query
            // error.
            Domain::FAUNA => {
                format!(
                    "{domain},{} {}\n",
                    row.name(),
                    if row.http_status() == 0 {
                        400
                    } else {
                        row.http_status()
                    }
                )
            }
            _ => format!("{domain},{}\n", row.native()),
        })
        .collect();
    codes.into_iter().collect()
}

/// Runs a program with the given input, and returns the facts that it prints.
pub(crate) fn read_facts(command: &mut Command, input: &str) -> Vec<Fact> {
    command.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command
        .spawn()
        .unwrap_or_else(|error| missing(command, &error));
    // This cannot deadlock: the programs either read all input first or produce little output.
    child
        .stdin
        .take()
        .expect("piped")
        .write_all(input.as_bytes())
        .expect("failed to write the program's input");
    let output = child
        .wait_with_output()
        .expect("failed to wait for the program");
    assert!(
        output.status.success(),
        "{command:?}: {}; see its output above",
        output.status
    );
    let mut reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .from_reader(output.stdout.as_slice());
    reader
        .records()
        .map(|line| {
            let line = line.expect("a line of CSV");
            let domain =
                Domain::by_name(&line[0]).unwrap_or_else(|| panic!("{line:?}: unknown domain"));
            Fact {
                domain,
                code: line[1].into(),
                fact: line[2].into(),
                value: line[3].into(),
            }
        })
        .collect()
}

/// Returns a command that calls a function in `systems/<system>/upstream/ask.py`.
pub(crate) fn ask(system: &str, function: &str) -> Command {
    let mut command = Command::new(python());
    command
        .arg(root(&format!("systems/{system}/upstream/ask.py")))
        .arg(function);
    command.env(
        "PYTHONPATH",
        std::env::join_paths(["tests/suites/upstream", "tests/programs/python"].map(root))
            .expect("paths"),
    );
    command
}

/// Returns a command that runs a script from `systems/<system>/upstream/` with Node.js.
pub(crate) fn node(system: &str, script: &str) -> Command {
    let mut command = Command::new("node");
    command
        .arg(root(&format!("systems/{system}/upstream/{script}")))
        .env("NODE_PATH", node_modules());
    command
}

/// Queries a PyPI package through the `ask.py` function of the same name, and compares `domains`
/// with the result.
pub(crate) fn python_client<const N: usize>(
    system: &str,
    package: &str,
    upstream: &'static str,
    asks: Domain,
    domains: [Domain; N],
) -> [Compared; N] {
    let facts = read_facts(
        &mut ask(system, &package.replace('-', "_")),
        &code_list(asks),
    );
    let version = python_version(package);
    domains.map(|domain| Compared::new(domain, upstream, &version, &facts))
}

/// Returns the installed version of a PyPI package.
pub(crate) fn python_version(package: &str) -> String {
    let script =
        format!("import importlib.metadata; print(importlib.metadata.version('{package}'))");
    stdout(Command::new(python()).args(["-c", &script]))
        .trim()
        .into()
}

/// Returns the source directory of a module pinned in tests/setup/go/go.mod.
pub(crate) fn go_module(path: &str) -> PathBuf {
    let pins = derrno_tests::workspace::read("tests/setup/go/go.mod");
    let version = pins.lines().find_map(|line| {
        line.trim()
            .strip_prefix(path)?
            .strip_prefix(' ')?
            .split(' ')
            .next()
    });
    prepared(
        &format!("go/modules/{path}@{}", version.expect("a pinned module")),
        "setup-verify",
    )
}
