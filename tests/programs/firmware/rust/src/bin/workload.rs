//! Runs `core`'s parsing, sorting and formatting, heapless and postcard until a timer interrupts
//! them, at a different instruction in each boot. ../../../unwind/with_gdb.py turns the interrupt
//! into a fault.

#![no_std]
#![no_main]

#[allow(dead_code)]
#[path = "../board.rs"]
mod board;

use core::fmt::Write;
use core::hint::black_box;

use derrno::log::ResetReason;
use heapless::{String, Vec};

derrno::journal!(JOURNAL, slots = 16, clock = || 0);
derrno::crash_handlers!(board::reset);

const MAX_TICKS: u32 = 60_000;

#[derive(Debug)]
struct Reading {
    channel: usize,
    value: f32,
    limits: (i32, i32),
}

#[inline(never)]
fn parse(request: &[u8]) -> Vec<Reading, 8> {
    let (_, body): (u32, &str) = postcard::from_bytes(request).unwrap();
    let reading = |(channel, text): (usize, &str)| Reading {
        channel,
        value: text.trim().parse().unwrap(),
        limits: (-5, 90),
    };
    body.split(',').enumerate().map(reading).collect()
}

#[inline(never)]
fn respond(readings: &mut [Reading]) -> String<256> {
    readings.sort_unstable_by(|a, b| a.value.total_cmp(&b.value));
    let mut response = String::new();
    for reading in readings.iter().take(3) {
        writeln!(response, "{reading:?}").unwrap();
        black_box((reading.channel, reading.limits));
    }
    response
}

#[inline(never)]
fn serve(n: u32) {
    let (mut body, mut buffer) = (String::<128>::new(), [0; 160]);
    write!(body, "{}.5, 17.25, -3e2, {}, 0.001", n % 97, n * 31).unwrap();
    let request = postcard::to_slice(&(n, body.as_str()), &mut buffer).unwrap();
    black_box(respond(&mut parse(black_box(request))));
}

#[cfg_attr(target_arch = "arm", cortex_m_rt::entry)]
#[cfg_attr(target_arch = "riscv32", riscv_rt::entry)]
fn main() -> ! {
    JOURNAL.log_boot(ResetReason::PowerOn, 7);
    while let Some(record) = JOURNAL.peek() {
        board::send(&record.to_frame());
        JOURNAL.confirm(&record);
    }
    serve(0);
    board::interrupt_after(500 + u32::from(JOURNAL.boot_count()) * 7919 % MAX_TICKS);
    loop {
        (1..100).for_each(serve);
    }
}
