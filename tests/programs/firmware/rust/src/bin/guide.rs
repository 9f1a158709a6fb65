//! Runs the short Rust examples in docs/FIRMWARE.md. A test checks that each one appears here
//! unchanged. The first two boots panic, so that each loop has a crash to send.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;
#[path = "../defmt_uart.rs"]
mod defmt_uart;

use core::hint::black_box;

use board::send;
use derrno::log::{MAX_FRAME, Record, ResetReason};

derrno::journal!(JOURNAL, slots = 16, clock = || 1500);
derrno::crash_handlers!(board::reset, message = 32);

fn report(rc: i32) {
    let code = derrno::codes::errno::from_errno(rc); // this board's errno, with either sign
    defmt::warn!("read failed: {}", code); // WARN  read failed: errno:5 EIO
}

fn drain_through_defmt() {
    while let Some(record) = JOURNAL.peek() {
        let text = &mut [0; derrno::log::MAX_TEXT];
        defmt::println!("{=str}", record.encode_text(text));
        JOURNAL.confirm(&record);
    }
}

fn drain(mut publish: impl FnMut(&[u8]) -> bool) {
    while let Some(record) = JOURNAL.peek() {
        let frame: heapless::Vec<u8, MAX_FRAME> = record.to_frame();
        if !publish(&frame) {
            return; // the next call gets the same record
        }
        JOURNAL.confirm(&record);
    }
}

fn status_message(
    level: u8,
    last_error: Option<Record>,
    buffer: &mut [u8],
) -> postcard::Result<&mut [u8]> {
    postcard::to_slice(&(level, last_error), buffer)
}

#[inline(never)]
fn read_sensor() {
    assert!(black_box(false), "the sensor is missing");
}

#[inline(never)]
fn poll() {
    read_sensor();
    black_box(()); // prevents a tail call
}

#[cortex_m_rt::entry]
fn main() -> ! {
    JOURNAL.log_boot(ResetReason::Software, 7);
    match JOURNAL.boot_count() {
        1 => report(-5),
        2 => drain_through_defmt(),
        _ => {
            drain(|_| false);
            drain(|frame| {
                let (record, mut buffer) = (JOURNAL.peek(), [0; 160]);
                let message = status_message(3, record, &mut buffer)
                    .and_then(|bytes| postcard::from_bytes(bytes));
                let packet = record.map(|record| record.to_postcard());
                assert!(message == Ok((3_u8, record)));
                assert!(packet.and_then(|bytes| Record::from_postcard(&bytes).ok()) == record);
                send(frame);
                true
            });
            semihosting::process::exit(0)
        }
    }
    poll();
    semihosting::process::abort()
}
