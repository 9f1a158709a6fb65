//! The startup code alone. This is the baseline for the other sizes.
#![no_std]
#![no_main]
derrno_firmware::measured!(|native| native as u32);
