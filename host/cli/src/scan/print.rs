//! Prints the summary of a scan as text, JSON or OpenMetrics.

use std::collections::HashMap;
use std::io::{self, Write};

use derrno::Severity;
use derrno_report::{Event, Example, Log, Seen, Span, Tally, Template};
use derrno_report::{diagnoses, duration, if_persistent, plural, shorten, title};
use derrno_text::{LineContext, Meaning};
use serde_json::{Value, json};

use super::Scan;
use crate::explain::{width, wrapped};
use crate::export;
use crate::show::{Failure, LABEL, Styled, severity_style};

/// The indentation of the text below a count.
const INDENT: usize = 10;
/// The width of a label, including its trailing space.
const LABEL_WIDTH: usize = 10;
/// The maximum number of unrecognised-line templates to print in text and JSON output,
/// respectively.
const TEXT_TEMPLATES: usize = 10;
const JSON_TEMPLATES: usize = 100;

/// Prints the summary in the requested format.
pub(super) fn summary(args: &Scan, log: &Log<'_>, out: &mut impl Write) -> Result<(), Failure> {
    if args.metrics {
        Ok(metrics(log, out)?)
    } else if args.json {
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
        for sentence in [log.coverage()].into_iter().chain(log.notes()) {
            self.paragraph(0, &sentence)?;
        }
        for highlight in log.story() {
            writeln!(self.out, "\n{}", Styled(LABEL.bold(), highlight.label))?;
            self.paragraph(2, &highlight.headline)?;
            self.paragraph(2, &highlight.detail)?;
        }

        let (harmless, problems): (Vec<_>, Vec<_>) = summary
            .worst_first()
            .into_iter()
            .partition(|(meaning, _)| meaning.verdict().severity() == Severity::Info);
        for (meaning, seen) in problems {
            writeln!(self.out)?;
            self.code(meaning, seen)?;
        }
        let templates = summary.templates(TEXT_TEMPLATES);
        if !templates.is_empty() {
            writeln!(self.out, "\n{}", Styled(LABEL.bold(), "Not recognised"))?;
            for template in &templates {
                let text = shorten(
                    &template.text(),
                    "",
                    self.width.saturating_sub(INDENT + "  warning".len()),
                );
                self.heading(&template.tally, &text, template.severity)?;
                self.times(&template.tally, "")?;
                self.examples(&template.tally.examples)?;
            }
            let rest = summary.lines_in_templates()
                - templates.iter().map(|one| one.tally.count).sum::<u64>();
            if rest > 0 {
                writeln!(self.out, "{rest:>8}  in less common messages")?;
            }
        }
        if !harmless.is_empty() {
            writeln!(self.out, "\n{}", Styled(LABEL.bold(), "Usually harmless"))?;
        }
        for (meaning, seen) in harmless {
            self.heading(&seen.tally, &title(meaning), Severity::Info)?;
            self.paragraph(INDENT, &seen.answer.to_string())?;
        }
        Ok(())
    }

    fn code(&mut self, meaning: Meaning, seen: &Seen) -> io::Result<()> {
        self.heading(&seen.tally, &title(meaning), meaning.verdict().severity())?;
        self.paragraph(INDENT, &seen.answer.to_string())?;
        if (1..seen.tally.count).contains(&seen.writes_in_doubt) {
            self.field(
                "in doubt",
                &format!("{} of these events", seen.writes_in_doubt),
            )?;
        }
        self.field(
            "or",
            &seen
                .others
                .iter()
                .map(ToString::to_string)
                .collect::<Vec<_>>()
                .join(", "),
        )?;
        self.times(&seen.tally, if_persistent(meaning))?;
        let scope = if seen.tally.count == 1 {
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
                let check = if cause.check.is_empty() {
                    String::new()
                } else {
                    format!(" ({})", cause.check)
                };
                self.field("possibly", &format!("{}{check}", cause.summary))?;
            }
        }
        self.examples(&seen.tally.examples)
    }

    fn heading(&mut self, tally: &Tally, title: &str, severity: Severity) -> io::Result<()> {
        writeln!(
            self.out,
            "{:>8}  {}  {severity}",
            tally.count,
            Styled(severity_style(severity).bold(), title)
        )
    }

    fn times(&mut self, tally: &Tally, if_persistent: &str) -> io::Result<()> {
        self.field("logged", &tally.span().map(range).unwrap_or_default())?;
        let Some(run) = tally.persisted() else {
            return Ok(());
        };
        let hint = if if_persistent.is_empty() {
            String::new()
        } else {
            format!(", which suggests that {if_persistent}")
        };
        self.field(
            "persisted",
            &format!("for {} from {}{hint}", duration(run.length()), run.first),
        )
    }

    fn examples(&mut self, examples: &[Example]) -> io::Result<()> {
        for Example {
            file,
            line,
            text,
            words,
            ..
        } in examples
        {
            let place = format!("{file}:{line}: ");
            // If the path is long, let the line wrap rather than cut off the error.
            let room = self
                .width
                .saturating_sub(INDENT + LABEL_WIDTH + place.chars().count())
                .max(60);
            let label = Styled(LABEL, format!("{:LABEL_WIDTH$}", "example"));
            writeln!(
                self.out,
                "{:INDENT$}{label}{place}{}",
                "",
                shorten(text, words, room)
            )?;
        }
        Ok(())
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
            writeln!(
                self.out,
                "{:INDENT$}{}{line}",
                "",
                Styled(LABEL, format!("{label:LABEL_WIDTH$}"))
            )?;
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
    for (meaning, seen) in summary.worst_first() {
        let details = json!({
            "type": "code", "message": seen.answer.to_string(), "sure": seen.sure, "writes_in_doubt": seen.writes_in_doubt,
            "or": seen.others.iter().map(ToString::to_string).collect::<Vec<_>>(),
            "if_persistent": if_persistent(meaning),
            "causes": diagnoses(&seen.causes), "candidates": diagnoses(&seen.answer.candidates),
        });
        json_line(
            &merged([identity(meaning), counts(&seen.tally), details]),
            out,
        )?;
    }
    for template @ Template {
        severity, tally, ..
    } in summary.templates(JSON_TEMPLATES)
    {
        let identity = json!({ "type": "unrecognised", "template": template.text(), "level": severity.name() });
        json_line(&merged([identity, counts(tally)]), out)?;
    }
    let story = log.story().into_iter().map(|one| {
        let text = format!("{} {}", one.headline, one.detail);
        let highlight =
            json!({ "topic": one.topic, "text": text, "subject": one.subject, "silent_file": one.silent_file });
        merged([highlight, ends(one.span)])
    });
    let failed = log
        .failures()
        .iter()
        .map(|failure| json!({ "file": failure.file, "error": failure.error }));
    let totals = json!({
        "type": "summary", "files": log.files().len(), "lines": log.lines(), "bytes": log.bytes(), "events": log.found(),
        "recognised": summary.recognised(), "unrecognised": summary.unrecognised(),
        "writes_in_doubt": summary.writes_in_doubt(), "masked": log.masked(), "failed": failed.collect::<Value>(),
        "files_without_zone": log.files_without_zone(), "story": story.collect::<Value>(),
    });
    json_line(&merged([totals, ends(summary.span())]), out)
}

/// A cache of event explanations.
pub(super) type Messages = HashMap<(Meaning, LineContext), String>;

/// Returns the JSON object for a single event. Its `message` makes only claims for which the line
/// contains evidence.
pub(super) fn event(event: &Event, messages: &mut Messages) -> Value {
    let LineContext { author, operation } = event.context;
    let message = messages
        .entry((event.meaning, event.context))
        .or_insert_with(|| {
            event
                .meaning
                .answer()
                .in_context(author, operation)
                .to_string()
        });
    let details = json!({
        "type": "event", "message": message, "confidence": event.confidence.name(), "write_in_doubt": event.write_in_doubt,
        "author": author.name(), "operation": operation.name(),
    });
    merged([identity(event.meaning), details, place(&event.line)])
}

fn identity(meaning: Meaning) -> Value {
    match meaning {
        Meaning::Status(code) => export::object(code),
        Meaning::Notice(notice) => json!({
            "code": null, "kind": notice.verdict.kind().name(), "effect": notice.verdict.effect().name(),
            "severity": notice.verdict.severity().name(), "text": notice.text, "message": notice.message,
        }),
    }
}

fn counts(tally: &Tally) -> Value {
    let counts = json!({
        "count": tally.count, "persisted_seconds": tally.persisted().map(|run| run.length() / 1000),
        "examples": tally.examples.iter().map(place).collect::<Value>(),
    });
    merged([counts, ends(tally.span())])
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

pub(super) fn json_line(object: &Value, out: &mut impl Write) -> Result<(), Failure> {
    serde_json::to_writer(&mut *out, object).map_err(io::Error::from)?;
    Ok(writeln!(out)?)
}

/// Prints OpenMetrics text. The metric and label names are stable.
fn metrics(log: &Log<'_>, out: &mut impl Write) -> io::Result<()> {
    let summary = log.summary();
    let codes = summary.worst_first();
    describe("errors", "counter", "Events with this code.", out)?;
    for (meaning, seen) in &codes {
        let verdict = meaning.verdict();
        let (effect, severity) = (verdict.effect().name(), verdict.severity().name());
        let mut labels = labels(*meaning);
        if let Meaning::Status(_) = meaning {
            labels += &format!(
                ",kind=\"{}\",advice=\"{}\"",
                verdict.kind().name(),
                verdict.advice().name()
            );
        }
        let count = seen.tally.count;
        writeln!(
            out,
            "derrno_errors_total{{{labels},effect=\"{effect}\",severity=\"{severity}\"}} {count}"
        )?;
    }
    describe(
        "writes_in_doubt",
        "counter",
        "Events in which a client's write may have been applied.",
        out,
    )?;
    for (meaning, seen) in codes.iter().filter(|(_, seen)| seen.writes_in_doubt > 0) {
        writeln!(
            out,
            "derrno_writes_in_doubt_total{{{}}} {}",
            labels(*meaning),
            seen.writes_in_doubt
        )?;
    }
    for (name, help, count) in [
        (
            "recognised",
            "Events at level WARN or above that were recognised.",
            summary.recognised(),
        ),
        (
            "unrecognised",
            "Lines at level WARN or above that were not recognised.",
            summary.unrecognised(),
        ),
        ("lines", "Lines read.", log.lines()),
        ("bytes", "Bytes read.", log.bytes()),
    ] {
        describe(name, "counter", help, out)?;
        writeln!(out, "derrno_{name}_total {count}")?;
    }
    describe(
        "failed_inputs",
        "gauge",
        "Inputs that could not be read completely.",
        out,
    )?;
    writeln!(out, "derrno_failed_inputs {}\n# EOF", log.failures().len())
}

fn describe(name: &str, kind: &str, help: &str, out: &mut impl Write) -> io::Result<()> {
    writeln!(
        out,
        "# TYPE derrno_{name} {kind}\n# HELP derrno_{name} {help}"
    )
}

/// Returns the labels that identify a code or a notice.
fn labels(meaning: Meaning) -> String {
    let escape = |text: &str| {
        text.replace('\\', "\\\\")
            .replace('"', "\\\"")
            .replace('\n', "\\n")
    };
    match meaning {
        Meaning::Status(code) => format!(
            "domain=\"{}\",native=\"{}\",context=\"{}\",name=\"{}\"",
            code.domain(),
            code.native(),
            code.context_number(),
            escape(code.name().unwrap_or(""))
        ),
        Meaning::Notice(notice) => format!("domain=\"\",name=\"{}\"", escape(notice.text)),
    }
}
