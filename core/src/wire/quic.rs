//! Decodes the QUIC frames that end a stream or a connection, including those with HTTP/3 codes.

use super::bytes::Bytes;
use super::{Decoded, PeerError};
use crate::domain::Domain;
use crate::generated::{http3, quic};
use crate::status::Status;

/// Decodes one decrypted QUIC frame.
///
/// A transport CONNECTION_CLOSE (0x1c) maps to a `quic` code, or a `tls_alert` code if it carries
/// an alert. An application CONNECTION_CLOSE (0x1d), RESET_STREAM (4) and STOP_SENDING (5) map to
/// an `http3` code whose context identifies the frame. PADDING and PING are not errors. Any other
/// frame is reported as malformed, because finding its length would require a full QUIC parser.
///
/// `message` is the reason phrase of a CONNECTION_CLOSE. `detail` is the encoded stream ID, or the
/// type of the frame that caused the error. [`closes`](PeerError::closes) is true for
/// CONNECTION_CLOSE. Peers deliberately send error codes above 2147483647; such codes are clamped
/// to that value, which is unlisted.
///
/// ```
/// use derrno::wire::{Decoded, quic::frame};
/// let Decoded::Failed(failure) = frame(b"\x1c\x41\x78\x06\0") else { panic!() }; // 0x178, in a CRYPTO frame
/// assert_eq!(failure.status.to_string(), "tls_alert:120 no_application_protocol");
/// let Decoded::Failed(failure) = frame(b"\x04\x08\x41\x0b\0") else { panic!() }; // stream 8, 0x10b
/// assert_eq!(failure.status.to_string(), "http3:267@2 H3_REQUEST_REJECTED");
/// assert!(!failure.closes);
/// ```
#[must_use]
pub fn frame(bytes: &[u8]) -> Decoded<'_> {
    read(bytes).unwrap_or_else(|stopped| stopped)
}

fn read(bytes: &[u8]) -> Result<Decoded<'_>, Decoded<'_>> {
    let mut input = Bytes::new(bytes);
    let kind = varint(&mut input)?;
    let (code, detail, message) = match kind {
        0 | 1 => return Ok(Decoded::NotAnError(input.at)),
        4 | 5 => {
            let start = input.at;
            varint(&mut input)?;
            let stream = bytes.get(start..input.at);
            let code = Status::new(Domain::HTTP3, native(&mut input)?).with_context(http3::RESET);
            if kind == 4 {
                varint(&mut input)?; // the final size
            }
            (code, stream, &[][..])
        }
        0x1c | 0x1d => {
            let native = native(&mut input)?;
            let start = input.at;
            if kind == 0x1c {
                varint(&mut input)?;
            }
            let at_fault = bytes.get(start..input.at);
            let size = varint(&mut input)?;
            let message = input.take(usize::try_from(size).unwrap_or(usize::MAX))?;
            let code = match quic::alert(native) {
                _ if kind == 0x1d => Status::new(Domain::HTTP3, native).with_context(http3::CLOSE),
                Some(alert) => Status::from_code(alert),
                None => Status::new(Domain::QUIC, native),
            };
            (code, at_fault, message)
        }
        _ => return Err(Decoded::Malformed(0)),
    };
    let mut failure = PeerError::new(code, message, input.at);
    failure.closes |= kind >= 0x1c;
    failure.detail = detail.unwrap_or(&[]);
    Ok(Decoded::Failed(failure))
}

/// Reads an error code, which has at most 62 bits.
fn native<'a>(input: &mut Bytes<'a>) -> Result<i32, Decoded<'a>> {
    Ok(i32::try_from(varint(input)?).unwrap_or(i32::MAX))
}

/// Reads a variable-length integer. The top two bits of the first byte give its length: 1, 2, 4 or
/// 8 bytes.
fn varint<'a>(input: &mut Bytes<'a>) -> Result<u64, Decoded<'a>> {
    let first = input.u8()?;
    let mut value = u64::from(first & 0x3f);
    for byte in input.take((1 << (first >> 6)) - 1)? {
        value = value << 8 | u64::from(*byte);
    }
    Ok(value)
}
