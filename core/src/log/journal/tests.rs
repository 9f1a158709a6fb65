//! Simulates a reset before each memory write in every journal operation.

use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::vec::Vec;

use super::{Args, Event, Memory, RawJournal, Word, boot};
use crate::{Domain, Severity, Status};

std::thread_local! {
    static STORES_LEFT: Cell<u32> = const { Cell::new(u32::MAX) };
    /// The addresses of the last store, and of the last one that changed a word.
    static LAST_STORES: Cell<(usize, usize)> = const { Cell::new((0, 0)) };
}

/// Returns whether RAM with ECC has written every change, however the journal is aligned.
pub(super) fn last_store_is_redundant() -> bool {
    let (last, changed) = LAST_STORES.get();
    last.abs_diff(changed) >= size_of::<u64>()
}

pub(super) fn before_store(word: &Word, value: u32) {
    let (at, (_, changed)) = (core::ptr::from_ref(word).addr(), LAST_STORES.get());
    LAST_STORES.set((at, if word.get() == value { changed } else { at }));
    match STORES_LEFT.get() {
        0 => resume_unwind(std::boxed::Box::new("reset")),
        left => STORES_LEFT.set(left - 1),
    }
}

/// Runs an operation until it has performed `stores` memory writes. Returns whether it finished.
fn reset_after(stores: u32, operation: impl FnOnce()) -> bool {
    STORES_LEFT.set(stores);
    let finished = catch_unwind(AssertUnwindSafe(operation)).is_ok();
    STORES_LEFT.set(u32::MAX);
    finished
}

#[derive(Clone, Copy, Debug)]
enum Step {
    Recover,
    Log(i32, Severity),
    Peek,
    Confirm,
}

use Step::{Confirm, Log, Peek, Recover};

/// Covers a cold start, free slots, merging, replacing, dropping, and sending with and without
/// dropped events.
const SCRIPT: [Step; 19] = [
    Recover,
    Log(1, Severity::FATAL),
    Log(1, Severity::FATAL),
    Log(2, Severity::WARNING),
    Log(3, Severity::WARNING),
    Log(1, Severity::FATAL),
    Log(4, Severity::ERROR),
    Log(5, Severity::INFO),
    Log(3, Severity::WARNING),
    Peek,
    Log(1, Severity::FATAL),
    Recover,
    Confirm,
    Peek,
    Confirm,
    Log(4, Severity::ERROR),
    Log(6, Severity::INFO),
    Peek,
    Confirm,
];

fn run(journal: RawJournal<'_>, index: usize) {
    match SCRIPT[index] {
        Recover => _ = journal.recover(),
        Log(native, severity) => journal.log(&Event::new(
            Status::new(Domain::ERRNO, native),
            severity,
            0x100,
            index as u32,
            Args::new([7]),
        )),
        Peek => _ = journal.peek(),
        Confirm => assert!(journal.confirm(journal.sequence())),
    }
}

/// Returns the memory after the first `steps` steps, starting from garbage.
fn after(steps: usize) -> Memory<3> {
    let (memory, mut garbage) = (Memory::new(), 0x1234_5678u32);
    let mut next = || {
        garbage = garbage.wrapping_mul(69069).wrapping_add(1);
        garbage
    };
    memory.header.fill(&mut next);
    memory.slots.iter().for_each(|slot| slot.fill(&mut next));
    (0..steps).for_each(|index| run(memory.raw(), index));
    memory
}

/// Recovers the journal and drains it. Returns the code, count and timestamps of each record, and
/// the total number of events accounted for.
fn contents(memory: &Memory<3>) -> (Vec<(i32, u32, u32, u32)>, u32) {
    let (journal, mut records) = (memory.raw(), Vec::new());
    journal.recover();
    while let Some(record) = journal.peek() {
        assert!(journal.confirm(record.sequence));
        if record.count != 0 {
            records.push((
                record.status.native(),
                record.count,
                record.time,
                record.last_time,
            ));
        }
    }
    (records, journal.sequence())
}

#[test]
fn a_reset_during_any_write_loses_at_most_the_event_being_logged() {
    let mut resets = 0;
    for (index, step) in SCRIPT.iter().enumerate() {
        let ((old, old_total), (new, new_total)) =
            (contents(&after(index)), contents(&after(index + 1)));
        // A record that the step replaces may already have been removed before its replacement is
        // written.
        let mut between = old.clone();
        between.retain(|record| new.iter().any(|other| other.0 == record.0));
        for stores in 0.. {
            if reset_after(stores, {
                let memory = after(index);
                move || run(memory.raw(), index)
            }) {
                break;
            }
            // The device may be reset again during recovery.
            for recovery_stores in 0..40 {
                let memory = after(index);
                reset_after(stores, || run(memory.raw(), index));
                reset_after(recovery_stores, || _ = memory.raw().recover());
                let (records, total) = contents(&memory);
                let case = (index, step, stores, recovery_stores);
                assert!(
                    [&old, &new, &between].contains(&&records),
                    "{case:?}: {records:?}, not {old:?} or {new:?}"
                );
                assert!(
                    total == new_total || total == old_total && records == old,
                    "{case:?}: {total} events"
                );
            }
            resets += 1;
        }
    }
    assert!(resets > 250, "only {resets} stores were interrupted");
}

/// A fault or a non-maskable interrupt can arrive inside the critical section. Its handler logs an
/// event and never returns.
#[test]
fn a_crash_during_any_write_is_logged() {
    for (index, _) in SCRIPT.iter().enumerate().skip(1) {
        for stores in 0..40 {
            let memory = after(index);
            reset_after(stores, || run(memory.raw(), index));
            memory.raw().log_crash(
                &Event::new(
                    Status::new(Domain::ERRNO, 99),
                    Severity::FATAL,
                    0,
                    0,
                    Args::new([]),
                ),
                &[1],
            );
            let (records, _) = contents(&memory);
            assert!(
                records.contains(&(99, 1, 0, 0)),
                "step {index} after {stores} stores: {records:?}"
            );
        }
    }
}

fn fatal(code: Status, identity: u32) -> Event {
    Event::new(code, Severity::FATAL, 8, 5, Args::new([identity, 0, 9]))
}

#[test]
fn the_last_store_before_a_reset_does_not_matter() {
    let memory = Memory::<8>::new();
    let (journal, crash) = (memory.raw(), fatal(boot::PANIC, 1));
    journal.recover(); // not checked, because a lost initialization is repeated
    let operations: [&dyn Fn(); 11] = [
        &|| assert!(journal.recover()),
        &|| journal.continue_from(7, 100),
        &|| journal.log(&fatal(boot::FAULT, 0)),
        &|| _ = journal.log_crash(&crash, &[1]),
        &|| _ = journal.log_crash(&crash, &[1]),
        &|| journal.log_message(journal.log_crash(&fatal(boot::PANIC, 2), &[]), b"text"),
        &|| {
            journal.log_date(&Event::new(
                boot::WALL_CLOCK,
                Severity::INFO,
                0,
                0,
                Args::new([1]),
            ))
        },
        &|| _ = journal.peek(),
        &|| assert!(journal.confirm(journal.sequence())),
        &|| (10..20).for_each(|identity| journal.log(&fatal(boot::FAULT, identity))),
        // The journal is now full of more severe records, so this event is only counted.
        &|| {
            journal.log(&Event::new(
                boot::FAULT,
                Severity::INFO,
                0,
                0,
                Args::new([]),
            ))
        },
    ];
    for (index, operation) in operations.iter().enumerate() {
        operation();
        assert!(last_store_is_redundant(), "operation {index}");
    }
}

#[test]
fn a_completed_draft_equals_a_crash() {
    let [direct, drafted] = [false, true].map(|is_drafted| {
        let memory = Memory::<16>::new();
        let journal = memory.raw();
        journal.recover();
        for (identity, length) in [(1, 5), (2, 44), (1, 5), (2, 44), (3, 20)] {
            let (hang, backtrace) = (fatal(boot::WATCHDOG, identity), Vec::from_iter(1..=length));
            if is_drafted {
                let draft = journal.log_draft(&fatal(boot::WATCHDOG, 0));
                assert!(last_store_is_redundant());
                journal.complete(&hang, &backtrace, draft);
            } else {
                journal.log_crash(&hang, &backtrace);
            }
            assert!(last_store_is_redundant());
        }
        let next = || journal.peek().filter(|it| journal.confirm(it.sequence));
        Vec::from_iter(core::iter::from_fn(next))
    });
    assert_eq!(direct, drafted);
}

#[test]
fn a_draft_survives_a_reset_at_any_later_write() {
    // Without a step, the journal is garbage, as after an overrun.
    for steps in 0..SCRIPT.len() {
        for stores in 0.. {
            let memory = after(steps);
            let draft = memory.raw().log_draft(&fatal(boot::WATCHDOG, 0));
            let finished = reset_after(stores, || {
                memory
                    .raw()
                    .complete(&fatal(boot::WATCHDOG, 1), &[1; 44], draft);
            });
            let (mut records, _) = contents(&memory);
            records.retain(|record| record.0 == boot::WATCHDOG.native());
            assert!(
                matches!(records[..], [(_, 1, ..)]),
                "{steps} steps, {stores} stores: {records:?}"
            );
            if finished {
                break;
            }
        }
    }
}

#[test]
fn the_checksum_detects_every_error_of_one_or_two_bits() {
    let memory = after(2);
    let slot = &memory.slots[0];
    let flip = |bit: usize| slot.set(bit / 32, slot.get(bit / 32) ^ 1 << (bit % 32));
    for first in 0..8 * size_of_val(slot) {
        assert!(slot.is_intact());
        flip(first);
        assert!(!slot.is_intact(), "bit {first}");
        for second in 0..first {
            flip(second);
            assert!(!slot.is_intact(), "bits {first} and {second}");
            flip(second);
        }
        flip(first);
    }
}
