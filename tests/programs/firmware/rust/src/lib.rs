//! Board support for the test programs: console output, a serial port, a timer and a reset
//! function.

#![no_std]

pub mod board;

/// Marks the entry point of a program.
#[cfg(target_arch = "arm")]
pub use cortex_m_rt::entry;
#[cfg(target_arch = "riscv32")]
pub use riscv_rt::entry;

use semihosting::io::Write as _;

/// Prints text on the host.
pub fn print(text: &str) {
    host(text.as_bytes());
}

/// Writes bytes to the standard output of QEMU.
pub fn host(bytes: &[u8]) {
    if let Ok(mut out) = semihosting::io::stdout() {
        let _ = out.write_all(bytes);
    }
}

/// Exits QEMU with a success status.
pub fn done() -> ! {
    semihosting::process::exit(0)
}

/// Exits QEMU with a failure status.
#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    semihosting::process::abort()
}

/// Returns a code whose domain, number and context are opaque to the optimizer.
pub fn any_code(bits: i32) -> derrno::Status {
    core::hint::black_box(derrno::Status::new(derrno::Domain::new(0), bits))
}

/// Defines a program that does nothing but call `$work` in a loop, with an argument that is opaque
/// to the optimizer.
#[macro_export]
macro_rules! measured {
    ($work:expr) => {
        #[$crate::entry]
        fn main() -> ! {
            let work: fn(i32) -> u32 = $work;
            loop {
                core::hint::black_box(work(core::hint::black_box(0)));
            }
        }
    };
}

/// Returns a failure with this verdict, without linking a table.
pub const fn failure(verdict: derrno::Verdict) -> derrno::retry::Failure {
    derrno::retry::Failure::with_verdict(derrno::Status::new(derrno::Domain::NONE, 0), verdict)
}
