//! The baseline with defmt-persist, and a panic handler that logs the message.
#![no_std]
#![no_main]
use core::hint::black_box;

#[panic_handler]
fn panic(info: &core::panic::PanicInfo) -> ! {
    defmt::error!("{}", defmt::Display2Format(info));
    cortex_m::peripheral::SCB::sys_reset()
}

#[cortex_m_rt::entry]
fn main() -> ! {
    let Ok(mut log) = defmt_persist::init(defmt_persist::Identifier([1; 16])) else {
        cortex_m::peripheral::SCB::sys_reset()
    };
    loop {
        if black_box(false) {
            defmt::error!("too cold: {=u32}", black_box(0));
        }
        black_box([1, 2, 3][black_box(0)]);
        while !log.is_empty() {
            let grant = log.read();
            let length = black_box(grant.bufs().0).len();
            grant.release(length);
        }
    }
}
