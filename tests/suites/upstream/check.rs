//! Checks that every difference from upstream has a recorded reason, and that every recorded reason
//! is still needed.

use std::collections::BTreeSet;

use derrno::Domain;
use derrno_tests::catalog::{Line, get, matches_name, upstream};
use derrno_tests::workspace::root;

use crate::fact::{Compared, RetryDifference};
use crate::source::SOURCE;
use crate::texts::{self, Text};

const UNCHECKED_DOMAINS: &str = "tests/suites/upstream/unchecked-domains.csv";
const UNCHECKED_CLIENTS: &str = "tests/suites/upstream/unchecked-clients.csv";

/// Reads the first `N` columns of a CSV file in which the following column holds a reason. A
/// missing file is treated as empty.
fn exceptions<const N: usize>(path: &str) -> BTreeSet<[String; N]> {
    let mut keys = BTreeSet::new();
    let Ok(mut reader) = csv::Reader::from_path(root(path)) else {
        return keys;
    };
    for line in reader.records() {
        let line = line.unwrap_or_else(|error| panic!("{path}: {error}"));
        assert!(!line[N].is_empty(), "{path}: {line:?} has no reason");
        assert!(
            keys.insert(std::array::from_fn(|column| line[column].to_owned())),
            "{path}: {line:?} is a duplicate"
        );
    }
    keys
}

/// Returns a system's code differences for which a reason has been recorded.
pub(crate) fn allowed(system: &str) -> BTreeSet<[String; 4]> {
    exceptions(&format!("systems/{system}/upstream/allowed.csv"))
}

/// Returns whether a line of retry.csv explains a disagreement about retrying.
fn explains(line: &Line, compared: &Compared, difference: &RetryDifference) -> bool {
    let native = get(line, "native");
    get(line, "domain") == compared.domain.name()
        && (native.is_empty() || native == difference.row.native().to_string())
        && matches_name(&difference.row, get(line, "name"))
        && (get(line, "upstream"), get(line, "derrno"))
            == (difference.theirs.as_str(), difference.ours)
        && (get(line, "by").is_empty()
            || get(line, "by").split(';').any(|by| by == compared.upstream))
}

/// Fails if a system has unexplained differences or recorded reasons that no longer apply, and
/// lists all of them.
pub(crate) fn check(system: &str, compared: &[Compared], texts: &[Text]) {
    let domains: Vec<Domain> = Domain::ALL
        .iter()
        .copied()
        .filter(|domain| domain.system() == system)
        .collect();
    let reasons = allowed(system);
    let mut problems: Vec<_> = compared
        .iter()
        .flat_map(|one| one.changes(&reasons))
        .collect();
    compared
        .iter()
        .for_each(|one| println!("{}", one.heading()));

    let codes = compared.iter().flat_map(|one| {
        one.differences
            .iter()
            .map(|[name, how]| [one.upstream, one.domain.name(), name, how].map(str::to_owned))
    });
    for (file, found) in [
        ("allowed.csv", codes.collect()),
        ("allowed-texts.csv", texts::differences(texts)),
    ] {
        let path = format!("systems/{system}/upstream/{file}");
        let mut allowed = exceptions::<4>(&path);
        // If no package contains the source, the reasons for source differences are used only by
        // `make compare`.
        allowed
            .retain(|[by, ..]| by != SOURCE || compared.iter().any(|one| one.upstream == SOURCE));
        problems.extend(
            found
                .difference(&allowed)
                .map(|key| format!("{path}: add {},<reason>", key.join(","))),
        );
        problems.extend(
            allowed
                .difference(&found)
                .map(|key| format!("{path}: remove {}", key.join(","))),
        );
    }

    let retry = upstream("retry");
    for one in compared {
        let unexplained = one
            .retry_differences
            .iter()
            .filter(|difference| !retry.iter().any(|line| explains(line, one, difference)));
        problems.extend(unexplained.map(|difference| {
            format!(
                "retry.csv: add {},{},{},<reason>",
                one.domain,
                difference.describe(),
                one.upstream
            )
        }));
    }
    for line in retry.iter().filter(|line| {
        domains
            .iter()
            .any(|domain| domain.name() == get(line, "domain"))
    }) {
        for by in get(line, "by").split(';').filter(|by| !by.is_empty()) {
            let mut upstream = compared.iter().filter(|one| one.upstream == by);
            if !upstream.any(|one| {
                one.retry_differences
                    .iter()
                    .any(|difference| explains(line, one, difference))
            }) {
                problems.push(format!(
                    "{}: remove {by}, which now agrees",
                    get(line, "at")
                ));
            }
        }
    }

    let mut covered = |path: &str, name: &str, is_checked: bool| match (
        is_checked,
        exceptions::<1>(path).contains(&[name.to_owned()]),
    ) {
        (true, true) => problems.push(format!("{path}: remove {name}, which is checked")),
        (false, false) => problems.push(format!(
            "{name} is not checked: check it, or give the reason in {path}"
        )),
        _ => {}
    };
    for domain in &domains {
        covered(
            UNCHECKED_DOMAINS,
            domain.name(),
            compared.iter().any(|one| one.domain == *domain),
        );
    }
    for client in texts::clients(&domains) {
        covered(
            UNCHECKED_CLIENTS,
            client.name(),
            texts.iter().any(|[name, ..]| name == client.name()),
        );
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_system_has_a_check_or_a_reason() {
    let (domains, clients) = (
        exceptions::<1>(UNCHECKED_DOMAINS),
        exceptions::<1>(UNCHECKED_CLIENTS),
    );
    for domain in Domain::ALL {
        let path = format!("systems/{}/upstream/mod.rs", domain.system());
        let is_excused = domains.contains(&[domain.name().to_owned()]);
        assert!(
            root(&path).exists() || is_excused,
            "write {path}, or add {domain} to {UNCHECKED_DOMAINS}"
        );
    }
    let known = texts::clients(Domain::ALL);
    for [name] in clients {
        assert!(
            known.iter().any(|client| client.name() == name),
            "{UNCHECKED_CLIENTS}: remove {name}"
        );
    }
}
