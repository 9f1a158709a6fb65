//! Compares a system's tables with its source tree, as read by `source()` in the system's `ask.py`.

use std::collections::BTreeSet;
use std::path::Path;

use derrno::Domain;
use derrno_tests::catalog::table;
use derrno_tests::workspace::scratch;

use crate::check::allowed;
use crate::clients::{ask, go_module, read_facts};
use crate::fact::Compared;

/// The name of this comparison in `allowed.csv`.
pub(crate) const SOURCE: &str = "source";

/// Compares each domain that the source defines. Retired codes may be absent from the source.
pub(crate) fn compare(system: &str, directory: &Path) -> Vec<Compared> {
    let facts = read_facts(ask(system, "source").arg(directory), "");
    let name = directory.file_name().unwrap_or_default().to_string_lossy();
    let domains = Domain::ALL
        .iter()
        .filter(|domain| facts.iter().any(|fact| fact.domain == **domain));
    let compared = domains.map(|domain| {
        let mut compared = Compared::new(*domain, SOURCE, &name, &facts);
        let is_retired = |name: &str| {
            table(*domain)
                .by_name(name)
                .is_some_and(|row| row.is_retired())
        };
        compared
            .differences
            .retain(|[name, how]| how != "derrno only" || !is_retired(name));
        compared
    });
    let compared: Vec<_> = compared.collect();
    assert!(
        !compared.is_empty(),
        "{} defines no codes of {system}",
        directory.display()
    );
    compared
}

fn changes(system: &str, directory: &Path) -> BTreeSet<String> {
    let (compared, allowed) = (compare(system, directory), allowed(system));
    compared
        .iter()
        .for_each(|one| println!("{}", one.heading()));
    compared
        .iter()
        .flat_map(|one| one.changes(&allowed))
        .collect()
}

#[test]
#[ignore = "needs a checkout; run `make compare SYSTEM=... SOURCE=...`"]
fn checkout_matches_the_tables() {
    let variable = |name| std::env::var(name).unwrap_or_else(|_| panic!("{name} is not set"));
    let changes = changes(
        &variable("DERRNO_SYSTEM"),
        Path::new(&variable("DERRNO_SOURCE")),
    );
    assert!(
        changes.is_empty(),
        "upstream differs:\n{}",
        Vec::from_iter(changes).join("\n")
    );
}

#[test]
fn new_removed_renamed_and_changed_codes_are_listed() {
    let (release, checkout) = (
        go_module("github.com/nats-io/nats-server/v2"),
        scratch("upstream-checkout"),
    );
    std::fs::create_dir(checkout.join("server")).expect("the directory can be created");
    for file in std::fs::read_dir(release.join("server"))
        .expect("the module has a server directory")
        .flatten()
    {
        let name = file.file_name().to_string_lossy().into_owned();
        if name == "errors.json" || file.path().extension().is_some_and(|end| end == "go") {
            let text = std::fs::read_to_string(file.path())
                .expect("a source file")
                .replace("JSStreamSealedErr", "JSSealedErr")
                .replace("JSClusterPeerNotMemberErr", "JSNewErr")
                .replace(": 10040,", ": 19999,")
                .replace("\"stream not found\"", "\"no such stream\"")
                .replace("408 No Interest", "408 Nobody Listens");
            std::fs::write(checkout.join("server").join(name), text)
                .expect("the copy can be written");
        }
    }
    let expected = [
        "changed: jetstream:JSStreamNotFoundErr: sends no such stream not stream not found",
        "new: jetstream:19999 JSNewErr",
        "new: nats_status:408 Nobody Listens",
        "removed: jetstream:JSClusterPeerNotMemberErr",
        "removed: nats_status:408 No Interest",
        "renamed: jetstream:10109 JSStreamSealedErr is now JSSealedErr",
    ];
    assert_eq!(Vec::from_iter(changes("nats", &checkout)), expected);
}
