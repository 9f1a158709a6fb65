//! The baseline with panic-persist.
#![no_std]
#![no_main]
use core::hint::black_box;

#[cortex_m_rt::entry]
fn main() -> ! {
    black_box(panic_persist::get_panic_message_bytes());
    loop {
        if black_box(false) {
            black_box(black_box(0));
        }
        black_box([1, 2, 3][black_box(0)]);
    }
}
