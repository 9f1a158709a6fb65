//! `system.toml`: the settings that apply to all codes of a domain.

use std::collections::BTreeMap;

use derrno::internal::http_fallback;
use derrno::{Effect, Kind, Origin, Verdict};
use derrno_codes::{Context, Definition, Domain, Mentions, Range, RowDecl, Space, Unlisted, csv};
use serde::Deserialize;
use toml::Spanned;

use crate::source::{Problems, Source};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    domain: BTreeMap<Spanned<String>, Settings>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Settings {
    summary: String,
    description: String,
    source: String,
    #[expect(
        dead_code,
        reason = "required for readers and the upstream checks; no table contains it"
    )]
    reference: String,
    space: Option<String>,
    origin: Option<String>,
    classes: Option<String>,
    #[serde(default)]
    local: bool,
    #[serde(default)]
    text_identifies_code: bool,
    #[serde(default)]
    outside_requests: Vec<String>,
    #[serde(default)]
    only_reads: Vec<String>,
    primary_mask: Option<i32>,
    span: Option<[i32; 2]>,
    #[serde(default)]
    context: Vec<Spanned<ContextEntry>>,
    #[serde(default)]
    unlisted: Vec<Spanned<Rule>>,
    #[serde(default)]
    range: Vec<Spanned<RangeEntry>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ContextEntry {
    name: String,
    number: u16,
    #[serde(default)]
    label: String,
    description: String,
    #[serde(default, rename = "match")]
    patterns: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Rule {
    native: Option<[i32; 2]>,
    context: Option<String>,
    like: Option<String>,
    kind: String,
    advice: String,
    effect: String,
    severity: String,
    origin: String,
    lost: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RangeEntry {
    native: [i32; 2],
    message: String,
    mentions: Option<String>,
}

/// Applies a system's settings to the domains defined in its `codes.csv`.
pub(super) fn apply(
    source: &Source,
    domains: &mut [Definition],
    descriptions: &mut BTreeMap<&'static str, String>,
    problems: &mut Problems,
) {
    let Some(file) = source.toml::<File>(problems) else {
        return;
    };
    let mut report = |offset, message| source.report(offset, message, problems);
    let names: Vec<&str> = domains.iter().map(|domain| domain.name).collect();
    for name in names
        .iter()
        .filter(|name| !file.domain.contains_key(**name))
    {
        report(
            0,
            format!("codes.csv has the domain `{name}`; add a table [domain.{name}]"),
        );
    }
    let mut rules = Vec::new();
    for (name, mut settings) in file.domain {
        let offset = name.span().start;
        let Some(at) = names.iter().position(|known| known == name.get_ref()) else {
            report(
                offset,
                format!("codes.csv has no domain `{name}`; add its rows or remove this table"),
            );
            continue;
        };
        if let Some(classes) = settings
            .classes
            .as_ref()
            .filter(|classes| !names.contains(&classes.as_str()))
        {
            report(
                offset,
                format!("unknown `classes` domain `{classes}`; name a domain of this system"),
            );
        }
        descriptions.insert(names[at], std::mem::take(&mut settings.description));
        rules.push((at, std::mem::take(&mut settings.unlisted)));
        configure(&mut domains[at], settings, offset, &mut report);
    }
    // A rule may copy the verdicts of another domain, so every row's origin must be set by this
    // point.
    for (at, rules) in rules {
        let mut unlisted = Vec::new();
        for rule in rules {
            match expand(rule.get_ref(), &domains[at], domains) {
                Ok(expanded) => unlisted.extend(expanded),
                Err(message) => report(rule.span().start, message),
            }
        }
        domains[at].domain.unlisted = unlisted.leak();
    }
}

/// Marks the rows that a pattern names, and returns `false` if there are none. Only `not_applied`
/// rows are marked, so a pattern can never hide a warning.
fn mark_rows(definition: &mut Definition, pattern: &str, mark: fn(&mut RowDecl)) -> bool {
    let (name, context) = match pattern.split_once('@') {
        Some((name, context)) => (name, Some(context)),
        None => (pattern, None),
    };
    let words = name.trim_matches('*').to_lowercase();
    let is_named = |row: &&mut RowDecl| {
        let own = row.name.to_lowercase();
        let has_name = match (name.starts_with('*'), name.ends_with('*')) {
            (true, true) => own.contains(&words),
            (false, true) => own.starts_with(&words),
            _ => row.name == name,
        };
        has_name
            && context.is_none_or(|context| context.parse() == Ok(row.context))
            && row.verdict.effect() == Effect::NOT_APPLIED
    };
    let rows = definition.rows.iter_mut().filter(is_named);
    rows.map(mark).count() > 0
}

fn configure(
    definition: &mut Definition,
    settings: Settings,
    offset: usize,
    report: &mut impl FnMut(usize, String),
) {
    if let Some(name) = settings.origin {
        match Origin::ALL.iter().find(|origin| origin.name() == name) {
            Some(origin) => definition
                .rows
                .iter_mut()
                .for_each(|row| row.verdict = row.verdict.with_default_origin(*origin)),
            None => report(
                offset,
                format!("unknown origin `{name}`; use one of {:?}", Origin::ALL),
            ),
        }
    }
    let mut mark = |key: &str, patterns: &[String], mark: fn(&mut RowDecl)| {
        for pattern in patterns {
            if !mark_rows(definition, pattern, mark) {
                let message = format!("`{pattern}` names no `not_applied` row; fix `{key}`");
                report(offset, message);
            }
        }
    };
    mark("outside_requests", &settings.outside_requests, |row| {
        row.details.outside_requests = true;
    });
    mark("only_reads", &settings.only_reads, |row| {
        row.details.only_reads = true;
    });
    let space = match settings.space.as_deref().unwrap_or("numbers") {
        "numbers" => Space::Numbers,
        "names" => Space::Names,
        "characters" => Space::Characters,
        other => {
            report(
                offset,
                format!("unknown space `{other}`; use numbers, names or characters"),
            );
            Space::Numbers
        }
    };
    let mut contexts: Vec<Context> = Vec::new();
    for entry in settings.context {
        let (offset, entry) = (entry.span().start, entry.into_inner());
        if definition.context_byte(entry.number) == 0
            || contexts
                .iter()
                .any(|other| other.number == entry.number || other.name == entry.name)
        {
            report(
                offset,
                format!(
                    "a context must have a unique name and a unique number from {}",
                    definition.context_range()
                ),
            );
        }
        contexts.push(Context {
            name: entry.name.leak(),
            number: entry.number,
            label: entry.label.leak(),
            description: entry.description.leak(),
            patterns: leak(entry.patterns),
        });
    }
    let ranges = settings.range.into_iter().map(|entry| {
        let (
            offset,
            RangeEntry {
                native: [low, high],
                message,
                mentions,
            },
        ) = (entry.span().start, entry.into_inner());
        if !message.contains("; ") {
            report(
                offset,
                "the message has no advice; write `what it is; what to do`".to_owned(),
            );
        }
        let name = mentions.as_deref().unwrap_or("nothing");
        let mentions = Mentions::ALL
            .iter()
            .copied()
            .find(|known| known.name() == name)
            .unwrap_or_else(|| {
                report(
                    offset,
                    format!("unknown `mentions` value `{name}`; use effect or verification"),
                );
                Mentions::Nothing
            });
        Range {
            natives: low..=high,
            message: message.leak(),
            mentions,
        }
    });
    let old = &definition.domain;
    definition.domain = Domain {
        space,
        summary: settings.summary.leak(),
        source: settings.source.leak(),
        classes: settings.classes.unwrap_or_default().leak(),
        contexts: contexts.leak(),
        text_identifies_code: settings.text_identifies_code || space == Space::Names,
        is_local: settings.local,
        span: settings
            .span
            .map_or(old.span.clone(), |[low, high]| low..=high),
        primary_mask: settings.primary_mask.unwrap_or(-1),
        ranges: ranges.collect::<Vec<_>>().leak(),
        ..*old
    };
}

fn leak(texts: Vec<String>) -> &'static [&'static str] {
    texts
        .into_iter()
        .map(|text| &*text.leak())
        .collect::<Vec<_>>()
        .leak()
}

/// Expands a rule into number ranges, each with a single verdict.
fn expand(rule: &Rule, domain: &Domain, domains: &[Definition]) -> Result<Vec<Unlisted>, String> {
    let context = rule.context.as_ref().map(|name| {
        let found = domain.contexts.iter().find(|context| context.name == name);
        found
            .map(|context| context.number)
            .ok_or(format!("unknown context `{name}`; declare it first"))
    });
    let context = context.transpose()?;
    let verdict = |base| {
        let field = |name: &str| match name {
            "kind" => rule.kind.as_str(),
            "advice" => &rule.advice,
            "effect" => &rule.effect,
            "severity" => &rule.severity,
            "origin" => &rule.origin,
            "lost" => &rule.lost,
            _ => "",
        };
        csv::verdict(base, |name| field(name)).map_err(|errors| errors.join(". "))
    };
    let unknown = Verdict::from_kind(Kind::UNKNOWN);
    let [low, high] = match rule.native {
        None if rule.like.is_some() => {
            return Err("`like` needs a range; add `native = [low, high]`".to_owned());
        }
        None => {
            return Ok(vec![Unlisted {
                natives: i32::MIN..=i32::MAX,
                context,
                verdict: verdict(unknown)?,
            }]);
        }
        Some(_) if context.is_some() => {
            return Err("a rule cannot have both `native` and `context`; remove one".to_owned());
        }
        Some(range) if range.iter().all(|native| domain.span.contains(native)) => range,
        Some(_) => {
            return Err("the range is outside the domain's `span`; widen the span".to_owned());
        }
    };
    let mut rules: Vec<Unlisted> = Vec::new();
    for native in low..=high {
        let base = match rule.like.as_deref() {
            None => unknown,
            Some("http_status") => http_fallback(u16::try_from(native).unwrap_or(0)),
            Some(name) => {
                let other = domains.iter().find(|other| other.name == name);
                let other = other.ok_or(format!(
                    "unknown `like` value `{name}`; use http_status or a domain of this system"
                ))?;
                let row = other
                    .rows
                    .iter()
                    .find(|row| (row.native, row.context) == (native, 0));
                row.map_or(unknown, |row| row.verdict)
            }
        };
        let verdict = verdict(base)?;
        match rules.last_mut() {
            Some(last) if last.verdict == verdict => last.natives = *last.natives.start()..=native,
            _ => rules.push(Unlisted {
                natives: native..=native,
                context,
                verdict,
            }),
        }
    }
    Ok(rules)
}
