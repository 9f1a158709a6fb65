//! Runs the example of a program with several modules in docs/FIRMWARE.md.

#![no_std]
#![no_main]

use derrno::Status;
use derrno::codes::errno;
use derrno::log::ResetReason;
use derrno_firmware::{board, done, entry};

derrno::journal!(JOURNAL, slots = 16, clock = || 0);

mod valve {
    #[derive(derrno::ToStatus)]
    #[derrno(domain = 0x81, name = "valve")]
    #[repr(u8)]
    pub enum Error {
        #[derrno(kind = IO)]
        Stuck { position: u8 } = 1,
        #[derrno(kind = IO, severity = FATAL)]
        Leak { liters: u32 } = 2,
    }
}

mod watering {
    #[derive(derrno::ToStatus)]
    #[derrno(domain = 0x82, name = "watering")]
    #[repr(u8)]
    pub enum Error {
        #[derrno(kind = FAILED_PRECONDITION)]
        TooCold { celsius: i8 } = 1,
        #[derrno(transparent)]
        Valve(crate::valve::Error),
    }
}

mod cloud {
    #[derive(derrno::ToStatus)]
    #[derrno(domain = 0x83, name = "cloud")]
    #[repr(u8)]
    pub enum Error {
        #[derrno(kind = UNAVAILABLE, effect = NOT_APPLIED)] // nothing was sent
        Connect(derrno::Status) = 1,
        #[derrno(kind = CONNECTION_LOST)]
        Publish(derrno::Status) = 2,
    }
}

#[derive(derrno::ToStatus)]
enum AppError {
    #[derrno(transparent)]
    Watering(watering::Error),
    #[derrno(transparent)]
    Cloud(cloud::Error),
}

fn serve(zone: u8) -> Result<(), AppError> {
    water(zone).map_err(AppError::Watering)?;
    upload(zone).map_err(AppError::Cloud)
}

fn serve_all_zones() {
    for zone in 1..=6 {
        if let Err(error) = serve(zone) {
            derrno::log!(error, zone);
        }
    }
}

fn water(zone: u8) -> Result<(), watering::Error> {
    match zone {
        1 => Err(watering::Error::TooCold { celsius: -4 }),
        2 => Err(watering::Error::Valve(valve::Error::Stuck { position: 40 })),
        3 => Err(watering::Error::Valve(valve::Error::Leak { liters: 900 })),
        _ => Ok(()),
    }
}

fn upload(zone: u8) -> Result<(), cloud::Error> {
    match zone {
        4 => Err(cloud::Error::Connect(Status::from_code(errno::ENETDOWN))),
        5 => Err(cloud::Error::Publish(Status::from_code(errno::ETIMEDOUT))),
        _ => Ok(()),
    }
}

#[entry]
fn main() -> ! {
    JOURNAL.log_boot(ResetReason::PowerOn, 7);
    serve_all_zones();
    while let Some(record) = JOURNAL.peek() {
        board::send(&record.to_frame());
        JOURNAL.confirm(&record);
    }
    done()
}
