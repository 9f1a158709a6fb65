//! `--follow`: files that grow, each line as it comes, the counts at times.

use std::collections::HashMap;
use std::fs::File;
use std::io::{Write, stdin};
use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use derrno_report::Log;
use derrno_text::{Meaning, Scanner};

use super::{Scan, print};
use crate::show::{Failure, Outcome};

/// How long to wait before looking at the files again.
const PAUSE: Duration = Duration::from_millis(100);

/// A file that is followed by name: a new file of that name, or a shorter one, is read from its start.
struct Growing<'a> {
    log: Log<'a>,
    path: PathBuf,
    file: Option<File>,
    inode: u64,
    read: u64,
}

impl Growing<'_> {
    /// Reads what is there; whether there was anything.
    fn step(&mut self) -> Result<bool, Failure> {
        let failed = |error| Failure::Io(self.path.display().to_string(), error);
        if let Ok(now) = std::fs::metadata(&self.path)
            && (self.file.is_none() || now.ino() != self.inode || now.len() < self.read)
        {
            self.file = Some(File::open(&self.path).map_err(failed)?);
            (self.inode, self.read) = (now.ino(), 0);
            self.log.begin(&self.path.display().to_string());
        }
        let Some(file) = &mut self.file else { return Ok(false) };
        let len = self.log.read(file).map_err(failed)?;
        self.read += len as u64;
        self.log.flush();
        Ok(len > 0)
    }
}

/// Prints events as they come.
struct Printer<'a> {
    args: &'a Scan,
    /// How many events of each code were printed since the last counts.
    printed: HashMap<Meaning, u64>,
    counts: Instant,
}

impl Printer<'_> {
    fn events(&mut self, log: &mut Log<'_>, out: &mut impl Write) -> Result<(), Failure> {
        let repeats = self.args.repeats.unwrap_or(if self.args.json { u64::MAX } else { 10 });
        for event in log.take_events() {
            let printed = self.printed.entry(event.meaning).or_default();
            *printed += 1;
            if self.args.metrics || *printed > repeats {
                continue;
            }
            if self.args.json {
                print::json_line(&print::event(&event), out)?;
            } else {
                let title = match event.meaning {
                    Meaning::Code(code) => {
                        format!("{code}  {}, write {}", code.verdict().kind(), code.verdict().effect())
                    }
                    Meaning::Notice(text) => text.to_string(),
                };
                writeln!(out, "{title}: {}:{}: {}", event.line.file, event.line.line, event.line.text)?;
            }
            if *printed == repeats && !self.args.json {
                writeln!(out, "(further lines of this code are counted, not printed)")?;
            }
        }
        Ok(out.flush()?)
    }

    /// Prints the counts of all logs, when their time has come.
    fn counts<'a>(
        &mut self,
        logs: impl Iterator<Item = &'a Log<'a>>,
        out: &mut impl Write,
    ) -> Result<(), Failure> {
        if self.args.every.is_some_and(|every| self.counts.elapsed() >= every) {
            let all = logs.cloned().reduce(|mut all, log| {
                all.add(log);
                all
            });
            if let Some(all) = all {
                print::summary(self.args, &all, out)?;
            }
            self.printed.clear();
            self.counts = Instant::now();
        }
        Ok(out.flush()?)
    }
}

/// Follows the files until the program is ended; standard input until its end.
pub(super) fn follow(args: &Scan, scanner: &Scanner, files: &[PathBuf], out: &mut impl Write) -> Outcome {
    let mut printer = Printer { args, printed: HashMap::new(), counts: Instant::now() };
    if files == [PathBuf::from("-")] {
        let mut log = Log::new(scanner, args.options());
        log.begin("-");
        let failed = |error| Failure::Io("standard input".to_owned(), error);
        while log.read(&mut stdin()).map_err(failed)? > 0 {
            log.flush();
            printer.events(&mut log, out)?;
            printer.counts(std::iter::once(&log), out)?;
        }
        log.end();
        printer.events(&mut log, out)?;
        print::summary(args, &log, out)?;
        return Ok(0);
    }
    let growing = |path: &PathBuf| Growing {
        log: Log::new(scanner, args.options()),
        path: path.clone(),
        file: None,
        inode: 0,
        read: 0,
    };
    let mut growing: Vec<_> = files.iter().map(growing).collect();
    loop {
        let mut more = false;
        for one in &mut growing {
            more |= one.step()?;
            printer.events(&mut one.log, out)?;
        }
        printer.counts(growing.iter().map(|one| &one.log), out)?;
        if !more {
            std::thread::sleep(PAUSE);
        }
    }
}
