//! Log messages that identify no code.

use std::fmt;

use derrno::{Effect, Kind, Severity, Verdict};
use derrno_codes::Mentions;

/// A log message that identifies no code: it is printed for many failures, for a setting, or for no failure at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Notice {
    /// The pattern of what is printed.
    pub text: &'static str,
    /// What happened; what to do.
    pub message: &'static str,
    /// Whether a write is in doubt, and the severity. Severity `info` means that it is not an error.
    pub verdict: Verdict,
    /// What the message already says about the write.
    pub(crate) mentions: Mentions,
    /// It explains a code in the same line, and ranks below that code.
    pub(crate) is_cause: bool,
    /// The first half of the message says that nothing happened, so it is omitted beside a write that may be applied.
    pub(crate) denies_write: bool,
    /// As a cause, it makes the advice of the code unnecessary, even advice to reconnect.
    pub(crate) replaces_advice: bool,
    /// It only points to a cause next to it, so it ranks last.
    pub(crate) wraps_cause: bool,
}

/// The verdicts that a notice can have.
pub(crate) enum NoticeKind {
    /// It looks like an error, but is not.
    Harmless,
    /// A setting or a state needs attention.
    Warning,
    /// The outcome of the current request is unknown.
    InDoubt,
}

impl Notice {
    pub(crate) const fn new(kind: NoticeKind, text: &'static str, message: &'static str) -> Notice {
        let unknown = Verdict::from_kind(Kind::UNKNOWN);
        let verdict = match kind {
            NoticeKind::Harmless => unknown.with_effect(Effect::NONE).with_severity(Severity::INFO),
            NoticeKind::Warning => unknown.with_effect(Effect::NONE).with_severity(Severity::WARNING),
            NoticeKind::InDoubt => unknown,
        };
        Notice {
            text,
            message,
            verdict,
            mentions: Mentions::Nothing,
            is_cause: false,
            denies_write: false,
            replaces_advice: false,
            wraps_cause: false,
        }
    }
}

/// The pattern in quotes, which serves as a title.
impl fmt::Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\"{}\"", self.text)
    }
}
