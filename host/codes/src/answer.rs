//! What a person reads of a code: sentences, and no fields.

use std::fmt;

use derrno::{Advice, Code, Effect, Lost, Verdict};

/// What a person needs to know of a failure, in whole sentences: `derrno explain`, `derrno scan`, its reports and the
/// site print these.
///
/// ```
/// let lost = derrno_codes::Answer::of(derrno::Code::new(derrno::Domain::ZOOKEEPER, -4));
/// assert_eq!(lost.what, "The connection broke or no server answered.");
/// assert_eq!(lost.write, "Your write may have been applied.");
/// assert_eq!(
///     lost.then,
///     "Keep the handle, and read back before repeating a write. It connects again by itself, and your locks stay."
/// );
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// What happened.
    pub what: String,
    /// Whether your write may have been applied; "" where there is none to speak of, or `what` says it.
    pub write: &'static str,
    /// What to do, and what to keep; "" for nothing.
    pub then: String,
    /// What ends it here, where the line shows the cause or the most likely one; "" otherwise.
    pub here: String,
}

impl Answer {
    /// The answer for a code, listed or not.
    #[must_use]
    pub fn of(code: Code) -> Answer {
        let verdict = code.verdict();
        let Some(row) = code.row() else { return Answer::unlisted(code) };
        let mut answer = Answer::new(row.message(), verdict);
        let system = crate::domain(row.table().name()).map_or("", |domain| domain.system);
        if verdict.lost() == Lost::LINK && verdict.advice() == Advice::RECONNECT {
            answer.then += match system {
                "zookeeper" if answer.then.contains("connects again") => " Your locks stay.",
                "zookeeper" if answer.then.starts_with("Keep the handle") => {
                    " It connects again by itself, and your locks stay."
                }
                _ => "",
            };
        }
        answer
    }

    /// The answer for a number that no public list of its system has: what is known of its range, and where to look.
    fn unlisted(code: Code) -> Answer {
        let verdict = code.verdict();
        let ranges = crate::domain(code.domain().name()).map_or(&[][..], |domain| domain.decl.ranges);
        let known = ranges.iter().find(|(range, _)| range.contains(&code.native()));
        let then = if verdict.advice() == Advice::STOP { LOOK } else { advice(verdict.advice()) };
        known.map_or_else(
            || Answer::new(&format!("{NO_ROW}; {then}"), verdict),
            |(_, message)| Answer::new(message, verdict),
        )
    }

    /// The answer for a code that was found in a line: a cause that the line shows is told with it.
    ///
    /// ```
    /// let code = derrno::Code::new(derrno::Domain::ZOOKEEPER, -4);
    /// let answer = derrno_codes::Answer::in_line(code, "java.io.IOException: Packet len10350856 is out of range!");
    /// assert_eq!(answer.here, "Here (the answer is too large): raise -Djute.maxbuffer in the client, and on the servers.");
    /// ```
    #[must_use]
    pub fn in_line(code: Code, line: &str) -> Answer {
        match code.row().and_then(|row| crate::cause_in(&row, line)) {
            Some(cause) if cause.decides => Answer::because(code, cause.here()),
            Some(cause) => Answer { here: cause.here(), ..Answer::of(code) },
            None => Answer::of(code),
        }
    }

    /// The answer for a code whose cause is known, and told in a sentence that begins with `Here`; "" where it is told elsewhere.
    #[must_use]
    pub fn because(code: Code, here: String) -> Answer {
        let answer = Answer::of(code);
        let Some(row) = code.row() else { return Answer { here, ..answer } };
        let verdict = code.verdict();
        // What is lost has to be replaced, whatever the cause is.
        let is_harmless = here.contains(": harmless");
        if !is_harmless && matches!(verdict.advice(), Advice::RECONNECT | Advice::REDO) {
            return Answer { here, ..answer };
        }
        // The cause says what to do in place of the code. What became of a write only the code can say: somebody
        // else's words in the same line may have chosen the cause.
        let what = row.message().split("; ").next().unwrap_or_default();
        Answer { write: write(verdict, what, ""), then: String::new(), here, ..answer }
    }

    /// The answer for a message, `what happened; what to do`, and its verdict.
    #[must_use]
    pub fn new(message: &str, verdict: Verdict) -> Answer {
        let (what, then) = message.split_once("; ").unwrap_or((message, ""));
        Answer {
            what: sentence(what),
            write: write(verdict, what, then),
            then: sentence(then),
            here: String::new(),
        }
    }

    /// The sentences that say something, in their order.
    pub fn sentences(&self) -> impl Iterator<Item = &str> {
        [&self.what, self.write, &self.then, &self.here].into_iter().filter(|text| !text.is_empty())
    }
}

const NO_ROW: &str = "this code is not in the table of its domain";
/// Where nothing is known of its range, and no verdict says more.
const LOOK: &str = "a newer release or one maker has it: look at the words beside it, and in the documents of your release, \
                    before you send anything again";

/// All of it as one paragraph.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, text) in self.sentences().enumerate() {
            write!(f, "{}{text}", if i > 0 { " " } else { "" })?;
        }
        Ok(())
    }
}

/// `the node does not exist` as a sentence. A setting or a command keeps its spelling: somebody types it.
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

/// Commands with which sentences begin.
#[rustfmt::skip]
const COMMANDS: &[&str] = &[
    "apk", "apt", "cd", "certbot", "chmod", "chown", "composer", "curl", "df", "dmesg", "dnf", "docker", "gem", "git", "helm",
    "keytool", "kinit", "kubeadm", "ldd", "lxc", "lxd", "microk8s", "minikube", "mkdir", "mmcli", "nats", "npm", "nsc", "occ",
    "openssl", "pip", "psql", "setsebool", "ss", "ssh", "sudo", "west", "yarn", "yum",
];

/// Words by which a message says that nothing was written.
const SAYS_NOTHING: &[&str] =
    &["nothing", "not sent", "not run", "did not run", "undone", "rolled back", "never"];
/// Words by which a message says how to find out what was written.
const SAYS_LOOK: &[&str] = &["read", "check", "look", "see ", "describe", "find out", "take it as", "treat"];

/// Whether the write may have been applied, and what that means for a repeat where the message does not say it.
fn write(verdict: Verdict, what: &str, then: &str) -> &'static str {
    let says = |text: &str, words: &[&str]| words.iter().any(|word| text.contains(word));
    match verdict.effect() {
        Effect::NONE => "",
        Effect::APPLIED => "Your write was applied.",
        Effect::MAYBE_APPLIED if what.contains(" is lost,") => "",
        Effect::MAYBE_APPLIED if says(then, SAYS_LOOK) => "Your write may have been applied.",
        Effect::MAYBE_APPLIED => "Your write may have been applied: read it back before you send it again.",
        _ if verdict.advice() == Advice::REDO && verdict.lost() == Lost::TRANSACTION => {
            "Nothing was written. Do not send this statement alone again."
        }
        _ if says(what, SAYS_NOTHING) => "",
        _ => "Nothing was written.",
    }
}

/// What an advice asks for, in words.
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

    /// Somebody drops an order where a cause calls its failure harmless, and the order was never stored; somebody sends
    /// it twice where a cause says that nothing was sent.
    #[test]
    fn no_cause_takes_a_doubt_away() {
        let rows = crate::ALL.iter().filter_map(|domain| derrno::Domain::new(domain.number).table());
        let doubtful =
            rows.flat_map(|table| table.rows()).filter(|row| row.verdict().effect() == Effect::MAYBE_APPLIED);
        let mut causes = 0;
        for row in doubtful {
            let alone = Answer::of(row.code());
            for cause in crate::causes(&row) {
                for line in cause.shown_in() {
                    let answer = Answer::in_line(row.code(), &line);
                    causes += 1;
                    assert!(!answer.here.is_empty(), "{}: `{line}` does not show its cause", row.code());
                    let tells = answer.write.contains("may have been applied") || alone.write.is_empty();
                    assert!(tells, "{}, {line}: {answer}", row.code());
                }
            }
        }
        assert!(causes > 100, "only {causes} lines");
    }
}
