//! Logs nested enums in several places, with every system enabled.
#![no_std]
#![no_main]
use core::hint::black_box as opaque;
use derrno::{Domain, Status, ToStatus};

derrno::journal!(JOURNAL, slots = 16, clock = || opaque(0));

#[derive(ToStatus)]
#[derrno(domain = 0x81, name = "pump")]
#[repr(u8)]
enum PumpError {
    #[derrno(kind = TIMEOUT)]
    NoResponse = 1,
    #[derrno(kind = IO)]
    Bus(Status) = 2,
}

#[derive(ToStatus)]
enum Either<A, B> {
    #[derrno(transparent)]
    Left(A),
    #[derrno(transparent)]
    Right(B),
}

fn task<const ID: u32>(number: i32) -> u32 {
    let status = Status::new(Domain::LWIP, opaque(number));
    // The enums need no table, even if the optimizer knows nothing about the value.
    let error = opaque(match number {
        0 => Either::Left(PumpError::NoResponse),
        _ => Either::Right(PumpError::Bus(status)),
    });
    derrno::log!(error, ID);
    // A status with a constant domain needs only that table, as it does without a wrapper.
    derrno::log!(Either::<PumpError, _>::Right(status));
    ID
}

derrno_firmware::measured!(|number| {
    let tasks: [fn(i32) -> u32; 3] = opaque([task::<1>, task::<2>, task::<3>]);
    tasks.iter().map(|task| task(number)).sum()
});
