//! `derrno decode`: frames of records in, one line each out. Memory does not grow with the input.

#[cfg(feature = "parquet")]
mod fleet;
mod frames;
#[cfg(test)]
mod tests;

use std::fs::File;
use std::io::{self, ErrorKind, IsTerminal, Read, Write, stderr, stdin, stdout};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anstream::{AutoStream, ColorChoice};
use derrno::log::{MAX_FRAME, Record};
use indicatif::{ProgressBar, ProgressStyle};
use rustix::termios::{OptionalActions, tcgetattr, tcsetattr};

use self::frames::{Event, Frames, Why};
use crate::record::Printer;
use crate::show::{Failure, Outcome};

/// What `derrno decode` is told.
#[derive(clap::Args)]
pub(crate) struct Decode {
    /// A file or a serial device; standard input when it is missing or `-`. With --parquet many files, and folders of them
    files: Vec<PathBuf>,
    /// Wait for more at the end of a file, and report each loss when it is found
    #[arg(long)]
    follow: bool,
    /// Print an object of JSON per line
    #[arg(long)]
    json: bool,
    /// Ticks a second of the device's clock: print seconds instead of ticks
    #[arg(long, value_name = "HZ", value_parser = clap::value_parser!(u32).range(1..))]
    tick_hz: Option<u32>,
    /// Set the speed of a serial device; without it the speed stays as it is
    #[arg(long)]
    baud: Option<u32>,
    /// Write the records of many devices to a file, as a table for DuckDB, ClickHouse, Polars or Spark; - for standard output
    ///
    /// Each file is what one device logged, and has its name: `pump-7.log` is that of `pump-7`. The columns are device,
    /// received (when the file was written), time (ticks of the device), count, args, and code, kind, advice, effect, severity
    /// and lost as in `derrno export`. Requires a build with `--features parquet`.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["follow", "json", "tick_hz", "baud"])]
    parquet: Option<PathBuf>,
    /// With --parquet: read lines of a time (seconds since 1970), a device's name, and bytes in hex, as `mosquitto_sub -F '%U %t %x'` prints them
    #[arg(long, requires = "parquet")]
    lines: bool,
}

/// The reasons why bytes are skipped; the last is for those that a later core adds.
const WHYS: [(Option<Why>, &str); 6] = [
    (Some(Why::Garbage), "garbage"),
    (Some(Why::Checksum), "failed checksum"),
    (Some(Why::TooLong), "too long"),
    (Some(Why::NewerVersion), "newer version"),
    (Some(Why::Truncated), "truncated"),
    (None, "other"),
];

/// What became of the bytes: each is counted once.
#[derive(Default)]
struct Tally {
    records: u64,
    bytes: u64,
    idle: u64,
    text: u64,
    /// How many stretches, and bytes, by the place in `WHYS`.
    lost: [(u64, u64); WHYS.len()],
}

impl Tally {
    fn position(&self) -> u64 {
        self.bytes + self.idle + self.text + self.lost.iter().map(|(_, bytes)| bytes).sum::<u64>()
    }

    fn skip(&mut self, why: Why, bytes: u64) -> &'static str {
        let place = WHYS.iter().position(|(one, _)| *one == Some(why)).unwrap_or(WHYS.len() - 1);
        self.lost[place].0 += 1;
        self.lost[place].1 += bytes;
        WHYS[place].1
    }

    /// The last line on standard error, and whether anything was lost.
    fn summary(&self) -> (String, bool) {
        let mut text = format!("{} records in {} bytes, ", self.records, self.bytes);
        if self.text > 0 {
            text += &format!("{} bytes of text, ", self.text);
        }
        text += &format!("{} idle bytes, ", self.idle);
        let lost: Vec<_> = self
            .lost
            .iter()
            .zip(WHYS)
            .filter(|((times, _), _)| *times != 0)
            .map(|((times, bytes), (_, why))| format!("{times} {why} ({bytes} bytes)"))
            .collect();
        text +=
            &if lost.is_empty() { "nothing lost".to_owned() } else { format!("lost: {}", lost.join(", ")) };
        (text, !lost.is_empty())
    }
}

/// Where records go, and the text between them.
trait Sink {
    fn record(&mut self, record: &Record) -> io::Result<()>;
    fn text(&mut self, text: &[u8]);
}

impl Sink for Printer {
    fn record(&mut self, record: &Record) -> io::Result<()> {
        self.line(record);
        Ok(())
    }

    fn text(&mut self, text: &[u8]) {
        Printer::text(self, text);
    }
}

/// The bytes since the last event. Text that a program prints between its frames is passed on.
#[derive(Default)]
struct Between {
    kept: Vec<u8>,
    /// How many bytes were passed on already, and whether the others are no text.
    passed: u64,
    noise: bool,
}

impl Between {
    /// How long a line is waited for.
    const LONGEST: usize = 4096;

    /// Keeps bytes, and passes on what is no part of a frame for sure: whole lines that are longer than one.
    fn add(&mut self, bytes: &[u8], sink: &mut impl Sink) {
        if self.noise {
            return;
        }
        self.kept.extend(bytes);
        let end = match self.kept.iter().rposition(|byte| *byte == b'\n') {
            Some(at) => at + 1,
            None if self.kept.len() > Self::LONGEST => self.kept.len(),
            None => return,
        };
        if self.kept.len() < MAX_FRAME {
            return;
        }
        let rest = self.kept.split_off(end);
        self.noise = !is_text(&self.kept);
        if !self.noise {
            sink.text(&self.kept);
            self.passed += end as u64;
            self.kept = rest;
        }
    }

    /// The end of a stretch that holds no record: how many bytes of it were text.
    fn end(&mut self, bytes: &[u8], sink: &mut impl Sink) -> u64 {
        let Between { mut kept, mut passed, noise } = std::mem::take(self);
        kept.extend(bytes);
        let text = kept.strip_suffix(&[0]).unwrap_or(&kept);
        // What is left of a frame may be a few bytes that are characters as well.
        let letters = text.iter().filter(|byte| byte.is_ascii_alphanumeric()).count();
        if !noise && is_text(text) && (passed > 0 || letters > 3) {
            if !text.is_empty() {
                sink.text(text);
            }
            passed += kept.len() as u64;
        }
        passed
    }
}

/// Whether bytes are characters that programs print.
fn is_text(bytes: &[u8]) -> bool {
    let prints = |c: char| !c.is_control() || matches!(c, '\t' | '\r' | '\n' | '\u{1b}');
    std::str::from_utf8(bytes).is_ok_and(|text| text.chars().all(prints))
}

/// Reads what one device logged.
#[derive(Default)]
struct Decoder {
    /// Whether to report each loss when it is found.
    reports: bool,
    frames: Frames,
    between: Between,
    tally: Tally,
}

impl Decoder {
    /// Takes the next bytes; none at the end.
    fn read(&mut self, bytes: &[u8], sink: &mut impl Sink) -> io::Result<()> {
        let Decoder { reports, frames, between, tally } = self;
        let (mut rest, is_end) = (bytes, bytes.is_empty());
        loop {
            let before = rest;
            let event = if is_end { frames.finish() } else { frames.next(&mut rest) };
            let used = &before[..before.len() - rest.len()];
            let offset = tally.position();
            match event {
                Some(Event::Record { record, bytes }) => {
                    *between = Between::default();
                    tally.records += 1;
                    tally.bytes += bytes as u64;
                    sink.record(&record)?;
                }
                Some(Event::Skipped { why, bytes }) => {
                    let text = between.end(used, sink);
                    tally.text += text;
                    if bytes as u64 > text {
                        let why = tally.skip(why, bytes as u64 - text);
                        if *reports {
                            writeln!(stderr(), "derrno: {why}: {bytes} bytes at {offset}")?;
                        }
                    }
                }
                Some(Event::Idle { bytes }) => tally.idle += bytes as u64,
                None => {
                    between.add(used, sink);
                    return Ok(());
                }
            }
        }
    }
}

/// Opens the input, and sets a serial device to hand over the bytes as they come.
fn open(args: &Decode) -> io::Result<(Box<dyn Read>, Option<u64>)> {
    let file: Box<dyn Read> = match args.files.first() {
        Some(path) if path != Path::new("-") => {
            let file = File::open(path)?;
            let about = file.metadata()?;
            if about.is_file() {
                return Ok((Box::new(file), Some(about.len())));
            }
            if file.is_terminal() {
                raw(&file, args.baud)?;
            }
            Box::new(file)
        }
        _ => {
            if stdin().is_terminal() {
                raw(&stdin(), args.baud)?;
            }
            Box::new(stdin().lock())
        }
    };
    Ok((file, None))
}

fn raw(device: &impl rustix::fd::AsFd, baud: Option<u32>) -> io::Result<()> {
    let mut settings = tcgetattr(device)?;
    settings.make_raw();
    if let Some(baud) = baud {
        settings.set_speed(baud)?;
    }
    Ok(tcsetattr(device, OptionalActions::Now, &settings)?)
}

/// A bar for a file that takes a while, where it does not get between the lines.
fn progress(len: Option<u64>) -> ProgressBar {
    match len {
        Some(len) if len > 16 << 20 && !stdout().is_terminal() => {
            let style = ProgressStyle::with_template("{bar:40} {bytes}/{total_bytes} {bytes_per_sec} {eta}");
            ProgressBar::new(len).with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
        }
        _ => ProgressBar::hidden(),
    }
}

/// Runs `derrno decode`.
pub(crate) fn decode(args: &Decode) -> Outcome {
    #[cfg(feature = "parquet")]
    if let Some(path) = &args.parquet {
        return fleet::decode(args, path);
    }
    #[cfg(not(feature = "parquet"))]
    if args.parquet.is_some() {
        return Err(Failure::missing_feature("parquet"));
    }
    if args.files.len() > 1 {
        return Err(Failure::Usage(
            "one log at a time, or those of many devices with --parquet FILE".to_owned(),
        ));
    }
    let name = args.files.first().map_or("-".into(), |path| path.display().to_string());
    let failed = |error| Failure::Io(name.clone(), error);
    let (mut input, len) = open(args).map_err(failed)?;
    let bar = progress(len);
    let mut out = stdout().lock();
    let colours = AutoStream::choice(&out) != ColorChoice::Never;
    let mut printer = Printer::new(args.json, args.tick_hz, colours);
    let mut decoder = Decoder { reports: args.follow, ..Decoder::default() };
    let mut buffer = vec![0; 64 << 10];
    loop {
        let read = match input.read(&mut buffer) {
            Ok(0) if args.follow && len.is_some() => {
                std::thread::sleep(Duration::from_millis(100));
                continue;
            }
            Ok(read) => read,
            Err(error) if error.kind() == ErrorKind::Interrupted => continue,
            // The other end of a serial line has hung up.
            Err(error)
                if len.is_none() && error.raw_os_error() == Some(rustix::io::Errno::IO.raw_os_error()) =>
            {
                0
            }
            Err(error) => return Err(failed(error)),
        };
        decoder.read(&buffer[..read], &mut printer)?;
        // What was read is shown before more is waited for.
        out.write_all(&printer.lines)?;
        printer.lines.clear();
        bar.inc(read as u64);
        if read == 0 {
            break;
        }
        if read < buffer.len() {
            out.flush()?;
        }
    }
    bar.finish_and_clear();
    let (summary, lost) = decoder.tally.summary();
    writeln!(stderr(), "derrno: {summary}")?;
    Ok(u8::from(lost))
}
