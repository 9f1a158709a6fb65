//! Prints the summary of a scan as text or JSON.

use std::io::{self, Write};

use derrno::Severity;
use derrno_text::Meaning;
use derrno_text::report::{Example, Level, Log, Row, Seen, Span, diagnoses, plural, shorten};
use serde_json::{Value, json};

use super::Scan;
use crate::explain::{width, wrapped};
use crate::export;
use crate::show::{Failure, LABEL, Styled, severity_style};

/// The indentation of the text below a count.
const INDENT: usize = 10;
/// The width of a label, including its trailing space.
const LABEL_WIDTH: usize = 10;
/// Log text is not shortened below this width. It is better to wrap than to cut off the error.
const MIN_LINE_WIDTH: usize = 60;
/// The maximum number of unrecognized-line templates to print in text and JSON output,
/// respectively.
const TEXT_TEMPLATES: usize = 10;
const JSON_TEMPLATES: usize = 100;

/// Prints the summary in the requested format.
pub(super) fn summary(args: &Scan, log: &Log<'_>, out: &mut impl Write) -> Result<(), Failure> {
    if args.json {
        json(log, out)
    } else {
        Ok(Text {
            out,
            width: width(),
        }
        .summary(log)?)
    }
}

/// Writes text that is sized to fit the terminal.
struct Text<W> {
    out: W,
    width: usize,
}

impl<W: Write> Text<W> {
    fn summary(&mut self, log: &Log<'_>) -> io::Result<()> {
        let summary = log.summary();
        let (lines, files) = (
            plural(log.lines(), "line"),
            plural(log.files().len() as u64, "file"),
        );
        let range = summary
            .span()
            .map_or("without timestamps".to_owned(), range);
        self.paragraph(0, &format!("Read {lines} in {files}, {range}."))?;
        for note in log.notes() {
            self.paragraph(0, &note)?;
        }
        let rows = summary.rows(TEXT_TEMPLATES);
        for rows in rows.chunk_by(|a, b| a.tally.level() == b.tally.level()) {
            let heading = format!("Logged {}", rows[0].tally.level().phrase());
            writeln!(self.out, "\n{}", Styled(LABEL.bold(), heading))?;
            for row in rows {
                self.row(row, log.options().examples)?;
            }
        }
        Ok(())
    }

    fn row(&mut self, Row { title, tally, seen }: &Row<'_>, examples: usize) -> io::Result<()> {
        let severity = seen.map(|seen| seen.verdict.severity());
        let style = severity.map(severity_style).unwrap_or_default().bold();
        let rating = severity.map_or("not recognized", Severity::name);
        let room = self
            .width
            .saturating_sub(INDENT + "  ".len() + rating.len());
        let title = Styled(style, shorten(title, "", room.max(MIN_LINE_WIDTH)));
        writeln!(self.out, "\n{:>8}  {title}  {rating}", tally.count)?;
        if let Some(seen) = seen {
            self.paragraph(INDENT, &seen.answer.to_string())?;
            let others: Vec<_> = seen.others.iter().map(ToString::to_string).collect();
            self.field("or", &others.join(", "))?;
            let is_routine = tally.level() == Level::Info || severity == Some(Severity::INFO);
            if !is_routine || !seen.causes.is_empty() {
                self.causes(seen, tally.count)?;
            }
        }
        self.field("logged", &tally.span().map(range).unwrap_or_default())?;
        if tally.levels().count() > 1 {
            let levels = tally
                .levels()
                .map(|(level, n)| format!("{n} {}", level.phrase()));
            self.field("levels", &levels.collect::<Vec<_>>().join(", "))?;
        }
        for example in tally.examples(examples) {
            let place = format!("{}:{}: ", example.file, example.line);
            let used = INDENT + LABEL_WIDTH + place.chars().count();
            let room = self.width.saturating_sub(used).max(MIN_LINE_WIDTH);
            let text = shorten(&example.text, &example.words, room);
            self.labeled("example", &(place + &text))?;
        }
        Ok(())
    }

    fn causes(&mut self, seen: &Seen, events: u64) -> io::Result<()> {
        let scope = if events == 1 {
            ""
        } else {
            "in at least some events, "
        };
        for cause in &seen.causes {
            self.field("cause", &format!("{scope}{}: {}", cause.summary, cause.fix))?;
            self.field("source", cause.source)?;
        }
        if seen.causes.is_empty() {
            for cause in &seen.answer.candidates {
                match cause.check {
                    "" => self.field("possibly", &cause.summary)?,
                    check => self.field("possibly", &format!("{} ({check})", cause.summary))?,
                }
            }
        }
        Ok(())
    }

    fn labeled(&mut self, label: &str, line: &str) -> io::Result<()> {
        let label = Styled(LABEL, format!("{label:LABEL_WIDTH$}"));
        writeln!(self.out, "{:INDENT$}{label}{line}", "")
    }

    fn paragraph(&mut self, indent: usize, text: &str) -> io::Result<()> {
        let lines = wrapped(text, self.width.saturating_sub(indent));
        lines
            .iter()
            .try_for_each(|line| writeln!(self.out, "{:indent$}{line}", ""))
    }

    /// Prints a label and its text, unless the text is empty.
    fn field(&mut self, mut label: &str, text: &str) -> io::Result<()> {
        for line in wrapped(text, self.width.saturating_sub(INDENT + LABEL_WIDTH)) {
            self.labeled(label, &line)?;
            label = "";
        }
        Ok(())
    }
}

/// Formats a time range, including the time zone of the start time if known.
fn range(mut span: Span) -> String {
    span.last.zone = span.first.zone;
    let zone = match span.first.zone {
        None => String::new(),
        Some(0) => " UTC".to_owned(),
        Some(east) => {
            format!(
                " {}{:02}:{:02}",
                if east < 0 { '-' } else { '+' },
                east.abs() / 60,
                east.abs() % 60
            )
        }
    };
    match (span.first.to_string(), span.last.to_string()) {
        (first, last) if first == last => format!("at {first}{zone}"),
        (first, last) => format!("from {first} to {last}{zone}"),
    }
}

/// Prints one object per code, one per template, and one for the whole scan. The `type` key
/// distinguishes them.
fn json(log: &Log<'_>, out: &mut impl Write) -> Result<(), Failure> {
    let summary = log.summary();
    for Row { title, tally, seen } in summary.rows(JSON_TEMPLATES) {
        let what = match seen {
            None => json!({ "type": "unrecognized", "template": title }),
            Some(seen) => {
                let details = json!({
                    "type": "code", "message": seen.answer.to_string(), "sure": seen.sure,
                    "or": seen.others.iter().map(ToString::to_string).collect::<Value>(),
                    "causes": diagnoses(&seen.causes),
                    "candidates": diagnoses(&seen.answer.candidates),
                });
                merged([identity(seen), details])
            }
        };
        let examples = tally.examples(log.options().examples);
        let counts = json!({
            "count": tally.count, "level": tally.level().name(),
            "examples": examples.into_iter().map(place).collect::<Value>(),
        });
        json_line(&merged([what, counts, ends(tally.span())]), out)?;
    }
    let failed = log
        .failures()
        .iter()
        .map(|failure| json!({ "file": failure.file, "error": failure.error }));
    let totals = json!({
        "type": "summary", "files": log.files().len(), "lines": log.lines(), "bytes": log.bytes(), "events": log.found(),
        "recognized": summary.recognized(), "unrecognized": summary.unrecognized(),
        "masked": summary.masked(), "failed": failed.collect::<Value>(),
        "files_without_zone": log.files_without_zone(),
    });
    json_line(&merged([totals, ends(summary.span())]), out)
}

fn identity(seen: &Seen) -> Value {
    let verdict = seen.verdict;
    match seen.meaning {
        Meaning::Status(code) => export::object(code, verdict),
        Meaning::Notice(notice) => json!({
            "code": null, "kind": verdict.kind().name(), "effect": verdict.effect().name(),
            "severity": verdict.severity().name(), "text": notice.text, "doubt": export::doubt(verdict),
        }),
    }
}

fn ends(span: Option<Span>) -> Value {
    json!({ "first": span.map(|span| span.first.to_string()), "last": span.map(|span| span.last.to_string()) })
}

fn place(example: &Example) -> Value {
    json!({ "file": example.file, "line": example.line, "line_text": example.text, "masked": example.masked })
}

/// Combines the keys of several objects. A later value replaces an earlier one.
fn merged<const N: usize>(objects: [Value; N]) -> Value {
    let maps = objects.into_iter().filter_map(|object| match object {
        Value::Object(map) => Some(map),
        _ => None,
    });
    Value::Object(maps.flatten().collect())
}

fn json_line(object: &Value, out: &mut impl Write) -> Result<(), Failure> {
    serde_json::to_writer(&mut *out, object).map_err(io::Error::from)?;
    Ok(writeln!(out)?)
}
