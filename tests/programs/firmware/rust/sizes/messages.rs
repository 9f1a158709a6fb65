//! Looks up the verdict, name and message of any code.
#![no_std]
#![no_main]
derrno_firmware::measured!(|native| {
    let code = derrno::Status::new(derrno::Domain::new((native >> 16) as u8), native);
    let words = code.row().map_or(0, |row| {
        row.name().as_ptr() as u32 ^ row.message().as_ptr() as u32
    });
    code.verdict().bits() ^ words
});
