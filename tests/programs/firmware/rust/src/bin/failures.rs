//! Fails in a different way on each boot, with the memory layout that the guide recommends.
//! tests/suites/verify/firmware/crashes.rs checks the decoded log, and logger/failures.c is the
//! same program in C.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

use core::hint::black_box;

use derrno::log::ResetReason;
use derrno::{Domain, Status};

derrno::journal!(JOURNAL, slots = 16, clock = || 0);
derrno::crash_handlers!(board::reset);

const HANGING_BOOT: u16 = 6;

#[inline(never)]
fn recurse() {
    let mut buffer = [0u32; 5];
    black_box(&mut buffer);
    if black_box(true) {
        recurse();
    }
    black_box(&buffer);
}

#[inline(never)]
fn call_null() {
    // SAFETY: the call faults, and the handler does not return.
    unsafe {
        #[cfg(target_arch = "arm")]
        core::arch::asm!("blx {}", in(reg) 0, out("lr") _);
        #[cfg(target_arch = "riscv32")]
        core::arch::asm!("jalr {}", in(reg) 0, out("ra") _);
    }
}

#[inline(never)]
fn copy_packet() {
    let mut packet = [0u8; 4];
    let source = black_box(board::UNMAPPED as *const u8);
    // SAFETY: none; this is the bug under test. The compiler cannot see it, and `memcpy` faults.
    unsafe { source.copy_to_nonoverlapping(packet.as_mut_ptr(), black_box(4)) };
    black_box(&packet);
}

#[inline(never)]
fn check_level() {
    black_box(None::<u8>).unwrap();
}

#[inline(never)]
fn use_large_buffer() {
    let mut buffer = core::mem::MaybeUninit::<[u8; 5 << 20]>::uninit();
    // SAFETY: the first byte is inside the buffer.
    unsafe {
        black_box(&mut buffer)
            .as_mut_ptr()
            .cast::<u8>()
            .write_volatile(0)
    };
}

#[cfg(any(board = "mps2-an385", board = "mps2-an386"))]
#[cortex_m_rt::exception]
unsafe fn NonMaskableInt() -> ! {
    derrno::log::log_watchdog(0);
    loop {
        cortex_m::asm::wfi();
    }
}

// QEMU emulates no watchdog on the other boards, so their timers stand in for one.
#[cfg(any(board = "microbit", board = "virt"))]
#[cfg_attr(board = "microbit", cortex_m_rt::exception)]
#[cfg_attr(
    board = "virt",
    riscv_rt::core_interrupt(riscv::interrupt::Interrupt::MachineTimer)
)]
#[allow(non_snake_case)]
fn SysTick() {
    derrno::log::log_watchdog(0);
    board::reset()
}

#[inline(never)]
fn hang() {
    #[cfg(any(board = "mps2-an385", board = "mps2-an386"))]
    board::start_watchdog();
    #[cfg(any(board = "microbit", board = "virt"))]
    board::start_timer();
    while black_box(true) {}
}

#[inline(never)]
fn level_1(failure: fn()) {
    // These words point into the code but follow no call, so they must not fill the backtrace.
    let decoys: [usize; 28] = core::array::from_fn(|i| (&raw const DECOYS).addr() + 4 + i);
    black_box(&decoys);
    black_box(black_box(1.5f32) * 3.0); // makes an FPU extend the exception frame
    failure();
    black_box(&decoys);
}

// SAFETY: the section is only read.
#[unsafe(link_section = ".text.decoys")]
static DECOYS: [u32; 8] = [0; 8];

macro_rules! callers {
    ($($caller:ident calls $callee:ident),*) => {$(
        #[inline(never)]
        fn $caller(failure: fn()) {
            $callee(failure);
            black_box(()); // prevents a tail call
        }
    )*};
}
callers!(level_2 calls level_1, level_3 calls level_2, level_4 calls level_3);
callers!(level_5 calls level_4);

#[cfg_attr(target_arch = "arm", cortex_m_rt::entry)]
#[cfg_attr(target_arch = "riscv32", riscv_rt::entry)]
fn main() -> ! {
    board::guard_stack();
    let boot = JOURNAL.boot_count();
    let reason = match boot {
        1 => ResetReason::PowerOn,
        ..=HANGING_BOOT => ResetReason::Software,
        _ => ResetReason::Watchdog,
    };
    JOURNAL.log_boot(reason, 7);
    while let Some(record) = JOURNAL.peek() {
        board::send(&record.to_frame());
        JOURNAL.confirm(&record);
    }
    derrno::log!(Status::new(Domain::ERRNO, 5)); // must survive the crash
    level_5(match boot {
        1 => call_null,
        2 => copy_packet,
        3 => check_level,
        4 => use_large_buffer,
        5 => recurse,
        HANGING_BOOT => hang,
        _ => semihosting::process::exit(0), // the power cut
    });
    semihosting::process::abort()
}
