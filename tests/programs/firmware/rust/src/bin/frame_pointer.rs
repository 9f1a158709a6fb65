//! Calls `log_watchdog` outside a handler, from code that uses r7 as an ordinary pointer, as C may.
//! tests/suites/verify/firmware/watchdog.rs checks that the record has no site.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

derrno::journal!(JOURNAL, slots = 16, clock = || 0);
derrno::crash_handlers!(board::reset);

extern "C" fn supervise() {
    derrno::log::log_watchdog(0);
}

#[cortex_m_rt::entry]
fn main() -> ! {
    // As a return address, -5 resembles an EXC_RETURN that names the main stack. The array is long
    // enough to pass for a frame record and the exception frame after it.
    let mut data = [-5i32; 10];
    // SAFETY: the callee follows the C ABI, and r7 is restored. Pushing two registers keeps the
    // stack aligned.
    unsafe {
        core::arch::asm!(
            "push {{r6, r7}}", "mov r7, r0", "bl {}", "pop {{r6, r7}}",
            sym supervise, in("r0") data.as_mut_ptr(), clobber_abi("C"),
        );
    }
    while let Some(record) = JOURNAL.peek() {
        board::send(&record.to_frame());
        JOURNAL.confirm(&record);
    }
    semihosting::process::exit(0)
}
