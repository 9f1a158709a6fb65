//! The data model: domains, their contexts and their rows.

use std::ops::{Deref, RangeInclusive};

use derrno::internal::Errno;
use derrno::{Kind, Verdict};

use crate::client::Client;
use crate::evidence::Evidence;

/// The properties shared by all codes in a domain.
#[derive(Clone)]
pub struct Domain {
    /// The number that identifies the domain in log records. It never changes.
    pub number: u8,
    /// The name, such as `"zookeeper"`.
    pub name: &'static str,
    /// The system that the domain belongs to. This is also the name of its Cargo feature. Empty for
    /// a custom domain.
    pub system: &'static str,
    /// The form of the native codes: numbers, names or characters.
    pub space: Space,
    /// A one-sentence description.
    pub summary: &'static str,
    /// The upstream files and versions that the codes were read from.
    pub source: &'static str,
    /// The domain of the exception classes that the system's client raises, or `""`.
    pub classes: &'static str,
    /// The named contexts.
    pub contexts: &'static [Context],
    /// Whether the error message alone identifies a code, so that text rules ignore the number.
    pub text_identifies_code: bool,
    /// Whether a code's context is the HTTP-like status that accompanies the code.
    pub status_is_context: bool,
    /// Whether the codes are results of local calls, which no client resends.
    pub is_local: bool,
    /// The verdicts for numbers that have no row. The first rule that applies wins; the default is
    /// `unknown`.
    pub unlisted: &'static [Unlisted],
    /// The range that the lookup table covers. Outside this range, [`unlisted`](Domain::unlisted)
    /// does not depend on the number.
    pub span: RangeInclusive<i32>,
    /// The bits of a number that form its primary code, or -1. A number without a row gets the
    /// verdict of its primary code. For example, with `0xff`, SQLite's extended codes fall back to
    /// their lowest eight bits.
    pub primary_mask: i32,
    /// Messages for numbers without a row. The first range that contains the number wins.
    pub ranges: &'static [Range],
}

impl Domain {
    /// Creates a domain of plain numbers with no contexts and no rules for unlisted codes.
    #[must_use]
    pub const fn new(number: u8, name: &'static str) -> Domain {
        Domain {
            number,
            name,
            system: "",
            space: Space::Numbers,
            summary: "",
            source: "",
            classes: "",
            contexts: &[],
            text_identifies_code: false,
            status_is_context: derrno::internal::has_http_contexts(derrno::Domain::new(number)),
            is_local: false,
            unlisted: &[],
            span: RangeInclusive::new(1, 0),
            primary_mask: -1,
            ranges: &[],
        }
    }

    /// Returns the byte in which a status stores a context, or 0 if the domain cannot have it.
    #[must_use]
    pub const fn context_byte(&self, context: u16) -> u8 {
        derrno::internal::context_byte(derrno::Domain::new(self.number), context)
    }

    /// Describes the numbers that the domain's contexts can have, for error messages.
    #[must_use]
    pub const fn context_range(&self) -> &'static str {
        if self.status_is_context {
            "1 to 55, or an HTTP status from 400 to 599"
        } else {
            "1 to 255"
        }
    }

    /// Returns the verdict of a number without a row, according to [`unlisted`](Domain::unlisted).
    #[must_use]
    pub fn fallback(&self, native: i32, context: u16) -> Verdict {
        let applies = |rule: &&Unlisted| {
            rule.natives.contains(&native) && rule.context.is_none_or(|only| only == context)
        };
        self.unlisted
            .iter()
            .find(applies)
            .map_or(Verdict::from_kind(Kind::UNKNOWN), |rule| rule.verdict)
            .into_unlisted()
    }
}

/// The form of a domain's native codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Space {
    /// Numbers that upstream assigns.
    Numbers,
    /// Names, which derrno numbers from 1.
    Names,
    /// Five characters packed into a number, as in SQLSTATE.
    Characters,
}

/// A circumstance that changes what a number means, such as "inside a failed multi operation".
pub struct Context {
    /// The name of the constant, such as `IN_MULTI`.
    pub name: &'static str,
    /// The context number, which is never 0.
    pub number: u16,
    /// A short description of when the context applies, or `""` if the row's `text` identifies the
    /// context.
    pub label: &'static str,
    /// The documentation for the constant.
    pub description: &'static str,
    /// Lower-case patterns by which the log analyzer identifies the context. A pattern that ends in
    /// `: ` is the name of a call, as printed by `perror` and Go, and matches only directly before
    /// the code's message.
    pub patterns: &'static [&'static str],
}

/// A rule that assigns a verdict to numbers without a row.
#[derive(Clone)]
pub struct Unlisted {
    /// The numbers that the rule applies to.
    pub natives: RangeInclusive<i32>,
    /// The context that the rule applies to, or `None` for any context.
    pub context: Option<u16>,
    /// The verdict.
    pub verdict: Verdict,
}

/// The message for a range of numbers without a row.
pub struct Range {
    /// The numbers that the message applies to.
    pub natives: RangeInclusive<i32>,
    /// The message, in the form `what it is; what to do`.
    pub message: &'static str,
    /// What the message already says about the write.
    pub mentions: Mentions,
}

/// A domain and its rows, which are the input to the code generator. It dereferences to the
/// [`Domain`].
#[derive(Clone)]
pub struct Definition {
    /// The properties shared by all rows.
    pub domain: Domain,
    /// The rows, sorted by number and then by context.
    pub rows: Vec<RowDecl>,
}

impl Definition {
    /// Returns each wording that selects a row at run time, with that row.
    ///
    /// The wordings are the row's `match` column, or else its `text`. A domain that has no numbers
    /// and no texts uses its names. If the number identifies the code, only variants have wordings.
    #[must_use]
    pub fn wordings(&self) -> Vec<(&'static str, &RowDecl)> {
        let uses_names =
            self.space == Space::Names && self.rows.iter().all(|row| row.text.is_empty());
        let wordings = |row: &RowDecl| match row.details.matches {
            "none" => Vec::new(),
            "" if row.context == 0 && !self.text_identifies_code => Vec::new(),
            "" if uses_names && row.context == 0 => vec![row.name],
            "" if row.text.is_empty() => Vec::new(),
            "" => vec![row.text],
            list => list.split(" | ").collect(),
        };
        let each = |row| wordings(row).into_iter().map(move |wording| (wording, row));
        self.rows.iter().flat_map(each).collect()
    }
}

impl Deref for Definition {
    type Target = Domain;

    fn deref(&self) -> &Domain {
        &self.domain
    }
}

/// One code in one context.
#[derive(Clone, Copy)]
pub struct RowDecl {
    /// The native number.
    pub native: i32,
    /// The context that the row applies to, or 0 for the number's base row.
    pub context: u16,
    /// The name, spelled as upstream spells it.
    pub name: &'static str,
    /// The verdict.
    pub verdict: Verdict,
    /// The message, in the form `what happened; what to do`.
    pub message: &'static str,
    /// The text that upstream sends with the code, with `{x}` as a placeholder for a variable part,
    /// or `""`.
    pub text: &'static str,
    /// The HTTP-like status that upstream sends with the code, or 0.
    pub status: u16,
    /// The closest equivalent errno value.
    pub errno: Errno,
    /// The name of the parent class, or `""`.
    pub parent: &'static str,
    /// The name of the second parent class, or `""`.
    pub second_parent: &'static str,
    /// The exception class that the system's client raises for the code, or `""`.
    pub raised_as: &'static str,
    /// Other names for the code.
    pub aliases: &'static [&'static str],
    /// Whether the peer closes the connection when it sends this error.
    pub closes: bool,
    /// Whether the code is no longer sent by any current release.
    pub retired: bool,
    /// The columns that only host programs use.
    pub details: Details,
    /// The line number in the CSV file, or 0.
    pub line: usize,
}

impl RowDecl {
    /// Returns the sentence with which generated source code warns about a bug in one release.
    #[must_use]
    pub fn bug_warning(&self) -> Option<String> {
        let caveat = self.details.caveat.trim_end_matches('.');
        (self.details.has_release_bug).then(|| format!("Known exception: {caveat}."))
    }

    /// Creates a base row with the default verdict for its kind.
    #[must_use]
    pub const fn new(
        native: i32,
        name: &'static str,
        kind: Kind,
        message: &'static str,
    ) -> RowDecl {
        RowDecl {
            native,
            context: 0,
            name,
            verdict: Verdict::from_kind(kind),
            message,
            text: "",
            status: 0,
            errno: kind.errno(),
            parent: "",
            second_parent: "",
            raised_as: "",
            aliases: &[],
            closes: false,
            retired: false,
            details: Details::NONE,
            line: 0,
        }
    }
}

/// The columns of a row that are omitted from firmware and the C library.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Details {
    /// The messages that clients print for the code, with `{x}` as a placeholder for a variable
    /// part.
    pub prints: &'static [(Client, &'static str)],
    /// The `match` column; see [`Definition::wordings`].
    pub matches: &'static str,
    /// Another meaning of the number, for example in an older release, or `""`.
    pub note: &'static str,
    /// What the row's message already says about the write.
    pub mentions: Mentions,
    /// Whether the error comes from startup, a handshake or traffic between servers, so that no
    /// request returns it.
    pub outside_requests: bool,
    /// Whether only reads return the error, so that an earlier copy of a write cannot cause it.
    pub only_reads: bool,
    /// What happened, without the message's claim about the write, or `""` if the message makes
    /// none. It is shown when this code is the cause of another error.
    pub summary: &'static str,
    /// A sentence to print after the message, or `""`.
    pub addendum: &'static str,
    /// The level of evidence for the effect.
    pub evidence: Evidence,
    /// The [`id`](crate::Review::id) of the review that covers the row, or `""`.
    pub review: &'static str,
    /// An exception to the verdict, such as the releases in which it is wrong, or `""`.
    pub caveat: &'static str,
    /// Whether the caveat describes a bug in one release that makes the verdict wrong. Generated
    /// source code repeats such a caveat, because a program cannot learn it from the verdict.
    pub has_release_bug: bool,
    /// The names of the arguments that firmware logs with the code, or `""`; see
    /// [`Field`](crate::Field).
    pub fields: &'static str,
}

impl Details {
    /// An empty set of details.
    pub const NONE: Details = Details {
        prints: &[],
        matches: "",
        note: "",
        mentions: Mentions::Nothing,
        outside_requests: false,
        only_reads: false,
        summary: "",
        addendum: "",
        evidence: Evidence::Inferred,
        review: "",
        caveat: "",
        has_release_bug: false,
        fields: "",
    };
}

/// What a message already says about the write, so that an explanation does not repeat it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Mentions {
    /// The message does not mention the write.
    Nothing,
    /// The message states whether the write was applied.
    Effect,
    /// The message explains how to verify a write that is in doubt.
    Verification,
}

impl Mentions {
    /// All variants.
    pub const ALL: &[Mentions] = &[Mentions::Nothing, Mentions::Effect, Mentions::Verification];

    /// Returns the name used in data files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Mentions::Nothing => "nothing",
            Mentions::Effect => "effect",
            Mentions::Verification => "verification",
        }
    }
}
