//! `--parquet`: what many devices logged, as one table.

use std::collections::HashMap;
use std::fmt::Display;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read, Write, stderr};
use std::path::{Path, PathBuf};
use std::time::{Instant, UNIX_EPOCH};

use derrno::Code;
use derrno::log::Record;
use walkdir::WalkDir;

use super::{Decode, Decoder, Sink};
use crate::output;
use crate::parquet::{Cell, Table};
use crate::show::Outcome;

/// The columns; names and order are stable, new ones come at the end.
const COLUMNS: [&str; 11] = [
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
];

/// The table, and what its next rows share.
struct Rows {
    table: Table,
    device: Cell,
    received: Cell,
    /// What each code says, put together once.
    words: HashMap<Code, [Cell; 6]>,
}

impl Sink for Rows {
    fn record(&mut self, record: &Record) -> io::Result<()> {
        let text = |text: &str| Cell::Text(text.into());
        if self.words.len() > 1 << 16 {
            self.words.clear(); // numbers without a row may be many
        }
        let code = record.code;
        let words = self.words.entry(code).or_insert_with(|| {
            let verdict = code.verdict();
            let (kind, advice, effect) =
                (verdict.kind().name(), verdict.advice().name(), verdict.effect().name());
            [&code.to_string(), kind, advice, effect, verdict.severity().name(), verdict.lost().name()]
                .map(text)
        });
        let args: Vec<_> = record.args.iter().map(u32::to_string).collect();
        let own = [
            self.device.clone(),
            self.received.clone(),
            Cell::Number(record.time.into()),
            Cell::Number(record.count.into()),
            if args.is_empty() { Cell::Null } else { text(&args.join(" ")) },
        ];
        self.table.push(own.into_iter().chain(words.iter().cloned()))
    }

    fn text(&mut self, _: &[u8]) {}
}

/// Reads all logs, and writes one table.
pub(super) fn decode(args: &Decode, path: &Path) -> Outcome {
    let begun = Instant::now();
    let stdin = [PathBuf::from("-")];
    let inputs = if args.files.is_empty() { &stdin[..] } else { &args.files };
    output::check(path, b"PAR1", inputs)?;
    let rows = Rows {
        table: Table::new(&COLUMNS, path)?,
        device: Cell::Null,
        received: Cell::Null,
        words: HashMap::new(),
    };
    let mut fleet =
        Fleet { rows, decoder: Decoder::default(), buffer: vec![0; 64 << 10], logs: 0, failed: 0 };
    // The output may be inside an input directory.
    let written = std::fs::metadata(path).ok().filter(|file| file.is_file());
    let is_output = |input: &Path| written.as_ref().is_some_and(|file| output::is_same_file(input, file));
    for path in inputs {
        for entry in WalkDir::new(if path == Path::new("-") { Path::new("/dev/stdin") } else { path }) {
            match entry {
                Ok(entry) if entry.file_type().is_dir() || is_output(entry.path()) => {}
                Ok(entry) if args.lines => fleet.lines(entry.path())?,
                Ok(entry) => fleet.file(entry.path())?,
                Err(error) => fleet.skip(path.display(), error)?,
            }
        }
    }
    let Fleet { rows, decoder, logs, failed, .. } = fleet;
    rows.table.finish()?;
    let (summary, lost) = decoder.tally.summary();
    writeln!(stderr(), "derrno: {logs} logs in {:.1} s: {summary}", begun.elapsed().as_secs_f64())?;
    Ok(if failed > 0 { 2 } else { u8::from(lost) })
}

/// The logs that were read, into a table. An error of its functions is one of the output.
struct Fleet {
    rows: Rows,
    decoder: Decoder,
    buffer: Vec<u8>,
    logs: u64,
    failed: u64,
}

impl Fleet {
    /// Says what could not be read. The others are read all the same.
    fn skip(&mut self, what: impl Display, why: impl Display) -> io::Result<()> {
        self.failed += 1;
        writeln!(stderr(), "derrno: {what}: {why}")
    }

    /// Reads the log of the device whose name the file has.
    fn file(&mut self, path: &Path) -> io::Result<()> {
        let open = || {
            let file = File::open(path)?;
            let written = file.metadata()?.modified()?;
            Ok((file, written.duration_since(UNIX_EPOCH).map_or(0, |since| since.as_millis())))
        };
        let (mut file, written) = match open() {
            Ok(file) => file,
            Err::<_, io::Error>(error) => return self.skip(path.display(), error),
        };
        self.begin(&name(path), written as i64);
        loop {
            match file.read(&mut self.buffer) {
                Ok(read) => {
                    self.decoder.read(&self.buffer[..read], &mut self.rows)?;
                    if read == 0 {
                        return Ok(());
                    }
                }
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => {
                    self.decoder.read(&[], &mut self.rows)?;
                    return self.skip(path.display(), error);
                }
            }
        }
    }

    /// Reads lines with the time, the name and the bytes of a device.
    fn lines(&mut self, path: &Path) -> io::Result<()> {
        let mut file = match File::open(path) {
            Ok(file) => BufReader::new(file),
            Err(error) => return self.skip(path.display(), error),
        };
        let mut line = String::new();
        for number in 1_u64.. {
            line.clear();
            match file.read_line(&mut line) {
                Ok(0) => break,
                Ok(_) => {}
                Err(error) => return self.skip(path.display(), error),
            }
            let Some((received, name, bytes)) = parts(&line) else {
                self.skip(
                    format_args!("{}:{number}", path.display()),
                    "no line of a time, a name, and bytes in hex",
                )?;
                continue;
            };
            self.begin(name, received);
            self.decoder.read(&bytes, &mut self.rows)?;
            if !bytes.is_empty() {
                self.decoder.read(&[], &mut self.rows)?;
            }
        }
        Ok(())
    }

    fn begin(&mut self, device: &str, received: i64) {
        self.rows.device = Cell::Text(device.into());
        self.rows.received = Cell::Number(received);
        self.logs += 1;
    }
}

/// The name of a file, without an ending such as `.log`. That of `10.0.0.7` is whole.
fn name(path: &Path) -> String {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    match name.rsplit_once('.') {
        Some((name, ending)) if !name.is_empty() && ending.starts_with(|c: char| c.is_ascii_alphabetic()) => {
            name.to_owned()
        }
        _ => name.into_owned(),
    }
}

/// A time in milliseconds, the name of a device, and its bytes.
fn parts(line: &str) -> Option<(i64, &str, Vec<u8>)> {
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
