//! The fault handler for 32-bit RISC-V in machine mode.

use crate::Fault;
use crate::stack::LAYOUT;

/// Describes the current exception, given the interrupted code's `sp` and `ra`.
#[inline]
#[must_use]
pub fn fault(sp: u32, lr: u32, is_stack_overflow: bool) -> Fault {
    let (pc, status, address);
    // SAFETY: reading these registers has no side effects.
    unsafe {
        core::arch::asm!(
            "csrr {0}, mepc", "csrr {1}, mcause", "csrr {2}, mtval",
            out(reg) pc, out(reg) status, out(reg) address, options(nomem, nostack),
        );
    }
    Fault {
        is_stack_overflow,
        pc,
        lr,
        sp: if is_stack_overflow {
            LAYOUT.stack_bottom
        } else {
            sp
        },
        status,
        address,
    }
}

/// Defines `ExceptionHandler`, which calls `$log` with the [`Fault`] and then `$reset`.
///
/// `riscv-rt` saves registers on the stack before it calls that handler, which would fault forever
/// after an overflow. The macro therefore also defines `_start_trap`, which handles a store access
/// fault on a stack of its own if `sp` is below the main stack.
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
            "j _default_start_trap",
            "3: mv a0, ra",
            "la sp, derrno_crash_stack_top",
            "call {log}",
            "la sp, __sstack",
            "call {reset}",
            ".popsection",
            size = const $crate::CRASH_STACK,
            log = sym derrno_log_overflow,
            reset = sym $reset,
        );
    };
}
