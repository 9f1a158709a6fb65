//! Finds return addresses on the main stack, without unwinding tables.

use core::arch::{asm, global_asm};

use crate::Stack;

/// Whether the program was compiled with frame pointers.
pub const HAS_FRAME_POINTERS: bool = cfg!(has_frame_pointers);

/// The distance from a frame pointer to the saved return address, which directly follows the saved
/// frame pointer of the caller.
pub(crate) const RETURN_OFFSET: i32 = if cfg!(target_arch = "arm") { 4 } else { -4 };

/// Addresses from the linker script of `cortex-m-rt` or `riscv-rt`. With another script, those
/// that it does not define are 0, and nothing is scanned.
#[repr(C)]
pub(crate) struct Layout {
    code_start: u32,
    code_end: u32,
    pub(crate) stack_bottom: u32,
    pub(crate) stack_top: u32,
    /// The start of the variables, which `flip-link` moves above the stack.
    #[cfg(target_arch = "arm")]
    pub(crate) variables: u32,
}

// Stable Rust can refer to a weak symbol only in assembly.
macro_rules! layout {
    ($symbols:literal) => {
        global_asm!(
            concat!(".weak ", $symbols),
            ".pushsection .rodata.derrno_layout, \"a\"",
            ".balign 4",
            ".global derrno_layout",
            concat!("derrno_layout: .word ", $symbols),
            ".popsection",
        );
    };
}
#[cfg(target_arch = "arm")]
layout!("__stext, __etext, _stack_end, _stack_start, __sdata");
#[cfg(target_arch = "riscv32")]
layout!("__stext, __etext, __estack, __sstack");

unsafe extern "C" {
    // SAFETY: the assembly above defines one constant, aligned word for each field.
    #[link_name = "derrno_layout"]
    pub(crate) safe static LAYOUT: Layout;
}

/// Returns the caller's stack. Pass the result directly to a function, so that the compiler has set
/// up the caller's frame by then.
#[inline(always)]
#[must_use]
pub fn stack() -> Stack {
    let (sp, fp);
    // SAFETY: the instructions only write the output registers.
    unsafe {
        #[cfg(target_arch = "arm")]
        asm!("mov {}, sp", "mov {}, r7", out(reg) sp, out(reg) fp, options(preserves_flags));
        #[cfg(target_arch = "riscv32")]
        asm!("mv {}, sp", "mv {}, s0", out(reg) sp, out(reg) fp, options(preserves_flags));
    }
    Stack { sp, fp }
}

/// Reads a word in assembly, because Rust may not read uninitialized or borrowed memory.
///
/// # Safety
///
/// `address` must be aligned and readable, and reading it must have no side effects.
#[inline(always)]
pub(crate) unsafe fn read(address: u32) -> u32 {
    let word;
    // SAFETY: the caller guarantees that the load is harmless.
    unsafe {
        #[cfg(target_arch = "arm")]
        asm!("ldr {}, [{}]", lateout(reg) word, in(reg) address, options(readonly, nostack));
        #[cfg(target_arch = "riscv32")]
        asm!("lw {}, 0({})", lateout(reg) word, in(reg) address, options(readonly, nostack));
    }
    word
}

fn is_return_address(word: u32) -> bool {
    let is_thumb = cfg!(target_arch = "arm");
    let next = word & !1;
    if (word != next) != is_thumb || next <= LAYOUT.code_start + 4 || next > LAYOUT.code_end {
        return false;
    }
    // SAFETY: the four bytes are aligned, not at address 0, and part of the program's code, which
    // is readable and never changes.
    let [first, second] = unsafe { ((next - 4) as *const [u16; 2]).read() };
    if is_thumb {
        (first >> 11 == 0x1e && second & 0xd000 == 0xd000) // BL
            || second >> 7 == 0x8f // BLX
    } else {
        first & 0x0ff7 == 0x00e7 // JAL or JALR that writes ra
            || second & 0xe003 == 0x2001 // C.JAL
            || second & 0xf07f == 0x9002 // C.JALR
    }
}

/// Returns the address of the return address that the frame pointer `fp` leads to, or `None` unless
/// that is an aligned address above `floor` and below the top of the main stack.
#[inline]
pub(crate) fn return_slot(fp: u32, floor: u32) -> Option<u32> {
    let slot = fp.wrapping_add_signed(RETURN_OFFSET);
    (slot & 3 == 0 && slot > floor && slot < LAYOUT.stack_top).then_some(slot)
}

/// Fills `found` with return addresses, innermost first. Returns their number, which is 0 if
/// `stack` is not the main stack, and whether they come from the chain of frame pointers.
///
/// Without a usable frame pointer, as in C code that Rust has called, the stack is searched for
/// every word that could be a return address. Consecutive duplicates are dropped, so that a
/// recursion does not hide its caller.
#[inline]
pub fn callers(stack: Stack, found: &mut [u32]) -> (usize, bool) {
    let (sp, mut length, mut last) = (stack.sp & !3, 0, 0);
    if LAYOUT.stack_bottom == 0 || sp < LAYOUT.stack_bottom {
        return (0, false);
    }
    let chain = return_slot(stack.fp, sp).filter(|_| HAS_FRAME_POINTERS);
    let mut at = chain.unwrap_or(sp);
    while at < LAYOUT.stack_top && length < found.len() {
        // SAFETY: the address is aligned and inside the stack.
        let word = unsafe { read(at) };
        let is_return = is_return_address(word);
        if is_return && word != last {
            (found[length], last) = (word, word);
            length += 1;
        }
        at = match chain {
            None => at + 4,
            // The chain ends at the reset handler or at an interrupt handler.
            Some(_) if !is_return => break,
            // SAFETY: `at` is above `sp`, so the word before it is inside the stack too.
            Some(_) => return_slot(unsafe { read(at - 4) }, at).unwrap_or(u32::MAX),
        };
    }
    (length, chain.is_some())
}
