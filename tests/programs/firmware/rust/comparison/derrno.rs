//! The baseline with derrno.
#![no_std]
#![no_main]
use core::hint::black_box;

derrno::journal!(JOURNAL, slots = 16, clock = || black_box(0));
derrno::crash_handlers!(cortex_m::peripheral::SCB::sys_reset);

#[derive(derrno::ToStatus)]
#[derrno(domain = 0x81, name = "node")]
#[repr(u8)]
enum NodeError {
    /// It is too cold to charge.
    #[derrno(kind = IO)]
    TooCold { celsius: u32 } = 1,
}

#[cortex_m_rt::entry]
fn main() -> ! {
    JOURNAL.log_boot(derrno::log::ResetReason::PowerOn, 1);
    loop {
        if black_box(false) {
            derrno::log!(NodeError::TooCold {
                celsius: black_box(0)
            });
        }
        black_box([1, 2, 3][black_box(0)]);
        while let Some(record) = JOURNAL.peek() {
            black_box(&record.to_frame());
            JOURNAL.confirm(&record);
        }
    }
}
