//! Logs and classifies errors in several places, with every system enabled. The compiler inlines a
//! function with only one caller anyway, so the other programs cannot show what that depends on.
#![no_std]
#![no_main]
use core::hint::black_box as opaque;
use derrno::codes::{errno, zookeeper};
use derrno::{Domain, Status};

derrno::journal!(JOURNAL, slots = 16, clock = || opaque(0));

fn task<const ID: u32>(number: i32) -> u32 {
    derrno::log!(Status::new(Domain::LWIP, opaque(number)), ID);
    derrno::log!(errno::from_errno(opaque(number)));
    let status = zookeeper::from_client(opaque(number), opaque(0));
    let reply = Status::new(Domain::REDIS, 0).with_text(opaque(b"".as_slice()));
    let named = Domain::LWIP.by_code_name(opaque(""));
    status.verdict().bits() ^ reply.verdict().bits() ^ u32::from(named.is_some())
}

derrno_firmware::measured!(|number| {
    let tasks: [fn(i32) -> u32; 3] = opaque([task::<1>, task::<2>, task::<3>]);
    tasks.iter().map(|task| task(number)).sum()
});
