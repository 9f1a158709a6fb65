//! Runs derrno on boards in QEMU and Renode.
//!
//! The programs are in tests/programs/firmware/rust/src/bin and tests/programs/firmware/c. The
//! `.txt` file next to a program contains its expected output.

mod assertions;
mod backtraces;
mod c_logger;
mod callers;
mod comparison;
mod crashes;
mod defmt;
pub(crate) mod embassy;
mod esp32c3;
mod layout;
mod log;
mod modules;
mod peer;
mod ports;
mod sizes;
mod stacks;
mod store;
mod watchdog;

use derrno_tests::board::{
    BOARDS, assert_expected_output, assert_no_panic_heap_or_state, programs,
};
use derrno_tests::elf;

#[test]
fn every_rust_program_prints_its_expected_output_on_every_board() {
    for board in &BOARDS {
        for name in programs("tests/programs/firmware/rust/src/bin") {
            let program = board.build().join(&name);
            assert_expected_output(
                board,
                "tests/programs/firmware/rust/src/bin",
                &name,
                &program,
            );
        }
    }
}

#[test]
fn every_rust_program_is_free_of_panics_heap_and_state() {
    for board in &BOARDS {
        for name in programs("tests/programs/firmware/rust/src/bin") {
            assert_no_panic_heap_or_state(&name, &board.build().join(&name));
        }
    }
}

#[test]
fn the_features_of_the_guide_build_without_warnings() {
    crate::features::build_for_firmware("logger,derive");
}

/// Division is not allowed because a Cortex-M0 would need a software routine for it.
#[test]
fn the_retry_engine_is_free_of_panics_heap_state_and_divisions() {
    for board in &BOARDS {
        for name in ["size-retry", "peer"] {
            let program = board.build().join(name);
            assert_no_panic_heap_or_state(name, &program);
            assert_eq!(
                elf::Elf::read(&program).division_routine(),
                None,
                "{name} on {}",
                board.machine
            );
        }
    }
}

#[test]
fn every_c_program_prints_its_expected_output_without_heap_or_state() {
    let board = &BOARDS[1];
    for name in programs("tests/programs/firmware/c") {
        let program = board.build_c(&format!("tests/programs/firmware/c/{name}.c"));
        assert_expected_output(board, "tests/programs/firmware/c", &name, &program);
        assert_no_panic_heap_or_state(&name, &program);
    }
}
