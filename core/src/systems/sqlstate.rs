//! Converts PostgreSQL client results to statuses.

use super::*;
use crate::{Facts, Lost, packed_sqlstate};

/// The unlisted number that stands for a string that is not a SQLSTATE.
const INVALID: i32 = -1;

/// Returns the status for a server error, given its SQLSTATE, its English severity (field `V`) and
/// its message. The severity and the message refine the verdict, and may be empty.
///
/// An unlisted SQLSTATE is classified by its class, and an invalid one maps to `sqlstate:-1`. If a
/// function raised an error with a success SQLSTATE such as `02000`, the result is
/// [`RAISE_EXCEPTION`], the meaning of which is application-defined.
///
/// The server also ends a session for an ordinary error that occurs after the commit, such as a
/// notification that it cannot encode. If the severity is `FATAL` or `PANIC`, but the code does not
/// describe the end of a session, the status therefore has [`Facts::SEVERAL_STEPS`] and is in doubt.
///
/// **Twelve `FATAL` codes are reported as not applied**, because PostgreSQL sends them when it
/// refuses a login (`08001`, `08004`, `0A000`, `28000`, `28P01`, `3D000`, `42501`, `53300`,
/// `57P03`), ends an idle session (`25P03`, `57P05`), or ends a session on a standby (`40001`).
/// This function cannot see whether a request was pending. If one was, a proxy may have lost its
/// response and forwarded the error instead. After any `FATAL` or `PANIC` error that ends a request
/// rather than a login, report [`CONNECTION_FAILURE`], as derrno's adapter for libpq does.
///
/// ```
/// use derrno::{Advice, codes::sqlstate};
/// let conflict = sqlstate::from_error("40001", "ERROR", "");
/// assert!(conflict.is(sqlstate::SERIALIZATION_FAILURE));
/// assert_eq!(conflict.verdict().advice(), Advice::REDO);
/// assert!(sqlstate::from_error("22P05", "FATAL", "").verdict().in_doubt());
/// assert_eq!(sqlstate::from_error("23999", "", "").to_string(), "sqlstate:23999");
/// ```
#[inline]
pub fn from_error(
    sqlstate: impl AsRef<[u8]>,
    severity: impl AsRef<[u8]>,
    message: impl AsRef<[u8]>,
) -> Status {
    let native = packed_sqlstate::pack(sqlstate.as_ref()).unwrap_or(INVALID);
    let status = Status::new(DOMAIN, native);
    match severity.as_ref() {
        severity @ (b"FATAL" | b"PANIC") => fatal(refine(status, severity, message)),
        severity if REFINABLE.contains(native) => refine(status, severity, message),
        // Most errors, such as constraint violations, mean the same whatever the message says.
        _ => status,
    }
}

#[cold]
fn fatal(status: Status) -> Status {
    // This avoids `status.verdict()`, which would link the tables of all domains.
    let verdict = VARIANTS.verdict(status).unwrap_or(classify(status.native()));
    if verdict.lost().includes(Lost::SESSION) && !verdict.is_unlisted() {
        status
    } else {
        status.with_facts(Facts::SEVERAL_STEPS)
    }
}

/// This is a separate function so that the other errors do not pay for its registers.
#[inline(never)]
fn refine(status: Status, severity: &[u8], message: impl AsRef<[u8]>) -> Status {
    let native = status.native();
    let context = match severity {
        b"ERROR" => Some(AS_ERROR),
        b"FATAL" | b"PANIC" => Some(AS_FATAL),
        b"WARNING" | b"NOTICE" | b"INFO" | b"LOG" | b"DEBUG" => Some(AS_WARNING),
        _ => None,
    };
    // This comes before the text rules, because a function can raise an error with any message.
    if matches!(context, Some(AS_ERROR | AS_FATAL)) && classify(native).is_ok() {
        return Status::from_code(RAISE_EXCEPTION);
    }
    match (RULES.find(native, &message), context) {
        (Some(rule), _) => rule.status(DOMAIN),
        (None, Some(context)) => VARIANTS.select(status, context),
        (None, None) => status,
    }
}
