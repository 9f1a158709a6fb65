//! Log records, and their encoding as a sequence of integers.

use core::fmt;
use core::ops::Deref;

use super::keep_branch;
use crate::domain::Domain;
use crate::status::Status;

/// The maximum number of arguments in a record.
pub const MAX_ARGS: usize = 4;

// The bits of the shape field. The shape is encoded first, and indicates which optional fields are
// present.
const ARGS: u32 = 7;
const DETAILS: u32 = 1 << 3;
const SITE: u32 = 1 << 4;
const NUMBERED: u32 = 1 << 5;
const REPEATED: u32 = 1 << 6;
const DROPPED: u32 = 1 << 7;
pub(super) const MAX_SHAPE: u32 = 0xff;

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
            site: 0,
            time,
            boot: 0,
            count: 1,
            last_time: time,
            last_boot: 0,
            sequence: 0,
            dropped: 0,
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

    #[inline(always)]
    fn shape(&self) -> u32 {
        let mut shape = u32::from(self.args.len);
        let mut set = |present: bool, bit: u32| {
            if present {
                keep_branch();
                shape |= bit;
            }
        };
        set(self.status.details() != 0, DETAILS);
        set(self.site != 0, SITE);
        set(self.is_numbered(), NUMBERED);
        set(self.count != 1, REPEATED);
        set(self.dropped != 0, DROPPED);
        shape
    }

    /// Passes each field to `put`, in encoding order.
    #[inline(always)]
    pub(super) fn for_each_field(&self, mut put: impl FnMut(u32)) {
        let (shape, native) = (self.shape(), self.status.native());
        put(shape);
        put(self.status.domain().number().into());
        put((native << 1 ^ native >> 31) as u32);
        put(self.time);
        if shape & DETAILS != 0 {
            put(self.status.details().into());
        }
        if shape & SITE != 0 {
            put(self.site);
        }
        if shape & NUMBERED != 0 {
            put(self.sequence);
            put(self.boot.into());
        }
        if shape & REPEATED != 0 {
            put(self.count);
            put(self.last_time);
            put(self.last_boot.into());
        }
        if shape & DROPPED != 0 {
            put(self.dropped);
        }
        for arg in self.args.words.iter().take((shape & ARGS) as usize) {
            put(*arg);
        }
    }

    /// Reads the fields that follow `shape`. Returns `None` if a field is missing or out of range,
    /// or if the encoder would have produced a different shape for this record.
    pub(super) fn from_fields(shape: u32, mut next: impl FnMut() -> Option<u32>) -> Option<Record> {
        let narrow = |field: u32| u16::try_from(field).ok();
        let (domain, zigzag) = (Domain::new(narrow(next()?)?), next()?);
        let native = (zigzag >> 1 ^ (zigzag & 1).wrapping_neg()) as i32;
        let mut record = Record::new(Status::new(domain, native), next()?, []);
        if shape & DETAILS != 0 {
            record.status = Status::from_parts(domain, narrow(next()?)?, native);
        }
        if shape & SITE != 0 {
            record.site = next()?;
        }
        if shape & NUMBERED != 0 {
            (record.sequence, record.boot) = (next()?, narrow(next()?)?);
            record.last_boot = record.boot;
        }
        if shape & REPEATED != 0 {
            (record.count, record.last_time, record.last_boot) =
                (next()?, next()?, narrow(next()?)?);
        }
        if shape & DROPPED != 0 {
            record.dropped = next()?;
        }
        record.args.len = (shape & ARGS) as u8;
        for arg in record.args.words.get_mut(..usize::from(record.args.len))? {
            *arg = next()?;
        }
        (record.shape() == shape).then_some(record)
    }
}

/// Up to [`MAX_ARGS`] numbers that describe an event, such as a bus address or a length. This type
/// dereferences to a slice.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Args {
    /// The words after the first `len` are 0.
    words: [u32; MAX_ARGS],
    len: u8,
}

impl Args {
    /// Creates arguments from an array. Passing an array longer than [`MAX_ARGS`] is a compile
    /// error.
    ///
    /// ```compile_fail
    /// let args = derrno::log::Args::new([1, 2, 3, 4, 5]);
    /// ```
    #[must_use]
    #[inline]
    pub const fn new<const N: usize>(args: [u32; N]) -> Args {
        const { assert!(N <= MAX_ARGS, "a record has at most 4 arguments") };
        let (mut words, mut i) = ([0; MAX_ARGS], 0);
        while i < N {
            words[i] = args[i];
            i += 1;
        }
        Args {
            words,
            len: N as u8,
        }
    }

    /// Creates arguments from a slice, or returns `None` if the slice is longer than [`MAX_ARGS`].
    #[must_use]
    pub fn from_slice(args: &[u32]) -> Option<Args> {
        let mut words = [0; MAX_ARGS];
        words
            .iter_mut()
            .zip(args)
            .for_each(|(word, arg)| *word = *arg);
        (args.len() <= MAX_ARGS).then_some(Args {
            words,
            len: args.len() as u8,
        })
    }

    /// Creates arguments from the first `len` words of a zero-padded array.
    pub(super) fn from_padded(words: [u32; MAX_ARGS], len: u32) -> Args {
        Args {
            words,
            len: len.min(MAX_ARGS as u32) as u8,
        }
    }
}

impl Deref for Args {
    type Target = [u32];

    #[inline]
    fn deref(&self) -> &[u32] {
        self.words.get(..usize::from(self.len)).unwrap_or(&[])
    }
}

impl fmt::Debug for Args {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
}
