//! Sends boot noise on the serial port, followed by frames with errors from several systems and one
//! custom domain.

#![no_std]
#![no_main]

use derrno::log::{MAX_FRAME, Record};
use derrno::{Domain, Status};
use derrno_firmware::{board::send, done, entry};

const SEEN: [Record; 8] = [
    Record::new(Status::new(Domain::ZOOKEEPER, -101), 10, []),
    Record::new(Status::new(Domain::NATS, 26), 20, [3]),
    Record {
        count: 300,
        ..Record::new(
            Status::new(Domain::DQLITE, 5).with_context_number(16),
            0x1_0000,
            [],
        )
    },
    Record::new(Status::new(Domain::SQLITE, 2067), 0, []),
    Record::new(
        Status::new(Domain::JETSTREAM, 10071),
        u32::MAX,
        [1, 0, u32::MAX, 70_000],
    ),
    Record {
        count: u32::MAX,
        ..Record::new(Status::new(Domain::FLUSS, 43), 70_001, [])
    },
    Record::new(Status::new(Domain::ZOOKEEPER, -9999), 70_002, []),
    Record::new(Status::new(Domain::new(0x81), 1), 70_003, []),
];

#[entry]
fn main() -> ! {
    send(b"\r\nboot 7\xff\xfe");
    for record in &SEEN {
        send(record.encode_frame(&mut [0; MAX_FRAME]));
    }
    done()
}
