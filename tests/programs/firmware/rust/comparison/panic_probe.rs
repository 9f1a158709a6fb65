//! The baseline with defmt-rtt and panic-probe.
#![no_std]
#![no_main]
use core::hint::black_box;
use {defmt_rtt as _, panic_probe as _};

#[cortex_m_rt::entry]
fn main() -> ! {
    loop {
        if black_box(false) {
            defmt::error!("too cold: {=u32}", black_box(0));
        }
        black_box([1, 2, 3][black_box(0)]);
    }
}
