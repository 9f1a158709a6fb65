//! `causes.toml`: why a code occurs, and how to fix it.

use std::collections::{BTreeMap, HashMap, HashSet};

use derrno::Effect;
use derrno_codes::csv::printable;
use derrno_codes::{Cause, CauseGroup, Definition, Platform};
use serde::Deserialize;
use serde::de::IgnoredAny;
use toml::Spanned;

use super::rows::split_code;
use crate::source::{Problems, Source};
use crate::warnings::destroys;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    group: Vec<Spanned<Group>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Group {
    domain: String,
    codes: Vec<String>,
    #[serde(default)]
    if_persistent: String,
    #[serde(default)]
    cause: Vec<Spanned<Entry>>,
}

#[derive(Default, Deserialize, PartialEq)]
#[serde(default, deny_unknown_fields)]
struct Entry {
    same_as: Option<String>,
    id: Option<String>,
    summary: String,
    check: String,
    fix: String,
    source: String,
    conclusive: bool,
    requires_match: bool,
    harmless: bool,
    platform: Option<String>,
    /// See [`crate::printers`].
    #[serde(rename = "printed_by")]
    _printed_by: Option<IgnoredAny>,
    /// See [`crate::printers`].
    #[serde(rename = "settings")]
    _settings: Option<Vec<String>>,
    #[serde(rename = "match")]
    patterns: Vec<Spanned<Pattern>>,
}

#[derive(Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
struct Pattern {
    pattern: String,
    example: String,
    /// See [`crate::printers`].
    #[serde(rename = "fragments")]
    _fragments: Option<IgnoredAny>,
}

/// Parses a system's `causes.toml` and adds its groups to `all`, keyed by domain.
pub(super) fn read(
    source: &Source,
    domains: &[Definition],
    all: &mut BTreeMap<&'static str, Vec<CauseGroup>>,
    problems: &mut Problems,
) {
    let Some(file) = source.toml::<File>(problems) else {
        return;
    };
    let file: &'static File = Box::leak(Box::new(file));
    let mut report = |offset, message| source.report(offset, message, problems);
    let entries = || file.group.iter().flat_map(|group| &group.get_ref().cause);
    let mut by_id = HashMap::new();
    for entry in entries() {
        if entry
            .get_ref()
            .id
            .as_ref()
            .is_some_and(|id| by_id.insert(id, entry.get_ref()).is_some())
        {
            report(
                entry.span().start,
                "another cause has this id; rename one".to_owned(),
            );
        }
        check_entry(entry.get_ref())
            .into_iter()
            .chain(check_conclusive(entry.get_ref(), domains))
            .for_each(|message| report(entry.span().start, message));
    }
    let mut seen = HashSet::new();
    let mut lists: Vec<&[Cause]> = Vec::new();
    for spanned in &file.group {
        let (offset, group) = (spanned.span().start, spanned.get_ref());
        let Some(domain) = domains.iter().find(|domain| domain.name == group.domain) else {
            report(
                offset,
                format!("unknown domain `{}`; use one from codes.csv", group.domain),
            );
            continue;
        };
        let mut causes = Vec::new();
        for entry in &group.cause {
            match entry
                .get_ref()
                .same_as
                .as_ref()
                .map_or(Ok(&entry.get_ref()), |id| by_id.get(id).ok_or(id))
            {
                Ok(entry) => causes.push(cause(entry)),
                Err(id) => report(
                    entry.span().start,
                    format!("no cause in this file has the id `{id}`; fix `same_as`"),
                ),
            }
        }
        for code in group
            .codes
            .iter()
            .filter(|code| !seen.insert((domain.name, *code)))
        {
            report(
                offset,
                format!("`{code}` is already in another group; merge the two"),
            );
        }
        let codes = group
            .codes
            .iter()
            .map(|code| split_code(code))
            .collect::<Vec<_>>()
            .leak();
        let group = CauseGroup {
            codes,
            if_persistent: &group.if_persistent,
            causes: causes.leak(),
        };
        check_group(&group, domain)
            .into_iter()
            .for_each(|message| report(offset, message));
        lists.push(group.causes);
        all.entry(domain.name).or_default().push(group);
    }
    for entry in entries() {
        check_examples(entry.get_ref(), &lists, &mut report);
    }
}

fn cause(entry: &'static Entry) -> Cause {
    Cause {
        summary: &entry.summary,
        check: &entry.check,
        fix: &entry.fix,
        source: &entry.source,
        patterns: entry
            .patterns
            .iter()
            .map(|one| one.get_ref().pattern.as_str())
            .collect::<Vec<_>>()
            .leak(),
        conclusive: entry.conclusive,
        requires_match: entry.requires_match,
        harmless: entry.harmless,
        platform: entry.platform.as_deref().and_then(platform),
    }
}

fn platform(name: &str) -> Option<Platform> {
    Platform::ALL
        .iter()
        .copied()
        .find(|platform| platform.name() == name)
}

fn check_entry(entry: &Entry) -> Vec<String> {
    if entry.same_as.is_some() {
        let is_alone = *entry
            == Entry {
                same_as: entry.same_as.clone(),
                ..Entry::default()
            };
        return Vec::from_iter(
            (!is_alone)
                .then(|| "`same_as` cannot be combined with other keys; remove them".to_owned()),
        );
    }
    let mut errors = Vec::new();
    if [&entry.summary, &entry.fix, &entry.source]
        .iter()
        .any(|text| text.is_empty())
    {
        errors.push("a cause needs `summary`, `fix` and `source`; add the missing keys".to_owned());
    }
    if let Some(name) = entry
        .platform
        .as_deref()
        .filter(|name| platform(name).is_none())
    {
        let names: Vec<_> = Platform::ALL
            .iter()
            .map(|platform| platform.name())
            .collect();
        errors.push(format!(
            "unknown platform `{name}`; use one of {}",
            names.join(", ")
        ));
    }
    // `derrno explain` prints up to three causes, so each field must be short.
    errors.extend(check_text("summary", &entry.summary, 80));
    errors.extend(check_text("check", &entry.check, 80));
    errors.extend(check_text("fix", &entry.fix, 130));
    errors.extend(
        destroys(&entry.fix)
            .map(|words| format!("the fix advises `{words}`; add a warning about the risk")),
    );
    errors
}

/// Reports a conclusive cause with an example that no program printed. Any one pattern would state
/// the cause as fact, so each needs a real line. No check can prove that a line is real, but a
/// constructed one repeats its pattern, alone or after the name of a code.
fn check_conclusive(entry: &Entry, domains: &[Definition]) -> Option<String> {
    let is_constructed = |Pattern {
                              pattern, example, ..
                          }: &&Pattern| {
        let label = example.split_once(": ").map(|(label, _)| label);
        let mut rows = domains.iter().flat_map(|domain| &domain.rows);
        example.eq_ignore_ascii_case(pattern) || rows.any(|row| Some(row.name) == label)
    };
    let mut patterns = entry.patterns.iter().map(Spanned::get_ref);
    let found = patterns.find(is_constructed).filter(|_| entry.conclusive)?;
    Some(format!(
        "`{}` is not a real log line; replace it, or remove `conclusive`",
        found.example
    ))
}

fn check_text(key: &str, text: &str, limit: usize) -> Option<String> {
    let is_valid = text.len() <= limit && printable(text.as_bytes());
    (!is_valid).then(|| format!("invalid `{key}`; use at most {limit} printable ASCII characters"))
}

fn check_group(group: &CauseGroup, domain: &Definition) -> Vec<String> {
    let mut errors = Vec::from_iter(check_text("if_persistent", group.if_persistent, 100));
    let claims_no_write = |cause: &&Cause| {
        ["nothing was", "nothing came"]
            .iter()
            .any(|text| cause.fix.contains(text))
    };
    for &(name, context) in group.codes {
        match domain
            .rows
            .iter()
            .find(|row| (row.name == name || name.is_empty()) && row.context == context)
        {
            None => errors.push(format!(
                "`{}` has no row `{name}` in context {context}; use a name from codes.csv",
                domain.name
            )),
            Some(row) if row.verdict.effect() == Effect::MAYBE_APPLIED => {
                errors.extend(group.causes.iter().filter(claims_no_write).map(|cause| {
                    format!(
                        "`{name}` is in doubt, but `{}` says that nothing was written; remove the claim",
                        cause.fix
                    )
                }));
            }
            Some(_) => {}
        }
        // An empty group stops a variant from inheriting the causes of its base row.
        if group.causes.is_empty() && context == 0 {
            errors.push(format!(
                "the group of `{name}` has no causes; add one or remove the group"
            ));
        }
    }
    errors
}

/// Checks that each example matches its pattern, and that its cause is the best match in at least
/// one of the groups containing that cause.
fn check_examples(
    entry: &'static Entry,
    lists: &[&[Cause]],
    report: &mut impl FnMut(usize, String),
) {
    let own = cause(entry);
    let rivals: Vec<_> = lists
        .iter()
        .filter(|causes| causes.contains(&own))
        .collect();
    for (i, pattern) in entry.patterns.iter().enumerate() {
        let example = &pattern.get_ref().example;
        let winners: Vec<_> = rivals
            .iter()
            .filter_map(|causes| Cause::best_match(causes, example))
            .collect();
        if Cause::best_match(
            &[Cause {
                patterns: &own.patterns[i..=i],
                ..own
            }],
            example,
        )
        .is_none()
        {
            report(
                pattern.span().start,
                "the pattern does not match its example; fix the pattern or the example".to_owned(),
            );
        } else if let Some(winner) = winners.first().filter(|_| !winners.contains(&&own)) {
            let message = format!(
                "the example selects the cause `{}`; make the pattern more specific",
                winner.summary
            );
            report(pattern.span().start, message);
        }
    }
}
