//! A pump controller that logs its errors, stores them in flash, and uploads them when possible.

#![no_std]
#![no_main]
#![deny(unsafe_code)]

#[allow(unsafe_code)]
mod board; // stands in for your HAL

use derrno::Operation;
use derrno::log::{AsyncStore, LogErr, ResetReason};
use derrno::retry::{DelayClock, Retry};
use embassy_time::{Delay, Duration, Instant, Timer};
use embedded_hal_async::i2c::I2c;
use embedded_io::Write;

const VERSION: u32 = 7;
const SPEED_BY_LEVEL: [u8; 4] = [0, 40, 80, 100];

derrno::journal! { JOURNAL, slots = 16, clock = || Instant::now().as_millis() as u32 }
derrno::crash_handlers!(cortex_m::peripheral::SCB::sys_reset);

#[derive(derrno::ToStatus)]
#[derrno(domain = 0x81, name = "pump")]
#[repr(u8)]
enum PumpError {
    /// The tank is empty; open the inlet.
    #[derrno(kind = FAILED_PRECONDITION)]
    DryRun = 1,
    /// The motor draws too much current; check it for a blockage.
    #[derrno(kind = IO)]
    Overcurrent { milliamps: u32 } = 2,
}

#[cortex_m_rt::exception]
fn SysTick() {
    let milliamps = board::motor_milliamps();
    if milliamps > 2000 {
        derrno::log!(PumpError::Overcurrent { milliamps });
    }
}

#[embassy_executor::task]
async fn control(mut i2c: board::I2c) {
    let retry = Retry::new(Duration::from_secs(2).into(), Operation::READ);
    loop {
        Timer::after_millis(200).await;
        let mut level = [0];
        let read = async |_| i2c.read(0x48, &mut level).await.log_err();
        let clock = DelayClock::new(Delay, || Instant::now().as_millis(), board::SERIAL_NUMBER);
        match retry.run_async_mut(clock, read).await {
            Ok(()) if level == [0] => derrno::log!(PumpError::DryRun),
            // A bug: there is no range check.
            Ok(()) => defmt::info!("speed {}%", SPEED_BY_LEVEL[usize::from(level[0])]),
            Err(error) => defmt::warn!("the sensor failed: {}", error.status),
        }
    }
}

#[embassy_executor::main]
async fn main(spawner: embassy_executor::Spawner) {
    let board::Board {
        i2c,
        mut modem,
        flash,
        was_reset,
    } = board::init();
    let reason = match was_reset {
        true => ResetReason::Software,
        false => ResetReason::PowerOn,
    };
    JOURNAL.log_boot(reason, VERSION);
    let mut store = AsyncStore::open(flash, 0..board::Flash::SIZE, &JOURNAL)
        .await
        .unwrap();
    spawner.spawn(control(i2c).unwrap());
    loop {
        Timer::after_secs(1).await;
        store.save().await.ok(); // if this fails, the records are sent from RAM
        while let Some(record) = store.peek().await {
            if modem.write_all(&record.to_frame()).log_err().is_err() {
                break;
            }
            store.confirm(&record).await;
        }
    }
}
