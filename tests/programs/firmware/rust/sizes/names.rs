//! Looks up the verdict and name of any code.
#![no_std]
#![no_main]
derrno_firmware::measured!(|native| {
    let code = derrno::Status::new(derrno::Domain::new((native >> 16) as u8), native);
    code.verdict().bits() ^ code.name().map_or(0, |name| name.as_ptr() as u32)
});
