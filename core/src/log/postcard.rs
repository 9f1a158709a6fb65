//! Records without a frame, for a transport that has its own packets and checksums.

use super::frame::FrameError;
use super::record::{MAX_SHAPE, Record};

/// The maximum length of a record in bytes, without a frame. A receiver should allow for 130
/// bytes, to which [a later version](super#growth) may raise it.
pub const MAX_RECORD: usize = 128;

impl Record {
    /// Encodes the record with postcard. Unlike a frame, the result has no checksum and no
    /// delimiters, so send it in a packet that provides both.
    ///
    /// This never panics, but a bounds check in postcard can link the panic handler.
    ///
    /// ```
    /// use derrno::{Status, Domain, log::{MAX_RECORD, Record}};
    /// let record = Record::new(Status::new(Domain::ZOOKEEPER, -4), 100, []);
    /// let bytes: heapless::Vec<u8, MAX_RECORD> = record.to_postcard();
    /// assert_eq!(bytes, [0, 9, 7, 100]);
    /// assert_eq!(Record::from_postcard(&bytes), Ok(record));
    /// ```
    #[must_use]
    pub fn to_postcard(&self) -> heapless::Vec<u8, MAX_RECORD> {
        // `postcard::to_vec` returns the vector of an older heapless.
        let mut bytes = heapless::Vec::from_array([0; MAX_RECORD]);
        // Every record fits, so this cannot fail.
        let len = postcard::to_slice(self, &mut bytes).map_or(0, |used| used.len());
        bytes.truncate(len);
        bytes
    }

    /// Decodes the result of [`to_postcard`](Self::to_postcard).
    ///
    /// # Errors
    ///
    /// Returns [`FrameError::NewerVersion`] if the record has an unknown layout, and otherwise
    /// [`FrameError::Corrupt`] unless the bytes are exactly one record. Without a checksum,
    /// corrupt bytes can also decode as a different record.
    pub fn from_postcard(bytes: &[u8]) -> Result<Record, FrameError> {
        if postcard::from_bytes(bytes).is_ok_and(|shape: u32| shape > MAX_SHAPE) {
            return Err(FrameError::NewerVersion);
        }
        match postcard::take_from_bytes(bytes) {
            Ok((record, [])) => Ok(record),
            _ => Err(FrameError::Corrupt),
        }
    }
}
