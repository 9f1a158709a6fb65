//! What the decoder knows about processors: their call instructions and their fault codes.

use object::Architecture;

/// Returns an address within the call instruction that ends at the return address `word`, or `None`
/// if there is none. `read` returns a little-endian instruction, given its address and size.
pub(super) fn call_before(
    architecture: Architecture,
    word: u32,
    read: impl Fn(u32, u32) -> Option<u32>,
) -> Option<u32> {
    /// The size, mask and masked value of an instruction.
    type Pattern = (u32, u32, u32);
    const THUMB: &[Pattern] = &[
        (4, 0xd000_f800, 0xd000_f000), // bl
        (2, 0xff87, 0x4780),           // blx
    ];
    const RISCV: &[Pattern] = &[
        (4, 0x0fff, 0x00ef), // jal ra
        (4, 0x7fff, 0x00e7), // jalr ra
        (2, 0xe003, 0x2001), // c.jal
        (2, 0xf07f, 0x9002), // c.jalr
    ];
    /// This would be `c.jalr` with register 0.
    const C_EBREAK: u32 = 0x9002;
    const XTENSA: &[Pattern] = &[
        (3, 0x00_000f, 0x00_0005), // call0, call4, call8, call12
        (3, 0xff_f0cf, 0x00_00c0), // callx0, callx4, callx8, callx12
    ];
    let (end, patterns) = match architecture {
        Architecture::Arm if word & 1 == 1 => (word - 1, THUMB),
        Architecture::Riscv32 if word & 1 == 0 => (word, RISCV),
        // A windowed call replaces the top two bits, which are 01 for the code of an ESP32.
        Architecture::Xtensa if word >> 30 != 0 => (word & 0x3fff_ffff | 0x4000_0000, XTENSA),
        _ => return None,
    };
    let matches = |&(size, mask, value): &Pattern| {
        let instruction = end.checked_sub(size).and_then(|start| read(start, size));
        instruction.is_some_and(|bits| bits & mask == value && bits != C_EBREAK)
    };
    patterns.iter().any(matches).then(|| end - 1)
}

/// The bits of the Configurable Fault Status Register.
const CFSR: &[(u32, &str)] = &[
    (0, "instruction access violation"),
    (1, "data access violation"),
    (3, "access violation on exception return"),
    (4, "access violation on exception entry"),
    (5, "access violation while saving floating-point state"),
    (8, "instruction bus error"),
    (9, "precise bus error"),
    (10, "imprecise bus error"),
    (11, "bus error on exception return"),
    (12, "bus error on exception entry"),
    (13, "bus error while saving floating-point state"),
    (16, "undefined instruction"),
    (17, "invalid state (jump to a null or even address)"),
    (18, "invalid exception return"),
    (19, "coprocessor disabled or absent"),
    (20, "stack limit exceeded"),
    (24, "unaligned access"),
    (25, "division by zero"),
];

/// MMARVALID and BFARVALID.
const CFSR_HAS_ADDRESS: u32 = 1 << 7 | 1 << 15;

/// A status value, its meaning, and whether an address comes with it.
type Cause = (u32, &'static str, bool);

const MCAUSE: &[Cause] = &[
    (0, "misaligned instruction", true),
    (1, "instruction access fault", true),
    (2, "illegal instruction", false),
    (3, "breakpoint", false),
    (4, "misaligned load", true),
    (5, "load access fault", true),
    (6, "misaligned store", true),
    (7, "store access fault", true),
    (8, "environment call from user mode", false),
    (9, "environment call from supervisor mode", false),
    (11, "environment call from machine mode", false),
    (12, "instruction page fault", true),
    (13, "load page fault", true),
    (15, "store page fault", true),
];

const EXCCAUSE: &[Cause] = &[
    (0, "illegal instruction", false),
    (2, "instruction fetch error", true),
    (3, "load or store error", true),
    (6, "division by zero", false),
    (8, "privileged instruction", false),
    (9, "unaligned access", true),
    (20, "instruction fetch prohibited", true),
    (28, "load prohibited", true),
    (29, "store prohibited", true),
    (32, "coprocessor disabled", false),
];

const ZEPHYR_REASONS: &[Cause] = &[
    (0, "CPU exception", false),
    (1, "spurious interrupt", false),
    (2, "stack check failed", false),
];

/// Describes a fault in words. The parameters are arguments of the record; see WIRE.md. The result
/// is empty if the processor reported nothing, as a Cortex-M0 does.
pub(super) fn describe_fault(architecture: u32, status: u32, address: u32) -> String {
    const CORTEX_M: u32 = 1;
    const RISCV: u32 = 2;
    const XTENSA: u32 = 3;
    const ZEPHYR: u32 = 4;
    let causes = match architecture {
        RISCV => MCAUSE,
        XTENSA => EXCCAUSE,
        ZEPHYR => ZEPHYR_REASONS,
        _ => &[],
    };
    let (mut parts, mut unexplained, mut has_address) = (Vec::new(), status, address != 0);
    if architecture == CORTEX_M {
        has_address |= status & CFSR_HAS_ADDRESS != 0;
        unexplained &= !CFSR_HAS_ADDRESS;
        for (bit, words) in CFSR.iter().filter(|(bit, _)| status >> bit & 1 == 1) {
            parts.push((*words).to_owned());
            unexplained &= !(1 << bit);
        }
    } else if let Some(&(_, words, is_access)) = causes.iter().find(|cause| cause.0 == status) {
        parts.push(words.to_owned());
        (unexplained, has_address) = (0, is_access);
    }
    parts.extend((unexplained != 0).then(|| format!("status {status:#x}")));
    parts.extend(has_address.then(|| format!("address {address:#010x}")));
    parts.join(", ")
}

#[cfg(test)]
mod tests {
    use object::Architecture::{Arm, Riscv32, Xtensa};

    use super::{call_before, describe_fault};

    #[test]
    fn only_a_call_precedes_a_return_address() {
        const END: u32 = 0x4000_1000;
        // The encodings are those that GNU binutils and llvm-mc print.
        for (architecture, word, text, size, bits, is_call) in [
            (Arm, END + 1, "bl", 4, 0xfffc_f7ff, true),
            (Arm, END + 1, "blx r3", 2, 0x4798, true),
            (Arm, END, "blx r3, without the Thumb bit", 2, 0x4798, false),
            (Arm, END + 1, "bx lr", 2, 0x4770, false),
            (Arm, END + 1, "b.w", 4, 0xbff8_f7ff, false),
            (Riscv32, END, "jal ra", 4, 0x10ef, true),
            (Riscv32, END, "jalr ra", 4, 0x0085_00e7, true),
            (Riscv32, END, "c.jal", 2, 0x2801, true),
            (Riscv32, END, "c.jalr a5", 2, 0x9782, true),
            (Riscv32, END, "j", 4, 0x106f, false),
            (Riscv32, END, "c.j", 2, 0xa801, false),
            (Riscv32, END, "ret", 2, 0x8082, false),
            (Riscv32, END, "c.ebreak", 2, 0x9002, false),
            (Riscv32, END, "c.add", 2, 0x952e, false),
            (Xtensa, END, "call0", 3, 0xff_ffc5, true),
            (Xtensa, END, "callx0 a2", 3, 0x02c0, true),
            (Xtensa, 0x8000_1000, "callx8 a8", 3, 0x08e0, true),
            (Xtensa, END, "j", 3, 0xff_fcc6, false),
            (Xtensa, END, "jx a2", 3, 0x02a0, false),
            (Xtensa, END, "ret", 3, 0x0080, false),
        ] {
            let read = |start, len| ((start, len) == (END - size, size)).then_some(bits);
            let call = call_before(architecture, word, read);
            assert_eq!(call, is_call.then_some(END - 1), "{text}");
            for low in [0, 1] {
                assert_eq!(call_before(architecture, low, |_, _| Some(bits)), None);
            }
        }
    }

    #[test]
    fn an_address_is_shown_only_if_valid_and_no_status_bit_is_hidden() {
        for (architecture, status, address, expected) in [
            (1, 0x82, 0, "data access violation, address 0x00000000"),
            (1, 0x0200_0004, 0, "division by zero, status 0x2000004"),
            (1, 0, 0, ""),
            (2, 2, 0xffff, "illegal instruction"),
            (3, 29, 0, "store prohibited, address 0x00000000"),
            (99, 5, 8, "status 0x5, address 0x00000008"),
        ] {
            assert_eq!(describe_fault(architecture, status, address), expected);
        }
    }
}
