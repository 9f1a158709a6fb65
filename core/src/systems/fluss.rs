//! Converts Fluss client results to codes.

use super::*;

/// Returns the code for an error number and error text from pyfluss (`FlussError`) or libfluss
/// (`Result`).
///
/// A server error number is preserved, and 0 means success. All client-side failures have the
/// number -2, so the error text selects the variant. Unrecognized text results in `fluss:-2`.
///
/// ```
/// use derrno::{Kind, fluss};
/// assert_eq!(fluss::code(46, b"").to_string(), "fluss:46 AUTHENTICATE_EXCEPTION");
/// let closed = fluss::code(-2, b"Fluss writer closed: the writer is closed.");
/// assert_eq!(closed.verdict().kind(), Kind::CLOSED);
/// ```
#[must_use]
pub fn code(error_code: i32, text: &[u8]) -> Code {
    DOMAIN
        .by_pattern(Some(error_code), text)
        .unwrap_or(Code::new(DOMAIN, error_code))
}
