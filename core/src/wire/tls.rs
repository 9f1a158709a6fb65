//! Decodes TLS alerts.

use super::bytes::Bytes;
use super::{Decoded, PeerError};
use crate::domain::Domain;
use crate::status::Status;

/// Decodes one TLS record. Only an unencrypted alert, which is a seven-byte record, is an error.
///
/// After the handshake, alerts are encrypted and only the TLS library can read them. In TLS 1.3
/// they look like application data, which is not an error. In earlier versions, they have a
/// different length, and are reported as malformed. [`closes`](PeerError::closes) is false for a
/// warning that leaves the connection open.
///
/// ```
/// use derrno::wire::{Decoded, tls::record};
/// let Decoded::Failed(failure) = record(b"\x15\x03\x03\0\x02\x02\x28") else { panic!() };
/// assert_eq!(failure.status.to_string(), "tls_alert:40 handshake_failure");
/// assert!(failure.closes);
/// assert_eq!(record(b"\x17\x03\x03\0\x01x"), Decoded::NotAnError(6));
/// assert_eq!(record(b"\x15\x03\x03"), Decoded::Incomplete(2));
/// ```
#[must_use]
pub fn record(bytes: &[u8]) -> Decoded<'_> {
    read(bytes).unwrap_or_else(|stopped| stopped)
}

fn read(bytes: &[u8]) -> Result<Decoded<'_>, Decoded<'_>> {
    const ALERT: u8 = 21;
    /// The maximum record length in any TLS version.
    const MAX_RECORD: usize = (1 << 14) + 2048;
    // Report an invalid header without waiting for the rest of the record.
    let kind = bytes.first().copied().unwrap_or(ALERT);
    if !(20..=24).contains(&kind) {
        return Err(Decoded::Malformed(0));
    }
    if bytes.get(1).is_some_and(|major| *major != 3) {
        return Err(Decoded::Malformed(1));
    }
    let mut input = Bytes::new(bytes);
    let [_, _, _, high, low] = input.array::<5>()?;
    let size = usize::from(high) << 8 | usize::from(low);
    if size > MAX_RECORD || kind == ALERT && size != 2 {
        return Err(Decoded::Malformed(3));
    }
    let body = input.take(size)?;
    let (ALERT, &[level, description]) = (kind, body) else {
        return Ok(Decoded::NotAnError(input.at));
    };
    if !(1..=2).contains(&level) {
        return Err(Decoded::Malformed(5));
    }
    let code = Status::new(Domain::TLS_ALERT, i32::from(description));
    let mut failure = PeerError::new(code, &[], input.at);
    failure.closes |= level == 2;
    Ok(Decoded::Failed(failure))
}
