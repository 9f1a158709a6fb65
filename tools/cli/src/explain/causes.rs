//! Prints the possible causes of an error code.

use std::io::{self, Write};

use derrno::Status;
use derrno_codes::{Answer, Diagnosis};

use crate::show::{LABEL, Styled};

/// The width of a cause's labels, including their indentation.
const INDENT: usize = 12;

/// Writes the confirmed cause or the candidate causes. If `full` is set, also writes the code's
/// remaining causes.
pub(super) fn write(
    code: Status,
    answer: &Answer,
    full: bool,
    width: usize,
    out: &mut impl Write,
) -> io::Result<()> {
    let row = code.row();
    let shown: Vec<_> = answer.cause.iter().chain(&answer.candidates).collect();
    let all = row
        .iter()
        .flat_map(derrno_codes::causes)
        .filter(|cause| cause.is_possible_on(answer.platform));
    let remaining: Vec<_> = all
        .filter(|cause| shown.iter().all(|one| one.summary != cause.summary))
        .map(|cause| Diagnosis::new(cause, false))
        .collect();
    if let Some(cause) = &answer.cause {
        writeln!(out, "\n{} (shown by the line)", Styled(LABEL, "Cause"))?;
        write_cause(cause, "", "", width, out)?;
    } else if !answer.candidates.is_empty() {
        let more = if full || remaining.is_empty() {
            ""
        } else {
            "; --full lists more"
        };
        writeln!(
            out,
            "\n{} (not confirmed{more})",
            Styled(LABEL, "Possible causes")
        )?;
        for cause in &answer.candidates {
            let hint = if cause.matched {
                " (suggested by the line)"
            } else {
                ""
            };
            write_cause(cause, hint, cause.check, width, out)?;
        }
    }
    if !full {
        return Ok(());
    }
    if !remaining.is_empty() {
        writeln!(out, "\n{}", Styled(LABEL, "Other causes of this code"))?;
    }
    for cause in &remaining {
        write_cause(cause, "", cause.check, width, out)?;
    }
    match row.as_ref().map_or("", derrno_codes::if_persistent) {
        "" => Ok(()),
        meaning => writeln!(
            out,
            "\n{}: {meaning}",
            Styled(LABEL, "If the error persists")
        ),
    }
}

fn write_cause(
    cause: &Diagnosis,
    hint: &str,
    check: &str,
    width: usize,
    out: &mut impl Write,
) -> io::Result<()> {
    for line in wrapped(&format!("{}{hint}", cause.summary), width.saturating_sub(2)) {
        writeln!(out, "  {line}")?;
    }
    for (label, text) in [
        ("check", check),
        ("fix", &cause.fix),
        ("source", cause.source),
    ] {
        for (i, line) in wrapped(text, width.saturating_sub(INDENT))
            .iter()
            .enumerate()
        {
            let label = if i == 0 { label } else { "" };
            writeln!(
                out,
                "    {}  {line}",
                Styled(LABEL, format_args!("{label:6}"))
            )?;
        }
    }
    Ok(())
}

/// Returns the width of the terminal, or `usize::MAX` if standard output is a pipe or a file.
pub(crate) fn width() -> usize {
    terminal_size::terminal_size_of(io::stdout()).map_or(usize::MAX, |(width, _)| width.0.into())
}

/// Wraps `text` at word boundaries into lines of at most `width` bytes. Empty text yields no lines.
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

#[cfg(test)]
mod tests {
    use derrno::Status;
    use derrno_codes::Answer;

    #[test]
    fn causes_fit_the_terminal() {
        let code: Status = "zookeeper:-4".parse().unwrap();
        for width in [60, 80] {
            let mut out = Vec::new();
            super::write(code, &Answer::for_code(code), false, width, &mut out).unwrap();
            let text = anstream::adapter::strip_str(&String::from_utf8(out).unwrap()).to_string();
            assert!(text.lines().count() > 9, "{text}");
            // URLs are never wrapped.
            for line in text.lines().filter(|line| !line.contains("://")) {
                assert!(line.len() <= width, "{width} columns: {line}");
            }
        }
    }
}
