//! `derrno export`: exports the rows with all their columns, as JSON, CSV, Parquet or Markdown.

mod binding;
#[cfg(feature = "parquet")]
mod parquet;
mod vectors;

use std::io::{self, Write};

use derrno::{Operation, Row, Status, Verdict};
use serde::ser::{Serialize, SerializeMap, Serializer};
use serde_json::Value;

use crate::Selection;
use crate::show::{Failure, Outcome};

/// The output format.
#[derive(Clone, Copy, clap::ValueEnum)]
pub(crate) enum Format {
    /// A versioned document with the rows and the rules that a language binding needs
    Json,
    /// Comma-separated values with a header line
    Csv,
    /// Apache Parquet, for tools such as DuckDB, ClickHouse, Polars and Spark; requires a build
    /// with `--features parquet`
    Parquet,
    /// A Markdown table
    Markdown,
    /// Test vectors for a port of derrno, with every verdict and retry decision; takes no filter
    Vectors,
}

type Column = (&'static str, fn(&Row) -> Value);

/// The columns. Their names and order are stable, and new ones are added at the end. A missing
/// value is null (JSON, Parquet) or empty. Aliases are an array (JSON) or are separated by a comma
/// and a space. `code` has the same format throughout derrno, so it can be used to join with other
/// tables.
const COLUMNS: &[Column] = &[
    ("domain", |row| row.table().name().into()),
    ("domain_number", |row| row.table().domain().number().into()),
    ("native", |row| row.native().into()),
    ("context", |row| row.context_number().into()),
    ("name", |row| row.name().into()),
    ("kind", |row| row.verdict().kind().name().into()),
    ("family", |row| row.verdict().kind().family().name().into()),
    ("advice", |row| row.verdict().advice().name().into()),
    ("effect", |row| row.verdict().effect().name().into()),
    ("severity", |row| row.verdict().severity().name().into()),
    ("origin", |row| row.verdict().origin().name().into()),
    ("lost", |row| row.verdict().lost().name().into()),
    ("verdict", |row| row.verdict().bits().into()),
    ("may_retry", |row| {
        row.verdict().may_retry(Operation::SINGLE_WRITE).into()
    }),
    ("may_retry_idempotent", |row| {
        row.verdict().may_retry(Operation::IDEMPOTENT).into()
    }),
    ("message", |row| row.message().into()),
    ("text", |row| none_if_empty(row.text())),
    ("status", |row| {
        if row.http_status() == 0 {
            Value::Null
        } else {
            row.http_status().into()
        }
    }),
    ("aliases", |row| row.aliases().collect()),
    ("parent", |row| name(row.parent())),
    ("second_parent", |row| name(row.second_parent())),
    ("raised_as", |row| name(row.raised_as())),
    ("grpc", |row| row.verdict().kind().grpc().name().into()),
    ("http", |row| row.verdict().kind().to_http().into()),
    ("errno", |row| row.errno().name().into()),
    ("closes", |row| row.closes().into()),
    ("retired", |row| row.is_retired().into()),
    ("source", |row| row.table().source().into()),
    ("note", |row| none_if_empty(derrno_codes::note(row))),
    ("code", |row| row.status().to_string().into()),
    ("evidence", |row| derrno_codes::evidence(row).name().into()),
    ("caveat", |row| none_if_empty(derrno_codes::caveat(row))),
    ("doubt", |row| doubt(row.verdict())),
    ("fields", |row| none_if_empty(derrno_codes::fields(row))),
];

/// Returns the reasons for a doubt, separated by spaces as in a table's CSV file, or null.
pub(crate) fn doubt(verdict: Verdict) -> Value {
    none_if_empty(&verdict.doubt().names().collect::<Vec<_>>().join(" "))
}

/// Returns the names of the facts, separated by spaces, or null.
pub(crate) fn facts(code: Status) -> Value {
    none_if_empty(&code.facts().names().collect::<Vec<_>>().join(" "))
}

fn none_if_empty(text: &str) -> Value {
    if text.is_empty() {
        Value::Null
    } else {
        text.into()
    }
}

fn name(class: Option<Row>) -> Value {
    class.map_or(Value::Null, |class| class.name().into())
}

/// Returns all columns of a code. An unlisted code gets its domain's fallback values. `verdict` is that
/// of the code with its facts, or of its log event. The column `code` omits the facts, so that it
/// still identifies a row.
pub(crate) fn object(code: Status, verdict: Verdict) -> Value {
    let mut map = serde_json::Map::new();
    map.insert("code".into(), code.without_facts().to_string().into());
    match code.row() {
        Some(row) => map.extend(
            COLUMNS
                .iter()
                .map(|(name, value)| ((*name).to_owned(), value(&row))),
        ),
        None => map.extend(
            [
                ("domain", code.table_domain().to_string().into()),
                ("domain_number", code.table_domain().number().into()),
                ("native", code.native().into()),
                ("context", code.context_number().into()),
                ("name", Value::Null),
                ("kind", verdict.kind().name().into()),
                ("advice", verdict.advice().name().into()),
                ("effect", verdict.effect().name().into()),
                ("severity", verdict.severity().name().into()),
                ("origin", verdict.origin().name().into()),
                ("lost", verdict.lost().name().into()),
                ("verdict", verdict.bits().into()),
                ("message", Value::Null),
            ]
            .map(|(name, value): (&str, Value)| (name.to_owned(), value)),
        ),
    }
    let may_retry = |operation| Value::from(verdict.may_retry(operation));
    let given_facts = [
        ("effect", verdict.effect().name().into()),
        ("verdict", verdict.bits().into()),
        ("may_retry", may_retry(Operation::SINGLE_WRITE)),
        ("may_retry_idempotent", may_retry(Operation::IDEMPOTENT)),
        ("doubt", doubt(verdict)),
        ("facts", facts(code)),
    ];
    map.extend(given_facts.map(|(name, value)| (name.to_owned(), value)));
    Value::Object(map)
}

struct Object(Row);

impl Serialize for Object {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(COLUMNS.len()))?;
        for (name, value) in COLUMNS {
            map.serialize_entry(name, &value(&self.0))?;
        }
        map.end()
    }
}

/// Formats a value as text, for output formats without types.
fn text(value: Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text,
        Value::Array(names) => names.into_iter().map(text).collect::<Vec<_>>().join(", "),
        other => other.to_string(),
    }
}

/// Prints the rows.
pub(crate) fn export(format: Format, selection: &Selection, out: &mut impl Write) -> Outcome {
    let names = COLUMNS.iter().map(|(name, _)| *name);
    let cells = |row: &Row| {
        COLUMNS
            .iter()
            .map(|(_, value)| text(value(row)))
            .collect::<Vec<_>>()
    };
    match format {
        Format::Json => {
            let rows = selection.rows()?;
            writeln!(out, "{{")?;
            for (name, value) in binding::members(selection) {
                writeln!(out, "\"{name}\":{value},")?;
            }
            write!(out, "\"rows\":[")?;
            for (index, row) in rows.enumerate() {
                writeln!(out, "{}", if index == 0 { "" } else { "," })?;
                serde_json::to_writer(&mut *out, &Object(row)).map_err(io::Error::from)?;
            }
            writeln!(out, "\n]}}")?;
        }
        Format::Csv => {
            let mut csv = csv::Writer::from_writer(out);
            let failed = |error: csv::Error| match error.into_kind() {
                csv::ErrorKind::Io(error) => Failure::from(error),
                other => io::Error::other(format!("{other:?}")).into(),
            };
            csv.write_record(names).map_err(failed)?;
            for row in selection.rows()? {
                csv.write_record(cells(&row)).map_err(failed)?;
            }
            csv.flush()?;
        }
        #[cfg(feature = "parquet")]
        Format::Parquet => parquet::export(selection)?,
        #[cfg(not(feature = "parquet"))]
        Format::Parquet => return Err(Failure::missing_feature("parquet")),
        Format::Vectors if *selection == Selection::default() => vectors::write(out)?,
        Format::Vectors => {
            let message = "the vectors cover every built-in domain, and cannot be filtered";
            return Err(Failure::Usage(message.to_owned()));
        }
        Format::Markdown => {
            writeln!(out, "| {} |", names.collect::<Vec<_>>().join(" | "))?;
            writeln!(out, "|{}", " --- |".repeat(COLUMNS.len()))?;
            for row in selection.rows()? {
                let cells: Vec<_> = cells(&row)
                    .iter()
                    .map(|cell| cell.replace('|', "\\|"))
                    .collect();
                writeln!(out, "| {} |", cells.join(" | "))?;
            }
        }
    }
    Ok(0)
}
