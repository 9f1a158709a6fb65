//! Journal operations. WIRE.md specifies each operation, including the order of its memory writes.

pub(super) mod memory;
#[cfg(test)]
mod tests;

pub use memory::{Header, MAX_SLOTS, Memory, Slot};
use memory::{LEVEL_BITS, LEVEL_MASK, MAGIC, ORDER_SHIFT, key_of, place_of};

use super::record::{MAX_ARGS, Record};
use super::{boot, keep_branch};
use crate::status::Status;
use crate::vocabulary::Severity;

/// A journal without a lock or a clock, for bindings to other languages. Rust firmware uses
/// `Journal` instead.
///
/// Call [`recover`](Self::recover) once per boot before any other method, and never run two
/// operations at the same time. Violating either rule can lose records, but it is memory-safe and
/// does not panic.
#[derive(Clone, Copy, Debug)]
pub struct RawJournal<'a> {
    header: &'a Header,
    slots: &'a [Slot],
}

impl<const N: usize> Memory<N> {
    /// Returns a view of the journal stored in this memory.
    #[must_use]
    pub const fn raw(&self) -> RawJournal<'_> {
        RawJournal::new(&self.header, &self.slots)
    }
}

/// This is a named function rather than a closure at each call site, so that `fill` is instantiated
/// only once.
fn zero() -> u32 {
    0
}

/// Returns the level that a slot stores for a severity. Level 0 marks a free slot.
#[inline(always)]
fn level(severity: Severity) -> u32 {
    u32::from(severity.number()) + 1
}

impl<'a> RawJournal<'a> {
    /// Creates a view of a journal. The journal can be found in a RAM dump only if the header is
    /// immediately followed by 1 to [`MAX_SLOTS`] slots.
    #[must_use]
    pub const fn new(header: &'a Header, slots: &'a [Slot]) -> RawJournal<'a> {
        RawJournal { header, slots }
    }

    /// Repairs any damage caused by a reset or a corrupt word, and increments the boot count. If
    /// the memory contained no journal, this initializes an empty journal and returns `false`.
    pub fn recover(&self) -> bool {
        let header = self.header;
        let [first, second] = &header.magic;
        let found = first.get() == MAGIC[0] || second.get() == MAGIC[1];
        if !found {
            header.fill(&mut zero);
            self.slots.iter().for_each(|slot| slot.fill(&mut zero));
        }
        header.capacity.set(self.slots.len() as u32);
        for counter in header.counters() {
            counter.set(counter.get());
        }
        first.set(MAGIC[0]);
        second.set(MAGIC[1]);
        self.repair();
        header.boot.set(header.boot.get().wrapping_add(1));
        found
    }

    /// Restores or frees each slot that is not intact. Returns the number of slots that could not
    /// be restored.
    pub(super) fn repair(&self) -> usize {
        let (header, outbox) = (self.header, &self.header.outbox);
        let sending = self.outbox_span();
        let (mut kept, mut corrupt) = (sending.unwrap_or(0), 0);
        for slot in self.slots.iter().filter(|slot| !slot.is_free()) {
            let intact = slot.is_intact() || {
                slot.tail.copy_from(&header.undo);
                slot.is_intact()
            };
            if !intact {
                corrupt += 1;
                slot.free();
            } else if sending.is_some()
                && slot.meta.get() == outbox.meta.get()
                && slot.tail.check().get() == outbox.tail.check().get()
            {
                slot.free();
            } else {
                kept = kept.saturating_add(slot.tail.count().get());
            }
        }
        let sent = header.sent.get();
        if kept > header.logged.get().wrapping_sub(sent) {
            header.logged.set(sent.wrapping_add(kept));
        }
        corrupt
    }

    /// Logs an event. `site` is a code address or 0, and `time` is in milliseconds. Arguments after
    /// the first [`MAX_ARGS`] are ignored.
    ///
    /// The event is merged into a record with the same code and site if there is one. Otherwise it
    /// takes a free slot, or replaces the oldest of the least severe records. The event is dropped
    /// if every stored record is more severe.
    #[inline]
    pub fn log(&self, code: Status, severity: Severity, site: u32, time: u32, args: &[u32]) {
        let header = self.header;
        let logged = header.logged.get().wrapping_add(1);
        header.logged.set(logged);

        let place = place_of(code);
        let key = key_of(place, code.native() as u32, site);
        let arg = |index: usize| args.get(index).copied().unwrap_or(0);
        let mut rest = self.slots.iter();
        while let Some(slot) = next_with_key(&mut rest, key) {
            // Reset events from different firmware versions, and panics on different lines, differ
            // only in their arguments.
            let same_args = || slot.args[0].get() == arg(0) && slot.args[1].get() == arg(1);
            if slot.place.get() == place
                && slot.site.get() == site
                && (place != place_of(boot::DROPPED) || same_args())
                && slot.is_intact()
            {
                let tail = &slot.tail;
                header.undo.copy_from(tail);
                tail.boots()
                    .set(tail.boots().get() & 0xffff | header.boot.get() << 16);
                tail.count().set(tail.count().get().saturating_add(1));
                tail.last_time().set(time);
                tail.check().set(slot.computed_check(slot.meta.get()));
                return;
            }
        }

        let Some(slot) = least_valuable(self.slots, logged << ORDER_SHIFT) else {
            return;
        };
        if slot.meta.get() & LEVEL_MASK > level(severity) {
            return;
        }
        let meta = logged << ORDER_SHIFT
            | (args.len().min(MAX_ARGS) as u32) << LEVEL_BITS
            | level(severity);
        slot.meta.set(0);
        slot.key.set(key);
        slot.place.set(place);
        slot.site.set(site);
        slot.time.set(time);
        slot.args[0].set(arg(0));
        slot.args[1].set(arg(1));
        slot.args[2].set(arg(2));
        slot.args[3].set(arg(3));
        slot.tail.boots().set(self.boots());
        slot.tail.count().set(1);
        slot.tail.last_time().set(time);
        slot.tail.check().set(slot.computed_check(meta));
        slot.meta.set(meta);
    }

    /// Returns the record to send next, which is the oldest one whose severity is at least
    /// `minimum`.
    ///
    /// Until it is [confirmed](Self::confirm), that record cannot change or be dropped, and every
    /// call returns it.
    pub fn peek(&self, minimum: Severity) -> Option<Record> {
        let header = self.header;
        if self.outbox_span().is_none() {
            self.fill_outbox(minimum)?;
        }
        Some(header.outbox.to_record(
            header.boot_base.get(),
            self.sequence(),
            header.dropped.get(),
        ))
    }

    fn fill_outbox(&self, minimum: Severity) -> Option<()> {
        let (header, outbox) = (self.header, &self.header.outbox);
        let (logged, sent) = (header.logged.get(), header.sent.get());
        let (oldest, kept) = loop {
            match oldest(self.slots, logged, minimum) {
                (Some(slot), _) if !slot.is_intact() => slot.free(),
                found => break found,
            }
        };
        let dropped = logged.wrapping_sub(sent).saturating_sub(kept);
        match oldest {
            Some(slot) => outbox.copy_from(slot),
            None if minimum == Severity::Info && dropped != 0 => {
                let place = place_of(boot::DROPPED);
                outbox.fill(&mut zero);
                outbox.meta.set(level(Severity::Warning));
                outbox
                    .key
                    .set(key_of(place, boot::DROPPED.native() as u32, 0));
                outbox.place.set(place);
                outbox.tail.boots().set(self.boots());
                outbox
                    .tail
                    .check()
                    .set(outbox.computed_check(level(Severity::Warning)));
            }
            None => return None,
        }
        header.dropped.set(dropped);
        header.sequence.set(sent);
        header.seal.set(header.computed_seal());
        if let Some(slot) = oldest {
            slot.free();
        }
        Some(())
    }

    /// Removes the record that [`peek`](Self::peek) returned, given its sequence number. Returns
    /// `false` and does nothing for any other number, so confirming a record twice is harmless.
    pub fn confirm(&self, sequence: u32) -> bool {
        let Some(span) = self.outbox_span().filter(|_| sequence == self.sequence()) else {
            return false;
        };
        self.header
            .sent
            .set(self.header.sent.get().wrapping_add(span));
        true
    }

    /// Resumes the boot and sequence numbering of a journal that was erased by a power loss. `boot`
    /// is that journal's last boot number, and `sequence` is the sequence number of its next
    /// record. The call has no effect once [`peek`](Self::peek) has returned a record from this
    /// journal.
    pub fn continue_from(&self, boot: u16, sequence: u32) {
        if self.header.sent.get() == 0 && self.outbox_span().is_none() {
            self.header.boot_base.set(boot.into());
            self.header.sequence_base.set(sequence);
        }
    }

    /// Returns the current boot number, which starts at 1 and wraps around after 65,535.
    #[must_use]
    pub fn boot(&self) -> u16 {
        self.header
            .boot
            .get()
            .wrapping_add(self.header.boot_base.get()) as u16
    }

    /// Stores the image ID of the running firmware, for use by tools that read a RAM dump.
    pub fn set_image(&self, image: u32) {
        self.header.image.set(image);
    }

    #[cfg(feature = "std")]
    pub(super) fn image(&self) -> u32 {
        self.header.image.get()
    }

    /// Returns the number of slots.
    #[must_use]
    pub const fn capacity(&self) -> usize {
        self.slots.len()
    }

    /// Returns the sequence number of the next record to send.
    fn sequence(&self) -> u32 {
        self.header
            .sent
            .get()
            .wrapping_add(self.header.sequence_base.get())
    }

    /// Returns a slot's `boots` word with both the first and the last boot set to the current boot
    /// number.
    #[inline(always)]
    fn boots(&self) -> u32 {
        let boot = self.header.boot.get();
        boot << 16 | boot & 0xffff
    }

    /// Returns the number of events that the record in the outbox accounts for, or `None` if the
    /// outbox is empty.
    fn outbox_span(&self) -> Option<u32> {
        let header = self.header;
        let occupied = header.sequence.get() == header.sent.get()
            && header.seal.get() == header.computed_seal()
            && header.outbox.is_intact();
        occupied.then(|| {
            header
                .dropped
                .get()
                .wrapping_add(header.outbox.tail.count().get())
        })
    }
}

// Each scan is a separate function, so that its variables fit in the registers of a Cortex-M0.

#[inline(never)]
fn next_with_key<'a>(slots: &mut core::slice::Iter<'a, Slot>, key: u32) -> Option<&'a Slot> {
    let mut rest = slots.clone();
    let found = rest.find(|slot| slot.key.get() == key && !slot.is_free());
    *slots = rest;
    found
}

/// Returns a free slot if there is one, and otherwise the oldest slot with the lowest severity.
/// `now` is the ordinal of the newest event, shifted to its position in `meta`.
#[inline(never)]
fn least_valuable(slots: &[Slot], now: u32) -> Option<&Slot> {
    let (mut found, mut lowest) = (slots.first()?, u32::MAX);
    for slot in slots {
        let value = slot.meta.get().wrapping_sub(now).rotate_right(LEVEL_BITS);
        if value < lowest {
            keep_branch();
            (found, lowest) = (slot, value);
        }
    }
    Some(found)
}

/// Returns the oldest slot whose severity is at least `minimum`, and the total number of events in
/// all slots.
#[inline(never)]
fn oldest(slots: &[Slot], logged: u32, minimum: Severity) -> (Option<&Slot>, u32) {
    let now = logged << ORDER_SHIFT | ((1 << ORDER_SHIFT) - 1);
    let (mut found, mut highest, mut kept) = (None, 0, 0u32);
    for slot in slots {
        let meta = slot.meta.get();
        if meta != 0 {
            kept = kept.saturating_add(slot.tail.count().get());
            let age = now.wrapping_sub(meta);
            // A corrupt level of 0 wraps around, so that the slot is found and freed.
            if age > highest && (meta - 1) & LEVEL_MASK >= u32::from(minimum.number()) {
                keep_branch();
                (found, highest) = (Some(slot), age);
            }
        }
    }
    (found, kept)
}
