//! Parses server-requested retry delays into milliseconds, for use with
//! [`Failure::retry_after_ms`](super::Failure::retry_after_ms).
//!
//! Every function accepts any input. A result of 0 means that the server did not request a delay.

/// The server asked the client not to retry.
pub const NEVER: u32 = u32::MAX;

/// The longest delay that a server can request.
const MAX_MS: u32 = NEVER - 1;

/// Parses the value of the `Retry-After` HTTP header, which is specified in whole seconds.
///
/// Returns 0 for any value that is not a number. This includes dates, because interpreting them
/// requires a wall clock.
///
/// ```
/// use derrno::retry::retry_after::http;
/// assert_eq!(http(b" 3 "), 3_000);
/// assert_eq!(http(b"Fri, 31 Dec 1999 23:59:59 GMT"), 0);
/// assert_eq!(http(b"99999999999999999999"), u32::MAX - 1); // saturates
/// ```
#[must_use]
pub fn http(value: &[u8]) -> u32 {
    digits(value.trim_ascii())
        .unwrap_or(0)
        .saturating_mul(1_000)
        .min(MAX_MS)
}

/// Parses the value of gRPC's `grpc-retry-pushback-ms`. As in gRPC, a negative or malformed value
/// means [`NEVER`].
///
/// ```
/// use derrno::retry::retry_after::{NEVER, grpc};
/// assert_eq!(grpc(b"250"), 250);
/// assert_eq!(grpc(b"-1"), NEVER);
/// ```
#[must_use]
pub fn grpc(value: &[u8]) -> u32 {
    digits(value).map_or(NEVER, |ms| ms.min(MAX_MS))
}

/// Parses the body of Fauna's HTTP 429 response. Returns one second if a per-second rate limit was
/// hit, and otherwise 0.
///
/// ```
/// use derrno::retry::retry_after::fauna;
/// let body = br#"{"error":{"code":"limit_exceeded"},"stats":{"rate_limits_hit":["read"]}}"#;
/// assert_eq!(fauna(body), 1_000);
/// assert_eq!(fauna(br#"{"error":{"code":"limit_exceeded"},"stats":{"rate_limits_hit":[]}}"#), 0);
/// ```
#[cfg(feature = "fauna")]
#[must_use]
pub fn fauna(body: &[u8]) -> u32 {
    use crate::wire::json;
    let stats = json::whole(body)
        .ok()
        .and_then(|body| json::member(body, "stats"));
    let hit = stats
        .and_then(|stats| json::member(stats, "rate_limits_hit"))
        .and_then(json::first_element);
    if hit.is_some() { 1_000 } else { 0 }
}

/// Converts the `pressure` field of a Fluss put response to a delay. It ranges from 0 to 1.
///
/// As in Fluss's own writer, the delay is 3 s times the square of the pressure.
///
/// Error code 72 implies full pressure, so use `fluss(1.0)`, which returns 3000.
/// Returns 0 for a negative value or NaN.
///
/// ```
/// use derrno::retry::retry_after::fluss;
/// assert_eq!(fluss(0.5), 750);
/// assert_eq!(fluss(f32::NAN), 0);
/// ```
#[must_use]
pub fn fluss(pressure: f32) -> u32 {
    // An IEEE 754 float has a sign, an exponent that is biased by 127, and 23 bits of fraction.
    const ONE: u32 = 127 << 23;
    const INFINITE: u32 = 255 << 23;
    // Working on the bits keeps floating-point routines out of firmware.
    let pressure = pressure.to_bits();
    if pressure > INFINITE {
        return 0; // negative, or not a number
    }
    if pressure >= ONE {
        return 3_000;
    }
    // Shift the 24-bit significand by the exponent to get a 16-bit fixed-point fraction.
    let below_one = 127 - (pressure >> 23);
    let fraction = pressure & 0x7f_ffff | 0x80_0000;
    let part = fraction.checked_shr(below_one + 7).unwrap_or(0);
    (((part * part) >> 16) * 3_000) >> 16
}

/// Parses one or more decimal digits, saturating on overflow.
fn digits(text: &[u8]) -> Option<u32> {
    if text.is_empty() {
        return None;
    }
    let mut number = 0_u32;
    for byte in text {
        let digit = byte.wrapping_sub(b'0');
        if digit > 9 {
            return None;
        }
        number = number.saturating_mul(10).saturating_add(u32::from(digit));
    }
    Some(number)
}
