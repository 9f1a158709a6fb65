//! `derrno` explains the error codes of distributed systems, finds them in logs, and decodes device
//! logs.
//!
//! The exit status is 0 on success, 1 if a code is unknown or a device log shows data loss, and 2
//! for a usage or I/O error. If standard output is closed, as with `| head`, the program exits
//! silently with status 0.
#![forbid(unsafe_code)]

mod decode;
mod explain;
mod export;
mod list;
mod os;
mod output;
#[cfg(feature = "parquet")]
mod parquet;
mod scan;
mod show;
mod table;
mod vendor;

use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, CommandFactory, Parser, Subcommand};
use derrno::{Advice, Effect, Kind, Severity};

use show::{Failure, Outcome};

/// Explain the error codes of distributed systems, find them in logs, and decode device logs
#[derive(Parser)]
#[command(
    name = "derrno",
    version,
    after_help = "Exit status: 0 on success, 1 for an unknown code or losses in a device log, 2 for a usage or I/O error."
)]
struct Cli {
    /// Load custom codes from a CSV file with the same columns as `derrno export`, or from an ELF
    /// file that uses `#[derive(ToStatus)]` (may be repeated)
    #[arg(long, value_name = "FILE", global = true)]
    table: Vec<PathBuf>,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Explain a number, a name, an error message or a log line
    ///
    /// CODE is a number (-101, 4294967195, 0xffffff9b) or a case-insensitive name (NONODE),
    /// optionally with a domain, a context and facts about the call (zookeeper:-101,
    /// fauna:time_out@503, errno:ENOENT+sent_once). It can also be an exception, a log line or a
    /// response (KeeperErrorCode = NoNode for /x); multiple arguments are joined with spaces.
    ///
    /// The most likely meaning is explained in full, and the others get one line each. Exact
    /// matches of a name or number come first, followed by aliases, case-insensitive matches of
    /// names and aliases, and finally error messages. Within each group, server codes precede
    /// client exception classes, current codes precede retired ones, base rows precede
    /// context-specific rows, and domains are ordered by number.
    Explain(explain::Explain),
    /// List the domains, or the codes that match a filter
    ///
    /// Without arguments, prints one line per domain: number, name, codes, variants, source. With a
    /// domain or a filter, prints one line per code: code, kind, advice, effect, severity, message.
    /// `derrno export` prints every code in a machine-readable format.
    List(Selection),
    /// Print codes with all their columns
    Export {
        /// The output format
        #[arg(long, value_enum)]
        format: export::Format,
        #[command(flatten)]
        selection: Selection,
    },
    /// Decode a device's log from a stream, a flash image or a RAM dump
    ///
    /// Each record is printed on one line: seconds since boot, severity, code, arguments, `xCOUNT
    /// until TIME` if the event was repeated, and the call site. A backtrace follows a crash.
    /// Lines that start with `--` report boots, drops and gaps. Text between frames is printed, and
    /// defmt frames are skipped. A summary is written to standard error. Exit status: 0 if no data
    /// loss was detected, 1 if events were lost or bytes were unreadable, 2 if the input could not
    /// be read.
    Decode(decode::Decode),
    /// Count the errors in logs and explain them, highest log level first
    ///
    /// An event is a log line or a stack trace. Each event is counted once, under the best match
    /// that `derrno explain` finds for it; guesses are ignored. Its effect is the worst effect
    /// of any code in it. Within a log level, fatal codes come first, and the rest are sorted by
    /// count. The exit status is 0 if all input was read, and 2 if an input could not be read.
    Scan(scan::Scan),
    /// Validate a table of custom codes
    ///
    /// The table is a CSV file with the same columns as `derrno export`. The required columns are
    /// domain, domain_number (0x80 to 0xff), native, name, kind and message. An empty domain cell
    /// inherits the value from the row above. Other empty cells take the default values for the
    /// row's kind. Use `--table FILE` to load the codes in another subcommand.
    Table(table::Args),
    /// Write the C API as source code, for programs that do not link against the library
    ///
    /// Writes derrno.h and derrno.c for the given systems. The source is C99, gives the same
    /// results as the library, and can be linked into one program with other copies.
    /// Using an omitted system or feature causes a compile-time or link-time error. Files that this
    /// command did not write are never overwritten.
    ///
    /// Example: derrno vendor dqlite --retry --out third_party/derrno
    Vendor(vendor::Args),
    /// Print a shell completion script
    Completions {
        /// The shell to generate completions for
        shell: clap_complete::Shell,
    },
    /// Print the derrno(1) manual page
    Man,
}

/// A filter that selects codes.
#[derive(Args, Default, PartialEq)]
struct Selection {
    /// Show only codes in this domain
    #[arg(value_parser = table::DomainName)]
    domain: Option<String>,
    /// Show only codes of this kind (what happened)
    #[arg(long, value_parser = names((0..Kind::COUNT).map(|kind| Kind::from_number(kind).name())))]
    kind: Option<String>,
    /// Show only codes with this advice (what to do)
    #[arg(long, value_parser = names(Advice::ALL.iter().map(|advice| advice.name())))]
    advice: Option<String>,
    /// Show only codes with this effect (whether a write was applied)
    #[arg(long, value_parser = names(Effect::ALL.iter().map(|effect| effect.name())))]
    effect: Option<String>,
    /// Show only codes with this severity
    #[arg(long, value_parser = names(Severity::ALL.iter().map(|severity| severity.name())))]
    severity: Option<String>,
}

fn names(names: impl Iterator<Item = &'static str>) -> impl TypedValueParser<Value = String> {
    PossibleValuesParser::new(names)
}

fn run(command: Command, tables: &[PathBuf], out: &mut impl Write) -> Outcome {
    match command {
        Command::Explain(args) => explain::explain(args, out),
        Command::List(selection) => list::list(&selection, out),
        Command::Export { format, selection } => export::export(format, &selection, out),
        Command::Scan(args) => scan::scan(&args, out),
        Command::Decode(args) => decode::decode(&args),
        Command::Table(args) => table::table(&args, out),
        Command::Vendor(args) => vendor::vendor(args, tables),
        Command::Completions { shell } => {
            let mut script = Vec::new(); // `generate` panics when it cannot write
            clap_complete::generate(shell, &mut Cli::command(), "derrno", &mut script);
            out.write_all(&script)?;
            Ok(0)
        }
        Command::Man => {
            man(out)?;
            Ok(0)
        }
    }
}

/// Writes the manual page, with one section for each subcommand.
fn man(out: &mut impl Write) -> io::Result<()> {
    let mut whole = Cli::command();
    whole.build();
    let page = clap_mangen::Man::new(whole.clone());
    page.render_title(out)?;
    page.render_name_section(out)?;
    page.render_synopsis_section(out)?;
    for command in whole
        .get_subcommands()
        .filter(|command| command.get_name() != "help")
    {
        let section = clap_mangen::Man::new(command.clone());
        writeln!(out, ".SH \"derrno {}\"", command.get_name())?;
        section.render_description_section(out)?;
        section.render_options_section(out)?;
    }
    page.render_extra_section(out)
}

fn parse_arguments() -> Result<Cli, Failure> {
    Cli::try_parse().map_err(|error| {
        // clap quotes an invalid argument verbatim, and a glob can turn any file name into an
        // argument.
        let is_safe =
            |argument: &str| derrno_text::report::redact(argument.as_bytes(), false).0 == argument;
        if !error.use_stderr()
            || std::env::args_os().all(|argument| is_safe(&argument.to_string_lossy()))
        {
            error.exit();
        }
        Failure::Usage(error.to_string())
    })
}

fn main() -> ExitCode {
    let mut out = BufWriter::new(anstream::stdout());
    let outcome = parse_arguments().and_then(|Cli { table, command }| {
        table::load(&table)?;
        let status = run(command, &table, &mut out)?;
        out.flush()?;
        Ok(status)
    });
    let (status, message) = match outcome {
        Ok(status) => return ExitCode::from(status),
        Err(Failure::Io(_, error)) if error.kind() == ErrorKind::BrokenPipe => {
            return ExitCode::SUCCESS;
        }
        Err(failure) => failure.into_parts(),
    };
    // A failure to write to standard error cannot be reported.
    let _ = writeln!(io::stderr(), "derrno: {message}");
    ExitCode::from(status)
}
