//! The data structures of one domain's table. They know nothing about which domains exist:
//! `generated` fills them in for each built-in domain, and `lookup` chooses the domain at run time.

mod data;
pub mod declare;
mod hash;
mod index;
mod meta;
mod names;
mod region;
mod row;
mod rules;
mod strings;
mod tree;
mod variants;

pub use data::{Row, Table};

use crate::domain::Domain;
use crate::verdict::Verdict;
use data::RowDecl;
pub(crate) use index::UNKNOWN;
#[cfg(any(feature = "fluss", feature = "nats"))]
pub(crate) use rules::Worded;

/// The items that generated code refers to.
pub mod parts {
    pub use super::data::{Data, Indexes, Table};
    pub use super::hash::{Perfect, home};
    pub use super::index::{Hash, Index, NONE, RowIndex};
    pub use super::meta::{Attributes, CLOSES, Meta, RETIRED};
    pub use super::names::{NameIndex, Slot, sum};
    pub use super::region::{DELEGATE, Region};
    pub use super::rules::{CASE_BIT, Edge, LEAF, Rule, Rules};
    pub use super::strings::Strings;
    pub use super::tree::Node;
    #[cfg(feature = "sqlstate")]
    pub use super::variants::Numbers;
    pub use super::variants::{Variant, Variants};
    pub use crate::http_fallback::http_fallback;
    pub use crate::{Code, Context, Domain, Facts, Status, Verdict};
}

impl core::fmt::Debug for Table {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "Table({})", self.name())
    }
}

impl Table {
    /// Returns the table's domain.
    #[must_use]
    pub const fn domain(&self) -> Domain {
        self.0.domain
    }

    /// Returns the domain's name, such as `"zookeeper"`.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.0.name
    }

    /// Returns the upstream files and versions that the rows were taken from.
    #[must_use]
    pub fn source(&self) -> &'static str {
        strings::without_nul(self.0.source)
    }

    /// Returns the table of exception classes raised by this domain's client, if there is one.
    #[doc(hidden)]
    #[must_use]
    pub const fn classes(&self) -> Option<&'static Table> {
        self.0.classes
    }

    /// Returns the base row of a native number, or `None` if it is unlisted.
    #[doc(hidden)]
    #[inline]
    #[must_use]
    pub fn row(&'static self, native: i32) -> Option<Row> {
        self.row_in(native, 0)
    }

    /// Returns the variant of a native number for a context if there is one, and otherwise its base
    /// row.
    #[doc(hidden)]
    #[must_use]
    pub fn row_in(&'static self, native: i32, context: u16) -> Option<Row> {
        let id = match &self.0.indexes {
            Some(indexes) => {
                let byte = crate::status::context_byte(self.0.domain, context);
                indexes.rows.find(native, byte)?
            }
            None => {
                let find = |context| {
                    self.0
                        .declared
                        .binary_search_by_key(&(native, context), RowDecl::key)
                };
                find(context).or_else(|_| find(0)).ok()? as u16
            }
        };
        Some(self.row_at(id))
    }

    /// Returns the verdict for a native number in a context. An unlisted number gets the domain's
    /// fallback verdict.
    #[doc(hidden)]
    #[must_use]
    pub fn verdict_in(&'static self, native: i32, context: u16) -> Verdict {
        match (self.row_in(native, context), &self.0.indexes) {
            (Some(row), _) => row.verdict(),
            (None, Some(indexes)) => {
                (indexes.unlisted_in)(context).unwrap_or_else(|| (indexes.classify)(native))
            }
            (None, None) => UNKNOWN,
        }
    }

    /// Returns the base row with exactly this name or alias. The name need not be UTF-8.
    #[doc(hidden)]
    #[inline]
    #[must_use]
    pub fn by_name(&'static self, name: impl AsRef<[u8]>) -> Option<Row> {
        let name = name.as_ref();
        let id = match &self.0.indexes {
            Some(indexes) => indexes.names.find(name)?.0,
            None => self.find_declared(name)?,
        };
        Some(self.row_at(id))
    }

    #[cold]
    fn find_declared(&self, name: &[u8]) -> Option<u16> {
        self.0
            .declared
            .iter()
            .position(|row| row.is_named(name))
            .map(|id| id as u16)
    }

    /// Returns all base rows and variants, sorted by number and then by context.
    pub fn rows(&'static self) -> impl ExactSizeIterator<Item = Row> + Clone {
        (0..self.rows_len()).map(move |id| Row { table: self, id })
    }

    fn rows_len(&self) -> u16 {
        (self.0.meta.len() + self.0.declared.len()) as u16
    }
}
