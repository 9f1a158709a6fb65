//! How an instruction affects the stack and the flow of control.

use object::Architecture;

use super::{Branch, decode, immediate};

/// The numbers of the registers that unwinding needs, which are the same in DWARF.
#[derive(Clone, Copy)]
pub(in crate::decode) struct Registers {
    pub(in crate::decode) sp: u8,
    pub(in crate::decode) link: u8,
    pub(in crate::decode) frame_pointer: u8,
    /// The program counter, if it can be loaded like a register.
    pub(in crate::decode) pc: Option<u8>,
    /// The bit that is set in every return address.
    pub(in crate::decode) thumb_bit: u32,
    /// The distance from a saved return address to the frame pointer of its function.
    pub(in crate::decode) link_to_frame_pointer: i32,
}

impl Registers {
    pub(in crate::decode) fn of(architecture: Architecture) -> Option<Registers> {
        match architecture {
            Architecture::Arm => Some(Registers {
                sp: SP as u8,
                link: LR as u8,
                frame_pointer: 7,
                pc: Some(PC as u8),
                thumb_bit: 1,
                link_to_frame_pointer: -4,
            }),
            Architecture::Riscv32 => Some(Registers {
                sp: RISCV_SP as u8,
                link: RA as u8,
                frame_pointer: 8,
                pc: None,
                thumb_bit: 0,
                link_to_frame_pointer: 4,
            }),
            _ => None,
        }
    }
}

const SP: u32 = 13;
const LR: u32 = 14;
const PC: u32 = 15;
const RA: u32 = 1;
const RISCV_SP: u32 = 2;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::decode) enum Effect {
    /// The next instruction follows, with the same stack.
    None,
    /// A call, a trap, or an unknown change of the stack pointer or the program counter.
    Unknown,
    /// Copies a register to the link register.
    Move {
        to: u8,
        from: u8,
    },
    /// A conditional jump.
    Branch(u32),
    Jump(u32),
    /// A jump to the address in a register.
    JumpTo(u8),
    /// Loads or stores the registers of a mask, lowest first, from `sp + offset` on. Then adds
    /// `adjustment` to the stack pointer.
    Stack {
        is_load: bool,
        registers: u32,
        offset: i32,
        adjustment: i32,
    },
}

fn stack(is_load: bool, registers: u32, offset: i32, adjustment: i32) -> Effect {
    Effect::Stack {
        is_load,
        registers,
        offset,
        adjustment,
    }
}

fn adjust(bytes: u32) -> Effect {
    stack(false, 0, 0, bytes.cast_signed())
}

fn push(registers: u32) -> Effect {
    let size = -4 * registers.count_ones().cast_signed();
    stack(false, registers, size, size)
}

fn pop(registers: u32) -> Effect {
    stack(true, registers, 0, 4 * registers.count_ones().cast_signed())
}

/// Returns the size and the effect of an instruction. `read` returns the halfword at an address.
pub(in crate::decode) fn effect(
    architecture: Architecture,
    address: u32,
    read: &impl Fn(u32) -> Option<u16>,
) -> Option<(u32, Effect)> {
    let (size, branch) = decode(architecture, address, read)?;
    let first = u32::from(read(address)?);
    let second = u32::from(read(address.wrapping_add(2)).unwrap_or(0));
    let is_arm = architecture == Architecture::Arm;
    let is_conditional = is_arm && (first >> 12 == 0xd || size == 4 && second & 0x1000 == 0);
    let effect = match (branch, is_arm, size) {
        (Some(Branch::Call(_)), ..) => Effect::Unknown,
        (Some(Branch::Jump(Some(target))), ..) if is_conditional => Effect::Branch(target),
        (Some(Branch::Jump(Some(target))), ..) => Effect::Jump(target),
        (_, true, 2) => narrow_thumb(address, first),
        (_, true, _) => wide_thumb(first, second),
        (_, false, 2) => compressed_riscv(address, first),
        (_, false, _) => riscv(address, first | second << 16),
    };
    Some((size, effect))
}

fn narrow_thumb(address: u32, bits: u32) -> Effect {
    let (to, from) = (bits >> 4 & 8 | bits & 7, bits >> 3 & 15);
    match bits {
        0x4700..0x4780 => Effect::JumpTo(from as u8), // bx
        0x4600..0x4700 if (to, from) == (PC, LR) => Effect::JumpTo(LR as u8), // mov
        0x4600..0x4700 if to == LR => Effect::Move {
            to: LR as u8,
            from: from as u8,
        },
        0x4400..0x4500 | 0x4600..0x4700 if to == SP || to == PC => Effect::Unknown, // add, mov
        0x9000..0xa000 => {
            let offset = (4 * (bits & 0xff)).cast_signed();
            stack(bits & 0x800 != 0, 1 << (bits >> 8 & 7), offset, 0) // str, ldr
        }
        0xb000..0xb080 => adjust(4 * (bits & 0x7f)),
        0xb080..0xb100 => adjust((4 * (bits & 0x7f)).wrapping_neg()),
        0xb400..0xb600 => push(bits & 0xff | (bits >> 8 & 1) << LR),
        0xbc00..0xbe00 => pop(bits & 0xff | (bits >> 8 & 1) << PC),
        0xbe00..0xbf00 | 0xde00..0xe000 => Effect::Unknown, // bkpt, udf, svc
        // cbz, cbnz
        _ if bits & 0xf500 == 0xb100 => {
            Effect::Branch(address.wrapping_add(4 + (bits >> 3 & 0x40 | bits >> 2 & 0x3e)))
        }
        _ => Effect::None,
    }
}

/// Decodes the constant of a Thumb data-processing instruction from its 12 bits.
fn thumb_constant(bits: u32) -> u32 {
    match bits >> 8 {
        pattern @ 0..4 => (bits & 0xff) * [1, 0x1_0001, 0x100_0100, 0x101_0101][pattern as usize],
        _ => (bits & 0x7f | 0x80).rotate_right(bits >> 7),
    }
}

fn wide_thumb(first: u32, second: u32) -> Effect {
    let (transferred, result, is_load) = (second >> 12, second >> 8 & 15, first & 0x10 != 0);
    let constant = (first & 0x400) << 1 | second >> 4 & 0x700 | second & 0xff;
    // An access relative to the stack pointer, with the bits P, U and W.
    let indexed = |registers, distance: u32, [pre, up, write_back]: [u32; 3]| {
        let distance = distance.cast_signed() * if up != 0 { 1 } else { -1 };
        let only_if = |bit| if bit != 0 { distance } else { 0 };
        stack(is_load, registers, only_if(pre), only_if(write_back))
    };
    match first {
        0xe92d => push(second),
        0xe8bd => pop(second),
        0xed2d | 0xed6d => adjust((4 * (second & 0xff)).wrapping_neg()), // vpush
        0xecbd | 0xecfd => adjust(4 * (second & 0xff)),                  // vpop
        // str, ldr
        0xf84d | 0xf85d if second & 0x800 != 0 => {
            let bits = [0x400, 0x200, 0x100].map(|bit| second & bit);
            indexed(1 << transferred, second & 0xff, bits)
        }
        0xf8cd | 0xf8dd if transferred == LR => indexed(1 << LR, second & 0xfff, [1, 1, 0]),
        // strd, ldrd
        _ if first & 0xfe4f == 0xe84d && first & 0x120 != 0 => {
            let bits = [0x100, 0x80, 0x20].map(|bit| first & bit);
            match transferred < result {
                true => indexed(1 << transferred | 1 << result, 4 * (second & 0xff), bits),
                false if transferred == LR => Effect::Unknown,
                false => indexed(0, 4 * (second & 0xff), bits),
            }
        }
        // Data processing with a constant
        0xf000..0xf800 if second & 0x8000 == 0 && result == SP => match first & 0xfbff {
            0xf10d | 0xf11d => adjust(thumb_constant(constant)),
            0xf1ad | 0xf1bd => adjust(thumb_constant(constant).wrapping_neg()),
            0xf20d => adjust(constant),
            0xf2ad => adjust(constant.wrapping_neg()),
            _ => Effect::Unknown,
        },
        0xea00..0xec00 if result == SP => Effect::Unknown, // and with a register
        0xe8d0..0xe8e0 if second & 0xffe0 == 0xf000 => Effect::Unknown, // tbb, tbh
        0xf7f0..0xf800 if transferred == 0xa => Effect::Unknown, // udf
        // msr to MSP, PSP or CONTROL
        0xf380..0xf390 if matches!(second, 0x8808 | 0x8809 | 0x8814) => Effect::Unknown,
        _ if first & 0xff70 == 0xf850 && matches!(transferred, SP | PC) => Effect::Unknown, // ldr
        _ if first & 0xfe50 == 0xe810 && second >> PC != 0 => Effect::Unknown,              // ldm
        _ => Effect::None,
    }
}

fn compressed_riscv(address: u32, bits: u32) -> Effect {
    let (first, second) = (bits >> 7 & 31, bits >> 2 & 31);
    let branch = [(12, 1, 8), (10, 2, 3), (5, 2, 6), (3, 2, 1), (2, 1, 5)];
    let sixteens = [(12, 1, 9), (6, 1, 4), (5, 1, 6), (3, 2, 7), (2, 1, 5)];
    match bits & 0xe003 {
        _ if bits == 0 || bits == 0x9002 => Effect::Unknown, // c.unimp, c.ebreak
        0x0001 if first == RISCV_SP => adjust(immediate(bits, &[(12, 1, 5), (2, 5, 0)])), // c.addi
        0x6001 if first == RISCV_SP => adjust(immediate(bits, &sixteens)), // c.addi16sp
        0xc001 | 0xe001 => Effect::Branch(address.wrapping_add(immediate(bits, &branch))),
        0x8002 if second == 0 => Effect::JumpTo(first as u8), // c.jr
        0x4001 | 0x4002 | 0x8002 if first == RISCV_SP => Effect::Unknown, // c.li, c.lwsp, c.mv
        0x4002 => {
            let offset = bits >> 7 & 0x20 | bits >> 2 & 0x1c | bits << 4 & 0xc0;
            stack(true, 1 << first, offset.cast_signed(), 0) // c.lwsp
        }
        0xc002 => {
            let offset = bits >> 7 & 0x3c | bits >> 1 & 0xc0;
            stack(false, 1 << second, offset.cast_signed(), 0) // c.swsp
        }
        0xa002 => Effect::Unknown, // cm.push and cm.pop, if the chip has them
        _ => Effect::None,
    }
}

fn riscv(address: u32, bits: u32) -> Effect {
    const WFI: u32 = 0x1050_0073;
    const UNIMP: u32 = 0xc000_1073;
    let (result, base, source) = (bits >> 7 & 31, bits >> 15 & 31, bits >> 20 & 31);
    let constant = immediate(bits, &[(31, 1, 11), (20, 11, 0)]);
    let branch = [(31, 1, 12), (25, 6, 5), (8, 4, 1), (7, 1, 11)];
    match (bits & 0x7f, bits >> 12 & 7) {
        (0x63, _) => Effect::Branch(address.wrapping_add(immediate(bits, &branch))),
        (0x67, _) if result == 0 => Effect::JumpTo(base as u8), // jr
        (0x67 | 0x6f, _) => Effect::Unknown,                    // a call with another link register
        (0x73, kind) if kind == 0 && bits != WFI || bits == UNIMP => Effect::Unknown,
        (0x23, 2) if base == RISCV_SP => {
            let offset = immediate(bits, &[(31, 1, 11), (25, 6, 5), (7, 5, 0)]);
            stack(false, 1 << source, offset.cast_signed(), 0) // sw
        }
        (0x23 | 0x27, _) => Effect::None, // other stores
        (0x13, 0) if (result, base) == (RISCV_SP, RISCV_SP) => adjust(constant), // addi
        _ if result == RISCV_SP => Effect::Unknown,
        (0x03, 2) if base == RISCV_SP => stack(true, 1 << result, constant.cast_signed(), 0), // lw
        _ => Effect::None,
    }
}

#[cfg(test)]
mod tests {
    use object::Architecture::{Arm, Riscv32};

    use super::Effect::{Branch, Move, Unknown};
    use super::{Effect, effect, stack};

    #[test]
    fn effects_are_those_of_the_assembled_instructions() {
        const AT: u32 = 0x10_0000;
        let adjust = |bytes| stack(false, 0, 0, bytes);
        let thumb = [
            (
                "push {r4, r7, lr}",
                &[0xb590][..],
                stack(false, 0x4090, -12, -12),
            ),
            ("pop {r4, r7, pc}", &[0xbd90], stack(true, 0x8090, 0, 12)),
            ("sub sp, #24", &[0xb086], adjust(-24)),
            ("ldr r3, [sp, #4]", &[0x9b01], stack(true, 8, 4, 0)),
            ("mov lr, r3", &[0x469e], Move { to: 14, from: 3 }),
            ("mov sp, r7", &[0x46bd], Unknown),
            ("add sp, r4", &[0x44a5], Unknown),
            ("cbz r0, .+70", &[0xb308], Branch(AT + 70)),
            (
                "push {r4, r8, lr}",
                &[0xe92d, 0x4110],
                stack(false, 0x4110, -12, -12),
            ),
            (
                "ldr pc, [sp], #4",
                &[0xf85d, 0xfb04],
                stack(true, 0x8000, 0, 4),
            ),
            (
                "str lr, [sp, #-4]!",
                &[0xf84d, 0xed04],
                stack(false, 0x4000, -4, -4),
            ),
            (
                "strd ip, lr, [sp, #-16]!",
                &[0xe96d, 0xce04],
                stack(false, 0x5000, -16, -16),
            ),
            ("sub sp, #2064", &[0xf5ad, 0x6d01], adjust(-2064)),
            ("addw sp, #1001", &[0xf20d, 0x3de9], adjust(1001)),
            ("vpop {d8-d9}", &[0xecbd, 0x8b04], adjust(16)),
            ("tbb [pc, r0]", &[0xe8df, 0xf000], Unknown),
            ("ldr pc, [r2, r3, lsl #2]", &[0xf852, 0xf023], Unknown),
            ("add r0, sp, #8", &[0xf10d, 0x0008], Effect::None),
        ];
        let riscv = [
            ("c.addi sp, -16", &[0x1141][..], adjust(-16)),
            ("c.addi16sp sp, 432", &[0x615d], adjust(432)),
            ("c.swsp ra, 204(sp)", &[0xc786], stack(false, 2, 204, 0)),
            ("c.lwsp ra, 204(sp)", &[0x40be], stack(true, 2, 204, 0)),
            ("c.beqz a0, -90", &[0xd15d], Branch(AT - 90)),
            ("c.mv sp, s0", &[0x8122], Unknown),
            ("addi sp, sp, -2032", &[0x0113, 0x8101], adjust(-2032)),
            (
                "sw ra, 2028(sp)",
                &[0x2623, 0x7e11],
                stack(false, 2, 2028, 0),
            ),
            (
                "lw s0, 2024(sp)",
                &[0x2403, 0x7e81],
                stack(true, 0x100, 2024, 0),
            ),
            ("bltu a0, a1, -2730", &[0x6b63, 0xd4b5], Branch(AT - 2730)),
            ("addi sp, s0, -64", &[0x0113, 0xfc04], Unknown),
            ("mret", &[0x0073, 0x3020], Unknown),
        ];
        for (architecture, cases) in [(Arm, &thumb[..]), (Riscv32, &riscv)] {
            for (text, halfwords, expected) in cases {
                let read = |at: u32| halfwords.get(at.checked_sub(AT)? as usize / 2).copied();
                let size = 2 * halfwords.len() as u32;
                assert_eq!(
                    effect(architecture, AT, &read),
                    Some((size, *expected)),
                    "{text}"
                );
            }
        }
    }
}
