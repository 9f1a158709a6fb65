//! Board support for QEMU's mps2-an385. It replaces a HAL and `defmt-rtt`, and does not use
//! derrno.
//!
//! QEMU emulates the processor, the UART and the timers. The sensor, the motor and the modem are
//! simulated here, and fail as described by each [`Scenario`]. The flash is backed by the file
//! `flash.bin` on the host, so it persists after QEMU exits.

use core::cell::{Cell, RefCell};
use core::mem::MaybeUninit;
use core::task::Waker;

use cortex_m::peripheral::syst::SystClkSource;
use critical_section::{Mutex, RestoreState};
use embassy_time::{Instant, Timer};
use embassy_time_queue_utils::Queue;
use embedded_hal::i2c::{self, NoAcknowledgeSource, Operation};
use embedded_storage_async::nor_flash::{self, NorFlashErrorKind};
use semihosting::fs::{File, OpenOptions};
use semihosting::io::{Read, Seek, SeekFrom, Write};

const CYCLES_PER_MS: u32 = 25_000;
const UART: *mut u32 = 0x4000_4000 as *mut u32;
const TIMER: *mut u32 = 0x4000_0000 as *mut u32;
const TIMER_IRQ: usize = 8;

#[derive(Clone, Copy, PartialEq)]
enum Scenario {
    /// The flash is blank. The sensor stops responding while the motor stalls, and later returns an
    /// impossible value.
    First,
    /// The firmware has reset itself. The tank runs dry, the modem has no signal, and then the
    /// power fails.
    AfterReset,
    /// QEMU has been restarted, and everything works.
    AfterPowerCut,
}

static SCENARIO: Mutex<Cell<Scenario>> = Mutex::new(Cell::new(Scenario::First));

/// Returns the scenario and the milliseconds since boot.
fn state() -> (Scenario, u64) {
    (
        critical_section::with(|cs| SCENARIO.borrow(cs).get()),
        Instant::now().as_millis(),
    )
}

pub struct Board {
    pub i2c: I2c,
    pub modem: Modem,
    pub flash: Flash,
    /// Whether this boot follows a reset rather than a power loss.
    pub was_reset: bool,
}

pub const SERIAL_NUMBER: u32 = 4711;

/// Starts the UART, the clock, and SysTick, which interrupts every 7 ms.
pub fn init() -> Board {
    let (was_reset, (flash, is_new)) = (take_reset_flag(), Flash::open());
    let scenario = match (was_reset, is_new) {
        (true, _) => Scenario::AfterReset,
        (false, true) => Scenario::First,
        (false, false) => Scenario::AfterPowerCut,
    };
    critical_section::with(|cs| SCENARIO.borrow(cs).set(scenario));

    let mut core = cortex_m::Peripherals::take().unwrap();
    // SAFETY: these are the registers of the board's UART, timer and MPU, and nothing else uses
    // them yet.
    unsafe {
        UART.add(4).write_volatile(16); // BAUDDIV
        UART.add(2).write_volatile(1); // CTRL: transmit
        TIMER.add(2).write_volatile(CYCLES_PER_MS - 1); // RELOAD
        TIMER.write_volatile(0b1001); // CTRL: count and interrupt
        core.NVIC.iser[0].write(1 << TIMER_IRQ);
        // QEMU's board ignores accesses below RAM, so the MPU has to make a stack overflow fault.
        core.MPU.rbar.write(0x1000_0010); // region 0 starts at 0x1000_0000
        core.MPU.rasr.write(0x1000_0037); // 256 MiB without access
        core.MPU.ctrl.write(0b101); // enable, with the default map elsewhere
    }
    core.SYST.set_clock_source(SystClkSource::Core);
    core.SYST.set_reload(7 * CYCLES_PER_MS - 1);
    core.SYST.clear_current();
    core.SYST.enable_interrupt();
    core.SYST.enable_counter();
    Board {
        i2c: I2c,
        modem: Modem,
        flash,
        was_reset,
    }
}

/// Emulates a reset-cause register using a word of RAM, which is zero when QEMU starts.
fn take_reset_flag() -> bool {
    #[unsafe(link_section = ".uninit.board")]
    static mut RUNNING: MaybeUninit<u32> = MaybeUninit::uninit();
    let running = (&raw mut RUNNING).cast::<u32>();
    // SAFETY: only this function uses the word, before any interrupt is enabled, and QEMU has
    // initialized it.
    unsafe {
        let was_running = running.read_volatile() != 0;
        running.write_volatile(1);
        was_running
    }
}

pub fn motor_milliamps() -> u32 {
    if let (Scenario::First, 200..300) = state() {
        2400
    } else {
        800
    }
}

/// An I2C bus with a level sensor.
pub struct I2c;

impl i2c::ErrorType for I2c {
    type Error = i2c::ErrorKind;
}

impl embedded_hal_async::i2c::I2c for I2c {
    async fn transaction(
        &mut self,
        _address: u8,
        operations: &mut [Operation<'_>],
    ) -> Result<(), Self::Error> {
        Timer::after_millis(1).await;
        let level = match state() {
            (Scenario::First, 150..450) => {
                return Err(i2c::ErrorKind::NoAcknowledge(NoAcknowledgeSource::Address));
            }
            (Scenario::First, 800..) => 255,
            (Scenario::AfterReset, 250..650) => 0,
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

/// A link to the host. It shares the UART with defmt.
pub struct Modem;

impl embedded_io::ErrorType for Modem {
    type Error = embedded_io::ErrorKind;
}

impl embedded_io::Write for Modem {
    fn write(&mut self, bytes: &[u8]) -> Result<usize, Self::Error> {
        if state().0 != Scenario::AfterPowerCut {
            return Err(embedded_io::ErrorKind::NotConnected);
        }
        // An interrupt handler must not start a defmt frame in the middle of these bytes.
        critical_section::with(|_| transmit(bytes));
        Ok(bytes.len())
    }

    fn flush(&mut self) -> Result<(), Self::Error> {
        Ok(())
    }
}

struct Clock {
    millis: Mutex<Cell<u64>>,
    timers: Mutex<RefCell<Queue>>,
}

embassy_time_driver::time_driver_impl!(static CLOCK: Clock = Clock {
    millis: Mutex::new(Cell::new(0)),
    timers: Mutex::new(RefCell::new(Queue::new())),
});

impl embassy_time_driver::Driver for Clock {
    fn now(&self) -> u64 {
        critical_section::with(|cs| self.millis.borrow(cs).get())
    }

    fn schedule_wake(&self, at: u64, waker: &Waker) {
        critical_section::with(|cs| self.timers.borrow_ref_mut(cs).schedule_wake(at, waker));
    }
}

/// Handles the timer interrupt, which is the only peripheral interrupt enabled.
#[cortex_m_rt::exception]
unsafe fn DefaultHandler(_irq: i16) {
    // SAFETY: this is the timer's INTCLEAR register.
    unsafe { TIMER.add(3).write_volatile(1) };
    critical_section::with(|cs| {
        let millis = CLOCK.millis.borrow(cs);
        millis.set(millis.get() + 1);
        CLOCK
            .timers
            .borrow_ref_mut(cs)
            .next_expiration(millis.get());
    });
    if state().1 >= 2500 {
        semihosting::process::exit(0); // simulates a power cut: QEMU exits without warning and RAM is lost
    }
}

#[defmt::global_logger]
struct UartLogger;

static mut ENCODER: defmt::Encoder = defmt::Encoder::new();
static mut RESTORE: RestoreState = RestoreState::invalid();

defmt::timestamp!("{=u32:ms}", Instant::now().as_millis() as u32);

// SAFETY: a critical section lasts from `acquire` to `release`, so nothing else accesses the
// statics. No `Format` implementation in this program logs anything.
unsafe impl defmt::Logger for UartLogger {
    fn acquire() {
        unsafe {
            RESTORE = critical_section::acquire();
            (*(&raw mut ENCODER)).start_frame(transmit);
        }
    }

    unsafe fn write(bytes: &[u8]) {
        unsafe { (*(&raw mut ENCODER)).write(bytes, transmit) }
    }

    unsafe fn flush() {}

    unsafe fn release() {
        unsafe {
            (*(&raw mut ENCODER)).end_frame(transmit);
            critical_section::release(RESTORE);
        }
    }
}

fn transmit(bytes: &[u8]) {
    for byte in bytes {
        // SAFETY: these are the UART's STATE and DATA registers.
        unsafe {
            while UART.add(1).read_volatile() & 1 != 0 {}
            UART.write_volatile((*byte).into());
        }
    }
}

/// Two sectors of NOR flash, backed by a file.
pub struct Flash(File);

impl Flash {
    pub const SIZE: u32 = 2 * 4096;

    /// Returns the flash, and whether its file had to be created.
    fn open() -> (Flash, bool) {
        let mut options = OpenOptions::new();
        if let Ok(file) = options.read(true).write(true).open(c"flash.bin") {
            return (Flash(file), false);
        }
        let mut file = options
            .create(true)
            .truncate(true)
            .open(c"flash.bin")
            .unwrap();
        (0..Flash::SIZE / 64).for_each(|_| file.write_all(&[0xff; 64]).unwrap());
        (Flash(file), true)
    }

    fn at(&mut self, offset: u32) -> Result<&mut File, NorFlashErrorKind> {
        self.0
            .seek(SeekFrom::Start(offset.into()))
            .map_err(failed)?;
        Ok(&mut self.0)
    }
}

fn failed(_: semihosting::io::Error) -> NorFlashErrorKind {
    NorFlashErrorKind::Other
}

impl nor_flash::ErrorType for Flash {
    type Error = NorFlashErrorKind;
}

impl nor_flash::ReadNorFlash for Flash {
    const READ_SIZE: usize = 1;

    async fn read(&mut self, offset: u32, bytes: &mut [u8]) -> Result<(), Self::Error> {
        self.at(offset)?.read_exact(bytes).map_err(failed)
    }

    fn capacity(&self) -> usize {
        Flash::SIZE as usize
    }
}

impl nor_flash::NorFlash for Flash {
    const WRITE_SIZE: usize = 4;
    const ERASE_SIZE: usize = 4096;

    async fn erase(&mut self, from: u32, to: u32) -> Result<(), Self::Error> {
        let file = self.at(from)?;
        (from..to)
            .step_by(64)
            .try_for_each(|_| file.write_all(&[0xff; 64]))
            .map_err(failed)
    }

    async fn write(&mut self, offset: u32, bytes: &[u8]) -> Result<(), Self::Error> {
        self.at(offset)?.write_all(bytes).map_err(failed)
    }
}
