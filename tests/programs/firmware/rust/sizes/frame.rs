//! Encodes a record as a frame.
#![no_std]
#![no_main]
use core::hint::black_box;
use derrno::{Domain, Status, log::Record};
derrno_firmware::measured!(|native| {
    let record = black_box(Record::new(Status::new(Domain::ZOOKEEPER, native), 0, []));
    black_box(record.to_frame()).len() as u32
});
