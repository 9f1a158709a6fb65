//! Converts Fluss client results to statuses.

use super::*;
use crate::table::Worded;

/// Returns the status for an error number and message from pyfluss (`FlussError`) or libfluss
/// (`Result`).
///
/// A server error number is preserved, and 0 means success. All client-side failures have the code
/// [`CLIENT_ERROR`], so the message selects their verdict. It also refines a few server errors,
/// such as those of a cluster that is starting. It may be empty.
///
/// ```
/// use derrno::{Kind, codes::fluss};
/// assert!(fluss::from_client(46, "").is(fluss::AUTHENTICATE_EXCEPTION));
/// let closed = fluss::from_client(-2, "Fluss writer closed: the writer is closed.");
/// assert_eq!(closed.verdict().kind(), Kind::CLOSED);
/// ```
// Always inlined, so that `verdict()` knows the domain.
#[inline(always)]
pub fn from_client(error_code: i32, message: impl AsRef<[u8]>) -> Status {
    static WORDED: Worded = Worded::new(&RULES);
    let context = if WORDED.may_contain(error_code) {
        context_of(error_code, message)
    } else {
        0
    };
    Status::from_parts(DOMAIN, context.into(), error_code)
}

/// This returns no `Status` or `Option`, either of which would hide the domain from the compiler.
#[inline(never)]
fn context_of(error_code: i32, message: impl AsRef<[u8]>) -> u8 {
    let status = RULES.refine(Status::new(DOMAIN, error_code), &message);
    status.details() as u8
}
