//! Frames: records with a checksum, delimited for a byte stream.
//!
//! The encoder performs varint encoding, CRC calculation and COBS framing in one pass. Chaining the
//! `postcard`, `crc` and `cobs` crates would take several times as many instructions; the tests
//! check that both approaches produce the same bytes.

use core::fmt;

use super::record::{MAX_SHAPE, Record};

/// The maximum length of a frame in bytes, including its delimiters.
pub const MAX_FRAME: usize = 135;

/// A frame, ready to send.
///
/// [`Record::to_frame`] creates it; see the [module's example](super).
#[cfg(feature = "heapless")]
pub type Frame = heapless::Vec<u8, MAX_FRAME>;

/// The last byte before the closing delimiter.
pub(super) const TRAILER: u8 = 0xff;

/// The maximum frame length in any format version, excluding delimiters. A longer chunk that ends
/// in `TRAILER` may be a defmt frame.
pub(super) const MAX_CHUNK: usize = 134;

/// The initial value of the CRC register, and its residue after a record with a correct checksum.
const CRC_INITIAL: u32 = 0xffff;
const CRC_RESIDUE: u32 = 0xf0b8;

/// Performs eight steps of the polynomial 0x8408 at once. A table would take 512 bytes.
#[inline(always)]
fn crc_step(crc: u32, byte: u8) -> u32 {
    // The polynomial has so few terms that these shifts replace a table of 512 bytes.
    let x = crc as u8 ^ byte;
    let x = u32::from(x ^ x << 4);
    crc >> 8 ^ x >> 4 ^ x << 3 ^ x << 8
}

/// An error returned when decoding a frame, or a record without one, fails.
///
/// # Examples
///
/// Read the records from a UART that also carries text:
///
/// ```
/// use derrno::codes::dqlite;
/// use derrno::log::{FrameError, MAX_FRAME, Record};
///
/// let sent = Record::new(dqlite::from_failure(5, "database is locked"), 1234, []);
/// let stream = [b"booting\n", sent.encode_frame(&mut [0; MAX_FRAME])].concat();
///
/// let (mut records, mut unreadable) = (Vec::new(), 0);
/// for chunk in stream.split(|byte| *byte == 0) {
///     match Record::from_frame(chunk) {
///         Ok(record) => records.push(record),
///         Err(FrameError::Foreign) => {} // other output
///         Err(FrameError::Corrupt | FrameError::NewerVersion) => unreadable += 1,
///     }
/// }
/// assert_eq!((records, unreadable), (vec![sent], 0));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FrameError {
    /// The bytes do not end with derrno's frame trailer. They may be text, a defmt frame or a
    /// truncated frame.
    Foreign,
    /// The checksum or the contents are invalid. A frame with this error has derrno's trailer.
    Corrupt,
    /// The frame is intact, but its record has a layout that this version of derrno does not know.
    /// Skip it. New fields and new attachments do not cause this error.
    NewerVersion,
}

impl fmt::Display for FrameError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            FrameError::Foreign => "not a derrno frame",
            FrameError::Corrupt => "the frame is corrupt",
            FrameError::NewerVersion => "the record has a newer format; update derrno",
        })
    }
}

impl core::error::Error for FrameError {}

impl Record {
    /// Encodes the record as a frame at the start of `buffer`, and returns the frame.
    ///
    /// ```
    /// use derrno::{Status, Domain, log::{MAX_FRAME, Record}};
    /// let record = Record::new(Status::new(Domain::ZOOKEEPER, -101), 1234, []);
    /// let mut buffer = [0; MAX_FRAME];
    /// assert_eq!(Record::from_frame(record.encode_frame(&mut buffer)), Ok(record));
    /// ```
    pub fn encode_frame<'a>(&self, buffer: &'a mut [u8; MAX_FRAME]) -> &'a [u8] {
        let mut frame = Cursor { buffer, len: 0 };
        encode(self, &mut frame);
        frame.buffer.get(..frame.len).unwrap_or_default()
    }

    /// Returns the record as a frame.
    #[cfg(feature = "heapless")]
    #[must_use]
    #[inline(never)]
    pub fn to_frame(&self) -> Frame {
        // With neither function inlined, the compiler builds the vector in the caller's memory
        // instead of copying it there.
        #[inline(never)]
        fn fill(record: &Record, frame: &mut Frame) {
            *frame = Frame::new();
            encode(record, frame);
        }
        let mut frame = Frame::new();
        fill(self, &mut frame);
        frame
    }

    /// Decodes one frame, with or without its delimiters. To read a stream, split it at each zero
    /// byte.
    ///
    /// # Errors
    ///
    /// Returns an error if the bytes are anything other than one intact frame. An empty slice is
    /// [`FrameError::Foreign`].
    pub fn from_frame(frame: &[u8]) -> Result<Record, FrameError> {
        let chunk = frame.strip_prefix(&[0]).unwrap_or(frame);
        let chunk = chunk.strip_suffix(&[0]).unwrap_or(chunk);
        let ([encoded @ .., TRAILER], ..=MAX_CHUNK) = (chunk, chunk.len()) else {
            return Err(FrameError::Foreign);
        };
        let mut buffer = [0; MAX_CHUNK];
        let mut bytes = checked_payload(encoded, &mut buffer)
            .ok_or(FrameError::Corrupt)?
            .iter();
        let shape = varint(&mut bytes).ok_or(FrameError::Corrupt)?;
        if shape > MAX_SHAPE {
            return Err(FrameError::NewerVersion);
        }
        Record::from_fields(shape, || varint(&mut bytes))
            .filter(|_| bytes.len() == 0)
            .ok_or(FrameError::Corrupt)
    }
}

/// A frame under construction, with room for [`MAX_FRAME`] bytes.
trait Output {
    fn put(&mut self, byte: u8);
    fn position(&self) -> usize;
    fn bytes(&mut self) -> &mut [u8];
}

struct Cursor<'a> {
    buffer: &'a mut [u8; MAX_FRAME],
    len: usize,
}

impl Output for Cursor<'_> {
    #[inline]
    fn put(&mut self, byte: u8) {
        if let Some(target) = self.buffer.get_mut(self.len) {
            *target = byte;
            self.len += 1;
        }
    }

    #[inline]
    fn position(&self) -> usize {
        self.len
    }

    #[inline]
    fn bytes(&mut self) -> &mut [u8] {
        self.buffer
    }
}

#[cfg(feature = "heapless")]
impl Output for Frame {
    #[inline]
    fn put(&mut self, byte: u8) {
        // `MAX_FRAME` is the length of the longest frame, so this cannot fail.
        let _ = self.push(byte);
    }

    #[inline]
    fn position(&self) -> usize {
        self.len()
    }

    #[inline]
    fn bytes(&mut self) -> &mut [u8] {
        self
    }
}

/// Encodes a frame. During encoding, the first byte temporarily stores the position of the pending
/// COBS code byte, which is filled in when the next zero byte is reached.
#[inline]
fn encode(record: &Record, out: &mut impl Output) {
    out.put(1);
    out.put(0);
    let mut crc = CRC_INITIAL;
    record.for_each_field(|field| crc = put_field(out, crc, field));
    put_byte(out, !crc as u8);
    put_byte(out, (!crc >> 8) as u8);
    end_run(out);
    out.put(TRAILER);
    out.put(0);
    if let Some(first) = out.bytes().first_mut() {
        *first = 0;
    }
}

/// Appends a varint and returns the new CRC.
#[inline(never)]
fn put_field(out: &mut impl Output, mut crc: u32, mut field: u32) -> u32 {
    while field >= 0x80 {
        let byte = field as u8 | 0x80;
        out.put(byte);
        crc = crc_step(crc, byte);
        field >>= 7;
    }
    put_byte(out, field as u8);
    crc_step(crc, field as u8)
}

#[inline(always)]
fn put_byte(out: &mut impl Output, byte: u8) {
    if byte == 0 {
        end_run(out);
    }
    out.put(byte);
}

/// Ends the current COBS block: writes its length to the pending code byte, and marks the next
/// position as pending.
#[inline(always)]
fn end_run(out: &mut impl Output) {
    let (end, written) = (out.position() as u8, out.bytes());
    let Some(first) = written.first_mut() else {
        return;
    };
    let start = core::mem::replace(first, end);
    if let Some(distance) = written.get_mut(usize::from(start)) {
        *distance = end.wrapping_sub(start);
    }
}

/// Decodes COBS and verifies the checksum. Returns the bytes of the record.
fn checked_payload<'a>(encoded: &[u8], buffer: &'a mut [u8; MAX_CHUNK]) -> Option<&'a [u8]> {
    let (first, rest) = encoded.split_first()?;
    let (mut until_zero, mut crc) = (first.checked_sub(1)?, CRC_INITIAL);
    for (target, byte) in buffer.iter_mut().zip(rest) {
        // COBS never produces a zero, so one within the frame means corruption.
        let distance = byte.checked_sub(1)?;
        (*target, until_zero) = if until_zero == 0 {
            (0, distance)
        } else {
            (*byte, until_zero - 1)
        };
        crc = crc_step(crc, *target);
    }
    buffer
        .get(..rest.len().checked_sub(2)?)
        .filter(|_| until_zero == 0 && crc == CRC_RESIDUE)
}

fn varint(bytes: &mut core::slice::Iter<'_, u8>) -> Option<u32> {
    let mut value = 0;
    for shift in [0, 7, 14, 21, 28] {
        let byte = *bytes.next()?;
        value |= u32::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            // The fifth byte has room for only four more bits.
            return (shift < 28 || byte < 0x10).then_some(value);
        }
    }
    None
}
