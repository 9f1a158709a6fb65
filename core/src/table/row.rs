//! Row accessors.

use super::data::{Row, Table};
use super::index::NONE;
use super::meta::{CLOSES, Meta, RETIRED};
use super::strings::Column;
use super::tree;
use crate::projection::Errno;
use crate::status::Status;
use crate::verdict::Verdict;

impl Row {
    #[inline]
    fn meta(&self) -> &'static Meta {
        // A `Row` always has a valid index. The fallback avoids a panic path.
        self.table.meta(self.id).unwrap_or(&Meta::EMPTY)
    }

    /// Returns the row's string in the given column.
    #[inline]
    fn string(&self, column: Column) -> &'static str {
        match self.table.strings(column).get(self.id as usize) {
            Some(string) => string,
            None => self
                .table
                .0
                .declared
                .get(self.id as usize)
                .map_or("", |row| row.texts[column as usize]),
        }
    }

    /// Returns the table that contains the row.
    #[doc(hidden)]
    #[must_use]
    pub const fn table(&self) -> &'static Table {
        self.table
    }

    /// Returns the index of the row in its table. The index may change between versions.
    #[doc(hidden)]
    #[must_use]
    pub const fn index(&self) -> u16 {
        self.id
    }

    /// Returns the status that the row describes.
    pub fn status(&self) -> Status {
        Status::new(self.table.0.domain, self.native()).with_context_number(self.context_number())
    }

    /// Returns the native number.
    #[doc(hidden)]
    #[inline]
    #[must_use]
    pub fn native(&self) -> i32 {
        self.meta().native
    }

    /// Returns the context that selects this row, or 0 for a base row.
    #[doc(hidden)]
    #[must_use]
    pub fn context_number(&self) -> u16 {
        self.meta().context
    }

    /// Returns the verdict.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        self.meta().verdict
    }

    /// Returns the code's name, exactly as the upstream system spells it.
    #[inline]
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.string(Column::Name)
    }

    /// Returns a one-sentence message that describes what happened and what to do.
    #[inline]
    #[must_use]
    pub fn message(&self) -> &'static str {
        self.string(Column::Message)
    }

    /// Returns the text with a NUL terminator, for C. It is `"\0"` for a custom table, whose
    /// strings are not terminated.
    #[must_use]
    #[doc(hidden)]
    pub fn text_with_nul(&self) -> &'static str {
        self.table.strings(Column::Text).with_nul(self.id as usize)
    }

    /// Returns the upstream system's error text for the code, or `""` if there is none. Variable
    /// parts appear as placeholders such as `{x}`.
    #[must_use]
    pub fn text(&self) -> &'static str {
        self.string(Column::Text)
    }

    /// Returns the alternative names of the code.
    pub fn aliases(&self) -> impl Iterator<Item = &'static str> + Clone {
        let declared = self
            .table
            .0
            .declared
            .get(self.id as usize)
            .map_or(&[][..], |row| row.aliases);
        declared
            .iter()
            .copied()
            .chain(self.aliases_with_nul().map(super::strings::without_nul))
    }

    /// Returns the aliases with NUL terminators, for C.
    #[doc(hidden)]
    pub fn aliases_with_nul(&self) -> impl Iterator<Item = &'static str> + Clone {
        let Row { table, id } = *self;
        table.0.indexes.iter().flat_map(move |indexes| {
            let (aliases, rows) = (&indexes.names.aliases, indexes.names.alias_rows);
            let range =
                rows.partition_point(|row| *row < id)..rows.partition_point(|row| *row <= id);
            range.map(|alias| aliases.with_nul(alias))
        })
    }

    /// Returns the HTTP-like status that the upstream system sends with the code, or 0 if there is
    /// none.
    #[must_use]
    pub fn http_status(&self) -> u16 {
        self.meta().status
    }

    /// Returns the closest errno, ignoring doubt.
    #[doc(hidden)]
    #[must_use]
    pub fn errno(&self) -> Errno {
        self.meta().errno
    }

    /// Returns whether the peer closes the connection after this error.
    #[doc(hidden)]
    #[must_use]
    pub fn closes(&self) -> bool {
        self.meta().flags & CLOSES != 0
    }

    /// Returns whether the code is obsolete, meaning that no current release sends it.
    #[must_use]
    pub fn is_retired(&self) -> bool {
        self.meta().flags & RETIRED != 0
    }

    /// Returns the parent of an exception class. The parent is in the same domain.
    #[doc(hidden)]
    #[must_use]
    pub fn parent(&self) -> Option<Row> {
        self.sibling(self.table.0.nodes.get(self.id as usize)?.parent)
    }

    /// Returns the second base class of an exception class with multiple inheritance. If this class
    /// has none, the nearest ancestor's second base class is returned.
    #[doc(hidden)]
    #[must_use]
    pub fn second_parent(&self) -> Option<Row> {
        self.sibling(self.table.0.nodes.get(self.id as usize)?.second_parent)
    }

    fn sibling(&self, id: u16) -> Option<Row> {
        (id != NONE).then_some(Row {
            table: self.table,
            id,
        })
    }

    /// Returns the exception class that the system's client raises for this code.
    #[doc(hidden)]
    #[must_use]
    pub fn raised_as(&self) -> Option<Row> {
        let id = self.meta().raised_as;
        let table = self.table.0.classes?;
        (id != NONE).then_some(Row { table, id })
    }

    /// Returns whether this class is `ancestor` or a subclass of it. If the row is an error code
    /// rather than a class, this tests the exception class that the client raises for it.
    #[doc(hidden)]
    #[must_use]
    pub fn is_a(&self, ancestor: &Row) -> bool {
        if core::ptr::eq(self.table, ancestor.table) {
            return tree::is_a(self.table.0.nodes, self.id, ancestor.id);
        }
        self.raised_as().is_some_and(|class| {
            core::ptr::eq(class.table, ancestor.table)
                && tree::is_a(class.table.0.nodes, class.id, ancestor.id)
        })
    }
}

impl PartialEq for Row {
    fn eq(&self, other: &Row) -> bool {
        core::ptr::eq(self.table, other.table) && self.id == other.id
    }
}

impl Eq for Row {}

impl core::fmt::Debug for Row {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "Row({})", self.status())
    }
}
