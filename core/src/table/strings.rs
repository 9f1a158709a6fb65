//! A column of strings, stored as one concatenated string and an array of offsets. This avoids a
//! linker relocation per string. Each string is followed by a NUL, so that it can be used as a C
//! string.

/// The string columns of a table.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Column {
    /// The name.
    Name,
    /// The message.
    Message,
    /// The upstream system's error text.
    Text,
}

impl Column {
    /// The number of columns.
    pub(crate) const COUNT: usize = Column::Text as usize + 1;
}

/// Packed strings.
#[derive(Clone, Copy)]
pub struct Strings {
    text: &'static str,
    starts: &'static [u32],
}

impl Strings {
    /// A column without strings.
    pub(super) const EMPTY: Strings = Strings::new("", &[]);

    /// Creates a column. `starts` contains the offset of each string, followed by the length of
    /// `text`.
    #[must_use]
    pub const fn new(text: &'static str, starts: &'static [u32]) -> Strings {
        Strings { text, starts }
    }

    /// Returns all the strings, each followed by a NUL.
    #[inline]
    pub(crate) const fn bytes(&self) -> &'static [u8] {
        self.text.as_bytes()
    }

    /// Returns a string with its NUL terminator, or `"\0"` if `i` is out of range.
    #[inline]
    #[must_use]
    pub(crate) fn with_nul(&self, i: usize) -> &'static str {
        self.slice(i, 0).unwrap_or("\0")
    }

    /// Returns a string, or `None` if `i` is out of range.
    #[inline]
    #[must_use]
    pub(crate) fn get(&self, i: usize) -> Option<&'static str> {
        self.slice(i, 1)
    }

    /// Returns string `i` including its NUL terminator, with `trim` bytes removed from the end.
    #[inline]
    fn slice(&self, i: usize, trim: usize) -> Option<&'static str> {
        // Reading the later offset first lets the compiler drop the second bounds check.
        let (next, start) = (self.starts.get(i + 1)?, self.starts.get(i)?);
        self.text
            .get(*start as usize..(*next as usize).wrapping_sub(trim))
    }
}

/// Removes the NUL terminator.
pub(super) fn without_nul(text: &'static str) -> &'static str {
    text.strip_suffix('\0').unwrap_or(text)
}
