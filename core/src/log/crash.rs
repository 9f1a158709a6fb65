//! Logs crashes with their backtraces.
//!
//! Every function is inline or generic, so the journal's symbol is referenced only by programs that
//! call one. Otherwise a library that merely enables the `logger` feature would fail to link.

use core::fmt::{self, Write};
use core::panic::PanicInfo;
use core::sync::atomic::AtomicBool;
use core::sync::atomic::Ordering::Relaxed;

use derrno_rt::{BACKTRACE_WORDS, Fault, Stack};

use super::args::{Args, PackedArgs};
use super::boot;
use super::journal::Event;
use super::logger::{Journal, SKIP_CLOCK};
use crate::vocabulary::Severity;

/// Set while a crash is being logged.
static CRASHING: AtomicBool = AtomicBool::new(false);

/// Tells the host whether the status of a fault is CFSR, `mcause` or neither.
const ARCHITECTURE: u32 = if cfg!(target_arch = "arm") {
    1
} else if cfg!(target_arch = "riscv32") {
    2
} else {
    0
};

// The first argument of every crash is its identity. WIRE.md specifies it.
const LACKS_SYMBOLS: u32 = 1;
const ARCHITECTURE_SHIFT: u32 = 1;
const HASH_MASK: u32 = !0xf;
const HASH_MULTIPLIER: u32 = 0x9e37_79b1;

/// Logs a panic with its location and a backtrace, but not its message. Call it from your own panic
/// handler; [`crash_handlers!`](crate::crash_handlers) defines one that does.
#[inline(always)] // saves a place in the backtrace
pub fn log_panic(info: &PanicInfo<'_>) {
    panic(info);
}

/// Logs a panic like [`log_panic`], and keeps up to `N` bytes of its message, or 880 if that is
/// less. The message ends at its first NUL.
///
/// This needs `N` bytes of stack, and links `core`'s formatting code. Every 16 bytes of the message
/// take one slot of the journal. A message that panics while it is being formatted is left out, and
/// so is that of the second panic.
#[inline(always)]
pub fn log_panic_with_message<const N: usize>(info: &PanicInfo<'_>) {
    static FORMATTING: AtomicBool = AtomicBool::new(false);
    // The crash is logged first, because formatting runs the application's code.
    let crash = panic(info);
    if N != 0 && !FORMATTING.load(Relaxed) {
        FORMATTING.store(true, Relaxed);
        log_message::<N>(crash, info);
        FORMATTING.store(false, Relaxed);
    }
}

#[inline(never)] // keeps the buffer off the stack until the crash is logged
fn log_message<const N: usize>(crash: u32, info: &PanicInfo<'_>) {
    /// The unused part of a buffer.
    struct Rest<'a>(core::slice::IterMut<'a, u8>);

    impl Write for Rest<'_> {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            text.bytes().try_for_each(|byte| {
                *self.0.next().ok_or(fmt::Error)? = byte;
                Ok(())
            })
        }
    }

    // A full buffer has no NUL, which marks the message as cut off.
    let mut text = [0; N];
    let _ = write!(Rest(text.iter_mut()), "{}", info.message());
    derrno_rt::log_message(crash, &text);
}

/// Logs a panic, and returns the handle for its message.
#[inline(always)]
fn panic(info: &PanicInfo<'_>) -> u32 {
    let args = info.location().map_or([0; 4], |location| {
        let file = location.file();
        [
            location.column(),
            location.line(),
            file.as_ptr().addr() as u32,
            file.len() as u32,
        ]
    });
    let ((site, stack), mut args) = (derrno_rt::here(), Args::new(args).pack());
    log::<BACKTRACE_WORDS>(boot::PANIC.native(), site, &mut args, &stack)
}

/// Logs a processor fault from your own fault handler, without a backtrace.
/// [`fault_handler!`](crate::fault_handler) defines a handler that also logs a backtrace.
///
/// `pc` is the address of the faulting instruction, `lr` the return address, `status` the CFSR on
/// Cortex-M or `mcause` on RISC-V, and `address` the address that was accessed. Pass 0 for any
/// value that is not known.
#[inline]
pub fn log_fault(pc: u32, lr: u32, status: u32, address: u32) {
    fault(&Fault {
        pc,
        lr,
        status,
        address,
        ..Fault::default()
    });
}

/// Logs that the watchdog is about to reset the device. `task` is any number that identifies the
/// stalled task.
///
/// In an interrupt handler, such as the watchdog's early warning, this logs the interrupted
/// instruction and its callers. It writes the record before it reads the stack, so an early reset
/// loses only callers. In a supervisor task, it logs only `task`.
///
/// On RISC-V, the callers are kept only with [`fault_handler!`](crate::fault_handler) and without
/// vectored interrupts. A task must not call this function in a critical section there, which would
/// be mistaken for the handler of the last interrupt.
#[inline]
pub fn log_watchdog(task: u32) {
    derrno_rt::log_hang(task, &derrno_rt::interrupted());
}

/// The body of the function that `journal!` exports for hangs.
#[inline]
pub fn hang(journal: &Journal<'_>, task: u32, hang: &Fault) {
    crashing(|| {
        let args = Args::new([identity(0, hang.lr, 0, &[]), task, hang.lr]);
        let mut event = Event::new(
            boot::WATCHDOG,
            Severity::FATAL,
            hang.pc,
            journal.now(),
            args,
        );
        let draft = journal.lock(|raw| {
            event.firmware = journal.firmware();
            raw.log_draft(&event)
        });
        let mut entries = [0; BACKTRACE_WORDS];
        let length = derrno_rt::capture(&hang.stack, &mut entries);
        let entries = entries.get(..length).unwrap_or(&[]);
        event.args[1] = identity(0, hang.lr, hang.stack.sp, entries);
        journal.lock(|raw| raw.complete(&event, entries, draft));
    });
}

/// The body of the fault handler.
#[inline]
pub fn fault(fault: &Fault) {
    let code = if fault.is_stack_overflow {
        boot::STACK_OVERFLOW
    } else {
        boot::FAULT
    };
    let args = Args::new([0, fault.status, fault.lr, fault.address]);
    log::<BACKTRACE_WORDS>(code.native(), fault.pc, &mut args.pack(), &fault.stack);
}

/// Replaces the first argument with the identity of the crash, and logs it.
#[inline(never)] // its buffer must be below `stack`, so that it is not recorded
fn log<const WORDS: usize>(native: i32, site: u32, args: &mut PackedArgs, stack: &Stack) -> u32 {
    crashing(|| {
        let mut entries = [0; WORDS];
        let length = derrno_rt::capture(stack, &mut entries);
        let entries = entries.get(..length).unwrap_or(&[]);
        let [_, first, _, origin, _] = args;
        *first = identity(*first, *origin, stack.sp, entries);
        derrno_rt::log_crash(native, site, args, entries)
    })
}

/// Runs `log` with [`CRASHING`] set.
#[inline]
fn crashing<T>(log: impl FnOnce() -> T) -> T {
    SKIP_CLOCK.store(CRASHING.load(Relaxed), Relaxed);
    CRASHING.store(true, Relaxed);
    let result = log();
    CRASHING.store(false, Relaxed);
    result
}

/// Returns the identity of a crash. `origin` is the link register or the file name.
#[inline]
fn identity(column: u32, origin: u32, sp: u32, entries: &[u32]) -> u32 {
    let mix = |hash: u32, word: &u32| (hash ^ word).wrapping_mul(HASH_MULTIPLIER);
    let callers = entries.iter().filter(|entry| derrno_rt::is_caller(**entry));
    let hash = callers.fold(mix(mix(mix(0, &column), &origin), &sp), mix);
    hash & HASH_MASK
        | ARCHITECTURE << ARCHITECTURE_SHIFT
        | if derrno_rt::lacks_symbols() {
            LACKS_SYMBOLS
        } else {
            0
        }
}
