//! The explanation of a code in complete sentences.

use std::fmt;

use derrno::{Advice, Doubt, Effect, Facts, Kind, Lost, Status, Verdict};

use crate::builtin::{causes, details, domain};
use crate::cause::Cause;
use crate::context::{Author, Operation, Platform, is_between_servers};
use crate::evidence::Evidence;
use crate::model::{Details, Mentions};

/// The explanation of a failure, as printed by `derrno explain`, `derrno scan`, the report and the
/// site.
///
/// ```
/// use derrno::{Status, Domain};
/// use derrno_codes::{Answer, Author, Operation};
///
/// let lost = Answer::for_code(Status::new(Domain::ZOOKEEPER, -4));
/// assert!(lost.write_in_doubt);
/// assert!(!lost.in_context(Author::Client, Operation::Read).write_in_doubt);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// What happened.
    pub what: String,
    /// What happened, without a full stop or any claim about the write. Use it when this failure is
    /// the cause of another failure.
    pub summary: String,
    /// The outcome of the write. Empty if there is no write, or if `what` already states the
    /// outcome. If the write is in doubt for a known reason, this states the reason.
    pub write: String,
    /// Whether the failed operation is a write that may have been applied.
    pub write_in_doubt: bool,
    /// What to do, or `""`.
    pub then: String,
    /// An exception to the statement about the write, or `""`.
    pub caveat: String,
    /// A note on how the code relates to the log line when the line does not contain the code
    /// itself, or `""`.
    pub note: String,
    /// The cause, if the log line contains conclusive evidence of it.
    pub cause: Option<Diagnosis>,
    /// Up to [`MAX_CANDIDATES`](Answer::MAX_CANDIDATES) possible causes, best first. Empty if the
    /// cause is known.
    pub candidates: Vec<Diagnosis>,
    /// The platform that the log line comes from, if it is known.
    pub platform: Option<Platform>,
    verdict: Verdict,
    mentions: Mentions,
    /// Whether the effect is inferred and has not been verified.
    is_inferred: bool,
}

/// A cause as presented in an [`Answer`]: either an entry in `causes.toml`, or another error in the
/// same line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// What went wrong.
    pub summary: String,
    /// A command or an observation that confirms the cause, or `""`.
    pub check: &'static str,
    /// How to fix the problem.
    pub fix: String,
    /// The URL of a document that describes the cause, or `""` if the cause is another error in the
    /// same line.
    pub source: &'static str,
    /// Whether the log line contains evidence of this cause.
    pub matched: bool,
}

impl Diagnosis {
    /// Creates a diagnosis from a cause. Set `matched` if the log line matches one of the cause's
    /// patterns.
    #[must_use]
    pub fn new(cause: &Cause, matched: bool) -> Diagnosis {
        let Cause {
            summary,
            check,
            fix,
            source,
            ..
        } = *cause;
        Diagnosis {
            summary: summary.to_owned(),
            check,
            fix: fix.to_owned(),
            source,
            matched,
        }
    }
}

impl Answer {
    /// The maximum number of candidate causes in an answer.
    pub const MAX_CANDIDATES: usize = 3;

    /// Explains any code, whether or not it is listed. The failed operation is assumed to be a
    /// write, unless the code only occurs between servers.
    #[must_use]
    pub fn for_code(code: Status) -> Answer {
        Answer::on_platform(code, None)
    }

    /// Like [`Answer::for_code`], but omits the causes that cannot occur on `platform`.
    #[must_use]
    pub fn on_platform(code: Status, platform: Option<Platform>) -> Answer {
        let row = code.row();
        let details = row.map_or(&Details::NONE, |row| details(&row));
        let mut answer = match row {
            Some(row) => Answer::new(row.message(), code.verdict(), details.mentions),
            None => Answer::unlisted(code),
        };
        if !details.summary.is_empty() {
            answer.summary = sentence(details.summary).trim_end_matches('.').to_owned();
        }
        if !details.addendum.is_empty() {
            answer.then += &format!(" {}", details.addendum);
        }
        answer.caveat = sentence(details.caveat.trim_end_matches('.'));
        // The effects in a custom table are trusted.
        answer.is_inferred =
            details.evidence == Evidence::Inferred && code.domain() < derrno::Domain::FIRST_CUSTOM;
        answer.apply_facts(code);
        answer.write = answer.describe_write();
        if is_between_servers(code) {
            (answer.write, answer.write_in_doubt) = (String::new(), false);
        } else if answer.is_inferred && answer.has_reasons() && answer.caveat.is_empty() {
            INFERRED_REASONS.clone_into(&mut answer.caveat);
        }
        answer.platform = platform;
        let common = row
            .iter()
            .flat_map(causes)
            .filter(|cause| !cause.requires_match && cause.is_possible_on(platform));
        answer.candidates = common
            .take(Answer::MAX_CANDIDATES)
            .map(|cause| Diagnosis::new(cause, false))
            .collect();
        answer
    }

    /// Corrects the row's wording, which describes the code without facts, for the facts of a call.
    fn apply_facts(&mut self, code: Status) {
        let (before, after) = (code.without_facts().verdict(), code.verdict());
        let wrote_nothing = [Facts::NOT_SENT, Facts::READ]
            .iter()
            .any(|fact| code.facts().contains(*fact));
        if wrote_nothing && after.effect() == Effect::NotApplied {
            // This does not depend on the evidence for the row, or on its exceptions.
            self.is_inferred = false;
            self.caveat.clear();
        }
        match (before.effect(), after.effect()) {
            (Effect::MaybeApplied, Effect::NotApplied) => {
                self.remove_doubt();
                self.remove_verification();
            }
            (Effect::NotApplied, Effect::MaybeApplied) => self.what = format!("{}.", self.summary),
            _ => return,
        }
        self.mentions = Mentions::Nothing;
    }

    /// Removes the clauses of the message that suggest that a write was applied.
    fn remove_doubt(&mut self) {
        self.what = format!("{}.", before_doubt(before_earlier_attempt(&self.summary)));
        let advice = before_earlier_attempt(&self.then);
        if advice.len() < self.then.len() {
            self.then = format!("{advice}.");
        }
    }

    /// Removes the advice to verify the write.
    fn remove_verification(&mut self) {
        if self.mentions == Mentions::Verification {
            self.then = match before_verification(&self.then) {
                "" => general_advice(self.verdict).to_owned(),
                rest => format!("{rest}."),
            };
        }
    }

    /// Returns whether the write is in doubt only for known reasons.
    fn has_reasons(&self) -> bool {
        ![Doubt::NONE, Doubt::UNKNOWN].contains(&self.verdict.doubt())
    }

    fn unlisted(code: Status) -> Answer {
        let verdict = code.verdict();
        let ranges = domain(code.domain().name()).map_or(&[][..], |domain| domain.ranges);
        if let Some(range) = ranges
            .iter()
            .find(|range| range.natives.contains(&code.native()))
        {
            return Answer::new(range.message, verdict, range.mentions);
        }
        let (then, mentions) = match verdict.advice() {
            Advice::STOP => (UNLISTED_ADVICE, Mentions::Verification),
            other => (advice(other), Mentions::Nothing),
        };
        Answer::new(&format!("{UNLISTED}; {then}"), verdict, mentions)
    }

    /// Explains a message of the form `what happened; what to do`.
    #[must_use]
    pub fn new(message: &str, verdict: Verdict, mentions: Mentions) -> Answer {
        let (what, then) = message.split_once("; ").unwrap_or((message, ""));
        let what = sentence(what);
        let mut answer = Answer {
            summary: what.trim_end_matches('.').to_owned(),
            what,
            write: String::new(),
            write_in_doubt: verdict.effect() == Effect::MaybeApplied,
            then: sentence(then),
            caveat: String::new(),
            note: String::new(),
            cause: None,
            candidates: Vec::new(),
            platform: None,
            verdict,
            mentions,
            is_inferred: false,
        };
        answer.write = answer.describe_write();
        answer
    }

    /// Adapts the answer to a log line. Statements about a write are removed unless the line shows
    /// a client's write. If a server logged the line, advice for a client is replaced with advice
    /// for the operator.
    #[must_use]
    pub fn in_context(mut self, author: Author, operation: Operation) -> Answer {
        if operation == Operation::Write && author != Author::Server {
            return self;
        }
        let verdict = self.verdict;
        let is_for_client = !matches!(
            verdict.advice(),
            Advice::FIX_REQUEST | Advice::FIX_CONFIG | Advice::STOP
        ) && verdict.effect() != Effect::None;
        if verdict.effect() == Effect::MaybeApplied {
            self.remove_doubt();
        }
        if author == Author::Server && is_for_client {
            operator_advice(verdict.kind()).clone_into(&mut self.then);
        } else {
            self.remove_verification();
        }
        // The answer will not mention an in-doubt write, so it must warn against a retry that could
        // duplicate a write.
        let may_be_write = author != Author::Server && operation == Operation::Unknown;
        let invites_retry = !matches!(verdict.advice(), Advice::FIX_REQUEST | Advice::CONTINUE);
        let needs_care = self.write_in_doubt && may_be_write && invites_retry;
        self.caveat = if needs_care {
            IDEMPOTENT_ONLY.to_owned()
        } else {
            String::new()
        };
        (self.write, self.write_in_doubt) = (String::new(), false);
        self
    }

    /// Removes any claim that nothing was written, for a code that is only a guess.
    #[must_use]
    pub fn for_guess(mut self) -> Answer {
        if self.verdict.effect() == Effect::NotApplied {
            self.write.clear();
        } else if self.has_reasons() && !self.write.is_empty() {
            self.verdict = self.verdict.with_doubt(Doubt::UNKNOWN);
            self.write = self.describe_write();
            if self.caveat == INFERRED_REASONS {
                self.caveat.clear();
            }
        }
        self
    }

    /// Sets the confirmed cause, whose fix replaces the code's advice. Advice to reconnect or to
    /// rerun the transaction applies regardless of the cause, so it is kept unless `is_harmless` is
    /// set.
    #[must_use]
    pub fn because(mut self, cause: Diagnosis, is_harmless: bool) -> Answer {
        if is_harmless || !matches!(self.verdict.advice(), Advice::RECONNECT | Advice::REDO) {
            self.then.clear();
            // The effect still comes from the code, because unrelated text may have selected the
            // cause.
            if self.mentions == Mentions::Verification && !self.write.is_empty() {
                self.mentions = Mentions::Nothing;
                self.write = self.describe_write();
            }
        }
        Answer {
            cause: Some(cause),
            candidates: Vec::new(),
            ..self
        }
    }

    /// Returns the non-empty sentences in display order, without the causes.
    pub fn sentences(&self) -> impl Iterator<Item = &str> {
        [
            &self.what,
            &self.write,
            &self.then,
            &self.caveat,
            &self.note,
        ]
        .into_iter()
        .map(String::as_str)
        .filter(|text| !text.is_empty())
    }

    /// Returns a sentence about the outcome of the write, without repeating the message.
    fn describe_write(&self) -> String {
        let verdict = self.verdict;
        if self.has_reasons() && verdict.advice() != Advice::CONTINUE {
            let needs_warning = self.mentions != Mentions::Verification
                && verdict.may_retry(derrno::Operation::IDEMPOTENT.new_session());
            let warning = if needs_warning {
                VERIFY_IF_POSSIBLE
            } else {
                ""
            };
            return format!("{}{warning}", verdict.doubt());
        }
        let sentence = match (verdict.effect(), self.mentions) {
            (Effect::NotApplied, _) if self.is_inferred => INFERRED,
            (Effect::MaybeApplied, _) if verdict.advice() == Advice::CONTINUE => {
                "If you stop now, your write may have been applied."
            }
            (Effect::None, _) | (Effect::MaybeApplied, Mentions::Effect) => "",
            (Effect::Applied, _) => "Your write was applied.",
            (Effect::MaybeApplied, Mentions::Verification) => "Your write may have been applied.",
            (Effect::MaybeApplied, _) => {
                "Your write may have been applied: verify it before retrying."
            }
            _ if verdict.advice() == Advice::REDO && verdict.lost() == Lost::TRANSACTION => {
                "Nothing was written. Do not retry this statement by itself."
            }
            (_, Mentions::Effect) => "",
            _ => "Nothing was written.",
        };
        sentence.to_owned()
    }
}

const INFERRED: &str = "The write was probably not applied (inferred, not verified).";
const INFERRED_REASONS: &str = "The effect on the write is inferred, not verified.";
const VERIFY_IF_POSSIBLE: &str = " If that is possible, verify the write before retrying.";
const IDEMPOTENT_ONLY: &str = "Retry the operation only if it is idempotent.";
const UNLISTED: &str = "this code is not in the table of its domain";
const UNLISTED_ADVICE: &str = "look it up in the documentation of your release or vendor, and verify any write before retrying";

/// Formats all sentences as one paragraph.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, text) in self.sentences().enumerate() {
            write!(f, "{}{text}", if i > 0 { " " } else { "" })?;
        }
        Ok(())
    }
}

/// Truncates `text` before a clause that attributes the error to an earlier write attempt.
fn before_earlier_attempt(text: &str) -> &str {
    let mention = ["earlier attempt", "a retried "]
        .iter()
        .find_map(|words| text.find(words));
    &text[..mention
        .and_then(|at| text[..at].rfind(", "))
        .unwrap_or(text.len())]
}

/// Removes a final clause that speculates about the write, such as `, and it may have been stored`.
fn before_doubt(summary: &str) -> &str {
    const CONJUNCTIONS: &[&str] = &[
        ", and ",
        ", but ",
        ", so ",
        ", which ",
        ", though ",
        " and ",
    ];
    const GUESSES: &[&str] = &[
        ", possibly after ",
        ", perhaps after ",
        ", perhaps because an earlier ",
        ", possibly while ",
    ];
    let hedged = || {
        CONJUNCTIONS
            .iter()
            .find_map(|word| summary[..summary.find(" may ")? + 1].rfind(word))
    };
    let end = GUESSES
        .iter()
        .find_map(|words| summary.find(words))
        .or_else(hedged);
    &summary[..end.unwrap_or(summary.len())]
}

/// Truncates `advice` before the clause about verifying the write. Returns `""` if that clause
/// comes first or is not found.
fn before_verification(advice: &str) -> &str {
    const OPENINGS: &[&str] = &[
        "verify",
        "read back",
        "read it back",
        "check whether",
        "check what",
    ];
    let lower = advice.to_ascii_lowercase();
    let start = OPENINGS
        .iter()
        .filter_map(|opening| lower.find(opening))
        .min()
        .unwrap_or(0);
    advice[..start]
        .rfind([',', ';'])
        .map_or("", |end| &advice[..end])
}

/// Returns advice that depends only on the verdict and does not assume a write.
fn general_advice(verdict: Verdict) -> &'static str {
    match (verdict.advice(), verdict.lost()) {
        (Advice::RECONNECT, Lost::SESSION) => {
            "Open a new session, and recreate what the old one owned."
        }
        (Advice::RECONNECT, Lost::HANDLE) => "Create a new client.",
        (Advice::RECONNECT, _) => "Reconnect, unless the client does so itself.",
        (Advice::REFRESH, _) => "Refresh the metadata or find the current leader.",
        (Advice::BACKOFF | Advice::RETRY_NOW, _) => {
            "If this persists, check the server's log and the network."
        }
        (Advice::REDO, _) => "Read the current state again.",
        _ => "Check the rest of the message and the preceding log lines for the reason.",
    }
}

/// Returns advice for a server operator about an error from which clients and peers normally
/// recover.
fn operator_advice(kind: Kind) -> &'static str {
    match kind {
        Kind::SESSION_EXPIRED => {
            "If this recurs, check that client for pauses, crashes and network problems."
        }
        Kind::CONNECTION_LOST | Kind::CLOSED | Kind::UNAVAILABLE => {
            "If this persists, check that the other end is running and reachable, and read its log."
        }
        Kind::NOT_LEADER
        | Kind::NO_LEADER
        | Kind::LEADERSHIP_LOST
        | Kind::NO_QUORUM
        | Kind::STALE_METADATA => {
            "This is expected while servers restart or leadership moves. If it persists, check that all servers are \
             running and can reach each other."
        }
        Kind::TIMEOUT => {
            "If this recurs, check the load, disk latency and network of the servers involved."
        }
        Kind::THROTTLED | Kind::EXHAUSTED | Kind::QUOTA_EXCEEDED => {
            "If this recurs, find what consumes the resource, or raise the limit."
        }
        Kind::BUSY | Kind::CONFLICT | Kind::ABORTED => {
            "If this is frequent, find the clients that compete for the same data."
        }
        _ => "If this recurs, check the preceding lines of this server's log.",
    }
}

/// Capitalizes `text` and adds a full stop. A leading setting or command name is not capitalized.
fn sentence(text: &str) -> String {
    let word = text.split(' ').next().unwrap_or_default();
    let is_identifier = word.contains(['_', '.', '/', '('])
        || word.contains(char::is_uppercase)
        || word.ends_with("ctl")
        || COMMANDS.contains(&word);
    let mut letters = text.chars();
    match letters.next() {
        Some(_) if is_identifier => format!("{text}."),
        Some(first) => format!("{}{}.", first.to_ascii_uppercase(), letters.as_str()),
        None => String::new(),
    }
}

/// Commands that may start a sentence.
#[rustfmt::skip]
const COMMANDS: &[&str] = &[
    "apk", "apt", "cd", "certbot", "chmod", "chown", "composer", "curl", "df", "dmesg", "dnf", "docker", "dqlite", "etcd", "gem", "git", "helm",
    "keytool", "kinit", "kubeadm", "ldd", "lxc", "lxd", "microk8s", "minikube", "mkdir", "mmcli", "nats", "npm", "nsc", "occ",
    "openssl", "pip", "psql", "setsebool", "ss", "ssh", "sudo", "west", "yarn", "yum",
];

/// Returns a short description of an [`Advice`] value.
#[must_use]
pub const fn advice(advice: Advice) -> &'static str {
    match advice {
        Advice::NONE => "nothing to do",
        Advice::RETRY_NOW => "retry immediately",
        Advice::BACKOFF => "retry after a delay",
        Advice::REFRESH => "wait, refresh the leader, routing or schema, then retry",
        Advice::RECONNECT => "replace only what was lost, then retry",
        Advice::REDO => "read again and rerun the whole transaction",
        Advice::FIX_REQUEST => "change the request or the state that it refers to",
        Advice::FIX_CONFIG => "an operator must change settings, credentials or capacity",
        Advice::STOP => "report the error and do not retry",
        Advice::CONTINUE => {
            "call the same function with the same arguments to continue the operation"
        }
        _ => "unknown to this version",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rows(effect: Effect) -> impl Iterator<Item = derrno::Row> {
        let tables = derrno::Domain::ALL
            .iter()
            .filter_map(|domain| domain.table());
        tables
            .flat_map(|table| table.rows())
            .filter(move |row| row.verdict().effect() == effect)
    }

    fn with_cause(answer: Answer) -> Answer {
        let cause = Diagnosis {
            summary: "a".into(),
            check: "",
            fix: "b".into(),
            source: "",
            matched: true,
        };
        answer.because(cause, true)
    }

    #[test]
    fn settings_and_commands_are_not_capitalized() {
        for (text, expected) in [
            ("wait", "Wait."),
            ("max_payload is 1 MB", "max_payload is 1 MB."),
            ("chown it", "chown it."),
        ] {
            assert_eq!(sentence(text), expected);
        }
    }

    /// Omitting the warning could lead to a lost or duplicate write.
    #[test]
    fn no_cause_hides_that_a_write_is_in_doubt() {
        for row in rows(Effect::MaybeApplied).filter(|row| !is_between_servers(row.status())) {
            let bare = Answer::for_code(row.status());
            let answer = with_cause(bare.clone().in_context(Author::Client, Operation::Write));
            assert!(answer.write_in_doubt, "{}", row.status());
            assert_eq!(
                answer.write.is_empty(),
                bare.write.is_empty(),
                "{}: {answer}",
                row.status()
            );
        }
    }

    /// This also catches a row whose `mentions` or `summary` column is missing.
    #[test]
    fn no_row_warns_about_a_write_after_a_read() {
        let mut wrong = Vec::new();
        for row in rows(Effect::MaybeApplied) {
            let answer = Answer::for_code(row.status()).in_context(Author::Client, Operation::Read);
            let text = answer.to_string().to_lowercase();
            let warns = [
                "any write",
                "verify the write",
                "may have been applied",
                "may have been stored",
                "earlier attempt",
                "a retried",
            ];
            if answer.write_in_doubt || warns.iter().any(|words| text.contains(words)) {
                wrong.push(format!("{}: {answer}", row.status()));
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn only_a_reviewed_row_says_that_nothing_was_written() {
        for row in rows(Effect::NotApplied) {
            let is_inferred = details(&row).evidence == Evidence::Inferred;
            for answer in [
                Answer::for_code(row.status()),
                with_cause(Answer::for_code(row.status())),
            ] {
                assert_eq!(
                    answer.write == INFERRED,
                    is_inferred,
                    "{}: {answer}",
                    row.status()
                );
            }
        }
    }

    #[test]
    fn a_known_reason_is_always_stated() {
        for row in rows(Effect::MaybeApplied).filter(|row| !is_between_servers(row.status())) {
            let (answer, doubt) = (Answer::for_code(row.status()), row.verdict().doubt());
            if doubt != Doubt::UNKNOWN && row.verdict().advice() != Advice::CONTINUE {
                assert!(
                    answer.write.starts_with(&doubt.to_string()),
                    "{row:?}: {answer}"
                );
                let guess = answer.for_guess().to_string();
                assert!(!guess.contains("Nothing was written"), "{row:?}: {guess}");
            }
        }
    }

    #[test]
    fn the_answer_agrees_with_the_facts() {
        for row in rows(Effect::MaybeApplied).filter(|row| !is_between_servers(row.status())) {
            let answer = Answer::for_code(row.status().with(Facts::NOT_SENT));
            let text = answer.to_string();
            let warns = [
                "verify any write",
                "may have been applied",
                "may have been stored",
            ];
            assert!(!answer.write_in_doubt, "{row:?}");
            assert!(
                !warns.iter().any(|words| text.contains(words)),
                "{row:?}: {text}"
            );
            assert_eq!(answer.candidates, Answer::for_code(row.status()).candidates);
        }
        for row in rows(Effect::NotApplied).filter(|row| !is_between_servers(row.status())) {
            let answer = Answer::for_code(row.status().with(Facts::RESENT));
            assert!(
                answer.write_in_doubt && !answer.write.is_empty(),
                "{row:?}: {answer}"
            );
        }
    }

    #[test]
    fn the_statement_about_the_write_does_not_depend_on_the_wording() {
        for kind in [Kind::TIMEOUT, Kind::THROTTLED] {
            let write =
                |message| Answer::new(message, Verdict::from_kind(kind), Mentions::Nothing).write;
            assert_eq!(
                write("nothing was sent and it is lost, never rolled back; read and check"),
                write("a; b")
            );
        }
    }
}
