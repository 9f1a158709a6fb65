//! Converts MySQL client results to codes.

use super::*;

/// Returns the code for an error number, its SQLSTATE and its error text. The SQLSTATE and the text
/// may be empty.
///
/// If the number has several meanings, the error text selects the variant. If the number is
/// unlisted, it is classified by its SQLSTATE.
///
/// ```
/// use derrno::{Advice, mysql::failure};
/// let failover = "The MariaDB server is running with the --read-only option so it cannot execute this statement";
/// assert_eq!(failure(1290, "HY000", failover).verdict().advice(), Advice::REFRESH);
/// assert_eq!(failure(1290, "HY000", "").verdict().advice(), Advice::FIX_CONFIG);
/// assert_eq!(failure(7999, "42000", "").verdict().advice(), Advice::FIX_REQUEST); // unlisted, classified by SQLSTATE
/// assert_eq!(failure(7999, "HY000", "").verdict().advice(), Advice::STOP);
/// ```
#[must_use]
pub fn failure(number: i32, state: impl AsRef<[u8]>, text: impl AsRef<[u8]>) -> Code {
    let code = Code::new(Domain::MYSQL, number);
    if let Some(code) = DOMAIN.by_pattern(Some(number), text.as_ref()) {
        return code;
    }
    if !classify(number).is_unlisted() {
        return code;
    }
    match state.as_ref() {
        [b'0', b'8', ..] => code.in_context(BROKEN),
        [b'4', b'0', ..] => code.in_context(ROLLED_BACK),
        [b'0', b'A', ..] | [b'2', b'1'..=b'8', ..] | [b'4', b'2' | b'4', ..] => {
            code.in_context(REFUSED)
        }
        _ => code,
    }
}
