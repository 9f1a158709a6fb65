//! The entries that a flash store consists of. WIRE.md specifies their layout.

// Reading a flash image needs only part of this module.
#![cfg_attr(not(feature = "store"), allow(dead_code, unused_imports))]

use super::args::{Args, MAX_ARGS};
use super::backtrace::{Backtrace, MAX_BACKTRACE};
use super::boot;
use super::journal::memory::{DATE, LEVEL_MASK, code_of, is_fatal, place_of};
use super::record::{Firmware, Record};

/// The unit of every read and write, in bytes. It is the largest write size that is supported, so
/// the format is the same on every chip.
pub(super) const CELL: usize = 32;
const CELL_WORDS: usize = CELL / 4;

/// The lengths of entries, in cells. A mark is an entry without a record.
const MARK_CELLS: usize = 1;
pub(super) const MIN_RECORD_CELLS: usize = 2;
pub(super) const MAX_CELLS: usize = 4;

/// The head of an entry that does not define the state of the store.
pub(super) const NO_HEAD: usize = 0xffff;

/// The version of the layout. Entries with any other version are treated as foreign data.
pub(super) const FORMAT: u8 = 1;

// Word offsets in an entry.
const CHECK: usize = 0;
const SHAPE: usize = 1;
const GENERATION: usize = 2;
const HEAD_AND_BOOT: usize = 3;
const SEQUENCE: usize = 4;
const DROPPED: usize = 5;
const COUNT: usize = 6;
const LAST_TIME: usize = 7;
const BOOTS: usize = 8;
const TIME: usize = 9;
const PLACE: usize = 10;
const NATIVE: usize = 11;
const SITE: usize = 12;
const VERSION: usize = 13;
const IMAGE: usize = 14;
const ARGS: usize = 15;
const BACKTRACE: usize = ARGS + MAX_ARGS;
const WORDS: usize = MAX_CELLS * CELL_WORDS;
const _: () = assert!(BACKTRACE + MAX_BACKTRACE <= WORDS);

// The positions of the four-bit fields in the `SHAPE` word, and of its top byte.
const CELLS_SHIFT: usize = 0;
const ARGS_SHIFT: usize = 4;
const LEVEL_SHIFT: usize = 8;
const SIGNED_SHIFT: usize = 12;
const VARIED_SHIFT: usize = 16;
const BACKTRACE_SHIFT: usize = 20;
const FORMAT_SHIFT: usize = 24;

/// The bit above the level, which is set once `boot:FLASH_DEFECT` has been saved.
const DEFECT_IS_REPORTED: u32 = 1 << 11;

/// CRC-32/ISO-HDLC, four bits at a time.
static CRC_TABLE: [u32; 16] = {
    let (mut table, mut i) = ([0; 16], 0);
    while i < table.len() {
        let (mut crc, mut bit) = (i as u32, 0);
        while bit < 4 {
            // The polynomial of CRC-32, with its bits reversed.
            crc = crc >> 1 ^ if crc & 1 != 0 { 0xedb8_8320 } else { 0 };
            bit += 1;
        }
        table[i] = crc;
        i += 1;
    }
    table
};

/// The bytes of one entry, followed by zeros. Some flash drivers require an aligned buffer.
#[repr(align(4))]
pub(super) struct Entry([[u8; 4]; WORDS]);

impl Entry {
    pub(super) const EMPTY: Entry = Entry([[0; 4]; WORDS]);

    #[inline]
    fn get(&self, word: usize) -> u32 {
        self.0.get(word).map_or(0, |word| u32::from_le_bytes(*word))
    }

    #[inline]
    fn set(&mut self, word: usize, value: u32) {
        if let Some(word) = self.0.get_mut(word) {
            *word = value.to_le_bytes();
        }
    }

    #[inline]
    fn shape(&self, shift: usize) -> u8 {
        (self.get(SHAPE) >> shift & 0xf) as u8
    }

    /// Continues a CRC over the words from `start` to `end`.
    #[inline(never)]
    fn crc(&self, crc: u32, start: usize, end: usize) -> u32 {
        let step = |crc: u32, _| crc >> 4 ^ CRC_TABLE[crc as usize & 0xf];
        !(start..end).fold(!crc, |crc, word| (0..8).fold(crc ^ self.get(word), step))
    }

    /// Returns the length that the first cell states, or 0 if that cell does not start an entry.
    #[inline(never)]
    pub(super) fn cells(&self) -> usize {
        let cells = usize::from(self.shape(CELLS_SHIFT));
        if cells <= MAX_CELLS { cells } else { 0 }
    }

    pub(super) fn format(&self) -> u8 {
        (self.get(SHAPE) >> FORMAT_SHIFT) as u8
    }

    pub(super) fn bytes(&self) -> &[u8] {
        self.0
            .as_flattened()
            .get(..self.cells() * CELL)
            .unwrap_or_default()
    }

    /// Returns the buffer for cell `index`, or `None` if the earlier cells are the whole entry.
    /// Cell 0 starts a new entry.
    pub(super) fn cell_to_read(&mut self, index: usize) -> Option<&mut [u8; CELL]> {
        if index == 0 {
            *self = Entry::EMPTY;
        } else if index >= self.cells() {
            return None;
        }
        self.0
            .as_flattened_mut()
            .get_mut(index * CELL..)?
            .first_chunk_mut()
    }

    #[inline(never)]
    pub(super) fn is_intact(&self) -> bool {
        self.format() == FORMAT && self.has_correct_check()
    }

    /// Returns whether this is an entry of any version.
    #[inline]
    pub(super) fn has_correct_check(&self) -> bool {
        let cells = self.cells();
        cells != 0 && self.get(CHECK) == self.crc(0, SHAPE, cells * CELL_WORDS)
    }

    /// Returns whether the first cell is erased. Some chips, such as the STM32L0, erase to zeros.
    pub(super) fn is_blank(&self) -> bool {
        let first = self.get(0);
        matches!(first, 0 | u32::MAX) && (1..CELL_WORDS).all(|word| self.get(word) == first)
    }

    /// Adds the state of the store and the checksum.
    #[inline(never)]
    pub(super) fn seal(&mut self, generation: u32, head: usize, boot: u16, is_reported: bool) {
        if is_reported {
            self.set(SHAPE, self.get(SHAPE) | DEFECT_IS_REPORTED);
        }
        self.set(GENERATION, generation);
        self.set(HEAD_AND_BOOT, head as u32 | u32::from(boot) << 16);
        self.set(CHECK, self.crc(0, SHAPE, self.cells() * CELL_WORDS));
    }

    pub(super) fn check(&self) -> u32 {
        self.get(CHECK)
    }

    pub(super) fn generation(&self) -> u32 {
        self.get(GENERATION)
    }

    pub(super) fn head(&self) -> usize {
        usize::from(self.get(HEAD_AND_BOOT) as u16)
    }

    pub(super) fn boot(&self) -> u16 {
        (self.get(HEAD_AND_BOOT) >> 16) as u16
    }

    pub(super) fn sequence(&self) -> u32 {
        self.get(SEQUENCE)
    }

    /// Returns the number of events that the entry accounts for.
    pub(super) fn span(&self) -> u32 {
        self.get(DROPPED).wrapping_add(self.get(COUNT))
    }

    pub(super) fn next_sequence(&self) -> u32 {
        self.sequence().wrapping_add(self.span())
    }

    pub(super) fn level(&self) -> u32 {
        self.get(SHAPE) >> LEVEL_SHIFT & LEVEL_MASK
    }

    /// Returns the boot of the first event.
    pub(super) fn first_boot(&self) -> u16 {
        self.get(BOOTS) as u16
    }

    pub(super) fn is_defect_reported(&self) -> bool {
        self.get(SHAPE) & DEFECT_IS_REPORTED != 0
    }

    /// Returns a hash of the fields that a repeat has in common with the first event.
    #[inline(never)]
    pub(super) fn cause(&self) -> u32 {
        let is_boot = self.get(PLACE) == place_of(boot::DROPPED);
        self.crc(0, PLACE, if is_boot { ARGS + 2 } else { ARGS })
    }

    /// An assignment in an `async fn` would link `memmove`, which is large.
    #[inline(never)]
    pub(super) fn copy_from(&mut self, other: &Entry) {
        *self = Entry(other.0);
    }

    /// Adds the events of a later record with the same cause.
    #[inline(never)]
    pub(super) fn merge(&mut self, later: &Entry) {
        let mut varied = u32::from(later.shape(VARIED_SHIFT));
        for i in 0..MAX_ARGS {
            varied |= u32::from(self.get(ARGS + i) != later.get(ARGS + i)) << i;
        }
        varied &= (1 << self.shape(ARGS_SHIFT)) - 1;
        self.set(SHAPE, self.get(SHAPE) | varied << VARIED_SHIFT);
        self.set(DROPPED, self.get(DROPPED).wrapping_add(later.get(DROPPED)));
        self.set(COUNT, self.get(COUNT).wrapping_add(later.get(COUNT)));
        self.set(LAST_TIME, later.get(LAST_TIME));
        self.set(BOOTS, self.get(BOOTS) & 0xffff | later.get(BOOTS) & !0xffff);
    }

    /// Makes the record account for `span` events from `sequence` on.
    pub(super) fn renumber(&mut self, sequence: u32, span: u32) {
        self.set(SEQUENCE, sequence);
        self.set(DROPPED, span.wrapping_sub(self.get(COUNT)));
    }

    pub(super) fn set_mark(&mut self, next_sequence: u32) {
        *self = Entry::EMPTY;
        self.set(SHAPE, u32::from(FORMAT) << FORMAT_SHIFT | MARK_CELLS as u32);
        self.set(SEQUENCE, next_sequence);
    }

    #[cfg(feature = "store")]
    pub(super) fn set_record(&mut self, record: &Record, level: u32) {
        self.set_mark(record.sequence);
        self.set(DROPPED, record.dropped);
        self.set(COUNT, record.count);
        self.set(LAST_TIME, record.last_time);
        self.set(
            BOOTS,
            u32::from(record.boot) | u32::from(record.last_boot) << 16,
        );
        self.set(TIME, record.time);
        self.set(PLACE, place_of(record.status));
        self.set(NATIVE, record.status.native() as u32);
        self.set(SITE, record.site);
        self.set(VERSION, record.firmware.version);
        self.set(IMAGE, record.firmware.image);
        let last = self.extend(ARGS, &record.args, IMAGE);
        let last = self.extend(BACKTRACE, &record.backtrace, last);
        let mut shape = u32::from(FORMAT) << FORMAT_SHIFT
            | ((last / CELL_WORDS + 1) as u32) << CELLS_SHIFT
            | (record.args.len() as u32) << ARGS_SHIFT
            | u32::from(record.args.signed()) << SIGNED_SHIFT
            | u32::from(record.varied) << VARIED_SHIFT
            | (record.backtrace.len() as u32) << BACKTRACE_SHIFT;
        // The journal does not know whether a stored record depends on a date.
        shape |= if record.status == boot::WALL_CLOCK {
            DATE
        } else {
            level
        } << LEVEL_SHIFT;
        if record.status == boot::FLASH_DEFECT {
            shape |= DEFECT_IS_REPORTED;
        }
        self.set(SHAPE, shape);
    }

    /// Sets the words from `start` on. Returns the position of the last of them, or `last` if there
    /// are none.
    #[inline(never)]
    fn extend(&mut self, start: usize, words: &[u32], mut last: usize) -> usize {
        for (word, value) in (start..WORDS).zip(words) {
            self.set(word, *value);
            last = word;
        }
        last
    }

    #[inline(never)]
    pub(super) fn to_record(&self) -> Record {
        let length_bit = 1 << self.shape(ARGS_SHIFT).min(MAX_ARGS as u8);
        let types = length_bit | u32::from(self.shape(SIGNED_SHIFT)) & (length_bit - 1);
        let arg = |i| self.get(ARGS + i);
        let mut record = Record {
            status: code_of(self.get(PLACE), self.get(NATIVE)),
            args: Args::unpack([types, arg(0), arg(1), arg(2), arg(3)]),
            varied: self.shape(VARIED_SHIFT),
            site: self.get(SITE),
            time: self.get(TIME),
            boot: self.first_boot(),
            count: self.get(COUNT),
            last_time: self.get(LAST_TIME),
            last_boot: (self.get(BOOTS) >> 16) as u16,
            sequence: self.get(SEQUENCE),
            dropped: self.get(DROPPED),
            firmware: Firmware {
                version: self.get(VERSION),
                image: self.get(IMAGE),
            },
            is_fatal: is_fatal(self.level()),
            backtrace: Backtrace::EMPTY,
        };
        let addresses = BACKTRACE..BACKTRACE + usize::from(self.shape(BACKTRACE_SHIFT));
        record.backtrace.fill(addresses.map(|word| self.get(word)));
        record
    }
}
