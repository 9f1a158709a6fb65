//! Decoders that extract the error, if any, from the bytes received by a client.
//!
//! A decoder accepts any input, and never allocates, copies or panics. It returns one of four
//! results:
//!
//! | result | meaning |
//! | --- | --- |
//! | [`Decoded::NotAnError`] | a complete message that is not an error |
//! | [`Decoded::Failed`] | an error, with its code, its text, and whether the peer closes the connection |
//! | [`Decoded::Incomplete`] | the input is valid so far, but more bytes are needed |
//! | [`Decoded::Malformed`] | the input is invalid at the given offset |
//!
//! The returned slices borrow from the input. A peer's text may be truncated or contain invalid
//! UTF-8, and must never be used as a format string.

// Which methods are used depends on the enabled decoders.
#[allow(dead_code)]
mod bytes;
#[cfg(feature = "dqlite")]
pub mod dqlite;
#[cfg(feature = "fauna")]
pub mod fauna;
#[cfg(feature = "fluss")]
pub mod fluss;
#[cfg(feature = "http")]
pub mod http;
#[cfg(any(feature = "fauna", feature = "nats"))]
#[doc(hidden)]
pub mod json;
#[cfg(feature = "mqtt")]
pub mod mqtt;
#[cfg(feature = "nats")]
pub mod nats;
#[cfg(feature = "zookeeper")]
pub mod zookeeper;

use crate::status::Status;

/// The result of decoding a message.
///
/// # Examples
///
/// Find the errors in the bytes that have arrived from a NATS server. This connection has no
/// subscriptions, so no line is followed by a payload.
///
/// ```
/// use derrno::Kind;
/// use derrno::wire::{Decoded, nats};
///
/// let mut input = &b"+OK\r\n-ERR 'Authorization Violation'\r\n"[..];
/// let mut errors = Vec::new();
/// loop {
///     let length = match nats::line(input) {
///         Decoded::NotAnError(length) => length,
///         Decoded::Failed(error) => {
///             errors.push(error);
///             error.length
///         }
///         Decoded::Incomplete(_) => break, // keep the rest of `input`, and read more
///         Decoded::Malformed(offset) => return Err(offset), // close the connection
///     };
///     input = &input[length..];
/// }
/// assert_eq!(errors[0].status.verdict().kind(), Kind::UNAUTHENTICATED);
/// assert_eq!(errors[0].message, b"Authorization Violation");
/// assert!(errors[0].closes);
/// # Ok::<(), usize>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decoded<'a> {
    /// A complete message that is not an error. The value is its length in bytes.
    NotAnError(usize),
    /// A complete message that is an error.
    Failed(PeerError<'a>),
    /// The message is incomplete. The value is the minimum number of missing bytes, which is
    /// never 0.
    Incomplete(usize),
    /// The input is not valid in this protocol. The value is the offset of the first invalid byte,
    /// or the length of the input if it ends prematurely and no more bytes can follow.
    Malformed(usize),
}

/// An error that a peer sent.
///
/// See the [example for `Decoded`](Decoded#examples).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PeerError<'a> {
    /// The status. An unknown number or name results in an unlisted code.
    pub status: Status,
    /// The peer's error text without framing or quotes. It is empty if there is none.
    pub message: &'a [u8],
    /// Additional data such as rows or headers, as documented by each decoder. It is empty if there
    /// is none.
    pub detail: &'a [u8],
    /// Whether the peer closes the connection after this error.
    pub closes: bool,
    /// The length of the whole message in bytes, which is also the offset of the next message.
    pub length: usize,
}

#[allow(dead_code)] // unused if no enabled system has a decoder
impl<'a> PeerError<'a> {
    /// Creates a failure. `closes` is taken from the code's table row.
    #[inline]
    #[must_use]
    pub(crate) fn new(status: Status, message: &'a [u8], length: usize) -> PeerError<'a> {
        PeerError {
            status,
            message,
            detail: &[],
            closes: status.closes(),
            length,
        }
    }
}

/// Returns the trimmed value of a header in `Name: value` lines, or `None` if it is absent. The
/// name is case-insensitive.
///
/// ```
/// assert_eq!(derrno::wire::header(b"A: b\r\nRetry-After: 3\r\n", b"retry-after"), Some(&b"3"[..]));
/// ```
#[cfg(any(feature = "http", feature = "nats"))]
#[must_use]
pub fn header<'a>(lines: &'a [u8], name: &[u8]) -> Option<&'a [u8]> {
    lines.split(|b| *b == b'\n').find_map(|line| {
        let (key, value) = line.split_at_checked(line.iter().position(|b| *b == b':')?)?;
        key.trim_ascii()
            .eq_ignore_ascii_case(name)
            .then(|| value.get(1..).unwrap_or(&[]).trim_ascii())
    })
}
