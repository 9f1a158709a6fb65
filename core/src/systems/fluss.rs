//! Converts Fluss client results to statuses.

use super::*;

/// Returns the status for an error number and message from pyfluss (`FlussError`) or libfluss
/// (`Result`).
///
/// A server error number is preserved, and 0 means success. All client-side failures have the code
/// [`CLIENT_ERROR`], so the message selects their verdict. It may be empty.
///
/// ```
/// use derrno::{Kind, codes::fluss};
/// assert!(fluss::from_client(46, "").is(fluss::AUTHENTICATE_EXCEPTION));
/// let closed = fluss::from_client(-2, "Fluss writer closed: the writer is closed.");
/// assert_eq!(closed.verdict().kind(), Kind::CLOSED);
/// ```
#[inline]
#[must_use]
pub fn from_client(error_code: i32, message: impl AsRef<[u8]>) -> Status {
    RULES.refine(Status::new(DOMAIN, error_code), &message)
}
