//! Measures how much of its caller's stack the logger takes, and logs the results as the arguments
//! of the last record. logger/stack.c does the same in C.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

use core::hint::black_box;

use derrno::codes::errno::from_errno;

derrno::journal!(JOURNAL, slots = 16, clock = || 0);

const PAINT: u32 = 0x5a5a_5a5a;
const PAINTED_WORDS: usize = 512;

/// Returns how many bytes of the stack `work` uses.
#[inline(never)]
fn measure(work: &dyn Fn()) -> usize {
    let top = cortex_m::register::msp::read() as *mut u32;
    for i in 1..=PAINTED_WORDS {
        // SAFETY: the stack below the stack pointer is unused, and there are no interrupts.
        unsafe { top.sub(i).write_volatile(PAINT) }
    }
    black_box(work)();
    let mut words = PAINTED_WORDS;
    // SAFETY: these are the words that were written above.
    while words != 0 && unsafe { top.sub(words).read_volatile() } == PAINT {
        words -= 1;
    }
    4 * words
}

#[panic_handler]
fn panic(info: &core::panic::PanicInfo<'_>) -> ! {
    let log_error = || derrno::log!(from_errno(black_box(5)), 1, 2, 3, 4);
    // The first call also initializes the journal, and the second is merged.
    let errors = measure(&log_error).max(measure(&log_error));
    let panics = measure(&|| derrno::log::log_panic(info));
    derrno::log!(from_errno(5), errors, panics);
    while let Some(record) = JOURNAL.peek() {
        board::send(&record.to_frame());
        JOURNAL.confirm(&record);
    }
    semihosting::process::exit(0)
}

#[cortex_m_rt::entry]
fn main() -> ! {
    panic!()
}
