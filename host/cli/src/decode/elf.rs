//! `--elf`: resolves code addresses to source lines, unless the records come from different
//! firmware.

#[cfg(all(test, target_os = "linux"))]
mod tests;

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use addr2line::gimli::{self, Dwarf, EndianSlice, RunTimeEndian, SectionId};
use addr2line::{Context, Frame};
use derrno::log::Record;
use object::SectionKind::{Data, ReadOnlyData, ReadOnlyString, Text};
use object::{Object, ObjectSection, ObjectSymbol, SymbolKind};

use super::history::is_reset;

/// addr2line recurses into nested entries, so debug information nested more deeply than this could
/// overflow the stack.
const MAX_DEPTH: isize = 200;

/// The maximum length of a panic's source file name that is read from the firmware.
const MAX_FILE_NAME: u32 = 1024;

type Reader = EndianSlice<'static, RunTimeEndian>;

/// A line of source code.
pub(super) struct Location {
    pub(super) file: String,
    pub(super) line: u32,
    /// Whether the device's image ID confirmed that the device was running this ELF file.
    pub(super) is_verified: bool,
}

/// The firmware's ELF file, and a record of which boots ran this firmware.
pub(super) struct Firmware {
    file: object::File<'static>,
    lines: Option<Context<Reader>>,
    /// The image IDs that identify this file; see WIRE.md.
    ids: Vec<u32>,
    /// For each boot that reported an image ID, whether the device was running this ELF file.
    boots: HashMap<u16, bool>,
    /// Whether the last image ID belonged to different firmware.
    last_was_other: bool,
    /// Paths are shown relative to this directory.
    directory: PathBuf,
    warnings: Vec<&'static str>,
}

impl Firmware {
    /// Parses an ELF file. Missing or corrupt debug information is a [warning](Self::warnings), not
    /// an error.
    pub(super) fn parse(bytes: &'static [u8]) -> Result<Firmware, object::Error> {
        let file = object::File::parse(bytes)?;
        let build_id = file
            .build_id()
            .ok()
            .flatten()
            .and_then(|id| id.first_chunk().copied());
        let text = file
            .section_by_name(".text")
            .and_then(|section| section.data().ok());
        let ids = build_id
            .map(u32::from_le_bytes)
            .into_iter()
            .chain(text.map(checksum))
            .collect();
        let mut warnings = Vec::new();
        let lines = if file.section_by_name(".debug_line").is_none() {
            warnings
                .push("the ELF file has no debug information; build with `debug = true` or `-g`");
            None
        } else {
            let lines = debug_information(&file);
            warnings.extend(
                lines
                    .is_none()
                    .then_some("the ELF file's debug information is corrupt or compressed"),
            );
            lines
        };
        let directory = std::env::current_dir().unwrap_or_default();
        Ok(Firmware {
            file,
            lines,
            ids,
            boots: HashMap::new(),
            last_was_other: false,
            directory,
            warnings,
        })
    }

    /// Returns warnings about addresses that could not be resolved or verified.
    pub(super) fn warnings(&self) -> &[&'static str] {
        &self.warnings
    }

    fn warn(&mut self, warning: &'static str) {
        if !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }

    /// Clears the recorded boots. Call this when the device restarts its boot numbering.
    pub(super) fn forget_boots(&mut self) {
        self.boots.clear();
    }

    /// Records the image ID if `record` reports a reset.
    pub(super) fn observe(&mut self, record: &Record) {
        if let (true, [_, image, ..]) = (is_reset(record.status), &record.args[..]) {
            // A merged record can skip boots, which may have run different firmware.
            let later = record.last_boot.wrapping_sub(record.boot);
            let between = if u32::from(later) + 1 == record.count {
                1..later.min(256)
            } else {
                0..0
            };
            for offset in between.chain([0, later]) {
                self.set_image(record.boot.wrapping_add(offset), *image);
            }
        }
    }

    /// Records which firmware was running during a boot. An ID of 0 means that the firmware is
    /// unknown.
    pub(super) fn set_image(&mut self, boot: u16, image: u32) {
        if image == 0 {
            return;
        }
        self.last_was_other = !self.ids.contains(&image);
        self.boots.insert(boot, !self.last_was_other);
        if self.last_was_other {
            self.warn(
                "some records come from other firmware than the ELF file; their call sites are shown as \
                 addresses, and the names of custom codes may be wrong",
            );
        }
    }

    /// Returns the source line of an instruction that ran in the given boot.
    pub(super) fn locate(&mut self, boot: u16, address: u32) -> Option<Location> {
        self.resolve(boot, |firmware| firmware.find_line(address.into()))
    }

    /// Returns the location of a Rust panic, whose file name is stored in the firmware's flash.
    pub(super) fn locate_panic(
        &mut self,
        boot: u16,
        line: u32,
        name: u32,
        len: u32,
    ) -> Option<Location> {
        self.resolve(boot, |firmware| {
            let sections = firmware.file.sections();
            let bytes = sections
                .filter(|section| {
                    matches!(section.kind(), Text | Data | ReadOnlyData | ReadOnlyString)
                })
                .find_map(|section| section.data_range(name.into(), len.into()).ok()?)
                .filter(|_| (1..=MAX_FILE_NAME).contains(&len))?;
            Some((std::str::from_utf8(bytes).ok()?.to_owned(), line))
        })
    }

    fn resolve(
        &mut self,
        boot: u16,
        find: impl FnOnce(&Self) -> Option<(String, u32)>,
    ) -> Option<Location> {
        let is_verified = match self.boots.get(&boot) {
            Some(true) => true,
            None if !self.last_was_other => false,
            _ => return None,
        };
        let Some((file, line)) = find(self) else {
            self.warn("the ELF file has no source line for some addresses");
            return None;
        };
        if !is_verified {
            self.warn("a line marked `?` is only right if the device ran this ELF file; its boot reported no image ID");
        }
        let file = Path::new(&file)
            .strip_prefix(&self.directory)
            .unwrap_or(Path::new(&file));
        Some(Location {
            file: file.display().to_string(),
            line,
            is_verified,
        })
    }

    fn find_line(&self, address: u64) -> Option<(String, u32)> {
        let contains = |section: &object::Section<'_, '_>| {
            address
                .checked_sub(section.address())
                .is_some_and(|offset| offset < section.size())
        };
        self.file
            .sections()
            .find(|section| section.kind() == Text && contains(section))?;
        let lines = self.lines.as_ref()?;
        let known = |location: addr2line::Location<'_>| {
            Some((
                location.file?.to_owned(),
                location.line.filter(|line| *line != 0)?,
            ))
        };
        let mut frames = lines.find_frames(address).skip_all_loads().ok()?;
        let mut skipped = false;
        while let Some(frame) = frames.next().ok()? {
            if !is_library(&frame) {
                if skipped {
                    return known(frame.location?);
                }
                break;
            }
            skipped = true;
        }
        known(lines.find_location(address).ok()??)
    }
}

/// Whether an inlined frame belongs to derrno's logger or to Rust's standard library rather than to
/// the calling code.
fn is_library(frame: &Frame<'_, Reader>) -> bool {
    let name = frame
        .function
        .as_ref()
        .and_then(|function| function.raw_name().ok())
        .unwrap_or_default();
    let file = frame
        .location
        .as_ref()
        .and_then(|location| location.file)
        .unwrap_or_default()
        .replace('\\', "/");
    // With `debug = "line-tables-only"`, function names do not include the crate name.
    name.contains("9derrno_rt")
        || name.contains("6derrno3log")
        || name.starts_with("site<") && file.ends_with("/src/lib.rs")
        || name.starts_with("log_err<") && file.ends_with("/src/log/logger.rs")
        || file.contains("/library/core/src/")
}

/// Computes the image ID of a `.text` section.
fn checksum(text: &[u8]) -> u32 {
    let words = text
        .as_chunks()
        .0
        .iter()
        .map(|word| u32::from_le_bytes(*word));
    words.fold(0, |sum, word| {
        (sum.rotate_left(5) ^ word).wrapping_mul(0x9e37_79b1)
    })
}

fn debug_information(file: &object::File<'static>) -> Option<Context<Reader>> {
    let endian = if file.is_little_endian() {
        RunTimeEndian::Little
    } else {
        RunTimeEndian::Big
    };
    let load = |id: SectionId| -> Result<Reader, ()> {
        let data = match file
            .section_by_name(id.name())
            .map(|section| section.uncompressed_data())
        {
            None => &[],
            Some(Ok(std::borrow::Cow::Borrowed(data))) => data,
            Some(_) => return Err(()),
        };
        let data = if id == SectionId::DebugLine {
            without_discarded_code(file, data)
        } else {
            data
        };
        Ok(EndianSlice::new(data, endian))
    };
    let dwarf = Dwarf::load(load).ok()?;
    if !is_shallow(&dwarf).ok()? {
        return None;
    }
    Context::from_dwarf(dwarf).ok()
}

/// Linkers move the line entries of discarded functions to address 0. On a chip whose flash starts
/// there, these entries would shadow those of real code, so this function moves them to the address
/// that DWARF reserves for discarded code.
fn without_discarded_code(file: &object::File<'_>, lines: &'static [u8]) -> &'static [u8] {
    let is_function_at_0 = |symbol: object::Symbol<'_, '_>| {
        symbol.kind() == SymbolKind::Text
            && symbol.address() <= 1
            && symbol.size() > 0
            && !symbol.is_undefined()
    };
    if file.symbols().any(is_function_at_0) {
        return lines;
    }
    let width = if file.is_64() { 8 } else { 4 };
    let set_address_0 = &[
        0,
        width as u8 + 1,
        gimli::DW_LNE_set_address.0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
    ][..3 + width];
    let patched = lines.to_vec().leak();
    for (at, _) in lines
        .windows(3 + width)
        .enumerate()
        .filter(|(_, window)| *window == set_address_0)
    {
        patched[at + 3..][..width].fill(0xff);
    }
    patched
}

fn is_shallow(dwarf: &Dwarf<Reader>) -> gimli::Result<bool> {
    let mut units = dwarf.units();
    while let Some(unit) = units.next()? {
        let abbreviations = dwarf.abbreviations(&unit)?;
        let mut entries = unit.entries_raw(&abbreviations, None)?;
        while !entries.is_empty() {
            if let Some(abbreviation) = entries.read_abbreviation()? {
                entries.skip_attributes(abbreviation.attributes())?;
            }
            if !(-MAX_DEPTH..=MAX_DEPTH).contains(&entries.next_depth()) {
                return Ok(false);
            }
        }
    }
    Ok(true)
}
