//! Frames: records with a checksum, delimited for a byte stream.
//!
//! The encoder does varints, CRC and COBS in one pass. Chaining the `postcard`, `crc` and `cobs` crates takes several times as many
//! instructions; the tests check that the bytes are the same.

use core::fmt;

use super::record::{MAX_SHAPE, Record};

/// The maximum length of a frame in bytes, including its delimiters.
pub const MAX_FRAME: usize = 75;

/// A frame, ready to send.
#[cfg(feature = "heapless")]
pub type Frame = heapless::Vec<u8, MAX_FRAME>;

/// The last byte before the closing delimiter.
const TRAILER: u8 = 0xff;

/// The longest frame, without its delimiters, that any format may use. A longer piece that ends in `TRAILER` may be defmt's.
const MAX_PIECE: usize = 134;

/// The CRC register before the first byte, and after a record and its correct checksum.
const CRC_INITIAL: u32 = 0xffff;
const CRC_RESIDUE: u32 = 0xf0b8;

static CRC_TABLE: [u16; 256] = {
    let (mut table, mut i) = ([0; 256], 0);
    while i < table.len() {
        let (mut crc, mut bit) = (i as u16, 0);
        while bit < 8 {
            crc = crc >> 1 ^ if crc & 1 != 0 { 0x8408 } else { 0 };
            bit += 1;
        }
        table[i] = crc;
        i += 1;
    }
    table
};

#[inline(always)]
fn crc_step(crc: u32, byte: u8) -> u32 {
    crc >> 8 ^ u32::from(CRC_TABLE[usize::from(crc as u8 ^ byte)])
}

/// The reason why bytes could not be decoded as a frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FrameError {
    /// The bytes do not end like a derrno frame. They may be text, a defmt frame or the beginning of a frame that was cut off.
    Foreign,
    /// The bytes end like a derrno frame, but the checksum or the contents are wrong.
    Corrupt,
    /// The frame is intact, but its record has a newer format than this version of derrno reads.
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
    /// use derrno::{Code, Domain, log::{MAX_FRAME, Record}};
    /// let record = Record::new(Code::new(Domain::ZOOKEEPER, -101), 1234, []);
    /// let mut buffer = [0; MAX_FRAME];
    /// assert_eq!(Record::from_frame(record.encode_frame(&mut buffer)), Ok(record));
    /// ```
    pub fn encode_frame<'a>(&self, buffer: &'a mut [u8; MAX_FRAME]) -> &'a [u8] {
        let mut fields = [0; 16];
        let (mut crc, mut at, mut run) = (CRC_INITIAL, 2, 1);
        // `run` is the position of the COBS byte that will hold the distance to the next zero.
        let mut put = |byte: u8| {
            let (index, value) = if byte == 0 { (run, (at - run) as u8) } else { (at, byte) };
            if byte == 0 {
                run = at;
            }
            if let Some(place) = buffer.get_mut(index) {
                *place = value;
            }
            at += 1;
        };
        for field in self.fields(&mut fields) {
            let mut rest = *field;
            while rest >= 0x80 {
                crc = crc_step(crc, rest as u8 | 0x80);
                put(rest as u8 | 0x80);
                rest >>= 7;
            }
            crc = crc_step(crc, rest as u8);
            put(rest as u8);
        }
        put(!crc as u8);
        put((!crc >> 8) as u8);
        put(0);
        buffer[0] = 0;
        let frame = buffer.get_mut(..at + 1).unwrap_or_default();
        if let [.., trailer, delimiter] = frame {
            (*trailer, *delimiter) = (TRAILER, 0);
        }
        frame
    }

    /// Returns the record as a frame.
    #[cfg(feature = "heapless")]
    #[must_use]
    #[inline]
    pub fn to_frame(&self) -> Frame {
        let mut buffer = [0; MAX_FRAME];
        let len = self.encode_frame(&mut buffer).len();
        let mut frame = Frame::from_array(buffer);
        frame.truncate(len);
        frame
    }

    /// Decodes one frame, with or without its delimiters. To read a stream, split it at each zero byte.
    ///
    /// # Errors
    ///
    /// Returns an error if the bytes are anything other than one intact frame. An empty slice is [`FrameError::Foreign`].
    pub fn from_frame(frame: &[u8]) -> Result<Record, FrameError> {
        let piece = frame.strip_prefix(&[0]).unwrap_or(frame);
        let piece = piece.strip_suffix(&[0]).unwrap_or(piece);
        let ([encoded @ .., TRAILER], ..=MAX_PIECE) = (piece, piece.len()) else {
            return Err(FrameError::Foreign);
        };
        let mut buffer = [0; MAX_PIECE];
        let mut bytes = checked_payload(encoded, &mut buffer).ok_or(FrameError::Corrupt)?.iter();
        let shape = varint(&mut bytes).ok_or(FrameError::Corrupt)?;
        if shape > MAX_SHAPE {
            return Err(FrameError::NewerVersion);
        }
        Record::from_fields(shape, || varint(&mut bytes))
            .filter(|_| bytes.len() == 0)
            .ok_or(FrameError::Corrupt)
    }
}

/// Undoes COBS and verifies the checksum. Returns the bytes of the record.
fn checked_payload<'a>(encoded: &[u8], buffer: &'a mut [u8; MAX_PIECE]) -> Option<&'a [u8]> {
    let (first, rest) = encoded.split_first()?;
    let (mut until_zero, mut crc) = (first.checked_sub(1)?, CRC_INITIAL);
    for (place, byte) in buffer.iter_mut().zip(rest) {
        let distance = byte.checked_sub(1)?;
        (*place, until_zero) = if until_zero == 0 { (0, distance) } else { (*byte, until_zero - 1) };
        crc = crc_step(crc, *place);
    }
    buffer.get(..rest.len().checked_sub(2)?).filter(|_| until_zero == 0 && crc == CRC_RESIDUE)
}

fn varint(bytes: &mut core::slice::Iter<'_, u8>) -> Option<u32> {
    let mut value = 0;
    for shift in [0, 7, 14, 21, 28] {
        let byte = *bytes.next()?;
        value |= u32::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return (shift < 28 || byte < 0x10).then_some(value);
        }
    }
    None
}
