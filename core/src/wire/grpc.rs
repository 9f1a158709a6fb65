//! Decodes the trailers of a gRPC call, from header lines or from a gRPC-Web frame.

use super::bytes::Bytes;
use super::{Decoded, PeerError, header};
use crate::domain::Domain;
use crate::generated::grpc;
use crate::status::Status;

/// Decodes the trailers of a call, or the headers of a trailers-only response, given as
/// `name: value` lines.
///
/// The error text selects the variant of the code. `message` is the raw value of `grpc-message`;
/// use [`percent_decode`] to decode it. `detail` contains all the lines; use [`header`] to find
/// `grpc-retry-pushback-ms`, and [`retry_after::grpc`](crate::retry::retry_after::grpc) to parse
/// it.
///
/// As in gRPC, a status that is not a number becomes 2 (UNKNOWN). Input without a status is
/// reported as malformed. In that case, classify the HTTP status or the stream reset instead; see
/// [`derrno::codes::grpc`](crate::codes::grpc).
///
/// ```
/// use derrno::retry::retry_after;
/// use derrno::wire::{Decoded, grpc, header};
/// let lines = b"grpc-status: 14\r\ngrpc-message: no 100%25\r\ngrpc-retry-pushback-ms: 250\r\n";
/// let Decoded::Failed(failure) = grpc::trailers(lines) else { panic!() };
/// assert!(failure.status.is(derrno::codes::grpc::UNAVAILABLE));
/// assert_eq!(grpc::percent_decode(failure.message).collect::<Vec<u8>>(), b"no 100%");
/// let wait = header(failure.detail, b"grpc-retry-pushback-ms").map_or(0, retry_after::grpc);
/// assert_eq!(wait, 250);
/// ```
#[must_use]
pub fn trailers(lines: &[u8]) -> Decoded<'_> {
    let length = lines.len();
    let Some(status) = header(lines, b"grpc-status") else {
        return Decoded::Malformed(length);
    };
    let number = core::str::from_utf8(status)
        .ok()
        .and_then(|status| status.parse().ok());
    let native = number.unwrap_or(grpc::UNKNOWN.native());
    if native == grpc::OK.native() {
        return Decoded::NotAnError(length);
    }
    let message = header(lines, b"grpc-message").unwrap_or(&[]);
    let code = grpc::RULES.refine(Status::new(Domain::GRPC, native), &message);
    let mut failure = PeerError::new(code, message, length);
    failure.detail = lines;
    Decoded::Failed(failure)
}

/// Decodes a gRPC-Web frame, which has a flags byte, a four-byte length, and either a message or
/// [`trailers`]. A message yields [`Decoded::NotAnError`]. Compressed trailers are reported as
/// malformed.
///
/// ```
/// use derrno::wire::{Decoded, grpc};
/// let Decoded::Failed(failure) = grpc::web(b"\x80\0\0\0\x10grpc-status: 5\r\n") else { panic!() };
/// assert_eq!((failure.status.code(), failure.length), (derrno::codes::grpc::NOT_FOUND, 21));
/// assert_eq!(grpc::web(b"\0\0\0\0\x02{}"), Decoded::NotAnError(7));
/// ```
#[must_use]
pub fn web(bytes: &[u8]) -> Decoded<'_> {
    frame(bytes).unwrap_or_else(|stopped| stopped)
}

fn frame(bytes: &[u8]) -> Result<Decoded<'_>, Decoded<'_>> {
    let mut input = Bytes::new(bytes);
    let flags = input.u8()?;
    if flags & 0x7e != 0 || flags == 0x81 {
        return Err(Decoded::Malformed(0));
    }
    let size = usize::try_from(u32::from_be_bytes(input.array()?)).unwrap_or(usize::MAX);
    let start = input.at;
    let body = input.take(size)?;
    let length = input.at;
    if flags & 0x80 == 0 {
        return Ok(Decoded::NotAnError(length));
    }
    Ok(match trailers(body) {
        Decoded::Failed(failure) => Decoded::Failed(PeerError { length, ..failure }),
        Decoded::NotAnError(_) => Decoded::NotAnError(length),
        _ => Decoded::Malformed(start + size),
    })
}

/// Percent-decodes a `grpc-message`. Anything other than `%` followed by two hexadecimal digits is
/// left unchanged.
///
/// ```
/// use derrno::wire::grpc::percent_decode;
/// assert_eq!(percent_decode(b"n%C3%a4h, 100% %zz%4").collect::<Vec<u8>>(), "näh, 100% %zz%4".as_bytes());
/// ```
pub fn percent_decode(message: &[u8]) -> impl Iterator<Item = u8> + Clone + '_ {
    let mut rest = message;
    core::iter::from_fn(move || {
        let digit = |byte: u8| {
            char::from(byte)
                .to_digit(16)
                .and_then(|digit| u8::try_from(digit).ok())
        };
        if let [b'%', high, low, tail @ ..] = rest {
            if let (Some(high), Some(low)) = (digit(*high), digit(*low)) {
                rest = tail;
                return Some(high << 4 | low);
            }
        }
        let (first, tail) = rest.split_first()?;
        rest = tail;
        Some(*first)
    })
}
