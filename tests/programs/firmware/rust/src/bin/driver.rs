//! Two callers of one driver fault, the second of them twice. Nothing is sent until the end.
//! tests/suites/verify/firmware/stacks.rs checks the decoded log.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

use core::hint::black_box;

derrno::journal!(JOURNAL, slots = 16, clock = || 0);
derrno::crash_handlers!(board::reset);

#[inline(never)]
fn chip_select() {
    black_box(());
}

#[inline(never)]
fn spi_write() {
    chip_select();
    // SAFETY: none; this is the bug under test. The read faults, and the handler does not return.
    black_box(unsafe { (board::UNMAPPED as *const u32).read_volatile() });
}

#[inline(never)]
fn save_settings() {
    spi_write();
    black_box(1);
}

#[inline(never)]
fn draw() {
    spi_write();
    black_box(2);
}

#[cfg_attr(target_arch = "arm", cortex_m_rt::entry)]
#[cfg_attr(target_arch = "riscv32", riscv_rt::entry)]
fn main() -> ! {
    match JOURNAL.boot_count() {
        1 => save_settings(),
        2 | 3 => draw(),
        _ => {}
    }
    while let Some(record) = JOURNAL.peek() {
        board::send(&record.to_frame());
        JOURNAL.confirm(&record);
    }
    semihosting::process::exit(0)
}
