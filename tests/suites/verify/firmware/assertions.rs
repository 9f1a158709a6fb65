//! Checks that failed assertions which share a handler stay apart, on the device and on the host.

use std::path::Path;
use std::process::Command;

use derrno::log::{Backtrace, Record};
use derrno_tests::board::{self, BOARDS};
use derrno_tests::workspace::{read, root, scratch, stdout, tool};

use super::c_logger::{link, program, words};
use super::crashes::{as_recommended, assert_in_order, decoded};

/// Runs `derrno decode` in the directory of the program's source, and returns the lines of crashes.
fn crashes(elf: &Path, log: &[u8], source: &str, options: &[&str]) -> Vec<String> {
    let capture = scratch(&format!("assertions-{:?}", std::thread::current().id())).join("device");
    std::fs::write(&capture, log).expect("the directory is writable");
    let mut decode = Command::new(tool());
    decode.current_dir(root(source).parent().expect("a directory"));
    let output = stdout(
        decode
            .arg("decode")
            .args(options)
            .arg("--elf")
            .args([elf, &capture]),
    );
    println!("{output}");
    let lines = output.lines().filter(|line| line.contains(" fatal "));
    lines.map(str::to_owned).collect()
}

/// Checks that there is one record and one group for each expected crash, which is its function,
/// the source text of its line, and its message.
fn assert_apart(elf: &Path, log: &[u8], source: &str, expected: &[(&str, &str, &str)]) {
    let [records, groups] = [&[][..], &["--group"]].map(|how| crashes(elf, log, source, how));
    assert_eq!([records.len(), groups.len()], [expected.len(); 2]);
    for (record, (function, text, message)) in records.iter().zip(expected) {
        let line = read(source).lines().position(|line| line.contains(text));
        let position = format!(":{}", line.expect(text) + 1);
        let is_at = |row: &String| {
            row.split_once(&format!("{function} at "))
                .is_some_and(|(_, place)| place.contains(&position))
        };
        assert!(is_at(record) && record.ends_with(message), "{record}");
        assert!(groups.iter().any(is_at), "no group for {record}");
    }
}

#[test]
fn in_rust() {
    for board in [&BOARDS[1], &BOARDS[3]] {
        let elf = as_recommended(board, "assertions");
        let expected = [
            ("read_sensor", "boot != 1", ""),
            ("read_sensor", "boot != 2", ""),
            ("start_radio", "boot != 3", ""),
            ("mount_disk", "boot != 5", ": no superblock in boot 5"),
            (
                "mount_disk",
                "boot != 6",
                ": a message that is too long: éé...",
            ),
        ];
        let source = "tests/programs/firmware/rust/src/bin/assertions.rs";
        let log = board.run(&elf).serial;
        assert_apart(&elf, &log, source, &expected);

        // A device that is offline drops its older backtraces.
        let frames = log.split(|byte| *byte == 0);
        let bare = frames.flat_map(Record::from_frame).flat_map(|record| {
            let backtrace = Backtrace::new(&[]);
            Record {
                backtrace,
                ..record
            }
            .to_frame()
        });
        let groups = crashes(&elf, &Vec::from_iter(bare), source, &["--group"]);
        assert_eq!(groups.len(), expected.len());
    }
}

#[test]
fn in_c() {
    for flags in ["-Os", "-O2 -flto"] {
        let (out, flags) = (scratch("assertions-c"), words(flags));
        let elf = link(
            &out,
            "cortex-m3",
            &program("assertions"),
            "errno --log",
            &flags,
        );
        let expected = [
            ("read_sensor", "boot != 1", ": boot != 1 && boot != 4"),
            ("read_sensor", "boot != 2", ": boot != 2"),
            (
                "start_radio",
                "boot != 3",
                ": boot != 3 && \"a message that is ...",
            ),
            ("error_handler", "DERRNO_LOG_PANIC", ": the HAL failed"),
            ("error_handler", "DERRNO_LOG_PANIC", ": the HAL failed"),
        ];
        let source = "tests/programs/firmware/logger/assertions.c";
        assert_apart(&elf, &BOARDS[1].run(&elf).serial, source, &expected);
    }
}

#[test]
fn with_panic_probe_through_rtt_and_defmt_print() {
    let elf = as_recommended(&BOARDS[1], "probe");
    let printed = board::defmt(&BOARDS[1].run(&elf).serial, &elf);
    let expected = [
        ("read_sensor", "boot != 1", "panic handler"),
        ("start_radio", "boot != 2", "panic handler"),
    ];
    let source = "tests/programs/firmware/rust/src/bin/probe.rs";
    assert_apart(&elf, printed.as_bytes(), source, &expected);
    let log = decoded(&elf, printed.as_bytes());
    assert_in_order(
        &log,
        &["read_sensor at", "main at", "start_radio at", "main at"],
    );
    // Two probes failed to read the first record, and the program ended right after the last.
    assert_in_order(&log, &["RESET_POWER_ON", "read_sensor at", "boot 5"]);
}
