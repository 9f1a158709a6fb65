//! Implements serde's traits. Human-readable formats such as JSON get the text that `Display`
//! prints, and binary formats such as postcard get numbers.

use core::fmt;
use core::marker::PhantomData;
use core::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use crate::{
    Advice, Code, Domain, Effect, Kind, Lost, Origin, ParseError, Severity, Status, Verdict,
};

struct Text<T>(PhantomData<T>);

impl<T: FromStr<Err = ParseError>> de::Visitor<'_> for Text<T> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a string such as \"zookeeper:-101\" or \"not_found\"")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<T, E> {
        text.parse().map_err(E::custom)
    }
}

/// Implements both traits, given the conversions to and from the binary form.
macro_rules! text_or_numbers {
    ($($(#[$doc:meta])* $type:ident: $to:expr, $from:expr;)*) => {$(
        $(#[$doc])*
        impl Serialize for $type {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                if serializer.is_human_readable() {
                    serializer.collect_str(self)
                } else {
                    $to(*self).serialize(serializer)
                }
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<$type, D::Error> {
                if deserializer.is_human_readable() {
                    deserializer.deserialize_str(Text(PhantomData))
                } else {
                    Deserialize::deserialize(deserializer).map($from)
                }
            }
        }
    )*};
}

text_or_numbers! {
    /// Serializes as a string in human-readable formats, and as in [`as_numbers`] otherwise.
    /// Deserializing a string that is not a valid status returns an error.
    ///
    /// ```
    /// use derrno::{Facts, Status, codes::zookeeper};
    /// let status = Status::from_code(zookeeper::NONODE).with_facts(Facts::RESENT);
    /// let text = serde_json::to_string(&status).unwrap();
    /// assert_eq!(text, r#""zookeeper:-101+resent NONODE""#);
    /// assert_eq!(serde_json::from_str::<Status>(&text).unwrap(), status);
    /// assert!(serde_json::from_str::<Status>(r#""zookeeper""#).is_err());
    /// ```
    Status: to_numbers, from_numbers;
    Code: |code: Code| (code.domain(), code.native()), |(domain, n)| Code::new(domain, n);
    Domain: Domain::number, Domain::new;
    Kind: Kind::number, Kind::from_number;
    Advice: Advice::number, Advice::from_number;
    Effect: Effect::number, Effect::from_number;
    Severity: Severity::number, Severity::from_number;
    Origin: Origin::number, Origin::from_number;
    Lost: Lost::number, Lost::from_number;
}

/// Serializes as its [bits](Verdict::bits) in every format.
impl Serialize for Verdict {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.bits().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Verdict {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Verdict, D::Error> {
        u32::deserialize(deserializer).map(Verdict::from_bits)
    }
}

fn to_numbers(status: Status) -> (u8, u32, i32) {
    (
        status.table_domain().number(),
        status.details(),
        status.native(),
    )
}

fn from_numbers((domain, details, native): (u8, u32, i32)) -> Status {
    Status::from_parts(Domain::new(domain), details, native)
}

/// Serializes a [`Status`] as three numbers in every format: the domain, the context and facts as
/// in a log record, and the native number. Use it with `#[serde(with = "derrno::as_numbers")]`.
///
/// ```
/// #[derive(serde::Serialize, serde::Deserialize)]
/// struct Line {
///     #[serde(with = "derrno::as_numbers")]
///     status: derrno::Status,
/// }
/// let line = Line { status: "zookeeper:-101".parse().unwrap() };
/// let text = serde_json::to_string(&line).unwrap();
/// assert_eq!(text, r#"{"status":[9,0,-101]}"#);
/// assert_eq!(serde_json::from_str::<Line>(&text).unwrap().status, line.status);
/// ```
pub mod as_numbers {
    use super::*;

    /// Serializes the three numbers.
    ///
    /// # Errors
    /// Returns any error from the serializer.
    pub fn serialize<S: Serializer>(status: &Status, serializer: S) -> Result<S::Ok, S::Error> {
        to_numbers(*status).serialize(serializer)
    }

    /// Deserializes the three numbers. The code need not be listed.
    ///
    /// # Errors
    /// Returns an error if the deserializer fails or a number is out of range.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Status, D::Error> {
        Deserialize::deserialize(deserializer).map(from_numbers)
    }
}
