//! Runs the short Rust examples in docs/FIRMWARE.md. A test checks that each one appears here
//! unchanged.

#![no_std]
#![no_main]

#[path = "../defmt_uart.rs"]
mod defmt_uart;

use derrno::log::{MAX_FRAME, Record};
use derrno_firmware::board::send;
use derrno_firmware::{done, entry};

derrno::journal!(JOURNAL, slots = 4, clock = || 1500);

fn report(rc: i32) {
    let code = derrno::codes::errno::from_errno(rc); // this board's errno, with either sign
    defmt::warn!("read failed: {}", code); // WARN  read failed: errno:5 EIO
}

fn drain_through_defmt() {
    while let Some(record) = JOURNAL.peek() {
        defmt::println!("{}", record);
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

#[entry]
fn main() -> ! {
    report(-5);
    derrno::log!(derrno::codes::errno::from_errno(5), 1);
    drain_through_defmt();

    derrno::log!(derrno::codes::errno::from_errno(16), 2);
    drain(|_| false);
    let (record, mut buffer) = (JOURNAL.peek(), [0; 80]);
    let message =
        status_message(3, record, &mut buffer).and_then(|bytes| postcard::from_bytes(bytes));
    defmt::println!(
        "postcard round trip: {}",
        record.is_some() && message == Ok((3_u8, record))
    );
    drain(|frame| {
        send(frame);
        true
    });
    done()
}
