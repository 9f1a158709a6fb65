//! The fault handler for 32-bit RISC-V in machine mode.

use core::sync::atomic::{AtomicU32, Ordering::Relaxed};

use crate::Fault;

/// The bit of `mcause` that distinguishes an interrupt from an exception.
const IS_INTERRUPT: u32 = 1 << 31;

/// The bit of `mstatus` that a trap clears.
const INTERRUPTS_ENABLED: u32 = 1 << 3;

/// The registers `mepc`, `ra`, `sp` and `s0` at the last trap that went through `_start_trap`.
pub static TRAP: [AtomicU32; 4] = [const { AtomicU32::new(0) }; 4];

/// Describes the current trap.
#[inline]
#[must_use]
pub fn fault(is_stack_overflow: bool) -> Fault {
    let mut fault = Fault {
        is_stack_overflow,
        ..Fault::default()
    };
    // SAFETY: reading these registers has no side effects.
    unsafe {
        core::arch::asm!(
            "csrr {0}, mepc", "csrr {1}, mcause", "csrr {2}, mtval",
            out(reg) fault.pc, out(reg) fault.status, out(reg) fault.address,
            options(nomem, nostack),
        );
    }
    // A vectored interrupt bypasses `_start_trap`.
    let [pc, ra, sp, fp] = &TRAP;
    if pc.load(Relaxed) == fault.pc {
        fault.lr = ra.load(Relaxed);
        (fault.stack.sp, fault.stack.fp) = (sp.load(Relaxed), fp.load(Relaxed));
    }
    fault
}

/// Describes the code that the current interrupt has interrupted. Returns zeros unless the last
/// trap was an interrupt, and interrupts are still disabled.
#[inline]
#[must_use]
pub fn interrupted() -> Fault {
    let mstatus: u32;
    // SAFETY: reading this register has no side effects.
    unsafe { core::arch::asm!("csrr {}, mstatus", out(reg) mstatus, options(nomem, nostack)) };
    let trap = fault(false);
    if trap.status & IS_INTERRUPT == 0 || mstatus & INTERRUPTS_ENABLED != 0 {
        return Fault::default();
    }
    trap
}

/// Defines `ExceptionHandler`, which calls `$log` with the [`Fault`] and then `$reset`.
///
/// `riscv-rt` saves registers on the stack before it calls that handler, which would fault forever
/// after an overflow. The macro therefore also defines `_start_trap`, which handles a store access
/// fault on a stack of its own if `sp` is below the main stack. It saves the registers that a
/// backtrace starts from in [`TRAP`].
#[macro_export]
macro_rules! fault_handler {
    ($log:path, $reset:path) => {
        // SAFETY: `riscv-rt` calls this symbol with this signature for exceptions that have no
        // handler of their own.
        #[unsafe(export_name = "ExceptionHandler")]
        extern "C" fn derrno_exception(_: &::riscv_rt::TrapFrame) -> ! {
            $log(&$crate::fault(false));
            $reset()
        }

        extern "C" fn derrno_log_overflow() {
            $log(&$crate::fault(true));
        }

        // SAFETY: other traps reach `riscv-rt` with only `mscratch` changed. After an overflow,
        // interrupts stay disabled and the code whose stack is reused does not run again.
        ::core::arch::global_asm!(
            ".pushsection .bss.derrno_crash_stack, \"aw\", @nobits",
            ".balign 16",
            ".space {size}",
            "derrno_crash_stack_top:",
            ".popsection",
            ".pushsection .trap.start.derrno, \"ax\"",
            ".balign 4",
            ".global _start_trap",
            "_start_trap:",
            "csrw mscratch, t0",
            "la t0, {trap}",
            "sw ra, 4(t0)",
            "sw sp, 8(t0)",
            "sw s0, 12(t0)",
            "csrr ra, mepc",
            "sw ra, 0(t0)",
            "lw ra, 4(t0)",
            "csrr t0, mcause",
            "addi t0, t0, -7", // store access fault
            "bnez t0, 2f",
            "la t0, __estack",
            "bltu sp, t0, 3f",
            "2: csrr t0, mscratch",
            "j _default_start_trap",
            "3: la sp, derrno_crash_stack_top",
            "call {log}",
            "la sp, __sstack",
            "call {reset}",
            ".popsection",
            size = const $crate::CRASH_STACK,
            trap = sym $crate::TRAP,
            log = sym derrno_log_overflow,
            reset = sym $reset,
        );
    };
}
