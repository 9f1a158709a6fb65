//! Text frames, for consoles that change or reject binary data.

use core::ops::Range;

use super::frame::{FrameError, MAX_CHUNK, MAX_FRAME, TRAILER};
use super::record::Record;

/// The maximum length of a text frame in bytes.
pub const MAX_TEXT: usize = 185;

const OPENING: &[u8] = b"[derrno:";
const CLOSING: u8 = b']';
const BASE64: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

impl Record {
    /// Encodes the record as a text frame at the start of `buffer`, and returns the text. It is
    /// printable ASCII without spaces, and can be written anywhere in a line.
    ///
    /// ```
    /// use derrno::{Status, Domain, log::{MAX_TEXT, Record, find_text}};
    /// let record = Record::new(Status::new(Domain::ZOOKEEPER, -101), 1234, []);
    /// let line = format!("E (1234) app: {}\r\n", record.encode_text(&mut [0; MAX_TEXT]));
    /// assert_eq!(find_text(line.as_bytes()).unwrap().1, Ok(record));
    /// ```
    pub fn encode_text<'a>(&self, buffer: &'a mut [u8; MAX_TEXT]) -> &'a str {
        let mut frame = [0; MAX_FRAME];
        // The brackets take the place of the two delimiters and the trailer.
        let [_, body @ .., _, _] = self.encode_frame(&mut frame) else {
            return "";
        };
        let byte = |index: usize| usize::from(body.get(index).copied().unwrap_or(0));
        let mut len = 0;
        let mut put = |character: u8| {
            if let Some(target) = buffer.get_mut(len) {
                *target = character;
                len += 1;
            }
        };
        OPENING.iter().copied().for_each(&mut put);
        let mut bit = 0;
        while bit / 8 < body.len() {
            // Six bits span at most two bytes. Counting bits avoids a division by 3, for which a
            // Cortex-M0 has no instruction.
            let pair = byte(bit / 8) << 8 | byte(bit / 8 + 1);
            put(BASE64[pair >> (10 - bit % 8) & 63]);
            bit += 6;
        }
        put(CLOSING);
        core::str::from_utf8(buffer.get(..len).unwrap_or_default()).unwrap_or_default()
    }
}

/// Finds the first text frame in `text`. Returns its position and its record, or `None` if the text
/// does not contain `[derrno:` followed by a Base64 digit.
///
/// A frame that was changed or cut off is [`FrameError::Corrupt`]. The range is never empty, so the
/// search can continue at its end.
#[must_use]
pub fn find_text(text: &[u8]) -> Option<(Range<usize>, Result<Record, FrameError>)> {
    let digit = |character: &u8| BASE64.iter().position(|other| other == character);
    // Requiring a digit excludes module paths in other logs, such as `[derrno::log]`.
    let (start, rest) = (0..text.len()).find_map(|start| {
        let rest = text.get(start..)?.strip_prefix(OPENING)?;
        digit(rest.first()?).map(|_| (start, rest))
    })?;
    // The initial value supplies the trailer after the last decoded byte.
    let mut chunk = [TRAILER; MAX_CHUNK];
    let (mut digits, mut len, mut bits, mut pending) = (0, 0, 0, 0);
    for value in rest.iter().map_while(digit) {
        (digits, bits, pending) = (digits + 1, bits << 6 | value, pending + 6);
        if pending >= 8 {
            pending -= 8;
            if let Some(target) = chunk.get_mut(len) {
                *target = (bits >> pending) as u8;
            }
            len += 1;
        }
    }
    let is_closed = rest.get(digits) == Some(&CLOSING);
    let end = start + OPENING.len() + digits + usize::from(is_closed);
    let chunk = chunk.get(..=len).filter(|_| is_closed);
    let record = chunk.map_or(Err(FrameError::Corrupt), Record::from_frame);
    Some((start..end, record))
}
