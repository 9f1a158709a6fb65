//! Decodes the backend messages of PostgreSQL protocol version 3, which CockroachDB and connection
//! poolers also use.
//!
//! A message has a type byte, a four-byte length that includes itself, and a body. The body of an
//! `E` or `N` message is a NUL-terminated list of fields, each with a type byte and a
//! NUL-terminated string. Field `C` is the SQLSTATE, `V` is the severity in English, and `M` is the
//! message.

use super::bytes::{Bytes, inside};
use super::{Decoded, PeerError};
use crate::generated::sqlstate::{AT_COMMIT, IN_FAILED_SQL_TRANSACTION, from_error};
use crate::status::Status;

/// Decodes one message from the server.
///
/// An ErrorResponse is an error. A NoticeResponse is an error in three cases: a commit was not
/// confirmed by any standby, the session is ending (57P01 or 57P02), or COMMIT was issued outside a
/// transaction. Other notices and messages are not errors.
///
/// The status comes from [`from_error`]. The decoder cannot tell whether COMMIT had been sent, so
/// the caller must add [`Facts::BEFORE_COMMIT`](crate::Facts::BEFORE_COMMIT). The severity can also
/// cause `closes` to be set. `message` is field `M`, and `detail` contains all the fields; use
/// [`field`] to extract them.
///
/// The response to an SSLRequest is a single byte, not a message, so do not pass it to this
/// function.
///
/// ```
/// use derrno::wire::{Decoded, sqlstate::{field, message}};
/// let bytes = b"E\0\0\0\x26VERROR\0C40P01\0Mdeadlock detected\0\0";
/// let Decoded::Failed(failure) = message(bytes) else { panic!() };
/// assert_eq!(failure.status.to_string(), "sqlstate:40P01 deadlock_detected");
/// assert_eq!((failure.message, failure.closes), (&b"deadlock detected"[..], false));
/// assert_eq!(field(failure.detail, b'V'), Some(&b"ERROR"[..]));
/// assert_eq!(message(b"Z\0\0\0\x05T"), Decoded::NotAnError(6)); // ReadyForQuery, in a transaction
/// assert_eq!(message(b"E\0\0\0\x26VERR"), Decoded::Incomplete(30));
/// ```
#[must_use]
pub fn message(bytes: &[u8]) -> Decoded<'_> {
    let (letter, body) = match whole(bytes) {
        Ok(whole) => whole,
        Err(stopped) => return stopped,
    };
    match letter {
        b'E' | b'N' => response(letter == b'N', body).unwrap_or_else(|stopped| stopped),
        _ => Decoded::NotAnError(HEAD + body.len()),
    }
}

/// Decodes the response to COMMIT. This is like [`message`], except that a CommandComplete with the
/// tag `ROLLBACK` results in `25P02` in the context [`AT_COMMIT`]. That tag means that the
/// transaction had already failed and was rolled back; the server sends no error code for it.
///
/// ```
/// use derrno::{Effect, wire::{Decoded, sqlstate::commit}};
/// let Decoded::Failed(failure) = commit(b"C\0\0\0\x0dROLLBACK\0") else { panic!() };
/// assert_eq!(failure.status.verdict().effect(), Effect::NOT_APPLIED);
/// assert_eq!(commit(b"C\0\0\0\x0bCOMMIT\0"), Decoded::NotAnError(12));
/// ```
#[must_use]
pub fn commit(bytes: &[u8]) -> Decoded<'_> {
    match whole(bytes) {
        Ok((b'C', body @ b"ROLLBACK\0")) => {
            let code = Status::from_code(IN_FAILED_SQL_TRANSACTION).with_context(AT_COMMIT);
            Decoded::Failed(PeerError::new(
                code,
                body.strip_suffix(b"\0").unwrap_or(body),
                HEAD + body.len(),
            ))
        }
        _ => message(bytes),
    }
}

/// Returns the first field of the given type in an ErrorResponse or NoticeResponse, or `None` if
/// there is none. Field types include `V` (severity), `D` (detail), `H` (hint) and `n`
/// (constraint).
#[must_use]
pub fn field(fields: &[u8], letter: u8) -> Option<&[u8]> {
    let mut rest = fields;
    loop {
        let (text, after) = rest.split_at_checked(rest.iter().position(|b| *b == 0)?)?;
        match text.split_first()? {
            (first, text) if *first == letter => return Some(text),
            _ => rest = after.get(1..)?,
        }
    }
}

/// The combined size of the type byte and the length field.
const HEAD: usize = 5;

/// Returns the type and the body of a complete message.
fn whole(bytes: &[u8]) -> Result<(u8, &[u8]), Decoded<'_>> {
    let mut head = Bytes::new(bytes);
    if !head.u8()?.is_ascii_alphanumeric() {
        return Err(Decoded::Malformed(0));
    }
    // The upper bound is PostgreSQL's maximum message size.
    let length = match head.i32_be()? {
        length @ 4..=0x3fff_ffff => length.unsigned_abs() as usize - 4,
        _ => return Err(Decoded::Malformed(1)),
    };
    let body = head.take(length)?;
    Ok((bytes.first().copied().unwrap_or(0), body))
}

/// Decodes the fields of an ErrorResponse or NoticeResponse.
fn response(notice: bool, body: &[u8]) -> Result<Decoded<'_>, Decoded<'_>> {
    let mut at = Bytes::new(body);
    loop {
        if inside(at.u8(), HEAD, body.len())? == 0 {
            break;
        }
        let text = at
            .rest()
            .iter()
            .position(|b| *b == 0)
            .ok_or(Decoded::Malformed(HEAD + body.len()))?;
        inside(at.take(text + 1), HEAD, body.len())?;
    }
    if at.left() > 0 {
        return Err(Decoded::Malformed(HEAD + at.at));
    }
    let length = HEAD + body.len();
    let text = |letter| field(body, letter).unwrap_or(&[]);
    // Servers older than 9.6 do not send field V. Field S contains the localized severity.
    let severity = match field(body, b'V').unwrap_or(text(b'S')) {
        _ if notice => b"WARNING",
        fatal @ (b"FATAL" | b"PANIC") => fatal,
        _ => b"ERROR",
    };
    let code = from_error(text(b'C'), severity, text(b'M'));
    let mut failure = PeerError::new(code, text(b'M'), length);
    failure.detail = body;
    failure.closes |= matches!(severity, b"FATAL" | b"PANIC");
    // A notice is only a failure if its text selects a variant or the connection closes.
    if notice && code.context_number() == 0 && !failure.closes {
        return Ok(Decoded::NotAnError(length));
    }
    Ok(Decoded::Failed(failure))
}
