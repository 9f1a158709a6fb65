//! What a programmer would write without derrno to get the same complete verdict: a `match` on the
//! number, and then comparisons of the message. build.rs writes the arms, one for each row.
//!
//! Unlike derrno, these functions do not ignore case, and return no code that could be logged.

use derrno::Verdict;
use derrno::internal::http_fallback;

use crate::generated::{self, errno, raft, sqlite};

/// Returns whether `text` consists of these parts, with anything between them.
#[inline(always)]
pub(crate) fn has_parts(text: &str, first: &str, middle: &[&str], last: &str) -> bool {
    let inner = text.strip_prefix(first);
    let Some(inner) = inner.and_then(|rest| rest.strip_suffix(last)) else {
        return false;
    };
    (middle.iter())
        .try_fold(inner, |rest, part| Some(rest.split_once(part)?.1))
        .is_some()
}

#[inline(always)]
pub(crate) fn dqlite(number: i32, message: &str) -> Verdict {
    use derrno::codes::dqlite::{COLUMN_COUNT, WIRE};
    use generated::dqlite::{MISSING, by_context, by_match, by_message};
    if let Some(verdict) = by_message(number, message) {
        return Verdict::from_bits(verdict);
    }
    let own = match number {
        0 => by_context(0, WIRE.number()),
        1 => raft::by_message(number, message),
        2..=2000 if number != 1811 && !is_sqlite_message(number, message) => {
            by_context(1, COLUMN_COUNT.number())
        }
        1001.. => Some(by_match(number)).filter(|verdict| *verdict != MISSING),
        _ => None,
    };
    match own.unwrap_or_else(|| sqlite::by_match(number)) {
        sqlite::MISSING if own.is_none() => primary_code(number),
        verdict => Verdict::from_bits(verdict),
    }
}

/// Returns whether SQLite sends a message with a number, which is then not a column count.
#[inline(always)]
pub(crate) fn is_sqlite_message(number: i32, message: &str) -> bool {
    sqlite::by_message(number & 0xff, message).is_some()
}

/// An unknown extended code has the verdict of its low byte.
#[cold]
fn primary_code(number: i32) -> Verdict {
    Verdict::from_bits(sqlite::by_match(number & 0xff)).into_unlisted()
}

#[inline(always)]
pub(crate) fn jetstream(err_code: i32, http_status: u16, description: &str) -> Verdict {
    use generated::jetstream::{MISSING, by_match, by_message};
    const RAFT_GENERAL: i32 = 10041;
    let number = if err_code == 0 {
        RAFT_GENERAL
    } else {
        err_code
    };
    match by_message(number, description).unwrap_or_else(|| by_match(err_code)) {
        MISSING => http_fallback(http_status),
        verdict => Verdict::from_bits(verdict),
    }
}

#[inline(always)]
pub(crate) fn zookeeper(rc: i32, state: i32) -> Verdict {
    use generated::zookeeper::{MISSING, by_match};
    const UNKNOWN_SYSTEM_ERROR: Verdict = derrno::codes::zookeeper::classify(-99);
    let is_vague = || matches!(rc, -1 | -2 | -4 | -7 | -15 | -118 | -122);
    let rc = match state {
        _ if rc > 0 => return Verdict::from_bits(errno::by_match(rc)),
        -112 if is_vague() => -112, // the session expired
        -113 if is_vague() => -115, // authentication failed
        _ => rc,
    };
    match by_match(rc) {
        MISSING if rc > -100 => UNKNOWN_SYSTEM_ERROR,
        verdict => Verdict::from_bits(verdict),
    }
}

#[inline(always)]
pub(crate) fn fluss(error_code: i32, message: &str) -> Verdict {
    use generated::fluss::{by_match, by_message};
    Verdict::from_bits(by_message(error_code, message).unwrap_or_else(|| by_match(error_code)))
}

#[inline(always)]
pub(crate) fn fauna(code: &str, http_status: u16) -> Verdict {
    use generated::fauna::{by_context, by_match};
    let number = match generated::fauna_names::by_match(code) {
        generated::fauna_names::MISSING => return http_fallback(http_status),
        number => number as i32,
    };
    Verdict::from_bits(by_context(number, http_status).unwrap_or_else(|| by_match(number)))
}
