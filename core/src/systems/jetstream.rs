//! Converts JetStream's error responses to statuses.

use super::*;
use crate::table::Worded;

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
// Always inlined, so that `verdict()` knows the domain.
#[inline(always)]
pub fn from_error(err_code: i32, http_status: u16, description: impl AsRef<[u8]>) -> Status {
    static WORDED: Worded = Worded::new(&RULES);
    let rule = if WORDED.may_contain(err_code) || err_code == 0 {
        find(err_code, description)
    } else {
        None
    };
    Rule::apply(rule, Status::new(DOMAIN, err_code).with_http_status(http_status))
}

#[inline(never)]
fn find(err_code: i32, description: impl AsRef<[u8]>) -> Option<&'static Rule> {
    // A publish acknowledgement reports an error from Raft without its number.
    let number = if err_code == 0 {
        RAFT_GENERAL.native()
    } else {
        err_code
    };
    RULES.find_below(RULES.root(number)?, description.as_ref())
}
