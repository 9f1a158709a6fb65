//! The explanation of a code in complete sentences.

use std::fmt;

use derrno::{Advice, Code, Effect, Lost, Verdict};

use crate::builtin::{cause_in, details, domain};
use crate::evidence::Evidence;
use crate::model::{Details, Mentions};

/// The explanation of a failure, as `derrno explain`, `derrno scan`, the report and the site print it.
///
/// ```
/// use derrno::{Code, Domain};
///
/// let lost = derrno_codes::Answer::of(Code::new(Domain::ZOOKEEPER, -4));
/// assert_eq!(lost.what, "The connection broke or no server answered.");
/// assert_eq!(lost.write, "Your write may have been applied.");
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// What happened.
    pub what: String,
    /// What happened, without a full stop or any claim about the write. Use it when this failure is the cause of another.
    pub summary: String,
    /// Whether the write may have been applied. Empty if there is no write, or if `what` already says so.
    pub write: &'static str,
    /// What to do, followed by the caveat of the row, or `""`.
    pub then: String,
    /// The cause that the log line indicates and its fix, or `""`.
    pub here: String,
}

impl Answer {
    /// Explains any code, listed or not.
    #[must_use]
    pub fn of(code: Code) -> Answer {
        let Some(row) = code.row() else { return Answer::unlisted(code).qualified(code) };
        let details = details(&row);
        let mut answer =
            Answer::new(row.message(), code.verdict(), details.mentions).with_summary(details.summary);
        if !details.addendum.is_empty() {
            answer.then += &format!(" {}", details.addendum);
        }
        answer.qualified(code)
    }

    /// Adds the caveat, and replaces the claim that nothing was written if it is only inferred. A custom table is taken at
    /// its word.
    fn qualified(mut self, code: Code) -> Answer {
        let details = code.row().map_or(&Details::NONE, |row| details(&row));
        self.then =
            format!("{} {}", self.then, sentence(details.caveat.trim_end_matches('.'))).trim().to_owned();
        let is_inferred = details.evidence == Evidence::Inferred;
        let is_builtin = code.domain() < derrno::Domain::FIRST_CUSTOM;
        if is_inferred && is_builtin && code.verdict().effect() == Effect::NOT_APPLIED {
            self.write = INFERRED;
        }
        self
    }

    fn unlisted(code: Code) -> Answer {
        let verdict = code.verdict();
        let ranges = domain(code.domain().name()).map_or(&[][..], |domain| domain.ranges);
        if let Some(range) = ranges.iter().find(|range| range.natives.contains(&code.native())) {
            return Answer::new(range.message, verdict, range.mentions);
        }
        let (then, mentions) = match verdict.advice() {
            Advice::STOP => (UNLISTED_ADVICE, Mentions::Verification),
            other => (advice(other), Mentions::Nothing),
        };
        Answer::new(&format!("{UNLISTED}; {then}"), verdict, mentions)
    }

    /// Explains a code that was found in a log line, with the cause that the line indicates.
    ///
    /// ```
    /// let code = derrno::Code::new(derrno::Domain::ZOOKEEPER, -4);
    /// let answer = derrno_codes::Answer::in_line(code, "java.io.IOException: Packet len10350856 is out of range!");
    /// assert!(answer.here.contains("jute.maxbuffer"));
    /// ```
    #[must_use]
    pub fn in_line(code: Code, line: &str) -> Answer {
        match code.row().and_then(|row| cause_in(&row, line)) {
            Some(cause) if cause.conclusive => Answer::because(code, cause.sentence(), cause.harmless),
            Some(cause) => Answer { here: cause.sentence(), ..Answer::of(code) },
            None => Answer::of(code),
        }
    }

    /// Explains a code whose cause is known. `here` describes the cause, and is empty if the caller shows it elsewhere.
    #[must_use]
    pub fn because(code: Code, here: String, is_harmless: bool) -> Answer {
        let answer = Answer { here, ..Answer::of(code) };
        let verdict = code.verdict();
        let Some(row) = code.row() else { return answer };
        // A lost connection or transaction must be replaced whatever the cause is.
        if !is_harmless && matches!(verdict.advice(), Advice::RECONNECT | Advice::REDO) {
            return answer;
        }
        // The cause's fix replaces the code's advice, including any hint on how to verify the write. The effect still
        // comes from the code, because unrelated text in the same line may have selected the cause.
        let mentions = match details(&row).mentions {
            Mentions::Verification => Mentions::Nothing,
            other => other,
        };
        Answer { write: write(verdict, mentions), then: String::new(), ..answer }.qualified(code)
    }

    /// Explains a message of the form `what happened; what to do`.
    #[must_use]
    pub fn new(message: &str, verdict: Verdict, mentions: Mentions) -> Answer {
        let (what, then) = message.split_once("; ").unwrap_or((message, ""));
        let answer = Answer {
            what: sentence(what),
            summary: String::new(),
            write: write(verdict, mentions),
            then: sentence(then),
            here: String::new(),
        };
        answer.with_summary(what)
    }

    /// Replaces the [`summary`](Answer::summary), unless `summary` is empty.
    #[must_use]
    pub fn with_summary(mut self, summary: &str) -> Answer {
        if !summary.is_empty() {
            self.summary = sentence(summary).trim_end_matches('.').to_owned();
        }
        self
    }

    /// The sentences that are not empty, in reading order.
    pub fn sentences(&self) -> impl Iterator<Item = &str> {
        [&self.what, self.write, &self.then, &self.here].into_iter().filter(|text| !text.is_empty())
    }
}

const INFERRED: &str = "The write was probably not applied (inferred, not verified).";
const UNLISTED: &str = "this code is not in the table of its domain";
const UNLISTED_ADVICE: &str = "a newer release or one maker has it: look at the words beside it, and in the documents of \
                               your release, before you send anything again";

/// All sentences as one paragraph.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, text) in self.sentences().enumerate() {
            write!(f, "{}{text}", if i > 0 { " " } else { "" })?;
        }
        Ok(())
    }
}

/// Capitalizes a text and adds a full stop. A setting or a command keeps its spelling.
fn sentence(text: &str) -> String {
    let word = text.split(' ').next().unwrap_or_default();
    let is_typed = word.contains(['_', '.', '/', '('])
        || word.contains(char::is_uppercase)
        || word.ends_with("ctl")
        || COMMANDS.contains(&word);
    let mut letters = text.chars();
    match letters.next() {
        Some(_) if is_typed => format!("{text}."),
        Some(first) => format!("{}{}.", first.to_ascii_uppercase(), letters.as_str()),
        None => String::new(),
    }
}

/// Commands that may start a sentence.
#[rustfmt::skip]
const COMMANDS: &[&str] = &[
    "apk", "apt", "cd", "certbot", "chmod", "chown", "composer", "curl", "df", "dmesg", "dnf", "docker", "gem", "git", "helm",
    "keytool", "kinit", "kubeadm", "ldd", "lxc", "lxd", "microk8s", "minikube", "mkdir", "mmcli", "nats", "npm", "nsc", "occ",
    "openssl", "pip", "psql", "setsebool", "ss", "ssh", "sudo", "west", "yarn", "yum",
];

/// Says whether the write may have been applied, leaving out what the message already says.
fn write(verdict: Verdict, mentions: Mentions) -> &'static str {
    match (verdict.effect(), mentions) {
        _ if verdict.advice() == Advice::CONTINUE => "If you stop now, your write may have been applied.",
        (Effect::NONE, _) | (Effect::MAYBE_APPLIED, Mentions::Effect) => "",
        (Effect::APPLIED, _) => "Your write was applied.",
        (Effect::MAYBE_APPLIED, Mentions::Verification) => "Your write may have been applied.",
        (Effect::MAYBE_APPLIED, _) => {
            "Your write may have been applied: read it back before you send it again."
        }
        _ if verdict.advice() == Advice::REDO && verdict.lost() == Lost::TRANSACTION => {
            "Nothing was written. Do not send this statement alone again."
        }
        (_, Mentions::Effect) => "",
        _ => "Nothing was written.",
    }
}

/// Describes an advice in words.
#[must_use]
pub const fn advice(advice: Advice) -> &'static str {
    match advice {
        Advice::NONE => "nothing to do",
        Advice::RETRY_NOW => "send the same request again at once",
        Advice::BACKOFF => "send the same request later",
        Advice::REFRESH => "wait, find the leader, the routing or the schema again, then send again",
        Advice::RECONNECT => "replace what is lost, and no more; then send again",
        Advice::REDO => "read again and run the whole transaction again",
        Advice::FIX_REQUEST => "change the request or the state it names",
        Advice::FIX_CONFIG => "an operator must change settings, credentials or capacity",
        Advice::STOP => "show it to somebody, and do not send it again",
        Advice::CONTINUE => "call the same function with the same arguments to continue the operation",
        _ => "unknown to this version",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_typed_keeps_its_spelling() {
        for (text, said) in
            [("wait", "Wait."), ("max_payload is 1 MB", "max_payload is 1 MB."), ("chown it", "chown it.")]
        {
            assert_eq!(sentence(text), said);
        }
    }

    /// A cause that hid the doubt would lead to a lost or a duplicate write.
    #[test]
    fn no_cause_hides_that_a_write_is_in_doubt() {
        let tables = derrno::Domain::ALL.iter().filter_map(|domain| domain.table());
        let in_doubt = tables
            .flat_map(|table| table.rows())
            .filter(|row| row.verdict().effect() == Effect::MAYBE_APPLIED);
        let mut lines = 0;
        for row in in_doubt {
            let alone = Answer::of(row.code());
            for pattern in crate::builtin::causes(&row).iter().flat_map(|cause| cause.patterns) {
                let answer = Answer::in_line(row.code(), &pattern.replace("...", " x "));
                lines += 1;
                assert!(!answer.here.is_empty(), "{}: `{pattern}` matches no cause", row.code());
                assert_eq!(
                    answer.write.is_empty(),
                    alone.write.is_empty(),
                    "{}, {pattern}: {answer}",
                    row.code()
                );
            }
        }
        assert!(lines > 100, "only {lines} lines");
    }

    #[test]
    fn only_a_reviewed_row_says_that_nothing_was_written() {
        let rows =
            derrno::Domain::ALL.iter().filter_map(|domain| domain.table()).flat_map(|table| table.rows());
        for row in rows.filter(|row| row.verdict().effect() == Effect::NOT_APPLIED) {
            let is_inferred = details(&row).evidence == Evidence::Inferred;
            for answer in [Answer::of(row.code()), Answer::because(row.code(), String::new(), false)] {
                assert_eq!(answer.write == INFERRED, is_inferred, "{}: {answer}", row.code());
            }
        }
    }

    #[test]
    fn the_statement_about_the_write_does_not_depend_on_the_wording() {
        for kind in [derrno::Kind::TIMEOUT, derrno::Kind::THROTTLED] {
            let write = |message| Answer::new(message, Verdict::of(kind), Mentions::Nothing).write;
            assert_eq!(
                write("nothing was sent and it is lost, never rolled back; read and check"),
                write("a; b")
            );
        }
    }
}
