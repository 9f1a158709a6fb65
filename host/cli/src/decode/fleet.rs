//! `--parquet`: writes the records from multiple devices to a single table.

use std::collections::HashMap;
use std::fmt::Display;
use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};
use std::time::{Instant, UNIX_EPOCH};

use derrno::Status;
use walkdir::WalkDir;

use super::history::{Count, History, Totals};
use super::interrupt::Interrupt;
use super::print::MAX_CACHED;
use super::stream::{Item, Splitter};
use super::{Decode, report};
use crate::parquet::{Cell, Table};
use crate::show::{Outcome, warn};
use crate::{export, output};

/// The columns. Their names and order are stable, and new ones are appended.
const COLUMNS: [&str; 20] = [
    "binary device (UTF8)",
    "int64 received (TIMESTAMP(MILLIS,true))",
    "int64 time",
    "int64 count",
    "binary args (UTF8)",
    "binary code (UTF8)",
    "binary kind (UTF8)",
    "binary advice (UTF8)",
    "binary effect (UTF8)",
    "binary severity (UTF8)",
    "binary lost (UTF8)",
    "int64 boot",
    "int64 last_time",
    "int64 last_boot",
    "int64 sequence",
    "int64 dropped",
    "int64 missing",
    "int64 site",
    "binary doubt (UTF8)",
    "binary facts (UTF8)",
];

/// The output table, and the cell values shared by the rows that are written next.
struct Rows {
    table: Table,
    device: Cell,
    received: Cell,
    verdicts: HashMap<Status, ([Cell; 6], [Cell; 2])>,
    totals: Totals,
}

impl Rows {
    fn push(&mut self, item: Item<'_>, history: &mut History) -> io::Result<()> {
        let Item::Record(record) = item else {
            return Ok(());
        };
        let Some(entry) = history.add(record, &mut self.totals) else {
            return Ok(());
        };
        let text = |text: &str| Cell::Text(text.into());
        let number = |number: u32| Cell::Number(number.into());
        if self.verdicts.len() > MAX_CACHED {
            self.verdicts.clear();
        }
        let code = record.status;
        let (verdict, doubt_and_facts) = self.verdicts.entry(code).or_insert_with(|| {
            let verdict = code.verdict();
            let (kind, advice, effect) = (
                verdict.kind().name(),
                verdict.advice().name(),
                verdict.effect().name(),
            );
            let optional = |names: serde_json::Value| names.as_str().map_or(Cell::Null, text);
            let cells = [
                // Without the facts, the code can be joined with the output of `derrno export`.
                &code.without_facts().to_string(),
                kind,
                advice,
                effect,
                verdict.severity().name(),
                verdict.lost().name(),
            ];
            (
                cells.map(text),
                [export::doubt(verdict), export::facts(code)].map(optional),
            )
        });
        let args: Vec<_> = record.args.iter().map(u32::to_string).collect();
        let event = [
            self.device.clone(),
            self.received.clone(),
            number(record.time),
            number(record.count),
            if args.is_empty() {
                Cell::Null
            } else {
                text(&args.join(" "))
            },
        ];
        let numbering = [
            record.boot.into(),
            record.last_time,
            record.last_boot.into(),
            record.sequence,
            record.dropped,
            entry.missing,
            record.site,
        ];
        self.table.push(
            event
                .into_iter()
                .chain(verdict.iter().cloned())
                .chain(numbering.map(number))
                .chain(doubt_and_facts.iter().cloned()),
        )
    }
}

/// Reads all logs and writes one table.
pub(super) fn decode(args: &Decode, path: &Path) -> Outcome {
    let start = Instant::now();
    let stdin = [PathBuf::from("-")];
    let inputs = if args.files.is_empty() {
        &stdin[..]
    } else {
        &args.files
    };
    output::check(path, b"PAR1", inputs)?;
    let interrupt = Interrupt::register()?;
    let rows = Rows {
        table: Table::new(&COLUMNS, path)?,
        device: Cell::Null,
        received: Cell::Null,
        verdicts: HashMap::new(),
        totals: Totals::default(),
    };
    let mut fleet = Fleet {
        rows,
        interrupt: interrupt.clone(),
        splitter: Splitter::default(),
        histories: HashMap::new(),
        buffer: vec![0; 64 << 10],
        logs: 0,
        failed: 0,
    };
    // The output file may be inside an input directory.
    let written = [
        std::fs::metadata(path),
        fleet.rows.table.output.file().metadata(),
    ];
    let is_output = |input: &Path| {
        written
            .iter()
            .flatten()
            .any(|file| file.is_file() && output::is_same_file(input, file))
    };
    for path in inputs {
        let entries = WalkDir::new(if path == Path::new("-") {
            Path::new("/dev/stdin")
        } else {
            path
        });
        for entry in entries.into_iter().take_while(|_| !interrupt.is_set()) {
            match entry {
                Ok(entry) if entry.file_type().is_dir() || is_output(entry.path()) => {}
                Ok(entry) if args.lines => fleet.lines(entry.path())?,
                Ok(entry) => fleet.file(entry.path())?,
                Err(error) => fleet.skip(path.display(), error)?,
            }
        }
    }
    let Fleet {
        rows,
        splitter,
        logs,
        failed,
        ..
    } = fleet;
    rows.table.finish()?;
    warn(format_args!(
        "{} in {:.1} s",
        Count(logs, "log"),
        start.elapsed().as_secs_f64()
    ));
    let status = report(&rows.totals, &splitter.counts)?;
    if interrupt.is_set() {
        warn("interrupted; the table has the records that were read so far");
        return Ok(130);
    }
    Ok(if failed > 0 { 2 } else { status })
}

/// Reads logs into the table. Its methods return only output errors; input errors are reported and
/// skipped.
struct Fleet {
    rows: Rows,
    interrupt: Interrupt,
    splitter: Splitter,
    /// With `--lines`, the messages from different devices are interleaved.
    histories: HashMap<String, History>,
    buffer: Vec<u8>,
    logs: u64,
    failed: u64,
}

impl Fleet {
    /// Reports an input that cannot be read. The other inputs are still read.
    fn skip(&mut self, what: impl Display, why: impl Display) -> io::Result<()> {
        self.failed += 1;
        warn(format_args!("{what}: {why}"));
        Ok(())
    }

    /// Reads one device's log file. The device name is taken from the file name.
    fn file(&mut self, path: &Path) -> io::Result<()> {
        let open = || {
            let file = self.interrupt.open(path)?;
            let written = file.file.metadata()?.modified()?;
            Ok((
                file,
                written
                    .duration_since(UNIX_EPOCH)
                    .map_or(0, |since| since.as_millis()),
            ))
        };
        let (mut file, written) = match open() {
            Ok(file) => file,
            Err::<_, io::Error>(error) => return self.skip(path.display(), error),
        };
        self.begin(&name(path), written as i64);
        let mut history = History::default();
        let mut push = |item: Item<'_>| self.rows.push(item, &mut history);
        let error = loop {
            match file.read(&mut self.buffer) {
                Ok(0) => break None,
                Ok(read) => self.splitter.push(&self.buffer[..read], &mut push)?,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => break Some(error),
            }
        };
        self.splitter.finish(&mut push)?;
        error.map_or(Ok(()), |error| self.skip(path.display(), error))
    }

    /// Reads lines that each contain a time, a device name and hex-encoded bytes.
    fn lines(&mut self, path: &Path) -> io::Result<()> {
        let file = match self.interrupt.open(path) {
            Ok(file) => BufReader::new(file),
            Err(error) => return self.skip(path.display(), error),
        };
        for (number, line) in (1_u64..).zip(file.split(b'\n')) {
            let line = match line {
                Ok(line) => line,
                Err(error) => return self.skip(path.display(), error),
            };
            let Some((received, name, bytes)) =
                std::str::from_utf8(&line).ok().and_then(parse_line)
            else {
                let place = format!("{}:{number}", path.display());
                self.skip(place, "expected a time, a device name and bytes in hex")?;
                continue;
            };
            self.begin(name, received);
            let history = self.histories.entry(name.to_owned()).or_default();
            let mut push = |item: Item<'_>| self.rows.push(item, history);
            self.splitter.push(&bytes, &mut push)?;
            self.splitter.finish(&mut push)?;
        }
        Ok(())
    }

    fn begin(&mut self, device: &str, received: i64) {
        self.rows.device = Cell::Text(device.into());
        self.rows.received = Cell::Number(received);
        self.logs += 1;
    }
}

/// Returns a file's name without an extension such as `.log`. A name such as `10.0.0.7` is left
/// intact.
fn name(path: &Path) -> String {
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
