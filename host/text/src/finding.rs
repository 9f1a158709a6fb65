//! What was found: a code, where, by what evidence, how sure.

use std::fmt;
use std::ops::Range;

use derrno::{Advice, Code, Domain, Effect, Kind, Severity, Verdict};
use derrno_codes::{Answer, Mentions, Unescaped, cause_in};

use crate::codes::Client;
use crate::line::has_any;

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

/// A text that identifies no code: it is printed for many failures, for a setting, or for none.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct UninformativeText {
    /// What is printed.
    pub text: &'static str,
    /// One sentence: what it means; what to do.
    pub message: &'static str,
    /// Whether a write is in doubt, and how bad it is: of severity info it is no error at all.
    pub verdict: Verdict,
    /// What else is printed for the same.
    pub(crate) others: &'static [&'static str],
}

impl UninformativeText {
    pub(crate) const fn or(self, others: &'static [&'static str]) -> UninformativeText {
        UninformativeText { others, ..self }
    }
}

/// In a few words, as a title.
impl fmt::Display for UninformativeText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.verdict.severity() {
            Severity::INFO => write!(f, "`{}` is harmless", self.text),
            _ => write!(f, "`{}` identifies no code", self.text),
        }
    }
}

/// What a finding means.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Meaning {
    /// This code.
    Code(Code),
    /// No code.
    Uninformative(&'static UninformativeText),
}

impl Meaning {
    /// What to do, whether a write is in doubt, how bad it is.
    #[must_use]
    pub fn verdict(self) -> Verdict {
        match self {
            Meaning::Code(code) => code.verdict(),
            Meaning::Uninformative(text) => text.verdict,
        }
    }

    /// What it says to a person, in sentences. The line in which it was found may show the cause; "" for none.
    #[must_use]
    pub fn answer(self, line: &str) -> Answer {
        match self {
            Meaning::Code(code) => Answer::in_line(code, line),
            Meaning::Uninformative(text) => Answer::new(text.message, text.verdict, mentions(text)),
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
}

/// The domains of what a connection needs.
const BELOW: &[Domain] = &[Domain::ERRNO, Domain::GAI, Domain::X509, Domain::TLS_ALERT];

/// What the message of a notice says about the write.
fn mentions(text: &UninformativeText) -> Mentions {
    let (what, then) = text.message.split_once("; ").unwrap_or((text.message, ""));
    let verifies = ["read", "check", "look", "see ", "describe", "find out", "take it as", "treat"];
    let denies = ["nothing", "not sent", "not run", "did not run", "undone", "rolled back", "never"];
    match text.verdict.effect() {
        Effect::MAYBE_APPLIED if what.contains(" is lost,") => Mentions::Effect,
        Effect::MAYBE_APPLIED if verifies.iter().any(|word| then.contains(word)) => Mentions::Verification,
        Effect::NOT_APPLIED if denies.iter().any(|word| what.contains(word)) => Mentions::Effect,
        _ => Mentions::Nothing,
    }
}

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
            Meaning::Uninformative(_) => None,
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
        if let Some(said) = others.iter().find_map(|other| other.cause_of(code)) {
            return Answer {
                write: answer.write,
                ..Answer::because(code, said.clone(), said.contains(": harmless"))
            };
        }
        // Whoever sees a certificate has a connection.
        if !answer.here.is_empty() || code.domain() == Domain::X509 {
            return answer;
        }
        let below = |other: &&Finding| {
            let of_connection = other.code().is_some_and(|code| BELOW.contains(&code.domain()));
            let is_beside = other.span.end <= self.span.start || self.span.end <= other.span.start;
            of_connection
                && is_beside
                && other.confidence < Confidence::Possible
                && self.tie.layer != other.tie.layer
        };
        let mut causes = others.into_iter().filter(below).map(|other| {
            let cause = other.meaning.answer(line);
            let fixed = matches!(other.meaning.verdict().advice(), Advice::FIX_REQUEST | Advice::FIX_CONFIG)
                || other.meaning.verdict().kind() == Kind::UNAVAILABLE;
            match cause.here.as_str() {
                "" if fixed && !cause.then.is_empty() => {
                    // That nothing was sent is true of this connection, and not of the request.
                    let claim = [", so nothing", ", and nothing", " and nothing"]
                        .iter()
                        .find_map(|claim| cause.what.find(claim));
                    let what = cause.what[..claim.unwrap_or(cause.what.len())].trim_end_matches('.');
                    format!("Here: {what}. {}", cause.then)
                }
                _ => cause.here,
            }
        });
        Answer { here: causes.find(|here| !here.is_empty()).unwrap_or_default(), ..answer }
    }

    /// What a program's own sentence says of the cause of a code beside it. What became of a write only the code can say.
    fn cause_of(&self, code: Code) -> Option<String> {
        let Meaning::Uninformative(text) = self.meaning else { return None };
        let (what, then) = text.message.split_once("; ")?;
        let claims = ["nothing", "not "].iter().any(|claim| what.contains(claim));
        let may_be_written = matches!(code.verdict().effect(), Effect::MAYBE_APPLIED | Effect::APPLIED);
        let said = if claims && may_be_written { then } else { text.message };
        let is_cause = self.tie.layer == Layer::Around && self.confidence < Confidence::Possible;
        is_cause.then(|| format!("Here: {said}."))
    }

    /// The first of what ranks a finding: how sure it is, and how near to the program.
    pub(crate) fn standing(&self) -> (Confidence, i8) {
        // `Fatal error during startup`: what says that the cause stands beside it comes after the cause.
        if let Meaning::Uninformative(text) = self.meaning
            && text.message.contains(" says why")
            && !text.message.contains("log says why")
        {
            return (Confidence::Possible, 3);
        }
        // What carries another system's error is never the first answer where that error is sure. Words of the
        // operating system that anybody prints are the first guess all the same.
        let (below, surest) = match self.tie.layer {
            Layer::Peer => (-1, Confidence::Sure),
            Layer::System => (0, Confidence::Sure),
            Layer::Protocol => (1, Confidence::Likely),
            Layer::Transport => (2, Confidence::Likely),
            Layer::Kernel if self.confidence == Confidence::Possible => (-1, Confidence::Sure),
            Layer::Kernel => (2, Confidence::Sure),
            Layer::Around => (3, Confidence::Sure),
        };
        (self.confidence.max(surest), below)
    }

    /// What ranks a finding, smaller before greater.
    pub(crate) fn rank(&self) -> impl Ord + use<> {
        let code = self.code();
        let is_class = code.is_some_and(|code| code.domain().has_names());
        let is_variant = code.is_some_and(|code| code.context() != 0);
        (
            self.standing(),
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
