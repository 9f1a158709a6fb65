//! Formats C literals and comments, escaping arbitrary input.

use std::fmt::Write;

/// Returns a string literal. Escapes are octal, because a hexadecimal escape would consume any
/// digits that follow it.
pub(crate) fn string(text: &str) -> String {
    format!("\"{}\"", escape(text, "\\\""))
}

/// Returns a single-line `//` comment.
pub(crate) fn comment(text: &str) -> String {
    let text = escape(text.trim_end(), "");
    // A backslash at the end would continue the comment on the next line.
    if text.ends_with('\\') {
        format!("// {text}.")
    } else {
        format!("// {text}")
    }
}

/// Returns a `//` comment in lines of at most 100 columns, unless a single word is longer.
pub(crate) fn paragraph(text: &str) -> String {
    const WIDTH: usize = 100 - "// ".len();
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.len() + word.len() < WIDTH => line.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    lines.iter().map(|line| comment(line) + "\n").collect()
}

/// Escapes `special`, every byte that is not printable ASCII, and trigraphs, because `??/` is a
/// backslash in C99.
fn escape(text: &str, special: &str) -> String {
    let mut escaped = String::new();
    for byte in text.bytes() {
        let c = char::from(byte);
        if !matches!(c, ' '..='~') {
            let _ = write!(escaped, "\\{byte:03o}");
        } else if special.contains(c) || c == '?' && escaped.ends_with('?') {
            escaped.extend(['\\', c]);
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// Returns an integer constant. `-2147483648` needs special handling, because `2147483648` does not
/// fit in a C `int`.
pub(crate) fn integer(number: i32) -> String {
    if number == i32::MIN {
        "INT32_MIN".to_owned()
    } else {
        number.to_string()
    }
}

/// Returns the narrowest unsigned type that can represent `max`.
pub(crate) fn unsigned(max: usize) -> &'static str {
    match max {
        0..=0xff => "uint8_t",
        0x100..=0xffff => "uint16_t",
        _ => "uint32_t",
    }
}

/// Returns the items separated by spaces, in indented lines of about 120 columns.
pub(crate) fn fill(items: impl IntoIterator<Item = String>) -> String {
    let (mut text, mut room) = (String::new(), 0);
    for item in items {
        if item.len() >= room {
            text += "\n   ";
            room = 117;
        }
        room = room.saturating_sub(item.len() + 1);
        let _ = write!(text, " {item}");
    }
    text + "\n"
}
