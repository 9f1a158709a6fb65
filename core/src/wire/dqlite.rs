//! Decodes dqlite responses, including FAILURE responses that are framed incorrectly.
//!
//! ```text
//! words u32 LE | type u8 | schema u8 | 0 u16 | body of `words` times 8 bytes
//! body of a FAILURE (type 0):  code u64 LE | text, NUL-padded to 8 bytes
//! mis-framed:  column count | names | rows ... | code u64 LE | text, NUL-padded
//! ```
//!
//! If a query fails while the server is stepping through its rows, the partial result remains in
//! front of the error code. A naive reader then mistakes the column count for the code, so a UNIQUE
//! violation with five columns appears as BUSY. This decoder searches from the end instead: only
//! the last word of the text contains a NUL, and the top byte of the code is 0.

use super::bytes::Bytes;
use super::{Decoded, PeerError};
use crate::generated::dqlite;

/// Decodes one response from a server.
///
/// The status of a failure is that of [`dqlite::from_failure`], except that the number is known not
/// to be a column count. `detail` is the partial result that precedes the code, and is empty in a
/// correctly framed message.
///
/// A code that does not fit in 31 bits is reported as malformed, because no server sends such a
/// code.
///
/// ```
/// use derrno::wire::{Decoded, dqlite::message};
/// let mut bytes = *b"\x05\0\0\0\0\0\0\0\x01\0\0\0\0\0\0\0near \"SELEC\": syntax error\0\0\0\0\0\0";
/// let Decoded::Failed(failure) = message(&bytes) else { panic!() };
/// assert_eq!(failure.status.native(), 1);
/// assert_eq!(failure.message, b"near \"SELEC\": syntax error");
/// bytes[4] = 1; // a message of another type
/// assert_eq!(message(&bytes), Decoded::NotAnError(48));
/// ```
#[must_use]
pub fn message(bytes: &[u8]) -> Decoded<'_> {
    decode(bytes).unwrap_or_else(|stopped| stopped)
}

fn decode(bytes: &[u8]) -> Result<Decoded<'_>, Decoded<'_>> {
    let mut input = Bytes::new(bytes);
    let words = u32::from_le_bytes(input.array()?);
    let [kind, schema, _, _] = input.array()?;
    let body = input.take(
        (words as usize)
            .checked_mul(8)
            .ok_or(Decoded::Malformed(0))?,
    )?;
    if kind != 0 {
        return Ok(Decoded::NotAnError(input.at));
    }
    if schema != 0 {
        return Err(Decoded::Malformed(5));
    }
    if body.len() < 16 {
        return Err(Decoded::Malformed(0)); // too short for a code and an error text
    }
    // The last word belongs to the text. Walk back over the words that contain no NUL.
    let before_last = body.len().saturating_sub(8);
    let mut words = body.get(..before_last).unwrap_or(&[]).chunks_exact(8);
    let Some(code_at) = words.rposition(|word| word.contains(&0)) else {
        return Err(Decoded::Malformed(8));
    };
    let word = body.get(8 * code_at..).and_then(|rest| rest.first_chunk());
    let value = word.map_or(u64::MAX, |word| u64::from_le_bytes(*word));
    let Ok(native) = i32::try_from(value) else {
        return Err(Decoded::Malformed(8 + 8 * code_at));
    };
    let text = body.get(8 * (code_at + 1)..).unwrap_or(&[]);
    let Some(end) = text.iter().position(|b| *b == 0) else {
        return Err(Decoded::Malformed(input.at));
    };
    let text = text.get(..end).unwrap_or(&[]);
    let code = dqlite::from_decoded(native, text);
    let mut failure = PeerError::new(code, text, input.at);
    failure.detail = body.get(..8 * code_at).unwrap_or(&[]);
    Ok(Decoded::Failed(failure))
}
