//! Logs 100,000 events from thread mode and from a timer interrupt, while draining the journal over
//! a link that stalls and fails. tests/src/logger.rs checks that every event is accounted for.

#![no_std]
#![no_main]
#![forbid(unsafe_code)]

use core::sync::atomic::{AtomicU32, Ordering::Relaxed};

use derrno::{Domain, Status};
use derrno_firmware::board::{send, start_timer, timer_handled};
use derrno_firmware::{done, entry};

derrno::journal!(JOURNAL, slots = 16, clock = || TICKS.load(Relaxed));

const FROM_THREAD: u32 = 80_000;
const FROM_INTERRUPT: u32 = 20_000;

static TICKS: AtomicU32 = AtomicU32::new(0);

/// Logs one of 16 codes of mixed severity. The arguments let the host detect a torn record.
#[inline(always)]
fn log(source: u32, n: u32) {
    let native = -100 - (n.wrapping_mul(0x9e37_79b1) >> 28).cast_signed();
    derrno::log!(
        Status::new(Domain::ZOOKEEPER, native),
        source,
        native,
        n,
        !n
    );
}

#[cfg_attr(target_arch = "arm", cortex_m_rt::exception)]
#[cfg_attr(
    target_arch = "riscv32",
    riscv_rt::core_interrupt(riscv::interrupt::Interrupt::MachineTimer)
)]
#[allow(non_snake_case)]
fn SysTick() {
    timer_handled();
    let ticks = TICKS.load(Relaxed);
    if ticks < FROM_INTERRUPT {
        log(1, ticks);
        TICKS.store(ticks + 1, Relaxed);
    }
}

/// Tries to send one record, and returns whether a record was available.
fn drain(attempt: u32) -> bool {
    let Some(record) = JOURNAL.peek() else {
        return false;
    };
    let frame = record.to_frame();
    match attempt % 8 {
        0 => send(frame.get(..5).unwrap_or_default()), // the send is cut off
        1 => send(&frame),                             // the send succeeds, but appears to fail
        _ => {
            send(&frame);
            JOURNAL.confirm(&record);
        }
    }
    true
}

#[entry]
fn main() -> ! {
    start_timer();
    let mut attempts = 0;
    for n in 0..FROM_THREAD {
        log(0, n);
        // The link is down three quarters of the time.
        if n % 256 < 64 && n % 2 == 0 {
            attempts += 1;
            drain(attempts);
        }
    }
    loop {
        let finished = TICKS.load(Relaxed) == FROM_INTERRUPT;
        attempts += 1;
        if !drain(attempts) && finished {
            done()
        }
    }
}
