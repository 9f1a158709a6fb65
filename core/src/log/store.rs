//! Stores records in NOR flash, so that they survive a power loss.

use core::fmt;
use core::ops::Range;

use embedded_storage_async::nor_flash::MultiwriteNorFlash;
use sequential_storage::cache::{Cache, Uncached};
use sequential_storage::queue::{QueueConfig, QueueStorage};

use super::frame::MAX_FRAME;
use super::logger::Journal;
use super::record::Record;
use crate::vocabulary::Severity;

/// The length of the bookmark at the start of each item. A bookmark consists of a boot number and a
/// sequence number.
const BOOKMARK: usize = 6;

/// A buffer large enough for an item of any format version, padded to the largest flash word size.
/// Some flash drivers require aligned buffers.
#[repr(align(4))]
struct Buffer([u8; 160]);

impl Buffer {
    const fn new() -> Buffer {
        Buffer([0; 160])
    }
}

/// A queue of records in flash, which sits between a [`Journal`] and the link to the host.
///
/// ```
/// # use derrno::log::{Store, StoreError};
/// # derrno::journal!(JOURNAL, slots = 16, clock = || 0);
/// # async fn send(_: &[u8]) -> Result<(), ()> { Ok(()) }
/// # async fn run<F: embedded_storage_async::nor_flash::MultiwriteNorFlash>(flash: F) -> Result<(), StoreError<F::Error>> {
/// let mut store = Store::open(flash, 0x3_0000..0x3_4000, &JOURNAL).await?;
/// // Every few seconds:
/// store.save().await?;
/// while let Some(record) = store.peek().await? {
///     if send(&record.to_frame()).await.is_err() {
///         break;
///     }
///     store.confirm(&record).await?;
/// }
/// # Ok(()) }
/// # fn main() {}
/// ```
///
/// A record leaves the journal only after it is in flash, and leaves flash only when you confirm
/// it. If the power fails or a future is cancelled in between, the record may be delivered twice;
/// [`Tracker`](super::Tracker) and `derrno decode` detect such duplicates. Do not also drain the
/// journal directly: a record that you remove from the journal is never saved to flash.
///
/// Repeated errors are merged only while they are in RAM, so the interval between calls to
/// [`save`](Self::save) determines both the flash wear and how many records can be lost in a power
/// failure. No records are lost on a reset, regardless of the interval. See the firmware guide for
/// measurements.
///
/// The flash must allow a word to be written twice between erases. Most serial NOR flash and the
/// nRF52's internal flash allow this, but flash with error-correcting codes does not.
pub struct Store<'a, F: MultiwriteNorFlash> {
    queue: QueueStorage<F, Cache<Uncached, Uncached, Uncached>>,
    journal: &'a Journal<'a>,
}

/// An error from a [`Store`]. No record is lost, and the operation may be retried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "defmt", derive(defmt::Format))]
#[non_exhaustive]
pub enum StoreError<E> {
    /// The flash driver failed.
    Flash(E),
    /// The range does not consist of at least two whole erase pages within the flash, or
    /// `sequential-storage` does not support the flash's geometry.
    InvalidRange,
    /// The range contains other data, or is too corrupt to repair. [`Store::erase`] makes it usable
    /// again.
    Corrupt,
}

impl<E> From<sequential_storage::Error<E>> for StoreError<E> {
    fn from(error: sequential_storage::Error<E>) -> StoreError<E> {
        match error {
            sequential_storage::Error::Storage { value, .. } => StoreError::Flash(value),
            sequential_storage::Error::ItemTooBig => StoreError::InvalidRange,
            _ => StoreError::Corrupt,
        }
    }
}

impl<E: fmt::Debug> fmt::Display for StoreError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StoreError::Flash(error) => write!(f, "the flash driver failed: {error:?}"),
            StoreError::InvalidRange => {
                f.write_str("the flash range must be at least two whole erase pages")
            }
            StoreError::Corrupt => f.write_str("the flash range is corrupt; erase it"),
        }
    }
}

impl<E: fmt::Debug> core::error::Error for StoreError<E> {}

impl<'a, F: MultiwriteNorFlash> Store<'a, F> {
    /// Opens the store in a range of flash offsets. The range must be erased before its first use.
    /// After a power loss, this also restores the journal's boot count and sequence numbering from
    /// the last saved record.
    ///
    /// # Errors
    ///
    /// See [`StoreError`]. A corrupt range is reported by the other methods instead, so that you
    /// can still open the store and [`erase`](Self::erase) it.
    pub async fn open(
        flash: F,
        range: Range<u32>,
        journal: &'a Journal<'a>,
    ) -> Result<Self, StoreError<F::Error>> {
        if range.len() < 2 * F::ERASE_SIZE || range.end as usize > flash.capacity() {
            return Err(StoreError::InvalidRange);
        }
        let config = QueueConfig::try_new(range).map_err(|_| StoreError::InvalidRange)?;
        let mut store = Store {
            queue: QueueStorage::new(flash, config, Cache::new_uncached()),
            journal,
        };
        match store.continue_numbering().await {
            Ok(()) | Err(StoreError::Corrupt) => Ok(store),
            Err(error) => Err(error),
        }
    }

    async fn continue_numbering(&mut self) -> Result<(), StoreError<F::Error>> {
        let (mut buffer, mut newest) = (Buffer::new(), None);
        let mut items = self.queue.iter().await?;
        while let Some(item) = items.next(&mut buffer.0).await? {
            newest = item.first_chunk::<BOOKMARK>().copied().or(newest);
        }
        if let Some([low, high, sequence @ ..]) = newest {
            let (boot, sequence) = (
                u16::from_le_bytes([low, high]),
                u32::from_le_bytes(sequence),
            );
            self.journal.lock(|raw| raw.continue_from(boot, sequence));
        }
        Ok(())
    }

    /// Deletes every stored record by erasing the range. Use this to recover from
    /// [`StoreError::Corrupt`].
    ///
    /// # Errors
    ///
    /// Returns an error if the flash driver fails.
    pub async fn erase(&mut self) -> Result<(), StoreError<F::Error>> {
        Ok(self.queue.erase_all().await?)
    }

    /// Moves the journal's records to flash and returns the number of records moved.
    ///
    /// Stored records are never overwritten. The last quarter of the range is reserved for fatal
    /// records. A full store is not an error: a record that does not fit stays in the journal until
    /// the store has been drained.
    ///
    /// # Errors
    ///
    /// See [`StoreError`].
    pub async fn save(&mut self) -> Result<usize, StoreError<F::Error>> {
        let reserve = self.queue.flash_range().len() as u32 / 4;
        // The limit covers every record that is currently in the journal. Without it, an error
        // storm could prevent the call from returning.
        let limit = self.journal.lock(|raw| raw.capacity()) + 1;
        for saved in 0..limit {
            let minimum = if self.queue.space_left().await? > reserve {
                Severity::Info
            } else {
                Severity::Fatal
            };
            let Some(record) = self
                .journal
                .lock(|raw| raw.peek().filter(|_| raw.peeked_severity() >= minimum))
            else {
                return Ok(saved);
            };
            let mut buffer = Buffer::new();
            let item = encode_item(&record, self.journal.boot_count(), &mut buffer);
            match self.queue.push(item, false).await {
                Err(sequential_storage::Error::FullStorage) => return Ok(saved),
                result => result?,
            }
            self.journal.confirm(&record);
        }
        Ok(limit)
    }

    /// Returns the oldest stored record without removing it, or `None` if there is none.
    ///
    /// # Errors
    ///
    /// See [`StoreError`].
    pub async fn peek(&mut self) -> Result<Option<Record>, StoreError<F::Error>> {
        let mut buffer = Buffer::new();
        while let Some(item) = self.queue.peek(&mut buffer.0).await? {
            if let Some(Ok(record)) = item.get(BOOKMARK..).map(Record::from_frame) {
                return Ok(Some(record));
            }
            // The item is a bare bookmark, or an unreadable record, which the host will report as a
            // gap.
            if !self.has_second_item(&mut buffer).await? {
                break;
            }
            self.queue.pop(&mut buffer.0).await?;
        }
        Ok(None)
    }

    /// Removes a record that [`peek`](Self::peek) returned, after it has been sent. Does nothing if
    /// the record was already removed.
    ///
    /// # Errors
    ///
    /// See [`StoreError`].
    pub async fn confirm(&mut self, record: &Record) -> Result<(), StoreError<F::Error>> {
        if self.peek().await? != Some(*record) {
            return Ok(());
        }
        let mut buffer = Buffer::new();
        if !self.has_second_item(&mut buffer).await? {
            let item = encode_item(record, self.journal.boot_count(), &mut buffer);
            self.queue
                .push(item.get(..BOOKMARK).unwrap_or_default(), false)
                .await?;
        }
        self.queue.pop(&mut buffer.0).await?;
        Ok(())
    }

    async fn has_second_item(&mut self, buffer: &mut Buffer) -> Result<bool, StoreError<F::Error>> {
        let mut items = self.queue.iter().await?;
        Ok(
            items.next(&mut buffer.0).await?.is_some()
                && items.next(&mut buffer.0).await?.is_some(),
        )
    }
}

impl<F: MultiwriteNorFlash> fmt::Debug for Store<'_, F> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Store")
            .field("range", &self.queue.flash_range())
            .finish_non_exhaustive()
    }
}

/// Returns a bookmark followed by the record's frame.
fn encode_item<'b>(record: &Record, boot: u16, buffer: &'b mut Buffer) -> &'b [u8] {
    let (bookmark, rest) = buffer.0.split_at_mut(BOOKMARK);
    bookmark[..2].copy_from_slice(&boot.to_le_bytes());
    bookmark[2..].copy_from_slice(&record.next_sequence().to_le_bytes());
    let frame = rest
        .first_chunk_mut::<MAX_FRAME>()
        .map_or(0, |frame| record.encode_frame(frame).len());
    buffer.0.get(..BOOKMARK + frame).unwrap_or_default()
}
