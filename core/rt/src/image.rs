//! The ID of the running firmware image.

/// Returns the first four bytes of the GNU build ID, or 0 if the linker script does not define
/// `derrno_build_id`, as `derrno.x` does.
#[inline]
#[must_use]
pub fn image_id() -> u32 {
    #[allow(unused_mut, unused_assignments)]
    let mut id = core::ptr::null::<u32>();
    #[cfg(all(target_os = "none", target_arch = "arm"))]
    // SAFETY: the instructions only load an address. An undefined weak symbol has address 0.
    unsafe {
        core::arch::asm!(
            ".weak derrno_build_id", "ldr {0}, 2f", "b 3f",
            ".balign 4", "2: .word derrno_build_id", "3:",
            out(reg) id, options(nomem, nostack),
        );
    }
    #[cfg(all(target_os = "none", target_arch = "riscv32"))]
    // SAFETY: as on Arm, the instructions only load an address.
    unsafe {
        core::arch::asm!(
            ".weak derrno_build_id",
            "lui {0}, %hi(derrno_build_id)", "addi {0}, {0}, %lo(derrno_build_id)",
            out(reg) id, options(nomem, nostack),
        );
    }
    // SAFETY: the pointer is null or points into an ELF note, which is aligned and never changes.
    unsafe { id.as_ref() }.map_or(0, |id| u32::from_le(*id))
}
