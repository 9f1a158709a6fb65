//! Reads the entries of a backtrace, which WIRE.md specifies.

use std::collections::HashMap;

use derrno::log::{MAX_ARGS, MAX_BACKTRACE, Record};

/// An entry keeps only these bits of an address.
pub(super) const ADDRESS_MASK: u32 = (1 << 21) - 1;

// The tags of markers.
const INTERRUPTED: u32 = 1;
const CALL: u32 = 2;
const OUTER: u32 = 3;
const FRAME_POINTER: u32 = 4;
const PROCESS_STACK: u32 = 5;
const SKIP: u32 = 6;

// The tags of words, to which the gap is added.
const DATA: u32 = 8;
const CODE: u32 = 64;
const LINK: u32 = 128;
const FRAME: u32 = 192;

/// What is known about a register or a word of the stack.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Word {
    /// All the bits of a register.
    Whole(u32),
    /// The low bits of an address in the code, without the Thumb bit.
    Code(u32),
    /// The low bits of an address in a stack.
    Pointer(u32),
    /// The low bits of an EXC_RETURN or an xPSR.
    Status(u32),
}

/// What the site of a crash is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Start {
    /// An instruction that has not completed.
    Interrupted,
    /// The last two bytes of a call.
    Call,
    /// The site and the stack pointer were lost.
    Unknown,
}

/// The words that a device kept of its stacks. Addresses have only the bits of [`ADDRESS_MASK`].
#[derive(Debug)]
pub(super) struct Stack {
    pub(super) start: Start,
    pub(super) sp: u32,
    pub(super) frame_pointer: Option<u32>,
    /// The pointer of the process stack, if the crash occurred on the main stack.
    pub(super) process_sp: Option<u32>,
    /// The address of the return address to which the frame pointer leads.
    pub(super) first_link: Option<u32>,
    words: HashMap<u32, Word>,
    /// The address of the last word, if the device may have run out of room there.
    cut_at: Option<u32>,
}

/// Returns the entries of a crash, given the attachments that preceded it.
pub(super) fn entries(crash: &Record, attachments: &[Record]) -> Vec<u32> {
    let mut entries = crash.backtrace.to_vec();
    for index in 0.. {
        let is_next = |piece: &&Record| piece.backtrace_piece(crash) == Some(index);
        match attachments.iter().rfind(is_next) {
            Some(piece) if entries.len() == MAX_BACKTRACE + index * (MAX_ARGS + MAX_BACKTRACE) => {
                entries.extend(piece.args.iter().chain(&*piece.backtrace));
            }
            _ => break,
        }
    }
    entries
}

impl Stack {
    /// Returns `None` if there are no entries, or if they start in an unknown way.
    /// `link_to_pointer` is the distance from a saved return address to its frame pointer.
    pub(super) fn parse(entries: &[u32], link_to_pointer: i32) -> Option<Stack> {
        let mut fields = entries
            .iter()
            .map(|entry| (entry >> 20, entry << 1 & ADDRESS_MASK));
        let (start, sp) = match fields.next()? {
            (INTERRUPTED, sp) => (Start::Interrupted, sp),
            (CALL, sp) => (Start::Call, sp),
            (OUTER, sp) => (Start::Unknown, sp),
            _ => return None,
        };
        let mut stack = Stack {
            start,
            sp,
            frame_pointer: None,
            process_sp: None,
            first_link: None,
            words: HashMap::new(),
            cut_at: None,
        };
        let (mut at, mut last_link) = (sp, None::<u32>);
        for (tag, value) in fields {
            let kind = match tag {
                DATA..CODE => DATA,
                CODE..256 => tag & FRAME,
                _ => tag,
            };
            at = (at + 4 * (tag - kind)) & ADDRESS_MASK;
            let is_consistent = match kind {
                FRAME_POINTER => {
                    stack.frame_pointer = Some(value);
                    true
                }
                PROCESS_STACK | SKIP => {
                    at = value;
                    stack.process_sp = stack.process_sp.or((kind == PROCESS_STACK).then_some(at));
                    true
                }
                DATA if value & 2 == 0 => stack.set(at, Word::Pointer(value)),
                DATA => stack.set(at, Word::Status(value >> 2)),
                CODE => stack.set(at, Word::Code(value)),
                FRAME => {
                    stack.set(at.wrapping_sub(4), Word::Pointer((at + 4) & ADDRESS_MASK))
                        && stack.set(at, Word::Code(value))
                }
                LINK => {
                    let pointer = at.wrapping_add_signed(link_to_pointer) & ADDRESS_MASK;
                    if last_link.is_none() {
                        (stack.frame_pointer, stack.first_link) = (Some(pointer), Some(at));
                    }
                    let saved = last_link.replace(at).map(|link| link.wrapping_sub(4));
                    saved.is_none_or(|saved| stack.set(saved, Word::Pointer(pointer)))
                        && (value == 0 || stack.set(at, Word::Code(value)))
                }
                _ => false,
            };
            if !is_consistent {
                break;
            }
        }
        // A record is full, or a piece has lost all but its arguments.
        let is_cut = matches!(
            entries.len() % (MAX_ARGS + MAX_BACKTRACE),
            0 | MAX_BACKTRACE
        );
        stack.cut_at = (is_cut && entries.last() != Some(&0)).then_some(at);
        Some(stack)
    }

    /// Returns `false`, and forgets the word, if it has another value already. The addresses of two
    /// stacks may have the same low bits.
    fn set(&mut self, address: u32, word: Word) -> bool {
        let address = address & ADDRESS_MASK;
        if self
            .words
            .insert(address, word)
            .is_some_and(|old| old != word)
        {
            self.words.remove(&address);
            return false;
        }
        true
    }

    pub(super) fn word(&self, address: u32) -> Option<Word> {
        self.words.get(&(address & ADDRESS_MASK)).copied()
    }

    /// Returns whether the device may have had no room for more entries.
    pub(super) fn is_cut(&self) -> bool {
        self.cut_at.is_some()
    }

    /// Returns whether the device may have had no room for the words up to `end`.
    pub(super) fn is_cut_before(&self, end: u32) -> bool {
        let is_above = |last: u32| end.wrapping_sub(last) & ADDRESS_MASK <= ADDRESS_MASK / 2;
        self.cut_at.is_some_and(is_above)
    }
}

#[cfg(test)]
mod tests {
    use derrno::codes::boot;
    use derrno::log::{Args, Event, Memory, Record};
    use derrno::{Severity, Status};

    use super::entries;

    /// Returns the records of a crash whose 44 entries count up from `first`.
    fn crash(identity: u32, time: u32, first: u32) -> Vec<Record> {
        let memory = Memory::<4>::new();
        let (journal, code) = (memory.raw(), Status::from_code(boot::FAULT));
        let event = Event::new(code, Severity::FATAL, 8, time, Args::new([identity]));
        journal.recover();
        journal.log_crash(&event, &Vec::from_iter(first..first + 44));
        let next = || journal.peek().filter(|it| journal.confirm(it.sequence));
        std::iter::from_fn(next).collect()
    }

    #[test]
    fn a_backtrace_continues_only_with_its_own_pieces_and_never_across_a_gap() {
        let [last, middle, own] = crash(16, 5, 100)[..] else {
            panic!("a crash has two pieces")
        };
        let (later, other) = (crash(16, 6, 200), crash(32, 5, 300));
        for (pieces, len) in [
            (&[last, middle][..], 44),
            (&[middle, later[0], other[0]], 28),
            (&[last, later[1], other[1]], 12),
        ] {
            assert_eq!(entries(&own, pieces), Vec::from_iter(100..100 + len));
        }
    }
}
