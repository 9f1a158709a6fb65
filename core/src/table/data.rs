//! What a table consists of.

use core::panic::Location;

use super::index::{Index, NONE, RowIndex};
use super::names::NameHash;
use super::strings::{Column, Strings};
use super::tree::Node;
use crate::domain::Domain;
use crate::projection::Errno;
use crate::verdict::Verdict;

/// All there is to know of one domain: its rows, by number and by name.
///
/// Naming it links the domain's names and messages; a program that only classifies should call the module's `classify`.
pub struct Table(pub(super) Data);

/// One row of a table: what is known of one code.
#[derive(Clone, Copy)]
pub struct Row {
    pub(super) table: &'static Table,
    pub(super) id: u16,
}

/// The declaration of a custom code. Create it with [`row`](crate::row); its setters override the defaults of its kind.
#[derive(Clone, Copy)]
pub struct RowDecl {
    pub(super) meta: Meta,
    /// By [`Column`].
    pub(super) texts: [&'static str; Column::COUNT],
    pub(super) aliases: &'static [&'static str],
    pub(super) at: &'static Location<'static>,
}

/// The arrays of a table, as the generator writes them. A table of your own has its declared rows and no arrays.
pub struct Data {
    /// The domain.
    pub domain: Domain,
    /// Its name.
    pub name: &'static str,
    /// Where the rows come from, with a NUL at the end.
    pub source: &'static str,
    /// The verdict of a number without a row, in a context.
    pub fallback: fn(i32, u16) -> Verdict,
    /// From a number to its row.
    pub numbers: RowIndex,
    /// What is known of each row beside its strings.
    pub meta: &'static [Meta],
    /// The hierarchy of the rows that are classes.
    pub nodes: &'static [Node],
    /// The strings of the rows, by column.
    pub strings: [Strings; Column::COUNT],
    /// From a name to its row.
    pub names: NameHash,
    /// The table of the classes that the client raises.
    pub classes: Option<&'static Table>,
    /// The rows of a table that [`domain!`](crate::domain!) made, in place of the arrays.
    pub declared: &'static [RowDecl],
}

impl Table {
    /// The table of these arrays.
    #[doc(hidden)]
    #[must_use]
    pub const fn new(data: Data) -> Table {
        Table(data)
    }

    /// How a number is looked up.
    #[doc(hidden)]
    #[must_use]
    pub const fn index(&self) -> &'static Index {
        self.0.numbers.index
    }

    /// A row of the table.
    #[cfg(all(target_pointer_width = "64", feature = "all"))]
    #[inline(always)]
    pub(crate) const fn row_at(&'static self, id: u16) -> Row {
        Row { table: self, id }
    }

    /// The strings of a column.
    #[inline(always)]
    pub(super) const fn strings(&self, column: Column) -> &Strings {
        &self.0.strings[column as usize]
    }

    #[cold]
    fn declared_meta(&self, id: u16) -> Option<&'static Meta> {
        self.0.declared.get(id as usize).map(|row| &row.meta)
    }

    /// What is kept of a row beside its strings.
    #[inline]
    pub(super) fn meta(&self, id: u16) -> Option<&'static Meta> {
        match self.0.meta.get(id as usize) {
            None => self.declared_meta(id),
            of_array => of_array,
        }
    }
}

/// What is kept of a row beside its strings.
#[derive(Clone, Copy)]
pub struct Meta {
    pub(super) native: i32,
    pub(super) verdict: Verdict,
    pub(super) context: u16,
    pub(super) status: u16,
    pub(super) raised_as: u16,
    pub(super) errno: Errno,
    pub(super) flags: u8,
}

/// A flag: the peer closes the connection.
pub const CLOSES: u8 = 1;
/// A flag: no current release sends the code.
pub const RETIRED: u8 = 2;

impl Meta {
    /// Of no row.
    pub(super) const EMPTY: Meta = Meta::new(0, 0, 0, 0, NONE, 0, 0);

    /// A row as the generator writes it. `raised_as` is a row of the table of classes, or [`NONE`].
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
        Meta { native, verdict, context, status, raised_as, errno, flags }
    }
}
