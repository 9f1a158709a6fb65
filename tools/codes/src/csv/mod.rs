//! The CSV format for rows. Custom tables and derrno's built-in tables use the same format.
//!
//! The first line names the columns, in any order. `domain`, `domain_number`, `native`, `name`,
//! `kind` and `message` are required; `systems/README.md` in the repository describes all of them.
//! An empty `domain`, `domain_number` or `source` cell inherits the value from the row above. The
//! rows of a domain must be adjacent, but may be in any order.
//!
//! ```
//! let file = b"domain,domain_number,native,name,kind,message,effect\n\
//!     pump,0x81,1,DRY_RUN,failed_precondition,the pump is running dry; open the inlet and restart it,\n\
//!     ,,7,NO_RESPONSE,timeout,the controller was not reached; retry,not_applied\n";
//! let domains = derrno_codes::csv::read("pump.csv", file).unwrap();
//! assert_eq!((domains[0].name, domains[0].rows[1].name), ("pump", "NO_RESPONSE"));
//!
//! let file = b"domain,domain_number,native,name,kind,message\npump,0x81,1,DRY_RUN,dry,it is dry; fill it\n";
//! let error = derrno_codes::csv::read("pump.csv", file).err().unwrap();
//! assert!(error.to_string().starts_with("pump.csv:2: unknown kind `dry`"));
//! ```

mod cells;

use std::collections::HashMap;
use std::fmt;

use cells::Cells;
pub use cells::{printable, verdict};

use crate::field::{Field, FieldType};
use crate::model::{Definition, Domain, RowDecl};

/// The maximum number of rows and aliases in a domain, which is limited by the 16-bit hash of the
/// name index.
const MAX_NAMES: usize = 63_000;

/// One error in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line number, starting at 1, or 0 if the error concerns the whole file.
    pub line: usize,
    /// A description of the error and how to fix it.
    pub message: String,
}

/// All errors in a file. Each error is displayed on its own line as `file:line: message`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invalid {
    /// The name of the file.
    pub file: String,
    /// The errors, sorted by line. There is always at least one.
    pub problems: Vec<Problem>,
}

impl fmt::Display for Invalid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, Problem { line, message }) in self.problems.iter().enumerate() {
            let separator = if i == 0 { "" } else { "\n" };
            match line {
                0 => write!(f, "{separator}{}: {message}", self.file)?,
                _ => write!(f, "{separator}{}:{line}: {message}", self.file)?,
            }
        }
        Ok(())
    }
}

impl std::error::Error for Invalid {}

/// Parses a file of custom codes and returns its domains in file order. `file` is used in error
/// messages and as the default `source`. The rows' strings are never freed.
///
/// # Errors
///
/// Returns every invalid cell and every inconsistency between rows. A file without rows is invalid.
pub fn read(file: &str, text: &[u8]) -> Result<Vec<Definition>, Invalid> {
    let (mut domains, problems) = parse(text, false);
    if !problems.is_empty() {
        return Err(Invalid {
            file: file.to_owned(),
            problems,
        });
    }
    for definition in domains
        .iter_mut()
        .filter(|definition| definition.source.is_empty())
    {
        definition.domain.source = file.to_owned().leak();
    }
    Ok(domains)
}

/// Parses the `codes.csv` of a built-in system, and returns whatever could be parsed, together with
/// the errors.
///
/// Unlike custom domains, built-in domains have numbers below 0x80 and may declare exception
/// classes. A class row may leave its verdict and message empty, for the caller to fill in.
#[must_use]
pub fn read_builtin(text: &[u8]) -> (Vec<Definition>, Vec<Problem>) {
    parse(text, true)
}

fn parse(text: &[u8], builtin: bool) -> (Vec<Definition>, Vec<Problem>) {
    let (mut domains, mut problems) = (Vec::new(), Vec::new());
    let mut report = |line, message| problems.push(Problem { line, message });
    let (columns, records) = records(text, &mut report);
    let header_errors = cells::check_header(&columns);
    if !header_errors.is_empty() {
        header_errors
            .into_iter()
            .for_each(|message| report(1, message));
        return (domains, problems);
    }
    for (line, record) in &records {
        let mut cells = Cells {
            columns: &columns,
            record,
            errors: Vec::new(),
        };
        let definition = select_domain(&mut cells, &mut domains, builtin);
        let row = cells.row(&definition.domain, *line, builtin);
        let classes = ["parent", "second_parent", "raised_as"];
        for column in classes
            .into_iter()
            .filter(|column| !builtin && !cells.get(column).is_empty())
        {
            report(
                *line,
                format!("custom codes cannot have exception classes; leave `{column}` empty"),
            );
        }
        definition.rows.extend(row);
        cells
            .errors
            .into_iter()
            .for_each(|message| report(*line, message));
    }
    for definition in &mut domains {
        definition.rows.sort_by_key(|row| (row.native, row.context));
        check_rows(&definition.rows, &mut report);
        check_instances(&definition.rows, &mut report);
    }
    if domains.is_empty() && problems.is_empty() {
        problems.push(Problem {
            line: 1,
            message: "the file has no rows; add at least one".to_owned(),
        });
    }
    problems.sort_by_key(|problem| problem.line);
    (domains, problems)
}

/// Splits any CSV file into its header and its records, each with its line number. Malformed
/// records are reported and skipped.
pub fn records(
    text: &[u8],
    report: &mut impl FnMut(usize, String),
) -> (csv::StringRecord, Vec<(usize, csv::StringRecord)>) {
    // The csv crate's own line numbers are wrong after blank lines and with CRLF line endings.
    let newlines: Vec<usize> = (0..text.len()).filter(|at| text[*at] == b'\n').collect();
    let line = |position: Option<&csv::Position>| {
        let from = position
            .and_then(|position| usize::try_from(position.byte()).ok())
            .unwrap_or(0);
        let start = from
            + text
                .iter()
                .skip(from)
                .take_while(|byte| matches!(byte, b'\r' | b'\n'))
                .count();
        1 + newlines.partition_point(|at| *at < start)
    };
    let mut failed = |error: csv::Error| {
        let message = match error.kind() {
            csv::ErrorKind::UnequalLengths {
                expected_len, len, ..
            } => {
                format!(
                    "the line has {len} cells, but the header has {expected_len}; quote cells that contain a comma"
                )
            }
            csv::ErrorKind::Utf8 { .. } => {
                "the line is not valid UTF-8; save the file as UTF-8".to_owned()
            }
            _ => error.to_string(),
        };
        report(line(error.position()), message);
    };
    let mut reader = csv::ReaderBuilder::new()
        .trim(csv::Trim::All)
        .from_reader(text);
    let columns = reader
        .headers()
        .cloned()
        .map_err(&mut failed)
        .unwrap_or_default();
    let records = reader
        .records()
        .filter_map(|record| record.map_err(&mut failed).ok());
    (
        columns,
        records
            .map(|record| (line(record.position()), record))
            .collect(),
    )
}

/// Returns the domain of a record, creating the domain if this is the domain's first record.
fn select_domain<'a>(
    cells: &mut Cells<'_>,
    domains: &'a mut Vec<Definition>,
    builtin: bool,
) -> &'a mut Definition {
    let (name, source) = (cells.text("domain"), cells.text("source"));
    let range = if builtin {
        "1 to 127"
    } else {
        "128 (0x80) to 255"
    };
    let number: Option<u8> = cells.number("domain_number", range);
    let last = domains.len().checked_sub(1);
    let known = if name.is_empty() {
        last
    } else {
        domains.iter().position(|domain| domain.name == name)
    };
    if let Some(at) = known {
        let known = &domains[at];
        if Some(at) != last {
            cells.errors.push(format!(
                "the rows of `{name}` are not adjacent; move this one up"
            ));
        }
        if number.is_some_and(|number| number != known.number) {
            cells.errors.push(format!(
                "`{}` already has the number {}; leave the cell empty",
                known.name, known.number
            ));
        }
        if !source.is_empty() && source != known.source {
            cells.errors.push(format!(
                "`{}` already has the source `{}`; leave the cell empty",
                known.name, known.source
            ));
        }
        return &mut domains[at];
    }
    let is_custom = |number| number >= derrno::Domain::FIRST_CUSTOM.number();
    let taken_by = domains.iter().find(|other| Some(other.number) == number);
    cells.errors.extend(match (number, taken_by) {
        _ if name.is_empty() => {
            Some("the first row has no domain; fill in the column `domain`".to_owned())
        }
        (None, _) if cells.get("domain_number").is_empty() => Some(format!(
            "`{name}` has no number; fill in the column `domain_number`"
        )),
        (Some(number), _) if !builtin && !is_custom(number) => Some(format!(
            "domain number {number} is reserved for derrno; use one from {range}"
        )),
        (Some(number), _) if builtin && (number == 0 || is_custom(number)) => Some(format!(
            "invalid domain_number `{number}`; use a number from {range}"
        )),
        (_, Some(other)) => Some(format!(
            "`{}` already has this domain number; use another one",
            other.name
        )),
        _ => None,
    });
    let domain = Domain {
        source,
        ..Domain::new(number.unwrap_or(0), name)
    };
    domains.push(Definition {
        domain,
        rows: Vec::new(),
    });
    let last = domains.len() - 1;
    &mut domains[last]
}

/// Reports the contexts of codes that have an instance. Both are stored in the same byte, so a part
/// would get the verdict of the context with its number.
fn check_instances(sorted: &[RowDecl], report: &mut impl FnMut(usize, String)) {
    let has_instance = |row: &RowDecl| {
        let fields = Field::parse_all(row.details.fields).unwrap_or_default();
        fields.iter().any(|field| field.ty == FieldType::Instance)
    };
    for rows in sorted.chunk_by(|a, b| a.native == b.native) {
        if let Some(row) = rows.iter().find(|row| row.context != 0)
            && rows.iter().any(has_instance)
        {
            let message = format!(
                "`{}` has both an instance and a context; remove one, or use separate codes",
                row.name
            );
            report(row.line, message);
        }
    }
}

/// Reports duplicate numbers and names among the sorted rows of a domain.
fn check_rows(rows: &[RowDecl], report: &mut impl FnMut(usize, String)) {
    let mut owners = HashMap::new();
    let mut names = 0;
    for (i, row) in rows.iter().enumerate() {
        let previous = i.checked_sub(1).map(|i| &rows[i]);
        if let Some(other) =
            previous.filter(|other| (other.native, other.context) == (row.native, row.context))
        {
            let (name, other) = (row.name, other.name);
            report(
                row.line,
                format!(
                    "`{name}` has the same number as `{other}`; change the number or add a context"
                ),
            );
        }
        let before = names;
        names += 1 + row.aliases.len();
        if before <= MAX_NAMES && names > MAX_NAMES {
            report(
                row.line,
                format!("a domain can have at most {MAX_NAMES} rows and aliases; split it"),
            );
        }
        // A lookup by name finds only the first row for each number, so other rows with that number
        // may reuse a name.
        let is_first = previous.is_none_or(|previous| previous.native != row.native);
        for name in is_first
            .then_some(row.name)
            .into_iter()
            .chain(row.aliases.iter().copied())
        {
            if name.len() > usize::from(u16::MAX) {
                report(
                    row.line,
                    "a name is longer than 65535 bytes; shorten it".to_owned(),
                );
            } else if let Some(other) = owners.insert(name, row.line) {
                report(
                    row.line,
                    format!("the name `{name}` is already used in line {other}; rename one"),
                );
            }
        }
    }
}
