//! Sends defmt frames and derrno frames over one serial port. tests/suites/verify/firmware/defmt.rs
//! reads both kinds.

#![no_std]
#![no_main]

#[path = "../defmt_uart.rs"]
mod defmt_uart;

use core::hint::black_box;

use derrno::log::{MAX_FRAME, Record};
use derrno::{Domain, Status};
use derrno_firmware::board::{flush, send};
use derrno_firmware::{done, entry};

defmt::timestamp!("{=u32}", 100_000);

/// Logs a sample of each domain's listed codes, both through defmt and as derrno frames.
fn listed_codes() -> u32 {
    let mut sequence = 0;
    for domain in Domain::ALL.iter().filter(|domain| **domain != Domain::BOOT) {
        let natives = (-300..=2100)
            .chain(10_000..10_200)
            .chain(0x100_0000..0x100_0100);
        let codes = natives.map(|native| Status::new(*domain, native));
        for code in codes
            .filter(|code| !code.verdict().is_unlisted())
            .step_by(9)
        {
            defmt::error!("{} {=u32}", code, 1000);
            let record = Record {
                sequence,
                boot: 1,
                last_boot: 1,
                ..Record::new(code, sequence * 37, [])
            };
            send(record.encode_frame(&mut [0; MAX_FRAME]));
            sequence += 1;
        }
    }
    sequence
}

#[entry]
fn main() -> ! {
    let sequence = listed_codes();
    for code in [
        Status::new(Domain::ZOOKEEPER, -101),
        Status::new(Domain::ERRNO, 111)
            .with_context(derrno::codes::errno::CONNECT)
            .with_facts(derrno::Facts::NOT_SENT | derrno::Facts::SENT_ONCE),
        Status::new(Domain::ZOOKEEPER, -9999),
        Status::new(Domain::SQLSTATE, 12345),
        Status::new(Domain::new(0x81), 7).with_context_number(2),
        Status::new(Domain::new(0x7f), -1),
    ] {
        let verdict = black_box(code).verdict();
        derrno::log_by_severity!(verdict, "{}: {}", code, verdict);
    }
    let plain = Record::new(Status::new(Domain::ERRNO, 110), 1234, []);
    let full = Record::new(plain.status, 1234, [3, 4]);
    let full = Record {
        sequence,
        boot: 1,
        count: 5,
        last_time: 9000,
        last_boot: 2,
        site: 0x4321,
        ..full
    };
    defmt::info!("{}", plain);
    defmt::info!("{}", Record { dropped: 6, ..full });
    done()
}
