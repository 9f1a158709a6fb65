//! An error log for firmware. The device stores and sends numbers, and `derrno decode` turns them
//! into text.
//!
//! ```standalone_crate
//! # #[cfg(feature = "logger")] {
//! use derrno::log::ResetReason;
//! # fn now_ms() -> u32 { 7 }
//! # fn send_and_flush(_: &[u8]) -> Result<(), ()> { Ok(()) }
//!
//! derrno::journal!(JOURNAL, slots = 16, clock = now_ms);
//!
//! JOURNAL.log_boot(ResetReason::PowerOn, 0x0102);
//! derrno::log!(derrno::no_response(), 0x48); // in any task or interrupt handler
//!
//! while let Some(record) = JOURNAL.peek() {
//!     // Wait until the frame has left the device, because a reset loses a queued frame.
//!     if send_and_flush(&record.to_frame()).is_err() {
//!         break; // the record stays in the journal
//!     }
//!     JOURNAL.confirm(&record);
//! }
//! # }
//! ```
//!
//! | task | items | Cargo feature |
//! | --- | --- | --- |
//! | log errors, panics and faults to RAM that survives a reset | `journal!`, `log!`, `LogErr`, `crash_handlers!`, `fault_handler!`, `Journal` | `logger` |
//! | keep them across a power loss | `Store`, `AsyncStore` | `store` |
//! | send them on a byte stream | [`Record::encode_frame`], `Record::to_frame` | `heapless` for `to_frame` |
//! | print them on a text console | [`Record::encode_text`] | |
//! | send each in a packet, without a frame | `Record::to_postcard`, `Record::from_postcard`, `MAX_RECORD` | `postcard` |
//! | send them inside your own postcard messages | `Serialize` and `Deserialize` for [`Record`] | `serde` |
//! | receive them | [`Record::from_frame`], [`find_text`], [`Tracker`] | |
//! | read them from a RAM dump or a flash image | `dump::find`, `dump::stored` | `std` |
//!
#![doc = include_str!("WIRE.md")]

mod args;
mod backtrace;
mod boot;
#[cfg(feature = "logger")]
mod crash;
#[cfg(feature = "std")]
pub mod dump;
#[cfg(any(feature = "std", feature = "store"))]
mod entry;
pub(crate) mod fields;
mod frame;
mod journal;
mod key;
#[cfg(feature = "logger")]
mod logger;
#[cfg(feature = "logger")]
mod macros;
#[cfg(feature = "postcard")]
mod postcard;
mod record;
#[cfg(feature = "serde")]
mod serde;
#[cfg(feature = "store")]
mod store;
mod text;
mod tracker;

pub use args::{Arg, Args, MAX_ARGS};
pub use backtrace::{Backtrace, MAX_BACKTRACE};
pub use boot::ResetReason;
#[cfg(feature = "logger")]
pub use crash::{log_fault, log_panic, log_panic_with_message, log_watchdog};
#[cfg(feature = "heapless")]
pub use frame::Frame;
pub use frame::{FrameError, MAX_FRAME};
#[doc(hidden)]
pub use journal::{Event, Header, RawJournal, Slot, memory::is_fatal};
pub use journal::{MAX_SLOTS, Memory};
#[cfg(feature = "logger")]
pub use logger::{Journal, LogErr};
#[cfg(feature = "postcard")]
pub use postcard::MAX_RECORD;
pub use record::{Firmware, Record};
#[cfg(feature = "store")]
pub use store::{AsyncStore, Store, StoreError};
pub use text::{MAX_TEXT, find_text};
pub use tracker::{Arrival, Tracker};

#[cfg(feature = "logger")]
#[doc(hidden)]
pub mod __private {
    pub use super::crash::{fault, hang};
    pub use super::logger::private::*;
}

/// Stops the compiler from turning an `if` into conditional moves, which a Cortex-M0 has to emulate
/// at twice the cost.
#[inline]
fn keep_branch() {
    core::sync::atomic::compiler_fence(core::sync::atomic::Ordering::SeqCst);
}
