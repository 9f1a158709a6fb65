//! Logs crashes with their backtraces and messages.

use super::memory::{ADDRESSES, ARGS, CHECK, CRASH, FATAL, KEY, LENGTH, META, TIME};
use super::{Event, RawJournal};
use crate::log::args::{Args, MAX_ARGS};
use crate::log::boot::{self, MAX_PIECES, PIECE};
use crate::vocabulary::Severity;

/// Pads a message that was cut off. UTF-8 never contains this byte.
const CUT_OFF: u8 = 0xff;

impl RawJournal<'_> {
    /// Logs a fatal event with its backtrace. The journal is repaired first, because the cause of
    /// the crash may have overwritten it.
    ///
    /// Returns a handle for [`log_message`](Self::log_message), which is 0 if the crash was merged
    /// into an earlier record.
    #[inline]
    pub fn log_crash(&self, event: &Event, backtrace: &[u32]) -> u32 {
        let header = self.header;
        // The capacity follows the magic numbers, so it shows whether an overrun went any further.
        if !self.restore(header.capacity.get() == self.slots.len() as u32) {
            self.log(&Event {
                firmware: event.firmware,
                ..Event::new(
                    boot::JOURNAL_LOST,
                    Severity::ERROR,
                    0,
                    event.time,
                    Args::new([]),
                )
            });
        }
        let meta = self.insert(event, CRASH);
        if meta == 0 || backtrace.is_empty() {
            return meta;
        }
        // The record that is being sent must not change, so its trace is never replaced.
        let (mut trace, mut highest) = (&header.traces[0], 0);
        for other in &header.traces {
            let age = match other.get(META) {
                0 => u32::MAX,
                owner if owner == header.outbox.get(META) => 0,
                owner => meta.wrapping_sub(owner),
            };
            if age > highest {
                (trace, highest) = (other, age);
            }
        }
        trace.set(META, 0);
        trace.set(LENGTH, backtrace.len() as u32);
        for (word, address) in trace.0[ADDRESSES..CHECK].iter().zip(backtrace) {
            word.set(*address);
        }
        trace.commit(meta);
        meta
    }

    /// Attaches `text`, up to its first NUL, to the crash with the given handle. Text without a NUL
    /// is marked as cut off. Does nothing if the handle is 0 or the crash has left the journal.
    #[inline]
    pub fn log_message(&self, crash: u32, text: &[u8]) {
        let Some(slot) = self
            .slots
            .iter()
            .find(|slot| crash != 0 && slot.get(META) == crash)
        else {
            return;
        };
        let (len, padding) = match text.iter().position(|byte| *byte == 0) {
            Some(end) => (end + 1, 0),
            None => (text.len(), CUT_OFF),
        };
        // Pieces must be merged exactly when their crashes are, so their site is a hash of what
        // distinguishes crashes.
        let site = slot.get(KEY) ^ slot.get(ARGS) ^ slot.get(ARGS + 1).rotate_left(u16::BITS);
        let mut event = Event {
            firmware: slot.firmware(),
            ..Event::new(
                boot::message(0),
                Severity::FATAL,
                site,
                slot.get(TIME),
                Args::new([0; MAX_ARGS]),
            )
        };
        // The oldest piece is the first to be evicted, and that should be the end of the message.
        for index in (0..len.div_ceil(PIECE).min(MAX_PIECES)).rev() {
            event.code = boot::message(index);
            let mut at = index * PIECE;
            for word in &mut event.args[1..] {
                for _ in 0..size_of::<u32>() {
                    let byte = text.get(at).filter(|_| at < len).unwrap_or(&padding);
                    // Four rotations leave the bytes in little-endian order.
                    *word = (*word & !0xff | u32::from(*byte)).rotate_right(u8::BITS);
                    at += 1;
                }
            }
            self.insert(&event, FATAL);
        }
    }
}
