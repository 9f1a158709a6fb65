//! The baseline of the comparison: a program that reports an error, and may panic.
#![no_std]
#![no_main]
use core::hint::black_box;

#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    cortex_m::peripheral::SCB::sys_reset()
}

#[cortex_m_rt::entry]
fn main() -> ! {
    loop {
        if black_box(false) {
            black_box(black_box(0));
        }
        black_box([1, 2, 3][black_box(0)]);
    }
}
