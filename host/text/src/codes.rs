//! The rows, and what clients print for them: the one place that asks for both.

use std::collections::BTreeMap;
use std::sync::OnceLock;

pub(crate) use derrno::Row;
use derrno::{Code, Domain, Table};
pub(crate) use derrno_codes::Client;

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

/// What strerror and PostgreSQL say for a row in other languages. The table is made of Debian's catalogues, by the
/// test that compares it with them.
pub(crate) fn translations(row: &Row) -> &'static [&'static str] {
    static TABLE: OnceLock<BTreeMap<&str, Vec<&str>>> = OnceLock::new();
    let table = TABLE.get_or_init(|| {
        let mut table = BTreeMap::<_, Vec<_>>::new();
        for (code, text) in include_str!("translations.tsv").lines().filter_map(|line| line.split_once('\t'))
        {
            table.entry(code).or_default().push(text);
        }
        table
    });
    let code = row.code().to_string();
    table.get(code.split(' ').next().unwrap_or_default()).map_or(&[], Vec::as_slice)
}
