// The common part of the programs that measure the flash store.

use core::hint::black_box;
use core::task::Poll;
use embedded_storage::nor_flash as blocking;
use embedded_storage_async::nor_flash as asynch;
#[cfg(target_arch = "arm")]
use {cortex_m as _, cortex_m_rt::entry};
#[cfg(target_arch = "riscv32")]
use {riscv as _, riscv_rt::entry};

derrno::journal!(JOURNAL, slots = 16, clock = || black_box(0));

#[panic_handler]
fn halt(_: &core::panic::PanicInfo<'_>) -> ! {
    loop {}
}

#[entry]
fn main() -> ! {
    // The store logs too, so the baseline must link the code that does.
    JOURNAL.log_boot(black_box(derrno::log::ResetReason::PowerOn), 1);
    // Every real program already links `memcpy` and `memset`.
    let (mut to, from) = black_box(([0_u32; 64], [0; 64]));
    *black_box(&mut to) = *black_box(&from);
    loop {
        drain();
    }
}

/// A driver whose operations can fail or, if they are async, wait.
pub struct Flash;

type Outcome = Result<(), blocking::NorFlashErrorKind>;

fn operate<T>(arguments: T) -> Outcome {
    black_box(arguments);
    black_box(Ok(()))
}

fn start<T>(arguments: T) -> impl Future<Output = Outcome> {
    black_box(arguments);
    core::future::poll_fn(|_| black_box(Poll::Pending))
}

impl blocking::ErrorType for Flash {
    type Error = blocking::NorFlashErrorKind;
}

macro_rules! driver {
    ($traits:ident, $Outcome:ty, $operate:ident) => {
        impl $traits::ReadNorFlash for Flash {
            const READ_SIZE: usize = 1;

            fn read(&mut self, offset: u32, bytes: &mut [u8]) -> $Outcome {
                $operate((offset, bytes))
            }

            fn capacity(&self) -> usize {
                1 << 20
            }
        }

        impl $traits::NorFlash for Flash {
            const WRITE_SIZE: usize = 8;
            const ERASE_SIZE: usize = 2048;

            fn erase(&mut self, from: u32, to: u32) -> $Outcome {
                $operate((from, to))
            }

            fn write(&mut self, offset: u32, bytes: &[u8]) -> $Outcome {
                $operate((offset, bytes))
            }
        }
    };
}

driver!(blocking, Outcome, operate);
driver!(asynch, impl Future<Output = Outcome>, start);
