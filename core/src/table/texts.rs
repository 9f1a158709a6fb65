//! The text rules of a domain: they select a row by the text that upstream sent with a code.

use super::pattern;
use super::strings::Strings;

/// A row that has a text.
#[derive(Clone, Copy)]
pub struct TextRow {
    pub(crate) native: i32,
    pub(crate) context: u16,
    row: u16,
}

impl TextRow {
    /// Creates an entry. The generated source calls this.
    #[must_use]
    pub const fn new(native: i32, context: u16, row: u16) -> TextRow {
        TextRow { native, context, row }
    }
}

/// The rows of a domain that have a text.
pub struct Texts {
    /// The rows, sorted by number and then by context.
    pub rows: &'static [TextRow],
    /// The text of each row of the domain. A domain without texts uses its names.
    pub strings: &'static Strings,
}

impl Texts {
    /// Returns the row whose text matches best; see [`Domain::by_pattern`](crate::Domain::by_pattern).
    pub(crate) fn find(&self, native: Option<i32>, text: &[u8]) -> Option<TextRow> {
        let rows = self.rows.iter().filter(|row| native.is_none_or(|native| native == row.native));
        let candidates = rows.map(|row| (self.strings.get(row.row.into()).unwrap_or(""), *row));
        pattern::best(candidates, native.is_some(), text)
    }
}
