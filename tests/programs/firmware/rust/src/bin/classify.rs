//! Classifies a few codes and prints the verdicts on the serial port, without using `core::fmt`.

#![no_std]
#![no_main]

use derrno::{Domain, Status};
use derrno_firmware::{board::send, done, entry};

const SEEN: [(Domain, i32, u16); 3] = [
    (Domain::ZOOKEEPER, -101, 0),
    (Domain::NATS, 1, 0),
    (Domain::ZOOKEEPER, -9999, 0),
];

#[entry]
fn main() -> ! {
    for (domain, native, context) in SEEN {
        let code = Status::new(domain, native).with_context_number(context);
        let mut text = [0; 64];
        let len = code.write(&mut text);
        send(text.get(..len).unwrap_or(&text));
        let verdict = code.verdict();
        for word in [
            verdict.kind().name(),
            verdict.advice().name(),
            verdict.effect().name(),
        ] {
            send(b" ");
            send(word.as_bytes());
        }
        send(b"\n");
    }
    done()
}
