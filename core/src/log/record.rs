//! Log records, and their encoding as a sequence of integers.

use super::args::{Args, MAX_ARGS};
use super::backtrace::{Backtrace, MAX_BACKTRACE};
use super::boot::{self, PIECE};
use super::keep_branch;
use super::key::piece_site;
use crate::domain::Domain;
use crate::status::Status;

// The bits of the shape field. The shape is encoded first, and indicates which optional fields are
// present.
const ARGS: u32 = 7;
const DETAILS: u32 = 1 << 3;
const SITE: u32 = 1 << 4;
const ORIGIN: u32 = 1 << 5;
const REPEATED: u32 = 1 << 6;
const DROPPED: u32 = 1 << 7;
const SIGNED_SHIFT: u32 = 8;
const VARIED_SHIFT: u32 = 12;
const FATAL: u32 = 1 << 16;
const BACKTRACE_SHIFT: u32 = 17;
/// The position of the number of fields that a later version has appended.
const EXTRA_SHIFT: u32 = 21;
pub(super) const MAX_EXTRA_FIELDS: u32 = 31;
pub(super) const MAX_SHAPE: u32 = ((MAX_EXTRA_FIELDS + 1) << EXTRA_SHIFT) - 1;

/// A mask with one bit for each possible argument.
pub(super) const EACH_ARG: u32 = 0xf;

/// The firmware that logged an event.
///
/// The [example for `ResetReason`](super::ResetReason#examples) sets the version and reads it back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Firmware {
    /// The application's version number, or 0 if the event precedes `log_boot`.
    pub version: u32,
    /// The image ID, which identifies the ELF file, or 0 if it is not known.
    pub image: u32,
}

/// One or more occurrences of an error at one call site.
///
/// Records usually come from a journal, which fills in every field. To send an error without a
/// journal, use [`Record::new`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    /// The error.
    pub status: Status,
    /// The arguments of the first event.
    pub args: Args,
    /// A mask in which bit `i` is set if argument `i` was not the same in all events. Only the low
    /// four bits are encoded.
    pub varied: u8,
    /// The address of an instruction at the call site, or 0 if it is not known.
    pub site: u32,
    /// The time of the first event, in milliseconds since the boot in which it occurred.
    pub time: u32,
    /// The boot in which the first event occurred, starting at 1.
    pub boot: u16,
    /// The number of events. The count is 0 in a record that only reports `dropped`.
    pub count: u32,
    /// The time of the last event. If `count` is 1, this field is not encoded, and is decoded as
    /// `time`.
    pub last_time: u32,
    /// The boot in which the last event occurred. If `count` is 1, this field is not encoded, and
    /// is decoded as `boot`.
    pub last_boot: u16,
    /// The sequence number, which is the total number of events covered by earlier records. See
    /// [`Tracker`](super::Tracker).
    pub sequence: u32,
    /// The number of events that the device has discarded since the previous record.
    pub dropped: u32,
    /// The firmware that logged the events.
    pub firmware: Firmware,
    /// Whether the events were fatal, which a reader cannot look up for a custom code.
    pub is_fatal: bool,
    /// The stack of the first event, if it was a crash.
    pub backtrace: Backtrace,
}

impl Record {
    /// Creates a record of one event, without a call site or a sequence number.
    ///
    /// ```
    /// use derrno::{Status, Domain, log::Record};
    /// let record = Record::new(Status::new(Domain::ZOOKEEPER, -4), 1234, [3]);
    /// assert_eq!((record.time, record.count, &*record.args), (1234, 1, &[3][..]));
    /// ```
    #[must_use]
    #[inline]
    pub const fn new<const N: usize>(status: Status, time: u32, args: [u32; N]) -> Record {
        let args = Args::new(args);
        Record {
            status,
            args,
            varied: 0,
            site: 0,
            time,
            boot: 0,
            count: 1,
            last_time: time,
            last_boot: 0,
            sequence: 0,
            dropped: 0,
            firmware: Firmware {
                version: 0,
                image: 0,
            },
            is_fatal: false,
            backtrace: Backtrace::EMPTY,
        }
    }

    /// Returns whether the record came from a journal, in which case `sequence` and `boot` are
    /// meaningful.
    #[must_use]
    pub const fn is_numbered(&self) -> bool {
        self.sequence | self.boot as u32 != 0
    }

    /// Returns the sequence number of the record that follows this one.
    #[must_use]
    pub const fn next_sequence(&self) -> u32 {
        self.sequence
            .wrapping_add(self.dropped)
            .wrapping_add(self.count)
    }

    /// Returns whether the record is not an event, but adds data to the record with the
    /// same boot and time. Pass it to the [`Tracker`](super::Tracker) like any other, and skip it
    /// if you do not know its code.
    #[must_use]
    pub fn is_attachment(&self) -> bool {
        self.status.table_domain() == Domain::BOOT && self.status.native() < 0
    }

    /// If the record is a piece of a crash's message, returns the position of the piece, starting
    /// at 0, and its bytes. The last piece is padded with 0 if the message is complete, and
    /// otherwise with 0xff. The pieces are sent from the last to the first.
    #[must_use]
    pub fn message_piece(&self) -> Option<(usize, [u8; PIECE])> {
        let index = self.status.details().checked_sub(1)?;
        let words: [u32; MAX_ARGS] = (*self.args).try_into().ok()?;
        let bytes = *words.map(u32::to_le_bytes).as_flattened().first_chunk()?;
        (self.status == boot::message(index as usize)).then_some((index as usize, bytes))
    }

    /// If the record continues the backtrace of `crash`, returns the position of the piece,
    /// starting at 0. Its entries are its arguments, followed by its own backtrace. The pieces are
    /// sent before the crash, from the last to the first.
    #[must_use]
    pub fn backtrace_piece(&self, crash: &Record) -> Option<usize> {
        let index = self.status.details().checked_sub(1)? as usize;
        let site = piece_site(crash.status, crash.site, &crash.args.pack());
        let is_own = (self.boot, self.time, self.site) == (crash.boot, crash.time, site);
        (is_own && self.status == boot::stack(index)).then_some(index)
    }

    #[inline]
    fn shape(&self) -> u32 {
        let mut shape = self.args.len() as u32
            | u32::from(self.args.signed()) << SIGNED_SHIFT
            | (u32::from(self.varied) & EACH_ARG) << VARIED_SHIFT
            | (self.backtrace.len as u32) << BACKTRACE_SHIFT;
        let mut set = |present: bool, bit: u32| {
            if present {
                keep_branch();
                shape |= bit;
            }
        };
        set(self.status.details() != 0, DETAILS);
        set(self.site != 0, SITE);
        let Firmware { version, image } = self.firmware;
        set(
            self.sequence | u32::from(self.boot) | version | image != 0,
            ORIGIN,
        );
        set(self.count != 1, REPEATED);
        set(self.dropped != 0, DROPPED);
        set(self.is_fatal, FATAL);
        shape
    }

    /// Passes each field to `put`, in encoding order.
    #[inline]
    pub(super) fn for_each_field(&self, mut put: impl FnMut(u32)) {
        let (shape, native) = (self.shape(), self.status.native());
        put(shape);
        put(self.status.table_domain().number().into());
        // Zigzag encoding, as in postcard, keeps small negative numbers short.
        put((native << 1 ^ native >> 31) as u32);
        put(self.time);
        if shape & DETAILS != 0 {
            put(self.status.details());
        }
        if shape & SITE != 0 {
            put(self.site);
        }
        if shape & ORIGIN != 0 {
            put(self.sequence);
            put(self.boot.into());
            put(self.firmware.version);
            put(self.firmware.image);
        }
        if shape & REPEATED != 0 {
            put(self.count);
            put(self.last_time);
            put(self.last_boot.into());
        }
        if shape & DROPPED != 0 {
            put(self.dropped);
        }
        for arg in self.args.iter() {
            put(*arg);
        }
        for entry in self.backtrace.iter() {
            put(*entry);
        }
    }

    /// Reads the fields that follow `shape`, and skips those of later versions. Returns `None` if a
    /// field is missing or out of range, or if the encoder would have produced a different shape
    /// for this record.
    pub(super) fn from_fields(shape: u32, mut next: impl FnMut() -> Option<u32>) -> Option<Record> {
        let narrow = |field: u32| u16::try_from(field).ok();
        let (domain, zigzag) = (Domain::new(next()?.try_into().ok()?), next()?);
        let native = (zigzag >> 1 ^ (zigzag & 1).wrapping_neg()) as i32;
        let mut record = Record::new(Status::new(domain, native), next()?, []);
        if shape & DETAILS != 0 {
            let details = next()?;
            record.status = Status::from_parts(domain, details, native);
            if record.status.details() != details {
                return None;
            }
        }
        if shape & SITE != 0 {
            record.site = next()?;
        }
        if shape & ORIGIN != 0 {
            (record.sequence, record.boot) = (next()?, narrow(next()?)?);
            record.last_boot = record.boot;
            (record.firmware.version, record.firmware.image) = (next()?, next()?);
        }
        if shape & REPEATED != 0 {
            (record.count, record.last_time, record.last_boot) =
                (next()?, next()?, narrow(next()?)?);
        }
        if shape & DROPPED != 0 {
            record.dropped = next()?;
        }
        for i in 0..shape & ARGS {
            record.args = record
                .args
                .with_word(next()?, shape >> (SIGNED_SHIFT + i) & 1 != 0);
        }
        record.varied = (shape >> VARIED_SHIFT & EACH_ARG) as u8;
        record.is_fatal = shape & FATAL != 0;
        let (extra, shape) = (shape >> EXTRA_SHIFT, shape & ((1 << EXTRA_SHIFT) - 1));
        let mut entries = [0; MAX_BACKTRACE];
        let entries = entries.get_mut(..(shape >> BACKTRACE_SHIFT) as usize)?;
        for entry in entries.iter_mut() {
            *entry = next()?;
        }
        record.backtrace = Backtrace::new(entries);
        for _ in 0..extra {
            next()?;
        }
        (record.shape() == shape && record.backtrace.iter().eq(&*entries)).then_some(record)
    }
}
