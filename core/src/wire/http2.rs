//! Decodes the HTTP/2 frames that end a stream or a connection.

use super::bytes::Bytes;
use super::{Decoded, PeerError};
use crate::domain::Domain;
use crate::generated::http2::{GOAWAY, NOT_SENT, RESET};
use crate::status::Status;

/// Decodes one frame for the request on `stream`. RST_STREAM on that stream and GOAWAY are errors;
/// other frames are not.
///
/// The context is [`RESET`] for RST_STREAM, [`NOT_SENT`] if the stream's ID is above the last
/// stream ID of a GOAWAY, and [`GOAWAY`] otherwise. A GOAWAY with NO_ERROR is not an error for a
/// stream at or below its last stream ID, because the response may still arrive. If `stream` is 0,
/// RST_STREAM on any stream and every GOAWAY are errors.
///
/// `message` is the debug data of a GOAWAY. `detail` is the four-byte ID of the stream that was
/// reset, or of the last stream that may be processed, from which you can determine the outcome of
/// other streams. [`closes`](PeerError::closes) is true for GOAWAY, after which you must not open
/// any more streams. An error number above 2147483647 becomes a negative, unlisted code.
///
/// An HTTP/1 response (`HTTP/`) from a server that does not support HTTP/2 is reported as
/// malformed.
///
/// ```
/// use derrno::wire::{Decoded, http2::frame};
/// let goaway = b"\0\0\x08\x07\0\0\0\0\0\0\0\0\x03\0\0\0\0"; // the last stream is 3, NO_ERROR
/// let Decoded::Failed(failure) = frame(goaway, 5) else { panic!() };
/// assert_eq!(failure.status.to_string(), "http2:0@1+not_sent NO_ERROR"); // not processed, so a retry is safe
/// assert!(failure.closes);
/// assert_eq!(frame(goaway, 1), Decoded::NotAnError(17)); // wait for the response
/// ```
#[must_use]
pub fn frame(bytes: &[u8], stream: u32) -> Decoded<'_> {
    read(bytes, stream).unwrap_or_else(|stopped| stopped)
}

fn read(bytes: &[u8], stream: u32) -> Result<Decoded<'_>, Decoded<'_>> {
    const RST_STREAM: u8 = 3;
    const GO_AWAY: u8 = 7;
    if bytes.starts_with(b"HTTP/") {
        return Err(Decoded::Malformed(0));
    }
    let mut input = Bytes::new(bytes);
    let [high, middle, low, kind, _] = input.array()?;
    let size = usize::from(high) << 16 | usize::from(middle) << 8 | usize::from(low);
    let ends = kind == RST_STREAM || kind == GO_AWAY;
    if kind == RST_STREAM && size != 4 || kind == GO_AWAY && size < 8 {
        return Err(Decoded::Malformed(0));
    }
    // The highest bit is reserved.
    let frame_stream = u32::from_be_bytes(input.array()?) & 0x7fff_ffff;
    // RST_STREAM requires a stream ID, and GOAWAY must not have one.
    if ends && (frame_stream == 0) == (kind == RST_STREAM) {
        return Err(Decoded::Malformed(5));
    }
    let body = input.take(size)?;
    let length = input.at;
    let mut body = Bytes::new(body);
    if !ends || kind == RST_STREAM && stream != 0 && stream != frame_stream {
        return Ok(Decoded::NotAnError(length));
    }
    let (context, detail) = if kind == RST_STREAM {
        (RESET, bytes.get(5..9))
    } else {
        let last = body.rest().get(..4);
        let above = stream > u32::from_be_bytes(body.array()?) & 0x7fff_ffff;
        (if above { NOT_SENT } else { GOAWAY }, last)
    };
    let native = body.i32_be()?;
    if (native, context) == (0, GOAWAY) && stream != 0 {
        return Ok(Decoded::NotAnError(length));
    }
    let code = Status::new(Domain::HTTP2, native).with_context(context);
    let code = code.with_facts(if context == NOT_SENT {
        crate::Facts::NOT_SENT
    } else {
        crate::Facts::NONE
    });
    let mut failure = PeerError::new(code, body.rest(), length);
    failure.closes |= kind == GO_AWAY;
    failure.detail = detail.unwrap_or(&[]);
    Ok(Decoded::Failed(failure))
}
