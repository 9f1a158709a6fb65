//! Registering tables of custom codes from a CSV file, as `derrno --table pump.csv` does.

use std::path::Path;
use std::sync::{PoisonError, RwLock};

use derrno::{RegisterError, Row, Table};

use crate::csv::{self, Invalid, Problem};
use crate::model::{Definition, Details};

/// The definitions of the tables that [`load`] has registered.
static LOADED: RwLock<Vec<&'static Definition>> = RwLock::new(Vec::new());

/// Reads a CSV file and registers its tables for the whole program; see [`Table::register`].
///
/// Loading the same tables again has no effect.
///
/// # Errors
///
/// Fails if the file cannot be read or is [invalid](csv::read), or if a different table already has the number or the
/// name of one of its domains.
pub fn load(path: &Path) -> Result<Vec<&'static Table>, Invalid> {
    let file = path.display().to_string();
    let invalid = |line, message| Invalid { file: file.clone(), problems: vec![Problem { line, message }] };
    let text = std::fs::read(path).map_err(|error| invalid(0, error.to_string()))?;
    let mut tables = Vec::new();
    for definition in csv::read(&file, &text)? {
        let table = table(&definition);
        match (table.register(), Table::of(table.domain())) {
            (Ok(()), _) => {
                LOADED.write().unwrap_or_else(PoisonError::into_inner).push(Box::leak(Box::new(definition)));
                tables.push(table);
            }
            (Err(RegisterError::Taken(_)), Some(known)) if is_same(known, table) => tables.push(known),
            (Err(error), _) => {
                let first_line = definition.rows.iter().map(|row| row.line).min().unwrap_or(0);
                return Err(invalid(first_line, error.to_string()));
            }
        }
    }
    Ok(tables)
}

/// Builds the table of a custom domain. The table is never freed.
#[must_use]
pub fn table(definition: &Definition) -> &'static Table {
    let rows = definition.rows.iter().map(|row| {
        let verdict = row.verdict;
        let mut decl = derrno::row(row.native, row.name, verdict.kind(), row.message)
            .advice(verdict.advice())
            .effect(verdict.effect())
            .severity(verdict.severity())
            .origin(verdict.origin())
            .lost(verdict.lost())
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
    Box::leak(Box::new(derrno::table::declare::table(
        derrno::Domain::new(definition.number),
        definition.name,
        format!("{}\0", definition.source).leak(),
        rows.collect::<Vec<_>>().leak(),
        derrno::table::declare::unknown,
    )))
}

/// The host-only columns of a row of a loaded table.
pub(crate) fn details(row: &Row) -> Option<&'static Details> {
    let loaded = LOADED.read().unwrap_or_else(PoisonError::into_inner);
    let definition = loaded.iter().find(|definition| definition.number == row.table().domain().number())?;
    definition.rows.get(usize::from(row.place())).map(|row| &row.details)
}

fn is_same(a: &'static Table, b: &'static Table) -> bool {
    let rows = |table: &'static Table| {
        table.rows().map(|row| {
            (row.code(), row.verdict(), row.name(), row.message(), row.aliases().collect::<Vec<_>>())
        })
    };
    a.name() == b.name() && rows(a).eq(rows(b))
}
