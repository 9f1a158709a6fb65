//! Fails a different assertion in each boot, and sends nothing until the first four have failed.
//! tests/suites/verify/firmware/assertions.rs checks the decoded log.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;
#[path = "../defmt_uart.rs"]
mod defmt_uart;

use core::hint::black_box;

use board::{flush, send};
use derrno::log::ResetReason;

derrno::journal!(JOURNAL, slots = 24, clock = || 0);
derrno::crash_handlers!(board::reset, message = 32);

#[inline(never)]
fn read_sensor(boot: u16) {
    defmt::unwrap!(black_box((boot != 1 && boot != 4).then_some(())));
    defmt::unwrap!(black_box((boot != 2).then_some(())));
}

#[inline(never)]
fn start_radio(boot: u16) {
    defmt::assert!(black_box(boot != 3), "the radio is not ready");
}

#[inline(never)]
fn mount_disk(boot: u16) {
    assert!(black_box(boot != 5), "no superblock in boot {boot}");
    assert!(black_box(boot != 6), "a message that is too long: ééééé");
}

#[cfg_attr(target_arch = "arm", cortex_m_rt::entry)]
#[cfg_attr(target_arch = "riscv32", riscv_rt::entry)]
fn main() -> ! {
    JOURNAL.log_boot(ResetReason::PowerOn, 7);
    let boot = JOURNAL.boot_count();
    read_sensor(boot);
    start_radio(boot);
    while let Some(record) = JOURNAL.peek() {
        send(&record.to_frame());
        JOURNAL.confirm(&record);
    }
    mount_disk(boot);
    semihosting::process::exit(0)
}
