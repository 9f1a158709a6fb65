//! Helpers for mbedTLS error codes.

/// Splits a number into its high-level and low-level codes. A missing part is 0. A positive number
/// is negated first, because logs often omit the sign.
///
/// ```
/// use derrno::codes::mbedtls::{ERR_ASN1_UNEXPECTED_TAG, ERR_X509_INVALID_EXTENSIONS, parts};
/// let both = [ERR_X509_INVALID_EXTENSIONS, ERR_ASN1_UNEXPECTED_TAG];
/// assert_eq!(parts(-0x2562), both.map(|code| code.native()));
/// assert_eq!(parts(0x2700), [-0x2700, 0]);
/// assert_eq!(parts(-0x50), [0, -0x50]);
/// ```
#[must_use]
pub const fn parts(native: i32) -> [i32; 2] {
    let native = if native > 0 { -native } else { native };
    match native {
        -0x7fff..=-0x1000 => [native - native % 0x80, native % 0x80],
        _ => [0, native],
    }
}
