//! The error type of every `FromStr` implementation in this crate.

/// An error returned when parsing a [`Status`](crate::Status), a [`Code`](crate::Code) or the name
/// of a verdict field fails.
///
/// # Examples
///
/// ```
/// use derrno::codes::zookeeper;
/// use derrno::{Code, ParseError};
///
/// assert_eq!("zookeeper:NONODE".parse(), Ok(zookeeper::NONODE));
/// assert_eq!("NONODE".parse::<Code>(), Err(ParseError::NoColon));
/// assert_eq!("zookeeper:NO_NODES".parse::<Code>(), Err(ParseError::UnknownName));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ParseError {
    /// There is no `:` between the domain and the code.
    NoColon,
    /// The text is not a known domain.
    UnknownDomain,
    /// The text is not a known name or, for a code, a number.
    UnknownName,
    /// The number does not fit in 32 bits.
    NumberTooLarge,
    /// The text after the `@` is not a number that a context of the domain can have. That is a
    /// number up to 255 or, for Fauna and JetStream, one up to 55 or from 400 to 599.
    BadContext,
    /// The name that follows the number does not match the number.
    WrongName,
    /// A `Code` cannot hold the context or the facts in the text.
    NotJustCode,
}

impl core::fmt::Display for ParseError {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(match self {
            ParseError::NoColon => "no `:` found; write domain:code, such as zookeeper:-101",
            ParseError::UnknownDomain => {
                "unknown domain; write one such as zookeeper, or its number"
            }
            ParseError::UnknownName => "neither a number nor a known name",
            ParseError::NumberTooLarge => "the number does not fit in 32 bits",
            ParseError::BadContext => "the text after `@` is not a context number of this domain",
            ParseError::WrongName => "the name after the number belongs to another number",
            ParseError::NotJustCode => "the text has a context or facts; parse it as a `Status`",
        })
    }
}

impl core::error::Error for ParseError {}
