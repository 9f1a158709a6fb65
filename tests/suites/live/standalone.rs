//! Runs the scenarios of every `systems/<system>/live/` that has no `mod.rs`.

use std::path::{Path, PathBuf};

use derrno_tests::workspace::{node_modules, root};

use crate::harness::{assert_output, script};

fn entries(directory: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = std::fs::read_dir(directory).expect("a readable directory");
    entries.map(|entry| entry.expect("a directory entry").path())
}

#[test]
fn every_scenario_prints_its_expected_output() {
    let mut scenarios = Vec::new();
    for system in entries(&root("systems")) {
        let live = system.join("live");
        if !live.is_dir() || live.join("mod.rs").exists() {
            continue;
        }
        for expected in
            entries(&live).filter(|path| path.extension().is_some_and(|end| end == "txt"))
        {
            let [system, name] =
                [system.file_name(), expected.file_stem()].map(|name| name.expect("a name"));
            scenarios.push(format!("{}/{}", system.display(), name.display()));
        }
    }
    assert!(!scenarios.is_empty(), "no standalone scenario was found");
    std::thread::scope(|scope| {
        for scenario in &scenarios {
            scope.spawn(move || {
                let mut program = script(&format!("{scenario}.py"));
                assert_output(
                    program.env("NODE_PATH", node_modules()),
                    &format!("{scenario}.txt"),
                );
            });
        }
    });
}
