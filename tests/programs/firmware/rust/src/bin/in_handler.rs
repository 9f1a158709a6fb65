//! Panics in an interrupt handler, and then faults in it. tests/suites/verify/firmware/callers.rs
//! checks that both backtraces continue in the interrupted code.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

use core::hint::black_box;

derrno::journal!(JOURNAL, slots = 16, clock = || 0);
derrno::crash_handlers!(board::reset);

#[inline(never)]
fn sample() {
    assert!(JOURNAL.boot_count() != 1);
    // SAFETY: none; this is the bug under test. The read faults, and the handler does not return.
    black_box(unsafe { (board::UNMAPPED as *const u32).read_volatile() });
}

#[cortex_m_rt::exception]
fn SysTick() {
    sample();
    black_box(());
}

#[inline(never)]
fn wait() {
    while black_box(true) {}
}

#[inline(never)]
fn transfer() {
    black_box(black_box(1.5f32) * 3.0); // makes an FPU extend the exception frame
    board::start_timer();
    wait();
    black_box(());
}

#[cortex_m_rt::entry]
fn main() -> ! {
    while let Some(record) = JOURNAL.peek() {
        board::send(&record.to_frame());
        JOURNAL.confirm(&record);
    }
    if JOURNAL.boot_count() < 3 {
        transfer();
    }
    semihosting::process::exit(0)
}
