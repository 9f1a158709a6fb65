//! `derrno export --format parquet`.

use std::path::Path;

use serde_json::Value;

use super::{COLUMNS, Column, text};
use crate::Selection;
use crate::parquet::{Cell, Table};
use crate::show::{Failure, tables};

/// Writes the selected rows to standard output.
pub(super) fn export(selection: &Selection) -> Result<(), Failure> {
    let mut table = Table::new(
        &COLUMNS.iter().map(field).collect::<Vec<_>>(),
        Path::new("-"),
    )?;
    for row in selection.rows()? {
        table.push(COLUMNS.iter().map(|(_, value)| cell(value(&row))))?;
    }
    Ok(table.finish()?)
}

/// Converts a value to a typed cell.
fn cell(value: Value) -> Cell {
    match value {
        Value::Null => Cell::Null,
        Value::Array(names) if names.is_empty() => Cell::Null,
        Value::Bool(flag) => Cell::Flag(flag),
        Value::Number(number) => number.as_i64().map_or(Cell::Null, Cell::Number),
        value => Cell::Text(text(value).as_str().into()),
    }
}

/// Returns the Parquet schema field for a column. The type is inferred from the first non-null
/// value among all rows, whether or not they are selected.
fn field((name, value): &Column) -> String {
    let found = tables(None)
        .flat_map(|table| table.rows())
        .map(|row| cell(value(&row)));
    match found.into_iter().find(|cell| !matches!(cell, Cell::Null)) {
        Some(Cell::Number(_)) => format!("int64 {name}"),
        Some(Cell::Flag(_)) => format!("boolean {name}"),
        _ => format!("binary {name} (UTF8)"),
    }
}
