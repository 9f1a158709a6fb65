//! Converts JetStream's error responses to statuses.

use super::*;
use crate::table::parts::Edge;

/// Returns the status for the `err_code`, `code` and `description` of a JetStream error. For the
/// result of a nats.c call, use [`nats::from_client`](crate::codes::nats::from_client).
///
/// A few numbers have several causes, which the description distinguishes; it may be empty. The
/// kind of an unlisted number is derived from the HTTP-like status in `code`. Pass 0 if that is
/// unknown; only a status from 400 to 599 is kept.
///
/// ```
/// use derrno::{Kind, codes::jetstream};
/// let full = jetstream::from_error(10077, 503, "maximum messages exceeded");
/// assert!(full.is(jetstream::STREAM_STORE_FAILED));
/// assert_eq!(full.verdict().kind(), Kind::QUOTA_EXCEEDED);
/// ```
#[inline]
#[must_use]
pub fn from_error(err_code: i32, http_status: u16, description: impl AsRef<[u8]>) -> Status {
    let status = Status::new(DOMAIN, err_code).with_http_status(http_status);
    // A publish acknowledgement reports an error from Raft without its number.
    let number = if err_code == 0 {
        RAFT_GENERAL.native()
    } else {
        err_code
    };
    match RULES.root(number) {
        Some(root) => refine(status, root, description),
        None => status,
    }
}

#[inline(never)]
fn refine(status: Status, root: &Edge, description: impl AsRef<[u8]>) -> Status {
    let rule = RULES.find_below(root, description.as_ref());
    rule.map_or(status, |rule| rule.status(DOMAIN))
}
