//! Reads the CSV files in `systems/` and compares table rows with them.

use std::collections::HashMap;
use std::path::Path;

use derrno::{Domain, Operation, Row, Status, Table, Verdict};

use crate::workspace::{read, root};

/// One CSV record, keyed by column name. The extra key `at` contains the file name and the line
/// number.
pub type Line = HashMap<String, String>;

/// Reads a CSV file. `path` is relative to the repository root.
///
/// # Panics
/// If the file is missing or malformed.
#[must_use]
pub fn file(path: &str) -> Vec<Line> {
    let mut reader =
        csv::Reader::from_path(root(path)).unwrap_or_else(|error| panic!("{path}: {error}"));
    let header = reader.headers().expect("a header line").clone();
    let read = |record: Result<csv::StringRecord, csv::Error>| {
        let record = record.unwrap_or_else(|error| panic!("{path}: {error}"));
        let at = format!(
            "{path}:{}",
            record.position().map_or(0, csv::Position::line)
        );
        header
            .iter()
            .zip(&record)
            .chain([("at", at.as_str())])
            .map(|(k, v)| (k.to_owned(), v.to_owned()))
            .collect()
    };
    reader.records().map(read).collect()
}

/// Returns the lines of `upstream/<name>.csv` from every system that has such a file.
#[must_use]
pub fn upstream(name: &str) -> Vec<Line> {
    let systems = std::fs::read_dir(root("systems"))
        .expect("systems/")
        .flatten();
    let paths = systems.map(|system| {
        format!(
            "systems/{}/upstream/{name}.csv",
            Path::new(&system.file_name()).display()
        )
    });
    let mut paths: Vec<_> = paths.filter(|path| root(path).exists()).collect();
    paths.sort();
    paths.iter().flat_map(|path| file(path)).collect()
}

/// Returns a domain's lines from its `codes.csv`. An empty `reference` is filled in from
/// `system.toml`.
#[must_use]
pub fn declared(domain: Domain) -> Vec<Line> {
    let directory = format!("systems/{}", domain.system());
    let settings: toml::Table = read(&format!("{directory}/system.toml"))
        .parse()
        .expect("valid TOML");
    let default = settings["domain"][domain.name()]["reference"]
        .as_str()
        .expect("a string");
    let (mut lines, mut current) = (file(&format!("{directory}/codes.csv")), String::new());
    lines.retain_mut(|line| {
        if !get(line, "domain").is_empty() {
            get(line, "domain").clone_into(&mut current);
        }
        if get(line, "reference").is_empty() {
            line.insert("reference".to_owned(), default.to_owned());
        }
        current == domain.name()
    });
    lines
}

/// Returns the value of a column, or `""` if the file has no such column.
#[must_use]
pub fn get<'a>(line: &'a Line, column: &str) -> &'a str {
    line.get(column).map_or("", String::as_str)
}

/// Returns the table of a built-in domain.
///
/// # Panics
/// If the domain is unknown.
#[must_use]
pub fn table(domain: Domain) -> &'static Table {
    domain.table().expect("every system is enabled")
}

/// Returns the number of built-in codes, not counting variants.
#[must_use]
pub fn code_count() -> usize {
    Domain::ALL
        .iter()
        .flat_map(|domain| table(*domain).rows())
        .filter(|row| row.context_number() == 0)
        .count()
}

/// Returns whether a row has this name or alias. The empty name matches every row.
#[must_use]
pub fn matches_name(row: &Row, name: &str) -> bool {
    name.is_empty() || row.name() == name || row.aliases().any(|alias| alias == name)
}

/// Returns the direct parents of a class, joined with `;`.
#[must_use]
pub fn parents(row: &Row) -> String {
    let inherited = row.parent().and_then(|parent| parent.second_parent());
    let second = row
        .second_parent()
        .filter(|second| Some(*second) != inherited);
    row.parent()
        .into_iter()
        .chain(second)
        .map(|parent| parent.name())
        .collect::<Vec<_>>()
        .join(";")
}

/// Returns whether a verdict permits a retry by a client that replaces lost sessions, as upstream's
/// clients do: `yes`, `if idempotent` or `no`.
#[must_use]
pub fn retry_decision(verdict: Verdict) -> &'static str {
    match (
        verdict.may_retry(Operation::SINGLE_WRITE.new_session()),
        verdict.may_retry(Operation::IDEMPOTENT.new_session()),
    ) {
        (true, _) => "yes",
        (false, true) => "if idempotent",
        (false, false) => "no",
    }
}

/// Returns the row whose `text` is this template, whatever its placeholders are called, or else the
/// row that this message selects.
#[must_use]
pub fn row_with_text(domain: Domain, native: Option<i32>, text: &str) -> Option<Row> {
    let shape = |text: &str| -> Vec<String> {
        let after_placeholder = |part: &str| {
            part.split_once('}')
                .map_or(part, |(_, rest)| rest)
                .to_lowercase()
        };
        text.split('{').map(after_placeholder).collect()
    };
    let mut rows = table(domain)
        .rows()
        .filter(|row| native.is_none_or(|native| native == row.native()));
    let is_same = |row: &Row| !row.text().is_empty() && shape(row.text()) == shape(text);
    rows.find(is_same).or_else(|| {
        // If the message alone identifies the code, the number must not be assumed.
        let given = native.filter(|_| !domain.has_symbolic_codes());
        let bare = Status::new(domain, given.unwrap_or(0));
        let found = Some(bare.with_wording(text)).filter(|found| *found != bare)?;
        found
            .row()
            .filter(|row| native.is_none_or(|native| native == row.native()))
    })
}

/// Returns every row of every built-in domain.
pub fn rows() -> impl Iterator<Item = Row> {
    Domain::ALL.iter().flat_map(|domain| table(*domain).rows())
}
