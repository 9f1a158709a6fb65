//! Converts an `-ERR` line to a code.

use super::*;

/// Returns the native number for a server's `-ERR` line, or for just the error text from that line.
/// Returns 0 if the text is not recognized.
///
/// ```
/// use derrno::{Advice, nats_err};
/// let number = nats_err::number(b"-ERR 'Stale Connection'\r\n");
/// assert_eq!(nats_err::classify(number).advice(), Advice::RECONNECT);
/// assert_eq!(nats_err::number(b"stale connection"), number);
/// assert_eq!(nats_err::number(b"no such text"), 0);
/// ```
#[must_use]
pub fn number(line: &[u8]) -> i32 {
    let text = text(line).unwrap_or(line.trim_ascii());
    DOMAIN.by_pattern(None, text).map_or(0, Code::native)
}

/// Returns the text of an `-ERR` line without its quotes, or `None` for any other line. The text
/// ends at the last quote, because it may include a subject that contains a quote.
pub(crate) fn text(line: &[u8]) -> Option<&[u8]> {
    let (operation, rest) = line.trim_ascii().split_at_checked(4)?;
    if !operation.eq_ignore_ascii_case(b"-ERR") {
        return None;
    }
    let text = rest.trim_ascii();
    let Some(quoted) = text.strip_prefix(b"'") else {
        return Some(text);
    };
    let end = quoted
        .iter()
        .rposition(|b| *b == b'\'')
        .unwrap_or(quoted.len());
    quoted.get(..end)
}
