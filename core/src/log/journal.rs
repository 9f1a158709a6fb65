//! Journal operations. WIRE.md specifies each operation, including the order of its memory writes.

mod crashes;
mod dates;
#[cfg(feature = "store")]
pub(super) mod guard;
pub(super) mod memory;
#[cfg(test)]
mod tests;

use memory::{
    ARGS, BOOTS, CHECK, COUNT_SHIFT, Checksum, ENTRIES, IMAGE, KEY, LAST_TIME, LENGTH, LEVEL_BITS,
    MAGIC, META, ORDER_SHIFT, PLACE, SITE, TALLY, TIME, VERSION, Word, code_of, copy, is_fatal,
    level, place_of,
};
pub use memory::{Header, MAX_SLOTS, Memory, Slot};

use super::args::{Args, PackedArgs};
use super::key::key_of;
use super::record::{EACH_ARG, Firmware, Record};
use super::{boot, keep_branch};
use crate::status::Status;
use crate::vocabulary::Severity;

/// Added to a level, this gives a record the ordinal of the previous event.
const ONE_EARLIER: u32 = u32::MAX << ORDER_SHIFT;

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

/// One call to the logger.
#[derive(Clone, Copy, Debug)]
pub struct Event {
    /// The error.
    pub code: Status,
    /// The severity, which decides what a full journal keeps.
    pub severity: Severity,
    /// A code address, or 0.
    pub site: u32,
    /// The number of milliseconds since boot.
    pub time: u32,
    /// The running firmware.
    pub firmware: Firmware,
    /// The types of the arguments, `1 << len | signed`, and then their zero-padded words.
    pub args: PackedArgs,
}

impl Event {
    /// Creates an event of unknown firmware.
    #[must_use]
    #[inline]
    pub fn new(code: Status, severity: Severity, site: u32, time: u32, args: Args) -> Event {
        Event {
            code,
            severity,
            site,
            time,
            firmware: Firmware::default(),
            args: args.pack(),
        }
    }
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
        let found = self.restore(false);
        if found {
            self.header.boot.set(self.header.boot.get().wrapping_add(1));
        }
        self.header.flush();
        found
    }

    /// Repairs the journal, or initializes it and returns `false`. If `is_known` is set, the magic
    /// numbers are not checked.
    #[inline(never)]
    fn restore(&self, is_known: bool) -> bool {
        let header = self.header;
        let [first, second] = &header.magic;
        // Either magic number is enough, so that one corrupt word does not erase the journal.
        let found = is_known || first.get() == MAGIC[0] || second.get() == MAGIC[1];
        for counter in header.counters() {
            // Writing the value back makes the three copies agree again.
            counter.set(if found { counter.get() } else { 0 });
        }
        if !found {
            header.boot.set(1);
            header.outbox.free();
            header.traces.iter().for_each(Slot::free);
            self.slots.iter().for_each(Slot::free);
        }
        header.capacity.set(self.slots.len() as u32);
        // The magic numbers come last, so an interrupted initialization starts again.
        first.set(MAGIC[0]);
        second.set(MAGIC[1]);
        self.repair();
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
                // A reset may have interrupted a merge. The checksum shows whether the undo words
                // belong to this slot.
                copy(&slot.0[BOOTS..], &header.undo);
                slot.is_intact()
            };
            if !intact {
                corrupt += 1;
                slot.free();
            } else if sending.is_some()
                && slot.get(META) == outbox.get(META)
                && slot.get(CHECK) == outbox.get(CHECK)
            {
                // The reset came after the record was copied to the outbox.
                slot.free();
            } else {
                kept = kept.wrapping_add(slot.count());
            }
        }
        let sent = header.sent.get();
        // The number of dropped events is `logged - sent - kept`, which must not be negative.
        if kept > header.logged.get().wrapping_sub(sent) {
            header.logged.set(sent.wrapping_add(kept));
        }
        corrupt
    }

    /// Logs an event.
    ///
    /// The event is merged into a record with the same code, site and firmware if there is one.
    /// Otherwise it takes a free slot, or replaces the oldest of the least severe records. The
    /// event is dropped if every stored record is more severe.
    #[inline(always)]
    pub fn log(&self, event: &Event) {
        self.insert(event, level(event.severity));
    }

    /// Logs an event. Returns the `meta` of its new slot, or 0 if it was merged or dropped.
    #[inline(never)]
    fn insert(&self, event: &Event, level: u32) -> u32 {
        let header = self.header;
        // The event is counted first, so whatever happens to it, it is either kept or reported as
        // dropped.
        let logged = header.logged.get_inline().wrapping_add(1);
        header.logged.set(logged);

        let place = place_of(event.code);
        let key = key_of(place, event.code.native() as u32, event.site);
        let mut rest = self.slots;
        while let [slot, after @ ..] = skip_to_key(rest, key) {
            if slot.get(PLACE) == place && merge(header, slot, event) {
                return 0;
            }
            rest = after;
        }

        let slot = match least_valuable(self.slots, logged << ORDER_SHIFT) {
            Some(slot) if slot.level() <= level & !ONE_EARLIER => slot,
            _ => {
                header.flush();
                return 0;
            }
        };
        // The slot stays free until `commit`, so a reset cannot leave half a record.
        slot.set(META, 0);
        slot.set(KEY, key);
        slot.set(PLACE, place);
        slot.set(SITE, event.site);
        slot.set(VERSION, event.firmware.version);
        slot.set(IMAGE, event.firmware.image);
        slot.set(TIME, event.time);
        slot.set(ARGS, event.args[1]);
        slot.set(ARGS + 1, event.args[2]);
        slot.set(ARGS + 2, event.args[3]);
        slot.set(ARGS + 3, event.args[4]);
        slot.set(BOOTS, self.boots());
        slot.set(TALLY, 1 << COUNT_SHIFT);
        slot.set(LAST_TIME, event.time);
        let meta = (logged << ORDER_SHIFT | event.args[0] << LEVEL_BITS).wrapping_add(level);
        slot.commit(meta);
        header.flush();
        meta
    }

    /// Returns the record to send next, which is the oldest one.
    ///
    /// Until it is [confirmed](Self::confirm), that record cannot change or be dropped, and every
    /// call returns it.
    pub fn peek(&self) -> Option<Record> {
        let mut record = Record::new(boot::DROPPED, 0, []);
        self.peek_into(&mut record).then_some(record)
    }

    /// Overwrites a record that has no backtrace with the one to send next. Returns
    /// `false` if there is none.
    #[inline]
    pub(super) fn peek_into(&self, record: &mut Record) -> bool {
        let (header, outbox) = (self.header, &self.header.outbox);
        if self.outbox_span().is_none() && self.fill_outbox().is_none() {
            return false;
        }
        let (meta, place, site) = (outbox.get(META), outbox.get(PLACE), outbox.get(SITE));
        let (boots, base) = (outbox.get(BOOTS), header.boot_base.get());
        let types = (meta & ((1 << ORDER_SHIFT) - 1)) >> LEVEL_BITS;
        let arg = |index| outbox.get(ARGS + index);
        record.status = code_of(place, key_of(place, outbox.get(KEY), site));
        record.args = Args::unpack([types, arg(0), arg(1), arg(2), arg(3)]);
        record.varied = (outbox.get(TALLY) & EACH_ARG) as u8;
        record.site = site;
        record.time = outbox.get(TIME);
        record.boot = boots.wrapping_add(base) as u16;
        record.count = outbox.count();
        record.last_time = outbox.get(LAST_TIME);
        record.last_boot = (boots >> 16).wrapping_add(base) as u16;
        record.sequence = self.sequence();
        record.dropped = header.dropped.get();
        record.firmware = outbox.firmware();
        record.is_fatal = is_fatal(outbox.level());
        if !record.is_fatal {
            return true;
        }
        let is_own = |trace: &&Slot| trace.get(META) == meta && trace.is_intact();
        if let Some(trace) = header.traces.iter().find(is_own) {
            let entries = trace.0[ENTRIES..CHECK].iter().map(Word::get);
            record
                .backtrace
                .fill(entries.take(trace.get(LENGTH) as usize));
        }
        true
    }

    /// Returns the level of the record that [`peek`](Self::peek) last returned.
    #[must_use]
    pub fn peeked_level(&self) -> u32 {
        self.header.outbox.level()
    }

    fn fill_outbox(&self) -> Option<()> {
        let (header, outbox) = (self.header, &self.header.outbox);
        let (logged, sent) = (header.logged.get(), header.sent.get());
        let (oldest, kept) = loop {
            match oldest(self.slots, logged) {
                (Some(slot), _) if !slot.is_intact() => slot.free(),
                found => break found,
            }
        };
        let dropped = logged.wrapping_sub(sent).saturating_sub(kept);
        match oldest {
            Some(slot) => copy(&outbox.0, &slot.0),
            None if dropped != 0 => {
                let place = place_of(boot::DROPPED);
                // No record is left to carry the count of dropped events, so one is made for it.
                outbox.0.iter().for_each(|word| word.set(0));
                outbox.set(KEY, key_of(place, boot::DROPPED.native() as u32, 0));
                outbox.set(PLACE, place);
                outbox.set(BOOTS, self.boots());
                outbox.commit(level(Severity::WARNING));
            }
            None => return None,
        }
        header.dropped.set(dropped);
        header.sequence.set(sent);
        // The seal makes the outbox valid. Only then may the slot be freed.
        header.seal.set(header.computed_seal());
        if let Some(slot) = oldest {
            slot.free();
        }
        header.flush();
        Some(())
    }

    /// Removes the record that [`peek`](Self::peek) returned, given its sequence number. Returns
    /// `false` and does nothing for any other number, so confirming a record twice is harmless.
    ///
    /// Flush the transport first. If you confirm a record that has only been queued, it is lost in
    /// a reset.
    pub fn confirm(&self, sequence: u32) -> bool {
        let Some(span) = self.outbox_span().filter(|_| sequence == self.sequence()) else {
            return false;
        };
        self.header
            .sent
            .set(self.header.sent.get().wrapping_add(span));
        self.header.flush();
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
            self.header.flush();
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

    /// Returns whether the journal was created during the current boot.
    #[cfg(feature = "logger")]
    pub(super) fn is_new(&self) -> bool {
        self.header.boot.get() == 1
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
        // `confirm` empties the outbox just by advancing `sent`, which a reset cannot split.
        let occupied = header.sequence.get() == header.sent.get()
            && header.seal.get() == header.computed_seal()
            && header.outbox.is_intact();
        occupied.then(|| header.dropped.get().wrapping_add(header.outbox.count()))
    }
}

/// Merges an event into a slot with the same key and place. Returns `false` if the slot is free,
/// is corrupt or holds a different event.
#[inline(always)]
fn merge(header: &Header, slot: &Slot, event: &Event) -> bool {
    if slot.is_free()
        || slot.get(SITE) != event.site
        || slot.get(VERSION) != event.firmware.version
        || slot.get(IMAGE) != event.firmware.image
        || !slot.is_intact()
    {
        return false;
    }
    let mut varied = 0;
    let mut compare = |index: usize, arg: u32| {
        if slot.get(ARGS + index) != arg {
            keep_branch();
            varied += 1 << index;
        }
    };
    compare(0, event.args[1]);
    compare(1, event.args[2]);
    compare(2, event.args[3]);
    compare(3, event.args[4]);
    // Panics on different lines, and faults with different callers, differ only in their first two
    // arguments.
    if varied & 0b11 != 0 && slot.get(PLACE) == place_of(boot::DROPPED) {
        return false;
    }

    let boot = header.boot.get_inline();
    let save = |index: usize, undo: &Word| {
        let old = slot.get(index);
        undo.set(old);
        old
    };
    let [a, b, c, d] = &header.undo;
    let (boots, tally, last_time, check) = (
        save(BOOTS, a),
        save(TALLY, b),
        save(LAST_TIME, c),
        save(CHECK, d),
    );
    // These are the last words of the slot, so their changes alone give the new checksum.
    let mut change = Checksum::ZERO;
    let mut replace = |index, old: u32, new: u32| {
        slot.set(index, new);
        change = change.add(old ^ new);
    };
    replace(BOOTS, boots, boots & 0xffff | boot << 16);
    replace(
        TALLY,
        tally,
        tally.checked_add(1 << COUNT_SHIFT).unwrap_or(tally) | varied,
    );
    replace(LAST_TIME, last_time, event.time);
    slot.set(CHECK, check ^ change.finish());
    header.flush();
    true
}

// Each scan is a separate function, so that its variables fit in the registers of a Cortex-M0.

/// Returns the slots from the first one with the key on. Examining four at a time saves loop
/// instructions.
#[inline(never)]
fn skip_to_key(mut slots: &[Slot], key: u32) -> &[Slot] {
    while let Some((chunk, rest)) = slots.split_first_chunk::<4>() {
        macro_rules! unrolled {
            ($($index:literal)*) => {$(
                if chunk[$index].get(KEY) == key {
                    return slots.get($index..).unwrap_or_default();
                }
            )*};
        }
        unrolled!(0 1 2 3);
        slots = rest;
    }
    while let [slot, rest @ ..] = slots {
        if slot.get(KEY) == key {
            break;
        }
        slots = rest;
    }
    slots
}

/// Returns a free slot if there is one, and otherwise the oldest slot with the lowest severity.
/// `now` is the ordinal of the newest event, shifted to its position in `meta`.
#[inline(never)]
fn least_valuable(slots: &[Slot], now: u32) -> Option<&Slot> {
    let (mut found, mut lowest) = (slots.first()?, u32::MAX);
    for slot in slots {
        // The subtraction orders the ordinals even if they have wrapped around, and the rotation
        // puts the level above them. One comparison then ranks by level and by age.
        let value = slot.get(META).wrapping_sub(now).rotate_right(LEVEL_BITS);
        if value < lowest {
            keep_branch();
            (found, lowest) = (slot, value);
        }
    }
    Some(found)
}

/// Returns the oldest slot, and the total number of events in all slots.
#[inline(never)]
fn oldest(slots: &[Slot], logged: u32) -> (Option<&Slot>, u32) {
    // With all low bits set, subtracting a `meta` never borrows from the ordinal.
    let now = logged << ORDER_SHIFT | ((1 << ORDER_SHIFT) - 1);
    let (mut found, mut highest, mut kept) = (None, 0, 0u32);
    for slot in slots {
        let meta = slot.get(META);
        if meta != 0 {
            kept = kept.wrapping_add(slot.count());
            let age = now.wrapping_sub(meta);
            if age >= highest {
                keep_branch();
                (found, highest) = (Some(slot), age);
            }
        }
    }
    (found, kept)
}
