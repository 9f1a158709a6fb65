//! A code that was found in a line, with its place, its evidence and its rank.

use std::ops::Range;

use derrno::{Code, Verdict};

use crate::codes::Client;
use crate::notice::Notice;

/// The kind of text that identifies a code, from the most exact to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Evidence {
    /// An extended number in a form that names its system, as in `Code:5, ExtendedCode:517`.
    ExtendedNumber,
    /// A number in a form that names its system, or beside a text that agrees with it.
    Number,
    /// The name of the code, such as `SQLITE_BUSY`.
    Name,
    /// What a server or client prints for the code.
    Text,
    /// The class of an exception.
    Class,
    /// Only an HTTP-like status.
    Status,
}

impl Evidence {
    /// The name in JSON output.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Evidence::ExtendedNumber => "extended_number",
            Evidence::Number => "number",
            Evidence::Name => "name",
            Evidence::Text => "text",
            Evidence::Class => "class",
            Evidence::Status => "status",
        }
    }
}

/// How certain it is that the line reports this code, from the most certain to the least. It says nothing about the cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Confidence {
    /// Nothing else prints this.
    Sure,
    /// A text of the system, without further evidence that the system is meant.
    Likely,
    /// Other programs print this as well: true if the line comes from this system.
    Possible,
}

impl Confidence {
    /// The name in JSON output.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Confidence::Sure => "sure",
            Confidence::Likely => "likely",
            Confidence::Possible => "possible",
        }
    }
}

/// What a finding means.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Meaning {
    /// This code.
    Code(Code),
    /// A known message that has no code.
    Notice(&'static Notice),
}

impl Meaning {
    /// The verdict of the code or notice.
    #[must_use]
    pub fn verdict(self) -> Verdict {
        match self {
            Meaning::Code(code) => code.verdict(),
            Meaning::Notice(text) => text.verdict,
        }
    }
}

/// The position of a system in a chain of errors: `rpc error: ... connect: connection refused` names gRPC, and
/// errno below it. The layer closest to the application ranks first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layer {
    /// The peer speaks another protocol, which invalidates every other finding in the line.
    Peer,
    /// A database or a queue.
    System,
    /// gRPC, HTTP or TLS, which carry the responses of systems.
    Protocol,
    /// HTTP/2 or QUIC, which carry those protocols.
    Transport,
    /// System calls.
    Kernel,
    /// A notice that explains a code in the same line.
    Around,
}

/// A code or notice that was found in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// What it means.
    pub meaning: Meaning,
    /// The bytes of the line that identify it.
    pub span: Range<usize>,
    /// What kind of text those bytes are.
    pub evidence: Evidence,
    /// How certain the identification is.
    pub confidence: Confidence,
    /// The program that prints this text, if it is one of the texts of a row.
    pub client: Option<Client>,
    pub(crate) tie: TieBreak,
    pub(crate) origin: Origin,
}

/// The entry of `systems/` that produced a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// A pattern of a notice, message or code form.
    Pattern(&'static str),
    /// A text form, by its index in the group.
    Text(usize),
    /// A name form, by its index in the group.
    Name(usize),
    /// None: the recogniser's own rules.
    BuiltIn,
}

/// The primary sort key of a finding; smaller ranks first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Rank {
    pub(crate) confidence: Confidence,
    tier: Tier,
}

/// The order of findings with equal confidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Tier {
    First,
    System,
    Protocol,
    Below,
    Last,
}

/// Orders findings that have the same confidence and evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TieBreak {
    pub(crate) layer: Layer,
    /// Whether only old releases print it.
    pub(crate) is_retired: bool,
    /// Whether the line names this system directly.
    pub(crate) is_named: bool,
    /// How many bytes of the text are literal.
    pub(crate) weight: usize,
    /// Whether the text has a word of the code's own name, as `UNIQUE constraint failed` has of SQLITE_CONSTRAINT_UNIQUE.
    pub(crate) has_name: bool,
}

impl Finding {
    /// The code, or `None` for a notice.
    #[must_use]
    pub fn code(&self) -> Option<Code> {
        match self.meaning {
            Meaning::Code(code) => Some(code),
            Meaning::Notice(_) => None,
        }
    }

    /// Whether the two findings cover different parts of the line.
    #[must_use]
    pub fn is_beside(&self, other: &Finding) -> bool {
        other.span.end <= self.span.start || self.span.end <= other.span.start
    }

    /// The effective confidence of the finding, and how close its system is to the application.
    pub(crate) fn rank(&self) -> Rank {
        // `Fatal error during startup` ranks below the cause that follows it.
        if matches!(self.meaning, Meaning::Notice(notice) if notice.wraps_cause) {
            return Rank { confidence: Confidence::Possible, tier: Tier::Last };
        }
        let confidence = self.confidence;
        // A protocol carries the errors of other systems, so it must not outrank one of those that is sure.
        let at_most_likely = if confidence == Confidence::Sure { Confidence::Likely } else { confidence };
        match self.tie.layer {
            Layer::Peer => Rank { confidence, tier: Tier::First },
            Layer::System => Rank { confidence, tier: Tier::System },
            Layer::Protocol => Rank { confidence: at_most_likely, tier: Tier::Protocol },
            Layer::Transport => Rank { confidence: at_most_likely, tier: Tier::Below },
            // Any program prints the operating system's texts, so they are the best guess.
            Layer::Kernel if confidence == Confidence::Possible => Rank { confidence, tier: Tier::First },
            Layer::Kernel => Rank { confidence, tier: Tier::Below },
            Layer::Around => Rank { confidence, tier: Tier::Last },
        }
    }

    /// The rank, then the tie-breakers; smaller sorts first.
    pub(crate) fn sort_key(&self) -> impl Ord + use<> {
        let code = self.code();
        let is_class = code.is_some_and(|code| code.domain().has_symbolic_codes());
        let is_variant = code.is_some_and(|code| code.context() != 0);
        (
            self.rank(),
            self.evidence,
            self.tie.is_retired,
            !self.tie.is_named,
            usize::MAX - self.tie.weight,
            !self.tie.has_name,
            is_class,
            is_variant,
            code,
        )
    }
}
