//! Finds the callers of a crash, and stops as soon as the next one is not certain.
//!
//! The call frame information says where each function has saved its return address. Compilers get
//! it right at calls, but often not in an epilogue, and assembly code may have none. An interrupted
//! function is therefore first followed to its return, instruction by instruction. Every return
//! address must also follow a call that can have started the function.

use std::collections::HashSet;
use std::fmt::{self, Display};

use super::cpu::{Effect, Registers, Target};
use super::elf::{Elf, Saved};
use super::stack::{Stack, Start, Word};

/// Limits the work that a corrupt or hostile record can cause.
const MAX_CALLERS: usize = 128;
const MAX_INSTRUCTIONS: usize = 2000;

// The frame that a Cortex-M pushes when it takes an exception, in bytes.
const LR_OFFSET: u32 = 20;
const PC_OFFSET: u32 = 24;
const XPSR_OFFSET: u32 = 28;
const FRAME_SIZE: u32 = 32;
const FPU_FRAME_SIZE: u32 = 72;
const XPSR_IS_PADDED: u32 = 1 << 9;

// Bits of EXC_RETURN.
const USED_PROCESS_STACK: u32 = 1 << 2;
const HAS_NO_FPU_FRAME: u32 = 1 << 4;

/// A call instruction.
#[derive(Clone, Copy)]
pub(super) struct Call {
    /// The last byte of the instruction.
    pub(super) address: u32,
    pub(super) target: Target,
}

/// A function that was running or waiting for a call to return.
#[derive(Clone, Copy)]
pub(super) struct Caller {
    pub(super) address: u32,
    /// Whether an exception interrupted it at `address`. Otherwise that is part of a call.
    pub(super) is_interrupted: bool,
}

/// Why no more callers are known.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Stop {
    LacksSymbols,
    NotRecorded,
    Cut,
    NoRule,
    NotSaved,
    NoReturnAddress,
    WrongCall,
    OutsideCode,
    LostRegisters,
}

impl Display for Stop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Stop::LacksSymbols => {
                "the linker script lacks the symbols that derrno needs to read the stack; see the \
                 memory layout in the firmware guide"
            }
            Stop::NotRecorded => "the record has no backtrace",
            Stop::Cut => "the record holds no more of the stack",
            Stop::NoRule => {
                "the ELF file lacks unwinding information for this code; build it with `-g` or \
                 `debug = true`"
            }
            Stop::NotSaved => {
                "the function never returns, and did not keep its return address; frame \
                 pointers make it do so"
            }
            Stop::NoReturnAddress => {
                "the return address is missing, so the stack was overwritten or could not be \
                 read, or the caller is beyond the 8 KiB that the device reads"
            }
            Stop::WrongCall => "the next return address is not that of a call to this function",
            Stop::OutsideCode => {
                "the program jumped out of its code, through a bad pointer or an overwritten \
                 return address"
            }
            Stop::LostRegisters => "the processor had no room to save its registers",
        })
    }
}

/// The result of unwinding.
#[derive(Default)]
pub(super) struct Backtrace {
    /// Innermost first.
    pub(super) callers: Vec<Caller>,
    /// `None` if the callers reach `main`, the reset handler or the first function of a task.
    pub(super) stop: Option<Stop>,
}

/// The registers that matter for unwinding.
#[derive(Clone, Copy)]
struct State {
    sp: u32,
    frame_pointer: Option<Word>,
    link: Option<Word>,
}

/// One way through a function that is being followed to its return.
#[derive(Clone)]
struct Path {
    pc: u32,
    sp: u32,
    registers: [Option<Word>; 32],
    /// The mask of the registers that have been loaded from the stack.
    loaded: u32,
    stores: Vec<(u32, Option<Word>)>,
}

struct Unwinder<'a> {
    elf: &'a Elf,
    stack: &'a Stack,
    registers: Registers,
}

/// Returns the callers of a crash at `site`. `link_register` is 0 if it is not known.
pub(super) fn unwind(elf: &Elf, site: u32, link_register: u32, entries: &[u32]) -> Backtrace {
    let stopped = |stop| Backtrace {
        callers: Vec::new(),
        stop: Some(stop),
    };
    let Some(registers) = elf.registers() else {
        return Backtrace::default();
    };
    let Some(stack) = &Stack::parse(entries, registers.link_to_frame_pointer) else {
        return stopped(Stop::NotRecorded);
    };
    let unwinder = Unwinder {
        elf,
        stack,
        registers,
    };
    let state = State {
        sp: stack.sp,
        frame_pointer: stack.frame_pointer.map(Word::Pointer),
        link: Some(Word::Whole(link_register)),
    };
    let start = |is_interrupted| Caller {
        address: site,
        is_interrupted,
    };
    match stack.start {
        Start::Call => unwinder.callers_of(start(false), state),
        Start::Interrupted if site != 0 && elf.function(site).is_some() => {
            unwinder.callers_of(start(true), state)
        }
        // After a call through a bad pointer, the link register is the caller. After a return to an
        // overwritten address, it is left over from a finished call, and the stack does not fit it.
        Start::Interrupted => unwinder
            .call_before(state.link)
            .filter(|call| elf.may_reach(*call, None))
            .map(|call| unwinder.starting_with(call, state))
            .filter(|found| found.callers.len() > 1 || found.stop.is_none())
            .unwrap_or(stopped(Stop::OutsideCode)),
        Start::Unknown => unwinder
            .calls_at_frame_pointer()
            .unwrap_or(stopped(Stop::LostRegisters)),
    }
}

impl Unwinder<'_> {
    /// Returns the callers of the last function that has set the frame pointer. The rest of the
    /// stack proves nothing without a site, because finished calls look the same as running ones.
    fn calls_at_frame_pointer(&self) -> Option<Backtrace> {
        let slot = self.stack.first_link?;
        let call = self.call_before(self.stack.word(slot))?;
        let state = State {
            sp: slot.wrapping_add(4),
            frame_pointer: self.stack.word(slot.wrapping_sub(4)),
            link: None,
        };
        self.elf
            .reserves_frame_pointer()
            .then(|| self.starting_with(call, state))
    }

    /// Returns `call` and its callers. `state` is that of the function that has made the call.
    fn starting_with(&self, call: Call, state: State) -> Backtrace {
        let caller = Caller {
            address: call.address,
            is_interrupted: false,
        };
        let mut found = self.callers_of(caller, state);
        found.callers.insert(0, caller);
        found
    }

    fn callers_of(&self, mut frame: Caller, mut state: State) -> Backtrace {
        let (mut callers, mut has_main) = (Vec::new(), false);
        let mut stop = Some(Stop::Cut);
        for _ in 0..MAX_CALLERS {
            has_main |= self.elf.is_main(frame.address);
            if self.elf.is_entry(frame.address) {
                stop = None;
                break;
            }
            match self.step(frame, state) {
                Ok(Some(next)) => (frame, state) = next,
                end => {
                    stop = end.err();
                    break;
                }
            }
            // libgcc uses call instructions to branch within a function.
            if frame.is_interrupted || !self.elf.is_local_call(frame.address) {
                callers.push(frame);
            }
        }
        let stop = stop.filter(|_| !has_main);
        Backtrace { callers, stop }
    }

    /// Returns the caller of a frame, and its registers, or `None` if it is the first of a task.
    fn step(&self, frame: Caller, state: State) -> Result<Option<(Caller, State)>, Stop> {
        let state = match frame.is_interrupted {
            true => self.leave_interrupted(frame.address, state)?,
            false => self.leave_call(
                frame.address,
                State {
                    link: None,
                    ..state
                },
            )?,
        };
        if let Some(exc_return) = self.exc_return(state.link) {
            return self.leave_exception(exc_return, state).map(Some);
        }
        if self.is_task_exit(state.link) {
            return Ok(None);
        }
        let call = self.call_before(state.link).ok_or(self.missing(state.sp))?;
        if !self.elf.may_reach(call, Some(frame.address)) {
            return Err(Stop::WrongCall);
        }
        let caller = Caller {
            address: call.address,
            is_interrupted: false,
        };
        Ok(Some((caller, state)))
    }

    fn is_task_exit(&self, word: Option<Word>) -> bool {
        let is_exit = |address| self.elf.is_task_exit(address).then_some(());
        match word {
            Some(Word::Whole(address)) => is_exit(address & !self.registers.thumb_bit).is_some(),
            Some(Word::Code(low)) => self.elf.only_address(low, is_exit).is_some(),
            _ => false,
        }
    }

    /// Explains why a word below `end` is not known.
    fn missing(&self, end: u32) -> Stop {
        match self.stack.is_cut_before(end) {
            true => Stop::Cut,
            false => Stop::NoReturnAddress,
        }
    }

    fn call_before(&self, word: Option<Word>) -> Option<Call> {
        match word? {
            Word::Whole(address) => self.elf.call_before(address),
            Word::Code(low) => self.elf.only_address(low, |address| {
                self.elf.call_before(address | self.registers.thumb_bit)
            }),
            _ => None,
        }
    }

    /// Returns the low bits of an EXC_RETURN whose frame is a plain one, in the handler's own
    /// security state.
    fn exc_return(&self, word: Option<Word>) -> Option<u32> {
        let bits = match word? {
            Word::Whole(bits @ 0xffff_ff80..) | Word::Status(bits @ 0x7_ff80..) => bits,
            _ => return None,
        };
        (self.registers.thumb_bit != 0 && matches!(bits & 0x63, 0x61 | 0x20)).then_some(bits)
    }

    fn leave_exception(&self, exc_return: u32, state: State) -> Result<(Caller, State), Stop> {
        let sp = match exc_return & USED_PROCESS_STACK {
            0 => state.sp,
            _ => self.stack.process_sp.ok_or(self.missing(state.sp))?,
        };
        let word = |offset| self.stack.word(sp.wrapping_add(offset));
        let (Some(Word::Code(pc)), Some(Word::Status(xpsr))) = (word(PC_OFFSET), word(XPSR_OFFSET))
        else {
            return Err(self.missing(sp.wrapping_add(FRAME_SIZE)));
        };
        let in_function = |address| self.elf.function(address).map(|_| address);
        let caller = Caller {
            address: self.elf.only_address(pc, in_function).ok_or(Stop::NoRule)?,
            is_interrupted: true,
        };
        let size = FRAME_SIZE
            + FPU_FRAME_SIZE * u32::from(exc_return & HAS_NO_FPU_FRAME == 0)
            + 4 * u32::from(xpsr & XPSR_IS_PADDED != 0);
        let state = State {
            sp: sp.wrapping_add(size),
            link: word(LR_OFFSET),
            ..state
        };
        Ok((caller, state))
    }

    /// Applies the call frame information. `has_link` says whether the link register still holds
    /// the return address if the function has not saved it.
    fn leave(&self, address: u32, state: State, has_link: bool) -> Result<State, Stop> {
        let rule = self.elf.rule(address).ok_or(Stop::NoRule)?;
        let base = match (rule.uses_frame_pointer, state.frame_pointer) {
            (false, _) => state.sp,
            (true, Some(Word::Pointer(pointer))) => pointer,
            // A saved frame pointer may be implied by an entry that did not fit.
            (true, _) if self.stack.is_cut() => return Err(Stop::Cut),
            (true, _) => return Err(Stop::NoReturnAddress),
        };
        let sp = base.wrapping_add_signed(rule.offset);
        let restore = |saved, current| match saved {
            Saved::InRegister => current,
            Saved::At(offset) => self.stack.word(sp.wrapping_add_signed(offset)),
            Saved::Elsewhere => None,
        };
        if rule.link == Saved::Elsewhere || rule.link == Saved::InRegister && !has_link {
            return Err(Stop::NotSaved);
        }
        Ok(State {
            sp,
            frame_pointer: restore(rule.frame_pointer, state.frame_pointer),
            link: restore(rule.link, state.link),
        })
    }

    /// Returns whether the instruction from `start` to `end` is a call that is known to return,
    /// and that has no call frame information.
    fn is_returning_call(&self, start: u32, end: u32) -> bool {
        let call = self.elf.call_before(end | self.registers.thumb_bit);
        call.is_some() && self.elf.is_helper(start) && self.elf.rule(start).is_none()
    }

    fn leave_call(&self, address: u32, state: State) -> Result<State, Stop> {
        match self.leave(address, state, false) {
            // In other code, the call may never return, and be followed by unrelated instructions.
            Err(Stop::NoRule) if self.elf.is_helper(address) => self
                .follow(address.wrapping_add(1), state, &mut false)
                .ok_or(Stop::NoRule),
            result => result,
        }
    }

    fn leave_interrupted(&self, pc: u32, state: State) -> Result<State, Stop> {
        let mut saves_link = false;
        let teardown = self.elf.teardown_before(pc);
        // If the condition was false, the stack does not fit the rest of the block.
        if teardown.is_some() && self.elf.may_be_conditional(pc) {
            return Err(Stop::NoRule);
        }
        if let Some(state) = self.follow(pc, state, &mut saves_link) {
            return Ok(state);
        }
        let rule = self.elf.rule(pc).ok_or(Stop::NoRule)?;
        let is_stale = teardown.is_some_and(|popped| {
            !rule.uses_frame_pointer || popped >> self.registers.frame_pointer & 1 != 0
        });
        if is_stale && rule.start != pc {
            return Err(Stop::NoRule);
        }
        // A function that never returns may make calls without saving the link register.
        let has_link = saves_link
            || teardown.is_some()
            || self.elf.has_just_saved_link(rule.start, pc)
            || !self.elf.makes_calls(pc);
        self.leave(pc, state, has_link)
    }

    /// Looks for a way from `pc` to a return without a call, and returns the registers after it.
    /// Every way leads to the same frame, so the conditions of branches do not matter.
    fn follow(&self, pc: u32, state: State, saves_link: &mut bool) -> Option<State> {
        let (link, frame_pointer) = (self.registers.link, self.registers.frame_pointer);
        let mut first = Path {
            pc,
            sp: state.sp,
            registers: [None; 32],
            loaded: 0,
            stores: Vec::new(),
        };
        first.registers[usize::from(link)] = state.link;
        first.registers[usize::from(frame_pointer)] = state.frame_pointer;
        let (mut paths, mut seen, mut found) = (vec![first], HashSet::new(), None);
        while let Some(mut path) = paths.pop() {
            if !seen.insert(path.pc) || seen.len() > MAX_INSTRUCTIONS {
                continue;
            }
            let address = path.pc;
            let Some((size, effect)) = self.elf.effect(address) else {
                continue;
            };
            path.pc = address.wrapping_add(size);
            let has_loaded = |path: &Path, register: u8| path.loaded >> register & 1 != 0;
            let returns_through = match effect {
                Effect::None => None,
                Effect::Unknown if self.is_returning_call(address, path.pc) => {
                    path.registers[usize::from(link)] = None;
                    None
                }
                Effect::Unknown => continue,
                Effect::Move { to, from } => {
                    let value = path.registers[usize::from(from)];
                    path.registers[usize::from(to)] = value.filter(|_| has_loaded(&path, from));
                    None
                }
                Effect::Branch(target) => {
                    if !self.elf.is_tail_call(address, target) {
                        paths.push(Path {
                            pc: target,
                            ..path.clone()
                        });
                    }
                    None
                }
                Effect::Jump(target) if self.elf.is_tail_call(address, target) => Some(link),
                Effect::Jump(target) => {
                    path.pc = target;
                    None
                }
                Effect::JumpTo(register) => {
                    let has_popped = path.sp.wrapping_sub(state.sp).cast_signed() > 0;
                    if register == link || has_popped && has_loaded(&path, link) {
                        Some(link)
                    } else if has_popped && has_loaded(&path, register) {
                        Some(register)
                    } else {
                        continue; // a `switch`, or a tail call
                    }
                }
                Effect::Stack {
                    is_load,
                    registers,
                    offset,
                    adjustment,
                } => {
                    let mut at = path.sp.wrapping_add_signed(offset);
                    for register in (0..32).filter(|register| registers >> register & 1 != 0) {
                        if is_load {
                            let stored = path.stores.iter().rfind(|store| store.0 == at);
                            path.registers[register] =
                                stored.map_or(self.stack.word(at), |store| store.1);
                        } else {
                            path.stores.push((at, path.registers[register]));
                        }
                        at = at.wrapping_add(4);
                    }
                    path.sp = path.sp.wrapping_add_signed(adjustment);
                    path.loaded |= if is_load { registers } else { 0 };
                    *saves_link |= !is_load && registers >> link & 1 != 0;
                    self.registers.pc.filter(|pc| has_loaded(&path, *pc))
                }
            };
            match returns_through {
                None => paths.push(path),
                Some(register) => {
                    let link = path.registers[usize::from(register)];
                    found = Some(State {
                        sp: path.sp,
                        frame_pointer: path.registers[usize::from(frame_pointer)],
                        link,
                    });
                    // libgcc also pops an address that it has computed, to report a division by 0.
                    if link.is_some() {
                        break;
                    }
                }
            }
        }
        found
    }
}
