//! An error code: a domain, a native number and a context.

use crate::domain::Domain;

/// An eight-byte error code, consisting of a domain, a native number, and the context in which it
/// was received.
///
/// The native number is the system's own error number. If a system identifies errors only by name,
/// derrno assigns each name a stable number starting at 1, and uses 0 for an unknown name. The
/// context is 0 if there is none. Each domain's module documents its contexts, such as
/// [`crate::zookeeper::IN_MULTI`].
///
/// A code can be created from any number, even one that is not in the table, so the original number
/// is always preserved.
///
/// ```
/// use derrno::{Code, Domain, Effect};
/// let code = Code::new(Domain::ZOOKEEPER, -101);
/// assert_eq!(code.to_string(), "zookeeper:-101 NONODE");
/// assert_eq!("zookeeper:NONODE".parse(), Ok(code));
/// assert_eq!(code.raised_as().and_then(|class| class.name()), Some("NoNodeError"));
/// assert_eq!(Code::new(Domain::ZOOKEEPER, -9999).to_string(), "zookeeper:-9999");
///
/// let timeout: Code = "fauna:time_out@503".parse().unwrap();
/// assert_eq!(timeout.verdict().effect(), Effect::MAYBE_APPLIED);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[repr(C)]
pub struct Code {
    domain: Domain,
    context: u16,
    native: i32,
}

impl Code {
    /// Creates a code without a context.
    #[must_use]
    pub const fn new(domain: Domain, native: i32) -> Code {
        Code {
            domain,
            context: 0,
            native,
        }
    }

    /// Returns a copy of the code with the given context.
    #[must_use]
    pub const fn in_context(self, context: u16) -> Code {
        Code { context, ..self }
    }

    /// Returns the domain.
    #[must_use]
    pub const fn domain(self) -> Domain {
        self.domain
    }

    /// Returns the native number.
    #[must_use]
    pub const fn native(self) -> i32 {
        self.native
    }

    /// Returns the context, or 0 if there is none.
    #[must_use]
    pub const fn context(self) -> u16 {
        self.context
    }
}

/// Returns the code for a request that was sent but received no response. Use it for a timeout, an
/// unexpected end of file or a broken connection when the client library provides no error code.
/// The result is never a success.
///
/// ```
/// use derrno::{Effect, Situation, no_response};
/// let verdict = no_response().verdict();
/// assert_eq!(verdict.effect(), Effect::MAYBE_APPLIED);
/// assert!(verdict.may_retry(Situation::IDEMPOTENT) && !verdict.is_ok());
/// ```
#[cfg(feature = "errno")]
#[must_use]
pub const fn no_response() -> Code {
    Code::new(Domain::ERRNO, crate::errno::NO_RESPONSE)
}

/// An error returned when parsing a [`Code`] from a string fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ParseCodeError {
    /// There is no `:` between the domain and the code.
    NoColon,
    /// The text before the `:` is not a known domain.
    UnknownDomain,
    /// The text after the `:` is neither a number nor a code name in the domain.
    UnknownName,
    /// The number does not fit in 32 bits.
    NumberTooLarge,
    /// The text after the `@` is not a number from 0 to 65535.
    BadContext,
    /// The name that follows the number does not match the number.
    WrongName,
}

impl core::fmt::Display for ParseCodeError {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(match self {
            ParseCodeError::NoColon => "no `:` found; write domain:code, such as zookeeper:-101",
            ParseCodeError::UnknownDomain => {
                "unknown domain; write one such as zookeeper, or its number"
            }
            ParseCodeError::UnknownName => "neither a number nor a name of this domain",
            ParseCodeError::NumberTooLarge => "the number does not fit in 32 bits",
            ParseCodeError::BadContext => "the context after `@` is not a number from 0 to 65535",
            ParseCodeError::WrongName => "the name after the number belongs to another number",
        })
    }
}

impl core::error::Error for ParseCodeError {}
