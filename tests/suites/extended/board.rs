//! Runs the Rust firmware on one board. `make verify` runs it on all boards.

use derrno_tests::board::{
    BOARDS, assert_expected_output, assert_no_panic_heap_or_state, programs,
};
use derrno_tests::elf::Elf;
use derrno_tests::logger;

#[test]
fn rust_programs_run_on_a_cortex_m3_without_panics_heap_or_state() {
    let board = &BOARDS[1];
    let sources = "tests/programs/firmware/rust/src/bin";
    for name in programs(sources) {
        let program = board.build_one(&name);
        assert_no_panic_heap_or_state(&name, &program);
        // Reading a defmt log requires defmt-print, which only `make verify` builds.
        if !Elf::read(&program).has_section(".defmt") {
            assert_expected_output(board, sources, &name, &program);
        }
    }
}

#[test]
fn the_logger_accounts_for_every_event_on_a_cortex_m3() {
    logger::accounts_for_every_event(&BOARDS[1]);
}

#[test]
fn the_logger_reports_every_crash_on_a_cortex_m3() {
    logger::reports_every_crash(&BOARDS[1]);
}
