//! Compares the tables with Fauna's Python and JavaScript drivers.

use derrno::Domain;
use derrno_tests::workspace::node_modules;

use crate::check::check;
use crate::clients::{code_list, node, python_client, read_facts};
use crate::fact::Compared;

#[test]
fn matches_upstream() {
    let npm = read_facts(&mut node("fauna", "ask.js"), &code_list(Domain::FAUNA));
    let mut compared = Vec::from(python_client(
        "fauna",
        "fauna",
        "fauna (PyPI)",
        Domain::FAUNA,
        [Domain::FAUNA, Domain::FAUNA_DRIVER],
    ));
    compared.extend(
        [Domain::FAUNA, Domain::FAUNA_DRIVER]
            .map(|domain| Compared::new(domain, "fauna (npm)", &node_version("fauna"), &npm)),
    );
    check("fauna", &compared, &[]);
}

fn node_version(package: &str) -> String {
    let path = node_modules().join(package).join("package.json");
    let text = std::fs::read_to_string(&path)
        .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let rest = text
        .split_once("\"version\": \"")
        .expect("package.json has a version")
        .1;
    rest.split('"').next().unwrap_or("").into()
}
