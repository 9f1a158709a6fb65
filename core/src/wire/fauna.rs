//! Decodes Fauna's HTTP responses and stream events.

use super::{Decoded, PeerError, json};
use crate::generated::fauna;

/// Decodes a response from its HTTP status and its complete body.
///
/// This function accepts `{"error":{"code":..}}`, `{"error":"text"}`, `{"code":..,"message":..}`,
/// FQL v4's `{"errors":[{"code":..}]}`, and GraphQL's
/// `{"errors":[{"message":..,"extensions":{"code":..}}]}`, which is sent with status 200. If there
/// are several errors, the first is used.
///
/// The code string selects the code, and the status becomes its context. An unknown or missing code
/// string results in `fauna:0`, which is classified by the status. A status of 400 or more is
/// always an error; if its body is not JSON, the body becomes the `message`.
///
/// `message` is not unescaped. `detail` is the JSON error object, which may contain `abort` and
/// `constraint_failures`.
///
/// ```
/// use derrno::wire::{Decoded, fauna::response};
/// let body = br#"{"error":{"code":"abort","message":"stop","abort":{"id":7}},"summary":""}"#;
/// let Decoded::Failed(failure) = response(400, body) else { panic!() };
/// assert_eq!(failure.status.to_string(), "fauna:abort@400");
/// ```
#[must_use]
pub fn response(status: u16, body: &[u8]) -> Decoded<'_> {
    let failed = status >= 400;
    let object = match json::whole(body) {
        Ok(object) if object.starts_with(b"{") => object,
        Ok(_) | Err(Decoded::Malformed(_)) if failed => {
            return Decoded::Failed(plain(status, body, body.len()));
        }
        Err(_) if failed && body.trim_ascii().is_empty() => {
            return Decoded::Failed(plain(status, &[], body.len()));
        }
        Ok(_) => return Decoded::NotAnError(body.len()),
        Err(stopped) => return stopped,
    };
    let error = match json::member(object, "error") {
        Some(b"null") | None => None,
        some => some,
    };
    let first = json::member(object, "errors").and_then(json::first_element);
    let top = if failed { Some(object) } else { None };
    match error.or(first).or(top) {
        Some(error) => Decoded::Failed(failure(error, if failed { status } else { 0 }, body.len())),
        None => Decoded::NotAnError(body.len()),
    }
}

/// Decodes one event of a stream or feed, which is a JSON object followed by CR LF.
///
/// An event whose type is not `error` yields [`Decoded::NotAnError`]. The result is
/// [`Decoded::Incomplete`] until the end of the line has arrived.
#[must_use]
pub fn event(bytes: &[u8]) -> Decoded<'_> {
    let Some(end) = bytes.iter().position(|b| *b == b'\n') else {
        // Report invalid JSON without waiting for the end of the line.
        return match json::whole(bytes) {
            Err(Decoded::Malformed(at)) => Decoded::Malformed(at),
            _ => Decoded::Incomplete(1),
        };
    };
    let object = match json::whole(bytes.get(..end).unwrap_or(&[])) {
        Ok(object) if object.starts_with(b"{") => object,
        Ok(_) => return Decoded::Malformed(0),
        Err(Decoded::Malformed(at)) => return Decoded::Malformed(at),
        Err(_) => return Decoded::Malformed(end),
    };
    match (json::member(object, "type"), json::member(object, "error")) {
        (Some(b"\"error\""), Some(error)) => {
            let mut failure = failure(error, 0, end + 1);
            failure.closes = true; // an error event ends the stream
            Decoded::Failed(failure)
        }
        _ => Decoded::NotAnError(end + 1),
    }
}

/// Returns a failure that has no code string.
fn plain(status: u16, message: &[u8], length: usize) -> PeerError<'_> {
    PeerError::new(fauna::from_error("", status), message, length)
}

/// Decodes an error object or string.
fn failure(error: &[u8], status: u16, length: usize) -> PeerError<'_> {
    if let Some(text) = json::string(error) {
        return plain(status, text, length);
    }
    let text = |name| json::member(error, name).and_then(json::string);
    let in_extensions = || {
        json::member(error, "extensions").and_then(|more| json::string(json::member(more, "code")?))
    };
    let name = text("code").or_else(in_extensions).unwrap_or(&[]);
    let message = text("message")
        .or_else(|| text("description"))
        .unwrap_or(&[]);
    let code = fauna::from_error(name, status);
    let mut failure = PeerError::new(code, message, length);
    failure.detail = error;
    failure
}
