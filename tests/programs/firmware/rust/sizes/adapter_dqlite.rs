//! Decides whether to retry after an error from the `dqlite` adapter, with every system enabled.
#![no_std]
#![no_main]
use core::hint::black_box as opaque;
use derrno::Operation;
use derrno::codes::dqlite;
derrno_firmware::measured!(|number| {
    let text: &[u8] = opaque(b"");
    let status = dqlite::from_client(opaque(number), opaque(0), opaque(Some(text)));
    status.verdict().may_retry(Operation::SINGLE_WRITE).into()
});
