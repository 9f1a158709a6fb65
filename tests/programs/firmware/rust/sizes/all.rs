//! Classifies a code from any domain, which causes every table to be linked.
#![no_std]
#![no_main]
derrno_firmware::measured!(|native| {
    derrno::internal::classify(derrno::Domain::new((native >> 16) as u8), native).bits()
});
