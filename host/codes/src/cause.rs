//! Common causes of a code, and how to recognize them in a log line.

use crate::unescape::Unescaped;

/// One reason why a code occurs, and how to fix it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cause {
    /// What distinguishes this cause from the others.
    pub summary: &'static str,
    /// What to call the cause after a line that matched it, or `""` if the line says it all.
    pub label: &'static str,
    /// A command or an observation that confirms the cause, or `""`.
    pub check: &'static str,
    /// How to fix it.
    pub fix: &'static str,
    /// The document or discussion that describes it.
    pub source: &'static str,
    /// Texts that indicate the cause, matched without case. `...` stands for any text and `{}` for one word.
    pub patterns: &'static [&'static str],
    /// Whether a match proves the cause. Otherwise a match only makes it the most likely one.
    pub conclusive: bool,
    /// Whether a line that matches none of the patterns rules the cause out.
    pub requires_match: bool,
    /// Whether the check only looks for the patterns, so that it adds nothing after a match.
    pub omit_check: bool,
    /// Whether the error needs no action when this is its cause.
    pub harmless: bool,
}

/// The causes that several codes of one domain share.
pub struct CauseGroup {
    /// The codes, as `(name, context)`. An empty name stands for all other rows of that context.
    pub codes: &'static [(&'static str, u16)],
    /// What it means if the code persists for minutes, or `""`.
    pub if_persistent: &'static str,
    /// The causes, most frequent first.
    pub causes: &'static [Cause],
}

impl Cause {
    /// Returns the cause with the longest pattern that matches a line; of several, the first.
    #[must_use]
    pub fn best_match<'a>(causes: &'a [Cause], line: &str) -> Option<&'a Cause> {
        let line = Unescaped::new(line.as_bytes());
        // A terminal can wrap a line anywhere.
        let line = String::from_utf8_lossy(&line.bytes).to_ascii_lowercase().replace('\n', " ");
        let scored = causes.iter().filter_map(|cause| {
            Some((cause.patterns.iter().filter_map(|pattern| match_length(pattern, &line)).max()?, cause))
        });
        scored.rev().max_by_key(|(length, _)| *length).map(|(_, cause)| cause)
    }

    /// The sentence that names this cause after a line that matched it.
    #[must_use]
    pub fn sentence(&self) -> String {
        let mut text = String::from(if self.conclusive { "Here" } else { "Most likely" });
        if !self.label.is_empty() {
            text += &format!(" ({})", self.label);
        }
        text += &format!(": {}.", self.fix);
        if !self.conclusive && !self.omit_check && !self.check.is_empty() {
            text += &format!(" To be sure: {}", self.check);
        }
        text
    }
}

/// The length of a pattern without its `...`, if it matches a lower-case line.
///
/// `unlink {}: no such` matches `unlink /a: no such file`, but not `unlink a: open /b: no such file`.
fn match_length(pattern: &str, line: &str) -> Option<usize> {
    let (mut rest, mut length) = (line, 0);
    for part in pattern.split("...") {
        let part = part.trim().to_ascii_lowercase();
        let mut starts = rest.match_indices(part.split("{}").next().unwrap_or_default());
        rest = starts.find_map(|(at, _)| strip_pattern(&part, &rest[at..]))?;
        length += part.len();
    }
    (length > 0).then_some(length)
}

/// The longest word that `{}` matches, in bytes.
const MAX_WORD: usize = 256;

/// The rest of a text that starts with a pattern without `...`.
fn strip_pattern<'a>(pattern: &str, text: &'a str) -> Option<&'a str> {
    let Some((literal, others)) = pattern.split_once("{}") else {
        // `:5432` does not match `:54321`.
        let is_digit = |c: char| c.is_ascii_digit();
        let rest = text.strip_prefix(pattern);
        return rest.filter(|rest| !(pattern.ends_with(is_digit) && rest.starts_with(is_digit)));
    };
    let rest = text.strip_prefix(literal)?;
    let word = rest.bytes().take(MAX_WORD).take_while(|byte| !byte.is_ascii_whitespace()).count();
    (0..=word).find_map(|end| strip_pattern(others, rest.get(end..)?))
}
