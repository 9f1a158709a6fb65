//! Finds return addresses on the main stack, without frame pointers or unwinding tables.

use core::arch::{asm, global_asm};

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

/// Returns the caller's stack pointer.
#[inline(always)]
#[must_use]
pub fn stack_pointer() -> u32 {
    let sp;
    // SAFETY: the instruction only writes the output register.
    unsafe {
        #[cfg(target_arch = "arm")]
        asm!("mov {}, sp", out(reg) sp, options(nomem, preserves_flags));
        #[cfg(target_arch = "riscv32")]
        asm!("mv {}, sp", out(reg) sp, options(nomem, preserves_flags));
    }
    sp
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

/// Fills `found` with the return addresses from `sp` to the top of the main stack, and returns
/// their number. Returns 0 if `sp` is not in that stack.
///
/// Consecutive duplicates are dropped, so that a recursion does not hide its caller.
#[inline]
pub fn scan(sp: u32, found: &mut [u32]) -> usize {
    let (mut at, mut length, mut last) = (sp & !3, 0, 0);
    if LAYOUT.stack_bottom == 0 || at < LAYOUT.stack_bottom {
        return 0;
    }
    while at < LAYOUT.stack_top && length < found.len() {
        // SAFETY: the address is aligned and inside the stack.
        let word = unsafe { read(at) };
        if word != last && is_return_address(word) {
            (found[length], last) = (word, word);
            length += 1;
        }
        at += 4;
    }
    length
}
