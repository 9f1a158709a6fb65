//! Logs crashes with their backtraces.
//!
//! Every function is inline or generic, so the journal's symbol is referenced only by programs that
//! call one. Otherwise a library that merely enables the `logger` feature would fail to link.

use core::panic::PanicInfo;
use core::sync::atomic::AtomicBool;
use core::sync::atomic::Ordering::Relaxed;

use derrno_rt::{Fault, stack_pointer};

use super::args::{Args, PackedArgs};
use super::backtrace::MAX_BACKTRACE;
use super::boot;

/// Set while a crash is being logged.
static CRASHING: AtomicBool = AtomicBool::new(false);

/// Set by a crash that occurs while another is being logged, which the clock may have caused.
pub(super) static SKIP_CLOCK: AtomicBool = AtomicBool::new(false);

/// Tells the host whether the status of a fault is CFSR, `mcause` or neither.
const ARCHITECTURE: u32 = if cfg!(target_arch = "arm") {
    1
} else if cfg!(target_arch = "riscv32") {
    2
} else {
    0
};

/// Logs a panic with its location and a backtrace. The message is not logged.
/// [`crash_handlers!`](crate::crash_handlers) calls this for you.
#[inline(always)] // saves a place in the backtrace
pub fn log_panic(info: &PanicInfo<'_>) {
    let args = info.location().map_or([0; 4], |location| {
        let file = location.file();
        [
            location.line(),
            location.column(),
            file.as_ptr().addr() as u32,
            file.len() as u32,
        ]
    });
    log::<MAX_BACKTRACE>(
        boot::PANIC.native(),
        0,
        &mut Args::new(args).pack(),
        stack_pointer(),
    );
}

/// Logs a processor fault from your own fault handler, with a backtrace of the current stack.
///
/// `pc` is the address of the faulting instruction, `lr` the return address, `status` the CFSR on
/// Cortex-M or `mcause` on RISC-V, and `address` the address that was accessed. Pass 0 for any
/// value that is not known.
#[inline]
pub fn log_fault(pc: u32, lr: u32, status: u32, address: u32) {
    fault(&Fault {
        is_stack_overflow: false,
        pc,
        lr,
        sp: stack_pointer(),
        status,
        address,
    });
}

/// Logs that the watchdog is about to reset the device. Call it from a supervisor task, or from the
/// watchdog's early-warning interrupt, where the backtrace shows the callers of the interrupted
/// function. `task` is any number that identifies the stalled task.
#[inline(always)]
pub fn log_watchdog(task: u32) {
    log::<MAX_BACKTRACE>(
        boot::WATCHDOG.native(),
        derrno_rt::site::<0>(),
        &mut Args::new([task, 0]).pack(),
        stack_pointer(),
    );
}

/// The body of the fault handler.
#[inline]
pub fn fault(fault: &Fault) {
    let code = if fault.is_stack_overflow {
        boot::STACK_OVERFLOW
    } else {
        boot::FAULT
    };
    let args = Args::new([fault.lr, fault.status, fault.address, ARCHITECTURE]);
    log::<MAX_BACKTRACE>(code.native(), fault.pc, &mut args.pack(), fault.sp);
}

// This function is never inlined, so that its buffer is below `sp` and is not scanned.
#[inline(never)]
fn log<const DEPTH: usize>(native: i32, site: u32, args: &mut PackedArgs, sp: u32) {
    SKIP_CLOCK.store(CRASHING.load(Relaxed), Relaxed);
    CRASHING.store(true, Relaxed);
    let mut found = [0; DEPTH];
    let length = derrno_rt::scan(sp, &mut found);
    // If the registers were lost, only this argument keeps different overflows from being merged.
    let [_, lr, callers, ..] = args;
    if native == boot::STACK_OVERFLOW.native() && *lr == 0 {
        *lr = found[0];
    }
    // Every hang is logged from the same handler, so only the callers distinguish them.
    if native == boot::WATCHDOG.native() {
        *callers = found
            .iter()
            .fold(0, |hash, word| hash.rotate_left(1) ^ word);
    }
    derrno_rt::log_crash(native, site, args, found.get(..length).unwrap_or(&[]));
    CRASHING.store(false, Relaxed);
}
