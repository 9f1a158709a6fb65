//! What the decoder knows about processors: their branch instructions and their fault codes.

mod effect;

use std::ops::Range;

use object::Architecture;

pub(super) use effect::{Effect, Registers, effect};

/// Where a call or a jump goes. `None` means an address in a register.
pub(super) type Target = Option<u32>;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Branch {
    Call(Target),
    Jump(Target),
}

/// Collects the bits of an immediate operand, and extends its sign. Each field is its position in
/// the instruction, its width, and its position in the operand. The first is the sign bit.
fn immediate(bits: u32, fields: &[(u32, u32, u32)]) -> u32 {
    let field = |&(from, width, to): &(u32, u32, u32)| (bits >> from & ((1 << width) - 1)) << to;
    let (value, sign) = (fields.iter().map(field).sum::<u32>(), 1 << fields[0].2);
    (value ^ sign).wrapping_sub(sign)
}

/// Decodes the Thumb instruction whose halfwords are `bits`, the first in the low half.
fn thumb(address: u32, bits: u32) -> (u32, Option<Branch>) {
    const BX_LR: u32 = 0x4770;
    const LDR_PC_LITERAL: u32 = 0xf000_f85f; // in a linker's veneer
    let to = |bits, fields: &[_]| {
        Some(
            address
                .wrapping_add(4)
                .wrapping_add(immediate(bits, fields)),
        )
    };
    let first = bits & 0xffff;
    if first < 0xe800 {
        let branch = match first {
            _ if first & 0xff87 == 0x4780 => Some(Branch::Call(None)), // blx
            _ if first & 0xff87 == 0x4700 && first != BX_LR => Some(Branch::Jump(None)),
            0xd000..0xde00 => Some(Branch::Jump(to(bits, &[(7, 1, 8), (0, 7, 1)]))), // b<cond>
            0xe000.. => Some(Branch::Jump(to(bits, &[(10, 1, 11), (0, 10, 1)]))),    // b
            _ => None,
        };
        return (2, branch);
    }
    // J1 and J2 are inverted in a forward branch.
    let far = to(
        if bits & 1 << 10 == 0 {
            bits ^ 0x2800_0000
        } else {
            bits
        },
        &[
            (10, 1, 24),
            (29, 1, 23),
            (27, 1, 22),
            (0, 10, 12),
            (16, 11, 1),
        ],
    );
    let conditional = [
        (10, 1, 20),
        (27, 1, 19),
        (29, 1, 18),
        (0, 6, 12),
        (16, 11, 1),
    ];
    let branch = match bits & 0xd000_f800 {
        0xd000_f000 => Some(Branch::Call(far)), // bl
        0x9000_f000 => Some(Branch::Jump(far)), // b.w
        0x8000_f000 if bits & 0x380 != 0x380 => Some(Branch::Jump(to(bits, &conditional))),
        _ => (bits == LDR_PC_LITERAL).then_some(Branch::Jump(None)),
    };
    (4, branch)
}

/// Decodes a RISC-V instruction. `before` is the word that precedes it.
fn riscv(address: u32, bits: u32, before: u32) -> (u32, Option<Branch>) {
    const RA: u32 = 1;
    const AUIPC: u32 = 0x17;
    let to = |fields: &[_]| Some(address.wrapping_add(immediate(bits, fields)));
    let register = bits >> 7 & 0x1f;
    if bits & 3 != 3 {
        let near = to(&[
            (12, 1, 11),
            (11, 1, 4),
            (9, 2, 8),
            (8, 1, 10),
            (7, 1, 6),
            (6, 1, 7),
            (3, 3, 1),
            (2, 1, 5),
        ]);
        let branch = match (bits & 0xe003, bits & 0xf07f) {
            (0x2001, _) => Some(Branch::Call(near)), // c.jal
            (0xa001, _) => Some(Branch::Jump(near)), // c.j
            (_, 0x9002) if register != 0 => Some(Branch::Call(None)), // c.jalr
            (_, 0x8002) if register > RA => Some(Branch::Jump(None)), // c.jr
            _ => None,
        };
        return (2, branch);
    }
    let base = bits >> 15 & 0x1f;
    let target = match (bits & 0x7f, bits & 0x707f) {
        (0x6f, _) => to(&[(31, 1, 20), (21, 10, 1), (20, 1, 11), (12, 8, 12)]), // jal
        (_, 0x67) if before & 0xfff == base << 7 | AUIPC => {
            let page = address.wrapping_sub(4).wrapping_add(before & !0xfff);
            Some(page.wrapping_add(immediate(bits, &[(31, 1, 11), (20, 11, 0)])))
        }
        (_, 0x67) if (register, base) != (0, RA) => None, // a jalr that is not a return
        _ => return (4, None),
    };
    let branch = match register {
        0 => Some(Branch::Jump(target)),
        RA => Some(Branch::Call(target)),
        _ => None,
    };
    (4, branch)
}

/// Returns the size of an instruction, and what kind of branch it is. `read` returns the halfword
/// at an address.
fn decode(
    architecture: Architecture,
    address: u32,
    read: &impl Fn(u32) -> Option<u16>,
) -> Option<(u32, Option<Branch>)> {
    let word = |at: u32| {
        let high = read(at.wrapping_add(2)).unwrap_or(0);
        Some(u32::from(read(at)?) | u32::from(high) << 16)
    };
    match architecture {
        Architecture::Arm => Some(thumb(address, word(address)?)),
        Architecture::Riscv32 => {
            let before = word(address.wrapping_sub(4)).unwrap_or(0);
            Some(riscv(address, word(address)?, before))
        }
        _ => None,
    }
}

/// Returns an address within the call instruction that ends at the return address `word`, and the
/// target of the call. Returns `None` if there is no such instruction.
pub(super) fn call_before(
    architecture: Architecture,
    word: u32,
    read: impl Fn(u32) -> Option<u16>,
) -> Option<(u32, Target)> {
    let end = word & !1;
    if (word != end) != (architecture == Architecture::Arm) {
        return None;
    }
    [4, 2].into_iter().find_map(
        |size| match decode(architecture, end.checked_sub(size)?, &read)? {
            (actual, Some(Branch::Call(target))) if actual == size => Some((end - 1, target)),
            _ => None,
        },
    )
}

/// Returns the branches of a function. Its constants may look like further branches.
fn branches(
    architecture: Architecture,
    function: Range<u32>,
    read: impl Fn(u32) -> Option<u16>,
) -> Vec<Branch> {
    let (mut address, mut found) = (function.start, Vec::new());
    while address < function.end
        && let Some((size, branch)) = decode(architecture, address, &read)
    {
        found.extend(branch);
        address = address.saturating_add(size);
    }
    found
}

/// Returns the targets of the jumps that may leave a function, which are its tail calls.
pub(super) fn exits(
    architecture: Architecture,
    function: Range<u32>,
    read: impl Fn(u32) -> Option<u16>,
) -> Vec<Target> {
    let exit = |branch| match branch {
        Branch::Jump(target) if target.is_none_or(|to| !function.contains(&to)) => Some(target),
        _ => None,
    };
    let all = branches(architecture, function.clone(), read);
    all.into_iter().filter_map(exit).collect()
}

pub(super) fn makes_calls(
    architecture: Architecture,
    function: Range<u32>,
    read: impl Fn(u32) -> Option<u16>,
) -> bool {
    let all = branches(architecture, function, read);
    all.iter().any(|branch| matches!(branch, Branch::Call(_)))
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
    (
        10,
        "imprecise bus error (the faulting store came earlier, possibly in another function)",
    ),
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

const ZEPHYR_REASONS: &[Cause] = &[
    (0, "CPU exception", false),
    (1, "spurious interrupt", false),
    (2, "stack check failed", false),
];

// The architectures in the identity of a crash.
const CORTEX_M: u32 = 1;
const RISCV: u32 = 2;
const ZEPHYR: u32 = 3;

/// Returns whether a fault may come from an instruction that is meant to cause one.
pub(super) fn may_be_deliberate(architecture: u32, status: u32) -> bool {
    const UNDEFINSTR: u32 = 1 << 16;
    const ILLEGAL_INSTRUCTION: u32 = 2;
    matches!(
        (architecture, status),
        (CORTEX_M, 0 | UNDEFINSTR) | (RISCV, ILLEGAL_INSTRUCTION)
    )
}

/// Describes a fault in words. The parameters are arguments of the record; see WIRE.md.
pub(super) fn describe_fault(architecture: u32, status: u32, address: u32) -> String {
    let causes = match architecture {
        RISCV => MCAUSE,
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
    parts.extend((unexplained != 0).then(|| format!("unknown status {status:#x}")));
    // A Cortex-M0 has no status register.
    parts.extend(parts.is_empty().then(|| "no cause reported".to_owned()));
    parts.extend(has_address.then(|| format!("address {address:#010x}")));
    parts.join(", ")
}

#[cfg(test)]
mod tests {
    use object::Architecture::{Arm, Riscv32};

    use super::Branch::{Call, Jump};
    use super::{call_before, decode, describe_fault};

    #[test]
    fn branches_are_decoded_with_their_targets() {
        const AT: u32 = 0x10_0000;
        // The encodings are those that Clang assembles for an instruction at `AT`.
        for (architecture, text, halfwords, expected) in [
            (
                Arm,
                "bl",
                &[0xf05a, 0xfad1][..],
                Some(Call(Some(AT + 0x5a5a6))),
            ),
            (Arm, "bl", &[0xf7fe, 0xfee4], Some(Call(Some(AT - 0x1234)))),
            (Arm, "blx r3", &[0x4798], Some(Call(None))),
            (
                Arm,
                "b.w",
                &[0xf7a5, 0xbd2b],
                Some(Jump(Some(AT - 0x5a5a6))),
            ),
            (Arm, "b.n", &[0xe6ab], Some(Jump(Some(AT - 0x2a6)))),
            (Arm, "beq.n", &[0xd02b], Some(Jump(Some(AT + 0x5a)))),
            (
                Arm,
                "beq.w",
                &[0xf01a, 0xa2d1],
                Some(Jump(Some(AT + 0x5a5a6))),
            ),
            (Arm, "bx r3", &[0x4718], Some(Jump(None))),
            (Arm, "bx lr", &[0x4770], None),
            (Arm, "udf #0", &[0xde00], None),
            (Arm, "dsb", &[0xf3bf, 0x8f4f], None),
            (
                Riscv32,
                "jal",
                &[0xa0ef, 0x5a75],
                Some(Call(Some(AT + 0x5ada6))),
            ),
            (
                Riscv32,
                "call",
                &[0xf097, 0xffff, 0x80e7, 0xdd00],
                Some(Call(Some(AT - 0x1234))),
            ),
            (Riscv32, "jalr a0", &[0x00e7, 0x0005], Some(Call(None))),
            (Riscv32, "c.jal", &[0x235d], Some(Call(Some(AT + 0x5a6)))),
            (Riscv32, "c.jalr a5", &[0x9782], Some(Call(None))),
            (
                Riscv32,
                "j",
                &[0xe06f, 0xdcdf],
                Some(Jump(Some(AT - 0x1234))),
            ),
            (
                Riscv32,
                "tail",
                &[0xb317, 0x0005, 0x0067, 0xdaa3],
                Some(Jump(Some(AT + 0x5ada6))),
            ),
            (Riscv32, "c.j", &[0xbca9], Some(Jump(Some(AT - 0x5a6)))),
            (Riscv32, "c.jr a5", &[0x8782], Some(Jump(None))),
            (Riscv32, "ret", &[0x8067, 0x0000], None),
            (Riscv32, "c.jr ra", &[0x8082], None),
            (Riscv32, "c.ebreak", &[0x9002], None),
        ] {
            // The first two halfwords of a pair are the `auipc`.
            let start = AT - if halfwords.len() == 4 { 4 } else { 0 };
            let end = start + 2 * halfwords.len() as u32;
            let read = |at: u32| halfwords.get(at.checked_sub(start)? as usize / 2).copied();
            let decoded = decode(architecture, AT, &read);
            assert_eq!(decoded, Some((end - AT, expected)), "{text}");
            let word = end + u32::from(architecture == Arm);
            let call = match expected {
                Some(Call(target)) => Some((end - 1, target)),
                _ => None,
            };
            assert_eq!(call_before(architecture, word, read), call, "{text}");
            for other in [word ^ 1, 0, 1] {
                assert_eq!(call_before(architecture, other, read), None, "{text}");
            }
        }
    }

    #[test]
    fn an_address_is_shown_only_if_valid_and_no_status_bit_is_hidden() {
        for (architecture, status, address, expected) in [
            (1, 0x82, 0, "data access violation, address 0x00000000"),
            (
                1,
                0x0200_0004,
                0,
                "division by zero, unknown status 0x2000004",
            ),
            (
                1,
                0x400,
                0,
                "imprecise bus error (the faulting store came earlier, possibly in another function)",
            ),
            (1, 0, 0, "no cause reported"),
            (2, 2, 0xffff, "illegal instruction"),
            (3, 2, 0, "stack check failed"),
            (7, 5, 8, "unknown status 0x5, address 0x00000008"),
        ] {
            assert_eq!(describe_fault(architecture, status, address), expected);
        }
    }
}
