//! Tests the journal's retention, loss reporting and recovery from corruption. Resets in the middle
//! of a write are covered by the core crate's unit tests.

use std::sync::atomic::{AtomicBool, AtomicU32, Ordering::Relaxed};

use derrno::codes::boot;
use derrno::log::{
    Args, Arrival, Event, Firmware, Journal, LogErr, Memory, RawJournal, Record, ResetReason,
    Tracker, dump,
};
use derrno::{Domain, Severity, Status};
use derrno_tests::random::Random;
use derrno_tests::workspace::read;

mod crashes;
mod dates;
mod slots;

/// The number of words before the first slot, and in each slot.
const HEADER: usize = 107;
const SLOT: usize = 15;

const fn code(native: i32) -> Status {
    Status::new(Domain::ERRNO, native)
}

fn words<const N: usize>(memory: &Memory<N>) -> &[AtomicU32] {
    // SAFETY: `Memory` is `repr(C)` and consists of atomic 32-bit words.
    unsafe {
        std::slice::from_raw_parts(
            std::ptr::from_ref(memory).cast(),
            size_of::<Memory<N>>() / 4,
        )
    }
}

fn image<const N: usize>(memory: &Memory<N>) -> Vec<u32> {
    words(memory)
        .iter()
        .map(|word| word.load(Relaxed))
        .collect()
}

fn load<const N: usize>(image: &[u32]) -> Memory<N> {
    let memory = Memory::new();
    words(&memory)
        .iter()
        .zip(image)
        .for_each(|(word, value)| word.store(*value, Relaxed));
    memory
}

fn bytes(image: &[u32]) -> Vec<u8> {
    image.iter().flat_map(|word| word.to_le_bytes()).collect()
}

fn booted<const N: usize>(memory: &Memory<N>) -> RawJournal<'_> {
    memory.raw().recover();
    memory.raw()
}

fn drain(journal: RawJournal<'_>) -> Vec<Record> {
    let next = || {
        journal
            .peek()
            .inspect(|record| assert!(journal.confirm(record.sequence)))
    };
    std::iter::from_fn(next).collect()
}

/// Returns the native code, the repeat count and the number of dropped events for each record.
fn summary(records: &[Record]) -> Vec<(i32, u32, u32)> {
    records
        .iter()
        .map(|record| (record.status.native(), record.count, record.dropped))
        .collect()
}

#[test]
fn a_repeat_merges_with_any_record_of_the_same_code_and_site() {
    let memory = Memory::<8>::new();
    let journal = booted(&memory);
    journal.log(&Event::new(
        code(1),
        Severity::ERROR,
        0x100,
        10,
        Args::new([1]),
    ));
    journal.log(&Event::new(
        code(1),
        Severity::ERROR,
        0x200,
        11,
        Args::new([]),
    ));
    journal.log(&Event::new(
        code(1).with_context_number(1),
        Severity::ERROR,
        0x0,
        12,
        Args::new([]),
    ));
    journal.log(&Event::new(
        code(1),
        Severity::ERROR,
        0x1_0000,
        13,
        Args::new([]),
    )); // the key collides with the previous record's
    journal.log(&Event::new(
        code(1),
        Severity::ERROR,
        0x100,
        20,
        Args::new([2, 2]),
    ));
    journal.recover();
    journal.log(&Event::new(
        code(1),
        Severity::ERROR,
        0x100,
        5,
        Args::new([3]),
    ));
    let records = drain(journal);
    let first = Record::new(code(1), 10, [1]);
    assert_eq!(
        records[0],
        Record {
            site: 0x100,
            count: 3,
            varied: 0b11,
            boot: 1,
            last_time: 5,
            last_boot: 2,
            ..first
        }
    );
    assert_eq!(summary(&records[1..]), [(1, 1, 0); 3]);
}

#[test]
fn a_fatal_record_survives_a_million_reconnect_errors() {
    let memory = Memory::<4>::new();
    let journal = booted(&memory);
    journal.log(&Event::new(code(-1), Severity::FATAL, 0, 0, Args::new([])));
    // Five different errors compete for the three remaining slots.
    (0..1_000_000).for_each(|n| {
        journal.log(&Event::new(
            code(n % 5),
            Severity::ERROR,
            0,
            n as u32,
            Args::new([]),
        ))
    });
    assert_eq!(
        summary(&drain(journal)),
        [(-1, 1, 999_997), (2, 1, 0), (3, 1, 0), (4, 1, 0)]
    );
}

#[test]
fn a_full_journal_drops_the_oldest_of_the_least_severe_records() {
    let memory = Memory::<3>::new();
    let journal = booted(&memory);
    let (info, warning, error) = (Severity::INFO, Severity::WARNING, Severity::ERROR);
    for (native, severity) in [
        (1, error),
        (2, warning),
        (2, warning),
        (3, warning),
        (4, warning),
        (5, info),
    ] {
        journal.log(&Event::new(code(native), severity, 0, 0, Args::new([])));
    }
    assert_eq!(summary(&drain(journal)), [(1, 1, 3), (3, 1, 0), (4, 1, 0)]);
}

#[test]
fn a_crash_loop_keeps_its_cause_and_an_update_gets_its_own_record() {
    let memory = Memory::<6>::new();
    for version in [1; 100].into_iter().chain([2]) {
        let journal = Journal::new(&memory, || 0);
        journal.log_boot(ResetReason::Unknown, version);
        journal.log(code(5), Severity::WARNING, 0x100, Args::new([]));
        journal.log(
            Status::from_code(boot::PANIC),
            Severity::FATAL,
            0,
            Args::new([12, 3]),
        );
    }
    let records = drain(memory.raw());
    let boots: Vec<_> = records
        .iter()
        .map(|record| (record.status.native(), record.boot, record.last_boot))
        .collect();
    let reset = boot::RESET_UNKNOWN.native();
    assert_eq!(
        boots,
        [
            (reset, 1, 100),
            (5, 1, 100),
            (boot::PANIC.native(), 1, 100),
            (reset, 101, 101),
            (5, 101, 101),
            (boot::PANIC.native(), 101, 101)
        ]
    );
}

#[test]
fn a_record_does_not_change_until_it_is_confirmed() {
    let memory = Memory::<1>::new();
    let journal = booted(&memory);
    assert!(!journal.confirm(0), "nothing is being sent");
    journal.log(&Event::new(code(1), Severity::INFO, 0, 0, Args::new([])));
    let sending = journal.peek().unwrap();
    journal.log(&Event::new(code(1), Severity::INFO, 0, 1, Args::new([])));
    journal.log(&Event::new(code(2), Severity::FATAL, 0, 2, Args::new([])));
    journal.recover();
    journal.continue_from(9, 9);
    assert_eq!(journal.peek(), Some(sending));
    assert!(journal.confirm(sending.sequence));
    let next = journal.peek().unwrap();
    assert!(
        !journal.confirm(sending.sequence),
        "a late confirmation must not remove the next record"
    );
    assert_eq!(drain(journal), [next]);
    assert_eq!((next.status, next.sequence, next.dropped), (code(2), 1, 1));
}

#[test]
fn every_event_from_several_threads_is_received_or_reported_as_dropped() {
    const THREADS: u32 = 4;
    const EVENTS: u32 = 25_000;
    let (memory, finished) = (Memory::<16>::new(), AtomicBool::new(false));
    let journal = Journal::new(&memory, || 0);
    let log = |thread: u32| {
        let mut random = Random(u64::from(thread) + 1);
        for n in 0..EVENTS {
            journal.log(
                code(random.below(40) as i32),
                Severity::from_number(thread as u8),
                thread,
                Args::new([n, !n]),
            );
        }
    };
    let receive = || {
        let (mut tracker, mut random, mut events) = (Tracker::new(), Random(9), 0);
        loop {
            let last_round = finished.load(Relaxed);
            while let Some(record) = journal.peek() {
                match tracker.track(&record) {
                    Arrival::InOrder => events += record.count + record.dropped,
                    arrival => assert_eq!(arrival, Arrival::Duplicate),
                }
                assert_eq!(record.args[0], !record.args[1]);
                if random.below(4) != 0 {
                    journal.confirm(&record);
                }
            }
            if last_round {
                return events;
            }
            std::thread::yield_now();
        }
    };
    std::thread::scope(|scope| {
        let receiver = scope.spawn(receive);
        std::thread::scope(|scope| {
            (0..THREADS).for_each(|thread| _ = scope.spawn(move || log(thread)))
        });
        finished.store(true, Relaxed);
        assert_eq!(receiver.join().unwrap(), THREADS * EVENTS);
    });
}

/// Returns a journal in which every part of the layout is in use: the base counters, the outbox,
/// and slots that are merged, unmerged or freed.
fn busy() -> Memory<6> {
    let memory = Memory::new();
    let journal = booted(&memory);
    journal.continue_from(40, 5000);
    for native in 1..=8 {
        let severity = Severity::from_number(native as u8 % 4);
        let args = [10, 20, 30, u32::MAX];
        let event = Event::new(
            code(-native).with_context_number(native as u16 % 2),
            severity,
            0x800_0100,
            100,
            Args::from_slice(&args[..native as usize % 5])
                .unwrap()
                .with_signed(0b1010),
        );
        match severity {
            Severity::FATAL => {
                _ = journal.log_crash(
                    &Event {
                        firmware: Firmware {
                            version: 7,
                            image: 0xfeed_c0de,
                        },
                        ..event
                    },
                    &[0x800_0201, 0x800_0301],
                )
            }
            _ => journal.log(&event),
        }
    }
    journal.confirm(journal.peek().unwrap().sequence);
    journal.recover();
    journal.log(&Event::new(
        code(-6),
        Severity::ERROR,
        0x800_0100,
        7,
        Args::new([]),
    ));
    journal.log(&Event::new(code(9), Severity::INFO, 0, 8, Args::new([])));
    journal.peek();
    memory
}

#[test]
fn one_corrupt_word_loses_at_most_one_record_and_its_events_are_reported() {
    let original = image(&busy());
    let expected = drain(load::<6>(&original).raw());
    let same = |a: &Record, b: &Record| {
        Record {
            sequence: b.sequence,
            dropped: b.dropped,
            // A record outlives its corrupt trace.
            backtrace: if a.backtrace.is_empty() || b.backtrace.is_empty() {
                b.backtrace
            } else {
                a.backtrace
            },
            ..*a
        } == *b
    };
    for (at, word) in original.iter().enumerate() {
        for value in
            (0..32)
                .map(|bit| word ^ 1 << bit)
                .chain([0, u32::MAX, !word, word.wrapping_add(1)])
        {
            let mut corrupt = original.clone();
            corrupt[at] = value;
            let dumps = dump::find(&bytes(&corrupt));
            let (running, rebooted) = (
                drain(load::<6>(&corrupt).raw()),
                drain(booted(&load::<6>(&corrupt))),
            );
            for records in [&running, &rebooted, &dumps[0].records] {
                let case = format!("word {at} = {value:#x}: {records:#?}");
                let missing = expected
                    .iter()
                    .filter(|a| !records.iter().any(|b| same(a, b)))
                    .count();
                assert!(missing <= 1, "{case}");
                // A merged record may be rolled back to the state it was in before its last event.
                let invented = |a: &Record| {
                    !expected
                        .iter()
                        .any(|b| same(a, b) || a.status == b.status && a.count + 1 == b.count)
                };
                assert!(
                    !records
                        .iter()
                        .any(|record| record.count != 0 && invented(record)),
                    "{case}"
                );
                let events: u32 = records
                    .iter()
                    .map(|record| record.count + record.dropped)
                    .sum();
                assert_eq!(
                    events,
                    expected
                        .iter()
                        .map(|record| record.count + record.dropped)
                        .sum::<u32>(),
                    "{case}"
                );
                assert_eq!(records[0].sequence, expected[0].sequence, "{case}");
            }
        }
    }
}

#[test]
fn dropped_events_are_reported_when_no_record_is_left() {
    let memory = Memory::<1>::new();
    let journal = booted(&memory);
    (0..3).for_each(|_| journal.log(&Event::new(code(1), Severity::ERROR, 0, 0, Args::new([]))));
    words(&memory)[HEADER + 4].fetch_xor(1, Relaxed);
    let report = Record::new(Status::from_code(boot::DROPPED), 0, []);
    assert_eq!(
        drain(journal),
        [Record {
            count: 0,
            dropped: 3,
            boot: 1,
            last_boot: 1,
            ..report
        }]
    );
}

#[test]
fn a_lost_event_counter_is_rebuilt_from_the_records() {
    let memory = Memory::<2>::new();
    let journal = booted(&memory);
    (1..=2).for_each(|native| {
        journal.log(&Event::new(
            code(native),
            Severity::ERROR,
            0,
            0,
            Args::new([]),
        ))
    });
    words(&memory)[8..11]
        .iter()
        .for_each(|copy| copy.store(0, Relaxed)); // all three copies of `logged`
    journal.recover();
    assert_eq!(summary(&drain(journal)), [(1, 1, 0), (2, 1, 0)]);
}

/// The snapshot represents journals on devices in the field. If it has to change, so does the
/// version in the magic numbers.
#[test]
fn the_layout_does_not_change_within_a_version() {
    let text = read("tests/data/snapshots/journal.txt");
    let golden: Vec<_> = text
        .split_whitespace()
        .map(|word| u32::from_str_radix(word, 16).unwrap())
        .collect();
    assert_eq!(image(&busy()), golden);
    let records = drain(booted(&load::<6>(&golden)));
    assert_eq!(
        summary(&records),
        [
            (-2, 1, 0),
            (-3, 1, 0),
            (-5, 1, 0),
            (-6, 2, 0),
            (-7, 1, 0),
            (9, 1, 0)
        ]
    );
    let first = Record {
        site: 0x800_0100,
        boot: 41,
        sequence: 5006,
        ..Record::new(code(-6), 100, [10])
    };
    assert_eq!(
        records[3],
        Record {
            count: 2,
            varied: 1,
            last_time: 7,
            last_boot: 42,
            ..first
        }
    );

    // A firmware update may also change the number of slots.
    let mut random = Random(1);
    let grown: Vec<_> = golden
        .iter()
        .copied()
        .chain((0..2 * SLOT).map(|_| random.next()))
        .collect();
    assert_eq!(drain(booted(&load::<8>(&grown))), records);
    let shrunk = drain(booted(&load::<2>(&golden)));
    assert_eq!(
        shrunk.last().unwrap().next_sequence(),
        records[5].next_sequence()
    );
}

#[test]
fn garbage_becomes_an_empty_journal_and_is_harmless_before_that() {
    let mut random = Random(2);
    for _ in 0..1000 {
        let memory = load::<4>(
            &(0..HEADER + 4 * SLOT)
                .map(|_| random.number())
                .collect::<Vec<_>>(),
        );
        memory.raw().log(&Event::new(
            code(1),
            Severity::ERROR,
            0,
            0,
            Args::new([1, 2, 3, 4]),
        ));
        memory.raw().peek();
        assert!(!memory.raw().recover());
        assert_eq!((memory.raw().peek(), memory.raw().boot()), (None, 1));
    }
}

#[test]
fn journals_are_found_anywhere_in_a_dump() {
    let (journal, expected) = (bytes(&image(&busy())), drain(busy().raw()));
    // The magic numbers also occur in the firmware's code.
    let literals = bytes(&[0x6e72_7201, 0x9a4c_3101, 0x2000_0000, 16, 0x9e37_79b1]);
    let dumps = dump::find(&[&[0xff; 3], &literals[..], &journal, &[0; 64], &journal].concat());
    assert_eq!(
        dumps.iter().map(|dump| dump.offset).collect::<Vec<_>>(),
        [23, 23 + journal.len() + 64]
    );
    for dump in dumps {
        assert_eq!((dump.slots, dump.corrupt, dump.truncated), (6, 0, false));
        assert_eq!(dump.records, expected);
    }
    for len in 0..journal.len() {
        let dumps = dump::find(&journal[..len]);
        assert!(
            dumps.iter().all(|dump| dump.truncated) && (len < 20 || dumps.len() == 1),
            "{len} bytes"
        );
    }
    let mut corrupt = image(&busy());
    corrupt[HEADER + 4] ^= 1;
    assert_eq!(dump::find(&bytes(&corrupt))[0].corrupt, 1);
}

#[test]
fn a_dump_has_no_journal_if_two_of_its_first_words_are_wrong_or_its_size_is_impossible() {
    // The first five words are the two magic numbers and three copies of the number of slots.
    let changes: [&[(usize, u32)]; 5] = [
        &[(0, 7), (1, 7)],
        &[(0, 7), (4, 7)],
        &[(2, 7), (3, 8)],
        &[(2, 0), (3, 0), (4, 0)],
        &[(2, 256), (3, 256), (4, 256)],
    ];
    for change in changes {
        let mut corrupt = image(&busy());
        change.iter().for_each(|(at, value)| corrupt[*at] = *value);
        assert_eq!(dump::find(&bytes(&corrupt)), [], "{change:?}");
    }
}

#[forbid(unsafe_code)]
#[test]
fn the_macros_log_to_the_declared_journal() {
    derrno::journal!(JOURNAL, slots = 4, clock = || 42);

    #[derive(derrno::ToStatus, Debug, PartialEq)]
    #[derrno(domain = 0x81, name = "pump")]
    #[repr(u8)]
    enum PumpError {
        #[derrno(kind = CORRUPT)]
        LostCalibration = 1,
        #[derrno(kind = IO)]
        TooCold { celsius: i8 } = 2,
    }

    derrno::log!(&PumpError::TooCold { celsius: -40 }, 7);
    let record = JOURNAL.peek().expect("it was logged");
    assert!(record.args.values().eq([-40, 7]));
    JOURNAL.confirm(&record);

    assert_eq!(Ok::<_, Status>(1).log_err(), Ok(1));
    assert_eq!(
        Err::<(), _>(PumpError::LostCalibration).log_err(),
        Err(PumpError::LostCalibration)
    );
    (101..=104).for_each(|native| derrno::log!(code(native), true, -1i8));
    let records: Vec<_> =
        std::iter::from_fn(|| JOURNAL.peek().inspect(|record| JOURNAL.confirm(record))).collect();
    assert_eq!(
        (records[0].status, records[0].dropped),
        (derrno::ToStatus::status(&PumpError::LostCalibration), 1),
        "a custom code is fatal"
    );
    assert_eq!(
        (records[3].status, records[3].time, &*records[3].args),
        (code(104), 42, &[1, u32::MAX][..])
    );
    assert!(records[3].args.values().eq([1, -1]));

    // Log only one fault: a second would turn off the clock for every journal in this process.
    derrno::log::log_fault(0x100, 1, 2, 3);
    derrno::log::log_watchdog(4);
    for (native, site, args) in [
        (boot::FAULT, 0x100, &[2, 1, 3][..]),
        (boot::WATCHDOG, 0, &[4, 0]),
    ] {
        let record = JOURNAL
            .peek()
            .inspect(|record| JOURNAL.confirm(record))
            .expect("it was logged");
        assert_eq!(
            (record.status, record.site, &record.args[1..]),
            (Status::from_code(native), site, args)
        );
    }
}

#[test]
fn a_journal_of_another_version_is_recognized_but_not_read() {
    let mut other = image(&busy());
    assert_eq!(dump::other_version(&bytes(&other)), None);
    other[..2].iter_mut().for_each(|magic| *magic += 1);
    assert_eq!(
        (
            dump::find(&bytes(&other)),
            dump::other_version(&bytes(&other))
        ),
        (vec![], Some(2))
    );
    assert_eq!(drain(booted(&load::<6>(&other))), []);
}
