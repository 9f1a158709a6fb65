//! A domain's error text patterns, which are used to look up a row by its error text.

use super::pattern;

/// A row that has an error text pattern.
#[derive(Clone, Copy)]
pub struct TextRow {
    pub(crate) native: i32,
    pub(crate) context: u16,
    /// The offset of the pattern in [`Texts::bytes`].
    start: u16,
}

impl TextRow {
    /// Creates an entry. This is called by generated code.
    #[must_use]
    pub const fn new(native: i32, context: u16, start: u16) -> TextRow {
        TextRow {
            native,
            context,
            start,
        }
    }
}

/// The rows in a domain that have an error text pattern.
pub struct Texts {
    /// The rows, sorted by number and then by context.
    pub rows: &'static [TextRow],
    /// The patterns, each followed by a NUL. A domain without patterns uses its code names instead.
    pub bytes: &'static [u8],
}

impl Texts {
    /// Returns the row whose pattern matches best; see
    /// [`Domain::by_pattern`](crate::Domain::by_pattern).
    pub(crate) fn find(&self, native: Option<i32>, text: &[u8]) -> Option<TextRow> {
        let rows = self
            .rows
            .iter()
            .filter(|row| native.is_none_or(|native| native == row.native));
        let candidates = rows.map(|row| {
            let rest = self.bytes.get(row.start.into()..).unwrap_or(&[]);
            (pattern::split_at_byte(rest, 0).0, *row)
        });
        pattern::best(candidates, native.is_some(), text)
    }
}
