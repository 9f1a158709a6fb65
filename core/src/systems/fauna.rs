//! Converts Fauna's error responses to statuses.

use super::*;

/// Returns the status for the `code` string of an error response and the response's HTTP status.
///
/// An unknown string results in the unlisted number 0, whose kind is derived from the HTTP status.
/// Pass 0 if the HTTP status is unknown; only one from 400 to 599 is kept.
///
/// ```
/// use derrno::{Effect, codes::fauna};
/// let status = fauna::from_error("time_out", 503);
/// assert!(status.is(fauna::TIME_OUT));
/// assert_eq!(status.verdict().effect(), Effect::MAYBE_APPLIED);
/// assert!(fauna::from_error("no_such_code", 400).verdict().is_unlisted());
/// ```
// Always inlined, so that `verdict()` knows the domain.
#[inline(always)]
pub fn from_error(code: impl AsRef<[u8]>, http_status: u16) -> Status {
    Status::new(DOMAIN, number(code.as_ref())).with_http_status(http_status)
}

#[inline]
fn number(code: &[u8]) -> i32 {
    NAME_INDEX.find(code).map_or(0, |(_, row)| row.native)
}
