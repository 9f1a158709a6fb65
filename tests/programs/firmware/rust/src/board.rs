//! Register access for each board.

/// Sends bytes over the board's serial port.
pub fn send(bytes: &[u8]) {
    uart::start();
    for byte in bytes {
        uart::put(*byte);
    }
}

/// Does nothing, because QEMU transmits each byte at once.
pub fn flush() {}

/// Waits for the next byte on the board's serial port.
pub fn receive() -> u8 {
    uart::start();
    uart::get()
}

/// The micro:bit's Nordic UART.
#[cfg(board = "microbit")]
mod uart {
    const UART: usize = 0x4000_2000;

    pub(super) fn start() {
        super::write(UART + 0x500, 4); // ENABLE
        super::write(UART, 1); // STARTRX
        super::write(UART + 0x008, 1); // STARTTX
    }

    pub(super) fn get() -> u8 {
        while super::read(UART + 0x108) == 0 {} // event RXDRDY
        super::write(UART + 0x108, 0);
        super::read(UART + 0x518) as u8 // RXD
    }

    pub(super) fn put(byte: u8) {
        super::write(UART + 0x11c, 0); // event TXDRDY
        super::write(UART + 0x51c, byte.into()); // TXD
        while super::read(UART + 0x11c) == 0 {}
    }
}

/// ARM's CMSDK UART.
#[cfg(any(board = "mps2-an385", board = "mps2-an386"))]
mod uart {
    const UART: usize = 0x4000_4000;

    pub(super) fn start() {
        super::write(UART + 0x10, 16); // BAUDDIV
        super::write(UART + 0x08, 3); // CTRL, transmitter and receiver on
    }

    pub(super) fn get() -> u8 {
        while super::read(UART + 0x04) & 2 == 0 {} // STATE, receiver full
        super::read(UART) as u8
    }

    pub(super) fn put(byte: u8) {
        while super::read(UART + 0x04) & 1 != 0 {} // STATE, transmitter full
        super::write(UART, byte.into());
    }
}

/// The RISC-V board's 16550 UART.
#[cfg(board = "virt")]
mod uart {
    const UART: *mut u8 = 0x1000_0000 as *mut u8;

    pub(super) fn start() {}

    pub(super) fn put(byte: u8) {
        // SAFETY: this is the address of the board's 16550 UART, whose registers are one byte wide.
        unsafe {
            while UART.add(5).read_volatile() & 1 << 5 == 0 {} // LSR, transmitter empty
            UART.write_volatile(byte);
        }
    }

    pub(super) fn get() -> u8 {
        // SAFETY: as in `put`.
        unsafe {
            while UART.add(5).read_volatile() & 1 == 0 {} // LSR, data ready
            UART.read_volatile()
        }
    }
}

#[cfg(target_arch = "arm")]
fn write(address: usize, value: u32) {
    // SAFETY: this is only called with addresses of the board's registers, which are 32 bits wide.
    unsafe { (address as *mut u32).write_volatile(value) }
}

#[cfg(target_arch = "arm")]
fn read(address: usize) -> u32 {
    // SAFETY: as in `write`.
    unsafe { (address as *const u32).read_volatile() }
}

/// Resets the board. The contents of RAM are preserved.
pub fn reset() -> ! {
    #[cfg(target_arch = "arm")]
    cortex_m::peripheral::SCB::sys_reset();
    #[cfg(target_arch = "riscv32")]
    loop {
        // SAFETY: this is the address of the board's test device, and 0x7777 requests a reset.
        unsafe { (0x10_0000 as *mut u32).write_volatile(0x7777) }
    }
}

/// The approximate number of instructions between timer interrupts.
const PERIOD: u32 = 3000;

/// Starts a periodic timer interrupt.
pub fn start_timer() {
    // A timer tick is much longer than QEMU's 1 ns per instruction.
    interrupt_after(PERIOD / if cfg!(target_arch = "arm") { 20 } else { 100 });
}

/// Starts the timer, whose first interrupt occurs after `ticks`.
#[cfg(target_arch = "arm")]
pub fn interrupt_after(ticks: u32) {
    // SAFETY: nothing else in these programs uses SysTick.
    let mut timer = unsafe { cortex_m::Peripherals::steal() }.SYST;
    timer.set_clock_source(cortex_m::peripheral::syst::SystClkSource::Core);
    timer.set_reload(ticks);
    timer.clear_current();
    timer.enable_interrupt();
    timer.enable_counter();
    // The counter reads 0 until its first tick, which would make the first measurement wrap.
    while cortex_m::peripheral::SYST::get_current() == 0 {}
}

/// Must be called from the timer's interrupt handler.
#[cfg(target_arch = "arm")]
pub fn timer_handled() {}

/// Starts the timer, whose first interrupt occurs after `ticks`.
#[cfg(target_arch = "riscv32")]
pub fn interrupt_after(ticks: u32) {
    schedule(ticks);
    // SAFETY: the program defines the handler, and nothing here relies on interrupts being
    // disabled.
    unsafe {
        riscv::register::mie::set_mtimer();
        riscv::interrupt::enable();
    }
}

/// Schedules the next interrupt. Must be called from the timer's interrupt handler.
#[cfg(target_arch = "riscv32")]
pub fn timer_handled() {
    schedule(PERIOD / 100);
}

#[cfg(target_arch = "riscv32")]
fn schedule(ticks: u32) {
    const MTIMECMP: *mut u32 = 0x200_4000 as *mut u32;
    const MTIME: *const u32 = 0x200_bff8 as *const u32;
    // SAFETY: these are the board's timer registers. A tick is 100 ns. No program runs long enough
    // for the low word to wrap.
    unsafe {
        MTIMECMP.write_volatile(MTIME.read_volatile().wrapping_add(ticks));
        MTIMECMP.add(1).write_volatile(0);
    }
}

/// Starts the clock that [`ticks`] reads, without interrupts.
#[cfg(target_arch = "arm")]
pub fn start_clock() {
    // SAFETY: nothing else in these programs uses SysTick.
    let mut timer = unsafe { cortex_m::Peripherals::steal() }.SYST;
    timer.set_clock_source(cortex_m::peripheral::syst::SystClkSource::Core);
    timer.set_reload(0xff_ffff);
    timer.clear_current();
    timer.enable_counter();
    // The counter reads 0 until its first tick, which would make the first measurement wrap.
    while cortex_m::peripheral::SYST::get_current() == 0 {}
}

/// Returns the tick count, which wraps after 2^24 ticks.
#[cfg(target_arch = "arm")]
pub fn ticks() -> u32 {
    0xff_ffff - cortex_m::peripheral::SYST::get_current()
}

/// Does nothing, because the clock that [`ticks`] reads is always running.
#[cfg(target_arch = "riscv32")]
pub fn start_clock() {}

/// Returns the tick count.
#[cfg(target_arch = "riscv32")]
pub fn ticks() -> u32 {
    // SAFETY: this is the board's timer register.
    unsafe { (0x200_bff8 as *const u32).read_volatile() }
}

/// An address at which every access faults.
pub const UNMAPPED: usize = 0x9f00_0000;

/// Makes a write below the stack fault. The micro:bit does so anyway, but the MPS2 boards ignore
/// such a write, and the RISC-V board has more RAM there.
pub fn guard_stack() {
    #[cfg(any(board = "mps2-an385", board = "mps2-an386"))]
    {
        write(0xe000_ed9c, 0x1000_0010); // MPU_RBAR: region 0 starts at 0x1000_0000
        write(0xe000_eda0, 0x1000_0037); // MPU_RASR: 256 MiB without access
        write(0xe000_ed94, 0b101); // MPU_CTRL: enable, with the default map elsewhere
    }
    #[cfg(board = "virt")]
    // SAFETY: the locked PMP region only makes the 16 MiB of "flash" read-only.
    unsafe {
        core::arch::asm!(
            "csrw pmpaddr0, {}", "csrw pmpcfg0, {}", "sfence.vma",
            in(reg) 0x201f_ffff, in(reg) 0x9d,
        );
    }
}

/// Starts the watchdog, which raises an NMI and later resets the board.
#[cfg(any(board = "mps2-an385", board = "mps2-an386"))]
pub fn start_watchdog() {
    watchdog_after(25_000); // 1 ms
}

/// Starts the watchdog, which raises an NMI after `ticks`, and resets the board after as many more.
#[cfg(any(board = "mps2-an385", board = "mps2-an386"))]
pub fn watchdog_after(ticks: u32) {
    write(0x4000_8000, ticks); // LOAD
    write(0x4000_8008, 0b11); // CONTROL: enable the interrupt and the reset
}

/// Clears the watchdog's NMI and restarts its count.
#[cfg(any(board = "mps2-an385", board = "mps2-an386"))]
pub fn feed_watchdog() {
    write(0x4000_800c, 1); // INTCLR
}
