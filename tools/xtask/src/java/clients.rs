//! Reads systems/clients.toml, and adds the exceptions that the rows identify.

use std::path::Path;

use derrno::{Doubt, Effect, Facts, Kind, Verdict};
use derrno_codes::codegen::tables::rules::parts;
use derrno_codes::{Client, Definition, RowDecl};
use serde::Deserialize;
use toml::Spanned;

use crate::source::{Problems, Source};

const ANY_MESSAGE: &str = "{}";
/// jnats has no class of its own for most errors.
const JNATS_CLASSES: &str =
    "java.io.IOException java.lang.IllegalArgumentException java.lang.IllegalStateException";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    java: Vec<Spanned<Entry>>,
    resending: Vec<Resending>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    class: String,
    message: Option<String>,
    code: Option<String>,
    #[serde(default)]
    not_sent: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Resending {
    system: String,
    client: String,
    single_attempt: Option<String>,
}

pub(super) struct Rule<'a> {
    /// Separated by spaces.
    pub(super) classes: String,
    pub(super) parts: Vec<&'static str>,
    /// The domain, the row and the exception's verdict, or `None` to use the cause.
    pub(super) code: Option<(&'a str, &'a RowDecl, Verdict)>,
    /// Whether nothing was sent, whatever the cause says.
    pub(super) not_sent: bool,
}

/// Returns the rules in order of precedence, and the members of the JSON export.
pub(super) fn load<'a>(
    root: &Path,
    domains: &[&'a Definition],
    problems: &mut Problems,
) -> Option<(Vec<Rule<'a>>, String)> {
    let source = Source::read(root, "systems/clients.toml", problems)?;
    let file: File = source.toml(problems)?;
    let rows = domains
        .iter()
        .flat_map(|domain| domain.rows.iter().map(|row| (domain.name, row)));
    let mut rules = Vec::new();
    for entry in file.java {
        let (offset, entry) = (entry.span().start, entry.into_inner());
        let code = rows.clone().find(|(domain, row)| {
            let code = format!("{domain}:{}@{}", row.name, row.context);
            entry.code.as_deref() == Some(code.trim_end_matches("@0"))
        });
        if code.is_none() && (entry.code.is_some() || !entry.not_sent) {
            let message = "`code` must name a row in one of the Java library's domains";
            source.report(offset, message, problems);
        }
        let facts = entry.not_sent.then_some(Facts::NOT_SENT);
        let given = |row: &RowDecl| row.verdict.given(facts.unwrap_or_default());
        rules.push(Rule {
            classes: entry.class,
            parts: parts(entry.message.map_or(ANY_MESSAGE, |text| text.leak())),
            code: code.map(|(domain, row)| (domain, row, given(row))),
            not_sent: entry.not_sent,
        });
    }
    for (domain, row) in rows {
        derive(domain, row, &mut rules);
    }
    let export = json(&rules, &file.resending);
    Some((rules, export))
}

fn derive<'a>(domain: &'a str, row: &'a RowDecl, rules: &mut Vec<Rule<'a>>) {
    let verdict = match (domain, row.verdict.effect()) {
        // Curator throws ZooKeeper's exceptions, which do not show whether it resent the request.
        ("zookeeper", Effect::NOT_APPLIED) => row.verdict.with_doubt(Doubt::EARLIER_COPY),
        _ => row.verdict,
    };
    let mut add = |classes: String, message| {
        let (parts, code) = (parts(message), Some((domain, row, verdict)));
        let is_same = |rule: &Rule| rule.classes == classes && rule.parts == parts;
        if !verdict.is_ok() && !rules.iter().any(is_same) {
            rules.push(Rule {
                classes,
                parts,
                code,
                not_sent: false,
            });
        }
    };
    let fluss_class = match domain {
        "fluss" if row.context == 0 => row.raised_as,
        "fluss_java" if verdict.kind() != Kind::UNKNOWN => row.name, // the others are wrappers
        _ => "",
    };
    if !fluss_class.is_empty() {
        add(format!("org.apache.fluss.*.{fluss_class}"), ANY_MESSAGE);
    }
    for &(client, text) in row.details.prints {
        let keeper = "org.apache.zookeeper.KeeperException";
        match client {
            Client::KAFKA_CLASS => add(format!("org.apache.kafka.*.{text}"), ANY_MESSAGE),
            Client::KEEPER_CLASS => add(format!("{keeper}${text}"), ANY_MESSAGE),
            _ if client.name() == "nats.java" => add(JNATS_CLASSES.to_owned(), text),
            _ => {}
        }
    }
}

/// All texts are printable ASCII, for which Rust's escapes are also JSON's.
fn json(rules: &[Rule], resending: &[Resending]) -> String {
    let rules = rules.iter().map(|rule| {
        let classes: Vec<_> = rule.classes.split(' ').collect();
        let code = rule.code.map_or(String::new(), |(domain, row, verdict)| {
            let (native, context, bits) = (row.native, row.context, verdict.bits());
            format!(
                r#","domain":"{domain}","native":{native},"context":{context},"verdict":{bits}"#
            )
        });
        format!(
            r#"{{"classes":{classes:?},"parts":{:?}{code}}}"#,
            rule.parts
        )
    });
    let resending = resending.iter().map(|one| {
        let (system, client, how) = (&one.system, &one.client, one.single_attempt.as_ref());
        let how = how.map_or("null".to_owned(), |how| format!("{how:?}"));
        format!(r#"{{"system":{system:?},"client":{client:?},"single_attempt":{how}}}"#)
    });
    format!(
        "{{\"java_exceptions\":[\n{}\n],\"resending_clients\":[\n{}\n]}}\n",
        Vec::from_iter(rules).join(",\n"),
        Vec::from_iter(resending).join(",\n")
    )
}
