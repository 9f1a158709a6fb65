//! Compares the number, name, verdict and aliases of every code with
//! tests/data/snapshots/codes.txt.
//!
//! A number is never removed or given to another code, which its name would reveal. A verdict may be
//! corrected. Before the first release, `cargo xtask generate` records the change for review in the
//! diff. After that, a changed verdict is rejected until CHANGELOG.md lists it, so that users can
//! see how an upgrade affects their retry loops:
//!
//! ```text
//! ## 0.2.0 (unreleased)
//!
//! ### Reclassified
//!
//! - `zookeeper:-4 CONNECTIONLOSS`: advice reconnect -> backoff, lost link -> session. Seen on 3.9.5: ...
//! ```

use std::collections::{HashMap, HashSet};

use derrno::{Domain, Row};
use derrno_tests::block::write_mode;
use derrno_tests::workspace::{read, root};

const FILE: &str = "tests/data/snapshots/codes.txt";
const FIELDS: [&str; 8] = [
    "kind", "advice", "effect", "doubt", "severity", "origin", "lost", "flags",
];

const HEADER: &str = "\
# Every code, written by `cargo xtask generate`.
# code | kind | advice | effect | doubt | severity | origin | lost | flags | other names, first the constant of derrno.h
";

/// Returns the C constant of each code, by domain and number.
fn constants() -> HashMap<(String, i32), String> {
    let mut constants = HashMap::new();
    let systems = derrno_codes::codegen::c::systems(derrno_codes::definitions());
    let headers: String = systems
        .iter()
        .map(|system| read(&format!("include/derrno/{system}.h")))
        .collect();
    for section in headers.split("\n// Codes of ").skip(1) {
        let (domain, rest) = section.split_once(": ").expect("a domain");
        for define in rest
            .lines()
            .skip(1)
            .filter(|line| !line.starts_with("//"))
            .map_while(|line| line.strip_prefix("#define "))
        {
            let (name, number) = define.split_once(' ').expect("a number");
            let number = number.trim_matches(['(', ')']).parse().expect("a number");
            constants.insert((domain.to_owned(), number), name.to_owned());
        }
    }
    constants
}

fn line(row: &Row, constants: &HashMap<(String, i32), String>) -> String {
    let verdict = row.verdict();
    let flags = match (row.closes(), row.is_retired()) {
        (false, false) => "-",
        (true, false) => "closes",
        (false, true) => "retired",
        (true, true) => "closes retired",
    };
    let doubt = verdict.doubt().names().collect::<Vec<_>>().join(" ");
    let fields = [
        verdict.kind().name(),
        verdict.advice().name(),
        verdict.effect().name(),
        if doubt.is_empty() { "-" } else { &doubt },
        verdict.severity().name(),
        verdict.origin().name(),
        verdict.lost().name(),
        flags,
    ];
    let constant = constants.get(&(row.status().table_domain().to_string(), row.native()));
    let mut names: Vec<String> = constant
        .filter(|_| row.context_number() == 0)
        .cloned()
        .into_iter()
        .collect();
    names.extend(row.aliases().map(str::to_owned));
    let names = if names.is_empty() {
        String::new()
    } else {
        format!(" | {}", names.join(", "))
    };
    // A status of some domains is printed by its name alone, but log records carry the number.
    let mut code = format!("{}:{}", row.status().table_domain(), row.native());
    if row.context_number() != 0 {
        code += &format!("@{}", row.context_number());
    }
    format!("{code} {} | {}{names}", row.name(), fields.join(" | "))
}

fn current() -> String {
    let rows = Domain::ALL
        .iter()
        .flat_map(|domain| domain.table().expect("every system is enabled").rows());
    let constants = constants();
    HEADER.to_owned()
        + &rows
            .map(|row| line(&row, &constants) + "\n")
            .collect::<String>()
}

/// Parses a snapshot into the fields of each code.
fn by_code(text: &str) -> HashMap<&str, Vec<&str>> {
    let lines = text.lines().filter(|line| !line.starts_with('#'));
    lines
        .filter_map(|line| line.split_once(" | "))
        .map(|(code, rest)| (code, rest.split(" | ").collect()))
        .collect()
}

/// Returns the codes of `old` whose number is gone, or no longer has that name or alias. Variants,
/// aliases and constants are not promised to be stable.
fn removed<'a>(old: &'a str, new: &str) -> Vec<&'a str> {
    let mut names = HashSet::new();
    for (code, fields) in by_code(new) {
        let (number, name) = code.split_once(' ').expect("a code has a name");
        let aliases = fields.get(FIELDS.len()).copied().unwrap_or_default();
        names.extend(aliases.split(", ").chain([name]).map(|name| (number, name)));
    }
    let mut removed = Vec::from_iter(by_code(old).into_keys());
    removed.retain(|code| {
        code.split_once(' ')
            .is_some_and(|(number, name)| !number.contains('@') && !names.contains(&(number, name)))
    });
    removed.sort_unstable();
    removed
}

/// Returns the changed fields of each code that is in both snapshots, such as
/// `advice reconnect -> backoff`.
fn changes<'a>(old: &'a str, new: &'a str) -> Vec<(&'a str, Vec<String>)> {
    let (old, new) = (by_code(old), by_code(new));
    let mut changed = Vec::new();
    for (code, fields) in new {
        let Some(before) = old.get(code) else {
            continue;
        };
        let differ = FIELDS
            .iter()
            .zip(before.iter().zip(fields))
            .filter(|(_, (before, after))| *before != after);
        let texts: Vec<_> = differ
            .map(|(field, (before, after))| format!("{field} {before} -> {after}"))
            .collect();
        if !texts.is_empty() {
            changed.push((code, texts));
        }
    }
    changed.sort();
    changed
}

/// Returns the items under `### Reclassified` for the unreleased version, or `None` before the
/// first release, when no entries are required.
fn reclassified(changelog: &str) -> Option<Vec<String>> {
    let versions: Vec<&str> = changelog.split("\n## ").skip(1).collect();
    let unreleased = |version: &str| {
        version
            .lines()
            .next()
            .is_some_and(|title| title.contains("(unreleased)"))
    };
    if versions.iter().all(|version| unreleased(version)) {
        return None;
    }
    let open = versions.iter().filter(|version| unreleased(version));
    let sections = open.filter_map(|version| version.split_once("\n### Reclassified\n"));
    let items = sections.flat_map(|(_, rest)| {
        rest.split("\n#")
            .next()
            .unwrap_or(rest)
            .split("\n- ")
            .skip(1)
    });
    Some(
        items
            .map(|item| item.split_whitespace().collect::<Vec<_>>().join(" "))
            .collect(),
    )
}

/// Returns the changes that the changelog does not list.
fn undocumented(old: &str, new: &str, changelog: &str) -> Vec<String> {
    let Some(items) = reclassified(changelog) else {
        return Vec::new();
    };
    let mut missing = Vec::new();
    for (code, texts) in changes(old, new) {
        let prefix = format!("`{code}`: ");
        // An entry must give evidence in addition to the list of changes.
        let named = |item: &String| {
            item.strip_prefix(&prefix).is_some_and(|rest| {
                texts.iter().all(|text| rest.contains(text.as_str()))
                    && rest.len() > texts.join(", ").len() + 20
            })
        };
        if !items.iter().any(named) {
            missing.push(format!("- `{code}`: {}. <evidence>", texts.join(", ")));
        }
    }
    missing
}

#[test]
fn generated_code_snapshot_loses_nothing_and_changed_verdicts_are_in_the_changelog() {
    let (snapshot, current) = (
        if root(FILE).exists() {
            read(FILE)
        } else {
            String::new()
        },
        current(),
    );
    assert_eq!(
        by_code(&current).len() + HEADER.lines().count(),
        current.lines().count(),
        "each code must appear once"
    );
    let removed = removed(&snapshot, &current);
    assert!(
        removed.is_empty(),
        "numbers must never change or be removed. Restore these. Mark a code that upstream dropped as \
         retired, and assign a new number to a new code:\n{}",
        removed.join("\n")
    );
    let missing = undocumented(&snapshot, &current, &read("CHANGELOG.md"));
    assert!(
        missing.is_empty(),
        "released verdicts changed; list them under `### Reclassified` of the unreleased version in CHANGELOG.md, \
         with the evidence, then run `cargo xtask generate`:\n{}",
        missing.join("\n")
    );
    if write_mode() {
        std::fs::write(root(FILE), current).expect("the snapshot can be written");
        return;
    }
    let lines = |text: &str| {
        text.lines()
            .map(str::to_owned)
            .collect::<std::collections::BTreeSet<_>>()
    };
    let (snapshot, current) = (lines(&snapshot), lines(&current));
    let all: Vec<String> = (snapshot
        .difference(&current)
        .map(|line| format!("- {line}")))
    .chain(
        current
            .difference(&snapshot)
            .map(|line| format!("+ {line}")),
    )
    .collect();
    assert!(
        all.is_empty(),
        "{FILE} is stale; run `cargo xtask generate` and review the diff. The changes are:\n{}",
        all.join("\n")
    );
}

const OLD: &str = "\
zookeeper:-4 CONNECTIONLOSS | connection_lost | reconnect | maybe_applied | unknown | warning | transport | link | -
zookeeper:-7 OPERATIONTIMEOUT | timeout | backoff | maybe_applied | unknown | warning | client | link | -
";

/// Returns `OLD` with two fields of one row changed.
fn changed() -> String {
    OLD.replace(
        "reconnect | maybe_applied | unknown | warning | transport | link",
        "backoff | maybe_applied | unknown | warning | transport | session",
    )
}

#[test]
fn removed_or_reused_number_is_detected() {
    let old = "zookeeper:-4 CONNECTIONLOSS | a | b | c | d | e | f | g | - | DERRNO_LOSS, ZLOSS\n";
    let with = |from: &str, to: &str| removed(old, &old.replace(from, to));
    assert_eq!(with("-4", "-5"), ["zookeeper:-4 CONNECTIONLOSS"]);
    assert_eq!(
        with(" CONNECTIONLOSS", " LOSS"),
        ["zookeeper:-4 CONNECTIONLOSS"]
    );
    assert_eq!(with("DERRNO_LOSS, ZLOSS", "OTHER"), [""; 0]);
    let renamed = old
        .replace("CONNECTIONLOSS", "LOSS")
        .replace("ZLOSS", "CONNECTIONLOSS");
    assert_eq!(removed(old, &renamed), [""; 0]);
}

#[test]
fn changelog_entries_are_not_required_before_the_first_release() {
    assert_eq!(
        undocumented(
            OLD,
            &changed(),
            "# Changelog\n\n## 0.1.0 (unreleased)\n\nFirst.\n"
        ),
        [""; 0]
    );
}

#[test]
fn changelog_entry_needs_every_changed_field_and_evidence() {
    let log = |items: &str| {
        format!("# Changelog\n\n## 0.2.0 (unreleased)\n\n{items}\n## 0.1.0\n\nFirst.\n")
    };
    let required = [
        "- `zookeeper:-4 CONNECTIONLOSS`: advice reconnect -> backoff, lost link -> session. <evidence>",
    ];
    let whole = "- `zookeeper:-4 CONNECTIONLOSS`: advice reconnect -> backoff,\n  lost link -> session. Seen on a \
                 server that was cut off.\n";
    for rejected in [
        "".to_owned(),
        format!("### Added\n\n{whole}"),
        "### Reclassified\n\n- `zookeeper:-4 CONNECTIONLOSS`: advice reconnect -> backoff. Seen on a server that was cut off.\n".to_owned(),
        format!("### Reclassified\n\n{}", whole.replace("-4", "-7")),
        format!("### Reclassified\n\n{}\n", required[0]),
    ] {
        assert_eq!(undocumented(OLD, &changed(), &log(&rejected)), required, "{rejected}");
    }
    assert_eq!(
        undocumented(
            OLD,
            &changed(),
            &log(&format!("### Reclassified\n\n{whole}"))
        ),
        [""; 0]
    );
    assert_eq!(undocumented(OLD, OLD, &log("")), [""; 0], "nothing changed");
    // An entry for an earlier version does not count.
    let earlier =
        format!("# Changelog\n\n## 0.2.0\n\n### Reclassified\n\n{whole}\n## 0.1.0\n\nFirst.\n");
    assert_eq!(undocumented(OLD, &changed(), &earlier), required);
}
