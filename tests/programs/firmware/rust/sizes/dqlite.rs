//! Applies dqlite's text rules, with every system enabled.
#![no_std]
#![no_main]
use derrno::codes::dqlite;
derrno_firmware::measured!(|native| {
    let code = dqlite::from_failure(native, core::hint::black_box(b""));
    code.context_number().into()
});
