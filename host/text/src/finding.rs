//! What was found: a code, where, by what evidence, how sure.

use std::ops::Range;

use derrno::{Advice, Code, Domain, Effect, Kind, Verdict};
use derrno_codes::{Answer, Unescaped, cause_in};

use crate::codes::Client;
use crate::line::has_any;
use crate::notice::Notice;

/// What speaks for a code; the more exact, the earlier.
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
    /// A status of HTTP's kind, without more.
    Status,
}

impl Evidence {
    /// In a word, as JSON has it.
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

/// How sure a finding is; the surer, the earlier.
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
    /// In a word, as JSON has it.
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
    /// No code.
    Notice(&'static Notice),
}

impl Meaning {
    /// What to do, whether a write is in doubt, how bad it is.
    #[must_use]
    pub fn verdict(self) -> Verdict {
        match self {
            Meaning::Code(code) => code.verdict(),
            Meaning::Notice(text) => text.verdict,
        }
    }

    /// What it says to a person, in sentences. The line in which it was found may show the cause; "" for none.
    #[must_use]
    pub fn answer(self, line: &str) -> Answer {
        match self {
            Meaning::Code(code) => Answer::in_line(code, line),
            Meaning::Notice(text) => Answer::new(text.message, text.verdict, text.mentions),
        }
    }
}

/// Where a system stands when one error causes another: `rpc error: ... connect: connection refused` names
/// gRPC, and errno below it. What is nearer to the program ranks first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layer {
    /// The other end, which is of another kind: then nothing else that the line says is true.
    Peer,
    /// A database, a queue: a system that a program asks.
    System,
    /// gRPC, HTTP, TLS: what carries the answers of systems.
    Protocol,
    /// HTTP/2, QUIC: what carries those.
    Transport,
    /// The calls of the operating system.
    Kernel,
    /// The programs around all of them, whose sentences tell the cause of a code that stands beside.
    Around,
}

/// A code that a line speaks of.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// What it means.
    pub meaning: Meaning,
    /// The bytes of the line that say so.
    pub span: Range<usize>,
    /// What they are.
    pub evidence: Evidence,
    /// How sure it is.
    pub confidence: Confidence,
    /// Who prints it so, where a text of the rows was found.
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

/// The domains of what a connection needs.
const BELOW: &[Domain] = &[Domain::ERRNO, Domain::GAI, Domain::X509, Domain::TLS_ALERT];

/// Words of a line about a read, a start, a login or an attempt to connect. The doubt stays, but nobody is told of his write.
#[rustfmt::skip]
const NO_WRITE: &[&str] = &[
    " get /", "\"get /", "get http", "get \"http", "select ", "lookup", "fetch", "could not load", "watch",
    "open ", "to start", "not start", "to initialize", "error recreating", "unable to load",
    "authenticat", "handshake", "connecting to", "connect to", "too many connections", "session 0x0 ",
    "not running", "contacting", "state: connecting", "attempting mqtt connection", "not be established",
];

/// What ranks findings of the same confidence and evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TieBreak {
    pub(crate) layer: Layer,
    /// Whether only old releases print it.
    pub(crate) is_retired: bool,
    /// Whether the line names the very system.
    pub(crate) is_named: bool,
    /// How many bytes of the text are literal.
    pub(crate) weight: usize,
    /// Whether the text has a word of the code's own name, as `UNIQUE constraint failed` has of SQLITE_CONSTRAINT_UNIQUE.
    pub(crate) has_name: bool,
}

impl Finding {
    /// The code; `None` where the text identifies none.
    #[must_use]
    pub fn code(&self) -> Option<Code> {
        match self.meaning {
            Meaning::Code(code) => Some(code),
            Meaning::Notice(_) => None,
        }
    }

    /// What it says to a person, as [`Meaning::answer`] does. Where the line shows no cause of it, the cause may stand
    /// beside it: a port where nobody listens, a name without address, a refused certificate.
    ///
    /// ```
    /// let line = "Error: Redis connection to db:6379 failed - getaddrinfo ENOTFOUND db";
    /// let found = derrno_text::recognise(line.as_bytes());
    /// assert!(found[0].answer(&found[1..], line).to_string().contains("name"));
    /// ```
    #[must_use]
    pub fn answer<'a>(&self, others: impl IntoIterator<Item = &'a Finding>, line: &str) -> Answer {
        let mut answer = self.with_cause(others.into_iter().collect(), line);
        let verdict = self.meaning.verdict();
        // A guess promises nothing.
        if self.confidence == Confidence::Possible && verdict.effect() == Effect::NOT_APPLIED {
            answer.write = "";
        }
        // Of what is not found a delete alone is in doubt.
        let is_no_write = || {
            verdict.kind() == Kind::NOT_FOUND
                || has_any(&Unescaped::new(line.as_bytes()).bytes.to_ascii_lowercase(), NO_WRITE)
        };
        if verdict.effect() == Effect::MAYBE_APPLIED && !answer.write.is_empty() && is_no_write() {
            answer.write = "If a write was under way, it may have been applied.";
        }
        answer
    }

    /// Its answer with a cause: its own that the line decides, or what a program says beside it, or its own most likely one, or
    /// what failed below it.
    fn with_cause(&self, others: Vec<&Finding>, line: &str) -> Answer {
        let answer = self.meaning.answer(line);
        let Some(code) = self.code() else { return answer };
        if code.row().and_then(|row| cause_in(&row, line)).is_some_and(|cause| cause.conclusive) {
            return answer;
        }
        if let Some((here, notice)) = others.iter().find_map(|other| other.cause_of(code)) {
            return Answer { write: answer.write, ..Answer::because(code, here, notice.replaces_advice) };
        }
        // Whoever sees a certificate has a connection.
        if !answer.here.is_empty() || code.domain() == Domain::X509 {
            return answer;
        }
        let below = |other: &&Finding| {
            let of_connection = other.code().is_some_and(|code| BELOW.contains(&code.domain()));
            of_connection
                && self.is_beside(other)
                && other.confidence < Confidence::Possible
                && self.tie.layer != other.tie.layer
        };
        let mut causes = others.into_iter().filter(below).map(|other| {
            let cause = other.meaning.answer(line);
            let fixed = matches!(other.meaning.verdict().advice(), Advice::FIX_REQUEST | Advice::FIX_CONFIG)
                || other.meaning.verdict().kind() == Kind::UNAVAILABLE;
            match cause.here.as_str() {
                "" if fixed && !cause.then.is_empty() => {
                    // The summary omits "nothing was sent", which is true of this connection but not of the request.
                    format!("Here: {}. {}", cause.summary, cause.then)
                }
                _ => cause.here,
            }
        });
        Answer { here: causes.find(|here| !here.is_empty()).unwrap_or_default(), ..answer }
    }

    /// What a program's own sentence says of the cause of a code beside it. What became of a write only the code can say.
    fn cause_of(&self, code: Code) -> Option<(String, &'static Notice)> {
        let Meaning::Notice(text) = self.meaning else { return None };
        let (_, then) = text.message.split_once("; ")?;
        let may_be_written = matches!(code.verdict().effect(), Effect::MAYBE_APPLIED | Effect::APPLIED);
        let said = if text.denies_write && may_be_written { then } else { text.message };
        let is_cause = text.is_cause && self.confidence < Confidence::Possible;
        is_cause.then(|| (format!("Here: {said}."), text))
    }

    /// Whether the two findings cover different parts of the line.
    fn is_beside(&self, other: &Finding) -> bool {
        other.span.end <= self.span.start || self.span.end <= other.span.start
    }

    /// How sure the finding counts as, and how near its system is to the application.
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
        let is_class = code.is_some_and(|code| code.domain().has_names());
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
