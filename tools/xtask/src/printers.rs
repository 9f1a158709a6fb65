//! Validates `printed_by` and `fragments` in causes and notices. These keys are not compiled into
//! the programs; only `tests/suites/upstream/printers.py` uses them.

use std::collections::BTreeMap;
use std::path::Path;

use serde::Deserialize;
use serde::de::IgnoredAny;
use toml::Spanned;

use crate::source::{Problems, Source, systems};

const PACKAGES: &str = "systems/packages.toml";

#[derive(Default, Deserialize)]
#[serde(default)]
struct File {
    notice: Vec<Spanned<Entry>>,
    group: Vec<Group>,
}

#[derive(Deserialize)]
struct Group {
    #[serde(default)]
    cause: Vec<Spanned<Entry>>,
}

#[derive(Deserialize)]
struct Entry {
    printed_by: Option<Names>,
    #[serde(default, alias = "match")]
    patterns: Vec<Spanned<Pattern>>,
}

#[derive(Deserialize)]
#[serde(untagged, expecting = "`printed_by` must be a name or a list of names")]
enum Names {
    One(String),
    Several(Vec<String>),
}

#[derive(Deserialize)]
struct Pattern {
    example: String,
    #[serde(default)]
    fragments: Vec<String>,
}

/// Validates these keys in every system, and records any problems.
pub(crate) fn check(root: &Path, problems: &mut Problems) {
    let packages = Source::read(root, PACKAGES, problems).and_then(|source| source.toml(problems));
    let Some(packages): Option<BTreeMap<String, IgnoredAny>> = packages else {
        return;
    };
    for system in systems(root) {
        for name in ["causes.toml", "notices.toml"] {
            let Some(source) = Source::read(root, &format!("systems/{system}/{name}"), problems)
            else {
                continue;
            };
            let file: File = source.toml(problems).unwrap_or_default();
            for entry in file
                .notice
                .iter()
                .chain(file.group.iter().flat_map(|group| &group.cause))
            {
                check_entry(entry, &packages, |offset, message| {
                    source.report(offset, message, problems)
                });
            }
        }
    }
}

fn check_entry(
    entry: &Spanned<Entry>,
    packages: &BTreeMap<String, IgnoredAny>,
    mut report: impl FnMut(usize, String),
) {
    let (offset, entry) = (entry.span().start, entry.get_ref());
    let names = match &entry.printed_by {
        None => &[],
        Some(Names::One(name)) => std::slice::from_ref(name),
        Some(Names::Several(names)) => names.as_slice(),
    };
    if names.is_empty() && !entry.patterns.is_empty() {
        report(
            offset,
            "`printed_by` is missing; name the package that prints the text".to_owned(),
        );
    }
    for name in names.iter().filter(|name| !packages.contains_key(*name)) {
        report(
            offset,
            format!("unknown package `{name}`; add it to {PACKAGES}"),
        );
    }
    for pattern in &entry.patterns {
        let Pattern { example, fragments } = pattern.get_ref();
        for fragment in fragments
            .iter()
            .filter(|text| !example.to_lowercase().contains(&text.to_lowercase()))
        {
            report(
                pattern.span().start,
                format!(
                    "the example lacks the fragment `{fragment}`; fix the fragment or the example"
                ),
            );
        }
    }
}
