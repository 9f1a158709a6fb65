//! Removes the color codes and escape sequences that a terminal, a log format or a web page added
//! to a message.

use std::borrow::Cow;
use std::cell::LazyCell;
use std::ops::Range;

/// Text from which color codes and JSON, Python, rsyslog and HTML escapes have been removed.
///
/// ```
/// let logged = br#"{"log":"\u001b[31mfailed\u001b[0m\nrole \"app\" does not exist"}"#;
/// let text = derrno_codes::Unescaped::new(logged);
/// assert_eq!(&*text.bytes, b"{\"log\":\"failed\nrole \"app\" does not exist\"}");
/// assert_eq!(&logged[text.place(15..25)], br#"role \"app\""#);
/// ```
pub struct Unescaped<'a> {
    /// The text, borrowed if nothing was escaped.
    pub bytes: Cow<'a, [u8]>,
    /// For each escape: the span of its replacement in `bytes`, and the escape's end offset in the
    /// input.
    escapes: Vec<(Range<usize>, usize)>,
}

/// Escapes without a backslash, and the characters that they represent.
const WRITTEN: &[(&str, u8)] = &[
    ("&quot;", b'"'),
    ("&#34;", b'"'),
    ("&#39;", b'\''),
    ("&#039;", b'\''),
    ("&#x27;", b'\''),
    ("&lt;", b'<'),
    ("&gt;", b'>'),
    ("&amp;", b'&'),
    ("#012", b'\n'), // rsyslog
    ("#011", b'\t'),
    ("\u{201c}", b'"'),
    ("\u{201d}", b'"'),
    ("\u{2018}", b'\''),
    ("\u{2019}", b'\''),
    ("\u{a0}", b' '),
];

/// The forms in which the ESC byte of a color sequence appears in logs. It is often missing
/// altogether.
const ESC: &[&str] = &[
    "\x1b", "u001b", "u001B", "x1b", "033", "e", "#033", "^[", "\u{241b}", "\u{fffd}", "",
];

/// A prefilter that rejects most text without escapes. It is much faster than calling [`escape`] at
/// each byte.
fn may_have_escape(text: &[u8]) -> bool {
    memchr::memchr3(b'\\', b'&', b'#', text).is_some()
        || !text.is_ascii()
        || memchr::memchr_iter(b'[', text).any(|at| color(&text[at..]).is_some())
}

impl<'a> Unescaped<'a> {
    /// Unescapes arbitrary bytes. A Windows path keeps its backslashes, so `C:\new` contains no
    /// newline.
    #[must_use]
    pub fn new(given: &'a [u8]) -> Unescaped<'a> {
        let (mut bytes, mut escapes, mut copied) = (Vec::new(), Vec::new(), 0);
        if !may_have_escape(given) {
            return Unescaped {
                bytes: given.into(),
                escapes,
            };
        }
        let is_candidate = |byte: &u8| {
            matches!(
                byte,
                b'\\' | b'&' | b'#' | b'[' | b'^' | 0x1b | 0xc2 | 0xe2 | 0xef
            )
        };
        let first_quote =
            LazyCell::new(|| given.iter().position(|byte| matches!(byte, b'"' | b'\'')));
        let mut at = 0;
        while let Some(passed) = given[at..].iter().position(is_candidate) {
            at += passed;
            let Some((len, byte)) = escape(&given[..at], &given[at..], || {
                first_quote.is_some_and(|quote| quote < at)
            }) else {
                at += 1;
                continue;
            };
            bytes.extend(&given[copied..at]);
            let start = bytes.len();
            bytes.extend(byte);
            at += len;
            copied = at;
            escapes.push((start..bytes.len(), at));
        }
        if escapes.is_empty() {
            return Unescaped {
                bytes: given.into(),
                escapes,
            };
        }
        bytes.extend(&given[copied..]);
        Unescaped {
            bytes: bytes.into(),
            escapes,
        }
    }

    /// Maps a span of [`bytes`](Self::bytes) to the corresponding span of the input.
    #[must_use]
    pub fn place(&self, span: Range<usize>) -> Range<usize> {
        let behind = |escapes: usize, at: usize| match escapes
            .checked_sub(1)
            .map(|last| &self.escapes[last])
        {
            Some((here, end)) => end + at - here.end,
            None => at,
        };
        let start = behind(
            self.escapes
                .partition_point(|(here, _)| here.end <= span.start),
            span.start,
        );
        let end = behind(
            self.escapes
                .partition_point(|(here, _)| here.start < span.end),
            span.end,
        );
        start..end.max(start)
    }
}

/// Returns the length of the escape at the start of `text`, and the byte that it represents (none
/// for a color code).
fn escape(
    before: &[u8],
    text: &[u8],
    is_in_string: impl Fn() -> bool,
) -> Option<(usize, Option<u8>)> {
    // A fast path for brackets, which most log lines contain.
    if text.starts_with(b"[") {
        return Some((color(text)?, None));
    }
    // Each level of nested logging doubles the backslashes.
    let slashes = text.iter().take_while(|byte| **byte == b'\\').count();
    let rest = &text[slashes..];
    let colored =
        |esc: &&str| Some(slashes + esc.len() + color(rest.strip_prefix(esc.as_bytes())?)?);
    if let Some(len) = ESC.iter().find_map(colored) {
        return Some((len, None));
    }
    if slashes == 0 {
        let (written, byte) = WRITTEN
            .iter()
            .find(|(written, _)| text.starts_with(written.as_bytes()))?;
        return Some((written.len(), Some(*byte)));
    }
    let (len, byte) = match rest {
        [byte @ (b'"' | b'\'' | b'/'), ..] => (1, *byte),
        [b'n' | b't' | b'u', ..] if is_in_path(before) => (0, b'\\'),
        [b'n', b'a'..=b'z', ..] if !is_in_string() => (0, b'\\'), // `open data\new.db`
        [b'n', ..] => (1, b'\n'),
        [b'r', b'\\', ..] => (1, b'\r'),
        // A backslash in a PHP name, such as `app\tasks`, is not an escape.
        [b't', ..]
            if !before.last().is_some_and(u8::is_ascii_alphabetic) || before.ends_with(b"\\n") =>
        {
            (1, b'\t')
        }
        [b'u', b'0', b'0', high @ b'2'..=b'7', low, ..] if low.is_ascii_hexdigit() => {
            (5, (high - b'0') << 4 | char::from(*low).to_digit(16)? as u8)
        }
        _ => (0, b'\\'),
    };
    (slashes + len > 1).then_some((slashes + len, Some(byte)))
}

/// Returns the length of a leading color sequence such as `[1;31m`.
fn color(text: &[u8]) -> Option<usize> {
    let numbers = text.strip_prefix(b"[")?;
    let len = numbers
        .iter()
        .take(24)
        .take_while(|byte| byte.is_ascii_digit() || **byte == b';')
        .count();
    // `[30ms]` and `[5m]` are durations.
    let is_time = matches!(numbers.get(len + 1..), Some([b']', ..] | [b's', b']', ..]));
    (len > 0 && numbers.get(len) == Some(&b'm') && !is_time).then_some(len + 2)
}

/// Returns `true` if the text ends inside a Windows path, such as `C:\Program Files`.
fn is_in_path(text: &[u8]) -> bool {
    let near = &text[text.len().saturating_sub(260)..];
    let ends = |byte: &u8| matches!(byte, b':' | b'"' | b'\'' | b'\n');
    let Some(colon) = near.iter().rposition(ends) else {
        return false;
    };
    match (&near[..colon], &near[colon..]) {
        ([.., before, _], _) if before.is_ascii_alphanumeric() => false,
        ([.., drive], [b':'] | [b':', b'\\', ..]) => drive.is_ascii_alphabetic(),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escapes_are_removed_and_lookalikes_are_kept() {
        for (given, text) in [
            ("\x1b[0;31mE (7) wifi\x1b[0m", "E (7) wifi"),
            ("[31merror[0m: #033[1mx", "error: x"),
            (
                r#"a \\\"b\\\" \u003cc\u003e\r\n\tat d"#,
                "a \"b\" <c>\r\n\tat d",
            ),
            (
                "can\u{2019}t open &quot;a&quot;#012b",
                "can't open \"a\"\nb",
            ),
            (
                r"'open C:\\new\\temp\\x.db: busy\nnext",
                "'open C:\\new\\temp\\x.db: busy\nnext",
            ),
            (r"open .\node_modules\x", ""),
            (r"at C:\Program Files\nodejs\a.js", ""),
            (r"yii\redis\Error in app\tasks, \x15", ""),
            ("took [30ms], rate(x[5m]), a & b #7 \\", ""),
        ] {
            let text = if text.is_empty() { given } else { text };
            let unescaped = Unescaped::new(given.as_bytes());
            assert_eq!(String::from_utf8_lossy(&unescaped.bytes), text);
            for (start, end) in
                (0..=text.len()).flat_map(|end| (0..=end).map(move |start| (start, end)))
            {
                assert!(
                    unescaped.place(start..end).end <= given.len(),
                    "{given}: {start}..{end}"
                );
            }
        }
    }
}
