//! "If it stays": the causes of a code, each with what tells it, what decides, and what ends it.

use std::io::{self, Write};

use derrno::Row;
use derrno_codes::Cause;
use serde_json::{Value, json};

use crate::show::{LABEL, Styled};

/// The narrowest last column that is read with ease.
pub(super) const NARROWEST: usize = 28;

/// So many causes follow the answer to a line.
const FEW: usize = 8;

/// Writes the causes of a code that a line leaves open, "" for all: in columns where `width` has room for them, and
/// otherwise one below the other.
pub(super) fn write(row: Row, line: &str, width: usize, out: &mut impl Write) -> io::Result<()> {
    let mut causes: Vec<_> = derrno_codes::causes_beside(&row, line).collect();
    let stays = derrno_codes::if_persistent(&row);
    if causes.is_empty() {
        return Ok(());
    }
    let mut title = Styled(LABEL, "If it stays").to_string();
    if !line.is_empty() && causes.len() > FEW {
        causes.truncate(FEW);
        title += " (--full has more)";
    }
    match stays {
        "" => writeln!(out, "\n{title}")?,
        stays => writeln!(out, "\n{title}: {stays}")?,
    }
    let widest = |column: fn(&Cause) -> &str| causes.iter().map(|one| column(one).len()).max().unwrap_or(0);
    let (sign, check) = (widest(|one| one.summary).min(width / 3), widest(|one| one.check));
    let before = 2 + sign + 2 + if check == 0 { 0 } else { check + 2 };
    if before + NARROWEST > width {
        for cause in &causes {
            writeln!(out, "  {}", cause.summary)?;
            for (label, text) in [("look", cause.check), ("do", cause.fix)] {
                for (i, line) in wrapped(text, width.saturating_sub(10)).iter().enumerate() {
                    writeln!(
                        out,
                        "    {}  {line}",
                        Styled(LABEL, format!("{:4}", if i == 0 { label } else { "" }))
                    )?;
                }
            }
        }
        return Ok(());
    }
    for cause in causes {
        let (signs, fixes) = (wrapped(cause.summary, sign), wrapped(cause.fix, width - before));
        for i in 0..signs.len().max(fixes.len()) {
            let cell = |lines: &[String]| lines.get(i).cloned().unwrap_or_default();
            let mut line = format!("  {:sign$}  ", cell(&signs));
            if check > 0 {
                line += &format!("{:check$}  ", if i == 0 { cause.check } else { "" });
            }
            line += &cell(&fixes);
            writeln!(out, "{}", line.trim_end())?;
        }
    }
    Ok(())
}

/// The columns of the terminal; a pipe and a file have room for everything.
pub(crate) fn width() -> usize {
    match rustix::termios::tcgetwinsize(io::stdout()) {
        Ok(size) if size.ws_col > 0 => usize::from(size.ws_col),
        _ => usize::MAX,
    }
}

/// The text in lines of at most `width` characters, cut between words. No line for no text.
pub(crate) fn wrapped(text: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.len() + 1 + word.len() <= width => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// The causes as JSON has them.
pub(super) fn values(row: Row) -> Vec<Value> {
    let value = |cause: &Cause| json!({ "sign": cause.summary, "check": cause.check, "fix": cause.fix });
    derrno_codes::causes(&row).iter().map(value).collect()
}

#[cfg(test)]
mod tests {
    use derrno::Code;

    #[test]
    fn causes_fit_the_terminal() {
        let row = "zookeeper:-4".parse::<Code>().unwrap().row().unwrap();
        for width in [40, 80, 240] {
            let mut out = Vec::new();
            super::write(row, "", width, &mut out).unwrap();
            let text = String::from_utf8(out).unwrap();
            let text = anstream::adapter::strip_str(&text).to_string();
            let columns = text.contains("echo srvr | nc HOST 2181      ");
            assert_eq!(columns, width == 240, "{width} columns:\n{text}");
            // The title is a sentence, and a command is never cut.
            for line in text.lines().skip(2).filter(|line| !line.starts_with("    look")) {
                assert!(line.len() <= width.max(64), "{width} columns: {line}");
            }
        }
    }
}
