//! From what a client gives to the code.

use super::*;

/// The one code that decides, of what pyfluss (`FlussError`) or libfluss (`Result`) gives: its number and its
/// text.
///
/// A number of the server is itself, and 0 is success. -2 is every failure of the client, and only its text
/// tells which; a text nobody knows leaves `fluss:-2`.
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
