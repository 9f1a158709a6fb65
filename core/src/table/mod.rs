//! Tables, and how they are read.
//!
//! The tables of derrno's own domains are constant arrays, generated from the repository's `systems`
//! directory. [`domain!`](crate::domain!) makes a table of your own from rows in your program.

mod data;
#[doc(hidden)]
pub mod declare;
mod hash;
mod index;
mod names;
pub(crate) mod pattern;
mod region;
mod row;
mod strings;
mod tree;

pub use data::{Row, RowDecl, Table};
pub use declare::row;

use crate::domain::Domain;
use crate::verdict::Verdict;
pub(crate) use index::UNKNOWN;
use strings::Column;

/// What the files name that the generator writes.
#[doc(hidden)]
pub mod generated {
    pub use super::data::{CLOSES, Data, Meta, RETIRED, Table};
    pub use super::hash::{Perfect, home};
    pub use super::index::{Hash, Index, NONE, RowIndex};
    pub use super::names::{NameHash, Slot, sum};
    pub use super::region::{ASK, Region};
    pub use super::strings::Strings;
    pub use super::tree::Node;
    pub use crate::{Code, Domain, Verdict, status};
}

impl core::fmt::Debug for Table {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "Table({})", self.name())
    }
}

impl Table {
    /// The domain of the table.
    #[must_use]
    pub const fn domain(&self) -> Domain {
        self.0.domain
    }

    /// The domain's name, such as `"zookeeper"`.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.0.name
    }

    /// Where the rows come from: upstream's files and versions.
    #[must_use]
    pub fn source(&self) -> &'static str {
        strings::without_nul(self.0.source)
    }

    /// The source with a NUL after it, for C.
    #[must_use]
    pub const fn source_with_nul(&self) -> &'static str {
        self.0.source
    }

    /// The table of the classes that this domain's client raises, where there is one.
    #[must_use]
    pub const fn classes(&self) -> Option<&'static Table> {
        self.0.classes
    }

    /// The row of a native number; `None` for an unlisted one.
    #[inline]
    #[must_use]
    pub fn row(&'static self, native: i32) -> Option<Row> {
        let id = self.first(native);
        let base = self.meta(id)?;
        (base.native == native && base.context == 0).then_some(Row { table: self, id })
    }

    /// The row of a native number in a context: the variant for that context, otherwise the base row.
    #[must_use]
    pub fn row_in(&'static self, native: i32, context: u16) -> Option<Row> {
        if context == 0 {
            return self.row(native);
        }
        let first = self.first(native);
        let of_number = |id: &u16| self.meta(*id).is_some_and(|row| row.native == native);
        let in_context = |id: &u16| self.meta(*id).is_some_and(|row| row.context == context);
        let variant = (first..self.rows_len()).take_while(of_number).find(in_context);
        variant.map(|id| Row { table: self, id }).or_else(|| self.row(native))
    }

    /// The verdict of a native number in a context; the domain's fallback for an unlisted one.
    #[must_use]
    pub fn verdict_in(&'static self, native: i32, context: u16) -> Verdict {
        match self.row_in(native, context) {
            Some(row) => row.verdict(),
            None => (self.0.fallback)(native, context),
        }
    }

    /// The base row with this name or alias, compared exactly; `None` for an unknown name. Takes text, or
    /// bytes that need not be text.
    #[inline]
    #[must_use]
    pub fn by_name(&'static self, name: impl AsRef<[u8]>) -> Option<Row> {
        let name = name.as_ref();
        let Some(slot) = self.0.names.slot(name) else { return self.declared_by_name(name) };
        self.strings(Column::Name)
            .holds(slot.start, slot.len, name)
            .then_some(Row { table: self, id: slot.row })
    }

    #[cold]
    fn declared_by_name(&'static self, name: &[u8]) -> Option<Row> {
        let id = self.0.declared.iter().position(|row| row.is_named(name))? as u16;
        Some(Row { table: self, id })
    }

    /// The row whose text fits what upstream sent along with `native`, or with any number when
    /// `native` is `None`; of several, the one with the longest literal part. In a domain of names
    /// without texts the names are the texts (`-ERR` lines).
    ///
    /// A row whose text is all variable (`{err}`) fits any text, but only of its own number.
    ///
    /// Walks the rows of the number (or all rows), so it is not O(1). Case does not matter, nor the place that
    /// `nats_GetLastError` puts before its text: `(js.c:535): `.
    #[must_use]
    pub fn by_pattern(&'static self, native: Option<i32>, text: &[u8]) -> Option<Row> {
        let text = pattern::without_place(text);
        let mut best = None;
        let mut best_len = 0;
        for row in self.rows() {
            let wanted = if self.has_no_texts() { row.name() } else { row.text() };
            let counts = native.is_none_or(|native| native == row.native()) && !wanted.is_empty();
            if counts && pattern::fits(wanted, text) {
                let len = pattern::literal_bytes(wanted) + usize::from(native.is_some());
                if len > best_len {
                    best = Some(row);
                    best_len = len;
                }
            }
        }
        best
    }

    /// All rows: base rows and variants, by number, then context.
    pub fn rows(&'static self) -> impl ExactSizeIterator<Item = Row> + Clone {
        (0..self.rows_len()).map(move |id| Row { table: self, id })
    }

    /// The first row of a number, or any other row, or none.
    #[inline]
    fn first(&self, native: i32) -> u16 {
        match self.0.numbers.find(native) {
            index::NONE => self.0.declared.partition_point(|row| row.meta.native < native) as u16,
            row => row,
        }
    }

    /// Whether the names stand for the texts.
    fn has_no_texts(&self) -> bool {
        self.strings(Column::Text).is_empty() && self.0.declared.is_empty()
    }

    fn rows_len(&self) -> u16 {
        (self.0.meta.len() + self.0.declared.len()) as u16
    }
}
