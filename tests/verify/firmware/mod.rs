//! derrno on boards in QEMU, built by the cross compilers of Debian.
//!
//! Each program is a file of tests/firmware/rust/src/bin or tests/firmware/c, and beside it stands the text it must print.

mod c_logger;
mod defmt;
mod embassy;
mod log;
mod peer;
mod sizes;

use derrno_tests::board::{BOARDS, holds_no_panic_no_heap_and_no_state, prints_its_text, programs};
use derrno_tests::elf;

#[test]
fn every_rust_program_prints_its_text_on_every_board() {
    for board in &BOARDS {
        for name in programs("tests/firmware/rust/src/bin") {
            let program = board.build().join(&name);
            prints_its_text(board, "tests/firmware/rust/src/bin", &name, &program);
        }
    }
}

#[test]
fn every_rust_program_is_free_of_panics_heap_and_state() {
    for board in &BOARDS {
        for name in programs("tests/firmware/rust/src/bin") {
            holds_no_panic_no_heap_and_no_state(&name, &board.build().join(&name));
        }
    }
}

/// The retry engine has no state of its own either, and divides nowhere: a Cortex-M0 would need a function for it.
#[test]
fn the_retry_engine_is_free_of_panics_heap_state_and_divisions() {
    for board in &BOARDS {
        for name in ["size-retry", "peer"] {
            let program = board.build().join(name);
            holds_no_panic_no_heap_and_no_state(name, &program);
            assert_eq!(elf::Elf::read(&program).divides(), None, "{name} on {}", board.machine);
        }
    }
}

#[test]
fn every_c_program_prints_its_text_and_is_free_of_heap_and_state() {
    let board = &BOARDS[1];
    for name in programs("tests/firmware/c") {
        let program = board.build_c(&format!("tests/firmware/c/{name}.c"));
        prints_its_text(board, "tests/firmware/c", &name, &program);
        holds_no_panic_no_heap_and_no_state(&name, &program);
    }
}
