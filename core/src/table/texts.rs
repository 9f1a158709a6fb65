//! The text rules of a domain: they select a row by the text that upstream sent with a code.

use super::pattern;

/// A row that has a text.
#[derive(Clone, Copy)]
pub struct TextRow {
    pub(crate) native: i32,
    pub(crate) context: u16,
    /// The offset of the text in [`Texts::bytes`].
    start: u16,
}

impl TextRow {
    /// Creates an entry. The generated source calls this.
    #[must_use]
    pub const fn new(native: i32, context: u16, start: u16) -> TextRow {
        TextRow { native, context, start }
    }
}

/// The rows of a domain that have a text.
pub struct Texts {
    /// The rows, sorted by number and then by context.
    pub rows: &'static [TextRow],
    /// The texts, each followed by a NUL. A domain without texts uses its names.
    pub bytes: &'static [u8],
}

impl Texts {
    /// Returns the row whose text matches best; see [`Domain::by_pattern`](crate::Domain::by_pattern).
    pub(crate) fn find(&self, native: Option<i32>, text: &[u8]) -> Option<TextRow> {
        let rows = self.rows.iter().filter(|row| native.is_none_or(|native| native == row.native));
        let candidates = rows.map(|row| {
            let rest = self.bytes.get(row.start.into()..).unwrap_or(&[]);
            (pattern::split_at_byte(rest, 0).0, *row)
        });
        pattern::best(candidates, native.is_some(), text)
    }
}
