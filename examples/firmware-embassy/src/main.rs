//! A pump controller that logs its errors, stores them in flash, and uploads them when possible.

#![no_std]
#![no_main]
#![forbid(unsafe_code)]

mod board; // a NUCLEO-F401RE, with embassy-stm32
mod plant; // a simulated pump

use defmt_rtt as _;
use derrno::Operation;
use derrno::log::{LogErr, ResetReason, Store};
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
    let milliamps = plant::motor_milliamps();
    if milliamps > 2000 {
        derrno::log!(PumpError::Overcurrent { milliamps });
    }
    if board::watchdog_is_overdue() {
        derrno::log::log_watchdog(0); // records where the program hangs
        board::wait_for_watchdog();
    }
}

#[embassy_executor::task]
async fn control(mut i2c: plant::I2c) {
    let retry = Retry::new(Duration::from_secs(2).into(), Operation::READ);
    loop {
        Timer::after_millis(200).await;
        let mut level = [0];
        let read = async |_| i2c.read(0x48, &mut level).await.log_err();
        let clock = DelayClock::new(Delay, || Instant::now().as_millis(), board::chip_id());
        match retry.run_async_mut(clock, read).await {
            Ok(()) if level == [0] => {
                derrno::log!(PumpError::DryRun);
                plant::wait_for_inlet(); // a bug: this blocks every task
            }
            // Another bug: there is no range check.
            Ok(()) => defmt::info!("speed {}%", SPEED_BY_LEVEL[usize::from(level[0])]),
            Err(error) => defmt::warn!("the sensor failed: {}", error.status),
        }
    }
}

#[embassy_executor::main]
async fn main(spawner: embassy_executor::Spawner) {
    let mut board = board::init();
    let reason = match board.reset {
        board::Reset::PowerOn => ResetReason::PowerOn,
        board::Reset::Pin => ResetReason::Pin,
        board::Reset::Software => ResetReason::Software,
        board::Reset::Watchdog => ResetReason::Watchdog,
    };
    JOURNAL.log_boot(reason, VERSION);
    let mut store = Store::open(board.flash, board::LOG_RANGE, &JOURNAL).unwrap();
    spawner.spawn(control(plant::start(board.reset)).unwrap());
    loop {
        board.watchdog.feed();
        store.save().ok(); // if this fails, the records are sent from RAM
        while let Some(record) = store.peek() {
            // Without the flush, a reset would lose the bytes that are still in the UART.
            if board.modem.write_all(&record.to_frame()).is_err() || board.modem.flush().is_err() {
                break;
            }
            store.confirm(&record);
            board.watchdog.feed();
        }
        Timer::after_secs(1).await;
    }
}
