//! Resets a board while it logs a hang, and measures how long that takes. Also logs a hang from
//! outside a handler.

use std::path::Path;

use derrno::codes::boot;
use derrno_tests::block;
use derrno_tests::board::{BOARDS, check_measured, records};
use derrno_tests::c::write;
use derrno_tests::workspace::scratch;

use super::c_logger::{link, program};
use super::crashes::as_recommended;

/// A quarter of the cycles that an nRF52 allows.
const MAX_UNTIL_RECORD: u32 = 975;
const MAX_UNTIL_CALLERS: u32 = 400_000;

/// Overrides the symbols of the board's linker script.
const LARGE_RAM: &str =
    "derrno_stack_top = 0x20100000; stack_top = derrno_stack_top; derrno_ram_end = 0x20400000;";

/// Returns the numbers of instructions after which a hang has its record, and its callers.
fn measure(elf: &Path) -> [u32; 2] {
    let mut hangs = records(&BOARDS[2].run(elf).serial);
    let last_boot = hangs.last().expect("a record").boot;
    hangs.retain(|record| record.status.code() == boot::WATCHDOG);
    let first = hangs.first().expect("a hang is logged");
    assert_eq!(
        Vec::from_iter(hangs.iter().map(|hang| (hang.boot, hang.count))),
        Vec::from_iter((first.boot..=last_boot).map(|boot| (boot, 1))),
        "no later reset loses or repeats the record"
    );
    let complete = hangs
        .iter()
        .rev()
        .take_while(|hang| !hang.backtrace.is_empty())
        .last();
    let times = [first, complete.expect("the scan ends")].map(|hang| hang.firmware.version);
    assert!(
        times[0] <= MAX_UNTIL_RECORD && times[1] <= MAX_UNTIL_CALLERS,
        "{}: {times:?}",
        elf.display()
    );
    times
}

#[test]
fn an_early_reset_loses_only_the_callers_of_a_hang() {
    let out = scratch("watchdog");
    write(&out, &[("large.ld", LARGE_RAM)]);
    let large_ram = [format!("-T{}", out.join("large.ld").display())];
    let c = measure(&link(
        &out,
        "cortex-m4",
        &program("hang"),
        "errno --log",
        &large_ram,
    ));
    let rust = measure(&as_recommended(&BOARDS[2], "hang"));
    let mut table =
        String::from("| instructions after the warning | Rust | C |\n| --- | --- | --- |\n");
    for (row, part) in ["record", "backtrace"].iter().enumerate() {
        table += &format!(
            "| until the {part} is written | {} | {} |\n",
            rust[row], c[row]
        );
    }
    println!("{table}");
    let near = block::with_tolerance(|shown, now| shown.abs_diff(now) <= now / 10);
    check_measured("docs/FIRMWARE-REFERENCE.md", "watchdog", &table, near);
}

#[test]
fn a_negative_number_on_the_stack_is_not_taken_for_an_interrupt() {
    for board in &BOARDS[..3] {
        let elf = as_recommended(board, "frame_pointer");
        let mut hangs = records(&board.run(&elf).serial);
        hangs.retain(|record| record.status.code() == boot::WATCHDOG);
        let sites = Vec::from_iter(hangs.iter().map(|hang| hang.site));
        assert_eq!(sites, [0], "{}", board.machine);
    }
}
