//! Decides whether to retry after an error from the `zookeeper` adapter, with every system enabled.
#![no_std]
#![no_main]
use core::hint::black_box as opaque;
use derrno::Operation;
use derrno::codes::zookeeper;
derrno_firmware::measured!(|number| {
    let status = zookeeper::from_client(number, opaque(0));
    status.verdict().may_retry(Operation::SINGLE_WRITE).into()
});
