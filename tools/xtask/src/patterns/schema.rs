//! The schema of `patterns.toml` and `notices.toml`, as described in `systems/README.md`.

use std::fmt;
use std::marker::PhantomData;

use serde::Deserialize;
use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer};
use serde::de::{self, Deserializer, MapAccess, SeqAccess};
use toml::Spanned;

pub(super) type Name = Spanned<String>;
pub(super) type Words = Spanned<NameOr<Vec<String>>>;
pub(super) type Rules = Vec<Spanned<NameOr<Rule>>>;

/// Either an inline value or a reference to a named value.
pub(super) enum NameOr<T> {
    Name(String),
    Value(T),
}

/// Unlike `#[serde(untagged)]`, this preserves error messages and source positions from within the
/// value.
impl<'de, T: Deserialize<'de>> Deserialize<'de> for NameOr<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Visitor<T>(PhantomData<T>);
        impl<'de, T: Deserialize<'de>> de::Visitor<'de> for Visitor<T> {
            type Value = NameOr<T>;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a name, a list or a table")
            }
            fn visit_str<E>(self, name: &str) -> Result<Self::Value, E> {
                Ok(NameOr::Name(name.to_owned()))
            }
            fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
                T::deserialize(SeqAccessDeserializer::new(list)).map(NameOr::Value)
            }
            fn visit_map<A: MapAccess<'de>>(self, table: A) -> Result<Self::Value, A::Error> {
                T::deserialize(MapAccessDeserializer::new(table)).map(NameOr::Value)
            }
        }
        deserializer.deserialize_any(Visitor(PhantomData))
    }
}

/// Declares enums whose variants are written in snake case in TOML and have the same names as their
/// counterparts in `derrno-text`.
macro_rules! keywords {
    ($($name:ident { $($variants:tt)* })*) => {$(
        #[derive(Debug, Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub(super) enum $name { $($variants)* }
    )*};
}

keywords! {
    Outcome { Sure, Likely, Possible, Reject }
    Layer { Peer, System, Protocol, Kernel }
    Evidence { Name, Class, Status, Text, Number }
    Select { Prefixed(Vec<String>), Classes, First, TwoWords, Others, All }
    Kind { Harmless, Warning, InDoubt }
    Mentions { Effect, Verification }
    Condition {
        Not(Box<Condition>),
        Named, NamedDirectly, Hosted, AnyNamed, OtherNamed, Mentions(Words),
        Segment, StartsSegment, EndsSegment, WholeLine, MoreWords,
        After(Words), Before(Words), Near(Words), Earlier(Words),
        NamedBefore, AfterCall, AnyPath, OwnPath, Numbered,
        OneWord, Distinctive, VeryDistinctive, Is(Words), Prefixed, Constant, ExactCase, OfVariant,
        Between(i32, i32), AtLeast(i32), AtMost(i32),
    }
}

impl fmt::Debug for NameOr<Vec<String>> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NameOr::Name(name) => name.fmt(f),
            NameOr::Value(words) => words.fmt(f),
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Rule {
    #[serde(default, rename = "if")]
    pub conditions: Vec<Condition>,
    pub then: Outcome,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Pattern {
    #[serde(rename = "match")]
    pub text: Option<String>,
    pub list: Option<Name>,
    pub example: Name,
    /// Only used by the test that checks the examples.
    #[serde(default, rename = "outranked")]
    _outranked: bool,
    /// See [`crate::printers`].
    #[serde(rename = "fragments")]
    _fragments: Option<de::IgnoredAny>,
}

/// The keys of a group, without its arrays of tables.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Group {
    pub domains: Vec<Name>,
    pub inside: Vec<Name>,
    pub words: Vec<Name>,
    pub hosts: Vec<Name>,
    pub prefixes: Vec<Name>,
    pub layer: Option<Layer>,
    pub derived: Option<Name>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct CodeForm {
    pub domain: Name,
    pub context: Option<Name>,
    pub read: Option<Name>,
    pub rules: Rules,
    pub patterns: Vec<Pattern>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct TextForm {
    #[serde(default)]
    pub domains: Vec<Name>,
    #[serde(default)]
    pub clients: Vec<Name>,
    pub format: Option<Name>,
    pub number: Option<Name>,
    pub rules: Rules,
    pub example: Name,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct NameForm {
    #[serde(default)]
    pub domains: Vec<Name>,
    pub select: Select,
    pub evidence: Evidence,
    pub format: Option<Name>,
    pub number: Option<Name>,
    #[serde(default)]
    pub has_status: bool,
    pub rules: Rules,
    pub example: Option<Name>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Variant {
    pub domain: Name,
    pub context: Name,
    pub if_any: Vec<Condition>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Message {
    pub code: Name,
    pub rules: Rules,
    pub patterns: Vec<Pattern>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Notice {
    pub kind: Kind,
    pub message: Name,
    pub mentions: Option<Mentions>,
    #[serde(default)]
    pub wraps_cause: bool,
    /// See [`crate::printers`].
    #[serde(rename = "printed_by")]
    _printed_by: Option<de::IgnoredAny>,
    /// See [`crate::printers`].
    #[serde(rename = "settings")]
    _settings: Option<Vec<String>>,
    pub rules: Rules,
    pub patterns: Vec<Pattern>,
}
