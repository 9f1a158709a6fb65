//! The numeric columns of a row.

use super::index::NONE;
use crate::projection::Errno;
use crate::verdict::Verdict;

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

/// The columns that [`Status::to_errno`](crate::Status::to_errno) and
/// [`Status::closes`](crate::Status::closes) read.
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
