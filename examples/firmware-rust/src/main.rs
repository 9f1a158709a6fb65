//! Firmware that logs errors in a few bytes each, over the serial port of a Cortex-M3 in QEMU.
//! README.md says how to build it.

#![no_std]
#![no_main]

use cortex_m_rt::entry;
use derrno::log::{MAX_FRAME, Record};
use derrno::{Advice, Code, Domain, Situation, nats, zookeeper};

/// The device's own codes. Their names stay in the ELF file and take no flash.
#[derive(derrno::ToCode)]
#[derrno(domain = 0x8001, name = "pump", origin = SERVER)]
#[allow(non_camel_case_types)]
enum PumpError {
    /// the controller did not answer; read the valve before repeating
    #[derrno(kind = TIMEOUT)]
    NO_ANSWER = 2,
}

#[entry]
fn main() -> ! {
    // What the clients of a gateway would return.
    for (time, rc) in (100..).zip([-101, -4, -4711]) {
        let mut record = Record::new(Code::new(Domain::ZOOKEEPER, rc), time, []);
        if zookeeper::classify(rc).advice() == Advice::RECONNECT {
            record = Record::new(record.code, time, [3]); // the node it was connected to
        }
        log(&record);
    }
    if nats::classify(26).may_retry(Situation::IDEMPOTENT) {
        log(&Record { count: 5, ..Record::new(Code::new(Domain::NATS, 26), 110, []) }); // repeated five times
    }
    log(&Record::new(PumpError::NO_ANSWER.into(), 120, []));
    semihosting::process::exit(0)
}

/// Sends a record as a frame.
fn log(record: &Record) {
    send(record.encode_frame(&mut [0; MAX_FRAME]));
}

/// Sends bytes over the board's serial port, a PL011.
fn send(bytes: &[u8]) {
    const UART: *mut u32 = 0x4000_c000 as *mut u32;
    for byte in bytes {
        // SAFETY: the board has its PL011 here: 0x00 takes a byte, bit 5 of 0x18 says "full".
        unsafe {
            while UART.add(6).read_volatile() & 1 << 5 != 0 {}
            UART.write_volatile((*byte).into());
        }
    }
}

#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    semihosting::process::exit(1)
}
