//! The data structures that make up a table.

use super::index::{NONE, RowIndex};
use super::names::NameIndex;
use super::strings::{Column, Strings};
use super::texts::Texts;
use super::tree::Node;
use crate::domain::Domain;
use crate::projection::Errno;
use crate::verdict::Verdict;

/// The table of all codes in one domain.
///
/// Referring to a table links all its columns, including names and messages. The methods of
/// [`Code`](crate::Code) and [`Domain`] link only the columns that they read.
pub struct Table(pub(super) Data);

/// A row of a table, which describes one code.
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
    /// Finds a row by error text.
    pub texts: &'static Texts,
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

    /// Returns the error text patterns of a built-in table.
    pub(crate) fn texts(&self) -> Option<&'static Texts> {
        self.0.indexes.as_ref().map(|indexes| indexes.texts)
    }

    /// Returns the row with this index.
    #[inline(always)]
    pub(crate) const fn row_at(&'static self, id: u16) -> Row {
        Row { table: self, id }
    }

    /// Returns the strings of a column.
    #[inline(always)]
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

/// The numeric columns of a row.
#[derive(Clone, Copy)]
pub struct Meta {
    pub(crate) native: i32,
    pub(super) verdict: Verdict,
    pub(crate) context: u16,
    pub(super) status: u16,
    pub(super) raised_as: u16,
    pub(super) errno: Errno,
    pub(super) flags: u8,
}

/// The flag for an error after which the peer closes the connection.
pub const CLOSES: u8 = 1;
/// The flag for an obsolete code, which no current release sends.
pub const RETIRED: u8 = 2;

impl Meta {
    /// A placeholder with no meaningful values.
    pub(super) const EMPTY: Meta = Meta::new(0, 0, 0, 0, NONE, 0, 0);

    /// Creates a row. This is called by generated code. `raised_as` is a row index in the exception
    /// class table, or [`NONE`].
    #[must_use]
    pub const fn new(
        native: i32,
        verdict: u32,
        context: u16,
        status: u16,
        raised_as: u16,
        errno: u8,
        flags: u8,
    ) -> Meta {
        let (verdict, errno) = (Verdict::from_bits(verdict), Errno::from_number(errno));
        Meta {
            native,
            verdict,
            context,
            status,
            raised_as,
            errno,
            flags,
        }
    }
}

/// The columns that [`Code::errno`](crate::Code::errno) and [`Code::closes`](crate::Code::closes)
/// read.
#[derive(Clone, Copy)]
pub struct Attributes {
    pub(crate) errno: Errno,
    pub(crate) closes: bool,
}

impl Attributes {
    /// Copies the attributes out of the rows, so that a program can link them without the other
    /// columns.
    #[must_use]
    pub const fn column<const N: usize>(rows: &[Meta; N]) -> [Attributes; N] {
        let mut column = [Attributes {
            errno: Meta::EMPTY.errno,
            closes: false,
        }; N];
        let mut i = 0;
        while i < N {
            column[i] = Attributes {
                errno: rows[i].errno,
                closes: rows[i].flags & CLOSES != 0,
            };
            i += 1;
        }
        column
    }
}
