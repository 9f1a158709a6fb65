//! On-board checks for the Rust firmware logger.

use derrno::codes::boot;
use derrno::log::{Arrival, Record, Tracker};
use derrno::{Domain, Status};

use crate::board::Board;
use crate::elf::Elf;
use crate::workspace::read;

fn records(serial: &[u8]) -> Vec<Record> {
    serial
        .split(|byte| *byte == 0)
        .flat_map(Record::from_frame)
        .collect()
}

/// Runs the `stress` program, and checks that each of its events was received or reported as
/// dropped.
pub fn accounts_for_every_event(board: &Board) {
    let (mut tracker, mut received, mut dropped, mut duplicates) = (Tracker::new(), [0; 2], 0, 0);
    for record in records(&board.run(&board.build_one("stress")).serial) {
        let [source, native, n, not_n] = *record.args else {
            panic!("torn: {record:?}")
        };
        assert!(
            native.cast_signed() == record.status.native() && n == !not_n,
            "torn: {record:?}"
        );
        match tracker.track(&record) {
            Arrival::InOrder => {
                received[source as usize] += record.count;
                dropped += record.dropped;
            }
            Arrival::Duplicate => duplicates += 1,
            arrival => panic!("{}: {arrival:?} at {record:?}", board.machine),
        }
    }
    let [thread, interrupt] = received;
    println!(
        "{}: received {thread} from thread mode and {interrupt} from interrupts; {dropped} dropped",
        board.machine
    );
    assert_eq!(thread + interrupt + dropped, 100_000, "{}", board.machine);
    assert!(
        [thread, interrupt, dropped, duplicates]
            .iter()
            .all(|n| *n > 100),
        "the test must exercise each case"
    );
}

/// Runs the `crash` program, and checks that its resets, panics, fault and call sites are all
/// reported.
pub fn reports_every_crash(board: &Board) {
    let program = board.build_one("crash");
    let (elf, mut records) = (Elf::read(&program), records(&board.run(&program).serial));
    records.retain(|record| !record.is_attachment());
    let actual: Vec<_> = records
        .iter()
        .map(|record| (record.status, record.count, record.boot, record.last_boot))
        .collect();
    let (error, event) = (Status::new(Domain::ZOOKEEPER, -4), Status::from_code);
    let expected = [
        (error, 5, 1, 5),
        (error, 5, 1, 5),
        (error, 5, 1, 5),
        (event(boot::RESET_POWER_ON), 1, 1, 1),
        (event(boot::PANIC), 1, 1, 1),
        (event(boot::RESET_SOFTWARE), 4, 2, 5),
        (event(boot::FAULT), 1, 2, 2),
        (event(boot::WATCHDOG), 1, 3, 3),
        (event(boot::PANIC), 1, 4, 4), // a panic in the clock callback
    ];
    assert_eq!(actual, expected, "{}", board.machine);

    assert_eq!(
        (&*records[0].args, records[0].time),
        (&[1, u32::MAX][..], 42)
    );
    let function = |record: &Record| elf.function_at(record.site).unwrap_or_default();
    assert!(
        records[..3]
            .iter()
            .all(|record| function(record).contains("three_call_sites")),
        "{records:x?}"
    );
    assert!(
        function(&records[6]).contains("undefined_instruction"),
        "{:x?}",
        records[6]
    );

    // The build ID follows the four words of the note's header.
    let image = u32::from_le_bytes(elf.section(".note.gnu.build-id").as_chunks().0[4]);
    // The first records precede `log_boot`, so they have no version.
    assert!(records.iter().all(|record| record.firmware.image == image));
    assert_eq!(records[3].firmware.version, 7);

    let [_, line, file, len] = *records[4].args else {
        panic!("{:?}", records[4])
    };
    assert_eq!(elf.bytes_at(file, len), Some(&b"src/bin/crash.rs"[..]));
    let source = read("tests/programs/firmware/rust/src/bin/crash.rs");
    assert!(
        source
            .lines()
            .nth(line as usize - 1)
            .is_some_and(|line| line.contains("the first boot panics"))
    );
}
