//! Compares the C logger with the Rust logger. tests/programs/c/log_providers.c interprets the
//! input and compares the results.

#![no_main]

#[macro_use]
#[path = "../src/internal.rs"]
mod internal;
#[path = "../../../ffi/src/log.rs"]
mod rust_provider;

// Links the C code that the build script has compiled.
use derrno_fuzz as _;

unsafe extern "C" {
    fn compare_loggers(data: *const u8, size: usize);
}

// SAFETY: the function only reads `size` bytes from `data`.
libfuzzer_sys::fuzz_target!(|data: &[u8]| unsafe { compare_loggers(data.as_ptr(), data.len()) });
