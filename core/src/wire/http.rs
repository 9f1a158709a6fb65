//! Decodes the head of an HTTP/1 response.

use super::{Decoded, PeerError, header};
use crate::domain::Domain;
use crate::status::Status;

/// Decodes the head of a response: the status line, the headers and the empty line. The caller must
/// read or skip the body.
///
/// A successful or informational (1xx) status yields [`Decoded::NotAnError`]. `message` is the
/// reason phrase. `detail` contains the header lines; use [`header`] to find `Retry-After`, and
/// [`retry_after::http`](crate::retry::retry_after::http) to parse it.
/// [`closes`](PeerError::closes) is determined by the `Connection` header, and defaults to `true`
/// for HTTP/1.0.
///
/// A line may end with a bare LF, as RFC 9112 allows. A status line such as `HTTP/2 503`, which
/// curl prints, is accepted too.
///
/// ```
/// use derrno::retry::retry_after;
/// use derrno::wire::{Decoded, header, http};
/// let head = b"HTTP/1.1 503 Service Unavailable\r\nRetry-After: 3\r\nConnection: close\r\n\r\n";
/// let Decoded::Failed(failure) = http::response(head) else { panic!() };
/// assert_eq!((failure.status.native(), failure.message), (503, &b"Service Unavailable"[..]));
/// assert!(failure.closes);
/// assert_eq!(header(failure.detail, b"retry-after").map_or(0, retry_after::http), 3_000);
/// assert_eq!(http::response(b"HTTP/1.1 200 OK\r\n\r\n"), Decoded::NotAnError(19));
/// ```
#[must_use]
pub fn response(bytes: &[u8]) -> Decoded<'_> {
    const NAME: &[u8] = b"HTTP/";
    if let Some(at) = bytes.iter().zip(NAME).position(|(a, b)| a != b) {
        return Decoded::Malformed(at);
    }
    let Some((length, lines)) = head(bytes) else {
        return Decoded::Incomplete(1);
    };
    let first_end = bytes.iter().position(|b| *b == b'\n').unwrap_or(0);
    let line = bytes
        .get(NAME.len()..first_end)
        .unwrap_or(&[])
        .trim_ascii_end();
    let version = line
        .iter()
        .take_while(|b| b.is_ascii_digit() || **b == b'.')
        .count();
    let (version, rest) = line.split_at_checked(version).unwrap_or((line, &[]));
    let digits = rest.trim_ascii_start();
    let at = first_end - (first_end - NAME.len() - version.len()).min(first_end);
    if version.is_empty() || digits.len() == rest.len() {
        return Decoded::Malformed(at);
    }
    let (Some(&[a @ b'1'..=b'9', b, c]), None | Some(b' ')) = (digits.get(..3), digits.get(3))
    else {
        return Decoded::Malformed(at);
    };
    if !b.is_ascii_digit() || !c.is_ascii_digit() {
        return Decoded::Malformed(at);
    }
    let number = [a, b, c]
        .iter()
        .fold(0, |number, digit| 10 * number + i32::from(digit - b'0'));
    let code = Status::new(Domain::HTTP, number);
    if code.is_ok() {
        return Decoded::NotAnError(length);
    }
    let mut failure = PeerError::new(code, digits.get(3..).unwrap_or(&[]).trim_ascii(), length);
    failure.detail = lines;
    let connection = header(lines, b"connection").unwrap_or(&[]);
    let has_option = |word: &[u8]| {
        connection
            .split(|b| *b == b',')
            .any(|option| option.trim_ascii().eq_ignore_ascii_case(word))
    };
    failure.closes |= has_option(b"close") || version == b"1.0" && !has_option(b"keep-alive");
    Decoded::Failed(failure)
}

/// Returns the head's length and its header lines.
fn head(bytes: &[u8]) -> Option<(usize, &[u8])> {
    let mut lines = None;
    let mut start = 0;
    for (at, _) in bytes.iter().enumerate().filter(|(_, byte)| **byte == b'\n') {
        let line = bytes.get(start..at)?;
        if line.is_empty() || line == b"\r" {
            if let Some(first) = lines {
                return Some((at + 1, bytes.get(first..start)?));
            }
        }
        start = at + 1;
        lines = lines.or(Some(start));
    }
    None
}
