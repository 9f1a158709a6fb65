//! Explains a log event, with only the statements and causes that the event supports.

use derrno::{Advice, Code, Domain, Effect, Kind};
use derrno_codes::{Answer, Author, Cause, Client, Diagnosis, Operation, Unescaped};

use crate::context::{LineContext, Platform};
use crate::finding::{Confidence, Evidence, Finding, Meaning, Origin};

/// The domains of the layers below a connection. One of their codes can be the cause of another error.
const UNDERLYING: &[Domain] = &[Domain::ERRNO, Domain::GAI, Domain::X509, Domain::TLS_ALERT];

impl Meaning {
    /// Explains the code or notice by itself, which always includes its effect on a write.
    #[must_use]
    pub fn answer(self) -> Answer {
        match self {
            Meaning::Code(code) => Answer::for_code(code),
            Meaning::Notice(notice) => Answer::new(notice.message, notice.verdict, notice.mentions),
        }
    }
}

impl Finding {
    /// Explains the finding as far as its event supports; `others` are the other findings of that event.
    ///
    /// ```
    /// let line = "java.io.IOException: Packet len10350856 is out of range!";
    /// let found = derrno_text::recognise(line.as_bytes());
    /// let answer = found[0].answer(&found[1..], line);
    /// assert!(answer.cause.is_some() && !answer.write_in_doubt);
    /// ```
    #[must_use]
    pub fn answer<'a>(&self, others: impl IntoIterator<Item = &'a Finding>, event: &str) -> Answer {
        let context = LineContext::of(event.as_bytes(), self);
        let platform = Platform::of(&Unescaped::new(event.as_bytes()).bytes);
        let mut answer = self.meaning.answer().in_context(context.author, context.operation);
        let Some(code) = self.code() else { return answer };
        // A guess promises nothing.
        if self.confidence == Confidence::Possible && code.verdict().effect() == Effect::NOT_APPLIED {
            answer.write = "";
        }
        if let Some(advice) = platform.and_then(|platform| platform.advice(code)) {
            advice.clone_into(&mut answer.then);
            answer.caveat.clear();
        }
        answer.note = self.note(code, platform, event);
        // The common causes of errno codes are those of Linux.
        if platform.is_some() && code.domain().system() == Domain::ERRNO.system() {
            answer.candidates.clear();
        }
        let others: Vec<_> =
            others.into_iter().filter(|other| other.confidence < Confidence::Possible).collect();
        self.diagnose(answer, code, &others, event)
    }

    /// Adds the cause. In order of preference, it is one of the code's own that the event proves, a notice that explains the
    /// code, one that the event suggests, or an underlying error.
    fn diagnose(&self, mut answer: Answer, code: Code, others: &[&Finding], event: &str) -> Answer {
        let mut matches = matching_causes(code, event);
        // A pattern within the text that identified the code is broad. A conclusive match elsewhere says more.
        let in_span = matching_causes(code, event.get(self.span.clone()).unwrap_or_default());
        let is_broad = matches.first().is_some_and(|best| !best.conclusive && in_span.contains(best));
        let specific = matches.iter().position(|cause| cause.conclusive && !in_span.contains(cause));
        if let Some(specific) = specific.filter(|_| is_broad) {
            matches[..=specific].rotate_right(1);
        }
        // A cause is no more certain than its code.
        let is_guess = self.confidence == Confidence::Possible;
        if let Some(cause) = proven(code, &matches).filter(|_| !is_guess) {
            return answer.because(Diagnosis::new(cause, true), cause.harmless);
        }
        if let Some((cause, replaces_advice)) = others.iter().find_map(|other| other.as_cause_of(code)) {
            return answer.because(cause, replaces_advice);
        }
        // An error in a certificate shows that there was a connection.
        if matches.is_empty() && code.domain() != Domain::X509 {
            for below in others.iter().filter_map(|other| other.as_error_below(self)) {
                matches = matching_causes(below, event);
                let cause = match proven(below, &matches) {
                    Some(cause) => Some(Diagnosis::new(cause, true)),
                    None if matches.is_empty() => underlying_cause(below),
                    None => break,
                };
                if cause.is_some() {
                    (answer.cause, answer.candidates) = (cause, Vec::new());
                    return answer;
                }
            }
        }
        let mut candidates: Vec<_> = matches.iter().map(|cause| Diagnosis::new(cause, true)).collect();
        // Such a cause describes a particular kind of line, to which the code's common causes do not apply.
        if !matches.first().is_some_and(|cause| cause.requires_match) {
            answer.candidates.retain(|common| matches.iter().all(|cause| cause.summary != common.summary));
            candidates.append(&mut answer.candidates);
        }
        candidates.truncate(Answer::MAX_CANDIDATES);
        answer.candidates = candidates;
        answer
    }

    /// This finding as the cause of a code, if it is a notice that explains one, and whether it replaces all advice.
    fn as_cause_of(&self, code: Code) -> Option<(Diagnosis, bool)> {
        let Meaning::Notice(notice) = self.meaning else { return None };
        let (summary, fix) = notice.message.split_once("; ").filter(|_| notice.is_cause)?;
        // Only the code can say what became of a write.
        let may_be_written = matches!(code.verdict().effect(), Effect::MAYBE_APPLIED | Effect::APPLIED);
        let summary =
            if notice.denies_write && may_be_written { notice.to_string() } else { summary.to_owned() };
        let cause = Diagnosis { summary, check: "", fix: fix.to_owned(), source: "", matched: true };
        Some((cause, notice.replaces_advice))
    }

    /// The code of this finding, if it is an error of the connection on which `upper` failed.
    fn as_error_below(&self, upper: &Finding) -> Option<Code> {
        let is_below = self.is_beside(upper) && self.tie.layer != upper.tie.layer;
        self.code().filter(|code| is_below && UNDERLYING.contains(&code.domain()))
    }

    /// Returns a note if the event contains only an equivalent of the code, from another library or numbering.
    fn note(&self, code: Code, platform: Option<Platform>, event: &str) -> String {
        let Some(name) = code.name().filter(|name| !event.contains(name)) else { return String::new() };
        if code.domain() == Domain::ERRNO && self.evidence == Evidence::Number {
            let text = event.get(self.span.clone()).unwrap_or_default();
            let mut numbers = text.split(|c: char| !c.is_ascii_digit());
            if numbers.all(|number| number.parse() != Ok(code.native())) {
                let platform = platform.map_or("This platform", Platform::name);
                return format!("{platform} numbers errors differently; {code} is the Linux equivalent.");
            }
        }
        let is_mapped = self.client == Some(Client::LOG) && matches!(self.origin, Origin::Pattern(_));
        let is_foreign_text = |own: &str| self.client.is_some_and(|client| client.name() != own);
        match library(code) {
            Some((library, own)) if is_foreign_text(own) => {
                format!("{name} is the closest code in {library}; the line may come from another library.")
            }
            // These patterns also cover servers and embedding programs, which do not use the client's codes.
            None if is_mapped && [Domain::ZOOKEEPER, Domain::FLUSS].contains(&code.domain()) => {
                format!("The line does not contain {name}; it is the closest code for this message.")
            }
            _ => String::new(),
        }
    }
}

/// The client library that defines a code, and the [`Client`] under which its own texts are listed.
fn library(code: Code) -> Option<(&'static str, &'static str)> {
    Some(match code.domain() {
        Domain::NATS => ("nats.c", "natsStatus_GetText"),
        Domain::KAFKA if code.native() < -1 => ("librdkafka", "librdkafka"),
        Domain::MOSQUITTO => ("libmosquitto", "libmosquitto"),
        Domain::PAHO => ("Paho C", "Paho C"),
        Domain::HIREDIS => ("hiredis", "hiredis"),
        Domain::CURL => ("libcurl", "curl_easy_strerror"),
        _ => return None,
    })
}

fn matching_causes(code: Code, event: &str) -> Vec<&'static Cause> {
    code.row().map_or(Vec::new(), |row| Cause::matches(derrno_codes::causes(&row), event))
}

/// The best of the matching causes, if the match proves it.
fn proven(code: Code, matches: &[&'static Cause]) -> Option<&'static Cause> {
    let best = matches.first().filter(|cause| cause.conclusive)?;
    // Text that is part of the code's name does not distinguish between its causes.
    let row = code.row()?;
    let has_rivals = derrno_codes::causes(&row).iter().any(|other| other != *best && !other.requires_match);
    let is_generic = !Cause::matches(std::slice::from_ref(*best), row.name()).is_empty();
    (!(has_rivals && is_generic)).then_some(*best)
}

/// An underlying error as a cause, unless it is one that comes and goes, such as a reset connection.
fn underlying_cause(code: Code) -> Option<Diagnosis> {
    let verdict = code.verdict();
    let is_lasting = matches!(verdict.advice(), Advice::FIX_REQUEST | Advice::FIX_CONFIG)
        || verdict.kind() == Kind::UNAVAILABLE;
    // The summary omits "nothing was sent", which is true of this connection but not of the request.
    let Answer { summary, then, .. } = Answer::for_code(code).in_context(Author::Unknown, Operation::Connect);
    let fix = then.trim_end_matches('.').to_owned();
    (is_lasting && !fix.is_empty()).then_some(Diagnosis {
        summary,
        check: "",
        fix,
        source: "",
        matched: true,
    })
}
