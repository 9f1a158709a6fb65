//! Makes arbitrary calls to the retry engine and checks its invariants after each call.

#![no_main]

#[path = "../src/retry.rs"]
mod walk;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| walk::walk(bytes, 1_000));
