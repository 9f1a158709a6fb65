//! Decides whether to retry after an error from the `nats` adapter, with every system enabled.
#![no_std]
#![no_main]
use core::hint::black_box as opaque;
use derrno::Operation;
use derrno::codes::nats;
derrno_firmware::measured!(|number| {
    let text: &[u8] = opaque(b"");
    let status = nats::from_client(number, opaque(0), text);
    status.verdict().may_retry(Operation::SINGLE_WRITE).into()
});
