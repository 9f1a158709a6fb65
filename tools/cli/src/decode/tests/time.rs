//! Tests clock wraps and wall-clock time.

use derrno::Status;
use derrno::codes::boot;
use derrno::log::{Args, Record};
use serde_json::{Value, json};

use super::{Style, decode, event, in_chunks, numbered, stream};

fn at(boot: u16, time: u32) -> Record {
    Record {
        time,
        last_time: time,
        ..event(boot, 0)
    }
}

fn clock(boot: u16, time: u32, seconds: u32) -> Record {
    Record {
        status: Status::from_code(boot::WALL_CLOCK),
        args: Args::new([seconds]),
        ..at(boot, time)
    }
}

fn column(name: &str, records: &[Record]) -> Value {
    let decoded = in_chunks(Style::Json, &stream(&numbered(records)), usize::MAX);
    decoded
        .objects()
        .map(|object| object[name].clone())
        .collect()
}

#[test]
fn time_continues_after_a_wrap() {
    const WRAP: u64 = 1 << 32;
    let merged = Record {
        count: 2,
        last_time: 7,
        ..at(1, u32::MAX)
    };
    // Preemption reorders timestamps slightly, and 0 means that the clock was not read.
    let records = [
        at(1, 900_000),
        at(1, 899_990),
        at(1, 0),
        merged,
        at(1, 5),
        at(1, u32::MAX - 1),
        at(1, 9),
        at(2, 3),
    ];
    assert_eq!(
        column("time", &records),
        json!([
            900_000,
            899_990,
            0,
            WRAP - 1,
            WRAP + 5,
            WRAP - 2,
            WRAP + 9,
            3
        ])
    );
    assert_eq!(column("last_time", &records)[3], WRAP + 7);
    assert_eq!(
        decode(&stream(&numbered(&records))).notices(),
        ["boot 1", "the clock wrapped around", "boot 2"]
    );
}

#[test]
fn wall_clock_time_applies_to_its_whole_boot_and_no_other() {
    let records = [
        at(1, 5),
        at(2, 1000),
        clock(2, 100_000, 1_000_000_000),
        at(2, 1000),
        clock(2, 2000, 2_000_000_000),
        at(2, 3000),
        at(3, 5),
    ];
    let expected = json!([
        null,
        "2001-09-09T01:45:01Z",
        "2001-09-09T01:46:40Z",
        "2001-10-28T18:47:48Z", // after a wrap
        "2033-05-18T03:33:20Z",
        "2033-05-18T03:33:21Z",
        null,
    ]);
    assert_eq!(column("utc", &records), expected);
    let decoded = decode(&stream(&numbered(&records)));
    assert!(
        decoded
            .output()
            .contains("\n2001-09-09T01:45:01Z      1.000 warning ")
    );
}
