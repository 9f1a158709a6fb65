//! The parts of derrno's firmware logger that need `unsafe`: reading processor registers, and
//! calling the journal that the application declares. They are in a separate crate so that `derrno`
//! can forbid unsafe code.
//!
//! Use them through `derrno::log`. This crate has no stable API.
#![no_std]

mod image;

pub use image::image_id;

unsafe extern "Rust" {
    /// Logs an event to the application's journal. `place` holds the domain in its low 16 bits and
    /// the context in its high 16 bits. `args` holds the types of the arguments, and then their
    /// words.
    // SAFETY: `derrno::journal!` defines this symbol as a safe function with the same signature.
    #[link_name = "derrno_journal_is_not_declared"]
    pub safe fn log(place: u32, native: i32, site: u32, severity: u8, args: &[u32; 5]);

    /// Repairs the application's journal, and logs a fatal code of the `boot` domain to it.
    // SAFETY: `derrno::journal!` defines this symbol as a safe function with the same signature.
    #[link_name = "derrno_journal_is_not_declared_for_crashes"]
    pub safe fn log_crash(native: i32, site: u32, args: &[u32; 5], backtrace: &[u32]);
}

/// Returns the address of an instruction in the caller, or 0 on processors other than 32-bit Arm
/// and RISC-V.
///
/// `LINE` makes the assembly text of each call site different, so that the compiler cannot merge
/// two call sites.
#[inline(always)]
#[must_use]
pub fn site<const LINE: u32>() -> u32 {
    #[allow(unused_mut, unused_assignments)]
    let mut address = 0;
    #[cfg(target_arch = "arm")]
    // SAFETY: the instructions only write the output register and the flags.
    unsafe {
        core::arch::asm!("mov {0}, pc", "subs {0}, #4 /* {1} */", out(reg) address, const LINE, options(nomem, nostack));
    }
    #[cfg(target_arch = "riscv32")]
    // SAFETY: the instruction only writes the output register.
    unsafe {
        core::arch::asm!("auipc {0}, 0 /* {1} */", out(reg) address, const LINE, options(nomem, nostack));
    }
    address
}

/// Returns the program's `.text` section. The slice is empty unless the linker script defines
/// `__stext` and `__etext`, as the `cortex-m-rt` and `riscv-rt` scripts do.
#[must_use]
pub fn text() -> &'static [u32] {
    #[allow(unused_mut, unused_assignments)]
    let (mut start, mut end) = (core::ptr::null::<u32>(), core::ptr::null::<u32>());
    #[cfg(all(target_os = "none", target_arch = "arm"))]
    // SAFETY: the instructions only load two addresses. An undefined weak symbol has address 0.
    unsafe {
        core::arch::asm!(
            ".weak __stext, __etext", "ldr {0}, 2f", "ldr {1}, 3f", "b 4f",
            ".balign 4", "2: .word __stext", "3: .word __etext", "4:",
            out(reg) start, out(reg) end, options(nomem, nostack),
        );
    }
    #[cfg(all(target_os = "none", target_arch = "riscv32"))]
    // SAFETY: as on Arm, the instructions only load two addresses.
    unsafe {
        core::arch::asm!(
            ".weak __stext, __etext",
            "lui {0}, %hi(__stext)", "addi {0}, {0}, %lo(__stext)", "lui {1}, %hi(__etext)", "addi {1}, {1}, %lo(__etext)",
            out(reg) start, out(reg) end, options(nomem, nostack),
        );
    }
    if start.is_null() || !start.is_aligned() || end < start {
        return &[];
    }
    // SAFETY: the two symbols enclose the program's code, which is readable and never changes.
    unsafe { core::slice::from_raw_parts(start, (end.addr() - start.addr()) / 4) }
}

/// Returns the Configurable Fault Status Register and the faulting address. Either value is 0 if
/// the processor does not provide it. Call this function from a fault handler. Calling it is a
/// compile error on Arm processors other than Cortex-M.
#[cfg(all(target_os = "none", target_arch = "arm"))]
#[inline]
#[must_use]
pub fn fault() -> (u32, u32) {
    const CFSR: usize = 0xe000_ed28;
    const MMFAR: usize = 0xe000_ed34;
    const BFAR: usize = 0xe000_ed38;
    const MMARVALID: u32 = 1 << 7;
    const BFARVALID: u32 = 1 << 15;
    // Armv6-M, which has none of these registers, is the only Cortex-M architecture without atomic
    // instructions.
    if cfg!(not(target_has_atomic = "32")) {
        return (0, 0);
    }
    // SAFETY: reading IPSR has no side effects. Only Cortex-M has that register, so the assembler
    // rejects the instruction on other processors.
    unsafe {
        core::arch::asm!("mrs {}, IPSR", out(reg) _, options(nomem, nostack, preserves_flags))
    };
    // SAFETY: these are registers of the Cortex-M System Control Block, and reading them has no
    // side effects.
    let read = |register: usize| unsafe { (register as *const u32).read_volatile() };
    match read(CFSR) {
        status if status & MMARVALID != 0 => (status, read(MMFAR)),
        status if status & BFARVALID != 0 => (status, read(BFAR)),
        status => (status, 0),
    }
}

/// Returns `mepc`, `mcause` and `mtval`. Call it from a trap handler in machine mode.
#[cfg(all(target_os = "none", target_arch = "riscv32"))]
#[must_use]
pub fn fault() -> (u32, u32, u32) {
    let (pc, cause, address);
    // SAFETY: reading these registers has no side effects.
    unsafe {
        core::arch::asm!(
            "csrr {0}, mepc", "csrr {1}, mcause", "csrr {2}, mtval",
            out(reg) pc, out(reg) cause, out(reg) address, options(nomem, nostack),
        );
    }
    (pc, cause, address)
}
