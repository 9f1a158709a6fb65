//! A table of your own error codes from a CSV file: what `derrno --table pump.csv` reads.
//!
//! CSV and not TOML, because that is what people have: the list of errors in a vendor's manual is a sheet, and
//! `derrno export --format csv` prints the same columns. Empty cells of `domain`, `domain_number` and `source` repeat
//! the cell above.
//!
//! ```
//! let file = b"domain,domain_number,native,name,kind,message,effect\n\
//!     pump,0x8001,1,DRY_RUN,failed_precondition,the pump runs dry; open the inlet and start it again,\n\
//!     ,,7,NO_ANSWER,timeout,the controller was not asked; ask again,not_applied\n";
//! let domains = derrno_codes::csv::read("pump.csv", file).unwrap();
//! assert_eq!((domains[0].name, domains[0].decl.rows[1].name), ("pump", "NO_ANSWER"));
//! assert!(derrno_codes::csv::to_rust(&domains[0]).unwrap().contains("pub const NO_ANSWER: i32 = 7;"));
//!
//! let wrong = derrno_codes::csv::read("pump.csv", b"domain,domain_number,native,name,kind,message\npump,0x8001,1,DRY_RUN,io,dry\n");
//! assert!(wrong.err().unwrap().to_string().starts_with("pump.csv:2: the message of `DRY_RUN` is not of the form"));
//! ```

mod columns;
mod written;

use std::fmt;
use std::path::Path;

use derrno::{RegisterError, Table};

pub use written::to_rust;
pub(crate) use written::{quoted, spelled};

use crate::rows::DomainDecl;
use crate::{Domain, RowDecl};

/// Why a file is no table: where, and a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused {
    file: String,
    line: Option<u64>,
    sentence: String,
}

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "{}:{line}: {}", self.file, self.sentence),
            None => write!(f, "{}: {}", self.file, self.sentence),
        }
    }
}

impl std::error::Error for Refused {}

/// The domains of a file, in its order. Their rows may stand in any order.
///
/// # Errors
/// For what the compiler refuses of rows in Rust, in the same words, and for cells that are not understood.
pub fn read(file: &str, text: &[u8]) -> Result<Vec<Domain>, Refused> {
    Ok(with_lines(file, text)?.into_iter().map(|(domain, _)| domain).collect())
}

/// The domains, and the line where each begins.
fn with_lines(file: &str, text: &[u8]) -> Result<Vec<(Domain, u64)>, Refused> {
    let refused = |columns::At { line, sentence }| Refused { file: file.to_owned(), line, sentence };
    let of = |declared: columns::Declared| {
        let rows: Vec<RowDecl> = declared.rows.into_iter().map(|(_, row)| row).collect();
        let source = if declared.source.is_empty() { file.to_owned().leak() } else { declared.source };
        let decl = DomainDecl { source, rows: rows.leak(), ..DomainDecl::EMPTY };
        let (number, name) = (declared.number, declared.name);
        (Domain { number, name, system: "", space: "numbers", doc: "", decl }, declared.line)
    };
    Ok(columns::domains(text).map_err(refused)?.into_iter().map(of).collect())
}

/// The table of a domain that was read. It lives as long as the program.
#[must_use]
pub fn table(domain: &Domain) -> &'static Table {
    let declared = domain.decl.rows.iter().map(|row| {
        let v = row.verdict;
        let mut declared = derrno::row(row.native, row.name, v.kind(), row.message)
            .advice(v.advice())
            .effect(v.effect())
            .severity(v.severity())
            .origin(v.origin())
            .lost(v.lost())
            .errno(row.errno)
            .context(row.context)
            .text(row.text)
            .status(row.status)
            .aliases(row.aliases);
        if row.closes {
            declared = declared.closes();
        }
        if row.retired { declared.retired() } else { declared }
    });
    let rows: Vec<derrno::RowDecl> = declared.collect();
    let (number, source) = (derrno::Domain::new(domain.number), format!("{}\0", domain.decl.source));
    let made =
        derrno::table::declare::table(number, domain.name, source.leak(), rows.leak(), domain.decl.fallback);
    Box::leak(Box::new(made))
}

/// Reads a file and registers its tables, so that the whole program knows them: see [`Table::register`].
///
/// # Errors
/// As [`read`], and when the file cannot be read, or a number or name is taken.
pub fn load(path: &Path) -> Result<Vec<&'static Table>, Refused> {
    let file = path.display().to_string();
    let text = std::fs::read(path).map_err(|error| Refused {
        file: file.clone(),
        line: None,
        sentence: error.to_string(),
    })?;
    let mut loaded = Vec::new();
    for (domain, line) in with_lines(&file, &text)? {
        let table = table(&domain);
        let refused = |error: RegisterError| Refused {
            file: file.clone(),
            line: Some(line),
            sentence: error.to_string(),
        };
        // The same file again: what is known of it stays.
        match table.register() {
            Err(RegisterError::Taken(_))
                if Table::of(table.domain()).is_some_and(|known| same(known, table)) =>
            {
                loaded.extend(Table::of(table.domain()));
            }
            registered => {
                registered.map_err(refused)?;
                loaded.push(table);
            }
        }
    }
    Ok(loaded)
}

/// Whether two tables say the same.
fn same(a: &'static Table, b: &'static Table) -> bool {
    let all = |table: &'static Table| {
        table.rows().map(|row| {
            (row.code(), row.verdict(), row.name(), row.message(), row.aliases().collect::<Vec<_>>())
        })
    };
    a.name() == b.name() && all(a).eq(all(b))
}
