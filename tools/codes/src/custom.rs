//! Reads and registers tables of custom codes from a CSV file or an ELF file, as
//! `derrno --table FILE` does.

use std::path::Path;
use std::sync::{PoisonError, RwLock};

use derrno::internal::declare;
use derrno::{RegisterError, Row, Table};
use object::{Object, ObjectSection};

use crate::csv::{self, Invalid, Problem};
use crate::model::{Definition, Details};

/// The definitions of the tables that [`load`] has registered.
static LOADED: RwLock<Vec<&'static Definition>> = RwLock::new(Vec::new());

fn invalid(file: &str, line: usize, message: String) -> Invalid {
    Invalid {
        file: file.to_owned(),
        problems: vec![Problem { line, message }],
    }
}

/// Parses the contents of a [CSV file](csv) or an ELF file and returns the domains without
/// registering them. `file` is used in error messages.
///
/// # Errors
///
/// Fails if the contents are invalid or contain no custom codes.
pub fn read(file: &str, contents: &[u8]) -> Result<Vec<Definition>, Invalid> {
    if !contents.starts_with(&object::elf::ELFMAG) {
        return csv::read(file, contents);
    }
    let domains = read_elf(file, contents)?;
    if domains.is_empty() {
        let message = "the ELF file has no custom codes; declare them with `#[derive(derrno::ToStatus)]`, and do not \
                       strip the section `.derrno`";
        return Err(invalid(file, 0, message.to_owned()));
    }
    Ok(domains)
}

/// Returns the domains in an ELF file, if any, without registering them. `file` is used in error
/// messages.
///
/// `#[derive(ToStatus)]` appends one NUL-terminated CSV file for each enum to the `.derrno` section.
///
/// # Errors
///
/// Fails if the contents are corrupt.
pub fn read_elf(file: &str, elf: &[u8]) -> Result<Vec<Definition>, Invalid> {
    let corrupt =
        |error: object::Error| invalid(file, 0, format!("cannot read the ELF file: {error}"));
    let elf = object::File::parse(elf).map_err(corrupt)?;
    let mut domains = Vec::new();
    for section in elf
        .sections()
        .filter(|section| section.name() == Ok(".derrno"))
    {
        for text in section
            .data()
            .map_err(corrupt)?
            .split(|byte| *byte == 0)
            .filter(|text| !text.is_empty())
        {
            domains.extend(csv::read(file, text)?);
        }
    }
    // Line numbers within an embedded table are meaningless to the user.
    domains
        .iter_mut()
        .flat_map(|domain| &mut domain.rows)
        .for_each(|row| row.line = 0);
    Ok(domains)
}

/// Reads a CSV file or an ELF file and registers its tables for the whole program; see
/// [`Table::register`].
///
/// Loading the same tables again has no effect.
///
/// # Errors
///
/// Fails if the file cannot be [read], or if a different table already uses the number or name of
/// one of the file's domains.
pub fn load(path: &Path) -> Result<Vec<&'static Table>, Invalid> {
    let file = path.display().to_string();
    let contents = std::fs::read(path).map_err(|error| invalid(&file, 0, error.to_string()))?;
    register(&file, read(&file, &contents)?)
}

fn register(file: &str, definitions: Vec<Definition>) -> Result<Vec<&'static Table>, Invalid> {
    let mut tables = Vec::new();
    for definition in definitions {
        let table = table(&definition);
        match (table.register(), Table::for_domain(table.domain())) {
            (Ok(()), _) => {
                LOADED
                    .write()
                    .unwrap_or_else(PoisonError::into_inner)
                    .push(Box::leak(Box::new(definition)));
                tables.push(table);
            }
            (Err(RegisterError::Taken(_)), Some(known)) if is_same(known, table) => {
                tables.push(known)
            }
            (Err(error), _) => {
                let first_line = definition
                    .rows
                    .iter()
                    .map(|row| row.line)
                    .min()
                    .unwrap_or(0);
                let message = match error {
                    // The error names only the other table, and an ELF file has no line numbers.
                    RegisterError::Taken(_) => format!(
                        "cannot load `{}` ({:#x}): {error}",
                        definition.name, definition.number
                    ),
                    _ => error.to_string(),
                };
                return Err(invalid(file, first_line, message));
            }
        }
    }
    Ok(tables)
}

/// Returns the definitions of the tables that have been loaded, in load order.
#[must_use]
pub fn definitions() -> Vec<Definition> {
    LOADED
        .read()
        .unwrap_or_else(PoisonError::into_inner)
        .iter()
        .copied()
        .cloned()
        .collect()
}

/// Builds the table of a custom domain. The table is never freed.
#[must_use]
pub fn table(definition: &Definition) -> &'static Table {
    let rows = definition.rows.iter().map(|row| {
        let mut decl = declare::row(row.native, row.name, row.verdict, row.message)
            .errno(row.errno)
            .context(row.context)
            .text(row.text)
            .status(row.status)
            .aliases(row.aliases);
        if row.closes {
            decl = decl.closes();
        }
        if row.retired { decl.retired() } else { decl }
    });
    Box::leak(Box::new(declare::table(
        derrno::Domain::new(definition.number),
        definition.name,
        format!("{}\0", definition.source).leak(),
        rows.collect::<Vec<_>>().leak(),
    )))
}

/// Returns the host-only columns of a row in a loaded table.
pub(crate) fn details(row: &Row) -> Option<&'static Details> {
    let loaded = LOADED.read().unwrap_or_else(PoisonError::into_inner);
    let definition = loaded
        .iter()
        .find(|definition| definition.number == row.table().domain().number())?;
    definition
        .rows
        .get(usize::from(row.index()))
        .map(|row| &row.details)
}

fn is_same(a: &'static Table, b: &'static Table) -> bool {
    let rows = |table: &'static Table| {
        table.rows().map(|row| {
            (
                row.status(),
                row.verdict(),
                row.name(),
                row.message(),
                row.aliases().collect::<Vec<_>>(),
            )
        })
    };
    a.name() == b.name() && rows(a).eq(rows(b))
}
