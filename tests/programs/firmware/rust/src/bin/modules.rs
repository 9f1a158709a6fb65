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
        Stuck {
            #[derrno(instance)]
            zone: u8,
            position: u8,
        } = 1,
        #[derrno(kind = IO, severity = FATAL)]
        Leak {
            #[derrno(instance)]
            zone: u8,
            liters: u32,
        } = 2,
    }
}

mod watering {
    #[derive(derrno::ToStatus)]
    #[derrno(domain = 0x82, name = "watering")]
    #[repr(u8)]
    pub enum Error {
        #[derrno(kind = FAILED_PRECONDITION)]
        TooCold {
            #[derrno(instance)]
            zone: u8,
            celsius: i8,
        } = 1,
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
    for zone in 0..6 {
        if let Err(error) = serve(zone) {
            derrno::log!(error);
        }
    }
}

fn water(zone: u8) -> Result<(), watering::Error> {
    let error = match zone {
        0 => return Err(watering::Error::TooCold { zone, celsius: -4 }),
        1 => valve::Error::Stuck { zone, position: 40 },
        2 => valve::Error::Stuck { zone, position: 75 },
        3 => valve::Error::Leak { zone, liters: 900 },
        _ => return Ok(()),
    };
    Err(watering::Error::Valve(error))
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
