//! Classifies the codes of a custom enum.
#![no_std]
#![no_main]
use derrno::ToStatus;

#[derive(ToStatus)]
#[derrno(domain = 0x81, name = "pump")]
enum PumpError {
    /// The pump is running dry; open the inlet.
    #[derrno(kind = FAILED_PRECONDITION)]
    DryRun = 1,
    #[derrno(kind = TIMEOUT)]
    NoResponse = 7,
}

derrno_firmware::measured!(|bits| {
    let error = if bits == 0 {
        PumpError::DryRun
    } else {
        PumpError::NoResponse
    };
    error.verdict().bits() ^ error.code().native() as u32
});
