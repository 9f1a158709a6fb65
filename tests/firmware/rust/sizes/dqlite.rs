//! Applies dqlite's text rules, with every system enabled.
#![no_std]
#![no_main]
use derrno::dqlite;
derrno_firmware::measured!(|native| {
    let code = dqlite::failure(native, core::hint::black_box(b""), dqlite::WIRE);
    code.resolve().context().into()
});
