//! Records the words of the main stack that the host needs to unwind it. WIRE.md specifies the
//! entries.

use core::arch::{asm, global_asm};

use crate::{CODE, HAS_FRAME_POINTERS, LINK, Stack, TAG_SHIFT};

const IS_ARM: bool = cfg!(target_arch = "arm");

const DATA: u32 = 8;
const MAX_GAP: u32 = 55;

// Markers.
const INTERRUPTED: u32 = 1;
const OUTER: u32 = 3;
const FRAME_POINTER: u32 = 4;
const SKIP: u32 = 6;

/// The number of words to keep from an interrupted function before following the frame pointers. It
/// may have no frame yet, or be written in C.
const UNLINKED_WORDS: u32 = 8;

/// The number of words to read before only frame pointers are followed. Reading all of a large
/// stack could outlast a watchdog.
const MAX_SCAN: u32 = 2048;

/// The distance from a frame pointer to the saved return address, which directly follows the saved
/// frame pointer of the caller.
const RETURN_OFFSET: i32 = if IS_ARM { 4 } else { -4 };

/// Addresses from the linker script of `cortex-m-rt` or `riscv-rt`. With another script, those
/// that it does not define are 0, and nothing is recorded.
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

/// Returns whether the linker script does not say where the code and the stack are.
#[inline]
#[must_use]
pub fn lacks_symbols() -> bool {
    LAYOUT.code_end == 0 || LAYOUT.stack_bottom == 0 || LAYOUT.stack_top == 0
}

/// Returns the address of an instruction in the caller, and the caller's stack at that instruction.
#[inline(always)]
#[must_use]
pub fn here() -> (u32, Stack) {
    let (pc, sp, fp);
    // SAFETY: the instructions only write the output registers and the flags. Naming the link
    // register makes the compiler save it, and set up the frame, before them.
    unsafe {
        #[cfg(target_arch = "arm")]
        asm!(
            "mov {0}, pc", "subs {0}, #4", "mov {1}, sp", "mov {2}, r7",
            out(reg) pc, out(reg) sp, out(reg) fp, out("lr") _,
        );
        #[cfg(target_arch = "riscv32")]
        asm!(
            "auipc {0}, 0", "mv {1}, sp", "mv {2}, s0",
            out(reg) pc, out(reg) sp, out(reg) fp, out("ra") _,
        );
    }
    let lacks_pc = false;
    (pc, Stack { sp, fp, lacks_pc })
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

fn is_in_code(address: u32) -> bool {
    address > LAYOUT.code_start + 4 && address <= LAYOUT.code_end
}

/// Returns whether `word` is an EXC_RETURN, which a handler has instead of a return address.
pub(crate) fn is_exc_return(word: u32) -> bool {
    IS_ARM && word | 0x5d == 0xffff_fffd
}

/// A stacked xPSR has the Thumb bit, and not the reserved bits 22 and 23. Armv8.1-M uses all the
/// others.
fn is_xpsr(word: u32) -> bool {
    IS_ARM && word >> 22 & 0b111 == 0b100
}

fn is_return_address(word: u32) -> bool {
    let next = word & !1;
    if (word != next) != IS_ARM || !is_in_code(next) {
        return false;
    }
    // SAFETY: the four bytes are aligned, not at address 0, and part of the program's code, which
    // is readable and never changes.
    let [first, second] = unsafe { ((next - 4) as *const [u16; 2]).read() };
    if IS_ARM {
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

/// A backtrace under construction.
struct Writer<'a> {
    rest: core::slice::IterMut<'a, u32>,
    /// The address of the last word that was kept.
    position: u32,
}

impl Writer<'_> {
    #[inline(never)]
    fn append(&mut self, tag: u32, value: u32) {
        if let Some(entry) = self.rest.next() {
            *entry = tag << TAG_SHIFT | value >> 1 & ((1 << TAG_SHIFT) - 1);
        }
    }

    #[inline(never)]
    fn keep(&mut self, at: u32, tag: u32, value: u32) {
        let mut gap = at.wrapping_sub(self.position) / 4;
        if gap > MAX_GAP {
            self.append(SKIP, at);
            gap = 0;
        }
        self.append(tag + gap, value);
        self.position = at;
    }
}

/// Fills `entries` with a backtrace, and returns its length. Only the main stack is read.
///
/// Frame pointers only save space, by passing over the return addresses of finished calls. The
/// host checks every frame against the program's unwinding tables.
#[inline]
pub fn capture(stack: &Stack, entries: &mut [u32]) -> usize {
    if stack.sp == 0 {
        return 0;
    }
    let capacity = entries.len();
    let mut out = Writer {
        rest: entries.iter_mut(),
        position: stack.sp,
    };
    out.append(if stack.lacks_pc { OUTER } else { INTERRUPTED }, stack.sp);
    let top = if lacks_symbols() { 0 } else { LAYOUT.stack_top };
    let mut at = stack.sp.max(LAYOUT.stack_bottom) & !3;
    let follow = |fp, floor| return_slot(fp, floor).filter(|_| HAS_FRAME_POINTERS);
    let mut link = follow(stack.fp, at);
    // A function may use a frame pointer to align its variables, even if the others have none.
    if link.is_none() && (at..=top).contains(&stack.fp) {
        out.append(FRAME_POINTER, stack.fp);
    }
    let mut unlinked = if stack.lacks_pc { 0 } else { UNLINKED_WORDS };
    let mut scanned = 0;
    while out.rest.len() != 0 {
        scanned += 1;
        if scanned > MAX_SCAN {
            (at, unlinked) = (top, 0);
        }
        at = link.filter(|_| unlinked == 0).unwrap_or(at);
        if at >= top {
            break;
        }
        // SAFETY: the addresses are aligned and inside the stack.
        let (word, next) = unsafe { (read(at), if at + 4 < top { read(at + 4) } else { 0 }) };
        let is_return = is_return_address(word);
        if link == Some(at) {
            out.keep(at, LINK, if is_return { word } else { 0 });
            // SAFETY: a link is above the bottom of the stack, so the word before it is inside too.
            link = follow(unsafe { read(at - 4) }, at);
            // An interrupt handler's frame is followed by that of the interrupted code.
            unlinked = if is_return { 0 } else { UNLINKED_WORDS };
            if is_return {
                at += 4;
                continue;
            }
        }
        let room = out.rest.len();
        if is_return {
            out.keep(at, CODE, word);
        } else if is_exc_return(word) {
            out.keep(at, DATA, word << 2 | 2);
        } else if is_xpsr(next) && word & 1 == 0 && is_in_code(word) {
            out.keep(at, CODE, word);
            out.keep(at + 4, DATA, next << 2 | 2);
        } else if word & 3 == 0
            && (at + 4..=top).contains(&word)
            && link != Some(at + 4)
            && (is_return_address(next) || is_exc_return(next))
        {
            out.keep(at, DATA, word);
        }
        unlinked = unlinked.saturating_sub((room - out.rest.len()) as u32);
        at += 4;
    }
    capacity - out.rest.len()
}
