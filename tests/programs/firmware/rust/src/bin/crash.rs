//! Crashes in a different way on each boot, and then sends the journal. tests/src/logger.rs checks
//! the received records.

#![no_std]
#![no_main]

// The support library defines its own panic handler, so this program includes only the board
// module.
#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

#[cfg_attr(target_arch = "arm", cortex_m_rt::entry)]
#[cfg_attr(target_arch = "riscv32", riscv_rt::entry)]
fn main() -> ! {
    application::run()
}

#[inline(never)]
fn undefined_instruction() -> ! {
    // SAFETY: the instruction traps, and the handler does not return.
    unsafe {
        #[cfg(target_arch = "arm")]
        core::arch::asm!("udf #0", options(noreturn));
        #[cfg(target_arch = "riscv32")]
        core::arch::asm!("unimp", options(noreturn));
    }
}

#[forbid(unsafe_code)]
mod application {
    use core::hint::black_box;
    use core::sync::atomic::{AtomicBool, Ordering::Relaxed};

    use derrno::log::{LogErr, ResetReason};
    use derrno::{Domain, Status};

    use crate::board::{reset, send};

    derrno::journal!(JOURNAL, slots = 16, clock = clock);
    derrno::crash_handlers!(reset);

    static CLOCK_IS_BROKEN: AtomicBool = AtomicBool::new(false);

    fn clock() -> u32 {
        assert!(!CLOCK_IS_BROKEN.load(Relaxed));
        42
    }

    const ERROR: Status = Status::new(Domain::ZOOKEEPER, -4);

    pub(super) fn run() -> ! {
        // Logging before `log_boot` works too.
        three_call_sites();
        let boot = JOURNAL.boot_count();
        JOURNAL.log_boot(
            if boot == 1 {
                ResetReason::PowerOn
            } else {
                ResetReason::Software
            },
            7,
        );
        match boot {
            1 => panic!("the first boot panics"),
            2 => crate::undefined_instruction(),
            3 => {
                derrno::log::log_watchdog(9);
                reset()
            }
            4 => {
                CLOCK_IS_BROKEN.store(true, Relaxed);
                derrno::log!(ERROR);
            }
            _ => {}
        }
        while let Some(record) = JOURNAL.peek() {
            send(&record.to_frame());
            JOURNAL.confirm(&record);
        }
        semihosting::process::exit(0)
    }

    #[inline(never)]
    fn three_call_sites() {
        derrno::log!(ERROR, 1u8, -1i32);
        derrno::log!(ERROR);
        black_box(Err::<(), _>(()))
            .map_err(|()| ERROR)
            .log_err()
            .ok();
        Ok::<(), Status>(()).log_err().ok();
    }
}
