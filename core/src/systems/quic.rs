//! Helpers for QUIC error codes.

use super::*;

/// Returns the TLS alert encoded in a code from 0x100 to 0x1ff, or `None` for any other code.
///
/// ```
/// let alert = derrno::codes::quic::alert(0x178).unwrap();
/// assert_eq!(alert.to_string(), "tls_alert:120 no_application_protocol");
/// assert_eq!(derrno::codes::quic::alert(0x10), None);
/// ```
#[must_use]
pub const fn alert(native: i32) -> Option<Code> {
    match native {
        0x100..=0x1ff => Some(Code::new(Domain::TLS_ALERT, native - 0x100)),
        _ => None,
    }
}
