//! Compares the Rust retry state machine with its C port in ffi/vendor/retry.c, call by call.

#![no_main]

#[macro_use]
#[path = "../src/internal.rs"]
mod internal;

// The Rust side of tests/programs/c/retry/differential.c, and the modules that it depends on.
#[allow(dead_code, non_camel_case_types)]
#[path = "../../../ffi/src/code.rs"]
mod code;
#[allow(dead_code)]
#[path = "../../../ffi/src/pointer.rs"]
mod pointer;
#[allow(unexpected_cfgs)] // the features of the ffi crate
#[path = "../../../ffi/src/retry.rs"]
mod retry;

#[link(name = "derrno_fuzz_retry", kind = "static")]
unsafe extern "C" {
    fn derrno_retry_agrees(bytes: *const u8, length: usize, steps: u32) -> bool;
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    // SAFETY: the pointer and length describe a live slice, and only the fuzzer's one thread uses
    // the C file's statics.
    assert!(unsafe { derrno_retry_agrees(bytes.as_ptr(), bytes.len(), 1_000) });
});
