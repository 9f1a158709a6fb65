//! Tests what a journal keeps about crashes, lost journals and repeated events.

use super::*;

fn started<const N: usize>(memory: &Memory<N>, version: u32) -> Journal<'_> {
    let journal = Journal::new(memory, || 0);
    journal.log_boot(ResetReason::Unknown, version);
    journal
}

/// Logs a fault whose backtrace is derived from its site.
fn crash(journal: &Journal<'_>, site: u32) {
    journal.log_crash(
        Status::from_code(boot::FAULT),
        site,
        Args::new([]),
        &[site; 12],
    );
}

fn flood(journal: &Journal<'_>, events: i32) {
    (0..events).for_each(|n| journal.log(code(n), Severity::ERROR, 0, Args::new([])));
}

#[test]
fn a_fatal_record_keeps_its_version_in_a_full_journal_and_after_an_update() {
    let memory = Memory::<4>::new();
    for version in [7, 8] {
        let journal = started(&memory, version);
        flood(&journal, 20);
        journal.log(code(-1), Severity::FATAL, 0, Args::new([]));
        crash(&journal, 0x100);
    }
    flood(&started(&memory, 9), 20);
    let kept = |record: &Record| (record.firmware.version, record.backtrace.len());
    let kept: Vec<_> = drain(memory.raw()).iter().map(kept).collect();
    assert_eq!(kept, [(7, 0), (7, 12), (8, 0), (8, 12)]);
}

#[test]
fn a_crash_before_the_reset_record_is_not_blamed_on_the_previous_firmware() {
    let memory = Memory::<1>::new();
    started(&memory, 7);
    crash(&Journal::new(&memory, || 0), 0x100);
    assert_eq!(drain(memory.raw())[0].firmware, Firmware::default());
}

#[test]
fn the_latest_crashes_and_the_one_being_sent_keep_their_backtraces() {
    let memory = Memory::<8>::new();
    let journal = Journal::new(&memory, || 0);
    crash(&journal, 1);
    assert!(journal.peek().is_some());
    for site in [2, 3, 4, 5, 6, 6, 6, 6] {
        crash(&journal, site);
    }
    let first = |record: &Record| record.backtrace.first().copied();
    let kept: Vec<_> = drain(memory.raw()).iter().map(first).collect();
    assert_eq!(kept, [Some(1), None, None, Some(4), Some(5), Some(6)]);
}

/// Logs a fault whose entries count up from `1000 * site`.
fn deep_crash(journal: &Journal<'_>, site: u32, len: u32) {
    let entries = Vec::from_iter(1000 * site..1000 * site + len);
    journal.log_crash(
        Status::from_code(boot::FAULT),
        site,
        Args::new([]),
        &entries,
    );
}

/// Returns how many entries of each crash have arrived without a gap, and checks their values.
fn depths(records: &[Record]) -> Vec<u32> {
    let crashes = records
        .iter()
        .enumerate()
        .filter(|(_, it)| it.status.is(boot::FAULT));
    Vec::from_iter(crashes.map(|(at, crash)| {
        let mut entries = crash.backtrace.to_vec();
        for piece in records[..at].iter().rev() {
            if piece.backtrace_piece(crash).map(|index| 12 + 16 * index) == Some(entries.len()) {
                entries.extend(
                    piece
                        .args
                        .iter()
                        .chain(&*piece.backtrace)
                        .filter(|it| **it != 0),
                );
            }
        }
        let len = entries.len() as u32;
        assert!(
            entries
                .into_iter()
                .eq(1000 * crash.site..1000 * crash.site + len)
        );
        len
    }))
}

#[test]
fn a_backtrace_of_up_to_60_entries_arrives_whole_and_its_repeats_are_merged() {
    let memory = Memory::<8>::new();
    for len in 0..70 {
        let journal = Journal::new(&memory, || 0);
        (0..3).for_each(|_| deep_crash(&journal, 1, len));
        journal.log_boot(ResetReason::Unknown, 7);
        let records = drain(memory.raw());
        assert_eq!(depths(&records), [len.min(60)]);
        assert!(
            records
                .iter()
                .all(|record| !record.is_fatal || record.count == 3)
        );
    }
}

#[test]
fn the_outer_callers_of_a_crash_give_way_to_the_first_callers_of_any_other() {
    for expected in [
        &[44][..],
        &[16, 44],
        &[16, 16, 32],
        &[16; 4],
        &[0, 16, 16, 16, 16],
    ] {
        let memory = Memory::<16>::new();
        let journal = Journal::new(&memory, || 0);
        (1..=expected.len()).for_each(|site| deep_crash(&journal, site as u32, 44));
        assert_eq!(depths(&drain(memory.raw())), expected);
    }
}

#[test]
fn a_crash_after_an_overrun_survives_and_the_loss_is_reported() {
    const WORDS: usize = HEADER + 4 * SLOT;
    for overrun in (0..WORDS).flat_map(|at| [0..at, at..WORDS]) {
        for value in [0, u32::MAX, 0x4141_4141] {
            let memory = Memory::<4>::new();
            let journal = started(&memory, 7);
            flood(&journal, 2);
            for word in &words(&memory)[overrun.clone()] {
                word.store(value, Relaxed);
            }
            crash(&journal, 0x100);

            let records = drain(booted(&memory));
            let case = format!("{overrun:?} = {value:#x}: {records:?}");
            let fault = records
                .iter()
                .find(|record| record.site == 0x100)
                .expect(&case);
            assert_eq!(fault.firmware.version, 7);
            assert_eq!(*fault.backtrace, [0x100; 12], "{case}");
            // An overrun that destroys the counters but spares a magic number is not detected.
            if (1..20).contains(&overrun.start) {
                continue;
            }
            let is_lost = records[0].status.code() == boot::JOURNAL_LOST;
            assert!(
                is_lost || (records[0].sequence, fault.next_sequence()) == (0, 4),
                "{case}"
            );
            assert!(overrun.end > 2 || records.len() == 4, "{case}");
        }
    }
}

#[test]
fn a_missing_journal_is_reported_unless_the_reset_explains_it() {
    use ResetReason::*;
    for (reasons, expected) in [
        ([Pin, Software, Watchdog, Lockup], 1),
        ([Unknown, PowerOn, Wake, Brownout], 0),
    ] {
        for reason in reasons {
            let memory = Memory::<4>::new();
            (0..3).for_each(|_| Journal::new(&memory, || 0).log_boot(reason, 7));
            let mut records = drain(memory.raw());
            records.retain(|record| record.status.code() == boot::JOURNAL_LOST);
            let reports: u32 = records.iter().map(|record| record.count).sum();
            assert_eq!(reports, expected, "{reason:?}");
        }
    }
}

#[test]
fn every_record_names_its_firmware() {
    let memory = Memory::<4>::new();
    for version in [7, 8] {
        flood(&started(&memory, version), 2);
    }
    let versions = Vec::from_iter(drain(memory.raw()).iter().map(|it| it.firmware.version));
    assert_eq!(versions, [7, 7, 8, 8]);
}

/// Logs a fault with a message of three pieces, each filled with one letter.
fn crash_with_message(journal: &Journal<'_>, site: u32, letters: &[u8; 3]) {
    let crash = journal.log_crash(Status::from_code(boot::FAULT), site, Args::new([]), &[]);
    journal.log_message(crash, letters.map(|letter| [letter; 16]).as_flattened());
}

/// Returns `!` for each crash, and the letter of each piece.
fn letters(records: &[Record]) -> String {
    let fatal = records.iter().filter(|record| record.is_fatal);
    fatal
        .map(|record| {
            record
                .message_piece()
                .map_or('!', |(_, bytes)| bytes[15].into())
        })
        .collect()
}

#[test]
fn a_message_outlasts_errors_and_repeats_and_is_not_shared_with_another_crash() {
    let memory = Memory::<9>::new();
    for (site, text) in [(1, b"abc"), (1, b"xyz"), (2, b"abd")] {
        crash_with_message(&started(&memory, 7), site, text);
    }
    flood(&started(&memory, 7), 20);
    assert_eq!(letters(&drain(memory.raw())), "!cba!dba");
}

#[test]
fn a_message_gives_way_to_crashes_starting_at_its_end() {
    for (crashes, expected) in [(0, "!ba"), (1, "!a!"), (2, "!!!")] {
        let memory = Memory::<3>::new();
        let journal = started(&memory, 7);
        crash_with_message(&journal, 9, b"abc");
        (0..crashes).for_each(|site| crash(&journal, site));
        assert_eq!(letters(&drain(memory.raw())), expected);
    }
}

#[test]
fn a_merged_record_marks_exactly_the_arguments_that_varied() {
    for mask in 0..16 {
        let memory = Memory::<1>::new();
        let journal = Journal::new(&memory, || 0);
        for args in [[0; 4], [1, 2, 4, 8].map(|bit| mask & bit), [0; 4]] {
            journal.log(code(1), Severity::ERROR, 0, Args::new(args));
        }
        let record = journal.peek().unwrap();
        assert_eq!((record.count, u32::from(record.varied)), (3, mask));
    }
}

#[test]
fn different_wall_clock_times_are_not_merged() {
    let (memory, times) = (Memory::<2>::new(), [1_800_000_000, u32::MAX]);
    for time in times {
        Journal::new(&memory, || 0).log_wall_clock(time);
    }
    let logged = |record: &Record| (record.status, record.args[0]);
    let logged: Vec<_> = drain(memory.raw()).iter().map(logged).collect();
    assert_eq!(
        logged,
        times.map(|time| (Status::from_code(boot::WALL_CLOCK), time))
    );
}

#[test]
fn a_message_of_any_length_arrives_with_its_terminator_and_nothing_after_it() {
    for len in 0..40 {
        let memory = Memory::<8>::new();
        let journal = started(&memory, 7);
        let mut text = Vec::from_iter(1..=64);
        text[len] = 0;
        let crash = journal.log_crash(Status::from_code(boot::PANIC), 0, Args::new([]), &[]);
        journal.log_message(crash, &text);
        let records = drain(memory.raw());
        assert!(records.iter().all(|record| record.firmware.version == 7));
        let pieces = records.iter().rev().filter_map(Record::message_piece);
        text.truncate(len);
        text.resize((len + 1).next_multiple_of(16), 0);
        assert_eq!(Vec::from_iter(pieces.flat_map(|(_, bytes)| bytes)), text);
    }
}

#[test]
fn crashes_that_differ_in_one_bit_of_their_identity_have_their_own_messages() {
    for bit in 0..u64::BITS {
        let memory = Memory::<8>::new();
        let journal = started(&memory, 7);
        for identity in [0, 1_u64 << bit] {
            let args = Args::new([identity as u32, (identity >> u32::BITS) as u32]);
            let crash = journal.log_crash(Status::from_code(boot::PANIC), 0, args, &[]);
            journal.log_message(crash, b"same\0");
        }
        let records = drain(memory.raw());
        assert_eq!(records.iter().filter_map(Record::message_piece).count(), 2);
    }
}

#[test]
fn the_loss_of_the_journal_in_a_crash_names_the_firmware() {
    let memory = Memory::<4>::new();
    let journal = started(&memory, 7);
    words(&memory)
        .iter()
        .for_each(|word| word.store(0, Relaxed));
    crash(&journal, 1);
    let lost = journal.peek().unwrap();
    assert_eq!(
        (lost.status.code(), lost.firmware.version),
        (boot::JOURNAL_LOST, 7)
    );
}

#[test]
fn a_date_outlasts_later_crashes() {
    let memory = Memory::<3>::new();
    let journal = started(&memory, 7);
    journal.log_wall_clock(1);
    (0..5).for_each(|site| crash(&journal, site));
    assert!(journal.peek().unwrap().status.is(boot::WALL_CLOCK));
}
