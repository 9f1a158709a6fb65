//! A defmt logger that writes to the serial port. Programs that use it include this file by path,
//! because only those programs link defmt's sections.

use crate::{flush, send};

static mut ENCODER: defmt::Encoder = defmt::Encoder::new();

#[defmt::global_logger]
struct Logger;

// SAFETY: the program has one thread and no interrupt handler, and never nests log calls.
#[allow(static_mut_refs)]
unsafe impl defmt::Logger for Logger {
    fn acquire() {
        unsafe { ENCODER.start_frame(send) }
    }
    unsafe fn flush() {
        flush();
    }
    unsafe fn release() {
        unsafe { ENCODER.end_frame(send) }
    }
    unsafe fn write(bytes: &[u8]) {
        unsafe { ENCODER.write(bytes, send) }
    }
}
