//! The codes of the `boot` domain. Their severities are hard-coded in the logger, so that the
//! logger does not need to link the domain's table.

use crate::domain::Domain;
use crate::status::Status;
use crate::vocabulary::Severity;

#[cfg(feature = "logger")]
pub(super) const PANIC: Status = Status::new(Domain::BOOT, 16);
#[cfg(feature = "logger")]
pub(super) const FAULT: Status = Status::new(Domain::BOOT, 17);
#[cfg(feature = "logger")]
pub(super) const WATCHDOG: Status = Status::new(Domain::BOOT, 18);
pub(super) const DROPPED: Status = Status::new(Domain::BOOT, 19);
#[cfg(feature = "logger")]
pub(super) const STACK_OVERFLOW: Status = Status::new(Domain::BOOT, 20);
pub(super) const JOURNAL_LOST: Status = Status::new(Domain::BOOT, 21);
pub(super) const WALL_CLOCK: Status = Status::new(Domain::BOOT, 22);
#[cfg(feature = "store")]
pub(super) const FLASH_DEFECT: Status = Status::new(Domain::BOOT, 23);
pub(super) const STORE_FAILED: Status = Status::new(Domain::BOOT, 24);

/// The native code of the attachments that hold a crash's message.
const MESSAGE: i32 = -1;

/// The number of bytes of a message that one record holds.
pub(super) const PIECE: usize = 4 * super::MAX_ARGS;

/// The log format allows this many pieces, which are numbered by their context.
pub(super) const MAX_PIECES: usize = 55;

/// Returns the status of a piece of a message. Because it has a context, its arguments do not keep
/// it from being merged.
pub(super) const fn message(index: usize) -> Status {
    Status::from_parts(Domain::BOOT, index as u32 + 1, MESSAGE)
}

/// The native code of the attachments that continue a crash's backtrace.
const STACK: i32 = -2;

/// Returns the status of a piece of a backtrace.
pub(super) const fn stack(index: usize) -> Status {
    Status::from_parts(Domain::BOOT, index as u32 + 1, STACK)
}

/// The reason for the last reset. Read it from your microcontroller's reset status register.
///
/// # Examples
///
/// ```standalone_crate
/// # #[cfg(feature = "logger")] {
/// use derrno::log::ResetReason;
/// # derrno::journal!(JOURNAL, slots = 4, clock = || 0);
/// # const POWER_ON: u32 = 1;
/// # const WATCHDOG: u32 = 2;
/// # fn read_and_clear_reset_flags() -> u32 { POWER_ON }
///
/// const VERSION: u32 = 0x0102;
/// let reason = match read_and_clear_reset_flags() {
///     flags if flags & POWER_ON != 0 => ResetReason::PowerOn,
///     flags if flags & WATCHDOG != 0 => ResetReason::Watchdog,
///     _ => ResetReason::Unknown,
/// };
/// JOURNAL.log_boot(reason, VERSION);
///
/// let record = JOURNAL.peek().unwrap();
/// assert!(record.status.is(derrno::codes::boot::RESET_POWER_ON));
/// assert_eq!(record.firmware.version, VERSION);
/// # }
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ResetReason {
    /// The reason is not known.
    Unknown = 1,
    /// Power was applied.
    PowerOn = 2,
    /// The reset pin was asserted.
    Pin = 3,
    /// The firmware or a debugger requested the reset.
    Software = 4,
    /// The device woke from deep sleep.
    Wake = 5,
    /// The supply voltage dropped too low.
    Brownout = 6,
    /// The watchdog timer expired.
    Watchdog = 7,
    /// The processor faulted inside a fault handler.
    Lockup = 8,
}

impl ResetReason {
    /// Returns the code in the `boot` domain.
    pub const fn status(self) -> Status {
        Status::new(Domain::BOOT, self as i32)
    }

    /// Returns whether RAM is expected to keep its contents during this kind of reset.
    #[cfg(feature = "logger")]
    pub(super) const fn keeps_ram(self) -> bool {
        matches!(
            self,
            Self::Pin | Self::Software | Self::Watchdog | Self::Lockup
        )
    }

    /// Returns the severity of the reset reason.
    #[must_use]
    pub const fn severity(self) -> Severity {
        match self {
            ResetReason::Brownout | ResetReason::Watchdog | ResetReason::Lockup => Severity::ERROR,
            _ => Severity::INFO,
        }
    }
}
