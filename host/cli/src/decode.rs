//! `derrno decode`: prints the records that a device logged, and reports what was lost.

mod elf;
#[cfg(feature = "parquet")]
mod fleet;
mod history;
#[cfg(feature = "parquet")]
mod interrupt;
mod print;
mod stream;
#[cfg(test)]
mod tests;

use std::fs::File;
use std::io::{self, BufWriter, ErrorKind, IsTerminal, Read, Write, stderr, stdout};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anstream::{AutoStream, ColorChoice};
use derrno::log::{Record, dump};
use indicatif::{ProgressBar, ProgressStyle};
use rustix::fs::OFlags;
use rustix::termios::{OptionalActions, tcgetattr, tcgetsid, tcsetattr};

use crate::input;
use crate::show::{Failure, Outcome, warn};
use elf::Firmware;
use history::{History, Totals};
use print::{Printer, Style};
use stream::{Counts, Item, Splitter};

/// The maximum size of a RAM dump, flash image or ELF file. Unlike streams, these files are read
/// entirely into memory.
const MAX_IMAGE: u64 = 1 << 30;

/// The arguments of `derrno decode`.
#[derive(clap::Args)]
pub(crate) struct Decode {
    /// The file or serial device to read; if omitted or `-`, standard input is read. With
    /// --parquet, any number of files and directories may be given
    files: Vec<PathBuf>,
    /// The firmware's ELF file, used to look up the source lines of call sites and the names of
    /// custom codes
    ///
    /// Source lines are shown only for boots whose image ID matches the ELF file. If a boot did not
    /// report an image ID, its source lines are marked with a trailing `?`.
    #[arg(long, value_name = "FILE")]
    elf: Option<PathBuf>,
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
    /// Write the records from multiple devices to a Parquet file, or to standard output with `-`
    ///
    /// Each input file is the log of one device and is named after that device: `pump-7.log`
    /// belongs to `pump-7`. The columns are device, received (the time at which the file was
    /// written), time, count and args; code, kind, advice, effect, severity and lost as in
    /// `derrno export`; and boot, last_time, last_boot, sequence, dropped, missing and site as with
    /// --json. Requires a build with `--features parquet`.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["follow", "json", "baud", "ram", "flash"])]
    parquet: Option<PathBuf>,
    /// With --parquet: read input lines that each contain a Unix timestamp, a device name and
    /// hex-encoded bytes, as printed by `mosquitto_sub -F '%U %t %x'`
    #[arg(long, requires = "parquet")]
    lines: bool,
}

/// Prints the records of one device.
struct Decoder<W> {
    printer: Printer<W>,
    history: History,
    totals: Totals,
    /// Whether unreadable bytes are reported immediately, as well as in the summary.
    is_live: bool,
}

impl<W: Write> Decoder<W> {
    fn new(printer: Printer<W>) -> Decoder<W> {
        Decoder {
            printer,
            history: History::default(),
            totals: Totals::default(),
            is_live: false,
        }
    }

    fn record(&mut self, record: &Record) -> io::Result<()> {
        self.history
            .add(record, &mut self.totals)
            .map_or(Ok(()), |entry| self.printer.entry(&entry))
    }

    fn item(&mut self, item: Item<'_>) -> io::Result<()> {
        match item {
            Item::Record(record) => self.record(record),
            Item::Text(text) => self.printer.text(text),
            Item::Unreadable { what, offset, len } if self.is_live => {
                self.printer.out.flush()?;
                writeln!(stderr(), "derrno: {what} at offset {offset}, length {len}")
            }
            Item::Unreadable { .. } => Ok(()),
        }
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
            self.history = History::default();
            if let Some(firmware) = &mut self.printer.firmware {
                firmware.forget_boots();
                firmware.set_image(journal.boot, journal.image);
            }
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
    let firmware = args.elf.as_deref().map(load_firmware).transpose()?;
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
            "decode one log at a time, or use --parquet FILE for many".to_owned(),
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
        ..Decoder::new(Printer::new(out, style, firmware))
    };
    decoder.printer.keep_credentials = args.keep_credentials;
    let counts = if args.ram {
        if decoder.ram(&read_image(input).map_err(failed)?)? == 0 {
            return Err(Failure::Unknown(format!(
                "{name}: the dump contains no journal"
            )));
        }
        Counts::default()
    } else if args.flash {
        decoder.flash(&read_image(input).map_err(failed)?)?
    } else {
        read_stream(input, len, &mut decoder, failed)?
    };
    decoder.printer.out.flush()?;
    let status = report(&decoder.totals, &counts)?;
    for warning in decoder.printer.firmware.iter().flat_map(Firmware::warnings) {
        warn(warning);
    }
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

/// Reads an ELF file and registers its custom domains.
fn load_firmware(path: &Path) -> Result<Firmware, Failure> {
    let name = path.display().to_string();
    let bytes = File::open(path)
        .and_then(read_image)
        .map_err(|error| Failure::Io(name.clone(), error))?;
    let bytes = &*bytes.leak();
    let firmware = Firmware::parse(bytes)
        .map_err(|error| Failure::Usage(format!("{name}: not a valid ELF file: {error}")))?;
    derrno_codes::custom::load_elf(&name, bytes)
        .map_err(|invalid| Failure::Usage(invalid.to_string()))?;
    Ok(firmware)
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
                decoder.printer.out.flush()?;
                bar.inc(read as u64);
            }
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            // The other end of a serial line has hung up.
            Err(error)
                if len.is_none()
                    && error.raw_os_error() == Some(rustix::io::Errno::IO.raw_os_error()) =>
            {
                break;
            }
            Err(error) => return Err(failed(error)),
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
    let file = input::open(path, OFlags::empty())?;
    if file.is_terminal() {
        // Raw mode would disable Ctrl-C on the user's own terminal.
        if tcgetsid(&file).is_ok() {
            return Err(io::Error::other(
                "the input is this terminal; specify a file or a serial device",
            ));
        }
        raw(&file, args.baud)?;
    }
    let metadata = file.metadata()?;
    Ok((
        file,
        (metadata.is_file() && path != Path::new("-")).then_some(metadata.len()),
    ))
}

fn raw(device: &impl rustix::fd::AsFd, baud: Option<u32>) -> io::Result<()> {
    let mut settings = tcgetattr(device)?;
    settings.make_raw();
    if let Some(baud) = baud {
        settings.set_speed(baud)?;
    }
    Ok(tcsetattr(device, OptionalActions::Now, &settings)?)
}

/// Returns a progress bar for a large file, unless the records are printed to the same terminal.
fn progress(len: Option<u64>) -> ProgressBar {
    match len {
        Some(len) if len > 16 << 20 && !stdout().is_terminal() => {
            let style = ProgressStyle::with_template(
                "{bar:40} {bytes}/{total_bytes} {bytes_per_sec} {eta}",
            );
            ProgressBar::new(len).with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
        }
        _ => ProgressBar::hidden(),
    }
}
