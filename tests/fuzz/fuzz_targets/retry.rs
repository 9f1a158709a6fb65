//! Arbitrary calls to the retry engine, with its invariants checked after each.

#![no_main]

#[path = "../src/retry.rs"]
mod walk;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| walk::walk(bytes, 1_000));
