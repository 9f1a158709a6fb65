//! `--follow`: prints each event as it is logged, and prints the counts periodically.

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant, SystemTime};

use derrno::Effect;
use derrno_text::report::{Log, check_text, decode};
use derrno_text::{Meaning, Scanner};

use super::{Scan, exit_status, print};
use crate::os::{self, FileId, wait_readable};
use crate::show::{Failure, Outcome, warn};

/// How often files are checked for new lines.
const POLL: Duration = Duration::from_millis(100);
/// How long a renamed file stays open after its last line. The logging process keeps writing to the
/// renamed file until the process reopens its log.
const LINGER: Duration = Duration::from_secs(60);
/// The maximum number of bytes to read from one input before the next input is polled.
const CHUNK: usize = 64 << 10;
/// The number of bytes that are re-read to detect that a file was truncated and has since grown
/// again.
const TAIL: usize = 1024;

/// An open input.
struct Source<'a> {
    path: PathBuf,
    file: File,
    log: Log<'a>,
    state: State,
    offset: u64,
    /// The bytes before `offset`.
    tail: Vec<u8>,
    /// When `tail` was last compared with the file.
    checked: SystemTime,
}

#[derive(Clone, Copy, PartialEq)]
enum State {
    /// A regular file whose path still refers to the same file.
    Current,
    /// A file that was replaced, and the time at which it last had new data.
    Renamed(Instant),
    /// Standard input, a pipe or a device. It is read until end of file.
    Stream,
    Closed,
}

impl<'a> Source<'a> {
    fn open(path: &Path, mut log: Log<'a>) -> io::Result<Source<'a>> {
        let file = os::open_input(path)?;
        let is_file = path != Path::new("-") && file.metadata()?.is_file();
        log.begin(&path.display().to_string());
        let state = if is_file {
            State::Current
        } else {
            State::Stream
        };
        Ok(Source {
            path: path.into(),
            file,
            log,
            state,
            offset: 0,
            tail: Vec::new(),
            checked: SystemTime::now(),
        })
    }

    /// Returns whether the path now refers to a different file.
    fn is_replaced(&self) -> bool {
        self.state == State::Current
            && FileId::of_path(&self.path)
                .is_some_and(|named| Some(named) != FileId::of_file(&self.file))
    }

    /// Reads one chunk, and returns `true` if more data may be available.
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<bool> {
        let fresh = if self.state == State::Stream {
            let is_readable = wait_readable(&[&self.file], Duration::ZERO)?;
            let len = if is_readable {
                self.file.read(buffer)?
            } else {
                0
            };
            if is_readable && len == 0 {
                self.state = State::Closed;
            }
            0..len
        } else {
            // A single call reads both the old and the new bytes, so a truncation cannot occur
            // between the two.
            let len = os::read_at(&self.file, buffer, self.offset - self.tail.len() as u64)?;
            if !buffer[..len].starts_with(&self.tail) {
                self.recover();
                return Ok(true);
            }
            let start = self.tail.len();
            self.tail = buffer[len.saturating_sub(TAIL)..len].to_vec();
            self.checked = SystemTime::now();
            start..len
        };
        let has_more = fresh.end == buffer.len();
        if self.offset == 0 {
            check_text(&buffer[fresh.clone()])?;
        }
        match self.state {
            State::Renamed(_) if !fresh.is_empty() => self.state = State::Renamed(Instant::now()),
            State::Renamed(since) if since.elapsed() > LINGER => self.state = State::Closed,
            _ => {}
        }
        self.offset += fresh.len() as u64;
        self.log.push(&buffer[fresh]);
        if !has_more {
            self.log.flush();
        }
        Ok(has_more)
    }

    /// Rewinds the file after a truncation. Any unread lines are first recovered from logrotate's
    /// copy.
    fn recover(&mut self) {
        let name = self.path.display().to_string();
        let result = match self.find_copy() {
            Some(mut copy) => loop {
                match self.log.read(&mut copy) {
                    Ok(1..) => {}
                    end => break end.map(drop),
                }
            },
            None => Err(io::Error::other("no rotated copy was found")),
        };
        if let Err(error) = result {
            warn(format_args!(
                "{name} was truncated, and its last lines may be lost: {error}"
            ));
        }
        self.log.begin(&name);
        self.offset = 0;
        self.tail.clear();
    }

    /// Finds a recent file such as `app.log.1` or `app-2.log.gz` that continues from the last
    /// position read in `app.log`, and returns a reader for its unread part.
    fn find_copy(&self) -> Option<Box<dyn Read>> {
        let stem = self.path.file_stem()?.as_encoded_bytes();
        let directory = self.path.with_file_name(".");
        // File system timestamps can have a coarse resolution.
        let since = self.checked - Duration::from_secs(2);
        let mut copies = Vec::new();
        for entry in fs::read_dir(directory).ok()?.flatten() {
            let name = entry.file_name();
            if name.as_encoded_bytes().starts_with(stem)
                && Some(name.as_os_str()) != self.path.file_name()
                && let Ok(file) = entry.metadata()
                && let Ok(modified) = file.modified()
                && file.is_file()
                && modified >= since
            {
                copies.push((modified, entry.path()));
            }
        }
        copies.sort();
        copies.iter().rev().find_map(|(_, path)| {
            let mut copy = decode(File::open(path).ok()?).ok()?;
            io::copy(
                &mut copy.by_ref().take(self.offset - self.tail.len() as u64),
                &mut io::sink(),
            )
            .ok()?;
            let mut tail = vec![0; self.tail.len()];
            copy.read_exact(&mut tail).ok()?;
            (tail == self.tail).then_some(copy)
        })
    }
}

/// Prints events, and limits how many are printed for each code between summaries.
struct Printer<'a> {
    args: &'a Scan,
    printed: HashMap<Meaning, u64>,
    messages: print::Messages,
}

impl Printer<'_> {
    fn events(&mut self, log: &mut Log<'_>, out: &mut impl Write) -> Result<(), Failure> {
        let repeats = self
            .args
            .repeats
            .unwrap_or(if self.args.json { u64::MAX } else { 10 });
        for event in log.take_events() {
            let printed = self
                .printed
                .entry(event.meaning.without_facts())
                .or_default();
            *printed += 1;
            if self.args.metrics || *printed > repeats {
                continue;
            }
            if self.args.json {
                print::json_line(&print::event(&event, &mut self.messages), out)?;
                continue;
            }
            let title = match event.meaning {
                Meaning::Status(code) => format!("{code}  {}", code.verdict().kind()),
                Meaning::Notice(notice) => notice.to_string(),
            };
            let doubt = match event.meaning.verdict().effect() {
                Effect::MaybeApplied => ", maybe_applied",
                _ => "",
            };
            writeln!(
                out,
                "{title}{doubt}: {}:{}: {}",
                event.line.file, event.line.line, event.line.text
            )?;
            if *printed == repeats {
                writeln!(
                    out,
                    "(further lines with this code are counted but not printed)"
                )?;
            }
        }
        Ok(())
    }
}

/// Follows regular files indefinitely, and other inputs until they end.
pub(super) fn follow(
    args: &Scan,
    scanner: &Scanner,
    files: &[PathBuf],
    out: &mut impl Write,
) -> Outcome {
    let new_log = || Log::new(scanner, args.options());
    let fail = |log: &mut Log<'_>, path: &Path, error: &io::Error| {
        warn(format_args!("{}: {error}", path.display()));
        log.fail(&path.display().to_string(), error);
    };
    let mut closed = new_log();
    let mut sources = Vec::new();
    for path in files {
        match Source::open(path, new_log()) {
            Ok(source) => sources.push(source),
            Err(error) => fail(&mut closed, path, &error),
        }
    }
    // Reading a stream blocks on Windows, which would delay everything else indefinitely.
    if cfg!(windows)
        && sources.iter().any(|source| source.state == State::Stream)
        && (sources.len() > 1 || args.every.is_some())
    {
        return Err(Failure::Usage(
            "on Windows, a pipe cannot be followed with --every or with other inputs".to_owned(),
        ));
    }
    let mut printer = Printer {
        args,
        printed: HashMap::new(),
        messages: HashMap::new(),
    };
    let mut last_summary = Instant::now();
    let mut buffer = vec![0; CHUNK];
    while !sources.is_empty() {
        let mut has_more = false;
        let mut replacements = Vec::new();
        for source in &mut sources {
            // If the new file cannot be opened yet, the next iteration retries.
            if source.is_replaced()
                && let Ok(replacement) = Source::open(&source.path, new_log())
            {
                replacements.push(replacement);
                source.state = State::Renamed(Instant::now());
            }
            match source.read(&mut buffer) {
                Ok(more) => has_more |= more,
                Err(error) if error.kind() == ErrorKind::Interrupted => {}
                Err(error) => {
                    fail(&mut closed, &source.path, &error);
                    source.state = State::Closed;
                }
            }
            if source.state == State::Closed {
                source.log.end();
            }
            printer.events(&mut source.log, out)?;
        }
        for source in sources.extract_if(.., |source| source.state == State::Closed) {
            closed.add(source.log);
        }
        sources.extend(replacements);
        if args
            .every
            .is_some_and(|every| last_summary.elapsed() >= every)
        {
            let mut all = closed.clone();
            sources
                .iter()
                .for_each(|source| all.add(source.log.clone()));
            print::summary(args, &all, out)?;
            printer.printed.clear();
            last_summary = Instant::now();
        }
        out.flush()?;
        if !has_more && !sources.is_empty() {
            let streams = sources
                .iter()
                .filter(|source| source.state == State::Stream);
            wait_readable(
                &streams.map(|source| &source.file).collect::<Vec<_>>(),
                POLL,
            )?;
        }
    }
    if closed.bytes() > 0 || closed.failures().is_empty() {
        print::summary(args, &closed, out)?;
    }
    Ok(exit_status(&closed))
}
