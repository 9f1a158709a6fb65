//! Parses `codes.csv` and `texts.csv`.

use std::collections::BTreeMap;

use derrno_codes::csv::printable;
use derrno_codes::{Client, Definition, Details, RowDecl, csv};

use crate::source::{Problems, Source};
use crate::warnings::destroys;

/// Parses a system's `codes.csv`.
pub(super) fn read(
    source: &Source,
    system: &'static str,
    problems: &mut Problems,
) -> Vec<Definition> {
    let (mut domains, errors) = csv::read_builtin(source.text.as_bytes());
    for error in errors {
        problems.add(&source.path, error.line, error.message);
    }
    for definition in &mut domains {
        definition.domain.system = system;
    }
    domains
}

/// Fills in the class rows that have no verdict of their own, and runs the checks that depend on
/// `system.toml`.
pub(super) fn complete(source: &Source, domains: &mut [Definition], problems: &mut Problems) {
    let before = domains.to_vec();
    for Definition { domain, rows } in domains.iter_mut() {
        let raisers = before
            .iter()
            .filter(|other| other.classes == domain.name)
            .flat_map(|other| &other.rows);
        for class in rows.iter_mut().filter(|row| row.message.is_empty()) {
            let Some(code) = raisers.clone().find(|code| code.raised_as == class.name) else {
                let message = format!(
                    "no code is raised as `{}`, so the row needs a kind and a message",
                    class.name
                );
                problems.add(&source.path, class.line, message);
                continue;
            };
            (class.verdict, class.errno, class.message) = (code.verdict, code.errno, code.message);
            class.details = Details {
                note: class.details.note,
                ..code.details
            };
        }
    }
    for domain in &*domains {
        let classes = domains.iter().find(|other| other.name == domain.classes);
        for (wording, row) in domain.wordings() {
            if wording.starts_with('{') {
                let message = format!(
                    "`{wording}` does not begin with the server's own words, so user data could \
                     select it; list the full wordings in `match`, or set it to `none`"
                );
                problems.add(&source.path, row.line, message);
            }
        }
        for row in &domain.rows {
            for message in check(row, domain, classes) {
                problems.add(&source.path, row.line, message);
            }
        }
    }
}

fn check(row: &RowDecl, domain: &Definition, classes: Option<&Definition>) -> Vec<String> {
    let mut errors = Vec::new();
    if let Some(words) = destroys(row.message) {
        errors.push(format!(
            "the message advises `{words}`; add a warning about the risk"
        ));
    }
    if domain.primary_mask > 0 && row.native < 0 {
        errors
            .push("a negative number has no primary code; change it or `primary_mask`".to_owned());
    }
    for (class, home) in [
        (row.parent, Some(domain)),
        (row.second_parent, Some(domain)),
        (row.raised_as, classes),
    ] {
        if !class.is_empty()
            && !home.is_some_and(|home| home.rows.iter().any(|row| row.name == class))
        {
            errors.push(format!(
                "the class `{class}` has no row; add a row or fix the name"
            ));
        }
    }
    let parent = |row: &&RowDecl| {
        let name = Some(row.parent).filter(|name| !name.is_empty())?;
        domain.rows.iter().find(|other| other.name == name)
    };
    if std::iter::successors(Some(row), parent)
        .nth(domain.rows.len())
        .is_some()
    {
        errors.push(format!(
            "the parents of `{}` form a cycle; remove one",
            row.name
        ));
    }
    errors
}

/// Splits a reference to a row, `NAME` or `NAME@context`, into its parts.
pub(super) fn split_code(code: &str) -> (&str, u16) {
    let parts = code
        .rsplit_once('@')
        .and_then(|(name, context)| Some((name, context.parse().ok()?)));
    parts.unwrap_or((code, 0))
}

/// Attaches each entry in `texts.csv` to the corresponding row.
pub(super) fn add_texts(source: &Source, domains: &mut [Definition], problems: &mut Problems) {
    let mut report = |line, message| problems.add(&source.path, line, message);
    let (columns, records) = csv::records(source.text.as_bytes(), &mut report);
    if columns != ["domain", "code", "client", "text"][..] {
        return report(
            1,
            "wrong header; write `domain,code,client,text`".to_owned(),
        );
    }
    let mut texts: BTreeMap<(usize, usize), Vec<_>> = BTreeMap::new();
    for (line, record) in records {
        let [domain, code, client, text] =
            [0, 1, 2, 3].map(|column| &*record[column].to_owned().leak());
        let found = domains
            .iter()
            .position(|known| known.name == domain)
            .and_then(|at| {
                let row = domains[at]
                    .rows
                    .iter()
                    .position(|row| (row.name, row.context) == split_code(code))?;
                Some((at, row))
            });
        match found {
            None => report(
                line,
                format!("`{domain}` has no row `{code}`; use a name from codes.csv"),
            ),
            Some(_) if client.is_empty() || text.is_empty() || !printable(text.as_bytes()) => {
                report(
                    line,
                    "the client and the text are required; use only printable ASCII".to_owned(),
                );
            }
            Some(row) => texts
                .entry(row)
                .or_default()
                .push((Client::new(client), text)),
        }
    }
    for ((domain, row), prints) in texts {
        domains[domain].rows[row].details.prints = prints.leak();
    }
}
