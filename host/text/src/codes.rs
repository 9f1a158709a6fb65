//! The rows, and what clients print for them: the one place that asks for both.

pub(crate) use derrno::Row;
use derrno::{Code, Domain, Table};
pub(crate) use derrno_codes::Client;

use crate::generated::translations::TRANSLATIONS;

/// All rows of derrno's tables, and of those of your own that are registered.
pub(crate) fn rows() -> impl Iterator<Item = Row> {
    let derrnos = Domain::ALL.iter().filter_map(|domain| domain.table());
    derrnos.chain(Table::registered()).flat_map(|table| table.rows())
}

/// Whose text of a row is which; `{x}` stands for a variable part.
pub(crate) fn prints(row: &Row) -> &'static [(Client, &'static str)] {
    derrno_codes::prints(row)
}

/// All names of a row.
pub(crate) fn names(row: &Row) -> impl Iterator<Item = &'static str> + use<'_> {
    row.aliases().chain([row.name()])
}

/// The codes that are raised as this class.
pub(crate) fn raised_as(class: Code) -> Vec<Code> {
    let tables = Domain::ALL.iter().filter_map(|domain| domain.table());
    tables
        .filter(|table| table.classes().is_some_and(|classes| classes.domain() == class.domain()))
        .flat_map(|table| table.rows())
        .filter(|row| row.context() == 0 && row.raised_as().is_some_and(|row| row.code() == class))
        .map(|row| row.code())
        .collect()
}

/// The texts of a row in other languages.
pub(crate) fn translations(row: &Row) -> impl Iterator<Item = &'static str> + use<> {
    let code = row.code();
    TRANSLATIONS.iter().filter(move |entry| entry.0 == code).flat_map(|entry| entry.1).copied()
}
