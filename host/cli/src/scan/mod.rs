//! `derrno scan`: reads logs, counts their codes, tells the worst first, or writes a report. Memory does not grow with them.

mod follow;
mod print;

use std::fs::File;
use std::io::{IsTerminal, Read, Write, stderr, stdin};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use derrno::{Advice, Effect, Kind, Severity};
use derrno_report::{Log, Options, unpacked};
use derrno_text::Scanner;
use indicatif::{ProgressBar, ProgressStyle};

use crate::show::{Failure, Outcome, site};

/// The first bytes of every HTML report.
const REPORT_SIGNATURE: &[u8] = b"<!doctype html>\n<!-- derrno report -->";

/// What `derrno scan` is told.
#[derive(clap::Args)]
pub(crate) struct Scan {
    /// Logs: text or JSON lines, plain, gzip or zstd; standard input when none is named, or for `-`
    files: Vec<PathBuf>,
    /// Wait for more at the end of the files, and print each line that is found
    #[arg(long)]
    follow: bool,
    /// With --follow: print the counts so far each time this has passed, such as 30s, 1m, 2h
    #[arg(long, value_name = "TIME", value_parser = time, requires = "follow")]
    every: Option<Duration>,
    /// With --follow: print at most N lines of one code between two counts: 10, with --json all
    #[arg(long, value_name = "N")]
    repeats: Option<u64>,
    /// Only codes of this effect, advice, severity or kind
    #[arg(long, value_name = "WORD", value_parser = words())]
    only: Option<String>,
    /// How many lines of each code to show: 1, in a report 8
    #[arg(long, value_name = "N")]
    examples: Option<usize>,
    /// Write a report as one page of HTML, which needs no network, and print no counts; - for standard output
    #[arg(long, value_name = "FILE", conflicts_with_all = ["follow", "json", "metrics"])]
    html: Option<PathBuf>,
    /// Print an object of JSON per code (or, with --follow, per line)
    #[arg(long, conflicts_with = "metrics")]
    json: bool,
    /// Print the counts as OpenMetrics text
    #[arg(long)]
    metrics: bool,
}

/// `30s`, `1m`, `2h`; a bare number is seconds.
fn time(text: &str) -> Result<Duration, String> {
    let (digits, factor) = match text.strip_suffix(['s', 'm', 'h']) {
        Some(digits) if text.ends_with('m') => (digits, 60),
        Some(digits) if text.ends_with('h') => (digits, 3600),
        Some(digits) => (digits, 1),
        None => (text, 1),
    };
    match digits.parse::<u64>().ok().and_then(|n| n.checked_mul(factor)) {
        Some(seconds) if seconds > 0 => Ok(Duration::from_secs(seconds)),
        _ => Err("write a time such as 30s, 1m or 2h".to_owned()),
    }
}

fn words() -> impl TypedValueParser<Value = String> {
    let kinds = (0..Kind::COUNT).map(|kind| Kind::from_number(kind).name());
    let effects = Effect::ALL.iter().map(|effect| effect.name());
    let advice = Advice::ALL.iter().map(|advice| advice.name());
    let severities = Severity::ALL.iter().map(|severity| severity.name());
    let mut words: Vec<_> = effects.chain(advice).chain(severities).chain(kinds).collect();
    let mut seen = std::collections::BTreeSet::new();
    words.retain(|word| seen.insert(*word));
    PossibleValuesParser::new(words)
}

impl Scan {
    fn options(&self) -> Options {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let (examples, context) = if self.html.is_some() { (8, 4) } else { (1, 0) };
        Options {
            examples: self.examples.unwrap_or(examples),
            context,
            only: self.only.clone(),
            now: i64::try_from(now.as_millis()).unwrap_or(0),
            events: self.follow,
            site: site(),
        }
    }
}

/// Runs `derrno scan`.
pub(crate) fn scan(args: &Scan, out: &mut impl Write) -> Outcome {
    let scanner = Scanner::new();
    let files = if args.files.is_empty() { vec![PathBuf::from("-")] } else { args.files.clone() };
    if args.follow {
        return follow::follow(args, &scanner, &files, out);
    }
    if let Some(path) = &args.html {
        crate::output::check(path, REPORT_SIGNATURE, &files)?;
    }
    let log = all(args, &scanner, &files)?;
    match &args.html {
        Some(path) if path != Path::new("-") => {
            std::fs::write(path, log.html())
                .map_err(|error| Failure::Io(path.display().to_string(), error))?;
        }
        Some(_) => out.write_all(log.html().as_bytes())?,
        None => print::summary(args, &log, out)?,
    }
    out.flush()?;
    let (found, lines, bytes, files) = (log.found(), log.lines(), log.bytes(), files.len());
    // Nobody is left to tell when standard error is gone as well.
    let _ = writeln!(stderr(), "derrno: {found} events in {lines} lines, {bytes} bytes of {files} files");
    Ok(0)
}

/// Reads all files, several at a time.
fn all<'a>(args: &Scan, scanner: &'a Scanner, files: &[PathBuf]) -> Result<Log<'a>, Failure> {
    let size = |file: &PathBuf| std::fs::metadata(file).map_or(0, |file| file.len());
    let bar = if stderr().is_terminal() {
        let style = ProgressStyle::with_template("{bar:40} {bytes}/{total_bytes} {bytes_per_sec} {eta}");
        let bar = ProgressBar::new(files.iter().map(size).sum());
        style.map_or(bar.clone(), |style| bar.with_style(style))
    } else {
        ProgressBar::hidden()
    };
    let next = AtomicUsize::new(0);
    let done: Mutex<Vec<Option<Result<Log<'_>, Failure>>>> = Mutex::new(files.iter().map(|_| None).collect());
    let workers = std::thread::available_parallelism().map_or(1, usize::from).min(files.len());
    std::thread::scope(|scope| {
        for _ in 0..workers {
            scope.spawn(|| {
                while let Some((place, file)) = {
                    let place = next.fetch_add(1, Ordering::Relaxed);
                    files.get(place).map(|file| (place, file))
                } {
                    let mut log = Log::new(scanner, args.options());
                    let read = read(file, &mut log, &bar);
                    if let Ok(mut done) = done.lock() {
                        done[place] = Some(read.map(|()| log));
                    }
                }
            });
        }
    });
    bar.finish_and_clear();
    let mut log = Log::new(scanner, args.options());
    for one in done.into_inner().unwrap_or_default().into_iter().flatten() {
        log.add(one?);
    }
    Ok(log)
}

/// Reads one file to its end.
fn read(path: &Path, log: &mut Log<'_>, bar: &ProgressBar) -> Result<(), Failure> {
    let failed = |error| Failure::Io(path.display().to_string(), error);
    let raw: Box<dyn Read> = if path == Path::new("-") {
        Box::new(stdin())
    } else {
        Box::new(bar.wrap_read(File::open(path).map_err(failed)?))
    };
    let mut text = unpacked(raw).map_err(failed)?;
    log.begin(&path.display().to_string());
    while log.read(&mut text).map_err(failed)? > 0 {}
    log.end();
    Ok(())
}
