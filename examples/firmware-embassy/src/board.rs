//! Sets up a NUCLEO-F401RE with embassy-stm32. Nothing here uses derrno.

use core::ops::Range;
use core::sync::atomic::{AtomicU32, Ordering::Relaxed};

use cortex_m::peripheral::syst::SystClkSource;
use embassy_stm32::flash::{self, Bank1Region1, Flash};
use embassy_stm32::gpio::{Input, Pull};
use embassy_stm32::usart::UartTx;
use embassy_stm32::wdg::IndependentWatchdog;
use embassy_stm32::{mode, pac, peripherals};
use embedded_io::{Error, ErrorKind};

/// Sectors 1 and 2 of the flash, which memory.x keeps free.
pub const LOG_RANGE: Range<u32> = 0x4000..0xc000;

/// The processor runs on its internal oscillator.
const CYCLES_PER_MS: u32 = 16_000;
const SYSTICK_MS: u32 = 10;

/// The watchdog's oscillator can be about 50% fast, so the warning must come well before its timeout.
const WATCHDOG_MS: u32 = 3000;
const OVERDUE_MS: u32 = 1500;

pub struct Board {
    pub reset: Reset,
    pub flash: Bank1Region1<'static, flash::Blocking>,
    pub modem: Modem,
    pub watchdog: Watchdog,
}

/// Starts the clock, the watchdog, and SysTick, which interrupts every 10 ms.
pub fn init() -> Board {
    let reset = Reset::take();
    let chip = embassy_stm32::init(Default::default());
    let mut watchdog = IndependentWatchdog::new(chip.IWDG, 1000 * WATCHDOG_MS);
    watchdog.unleash();

    let mut systick = cortex_m::Peripherals::take().unwrap().SYST;
    systick.set_clock_source(SystClkSource::Core);
    systick.set_reload(SYSTICK_MS * CYCLES_PER_MS - 1);
    systick.clear_current();
    systick.enable_interrupt();
    systick.enable_counter();

    let regions = Flash::new_blocking(chip.FLASH).into_blocking_regions();
    Board {
        reset,
        flash: regions.bank1_region1,
        modem: Modem {
            uart: UartTx::new_blocking(chip.USART2, chip.PA2, Default::default()).unwrap(),
            button: Input::new(chip.PC13, Pull::Up),
        },
        watchdog: Watchdog(watchdog),
    }
}

/// Returns a number that differs between chips.
pub fn chip_id() -> u32 {
    (0..3).fold(0, |id, word| id ^ pac::UID.uid(word).read())
}

/// The cause of the last reset.
#[derive(Clone, Copy)]
pub enum Reset {
    PowerOn,
    Pin,
    Software,
    Watchdog,
}

impl Reset {
    /// Reads the chip's flags, and clears them for the next reset.
    fn take() -> Reset {
        let flags = pac::RCC.csr().read();
        pac::RCC.csr().modify(|flags| flags.set_rmvf(true));
        // Every reset also sets the pin's flag.
        if flags.borrstf() {
            Reset::PowerOn
        } else if flags.wdgrstf() {
            Reset::Watchdog
        } else if flags.sftrstf() {
            Reset::Software
        } else {
            Reset::Pin
        }
    }
}

/// The chip's independent watchdog. It has no early-warning interrupt, so SysTick stands in for one.
pub struct Watchdog(IndependentWatchdog<'static, peripherals::IWDG>);

static MS_SINCE_FEEDING: AtomicU32 = AtomicU32::new(0);

impl Watchdog {
    pub fn feed(&mut self) {
        self.0.pet();
        MS_SINCE_FEEDING.store(0, Relaxed);
    }
}

/// Returns whether the program has stopped feeding the watchdog. Call it once for each SysTick.
pub fn watchdog_is_overdue() -> bool {
    MS_SINCE_FEEDING.fetch_add(SYSTICK_MS, Relaxed) >= OVERDUE_MS
}

pub fn wait_for_watchdog() -> ! {
    loop {
        cortex_m::asm::wfi();
    }
}

/// The board's USB serial port at 115,200 baud. It stands in for a modem, which has a signal only
/// while the blue button is pressed.
pub struct Modem {
    uart: UartTx<'static, mode::Blocking>,
    button: Input<'static>,
}

impl embedded_io::ErrorType for Modem {
    type Error = ErrorKind;
}

impl embedded_io::Write for Modem {
    fn write(&mut self, bytes: &[u8]) -> Result<usize, ErrorKind> {
        if self.button.is_high() {
            return Err(ErrorKind::NotConnected);
        }
        let written = self.uart.blocking_write(bytes);
        written.map(|()| bytes.len()).map_err(|error| error.kind())
    }

    fn flush(&mut self) -> Result<(), ErrorKind> {
        self.uart.blocking_flush().map_err(|error| error.kind())
    }
}
