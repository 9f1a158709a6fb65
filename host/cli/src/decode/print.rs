//! Formats records as lines of text or JSON.

use std::collections::HashMap;
use std::fmt::{self, Display};
use std::io::{self, Write};

use derrno::codes::boot;
use derrno::log::Record;
use derrno::{Domain, Doubt, Lost, Status, Table};
use derrno_report::{mask_credentials, printable};
use serde_json::json;

use super::elf::{Firmware, Location};
use super::history::{Count, Entry, is_reset};
use crate::export;
use crate::show::{Styled, severity_style};

/// The maximum number of cached descriptions. A corrupt or hostile device can send any number of
/// distinct codes.
pub(super) const MAX_CACHED: usize = 1 << 14;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Style {
    Plain,
    Colored,
    Json,
}

pub(super) struct Printer<W> {
    pub(super) out: W,
    pub(super) firmware: Option<Firmware>,
    pub(super) keep_credentials: bool,
    /// The number of credentials masked in text between frames.
    pub(super) masked: u64,
    style: Style,
    /// The cached prefix and suffix of each code's output line.
    descriptions: HashMap<Status, (String, String)>,
}

impl<W: Write> Printer<W> {
    pub(super) fn new(out: W, style: Style, firmware: Option<Firmware>) -> Printer<W> {
        Printer {
            out,
            firmware,
            keep_credentials: false,
            masked: 0,
            style,
            descriptions: HashMap::new(),
        }
    }

    /// Prints text that the device sent between frames.
    pub(super) fn text(&mut self, text: &str) -> io::Result<()> {
        for line in text.lines() {
            let line = anstream::adapter::strip_str(line.trim_matches('\r')).to_string();
            let (line, masked) = if self.keep_credentials {
                (line, 0)
            } else {
                mask_credentials(&line)
            };
            self.masked += masked;
            let line = printable(&line);
            match self.style {
                Style::Json => writeln!(self.out, "{}", json!({ "text": line }))?,
                _ => writeln!(self.out, "{line}")?,
            }
        }
        Ok(())
    }

    pub(super) fn entry(&mut self, entry: &Entry<'_>) -> io::Result<()> {
        let record = entry.record;
        if let Some(firmware) = &mut self.firmware {
            if entry.is_restart {
                firmware.forget_boots();
            }
            firmware.observe(record);
        }
        if self.descriptions.len() > MAX_CACHED {
            self.descriptions.clear();
        }
        let Printer {
            out,
            firmware,
            style,
            descriptions,
            ..
        } = self;
        let (head, tail) = descriptions
            .entry(record.status)
            .or_insert_with(|| describe(record.status, *style));
        let location =
            firmware
                .as_mut()
                .and_then(|firmware| match (record.status.code(), &record.args[..]) {
                    (boot::PANIC, &[line, _, name, len]) => {
                        firmware.locate_panic(record.boot, line, name, len)
                    }
                    _ if record.site != 0 => firmware.locate(record.boot, record.site),
                    _ => None,
                });
        if *style == Style::Json {
            return write_json(out, entry, location, tail);
        }
        write_notices(out, entry)?;
        if record.count == 0 && record.status == boot::DROPPED {
            return Ok(());
        }
        write!(out, "{:>10} {head}", Seconds(record.time))?;
        if record.count != 1 {
            write!(
                out,
                " x{} until {}",
                record.count,
                Seconds(record.last_time)
            )?;
            if record.last_boot != record.boot {
                write!(out, " in boot {}", record.last_boot)?;
            }
        }
        write_details(out, record, location, firmware.as_mut())?;
        writeln!(out, "{tail}")
    }
}

/// Writes the restarts, losses and reboots that occurred between the previous record and this one.
fn write_notices(out: &mut impl Write, entry: &Entry<'_>) -> io::Result<()> {
    if entry.is_restart {
        writeln!(
            out,
            "-- the device lost its journal and started numbering again"
        )?;
    }
    if entry.missing > 0 {
        writeln!(
            out,
            "-- {} lost in transit",
            Count(entry.missing.into(), "event")
        )?;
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
    Ok(())
}

/// Writes the arguments and the call site. In the `boot` domain, the arguments have fixed meanings.
fn write_details(
    out: &mut impl Write,
    record: &Record,
    location: Option<Location>,
    firmware: Option<&mut Firmware>,
) -> io::Result<()> {
    let has_site = record.site != 0 || location.is_some();
    let site = Address(record.site, location);
    match (record.status.code(), &record.args[..]) {
        (_, [version, _]) if is_reset(record.status) => write!(out, " version {version}")?,
        (boot::PANIC, [line, ..]) if site.1.is_none() => write!(out, " on line {line}")?,
        (boot::PANIC, _) | (_, []) => {}
        (boot::FAULT, &[link, status, address]) => {
            // The link register points past the call, and its lowest bit selects Thumb mode.
            let call = firmware
                .and_then(|firmware| firmware.locate(record.boot, (link & !1).checked_sub(1)?));
            return write!(
                out,
                " at {site}, link register {}, status {status:#x}, address {address:#x}",
                Address(link, call)
            );
        }
        (_, args) => write!(out, " {args:?}")?,
    }
    if has_site {
        write!(out, " at {site}")
    } else {
        Ok(())
    }
}

fn write_json(
    out: &mut impl Write,
    entry: &Entry<'_>,
    location: Option<Location>,
    tail: &str,
) -> io::Result<()> {
    let Record {
        time,
        boot,
        count,
        last_time,
        last_boot,
        sequence,
        dropped,
        site,
        ..
    } = entry.record;
    let Entry {
        missing,
        is_restart,
        ..
    } = entry;
    let location = location.map(
        |at| json!({ "file": printable(&at.file), "line": at.line, "verified": at.is_verified }),
    );
    writeln!(
        out,
        "{{\"time\":{time},\"boot\":{boot},\"count\":{count},\"last_time\":{last_time},\"last_boot\":{last_boot},\
         \"sequence\":{sequence},\"dropped\":{dropped},\"missing\":{missing},\"restart\":{is_restart},\
         \"args\":{},\"site\":{site},\"location\":{}{tail}}}",
        json!(entry.record.args[..]),
        json!(location),
    )
}

fn describe(code: Status, style: Style) -> (String, String) {
    let verdict = code.verdict();
    let (text, message) = (printable(&code.to_string()), code.message().map(printable));
    if style == Style::Json {
        let fields = [
            ("code", json!(printable(&code.without_facts().to_string()))),
            ("domain", json!(printable(&code.domain().to_string()))),
            ("native", json!(code.native())),
            ("context", json!(code.context_number())),
            ("name", json!(code.name().map(printable))),
            ("kind", json!(verdict.kind().name())),
            ("advice", json!(verdict.advice().name())),
            ("effect", json!(verdict.effect().name())),
            ("severity", json!(verdict.severity().name())),
            ("origin", json!(verdict.origin().name())),
            ("lost", json!(verdict.lost().name())),
            ("message", json!(message)),
            ("listed", json!(!verdict.is_unlisted())),
            ("doubt", export::doubt(verdict)),
            ("facts", export::facts(code)),
        ];
        return (
            String::new(),
            fields
                .map(|(name, value)| format!(",\"{name}\":{value}"))
                .concat(),
        );
    }
    let color = if style == Style::Colored {
        severity_style(verdict.severity())
    } else {
        anstyle::Style::new()
    };
    let head = format!("{:7} {text}", Styled(color, verdict.severity()));
    let mut tail = String::new();
    // A reset or a crash is not the result of a request, so there is nothing to retry.
    if code.domain() != Domain::BOOT {
        tail = format!(
            ": {}, do {}, write {}",
            verdict.kind(),
            verdict.advice(),
            verdict.effect()
        );
        if ![Doubt::NONE, Doubt::UNKNOWN].contains(&verdict.doubt()) {
            let reasons: Vec<_> = verdict.doubt().names().collect();
            tail += &format!(" ({})", reasons.join(", "));
        }
        if verdict.lost() != Lost::NOTHING {
            tail += &format!(", lost {}", verdict.lost());
        }
    }
    match message.as_deref() {
        Some("") => {}
        Some(message) => tail += &format!(": {message}"),
        None if code.domain() >= Domain::FIRST_CUSTOM
            && Table::for_domain(code.domain()).is_none() =>
        {
            tail += ": custom code; use --table, or --elf for Rust firmware, to see its name";
        }
        None => tail += ": unknown code",
    }
    (head, tail)
}

/// A time in milliseconds, shown as seconds.
struct Seconds(u32);

impl Display for Seconds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = f.width().unwrap_or(0).saturating_sub(4);
        write!(f, "{:width$}.{:03}", self.0 / 1000, self.0 % 1000)
    }
}

/// A code address, shown as a source line when the line is known.
struct Address(u32, Option<Location>);

impl Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.1 {
            Some(at) => {
                write!(
                    f,
                    "{}:{}{}",
                    printable(&at.file),
                    at.line,
                    if at.is_verified { "" } else { "?" }
                )
            }
            None => write!(f, "{:#010x}", self.0),
        }
    }
}
