//! Simulates the pump, so that the board needs nothing attached. How it fails depends on the last
//! reset:
//!
//! - After power-on or the reset button, the sensor stops responding while the motor stalls, and
//!   later returns an impossible value.
//! - After a software reset, the tank runs dry.
//! - After a watchdog reset, everything works.

use core::sync::atomic::{AtomicBool, Ordering::Relaxed};

use embassy_time::{Instant, Timer};
use embedded_hal_async::i2c::{self, ErrorKind, NoAcknowledgeSource, Operation};

use crate::board::Reset;

static WILL_STALL: AtomicBool = AtomicBool::new(false);

/// An I2C bus with a level sensor.
pub struct I2c(Reset);

pub fn start(reset: Reset) -> I2c {
    WILL_STALL.store(matches!(reset, Reset::PowerOn | Reset::Pin), Relaxed);
    I2c(reset)
}

pub fn motor_milliamps() -> u32 {
    match (WILL_STALL.load(Relaxed), Instant::now().as_millis()) {
        (true, 600..700) => 2400,
        _ => 800,
    }
}

/// Nobody ever opens the inlet.
#[inline(never)]
#[expect(clippy::empty_loop)]
pub fn wait_for_inlet() {
    loop {}
}

impl i2c::ErrorType for I2c {
    type Error = ErrorKind;
}

impl i2c::I2c for I2c {
    async fn transaction(
        &mut self,
        _address: u8,
        operations: &mut [Operation<'_>],
    ) -> Result<(), ErrorKind> {
        Timer::after_millis(1).await;
        let level = match (self.0, Instant::now().as_millis()) {
            (Reset::PowerOn | Reset::Pin, 650..1000) => {
                return Err(ErrorKind::NoAcknowledge(NoAcknowledgeSource::Address));
            }
            (Reset::PowerOn | Reset::Pin, 1500..) => 255,
            (Reset::Software, 300..) => 0,
            _ => 2,
        };
        for operation in operations {
            if let Operation::Read(bytes) = operation {
                bytes.fill(level);
            }
        }
        Ok(())
    }
}
