//! Common causes of a code, and how to recognize them in a log line.

use crate::platform::Platform;
use crate::unescape::Unescaped;

/// One reason why a code occurs, and how to fix the problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cause {
    /// A short description that distinguishes this cause from the others.
    pub summary: &'static str,
    /// A command or an observation that confirms the cause, or `""`.
    pub check: &'static str,
    /// How to fix the problem.
    pub fix: &'static str,
    /// The document or discussion that describes the cause.
    pub source: &'static str,
    /// Case-insensitive patterns that indicate the cause. `...` matches any text and `{}` matches
    /// one word.
    pub patterns: &'static [&'static str],
    /// Whether a match proves the cause. If not, a match only makes this the most likely cause.
    pub conclusive: bool,
    /// Whether the cause is ruled out if the line matches none of the patterns.
    pub requires_match: bool,
    /// Whether the error requires no action when it has this cause.
    pub harmless: bool,
    /// The only platform on which the cause can occur, or `None` for all platforms.
    pub platform: Option<Platform>,
}

/// The causes shared by several codes in a domain.
pub struct CauseGroup {
    /// The codes, as `(name, context)`. An empty name matches all other rows with that context.
    pub codes: &'static [(&'static str, u16)],
    /// What the error indicates if it persists for minutes, or `""`.
    pub if_persistent: &'static str,
    /// The causes, most frequent first.
    pub causes: &'static [Cause],
}

impl Cause {
    /// Returns `true` if the cause can occur on a platform, or if the platform is unknown.
    #[must_use]
    pub fn is_possible_on(&self, platform: Option<Platform>) -> bool {
        self.platform
            .zip(platform)
            .is_none_or(|(required, actual)| required.includes(actual))
    }

    /// Returns the cause with the longest pattern that matches a line. In a tie, the first cause is
    /// chosen.
    #[must_use]
    pub fn best_match<'a>(causes: &'a [Cause], line: &str) -> Option<&'a Cause> {
        Cause::matches(causes, line).first().copied()
    }

    /// Returns the causes that match a line, sorted by the length of the matching pattern, longest
    /// first.
    #[must_use]
    pub fn matches<'a>(causes: &'a [Cause], line: &str) -> Vec<&'a Cause> {
        let line = Unescaped::new(line.as_bytes());
        // A terminal can wrap a line anywhere.
        let line = String::from_utf8_lossy(&line.bytes)
            .to_ascii_lowercase()
            .replace('\n', " ");
        let score = |cause: &'a Cause| {
            Some((
                cause
                    .patterns
                    .iter()
                    .filter_map(|pattern| match_length(pattern, &line))
                    .max()?,
                cause,
            ))
        };
        let mut scored: Vec<_> = causes.iter().filter_map(score).collect();
        scored.sort_by_key(|(length, _)| std::cmp::Reverse(*length));
        scored.into_iter().map(|(_, cause)| cause).collect()
    }
}

/// Returns the length of a pattern, excluding `...`, if the pattern matches a lower-case line.
///
/// `unlink {}: no such` matches `unlink /a: no such file`, but not
/// `unlink a: open /b: no such file`.
fn match_length(pattern: &str, line: &str) -> Option<usize> {
    // Most patterns fail this test, which is much cheaper than the search below.
    if !line.contains(
        &pattern
            .split(['.', '{'])
            .next()?
            .trim()
            .to_ascii_lowercase(),
    ) {
        return None;
    }
    let (mut rest, mut length) = (line, 0);
    for part in pattern.split("...") {
        let part = part.trim().to_ascii_lowercase();
        let mut starts = rest.match_indices(part.split("{}").next().unwrap_or_default());
        rest = starts.find_map(|(at, _)| strip_pattern(&part, &rest[at..]))?;
        length += part.len();
    }
    (length > 0).then_some(length)
}

/// The maximum length of a word that `{}` matches, in bytes.
const MAX_WORD: usize = 256;

/// Matches `pattern` at the start of `text` and returns the remaining text. The pattern must not
/// contain `...`.
fn strip_pattern<'a>(pattern: &str, text: &'a str) -> Option<&'a str> {
    let Some((literal, others)) = pattern.split_once("{}") else {
        // `:5432` does not match `:54321`.
        let is_digit = |c: char| c.is_ascii_digit();
        let rest = text.strip_prefix(pattern);
        return rest.filter(|rest| !(pattern.ends_with(is_digit) && rest.starts_with(is_digit)));
    };
    let rest = text.strip_prefix(literal)?;
    let word = rest
        .bytes()
        .take(MAX_WORD)
        .take_while(|byte| !byte.is_ascii_whitespace())
        .count();
    (0..=word).find_map(|end| strip_pattern(others, rest.get(end..)?))
}
