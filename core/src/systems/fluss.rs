//! Converts the results of a Fluss client to codes.

use super::*;

/// Returns the code for the number and the text of an error from pyfluss (`FlussError`) or libfluss (`Result`).
///
/// A server's number is kept, and 0 means success. The client reports all its own failures as -2, so the text selects
/// the variant; an unknown text gives `fluss:-2`.
///
/// ```
/// use derrno::{Kind, fluss};
/// assert_eq!(fluss::code(46, b"").to_string(), "fluss:46 AUTHENTICATE_EXCEPTION");
/// let closed = fluss::code(-2, b"Fluss writer closed: the writer is closed.");
/// assert_eq!(closed.verdict().kind(), Kind::CLOSED);
/// ```
#[must_use]
pub fn code(error_code: i32, text: &[u8]) -> Code {
    DOMAIN.by_pattern(Some(error_code), text).unwrap_or(Code::new(DOMAIN, error_code))
}
