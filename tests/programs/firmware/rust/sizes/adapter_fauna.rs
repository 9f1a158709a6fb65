//! Decides whether to retry after an error from the `fauna` adapter, with every system enabled.
#![no_std]
#![no_main]
use core::hint::black_box as opaque;
use derrno::Operation;
use derrno::codes::fauna;
derrno_firmware::measured!(|number| {
    let text: &[u8] = opaque(b"");
    let status = fauna::from_error(text, number as u16);
    status.verdict().may_retry(Operation::SINGLE_WRITE).into()
});
