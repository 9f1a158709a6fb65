//! `derrno decode`: prints the records that a device logged, and reports what was lost.

mod boots;
mod code;
mod cpu;
mod elf;
mod event;
mod fleet;
mod group;
mod history;
mod images;
mod interrupt;
mod print;
#[cfg(feature = "parquet")]
mod rows;
mod stack;
mod stream;
#[cfg(test)]
mod tests;
mod timeline;
mod unwind;

use std::fs::File;
use std::io::{self, BufWriter, ErrorKind, IsTerminal, Read, Write, stderr, stdout};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anstream::{AutoStream, ColorChoice};
use derrno::log::{Record, dump};
use indicatif::ProgressBar;

use crate::os;
use crate::show::{Failure, Outcome, progress_bar, warn};
use history::Totals;
use images::Images;
use print::{Printer, Style};
use stream::{Counts, Item, Splitter};
use timeline::Timeline;

/// The maximum size of a RAM dump, flash image or ELF file. Unlike streams, these files are read
/// entirely into memory.
const MAX_IMAGE: u64 = 1 << 30;

/// The arguments of `derrno decode`.
#[derive(clap::Args)]
#[command(group(clap::ArgGroup::new("fleet").conflicts_with_all(["follow", "baud", "ram", "flash"])))]
pub(crate) struct Decode {
    /// The file or serial device to read, or `-` for standard input. With --group or --parquet, any
    /// number of files and directories may be given
    #[arg(default_value = "-")]
    files: Vec<PathBuf>,
    /// The firmware's ELF file, or a directory of them, for source lines, backtraces and the names
    /// of custom codes (may be repeated)
    ///
    /// Each record is decoded with the file that matches its image ID, and with no other.
    #[arg(long, value_name = "PATH")]
    elf: Vec<PathBuf>,
    /// Use the ELF file even where the log has no image ID, and mark the results with `?`
    #[arg(long, requires = "elf", conflicts_with = "fleet")]
    assume_elf: bool,
    /// Add the verdict and the message to each record
    #[arg(short, long, conflicts_with = "fleet")]
    verbose: bool,
    /// Treat the input as a dump of the device's RAM, and print the records that the journal has
    /// not yet sent
    #[arg(long, conflicts_with_all = ["flash", "follow", "baud"])]
    ram: bool,
    /// Treat the input as an image of the device's flash, and print its records, oldest first
    #[arg(long, conflicts_with_all = ["follow", "baud"])]
    flash: bool,
    /// Wait for more input at the end of a file, and report unreadable bytes as they arrive
    #[arg(long)]
    follow: bool,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
    /// Do not mask passwords, tokens and keys in the text between records
    #[arg(long)]
    keep_credentials: bool,
    /// Set the baud rate of the serial device; by default it is left unchanged
    #[arg(long)]
    baud: Option<u32>,
    /// Group the crashes and errors of many devices by firmware version, call site and instance
    ///
    /// Each input file is the log of one device and is named after that device. A group is marked
    /// `new` if no lower version in the input has the same code in the same function.
    #[arg(long, group = "fleet")]
    group: bool,
    /// Write the records from multiple devices to a Parquet file, or to standard output with `-`
    ///
    /// Each input file is the log of one device and is named after that device: `pump-7.log`
    /// belongs to `pump-7`. The columns are device, received (the time at which the file was
    /// written), time, count and args; code, kind, advice, effect, severity, lost and doubt as in
    /// `derrno export`; facts; and boot, last_time, last_boot, sequence, dropped, missing, site,
    /// version and varied as with --json. Requires a build with `--features parquet`.
    #[arg(long, value_name = "FILE", group = "fleet", conflicts_with = "json")]
    parquet: Option<PathBuf>,
    /// With --group or --parquet: read input lines that each contain a Unix timestamp, a device
    /// name and hex-encoded bytes, as printed by `mosquitto_sub -F '%U %t %x'`
    #[arg(long, requires = "fleet")]
    lines: bool,
}

/// Prints the records of one device.
struct Decoder<W> {
    printer: Printer<W>,
    timeline: Timeline,
    totals: Totals,
    /// Whether unreadable bytes are reported immediately, as well as in the summary.
    is_live: bool,
}

impl<W: Write> Decoder<W> {
    fn new(printer: Printer<W>) -> Decoder<W> {
        Decoder {
            printer,
            timeline: Timeline::default(),
            totals: Totals::default(),
            is_live: false,
        }
    }

    fn record(&mut self, record: &Record) -> io::Result<()> {
        self.item(Item::Record(record))
    }

    fn item(&mut self, item: Item<'_>) -> io::Result<()> {
        match item {
            Item::Unreadable { what, offset, len } if self.is_live => {
                self.flush()?;
                writeln!(stderr(), "derrno: {what} at offset {offset}, length {len}")
            }
            item => self
                .timeline
                .push(item, &mut self.totals, &mut self.printer),
        }
    }

    /// Prints everything that has been read.
    fn flush(&mut self) -> io::Result<()> {
        self.timeline.flush(&mut self.totals, &mut self.printer)?;
        self.printer.out.flush()
    }

    /// Prints the records of a flash image, which contains either derrno's store or frames that the
    /// application stored itself. Such frames are sorted, because they may be in a ring buffer.
    fn flash(&mut self, image: &[u8]) -> io::Result<Counts> {
        if let Some(records) = dump::stored(image) {
            records.iter().try_for_each(|record| self.record(record))?;
            return Ok(Counts::default());
        }
        let (mut splitter, mut records) = (Splitter::for_flash(), Vec::new());
        let mut collect = |item: Item<'_>| {
            if let Item::Record(record) = item {
                records.push(*record);
            }
            Ok(())
        };
        splitter.push(image, &mut collect)?;
        splitter.finish(&mut collect)?;
        let origin = records.first().map_or(0, |record| record.sequence);
        records.sort_by_key(|record| record.sequence.wrapping_sub(origin).cast_signed());
        records.iter().try_for_each(|record| self.record(record))?;
        Ok(splitter.counts)
    }

    /// Prints the journals in a RAM dump and returns the number of journals found.
    fn ram(&mut self, image: &[u8]) -> io::Result<usize> {
        let journals = dump::find(image);
        for journal in &journals {
            self.flush()?;
            self.timeline = Timeline::default();
            self.totals.corrupt_slots += journal.corrupt as u64;
            self.totals.truncated_journals += u64::from(journal.truncated);
            journal
                .records
                .iter()
                .try_for_each(|record| self.record(record))?;
        }
        Ok(journals.len())
    }
}

/// Runs `derrno decode`.
pub(crate) fn decode(args: &Decode) -> Outcome {
    let mut images = Images::open(&args.elf, args.assume_elf)?;
    let status = match &args.parquet {
        #[cfg(feature = "parquet")]
        Some(path) => rows::decode(args, &mut images, path),
        #[cfg(not(feature = "parquet"))]
        Some(_) => Err(Failure::missing_feature("parquet")),
        None if args.group => group::decode(args, &mut images),
        None => return decode_device(args, images),
    };
    images.warnings.iter().for_each(warn);
    status
}

/// Prints the log of one device.
fn decode_device(args: &Decode, images: Images) -> Outcome {
    if args.files.len() > 1 {
        return Err(Failure::Usage(
            "decode one log at a time, or use --group or --parquet FILE for many".to_owned(),
        ));
    }
    let name = args
        .files
        .first()
        .map_or("-".into(), |path| path.display().to_string());
    let failed = |error| Failure::Io(name.clone(), error);
    let (input, len) = open(args).map_err(failed)?;
    let style = match AutoStream::choice(&stdout()) {
        _ if args.json => Style::Json,
        ColorChoice::Never => Style::Plain,
        _ => Style::Colored,
    };
    let out = BufWriter::with_capacity(64 << 10, stdout().lock());
    let mut decoder = Decoder {
        is_live: args.follow,
        ..Decoder::new(Printer::new(out, style, images))
    };
    decoder.printer.keep_credentials = args.keep_credentials;
    decoder.printer.is_verbose = args.verbose;
    let counts = if args.ram || args.flash {
        let image = read_image(input).map_err(failed)?;
        let (counts, is_found) = match args.ram {
            true => (Counts::default(), decoder.ram(&image)? > 0),
            false => (decoder.flash(&image)?, decoder.totals.records > 0),
        };
        if !is_found && let Some(version) = dump::other_version(&image) {
            return Err(Failure::Unknown(format!(
                "{name}: the log has layout version {version}; use the firmware's version of derrno"
            )));
        }
        if !is_found && args.ram {
            return Err(Failure::Unknown(format!(
                "{name}: the dump contains no journal"
            )));
        }
        counts
    } else {
        read_stream(input, len, &mut decoder, failed)?
    };
    decoder.flush()?;
    let status = report(&decoder.totals, &counts)?;
    decoder.printer.images.warnings.iter().for_each(warn);
    if decoder.printer.masked > 0 {
        let masked = history::Count(decoder.printer.masked, "credential");
        warn(format_args!(
            "{masked} masked; use --keep-credentials to see them"
        ));
    }
    if decoder.totals.records == 0 && counts.unreadable_bytes > 0 && !args.flash {
        writeln!(
            stderr(),
            "derrno: if this is a memory dump, use --ram or --flash"
        )?;
    }
    Ok(status)
}

/// Prints the summary and returns the exit status.
fn report(totals: &Totals, counts: &Counts) -> io::Result<u8> {
    for line in totals.summary(counts) {
        writeln!(stderr(), "derrno: {line}")?;
    }
    Ok(u8::from(!totals.losses(counts).is_empty()))
}

fn read_image(input: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if input.take(MAX_IMAGE + 1).read_to_end(&mut bytes)? as u64 > MAX_IMAGE {
        return Err(io::Error::other("the file is larger than 1 GiB"));
    }
    Ok(bytes)
}

/// Decodes the input as it arrives. `len` is known for regular files only.
fn read_stream(
    mut input: impl Read,
    len: Option<u64>,
    decoder: &mut Decoder<impl Write>,
    failed: impl Fn(io::Error) -> Failure,
) -> Result<Counts, Failure> {
    let bar = progress(len);
    let mut splitter = Splitter::default();
    let mut buffer = vec![0; 64 << 10];
    loop {
        match input.read(&mut buffer) {
            Ok(0) if decoder.is_live && len.is_some() => {
                std::thread::sleep(Duration::from_millis(100))
            }
            Ok(0) => break,
            Ok(read) => {
                splitter.push(&buffer[..read], &mut |item| decoder.item(item))?;
                // The next read may block.
                if decoder.is_live || len.is_none() {
                    decoder.flush()?;
                }
                bar.inc(read as u64);
            }
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) if len.is_none() && os::is_hangup(&error) => break,
            Err(error) => {
                decoder.flush()?;
                return Err(failed(error));
            }
        }
    }
    splitter.finish(&mut |item| decoder.item(item))?;
    bar.finish_and_clear();
    Ok(splitter.counts)
}

/// Opens the input and returns its length if it is a regular file. A serial device is switched to
/// raw mode.
fn open(args: &Decode) -> io::Result<(File, Option<u64>)> {
    let path = args.files.first().map_or(Path::new("-"), PathBuf::as_path);
    let file = os::open_input(path)?;
    // Raw mode would disable Ctrl-C on the user's own terminal.
    if os::is_own_terminal(&file) {
        return Err(io::Error::other(
            "the input is this terminal; specify a file or a serial device",
        ));
    }
    os::configure_serial(&file, args.baud)?;
    if path == Path::new("-") {
        return Ok((file, None));
    }
    let metadata = file.metadata()?;
    Ok((file, metadata.is_file().then_some(metadata.len())))
}

/// Returns a progress bar for a large file, unless the records are printed to the same terminal.
fn progress(len: Option<u64>) -> ProgressBar {
    match len {
        Some(len) if len > 16 << 20 && !stdout().is_terminal() => progress_bar(len),
        _ => ProgressBar::hidden(),
    }
}
