//! What the instructions of a program say about its calls.

use std::collections::HashSet;
use std::ops::Range;

use object::{Object, ObjectSection, SectionKind};

use super::Elf;
use super::frames::Rule;
use crate::decode::cpu::{self, Effect, Registers};
use crate::decode::stack::ADDRESS_MASK;
use crate::decode::unwind::Call;

/// Parts of the names of code that belongs to the function that jumps to it.
const FRAGMENTS: [&str; 3] = [".cold", "OUTLINED_FUNCTION", "__riscv_restore"];

impl Elf {
    /// Returns `None` if the program cannot be unwound on its processor.
    pub(in crate::decode) fn registers(&self) -> Option<Registers> {
        Registers::of(self.file.architecture())
    }

    pub(in crate::decode) fn rule(&self, address: u32) -> Option<Rule> {
        self.frames.rule(address, self.registers()?)
    }

    /// Returns whether every function either leaves the frame pointer's register alone, or points
    /// it at its return address as LLVM does. GCC also uses that register for variables, which may
    /// point at the frame of a finished call.
    pub(in crate::decode) fn reserves_frame_pointer(&self) -> bool {
        self.registers()
            .is_some_and(|registers| self.frames.reserves_frame_pointer(registers))
    }

    pub(in crate::decode) fn function(&self, address: u32) -> Option<Range<u32>> {
        let symbol = self.symbol(address).map(|(range, _)| range);
        symbol.or_else(|| self.frames.range(address))
    }

    /// Returns whether an address is in the function that runs after a reset.
    pub(in crate::decode) fn is_entry(&self, address: u32) -> bool {
        let entry = self.file.entry() as u32 & !1;
        self.function(address)
            .is_some_and(|function| function.start == entry)
    }

    /// Returns whether an address is in `main`, or in the function that starts Zephyr's threads.
    pub(in crate::decode) fn is_main(&self, address: u32) -> bool {
        self.symbol(address)
            .is_some_and(|(_, name)| matches!(name, "main" | "z_thread_entry"))
    }

    /// Returns whether an address is the one to which a FreeRTOS task would return.
    pub(in crate::decode) fn is_task_exit(&self, address: u32) -> bool {
        self.symbol(address).is_some_and(|(function, name)| {
            function.start == address && name.starts_with("prvTaskExitError")
        })
    }

    /// Returns whether an address is in one of the compiler's helpers, such as `__aeabi_memcpy` or
    /// `__divsi3`, which often have no call frame information.
    pub(in crate::decode) fn is_helper(&self, address: u32) -> bool {
        self.symbol(address).is_some_and(|(_, name)| {
            name.starts_with("__aeabi_")
                || name.starts_with("__") && name.ends_with(['2', '3', '4'])
                || name.contains("compiler_builtins")
        })
    }

    /// Applies `select` to the addresses in the code that have the given low bits. Returns its
    /// result if there is exactly one.
    pub(in crate::decode) fn only_address<T>(
        &self,
        low: u32,
        select: impl Fn(u32) -> Option<T>,
    ) -> Option<T> {
        let mut addresses = HashSet::new();
        let sections = self.file.sections();
        for section in sections.filter(|section| section.kind() == SectionKind::Text) {
            let start = section.address() as u32;
            let end = start.saturating_add(section.size() as u32);
            let all = (start & !ADDRESS_MASK | low..=end).step_by(ADDRESS_MASK as usize + 1);
            addresses.extend(all.filter(|address| *address >= start));
        }
        let mut found = addresses.into_iter().filter_map(select);
        found.next().filter(|_| found.next().is_none())
    }

    pub(in crate::decode) fn effect(&self, address: u32) -> Option<(u32, Effect)> {
        cpu::effect(self.file.architecture(), address, &|at| self.halfword(at))
    }

    /// Returns the call that ends at `word`, if that is a return address.
    pub(in crate::decode) fn call_before(&self, word: u32) -> Option<Call> {
        let (address, target) =
            cpu::call_before(self.file.architecture(), word, |at| self.halfword(at))?;
        Some(Call { address, target })
    }

    /// Returns whether the call whose last byte is at `address` goes to the middle of its function.
    pub(in crate::decode) fn is_local_call(&self, address: u32) -> bool {
        let thumb_bit = self.registers().map_or(0, |registers| registers.thumb_bit);
        let call = self.call_before(address.wrapping_add(1) | thumb_bit);
        let both = call
            .and_then(|call| call.target)
            .zip(self.function(address));
        both.is_some_and(|(target, function)| {
            target != function.start && function.contains(&target)
        })
    }

    pub(in crate::decode) fn is_tail_call(&self, from: u32, to: u32) -> bool {
        self.symbol(to).is_some_and(|(function, name)| {
            function.start == to
                && !function.contains(&from)
                && !FRAGMENTS.iter().any(|part| name.contains(part))
        })
    }

    pub(in crate::decode) fn makes_calls(&self, address: u32) -> bool {
        self.function(address).is_none_or(|function| {
            cpu::makes_calls(self.file.architecture(), function, |at| self.halfword(at))
        })
    }

    /// Returns whether the instructions from `start` to `end` store the link register and make no
    /// call. LLVM describes the stores of a RISC-V prologue only after the last of them.
    pub(in crate::decode) fn has_just_saved_link(&self, mut start: u32, end: u32) -> bool {
        let link = self.registers().map_or(0, |registers| 1 << registers.link);
        let mut stored = 0;
        while start < end {
            match self.effect(start) {
                Some((
                    size,
                    Effect::Stack {
                        is_load: false,
                        registers,
                        ..
                    },
                )) => {
                    stored |= registers;
                    start = start.saturating_add(size);
                }
                _ => return false,
            }
        }
        stored & link != 0
    }

    /// If the instruction before `address` may release stack space without returning, returns the
    /// mask of the registers that it loads.
    pub(in crate::decode) fn teardown_before(&self, address: u32) -> Option<u32> {
        let pc = self.registers()?.pc.map_or(0, |pc| 1 << pc);
        let function = self.function(address)?;
        [2, 4].into_iter().find_map(|size| {
            let start = address
                .checked_sub(size)
                .filter(|at| function.contains(at))?;
            match self.effect(start)? {
                (
                    actual,
                    Effect::Stack {
                        registers,
                        adjustment: 1..,
                        ..
                    },
                ) if actual == size && registers & pc == 0 => Some(registers),
                _ => None,
            }
        })
    }

    /// Returns whether an instruction and the one before it may be in a Thumb `IT` block.
    pub(in crate::decode) fn may_be_conditional(&self, address: u32) -> bool {
        let is_long_it = |bits: u16| bits >> 8 == 0xbf && bits & 7 != 0;
        let before = [4, 6].map(|distance| self.halfword(address.wrapping_sub(distance)));
        self.registers().is_some_and(|it| it.thumb_bit != 0)
            && before.into_iter().flatten().any(is_long_it)
    }

    /// Returns whether a call can have started the function that contains `address`, directly or
    /// through tail calls. Without an address, the call or one of those must go through a pointer.
    pub(in crate::decode) fn may_reach(&self, call: Call, address: Option<u32>) -> bool {
        let (mut pending, mut seen) = (vec![call.target], HashSet::new());
        let mut exits = self.exits.borrow_mut();
        while let Some(target) = pending.pop() {
            let Some(target) = target else { return true };
            // Assembly functions with several entry points share their call frame information.
            let function = self.function(target);
            let ranges = [function.clone(), self.frames.range(target)];
            let is_reached = |range: &Range<u32>| address.is_some_and(|at| range.contains(&at));
            if ranges.iter().flatten().any(is_reached) {
                return true;
            }
            if let Some(function) = function.filter(|function| seen.insert(function.start)) {
                pending.extend(&*exits.entry(function.start).or_insert_with(|| {
                    cpu::exits(self.file.architecture(), function, |at| self.halfword(at))
                }));
            }
        }
        false
    }
}
