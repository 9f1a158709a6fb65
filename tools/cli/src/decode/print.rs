//! Formats records as lines of text or JSON.

use std::fmt::{self, Display};
use std::io::{self, Write};

use chrono::DateTime;
use derrno::codes::boot;
use derrno::log::Record;
use derrno::{Domain, Doubt, Facts, Lost};
use derrno_text::report::{mask_credentials, printable};
use serde_json::json;

use super::boots::is_reset;
use super::code::{CodeInfo, Codes, Values};
use super::event::Event;
use super::history::{Count, Entry, JOURNAL_LOST};
use super::images::{Images, image_text};
use super::timeline::Sink;
use crate::export;
use crate::show::{Styled, severity_style};

/// The width of the time and the severity, by which a backtrace is indented.
const INDENT: usize = 19;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Style {
    Plain,
    Colored,
    Json,
}

pub(super) struct Printer<W> {
    pub(super) out: W,
    pub(super) images: Images,
    pub(super) keep_credentials: bool,
    pub(super) is_verbose: bool,
    /// The number of credentials masked in text between frames.
    pub(super) masked: u64,
    style: Style,
    codes: Codes,
}

impl<W: Write> Sink for Printer<W> {
    fn text(&mut self, text: &str) -> io::Result<()> {
        for line in text.lines() {
            let line = anstream::adapter::strip_str(line.trim_matches('\r')).to_string();
            let line = self.mask(&line);
            let line = printable(&line);
            match self.style {
                Style::Json => writeln!(self.out, "{}", json!({ "text": line }))?,
                _ => writeln!(self.out, "{line}")?,
            }
        }
        Ok(())
    }

    fn message(&mut self, piece: &Record, text: &str) -> io::Result<()> {
        let (boot, time, text) = (piece.boot, piece.time, self.mask(text));
        match self.style {
            Style::Json => writeln!(
                self.out,
                "{}",
                json!({ "boot": boot, "time": time, "crash_message": text })
            ),
            _ => writeln!(
                self.out,
                "{:INDENT$}message of the crash at {}: {text}",
                "",
                Seconds(time.into())
            ),
        }
    }

    fn entry(&mut self, entry: &Entry) -> io::Result<()> {
        let event = Event::new(entry, &mut self.images, &mut self.codes);
        let message = entry.message.as_deref().map(|text| self.mask(text));
        if self.style == Style::Json {
            return write_json(&mut self.out, entry, &event, message);
        }
        write_notices(&mut self.out, entry)?;
        if entry.record.count == 0 && entry.record.status.code() == boot::DROPPED {
            return Ok(());
        }
        self.write_record(entry, &event, message)
    }
}

impl<W: Write> Printer<W> {
    pub(super) fn new(out: W, style: Style, images: Images) -> Printer<W> {
        Printer {
            out,
            images,
            keep_credentials: false,
            is_verbose: false,
            masked: 0,
            style,
            codes: Codes::default(),
        }
    }

    /// Masks the credentials in text from the device, unless the user wants to see them.
    fn mask(&mut self, text: &str) -> String {
        if self.keep_credentials {
            return text.to_owned();
        }
        let (text, masked) = mask_credentials(text);
        self.masked += masked;
        text
    }

    fn write_record(
        &mut self,
        entry: &Entry,
        event: &Event,
        message: Option<String>,
    ) -> io::Result<()> {
        let (out, record) = (&mut self.out, &entry.record);
        let color = match self.style {
            Style::Colored => severity_style(event.severity),
            _ => anstyle::Style::new(),
        };
        let mark = |is_from_elf| {
            if is_from_elf && entry.image.is_none() {
                "?"
            } else {
                ""
            }
        };
        let date = utc(entry).map_or(String::new(), |date| date + " ");
        write!(
            out,
            "{date}{:>10} {:7} {}{}",
            Seconds(entry.moment.uptime),
            Styled(color, event.severity),
            event.code.label,
            mark(event.code.is_from_elf)
        )?;
        if let Some(version) = entry.version
            && (record.is_fatal || is_reset(record.status))
        {
            write!(out, " version {version}")?;
        }
        write!(out, "{}", Values(&event.fields))?;
        if !event.unnamed.is_empty() {
            write!(out, " {:?}", event.unnamed)?;
        }
        if record.count != 1 {
            let last = Seconds(entry.moment.last_uptime(record));
            write!(out, " x{} until {last}", record.count)?;
            if record.last_boot != record.boot {
                write!(out, " in boot {}", record.last_boot)?;
            }
        }
        match (record.varied & event.causes, record.varied & !event.causes) {
            (0, 0) => {}
            (0, _) => write!(out, " (values varied)")?,
            (_, 0) => write!(out, " (causes varied)")?,
            _ => write!(out, " (causes and values varied)")?,
        }
        if let Some(site) = &event.site {
            if let Some(function) = &site.function
                && (record.is_fatal || site.file.is_none())
            {
                write!(out, " in {function}")?;
            }
            write!(out, " {}{}", site.position(), mark(site.is_resolved()))?;
        }
        if let Some(fault) = &event.fault {
            write!(out, ": {fault}")?;
        }
        if let Some(message) = message {
            // The device does not compare the messages of the crashes that it merges.
            let is_task = record.status.code() == boot::STACK_OVERFLOW;
            let label = match (is_task, record.count > 1) {
                (true, false) => ", task",
                (true, true) => ", first task",
                (false, false) => ":",
                (false, true) => ", first message:",
            };
            write!(out, "{label} {message}")?;
        }
        if self.is_verbose {
            write_verdict(out, &event.code)?;
        }
        writeln!(out)?;
        let indent = INDENT + date.len();
        if event.lacks_innermost {
            let note = "the innermost calls are not known; these were on the stack";
            writeln!(out, "{:indent$}({note})", "")?;
        }
        for repeats in event.backtrace.chunk_by(|a, b| a == b) {
            let frame = &repeats[0];
            let how = if frame.is_interrupted {
                "interrupting"
            } else {
                "from"
            };
            write!(out, "{:indent$}{how} {frame}{}", "", mark(true))?;
            if repeats.len() > 1 {
                write!(out, " x{}", repeats.len())?;
            }
            writeln!(out)?;
        }
        if let Some(link) = event.link_register {
            writeln!(out, "{:indent$}link register {link:#010x}", "")?;
        }
        if let Some(stop) = event.stop {
            writeln!(out, "{:indent$}(the backtrace ends: {stop})", "")?;
        }
        Ok(())
    }
}

/// Writes the restarts, losses and reboots that occurred between the previous record and this one.
fn write_notices(out: &mut impl Write, entry: &Entry) -> io::Result<()> {
    if entry.is_restart || entry.record.status.code() == boot::JOURNAL_LOST {
        writeln!(out, "-- {JOURNAL_LOST}")?;
    }
    if entry.missing > 0 {
        writeln!(
            out,
            "-- {} lost in transit",
            Count(entry.missing.into(), "event")
        )?;
    }
    if entry.is_late {
        writeln!(out, "-- the next record arrived late")?;
    }
    if entry.record.dropped > 0 {
        writeln!(
            out,
            "-- {} dropped on the device",
            Count(entry.record.dropped.into(), "event")
        )?;
    }
    if entry.is_new_boot {
        writeln!(out, "-- boot {}", entry.record.boot)?;
    }
    if entry.moment.has_wrapped {
        writeln!(out, "-- the clock wrapped around")?;
    }
    Ok(())
}

fn write_verdict(out: &mut impl Write, code: &CodeInfo) -> io::Result<()> {
    let verdict = code.verdict;
    // A reset or a crash is not the result of a request, so there is nothing to retry.
    if code.status.table_domain() != Domain::BOOT {
        write!(
            out,
            ": {}, do {}, write {}",
            verdict.kind(),
            verdict.advice(),
            verdict.effect()
        )?;
        if ![Doubt::NONE, Doubt::UNKNOWN].contains(&verdict.doubt()) {
            let reasons: Vec<_> = verdict.doubt().names().collect();
            write!(out, " ({})", reasons.join(", "))?;
        }
        if verdict.lost() != Lost::NOTHING {
            write!(out, ", lost {}", verdict.lost())?;
        }
    }
    match code.message.as_deref() {
        Some("") => Ok(()),
        // The message may say that nothing was written.
        Some(message) if verdict.in_doubt() && code.status.facts().contains(Facts::RESENT) => {
            write!(out, ": on the last attempt, {message}")
        }
        Some(message) => write!(out, ": {message}"),
        None if code.lacks_table => write!(
            out,
            ": custom code; use --table, or --elf for Rust firmware, to see its name"
        ),
        None => write!(out, ": unknown code"),
    }
}

fn write_json(
    out: &mut impl Write,
    entry: &Entry,
    event: &Event,
    message: Option<String>,
) -> io::Result<()> {
    let (record, code, verdict) = (&entry.record, &event.code, event.code.verdict);
    let location = event.site.as_ref().filter(|site| site.is_resolved());
    let backtrace: Vec<_> = event.backtrace.iter().map(|frame| frame.json()).collect();
    let members = [
        ("time", json!(entry.moment.uptime)),
        ("utc", json!(utc(entry))),
        ("boot", json!(record.boot)),
        ("count", json!(record.count)),
        ("last_time", json!(entry.moment.last_uptime(record))),
        ("last_boot", json!(record.last_boot)),
        ("sequence", json!(record.sequence)),
        ("dropped", json!(record.dropped)),
        ("missing", json!(entry.missing)),
        ("restart", json!(entry.is_restart)),
        ("late", json!(entry.is_late)),
        ("version", json!(entry.version)),
        ("image", json!(entry.image.map(image_text))),
        ("args", record.args.values().collect()),
        ("fields", Values(&event.fields).json()),
        ("varied", json!(record.varied)),
        ("site", json!(record.site)),
        ("location", json!(location.map(|site| site.json()))),
        ("fault", json!(event.fault)),
        ("crash_message", json!(message)),
        ("backtrace", json!(backtrace)),
        (
            "backtrace_end",
            json!(event.stop.map(|stop| stop.to_string())),
        ),
        ("link_register", json!(event.link_register)),
        ("code", json!(code.label_without_facts)),
        ("domain", json!(code.domain)),
        ("native", json!(code.status.native())),
        ("context", json!(code.status.context_number())),
        ("name", json!(code.name)),
        ("kind", json!(verdict.kind().name())),
        ("advice", json!(verdict.advice().name())),
        ("effect", json!(verdict.effect().name())),
        ("severity", json!(event.severity.name())),
        ("origin", json!(verdict.origin().name())),
        ("lost", json!(verdict.lost().name())),
        ("message", json!(code.message)),
        ("listed", json!(!verdict.is_unlisted())),
        ("doubt", export::doubt(verdict)),
        ("facts", export::facts(code.status)),
    ];
    for (i, (name, value)) in members.iter().enumerate() {
        write!(out, "{}\"{name}\":{value}", if i == 0 { '{' } else { ',' })?;
    }
    writeln!(out, "}}")
}

/// Returns the time of the first event in RFC 3339 format. The device logs only whole seconds.
fn utc(entry: &Entry) -> Option<String> {
    let time = DateTime::from_timestamp(entry.unix_time?.div_euclid(1000), 0)?;
    Some(format!("{}T{}Z", time.date_naive(), time.time()))
}

/// A time in milliseconds, shown as seconds.
struct Seconds(u64);

impl Display for Seconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = f.width().unwrap_or(0).saturating_sub(4);
        write!(f, "{:width$}.{:03}", self.0 / 1000, self.0 % 1000)
    }
}
