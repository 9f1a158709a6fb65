//! A complete logger: the journal, the crash handlers, the reset record, an errno with its verdict,
//! and the drain loop.
#![no_std]
#![no_main]
use core::hint::black_box;
use derrno::log::ResetReason;
#[cfg(target_arch = "arm")]
use {cortex_m as _, cortex_m_rt::entry};
#[cfg(target_arch = "riscv32")]
use {riscv as _, riscv_rt::entry};

derrno::journal!(JOURNAL, slots = 16, clock = || black_box(0));
derrno::crash_handlers!(halt);

fn halt() -> ! {
    loop {
        core::hint::spin_loop();
    }
}

#[entry]
fn main() -> ! {
    JOURNAL.log_boot(black_box(ResetReason::PowerOn), 1);
    loop {
        assert!(black_box(true));
        derrno::log!(derrno::codes::errno::from_errno(black_box(0)), black_box(1));
        while let Some(record) = JOURNAL.peek() {
            black_box(&record.to_frame());
            JOURNAL.confirm(&record);
        }
    }
}
