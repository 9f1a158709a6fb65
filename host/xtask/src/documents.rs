//! The tables in documents: a block between two marks, `<!-- kinds -->` and `<!-- /kinds -->`; and tests/generated/.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use derrno::{Effect, Kind, Verdict};
use derrno_codes::{Definition, RowDecl, Space};

use crate::source::{read, root};

/// Each file that has such tables, and its text as it is to be.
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
        ("docs/PYTHON.md", "kazoo", format!("```py\n{}```\n", read("examples/kazoo_retry.py"))),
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

/// The text of a document with another table between the marks of that name.
fn with_block(path: &str, text: &str, name: &str, table: &str) -> String {
    let (open, close) = (format!("<!-- {name} -->\n"), format!("<!-- /{name} -->"));
    let (before, rest) = text.split_once(&open).unwrap_or_else(|| panic!("{path} has no mark {name}"));
    let (_, after) = rest.split_once(&close).unwrap_or_else(|| panic!("{path} has no end mark {name}"));
    format!("{before}{open}{table}{close}{after}")
}

/// Each system with the number of its codes, seven in a line.
fn systems(all: &[Definition]) -> String {
    let mut systems = BTreeMap::<&str, usize>::new();
    for domain in all {
        *systems.entry(domain.system).or_default() += counts(domain).0;
    }
    let systems: Vec<String> = systems.iter().map(|(system, codes)| format!("`{system}` {codes}")).collect();
    systems.chunks(7).map(|line| line.join(" · ")).collect::<Vec<_>>().join(" ·\n") + "\n"
}

/// How many codes a domain has, and how many variants of them.
fn counts(domain: &Definition) -> (usize, usize) {
    let rows = &domain.rows;
    let codes = rows.iter().map(|row| row.native).collect::<BTreeSet<_>>().len();
    (codes, rows.len() - codes)
}

fn domains(all: &[Definition]) -> String {
    let mut text = String::from(
        "| # | domain | system | codes | variants | read in |\n| --- | --- | --- | --- | --- | --- |\n",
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
        for row in domain.rows.iter().filter(|row| !row.details.note.is_empty()) {
            text += &format!("| {} | {} |\n", code(domain, row), row.details.note);
        }
    }
    text
}

/// A code as `derrno::Code` displays it, which needs the compiled tables.
fn code(domain: &Definition, row: &RowDecl) -> String {
    let context = if row.context == 0 { String::new() } else { format!("@{}", row.context) };
    let characters =
        derrno::packed_sqlstate::unpack(row.native).filter(|_| domain.space == Space::Characters);
    let native =
        characters.map_or(row.native.to_string(), |text| String::from_utf8_lossy(&text).into_owned());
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
        let verdict = Verdict::of(kind);
        text += &format!(
            "| {} | {kind} | {} | {} | {} | {} | {} | {} | {} | {} |\n",
            kind.number(),
            kind.family().name(),
            kind.grpc().name(),
            kind.http(),
            kind.errno().name(),
            verdict.advice(),
            verdict.effect(),
            verdict.lost(),
            verdict.severity()
        );
    }
    text
}

/// The subdirectories of a directory, by name. Empty if the directory does not exist.
fn subdirectories(directory: &Path) -> BTreeMap<String, PathBuf> {
    let paths =
        std::fs::read_dir(directory).into_iter().flatten().map(|entry| entry.expect("an entry").path());
    let name = |path: &Path| path.file_name().expect("a name").to_string_lossy().into_owned();
    paths.filter(|path| path.is_dir()).map(|path| (name(&path), path)).collect()
}

/// The module list of a test suite: one module for each `systems/<system>/<suite>/mod.rs`.
fn modules(suite: &str) -> String {
    let mut text = String::from("// Generated by `cargo xtask generate`. Do not edit.\n\n");
    for (system, directory) in subdirectories(&root("systems")) {
        if directory.join(suite).join("mod.rs").exists() {
            text += &format!("#[path = \"../../systems/{system}/{suite}/mod.rs\"]\nmod {system};\n");
        }
    }
    text
}

/// The directories of live scenarios, by name: `live/` of a system, or a subdirectory of it that is named after a domain.
fn scenes() -> BTreeMap<String, PathBuf> {
    let mut scenes = BTreeMap::new();
    for (system, directory) in subdirectories(&root("systems")) {
        let live = directory.join("live");
        scenes.extend(subdirectories(&live));
        scenes.insert(system, live);
    }
    scenes.retain(|_, directory| directory.is_dir() && !texts(directory).is_empty());
    scenes
}

/// Who answers there: the first line of the module that starts it, or of the program that does so itself.
fn peer(scene: &Path) -> String {
    let mut text = std::fs::read_to_string(scene.join("mod.rs")).unwrap_or_default();
    if text.is_empty() {
        let program = texts(scene).first().map(|path| path.with_extension("py"));
        text = program.and_then(|path| std::fs::read_to_string(path).ok()).unwrap_or_default();
    }
    let line = text.lines().next().unwrap_or_default();
    line.trim_start_matches("//! ").trim_start_matches("\"\"\"").trim_end_matches('.').to_owned()
}

/// What was seen of a code whose write was looked for.
#[derive(Default)]
struct Fate {
    says: String,
    applied: bool,
    not_applied: bool,
}

/// The fates of the codes of a scene, in the order they were seen in.
fn fates(scene: &Path) -> Vec<(String, Fate)> {
    let mut fates: Vec<(String, Fate)> = Vec::new();
    for [what, code, says, outcome] in lines(scene) {
        if what != "effect" {
            continue;
        }
        let at = fates.iter().position(|(known, _)| *known == code).unwrap_or_else(|| {
            fates.push((code.clone(), Fate { says, ..Fate::default() }));
            fates.len() - 1
        });
        match outcome.as_str() {
            "seen applied" => fates[at].1.applied = true,
            "seen not applied" | "never seen applied" => fates[at].1.not_applied = true,
            _ => panic!("{code}: {outcome} is no outcome"),
        }
    }
    fates
}

/// The codes whose writes the live scenarios in a system's directory read back.
pub(crate) fn read_back(system: &Path) -> Vec<String> {
    let live = system.join("live");
    if !live.is_dir() {
        return Vec::new();
    }
    let scenes = subdirectories(&live).into_values().chain([live.clone()]);
    scenes.flat_map(|scene| fates(&scene)).map(|(code, _)| code).collect()
}

/// The number of `not_applied` rows of each system, by evidence.
fn evidence(all: &[Definition]) -> String {
    let mut systems: BTreeMap<&str, [usize; 3]> = BTreeMap::new();
    for domain in all {
        for row in domain.rows.iter().filter(|row| row.verdict.effect() == Effect::NOT_APPLIED) {
            systems.entry(domain.system).or_default()[row.details.evidence as usize] += 1;
        }
    }
    let total = [0, 1, 2].map(|level| systems.values().map(|counts| counts[level]).sum());
    let mut text = String::from("| system | inferred | reviewed | tested |\n| --- | --- | --- | --- |\n");
    for (system, [inferred, reviewed, tested]) in systems.into_iter().chain([("all", total)]) {
        text += &format!("| {system} | {inferred} | {reviewed} | {tested} |\n");
    }
    text
}

/// The texts that the programs of a scene must print.
fn texts(folder: &Path) -> Vec<PathBuf> {
    let files = std::fs::read_dir(folder).unwrap_or_else(|e| panic!("{}: {e}", folder.display()));
    let mut texts: Vec<_> = files.map(|file| file.expect("a file").path()).collect();
    texts.retain(|path| path.extension().is_some_and(|ending| ending == "txt"));
    texts.sort();
    texts
}

/// The lines of these texts, split at their bars.
fn lines(scene: &Path) -> Vec<[String; 4]> {
    let mut all = Vec::new();
    for path in texts(scene) {
        for line in std::fs::read_to_string(&path).expect("a text").lines() {
            let mut parts: Vec<String> = line.rsplitn(4, " | ").map(str::to_owned).collect();
            parts.reverse();
            all.extend(<[String; 4]>::try_from(parts));
        }
    }
    all
}

/// What the live scenarios provoke.
fn live(all: &[Definition]) -> String {
    let mut text = String::from(
        "| system | codes | peer | errors provoked | distinct codes | not_applied, never seen applied | maybe_applied, seen both ways | seen one way only |\n| --- | --- | --- | --- | --- | --- | --- | --- |\n",
    );
    let scenes = scenes();
    for (name, scene) in &scenes {
        let home = |domain: &Definition| {
            let own = scenes.keys().find(|scene| *scene == domain.name);
            own.map_or(domain.system, String::as_str)
        };
        let domains = all.iter().filter(|domain| home(domain) == name);
        let codes: usize = domains.map(|domain| counts(domain).0).sum();
        let mut errors = 0;
        let mut distinct = BTreeSet::new();
        for [_, code, _, outcome] in lines(scene) {
            if Effect::ALL.iter().any(|known| known.name() == outcome) {
                errors += 1;
                distinct.insert(code);
            }
        }
        if errors == 0 {
            continue;
        }
        let fates = fates(scene);
        let count = |fits: &dyn Fn(&Fate) -> bool| fates.iter().filter(|(_, fate)| fits(fate)).count();
        text += &format!(
            "| {name} | {codes} | {} | {errors} | {} | {} | {} | {} |\n",
            peer(scene),
            distinct.len(),
            count(&|fate| fate.says == "not_applied"),
            count(&|fate| fate.applied && fate.not_applied),
            count(&|fate| fate.says != "not_applied" && fate.applied != fate.not_applied),
        );
    }
    text
}

/// Each code whose effect was looked at.
fn effects() -> String {
    let mut text = String::from(
        "# Whether the write was there afterwards\n\nGenerated by `cargo xtask generate` from the expected output of the scenarios in `systems/*/live/`.\n\n| code | derrno says | read back |\n| --- | --- | --- |\n",
    );
    for (code, fate) in scenes().values().flat_map(|scene| fates(scene)) {
        let seen = match (fate.says.as_str(), fate.applied, fate.not_applied) {
            ("not_applied", false, _) => "never seen applied",
            ("applied", true, false) => "seen applied",
            ("maybe_applied", true, true) => "seen both ways",
            ("maybe_applied", true, false) => "seen one way only: applied",
            ("maybe_applied", false, _) => "seen one way only: not applied",
            (says, ..) => panic!("{code}: {says}, and yet seen applied"),
        };
        text += &format!("| {code} | {} | {seen} |\n", fate.says);
    }
    assert!(text.matches("seen both ways").count() > 10, "the live scenarios were found");
    text
}
