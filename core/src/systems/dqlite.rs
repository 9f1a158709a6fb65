//! Converts dqlite results to codes.

use super::*;

/// Returns the code whose row describes `native` in `context`.
///
/// The code is unchanged if it has no context, or if dqlite has a row for exactly that context.
/// Otherwise, a context derived from raft's error text resolves to that raft code, and a number
/// above 1000 resolves to dqlite's base row if there is one. Any other number is a SQLite code, so
/// FAILURE 5 resolves to `sqlite:5`. A number that means success in SQLite remains an unlisted
/// dqlite code.
///
/// ```
/// use derrno::dqlite::{OTHER_TEXT, RAFT, WIRE, resolve};
/// assert_eq!(resolve(5, WIRE).to_string(), "sqlite:5 SQLITE_BUSY");
/// assert_eq!(resolve(1, 0).to_string(), "dqlite:1 DQLITE_ERROR");
/// assert_eq!(resolve(1002, WIRE).to_string(), "dqlite:1002 DQLITE_NOTFOUND");
/// assert_eq!(resolve(12, WIRE).to_string(), "dqlite:12@1 SQLITE_NOTFOUND");
/// assert_eq!(resolve(12, OTHER_TEXT).to_string(), "sqlite:12 SQLITE_NOTFOUND");
/// assert_eq!(resolve(1, RAFT + 18).to_string(), "raft:18 RAFT_IOERR");
/// ```
#[must_use]
pub fn resolve(native: i32, context: u16) -> Code {
    let code = Code::new(DOMAIN, native).in_context(context);
    let has = |context| VARIANTS.find(native, context).is_some();
    if context == 0 || has(context) {
        code
    } else if context > RAFT {
        Code::new(Domain::RAFT, (context - RAFT).into())
    } else if has(WIRE) && (context != OTHER_TEXT || crate::sqlite::classify(native).is_ok()) {
        code.in_context(WIRE)
    } else if native > 1000 && !classify(native).is_unlisted() {
        code.in_context(0)
    } else if crate::sqlite::classify(native).is_ok() {
        code // a FAILURE is never a success, regardless of its number
    } else {
        Code::new(Domain::SQLITE, native)
    }
}

/// Returns the code for the result of a `dqlite_node_*` call. For a FAILURE response, use
/// [`failure`].
///
/// The numbers 1, 2 and 3 are dqlite's own codes. Up to dqlite 1.11.1, `dqlite_node_create` and
/// `dqlite_node_start` could also return raft codes, so a number from 4 to 24 is treated as a raft
/// code unless dqlite has a row for it.
///
/// ```
/// use derrno::dqlite::code;
/// assert_eq!(code(1).to_string(), "dqlite:1 DQLITE_ERROR");
/// assert_eq!(code(19).to_string(), "dqlite:19 RAFT_NOTFOUND");
/// assert_eq!(code(12).to_string(), "raft:12 RAFT_CORRUPT");
/// assert!(code(4711).verdict().is_unlisted());
/// ```
#[must_use]
pub fn code(rc: i32) -> Code {
    let code = Code::new(DOMAIN, rc);
    if classify(rc).is_unlisted() && (4..=24).contains(&rc) {
        Code::new(Domain::RAFT, rc)
    } else {
        code
    }
}

/// Returns the code for the error number and error text of a FAILURE response.
///
/// Error text that dqlite itself generates selects the matching variant. The number 1 with the text
/// of raft error `n` gets the context `RAFT + n`. Any other text is assumed to come from SQLite.
/// `context` is used if the text does not determine a context: pass [`WIRE`], or [`LEGACY`] for a
/// server older than 1.6.
///
/// ```
/// use derrno::{Effect, dqlite};
/// let code = |native, text: &str| dqlite::failure(native, text.as_bytes(), dqlite::WIRE).resolve().to_string();
/// assert_eq!(code(12, "no database opened"), "dqlite:12@1 SQLITE_NOTFOUND");
/// assert_eq!(code(15, "locking protocol"), "sqlite:15 SQLITE_PROTOCOL");
/// assert_eq!(code(1, "I/O error"), "raft:18 RAFT_IOERR");
/// assert_eq!(code(5, ""), "sqlite:5 SQLITE_BUSY");
/// assert_eq!(dqlite::failure(1, b"I/O error", dqlite::WIRE).verdict().effect(), Effect::MAYBE_APPLIED);
/// ```
#[must_use]
pub fn failure(native: i32, text: &[u8], context: u16) -> Code {
    let code = Code::new(DOMAIN, native);
    if let Some(row) = TEXT_RULES.find(Some(native), text) {
        return code.in_context(row.context);
    }
    let raft = if native == 1 {
        crate::raft::TEXT_RULES.find(None, text)
    } else {
        None
    };
    if let Some(row) = raft {
        return code.in_context(RAFT.saturating_add(row.native as u16));
    }
    // The `WIRE` variant of this number applies only to one specific error message, which this text
    // did not match.
    let is_other = !text.is_empty()
        && TEXT_ROWS
            .iter()
            .any(|row| (row.native, row.context) == (native, WIRE));
    code.in_context(if is_other { OTHER_TEXT } else { context })
}

/// Returns the code for a result from dqlite's C client (`src/client/protocol.h`).
///
/// `rv` is 0 on success, and 1 if the server sent a FAILURE with `failure_code` and `message`. For
/// any other `rv`, this returns [`no_response`](crate::no_response) and ignores the other two
/// arguments, which may be left over from an earlier FAILURE.
///
/// The client also returns 1 when the connection breaks in the middle of a response. An `rv` of 1
/// with no message or with a failure code of 0 is therefore also treated as no response, except for
/// the server's "empty statement" error. Clear the client's `errcode` before each request, because
/// otherwise the previous FAILURE will be mistaken for the response.
///
/// ```
/// use derrno::{dqlite::from_client, no_response};
/// assert!(from_client(0, 5, Some(b"database is locked")).verdict().is_ok());
/// assert_eq!(from_client(1, 5, Some(b"database is locked")).name(), Some("SQLITE_BUSY"));
/// assert_eq!(from_client(2, 5, Some(b"database is locked")), no_response());
/// assert_eq!(from_client(1, 0, None), no_response());
/// ```
#[cfg(feature = "errno")]
#[must_use]
pub fn from_client(rv: i32, failure_code: u64, message: Option<&[u8]>) -> Code {
    match (rv, i32::try_from(failure_code), message) {
        (0, ..) => Code::new(DOMAIN, 0),
        (1, Ok(native), Some(text)) => {
            let code = failure(native, text, WIRE);
            let is_cleared = native == 0 && matches!(code.context(), WIRE | OTHER_TEXT);
            if is_cleared {
                crate::no_response()
            } else {
                code
            }
        }
        _ => crate::no_response(),
    }
}
