//! The data structures that make up a table.

use super::index::RowIndex;
use super::meta::Meta;
use super::names::NameIndex;
use super::strings::{Column, Strings};
use super::tree::Node;
use crate::domain::Domain;
use crate::verdict::Verdict;

/// The table of all codes in one domain.
///
/// Referring to a table links all its columns, including names and messages. The methods of
/// [`Status`](crate::Status) and [`Domain`] link only the columns that they read.
///
/// # Examples
///
/// List the ZooKeeper errors that leave a write in doubt:
///
/// ```
/// use derrno::{Domain, Table};
///
/// let table = Table::for_domain(Domain::ZOOKEEPER).unwrap();
/// let in_doubt = table.rows().filter(|row| row.verdict().in_doubt());
/// let names: Vec<_> = in_doubt.map(|row| row.name()).collect();
/// assert!(names.contains(&"CONNECTIONLOSS") && !names.contains(&"NONODE"));
/// ```
pub struct Table(pub(super) Data);

/// A row of a table, which describes one code.
///
/// # Examples
///
/// Explain an error to a user. To decide what to do, use the status's verdict, because the row's
/// verdict ignores the [facts](crate::Facts) of the call.
///
/// ```
/// use derrno::codes::zookeeper;
///
/// let row = zookeeper::from_client(-111, 0).row().unwrap();
/// assert_eq!(row.name(), "NOTEMPTY");
/// assert_eq!(row.message(), "the node still has children; delete them first");
///
/// assert_eq!(zookeeper::from_client(-999, 0).row(), None); // an unlisted code
/// ```
#[derive(Clone, Copy)]
pub struct Row {
    pub(super) table: &'static Table,
    pub(super) id: u16,
}

/// A row of a custom table; see [`declare::row`](super::declare::row).
#[derive(Clone, Copy)]
pub struct RowDecl {
    pub(super) meta: Meta,
    /// Indexed by [`Column`].
    pub(super) texts: [&'static str; Column::COUNT],
    pub(super) aliases: &'static [&'static str],
}

/// The lookup structures of a built-in table.
pub struct Indexes {
    /// Finds a row by number and context.
    pub rows: &'static RowIndex,
    /// Finds a row by name.
    pub names: &'static NameIndex,
    /// Returns the verdict for a number without a context.
    pub classify: fn(i32) -> Verdict,
    /// Returns the fallback verdict for unlisted numbers in a context, if the context defines one.
    pub unlisted_in: fn(u16) -> Option<Verdict>,
}

/// The contents of a table. A built-in table has generated arrays, whereas a custom table has only
/// `declared` rows.
pub struct Data {
    /// The domain.
    pub domain: Domain,
    /// The domain's name.
    pub name: &'static str,
    /// A NUL-terminated description of the rows' upstream source.
    pub source: &'static str,
    /// The lookup structures, or `None` for a custom table.
    pub indexes: Option<Indexes>,
    /// The numeric columns of each row.
    pub meta: &'static [Meta],
    /// The inheritance hierarchy, if the rows are exception classes.
    pub nodes: &'static [Node],
    /// The strings of the rows, by column.
    pub strings: [Strings; Column::COUNT],
    /// The table of exception classes that the client raises.
    pub classes: Option<&'static Table>,
    /// The rows of a custom table.
    pub declared: &'static [RowDecl],
}

impl Table {
    /// Creates a table. This is called by generated code.
    #[doc(hidden)]
    #[must_use]
    pub const fn new(data: Data) -> Table {
        Table(data)
    }

    /// Returns the row with this index.
    #[inline]
    pub(crate) const fn row_at(&'static self, id: u16) -> Row {
        Row { table: self, id }
    }

    /// Returns the strings of a column.
    #[inline]
    pub(super) const fn strings(&self, column: Column) -> &Strings {
        &self.0.strings[column as usize]
    }

    #[cold]
    fn declared_meta(&self, id: u16) -> Option<&'static Meta> {
        self.0.declared.get(id as usize).map(|row| &row.meta)
    }

    /// The numeric columns of a row.
    #[inline]
    pub(super) fn meta(&self, id: u16) -> Option<&'static Meta> {
        match self.0.meta.get(id as usize) {
            None => self.declared_meta(id),
            found => found,
        }
    }
}
