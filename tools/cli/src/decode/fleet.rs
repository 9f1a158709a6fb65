//! Reads the logs of many devices, for `--group` and `--parquet`.

use std::collections::HashMap;
use std::fmt::Display;
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;
use std::time::{Instant, SystemTime, UNIX_EPOCH};

use walkdir::WalkDir;

use super::history::{Count, Totals};
use super::interrupt::Interrupt;
use super::stream::{Item, Splitter};
use super::timeline::{Sink, Timeline};
use super::{Decode, report};
use crate::show::{Failure, Outcome, warn};

/// The maximum length of a line with `--lines`, in bytes.
const MAX_LINE: u64 = 16 << 20;

/// Receives the records of many devices.
pub(super) trait Collector: Sink {
    /// Starts a log, which was received at the given Unix time in milliseconds.
    fn begin(&mut self, device: &str, received: i64);

    /// Completes the output.
    fn finish(self) -> Result<(), Failure>;
}

/// Passes all logs to `collector`, and prints the summary.
pub(super) fn read(
    args: &Decode,
    interrupt: &Interrupt,
    collector: impl Collector,
    is_output: impl Fn(&Path) -> bool,
) -> Outcome {
    let start = Instant::now();
    let mut fleet = Fleet {
        collector,
        totals: Totals::default(),
        interrupt: interrupt.clone(),
        splitter: Splitter::default(),
        timelines: HashMap::new(),
        buffer: vec![0; 64 << 10],
        logs: 0,
        failed: 0,
    };
    let read = if args.lines {
        Fleet::lines
    } else {
        Fleet::file
    };
    for path in args.files.iter().take_while(|_| !interrupt.is_set()) {
        if path == Path::new("-") {
            read(&mut fleet, path)?;
            continue;
        }
        for entry in WalkDir::new(path)
            .into_iter()
            .take_while(|_| !interrupt.is_set())
        {
            match entry {
                Ok(entry) if entry.file_type().is_dir() || is_output(entry.path()) => {}
                Ok(entry) => read(&mut fleet, entry.path())?,
                Err(error) => fleet.skip(path.display(), error)?,
            }
        }
    }
    let Fleet {
        collector,
        totals,
        splitter,
        logs,
        failed,
        ..
    } = fleet;
    collector.finish()?;
    warn(format_args!(
        "{} in {:.1} s",
        Count(logs, "log"),
        start.elapsed().as_secs_f64()
    ));
    let status = report(&totals, &splitter.counts)?;
    if interrupt.is_set() {
        warn("interrupted; the output has the records that were read so far");
        return Ok(130);
    }
    Ok(if failed > 0 { 2 } else { status })
}

/// Reads logs into a collector. Its methods return only output errors; input errors are reported
/// and skipped.
struct Fleet<C> {
    collector: C,
    totals: Totals,
    interrupt: Interrupt,
    splitter: Splitter,
    /// With `--lines`, the messages from different devices are interleaved.
    timelines: HashMap<String, Timeline>,
    buffer: Vec<u8>,
    logs: u64,
    failed: u64,
}

impl<C: Collector> Fleet<C> {
    /// Reports an input that cannot be read. The other inputs are still read.
    fn skip(&mut self, what: impl Display, why: impl Display) -> io::Result<()> {
        self.failed += 1;
        warn(format_args!("{what}: {why}"));
        Ok(())
    }

    /// Reads one device's log file. The device name is taken from the file name.
    fn file(&mut self, path: &Path) -> io::Result<()> {
        let mut file = match self.interrupt.open(path) {
            Ok(file) => file,
            Err(error) => return self.skip(path.display(), error),
        };
        // On Windows, a pipe has no modification time.
        let written = file.file.metadata().and_then(|file| file.modified());
        let written = written.unwrap_or_else(|_| SystemTime::now());
        let since = written.duration_since(UNIX_EPOCH).unwrap_or_default();
        self.begin(&name(path), since.as_millis() as i64);
        let mut timeline = Timeline::default();
        let mut push = |item: Item<'_>| timeline.push(item, &mut self.totals, &mut self.collector);
        let error = loop {
            match file.read(&mut self.buffer) {
                Ok(0) => break None,
                Ok(read) => self.splitter.push(&self.buffer[..read], &mut push)?,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => break Some(error),
            }
        };
        self.splitter.finish(&mut push)?;
        timeline.flush(&mut self.totals, &mut self.collector)?;
        error.map_or(Ok(()), |error| self.skip(path.display(), error))
    }

    /// Reads lines that each contain a time, a device name and hex-encoded bytes.
    fn lines(&mut self, path: &Path) -> io::Result<()> {
        let mut file = match self.interrupt.open(path) {
            Ok(file) => BufReader::new(file),
            Err(error) => return self.skip(path.display(), error),
        };
        for number in 1_u64.. {
            let mut line = Vec::new();
            match file.by_ref().take(MAX_LINE).read_until(b'\n', &mut line) {
                Ok(0) => break,
                Ok(len) if (len as u64) < MAX_LINE => {}
                Ok(_) => return self.skip(path.display(), "a line is longer than 16 MiB"),
                Err(error) => return self.skip(path.display(), error),
            }
            let Some((received, name, bytes)) =
                std::str::from_utf8(&line).ok().and_then(parse_line)
            else {
                let place = format!("{}:{number}", path.display());
                self.skip(place, "expected a time, a device name and bytes in hex")?;
                continue;
            };
            self.begin(name, received);
            let timeline = self.timelines.entry(name.to_owned()).or_default();
            let mut push =
                |item: Item<'_>| timeline.push(item, &mut self.totals, &mut self.collector);
            self.splitter.push(&bytes, &mut push)?;
            self.splitter.finish(&mut push)?;
            timeline.flush(&mut self.totals, &mut self.collector)?;
        }
        Ok(())
    }

    fn begin(&mut self, device: &str, received: i64) {
        self.collector.begin(device, received);
        self.logs += 1;
    }
}

/// Returns a file's name without an extension such as `.log`. A name such as `10.0.0.7` is left
/// intact.
fn name(path: &Path) -> String {
    if path == Path::new("-") {
        return "stdin".into();
    }
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    match name.rsplit_once('.') {
        Some((name, ending))
            if !name.is_empty() && ending.starts_with(|c: char| c.is_ascii_alphabetic()) =>
        {
            name.to_owned()
        }
        _ => name.into_owned(),
    }
}

/// Parses a line into a time in milliseconds, a device name and the decoded bytes.
fn parse_line(line: &str) -> Option<(i64, &str, Vec<u8>)> {
    let (time, rest) = line.trim_end_matches(['\r', '\n']).split_once(' ')?;
    let (name, hex) = rest.rsplit_once(' ')?;
    let digit = |byte: &u8| char::from(*byte).to_digit(16).map(|digit| digit as u8);
    let byte = |pair: &[u8]| match pair {
        [high, low] => Some(digit(high)? << 4 | digit(low)?),
        _ => None,
    };
    let bytes = hex.as_bytes().chunks(2).map(byte).collect::<Option<_>>()?;
    Some(((time.parse::<f64>().ok()? * 1000.0) as i64, name, bytes))
}
