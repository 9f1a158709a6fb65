//! Converts MySQL client results to statuses.

use super::*;

/// Returns the status for an error number, its SQLSTATE and its error text. The SQLSTATE and the
/// text may be empty.
///
/// If the number has several meanings, the error text selects the variant. If the number is
/// unlisted, it is classified by its SQLSTATE.
///
/// ```
/// use derrno::{Advice, codes::mysql};
/// let advice = |number, state, text| mysql::from_error(number, state, text).verdict().advice();
/// let failover = "The MariaDB server is running with the --read-only option so it cannot \
///                 execute this statement";
/// assert_eq!(advice(1290, "HY000", failover), Advice::REFRESH);
/// assert_eq!(advice(1290, "HY000", ""), Advice::FIX_CONFIG);
/// assert_eq!(advice(7999, "42000", ""), Advice::FIX_REQUEST); // unlisted
/// ```
#[inline]
#[must_use]
pub fn from_error(number: i32, state: impl AsRef<[u8]>, message: impl AsRef<[u8]>) -> Status {
    let status = Status::new(DOMAIN, number);
    if let Some(rule) = RULES.find(number, &message) {
        return rule.status(DOMAIN);
    }
    if !classify(number).is_unlisted() {
        return status;
    }
    // The first two characters of a SQLSTATE are its class.
    match state.as_ref() {
        [b'0', b'8', ..] => status.with_context(BROKEN),
        [b'4', b'0', ..] => status.with_context(ROLLED_BACK),
        [b'0', b'A', ..] | [b'2', b'1'..=b'8', ..] | [b'4', b'2' | b'4', ..] => {
            status.with_context(REFUSED)
        }
        _ => status,
    }
}
