//! Decodes NATS `-ERR` lines, status and service error headers, and JetStream replies.

use super::{Decoded, PeerError, header, json};
use crate::domain::Domain;
use crate::generated::{jetstream, nats_err, nats_micro, nats_status};
use crate::status::Status;

/// Decodes one control line from the server, including its CR LF. Only `-ERR 'text'` is an error.
///
/// The text ends at the last quote, because it may include a subject that contains a quote. `-ERR`
/// without any text is accepted, and case is ignored. Unrecognized text results in `nats_err:0`
/// with [`closes`](PeerError::closes) set, because most errors close the connection and the line
/// does not say whether this error does.
///
/// [`Decoded::NotAnError`] holds the length of the control line. The caller must skip any payload
/// that follows.
///
/// ```
/// use derrno::wire::{Decoded, nats::line};
/// let Decoded::Failed(failure) = line(b"-ERR 'Authorization Violation'\r\n") else { panic!() };
/// assert_eq!(failure.status.to_string(), "nats_err:Authorization Violation");
/// assert!(failure.closes);
/// assert_eq!(line(b"PING\r\n"), Decoded::NotAnError(6));
/// assert_eq!(line(b"-ERR 'Auth"), Decoded::Incomplete(1));
/// ```
#[must_use]
pub fn line(bytes: &[u8]) -> Decoded<'_> {
    let Some(end) = bytes.iter().position(|b| *b == b'\n') else {
        return Decoded::Incomplete(1);
    };
    let length = end + 1;
    let Some(text) = nats_err::text(bytes.get(..end).unwrap_or(&[])) else {
        return Decoded::NotAnError(length);
    };
    let status = nats_err::RULES.refine(Status::new(Domain::NATS_ERR, 0), &text);
    let mut failure = PeerError::new(status, text, length);
    failure.closes |= status.native() == 0;
    Decoded::Failed(failure)
}

/// Decodes the header block of a message (`NATS/1.0 503 ...`, header lines, empty line).
///
/// A status such as 100 or 204, or no status at all, is not an error unless there is a service
/// error header.
///
/// For an error status, `message` is the description, which also selects the variant of the code,
/// and `detail` contains the header lines. For a service error, `message` is the value of
/// `Nats-Service-Error`, and `detail` is the value of `Nats-Service-Error-Code`, which may be any
/// text. A number from 400 to 599 is preserved, and any other unknown code maps to `nats_micro:0`.
///
/// ```
/// use derrno::wire::{Decoded, nats::headers};
/// let Decoded::Failed(failure) = headers(b"NATS/1.0 503\r\nNats-Subject: nobody.home\r\n\r\n") else { panic!() };
/// assert_eq!((failure.status.native(), failure.message), (503, &b""[..]));
/// ```
#[must_use]
pub fn headers(bytes: &[u8]) -> Decoded<'_> {
    const VERSION: &[u8] = b"NATS/1.0";
    if let Some(at) = bytes.iter().zip(VERSION).position(|(a, b)| a != b) {
        return Decoded::Malformed(at);
    }
    let Some(end) = bytes.windows(4).position(|w| w == b"\r\n\r\n") else {
        return Decoded::Incomplete(1);
    };
    let length = end + 4;
    let block = bytes.get(VERSION.len()..end + 2).unwrap_or(&[]);
    let line_end = block
        .windows(2)
        .position(|w| w == b"\r\n")
        .unwrap_or(block.len());
    let (first, lines) = block.split_at_checked(line_end).unwrap_or((block, &[]));
    let lines = lines.strip_prefix(b"\r\n").unwrap_or(lines);
    let first = first.trim_ascii();
    if first.is_empty() {
        return service(lines, length);
    }
    let status = first
        .get(..3)
        .filter(|digits| digits.iter().all(u8::is_ascii_digit));
    let next = first.get(3).copied().unwrap_or(b' ');
    let (Some(&[a, b, c]), b' ') = (status, next) else {
        return Decoded::Malformed(VERSION.len());
    };
    let number = [a, b, c]
        .iter()
        .fold(0, |n, digit| 10 * n + i32::from(digit - b'0'));
    let description = first.get(3..).unwrap_or(&[]).trim_ascii();
    let code = nats_status::RULES.refine(Status::new(Domain::NATS_STATUS, number), &description);
    if code.is_ok() {
        return service(lines, length);
    }
    let mut failure = PeerError::new(code, description, length);
    failure.detail = lines;
    Decoded::Failed(failure)
}

/// Looks for the two service error headers. Either one is sufficient.
fn service(lines: &[u8], length: usize) -> Decoded<'_> {
    let text = header(lines, b"Nats-Service-Error");
    let code_text = header(lines, b"Nats-Service-Error-Code");
    if text.is_none() && code_text.is_none() {
        return Decoded::NotAnError(length);
    }
    let name = code_text
        .and_then(|code| core::str::from_utf8(code).ok())
        .unwrap_or("");
    let code = match (nats_micro::DOMAIN.status_by_name(name), name.parse()) {
        (Some(code), _) => code,
        (None, Ok(number @ 400..=599)) => Status::new(Domain::NATS_MICRO, number),
        _ => Status::new(Domain::NATS_MICRO, 0),
    };
    let mut failure = PeerError::new(code, text.unwrap_or(&[]), length);
    failure.detail = code_text.unwrap_or(&[]);
    Decoded::Failed(failure)
}

/// Decodes the JSON body of a JetStream API reply or publish ack, or a bare error object.
///
/// The status is that of [`jetstream::from_error`]. Servers older than 2.3 send no `err_code`, so
/// their errors result in the unlisted number 0. If `error` is a string, it is treated as the
/// description.
///
/// `message` is the description, which is not unescaped. `detail` is the whole error object.
/// Unknown members are ignored. A body without `error` is an error only
/// if it has an `err_code`, or a description and a `code` of 400 or more.
///
/// ```
/// use derrno::wire::{Decoded, nats::jetstream};
/// let body = br#"{"type":"x","error":{"code":404,"err_code":10059,"description":"stream not found"}}"#;
/// let Decoded::Failed(failure) = jetstream(body) else { panic!() };
/// assert_eq!(failure.status.native(), 10059);
/// assert_eq!(failure.message, b"stream not found");
/// ```
#[must_use]
pub fn jetstream(body: &[u8]) -> Decoded<'_> {
    let object = match json::whole(body) {
        Ok(object) => object,
        Err(stopped) => return stopped,
    };
    if !object.starts_with(b"{") {
        return Decoded::Malformed(0);
    }
    let error = match json::member(object, "error") {
        None | Some(b"null") if is_bare_error(object) => object,
        None | Some(b"null") => return Decoded::NotAnError(body.len()),
        Some(error) => error,
    };
    let http = number(error, "code")
        .and_then(|code| u16::try_from(code).ok())
        .unwrap_or(0);
    let native = number(error, "err_code")
        .and_then(|code| i32::try_from(code).ok())
        .unwrap_or(0);
    let described = json::member(error, "description").and_then(json::string);
    let text = described.or_else(|| json::string(error)).unwrap_or(&[]);
    let code = jetstream::from_error(native, http, text);
    let mut failure = PeerError::new(code, text, body.len());
    failure.detail = error;
    Decoded::Failed(failure)
}

/// Returns whether an object that has no `error` member is itself an error object.
fn is_bare_error(object: &[u8]) -> bool {
    let described = json::member(object, "description")
        .and_then(json::string)
        .is_some();
    number(object, "err_code").is_some_and(|code| code != 0)
        || described && number(object, "code").is_some_and(|code| code >= 400)
}

fn number(object: &[u8], name: &str) -> Option<i64> {
    json::member(object, name).and_then(json::integer)
}
