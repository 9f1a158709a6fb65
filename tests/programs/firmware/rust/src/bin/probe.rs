//! Runs the probe-rs recipe of docs/FIRMWARE.md. The program panics twice while no probe is
//! attached. It then simulates a probe that detaches, one that is unplugged, and one that copies
//! the RTT buffer to the serial port. Whatever the probe has not read is lost when a boot ends.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

use core::hint::black_box;
use core::sync::atomic::{AtomicU16, Ordering::Relaxed};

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
        // This waits until the probe has read the frame, unless it has just detached.
        defmt::flush();
        if defmt_rtt::in_blocking_mode() {
            JOURNAL.confirm(&record);
        }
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

const NON_BLOCKING: u32 = 1;
const BLOCK_IF_FULL: u32 = 2;

// The boots that have a probe.
const PROBE_DETACHES: u16 = 3;
const PROBE_IS_UNPLUGGED: u16 = 4;
const PROBE_READS: u16 = 5;

static BOOT: AtomicU16 = AtomicU16::new(0);

unsafe extern "C" {
    static mut _SEGGER_RTT: Rtt;
}

fn set_mode(mode: u32) {
    // SAFETY: defmt-rtt defines this block, whose flags are for the probe to write.
    unsafe { (&raw mut _SEGGER_RTT.flags).write_volatile(mode) };
}

// defmt evaluates this in `println!`, which is between the loop's condition and its flush.
defmt::timestamp!("{=u8}", {
    if BOOT.load(Relaxed) == PROBE_DETACHES {
        set_mode(NON_BLOCKING);
    }
    0
});

/// Polls the buffer. Only an NMI can act as the probe, because a flush disables interrupts.
#[cortex_m_rt::exception]
unsafe fn NonMaskableInt() {
    if BOOT.load(Relaxed) != PROBE_READS {
        board::reset();
    }
    // SAFETY: both cursors are within the buffer, and `read` is for the probe to write.
    unsafe {
        let mut rtt = (&raw const _SEGGER_RTT).read_volatile();
        while rtt.read != rtt.write {
            board::send(&[rtt.buffer.add(rtt.read).read_volatile()]);
            rtt.read = (rtt.read + 1) % rtt.size;
        }
        (&raw mut _SEGGER_RTT.read).write_volatile(rtt.read);
    }
    board::feed_watchdog();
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
    let boot = JOURNAL.boot_count();
    BOOT.store(boot, Relaxed);
    // No probe is attached yet, so neither the loop nor a flush may wait for this to be read.
    defmt::println!("started");
    send_to_probe();
    defmt::flush();
    read_sensor(boot);
    start_radio(boot);

    set_mode(BLOCK_IF_FULL);
    if boot != PROBE_DETACHES {
        board::start_watchdog();
    }
    send_to_probe();
    match boot {
        PROBE_DETACHES | PROBE_IS_UNPLUGGED => board::reset(),
        _ => semihosting::process::exit(0),
    }
}
