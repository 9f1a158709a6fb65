//! The fault handler for 32-bit RISC-V in machine mode.

use crate::stack::LAYOUT;
use crate::{Fault, Stack};

/// The bit of `mcause` that distinguishes an interrupt from an exception.
const IS_INTERRUPT: u32 = 1 << 31;

/// The bit of `mstatus` that a trap clears.
const INTERRUPTS_ENABLED: u32 = 1 << 3;

/// The size of the registers that `riscv-rt` saves on a trap, which include `ra`.
const TRAP_FRAME_SIZE: u32 = 64;

/// Describes the current trap, given the interrupted code's `sp` and `ra`.
#[inline]
#[must_use]
pub fn fault(sp: u32, lr: u32, is_stack_overflow: bool) -> Fault {
    let (pc, status, address, fp);
    // SAFETY: reading these registers has no side effects.
    unsafe {
        core::arch::asm!(
            "csrr {0}, mepc", "csrr {1}, mcause", "csrr {2}, mtval", "csrr {3}, mscratch",
            out(reg) pc, out(reg) status, out(reg) address, out(reg) fp, options(nomem, nostack),
        );
    }
    let sp = if is_stack_overflow {
        LAYOUT.stack_bottom
    } else {
        sp
    };
    Fault {
        is_stack_overflow,
        pc,
        lr,
        stack: Stack { sp, fp },
        status,
        address,
    }
}

/// Describes the code that the current interrupt has interrupted. Returns zeros unless the last
/// trap was an interrupt, and interrupts are still disabled.
#[inline]
#[must_use]
pub fn interrupted() -> Fault {
    let mstatus: u32;
    // SAFETY: reading this register has no side effects.
    unsafe { core::arch::asm!("csrr {}, mstatus", out(reg) mstatus, options(nomem, nostack)) };
    let mut trap = fault(0, 0, false);
    if trap.status & IS_INTERRUPT == 0 || mstatus & INTERRUPTS_ENABLED != 0 {
        return Fault::default();
    }
    // Without frame pointers, `_start_trap` saves the stack pointer in place of one.
    trap.stack.sp = trap.stack.fp.saturating_sub(TRAP_FRAME_SIZE);
    trap
}

/// Defines `ExceptionHandler`, which calls `$log` with the [`Fault`] and then `$reset`.
///
/// `riscv-rt` saves registers on the stack before it calls that handler, which would fault forever
/// after an overflow. The macro therefore also defines `_start_trap`, which handles a store access
/// fault on a stack of its own if `sp` is below the main stack. For a backtrace, it leaves the
/// interrupted code's frame pointer in `mscratch`, or its stack pointer if it has none.
#[macro_export]
macro_rules! fault_handler {
    ($log:path, $reset:path) => {
        // SAFETY: `riscv-rt` calls this symbol with this signature for exceptions that have no
        // handler of their own.
        #[unsafe(export_name = "ExceptionHandler")]
        extern "C" fn derrno_exception(frame: &::riscv_rt::TrapFrame) -> ! {
            let sp = ::core::ptr::from_ref(frame).wrapping_add(1).addr();
            $log(&$crate::fault(sp as u32, frame.ra as u32, false));
            $reset()
        }

        extern "C" fn derrno_log_overflow(ra: u32) {
            $log(&$crate::fault(0, ra, true));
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
            "csrr t0, mcause",
            "addi t0, t0, -7", // store access fault
            "bnez t0, 2f",
            "la t0, __estack",
            "bltu sp, t0, 3f",
            "2: csrr t0, mscratch",
            ".if {has_frame_pointers}",
            "csrw mscratch, s0",
            ".else",
            "csrw mscratch, sp",
            ".endif",
            "j _default_start_trap",
            "3: mv a0, ra",
            "csrw mscratch, s0",
            "la sp, derrno_crash_stack_top",
            "call {log}",
            "la sp, __sstack",
            "call {reset}",
            ".popsection",
            size = const $crate::CRASH_STACK,
            has_frame_pointers = const $crate::HAS_FRAME_POINTERS as u8,
            log = sym derrno_log_overflow,
            reset = sym $reset,
        );
    };
}
