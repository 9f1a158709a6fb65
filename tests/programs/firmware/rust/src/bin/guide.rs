//! Runs the short Rust examples in docs/FIRMWARE.md. A test checks that each one appears here
//! unchanged. Each loop sends a crash through a transport that drops whatever was not flushed. The
//! board resets once during the loop's first flush, and once right after the loop.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;
#[path = "../defmt_uart.rs"]
mod defmt_uart;

use core::cell::RefCell;
use core::hint::black_box;
use core::sync::atomic::{AtomicBool, Ordering::Relaxed};

use critical_section::Mutex;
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
        defmt::flush(); // a reset would lose what is still in the logger's buffer
        JOURNAL.confirm(&record);
    }
}

// `publish_and_wait` must return true only after the frame has been flushed or acknowledged.
fn drain(mut publish_and_wait: impl FnMut(&[u8]) -> bool) {
    while let Some(record) = JOURNAL.peek() {
        let frame: heapless::Vec<u8, MAX_FRAME> = record.to_frame();
        if !publish_and_wait(&frame) {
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

/// Runs the loop of the embassy application. The journal stands in for its store.
fn upload(modem: Modem) {
    let watchdog = Watchdog;
    let (board, store) = (Board { modem, watchdog }, &JOURNAL);
    while let Some(record) = store.peek() {
        // Without the flush, a reset would lose the bytes that are still in the UART.
        if board.modem.write_all(&record.to_frame()).is_err() || board.modem.flush().is_err() {
            break;
        }
        store.confirm(&record);
        board.watchdog.feed();
    }
}

struct Board {
    modem: Modem,
    watchdog: Watchdog,
}

struct Watchdog;

impl Watchdog {
    fn feed(&self) {}
}

#[derive(PartialEq)]
enum Modem {
    Working,
    FailsToWrite,
    FailsToFlush,
}

impl Modem {
    fn write_all(&self, bytes: &[u8]) -> Result<(), ()> {
        (*self != Self::FailsToWrite).then(|| send(bytes)).ok_or(())
    }

    fn flush(&self) -> Result<(), ()> {
        (*self != Self::FailsToFlush).then(flush).ok_or(())
    }
}

static UNFLUSHED: Mutex<RefCell<heapless::Vec<u8, 4096>>> =
    Mutex::new(RefCell::new(heapless::Vec::new()));
static RESETS_IN_FLUSH: AtomicBool = AtomicBool::new(false);

fn send(bytes: &[u8]) {
    critical_section::with(|cs| UNFLUSHED.borrow_ref_mut(cs).extend_from_slice(bytes)).unwrap();
}

fn flush() {
    if RESETS_IN_FLUSH.load(Relaxed) {
        board::reset();
    }
    board::send(&critical_section::with(|cs| UNFLUSHED.take(cs)));
}

/// Sends a frame, and checks that its record also survives both postcard encodings.
fn publish(frame: &[u8]) -> bool {
    let (record, mut buffer) = (JOURNAL.peek(), [0; 160]);
    let message =
        status_message(3, record, &mut buffer).and_then(|bytes| postcard::from_bytes(bytes));
    let packet = record.map(|record| record.to_postcard());
    assert!(message == Ok((3_u8, record)));
    assert!(packet.and_then(|bytes| Record::from_postcard(&bytes).ok()) == record);
    send(frame);
    flush();
    true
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
    let boot = JOURNAL.boot_count();
    let reason = match boot {
        1 => ResetReason::PowerOn,
        _ => ResetReason::Software,
    };
    JOURNAL.log_boot(reason, 7);
    RESETS_IN_FLUSH.store(matches!(boot, 2 | 4 | 6), Relaxed);
    match boot {
        1 => {
            report(-5);
            defmt::flush();
        }
        2 | 3 => drain_through_defmt(),
        4 | 5 => {
            drain(|_| false);
            drain(publish);
        }
        6 => {
            upload(Modem::FailsToWrite);
            upload(Modem::FailsToFlush);
            upload(Modem::Working);
        }
        7 => upload(Modem::Working),
        _ => semihosting::process::exit(0),
    }
    poll();
    semihosting::process::abort()
}
