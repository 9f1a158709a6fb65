//! Runs the probe-rs recipe of docs/FIRMWARE.md. The program panics while no probe is attached. In
//! the next boot, it acts as the probe, and copies the RTT buffer to the serial port.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

use core::hint::black_box;

use derrno::log::ResetReason;

derrno::journal!(JOURNAL, slots = 16, clock = || 0);

use {defmt_rtt as _, panic_probe as _};

derrno::fault_handler!(cortex_m::peripheral::SCB::sys_reset);

// Call this regularly.
fn send_to_probe() {
    // Without a probe, defmt-rtt discards its output.
    while defmt_rtt::in_blocking_mode()
        && let Some(record) = JOURNAL.peek()
    {
        let text = &mut [0; derrno::log::MAX_TEXT];
        defmt::println!("{=str}", record.encode_text(text));
        JOURNAL.confirm(&record);
    }
}

/// RTT's control block, with one channel.
#[repr(C)]
struct Rtt {
    header: [u32; 7],
    buffer: *const u8,
    size: usize,
    write: usize,
    read: usize,
    flags: u32,
}

const BLOCK_IF_FULL: u32 = 2;

unsafe extern "C" {
    static mut _SEGGER_RTT: Rtt;
}

#[inline(never)]
fn read_sensor(boot: u16) {
    black_box((boot != 1).then_some(())).unwrap();
}

#[inline(never)]
fn start_radio(boot: u16) {
    defmt::assert!(black_box(boot != 2), "the radio is not ready");
}

#[cortex_m_rt::entry]
fn main() -> ! {
    JOURNAL.log_boot(ResetReason::PowerOn, 7);
    send_to_probe();
    read_sensor(JOURNAL.boot_count());
    start_radio(JOURNAL.boot_count());
    // SAFETY: defmt-rtt defines this block, whose flags are for the probe to write.
    unsafe { (&raw mut _SEGGER_RTT.flags).write_volatile(BLOCK_IF_FULL) };
    send_to_probe();
    // SAFETY: the output is shorter than the buffer, so it is the first `write` bytes.
    board::send(unsafe {
        let rtt = (&raw const _SEGGER_RTT).read_volatile();
        core::slice::from_raw_parts(rtt.buffer, rtt.write)
    });
    semihosting::process::exit(0)
}
