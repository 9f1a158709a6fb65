//! Generates `tests/generated/`, and the Markdown tables between markers such as `<!-- kinds -->`
//! and `<!-- /kinds -->`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use derrno::{Effect, Kind, Verdict};
use derrno_codes::{Definition, RowDecl, Space};

use crate::source::{read, root};

/// Returns the path and the updated contents of each file.
pub(crate) fn files(all: &[Definition]) -> Vec<(&'static str, String)> {
    let mut files: Vec<(&'static str, String)> = vec![
        ("tests/generated/EFFECTS.md", effects()),
        ("tests/generated/live.rs", modules("live")),
        ("tests/generated/upstream.rs", modules("upstream")),
    ];
    for (path, name, table) in [
        ("README.md", "systems", systems(all)),
        ("docs/DOMAINS.md", "domains", domains(all)),
        ("docs/DOMAINS.md", "notes", notes(all)),
        ("docs/EVIDENCE.md", "evidence", evidence(all)),
        ("docs/TAXONOMY.md", "kinds", kinds()),
        ("tests/README.md", "live", live(all)),
    ] {
        let text = match files.iter().position(|(known, _)| *known == path) {
            Some(at) => files.remove(at).1,
            None => read(path),
        };
        files.push((path, with_block(path, &text, name, &table)));
    }
    files
}

/// Returns the document with the table between the named markers replaced.
fn with_block(path: &str, text: &str, name: &str, table: &str) -> String {
    let (open, close) = (format!("<!-- {name} -->\n"), format!("<!-- /{name} -->"));
    let (before, rest) = text
        .split_once(&open)
        .unwrap_or_else(|| panic!("{path} has no start marker for {name}"));
    let (_, after) = rest
        .split_once(&close)
        .unwrap_or_else(|| panic!("{path} has no end marker for {name}"));
    format!("{before}{open}{table}{close}{after}")
}

/// Lists the systems and the number of codes in each, seven systems per line.
fn systems(all: &[Definition]) -> String {
    let mut systems = BTreeMap::<&str, usize>::new();
    for domain in all {
        *systems.entry(domain.system).or_default() += counts(domain).0;
    }
    let systems: Vec<String> = systems
        .iter()
        .map(|(system, codes)| format!("`{system}` {codes}"))
        .collect();
    systems
        .chunks(7)
        .map(|line| line.join(" · "))
        .collect::<Vec<_>>()
        .join(" ·\n")
        + "\n"
}

/// Returns the number of codes and the number of variants in a domain.
fn counts(domain: &Definition) -> (usize, usize) {
    let rows = &domain.rows;
    let codes = rows
        .iter()
        .map(|row| row.native)
        .collect::<BTreeSet<_>>()
        .len();
    (codes, rows.len() - codes)
}

fn domains(all: &[Definition]) -> String {
    let mut text = String::from(
        "| # | domain | system | codes | variants | upstream source |\n| --- | --- | --- | --- | --- | --- |\n",
    );
    for domain in all {
        let (codes, variants) = counts(domain);
        text += &format!(
            "| {} | `{}` | {} | {codes} | {variants} | {} |\n",
            domain.number, domain.name, domain.system, domain.source
        );
    }
    text
}

fn notes(all: &[Definition]) -> String {
    let mut text = String::from("| code | note |\n| --- | --- |\n");
    for domain in all {
        for row in domain
            .rows
            .iter()
            .filter(|row| !row.details.note.is_empty())
        {
            text += &format!("| {} | {} |\n", code(domain, row), row.details.note);
        }
    }
    text
}

/// Formats a code in the same way as `derrno::Status`, whose `Display` implementation cannot be used
/// here because it needs the compiled tables.
fn code(domain: &Definition, row: &RowDecl) -> String {
    let context = if row.context == 0 {
        String::new()
    } else {
        format!("@{}", row.context)
    };
    let characters = derrno::internal::packed_sqlstate::unpack(row.native)
        .filter(|_| domain.space == Space::Characters);
    let native = characters.map_or(row.native.to_string(), |text| {
        String::from_utf8_lossy(&text).into_owned()
    });
    match domain.space {
        Space::Names => format!("{}:{}{context}", domain.name, row.name),
        _ => format!("{}:{native}{context} {}", domain.name, row.name),
    }
}

fn kinds() -> String {
    let mut text = String::from(
        "| # | kind | family | gRPC | HTTP | errno | advice | effect | lost | severity |\n| --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |\n",
    );
    for kind in (0..Kind::COUNT).map(Kind::from_number) {
        let verdict = Verdict::from_kind(kind);
        text += &format!(
            "| {} | {kind} | {} | {} | {} | {} | {} | {} | {} | {} |\n",
            kind.number(),
            kind.family().name(),
            kind.grpc().name(),
            kind.to_http(),
            kind.errno().name(),
            verdict.advice(),
            verdict.effect(),
            verdict.lost(),
            verdict.severity()
        );
    }
    text
}

/// Returns a directory's subdirectories, keyed by name. The map is empty if the directory does not
/// exist.
fn subdirectories(directory: &Path) -> BTreeMap<String, PathBuf> {
    let paths = std::fs::read_dir(directory)
        .into_iter()
        .flatten()
        .map(|entry| entry.expect("the directory can be read").path());
    let name = |path: &Path| {
        path.file_name()
            .expect("the path has a file name")
            .to_string_lossy()
            .into_owned()
    };
    paths
        .filter(|path| path.is_dir())
        .map(|path| (name(&path), path))
        .collect()
}

/// The module list of a test suite: one module for each `systems/<system>/<suite>/mod.rs`.
fn modules(suite: &str) -> String {
    let mut text = String::from("// Generated by `cargo xtask generate`. Do not edit.\n\n");
    for (system, directory) in subdirectories(&root("systems")) {
        if directory.join(suite).join("mod.rs").exists() {
            text += &format!(
                "#[path = \"../../systems/{system}/{suite}/mod.rs\"]\npub(crate) mod {system};\n"
            );
        }
    }
    text
}

/// Returns the live scenario directories, keyed by name. Each is either a system's `live/`
/// directory or a subdirectory of `live/` named after a domain.
fn scenarios() -> BTreeMap<String, PathBuf> {
    let mut scenarios = BTreeMap::new();
    for (system, directory) in subdirectories(&root("systems")) {
        let live = directory.join("live");
        scenarios.extend(subdirectories(&live));
        scenarios.insert(system, live);
    }
    scenarios.retain(|_, directory| directory.is_dir() && !texts(directory).is_empty());
    scenarios
}

/// Describes the server under test, using the first line of the module or program that starts it.
fn peer(scenario: &Path) -> String {
    let mut text = std::fs::read_to_string(scenario.join("mod.rs")).unwrap_or_default();
    if text.is_empty() {
        let program = texts(scenario)
            .first()
            .map(|path| path.with_extension("py"));
        text = program
            .and_then(|path| std::fs::read_to_string(path).ok())
            .unwrap_or_default();
    }
    let text = text.replace("\n//! ", " "); // joins the lines of a paragraph
    let line = text.lines().next().unwrap_or_default();
    line.trim_start_matches("//! ")
        .trim_start_matches("\"\"\"")
        .trim_end_matches('.')
        .to_owned()
}

/// The outcomes observed for one code by reading back the write.
#[derive(Default)]
struct Observation {
    says: String,
    applied: bool,
    not_applied: bool,
}

/// Returns the observations for each code of a scenario, in order of first appearance.
fn observations(scenario: &Path) -> Vec<(String, Observation)> {
    let mut observations: Vec<(String, Observation)> = Vec::new();
    for [what, code, says, outcome] in lines(scenario) {
        if what != "effect" {
            continue;
        }
        let at = observations
            .iter()
            .position(|(known, _)| *known == code)
            .unwrap_or_else(|| {
                observations.push((
                    code.clone(),
                    Observation {
                        says,
                        ..Observation::default()
                    },
                ));
                observations.len() - 1
            });
        match outcome.as_str() {
            "seen applied" => observations[at].1.applied = true,
            "seen not applied" | "never seen applied" => observations[at].1.not_applied = true,
            _ => panic!("{code}: unknown outcome `{outcome}`"),
        }
    }
    observations
}

/// Returns the codes whose effect a system's live scenarios verify by reading back the write.
pub(crate) fn read_back(system: &Path) -> Vec<String> {
    let live = system.join("live");
    if !live.is_dir() {
        return Vec::new();
    }
    let scenarios = subdirectories(&live).into_values().chain([live.clone()]);
    scenarios
        .flat_map(|scenario| observations(&scenario))
        .map(|(code, _)| code)
        .collect()
}

/// Counts each system's `not_applied` rows by evidence level.
fn evidence(all: &[Definition]) -> String {
    let mut systems: BTreeMap<&str, [usize; 3]> = BTreeMap::new();
    for domain in all {
        for row in domain
            .rows
            .iter()
            .filter(|row| row.verdict.effect() == Effect::NOT_APPLIED)
        {
            systems.entry(domain.system).or_default()[row.details.evidence as usize] += 1;
        }
    }
    let total = [0, 1, 2].map(|level| systems.values().map(|counts| counts[level]).sum());
    let mut text =
        String::from("| system | inferred | reviewed | tested |\n| --- | --- | --- | --- |\n");
    for (system, [inferred, reviewed, tested]) in systems.into_iter().chain([("all", total)]) {
        text += &format!("| {system} | {inferred} | {reviewed} | {tested} |\n");
    }
    text
}

/// Returns the files that hold the expected output of a scenario's programs.
fn texts(directory: &Path) -> Vec<PathBuf> {
    let files =
        std::fs::read_dir(directory).unwrap_or_else(|e| panic!("{}: {e}", directory.display()));
    let mut texts: Vec<_> = files
        .map(|file| file.expect("the directory can be read").path())
        .collect();
    texts.retain(|path| path.extension().is_some_and(|ending| ending == "txt"));
    texts.sort();
    texts
}

/// Returns the lines of the expected output, split into columns at ` | `.
fn lines(scenario: &Path) -> Vec<[String; 4]> {
    let mut all = Vec::new();
    for path in texts(scenario) {
        for line in std::fs::read_to_string(&path)
            .expect("the file can be read")
            .lines()
        {
            let mut parts: Vec<String> = line.rsplitn(4, " | ").map(str::to_owned).collect();
            parts.reverse();
            all.extend(<[String; 4]>::try_from(parts));
        }
    }
    all
}

/// Summarizes the errors that the live scenarios provoke.
fn live(all: &[Definition]) -> String {
    let mut text = String::from(
        "| system | codes | peer | errors provoked | distinct codes | not_applied, never seen applied | maybe_applied, seen both ways | only one outcome seen |\n| --- | --- | --- | --- | --- | --- | --- | --- |\n",
    );
    let scenarios = scenarios();
    for (name, scenario) in &scenarios {
        let home = |domain: &Definition| {
            let own = scenarios.keys().find(|scenario| *scenario == domain.name);
            own.map_or(domain.system, String::as_str)
        };
        let domains = all.iter().filter(|domain| home(domain) == name);
        let codes: usize = domains.map(|domain| counts(domain).0).sum();
        let mut errors = 0;
        let mut distinct = BTreeSet::new();
        for [_, code, _, outcome] in lines(scenario) {
            if Effect::ALL.iter().any(|known| known.name() == outcome) {
                errors += 1;
                distinct.insert(code);
            }
        }
        if errors == 0 {
            continue;
        }
        let observations = observations(scenario);
        let count = |fits: &dyn Fn(&Observation) -> bool| {
            observations
                .iter()
                .filter(|(_, observation)| fits(observation))
                .count()
        };
        text += &format!(
            "| {name} | {codes} | {} | {errors} | {} | {} | {} | {} |\n",
            peer(scenario),
            distinct.len(),
            count(&|observation| observation.says == "not_applied"),
            count(&|observation| observation.applied && observation.not_applied),
            count(&|observation| observation.says != "not_applied"
                && observation.applied != observation.not_applied),
        );
    }
    text
}

/// Lists each code whose effect was verified by reading back the write.
fn effects() -> String {
    let mut text = String::from(
        "# Effects verified by reading back\n\nGenerated by `cargo xtask generate` from the expected output of the scenarios in `systems/*/live/`.\n\n| code | derrno says | read back |\n| --- | --- | --- |\n",
    );
    for (code, observation) in scenarios()
        .values()
        .flat_map(|scenario| observations(scenario))
    {
        let seen = match (
            observation.says.as_str(),
            observation.applied,
            observation.not_applied,
        ) {
            ("not_applied", false, _) => "never seen applied",
            ("applied", true, false) => "seen applied",
            ("maybe_applied", true, true) => "seen both ways",
            ("maybe_applied", true, false) => "only seen applied",
            ("maybe_applied", false, _) => "only seen not applied",
            (says, ..) => panic!("{code}: the effect {says} contradicts what was read back"),
        };
        text += &format!("| {code} | {} | {seen} |\n", observation.says);
    }
    assert!(
        text.matches("seen both ways").count() > 10,
        "too few live scenarios were found"
    );
    text
}
