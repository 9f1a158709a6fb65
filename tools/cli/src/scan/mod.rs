//! `derrno scan`: counts the errors in logs, and prints a summary or writes a report. It runs in
//! constant memory.

mod print;

use std::io::{IsTerminal, Write, stderr};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::time::{SystemTime, UNIX_EPOCH};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use derrno::{Advice, Effect, Kind, Severity};
use derrno_text::Scanner;
use derrno_text::report::{Log, Options, plural};
use indicatif::ProgressBar;

use crate::os;
use crate::output::{self, Output};
use crate::show::{Failure, Outcome, progress_bar, site, warn};

/// The first bytes of every HTML report.
const REPORT_SIGNATURE: &[u8] = b"<!doctype html>\n<!-- derrno report -->";
/// The number of files that are scanned before their results are merged, which bounds memory use.
const BATCH: usize = 256;

/// The arguments of `derrno scan`.
#[derive(clap::Args)]
pub(crate) struct Scan {
    /// Text or JSON log files in UTF-8 or UTF-16, optionally compressed with gzip, zstd, bzip2 or
    /// xz; if omitted or `-`, standard input is read
    files: Vec<PathBuf>,
    /// Count only the codes with this effect, advice, severity or kind
    #[arg(long, value_name = "WORD", value_parser = filter_values())]
    only: Option<String>,
    /// Show N example lines for each code [default: 1, or 8 with --html]
    #[arg(long, value_name = "N")]
    examples: Option<usize>,
    /// Write a self-contained HTML report instead of the summary; use `-` for standard output
    #[arg(long, value_name = "FILE", conflicts_with = "json")]
    html: Option<PathBuf>,
    /// Print one JSON object per code
    #[arg(long)]
    json: bool,
    /// Do not mask passwords, tokens and keys in the lines that are shown
    #[arg(long)]
    keep_credentials: bool,
}

fn filter_values() -> impl TypedValueParser<Value = String> {
    let kinds = (0..Kind::COUNT).map(|kind| Kind::from_number(kind).name());
    let effects = Effect::ALL.iter().map(|effect| effect.name());
    let advice = Advice::ALL.iter().map(|advice| advice.name());
    let severities = Severity::ALL.iter().map(|severity| severity.name());
    let mut words: Vec<_> = effects
        .chain(advice)
        .chain(severities)
        .chain(kinds)
        .collect();
    let mut seen = std::collections::BTreeSet::new();
    words.retain(|word| seen.insert(*word));
    PossibleValuesParser::new(words)
}

impl Scan {
    fn options(&self) -> Options {
        let now = SystemTime::now()
            .duration_since(UNIX_EPOCH)
            .unwrap_or_default();
        let (examples, context) = if self.html.is_some() { (8, 2) } else { (1, 0) };
        Options {
            examples: self.examples.unwrap_or(examples),
            context,
            only: self.only.clone(),
            now: i64::try_from(now.as_millis()).unwrap_or(0),
            site: site(),
            keep_credentials: self.keep_credentials,
        }
    }
}

/// Runs `derrno scan`.
pub(crate) fn scan(args: &Scan, out: &mut impl Write) -> Outcome {
    let scanner = Scanner::new();
    let files = if args.files.is_empty() {
        vec![PathBuf::from("-")]
    } else {
        args.files.clone()
    };
    if let Some(path) = &args.html {
        output::check(path, REPORT_SIGNATURE, &files)?;
    }
    let bar = progress(&files);
    let log = read_all(args, &scanner, &files, &bar);
    bar.finish_and_clear();
    // An empty result must not be mistaken for a clean log, or replace an earlier report.
    let has_result = log.bytes() > 0 || log.failures().len() < files.len();
    let mut written = Ok(());
    if has_result {
        written = write(args, &log, out);
    }
    for input in log.failures() {
        warn(format_args!("{}: {}", input.file, input.error));
    }
    written?;
    if has_result {
        warn(format_args!(
            "{} in {}, {} of {}",
            plural(log.found(), "event"),
            plural(log.lines(), "line"),
            plural(log.bytes(), "byte"),
            plural(log.files().len() as u64, "file"),
        ));
    }
    Ok(if log.failures().is_empty() { 0 } else { 2 })
}

fn write(args: &Scan, log: &Log<'_>, out: &mut impl Write) -> Result<(), Failure> {
    let Some(path) = &args.html else {
        print::summary(args, log, out)?;
        return Ok(out.flush()?);
    };
    let save = |output: Output| {
        output
            .file()
            .write_all(log.html().as_bytes())
            .and_then(|()| output.commit())
    };
    Output::create(path)
        .and_then(save)
        .map_err(|error| Failure::Io(path.display().to_string(), error))
}

fn progress(files: &[PathBuf]) -> ProgressBar {
    if !stderr().is_terminal() || files.iter().any(|file| file == Path::new("-")) {
        return ProgressBar::hidden();
    }
    let size = files
        .iter()
        .filter_map(|file| file.metadata().ok())
        .map(|file| file.len())
        .sum();
    progress_bar(size)
}

/// Reads the files in parallel and merges the results in the order of `files`.
fn read_all<'a>(
    args: &Scan,
    scanner: &'a Scanner,
    files: &[PathBuf],
    bar: &ProgressBar,
) -> Log<'a> {
    let options = args.options();
    let read = |path: &Path| {
        let (mut log, name) = (
            Log::new(scanner, options.clone()),
            path.display().to_string(),
        );
        match os::open_input(path) {
            Ok(file) => log.scan(&name, bar.wrap_read(file)),
            Err(error) => log.fail(&name, &error),
        }
        log
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let mut all = Log::new(scanner, options.clone());
    for batch in files.chunks(BATCH) {
        let (next, (sender, receiver)) = (AtomicUsize::new(0), mpsc::channel());
        let take = || {
            let index = next.fetch_add(1, Ordering::Relaxed);
            Some((index, read(batch.get(index)?)))
        };
        std::thread::scope(|scope| {
            for _ in 0..threads.min(batch.len()) {
                scope.spawn(|| std::iter::from_fn(&take).all(|result| sender.send(result).is_ok()));
            }
        });
        let mut results: Vec<_> = receiver.try_iter().collect();
        results.sort_by_key(|(index, _)| *index);
        results.into_iter().for_each(|(_, log)| all.add(log));
    }
    all
}
