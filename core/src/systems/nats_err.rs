//! Converts an `-ERR` line to a status.

use super::*;

/// Returns the status for a server's `-ERR` line, or for just the error text from that line. An
/// unrecognized text results in the unlisted number 0.
///
/// ```
/// use derrno::codes::nats_err;
/// assert!(nats_err::from_line("-ERR 'Stale Connection'\r\n").is(nats_err::STALE_CONNECTION));
/// assert!(nats_err::from_line("stale connection").is(nats_err::STALE_CONNECTION));
/// assert!(nats_err::from_line("no such text").verdict().is_unlisted());
/// ```
pub fn from_line(line: impl AsRef<[u8]>) -> Status {
    let line = line.as_ref();
    RULES.refine(
        Status::new(DOMAIN, 0),
        &text(line).unwrap_or(line.trim_ascii()),
    )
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
