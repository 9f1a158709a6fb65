//! The fault handler for Cortex-M.

use crate::Fault;
use crate::stack::{LAYOUT, here, is_exc_return, read, return_slot};

const CFSR: u32 = 0xe000_ed28;
const MMFAR: u32 = 0xe000_ed34;
const BFAR: u32 = 0xe000_ed38;
const FPCCR: *mut u32 = 0xe000_ef34 as *mut u32;

const MMARVALID: u32 = 1 << 7;
const BFARVALID: u32 = 1 << 15;
/// STKERR or MSTKERR in CFSR.
const STACKING_FAILED: u32 = 0x1010;
const STKOF: u32 = 1 << 20;
const LSPACT: u32 = 1;

// Bits of EXC_RETURN.
const USED_PROCESS_STACK: u32 = 1 << 2;
const HAS_NO_FPU_FRAME: u32 = 1 << 4;

// The frame that the processor pushes when it takes an exception, in bytes.
const LR_OFFSET: u32 = 20;
const PC_OFFSET: u32 = 24;
const XPSR_OFFSET: u32 = 28;
const FRAME_SIZE: u32 = 32;
const FPU_FRAME_SIZE: u32 = 72;

/// The bit of the stacked xPSR that is set if the processor has added a word to align the frame.
const FRAME_IS_PADDED: u32 = 1 << 9;

/// The size of `vpush {d8-d15}`.
const LARGEST_PUSH: u32 = 64;

/// Describes the current fault.
///
/// # Safety
///
/// The caller must be a Cortex-M fault handler that does not return. The arguments must be the
/// interrupted stack's pointer, the link register, r7 and, if [`HAS_STACK_LIMIT`], the limit of
/// that stack, as they were on entry.
#[inline]
#[must_use]
pub unsafe fn fault(sp: u32, exc_return: u32, r7: u32, limit: u32) -> Fault {
    let mut fault = Fault::default();
    let bottom = LAYOUT.stack_bottom.min(LAYOUT.variables);
    // A push that faults leaves the stack pointer unchanged, so the frame may still have fit.
    let mut is_full = sp < bottom + LARGEST_PUSH - FRAME_SIZE;
    // Armv6-M, which has none of these registers, is the only Cortex-M architecture without atomic
    // instructions.
    if cfg!(target_has_atomic = "32") {
        // SAFETY: reading these registers of the System Control Block has no side effects.
        unsafe {
            fault.status = read(CFSR);
            if fault.status & MMARVALID != 0 {
                fault.address = read(MMFAR);
            } else if fault.status & BFARVALID != 0 {
                fault.address = read(BFAR);
            }
        }
        // A task's stack may be in a lower bank of RAM.
        is_full &= exc_return & USED_PROCESS_STACK == 0;
    }
    if cfg!(target_abi = "eabihf") && exc_return & HAS_NO_FPU_FRAME == 0 {
        // SAFETY: this only keeps the FPU from saving its registers to a stack that may be full.
        // They are never restored.
        unsafe { FPCCR.write_volatile(FPCCR.read_volatile() & !LSPACT) };
    }
    fault.is_stack_overflow = is_full || fault.status & (STACKING_FAILED | STKOF) != 0;
    fault.stack.fp = r7;
    // If the frame does not fit above the limit, the processor sets the stack pointer to the limit.
    let is_at_limit = HAS_STACK_LIMIT && fault.status & STKOF != 0 && sp == limit;
    if is_full && sp < bottom || is_at_limit && exc_return & USED_PROCESS_STACK == 0 {
        (fault.stack.sp, fault.stack.lacks_pc) = (LAYOUT.stack_bottom, true);
    } else if fault.status & STACKING_FAILED == 0 && !is_at_limit {
        // SAFETY: the processor has just pushed the frame.
        unsafe { read_frame(&mut fault, sp, exc_return) };
    }
    fault
}

/// Takes the registers of the interrupted code from an exception frame.
///
/// # Safety
///
/// The processor must have pushed a frame at `sp`.
#[inline(always)]
unsafe fn read_frame(fault: &mut Fault, sp: u32, exc_return: u32) {
    let mut size = FRAME_SIZE;
    if cfg!(target_has_atomic = "32") && exc_return & HAS_NO_FPU_FRAME == 0 {
        size += FPU_FRAME_SIZE;
    }
    // SAFETY: the words are part of the frame.
    unsafe {
        (fault.pc, fault.lr) = (read(sp + PC_OFFSET), read(sp + LR_OFFSET));
        if read(sp + XPSR_OFFSET) & FRAME_IS_PADDED != 0 {
            size += 4;
        }
    }
    // A stack below the main one belongs to a task, and may not be followed by readable memory.
    if sp >= LAYOUT.stack_bottom {
        fault.stack.sp = sp.wrapping_add(size);
    }
}

/// Describes the code that the current interrupt has interrupted, by following the frame pointers
/// to the start of the handler. Returns zeros if the caller is not in a handler.
#[inline(never)] // so that it has a frame of its own
#[must_use]
pub fn interrupted() -> Fault {
    let mut fault = Fault::default();
    let (_, stack) = here();
    let (mut floor, mut fp) = (stack.sp, stack.fp);
    if floor < LAYOUT.stack_bottom {
        return fault; // a task with a stack of its own
    }
    while let Some(slot) = return_slot(fp, floor) {
        // SAFETY: both words are aligned, and between the stack pointer and the top of the stack.
        let link = unsafe {
            fp = read(slot - 4);
            read(slot)
        };
        floor = slot;
        if is_exc_return(link) {
            // The link register is the first word that a function pushes.
            let mut sp = slot + 4;
            // SAFETY: reading PSP has no side effects, and the processor has pushed its frame to
            // the stack that EXC_RETURN names. This assumes that the frame pointers are intact:
            // otherwise they may lead to a word that only looks like an EXC_RETURN.
            unsafe {
                if link & USED_PROCESS_STACK != 0 {
                    core::arch::asm!("mrs {}, PSP", out(reg) sp, options(nomem, nostack));
                }
                read_frame(&mut fault, sp, link);
            }
            fault.stack.fp = fp;
            break;
        }
    }
    fault
}

/// Defines `HardFault`. It calls `$log` with the [`Fault`] on a stack of its own, because the main
/// stack may be full, and then calls `$reset` at the top of the main stack.
#[macro_export]
macro_rules! fault_handler {
    ($log:path, $reset:path) => {
        unsafe extern "C" fn derrno_log_fault(sp: u32, exc_return: u32, r7: u32, limit: u32) {
            // SAFETY: only the handler below calls this function.
            $log(&unsafe { $crate::fault(sp, exc_return, r7, limit) });
        }

        // SAFETY: the handler never returns, and masks every interrupt except NMI, so the code
        // whose stack it reuses does not run again.
        ::core::arch::global_asm!(
            ".pushsection .bss.derrno_crash_stack, \"aw\", %nobits",
            ".balign 8",
            ".space {size}",
            "derrno_crash_stack_top:",
            ".popsection",
            ".pushsection .HardFault.derrno, \"ax\"",
            ".global HardFault",
            ".type HardFault, %function",
            ".thumb_func",
            "HardFault:",
            "movs r0, #4",
            "mov r1, lr",
            "tst r0, r1",
            "mrs r0, MSP",
            ".if {has_stack_limit}",
            ".inst.w 0xf3ef830a", // mrs r3, MSPLIM
            ".endif",
            "beq 2f",
            "mrs r0, PSP",
            ".if {has_stack_limit}",
            ".inst.w 0xf3ef830b", // mrs r3, PSPLIM
            ".endif",
            "2:",
            ".if {has_stack_limit}",
            "movs r2, #0",
            ".inst.w 0xf382880a", // msr MSPLIM, r2
            ".endif",
            "ldr r2, =derrno_crash_stack_top",
            "mov sp, r2",
            "mov r2, r7",
            "bl {log}",
            "ldr r2, =_stack_start",
            "mov sp, r2",
            "bl {reset}",
            ".ltorg",
            ".size HardFault, . - HardFault",
            ".popsection",
            size = const $crate::CRASH_STACK,
            has_stack_limit = const $crate::HAS_STACK_LIMIT as u8,
            log = sym derrno_log_fault,
            reset = sym $reset,
        );
    };
}

/// Whether the stack pointers have limits, which may forbid the use of the crash stack.
pub const HAS_STACK_LIMIT: bool = cfg!(has_stack_limit);
