//! Formats any code with `Debug`, as `unwrap` does when the panic handler prints the message.
#![no_std]
#![no_main]
use core::fmt::Write;

use derrno_firmware::any_code;

struct Sink;

impl Write for Sink {
    fn write_str(&mut self, text: &str) -> core::fmt::Result {
        core::hint::black_box(text);
        Ok(())
    }
}

derrno_firmware::measured!(|bits| write!(Sink, "{:?}", any_code(bits)).is_ok().into());
