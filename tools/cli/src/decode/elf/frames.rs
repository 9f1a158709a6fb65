//! Reads the call frame information, which says where a function has saved its caller's registers.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::Range;

use addr2line::gimli::{
    BaseAddresses, CfaRule, CieOrFde, DebugFrame, EhFrame, FrameDescriptionEntry, Register,
    RegisterRule, RunTimeEndian, UnwindContext, UnwindSection,
};
use object::{Object, ObjectSection};

use super::dwarf::Reader;
use crate::decode::cpu::Registers;

/// Where the caller's value of a register is.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::decode) enum Saved {
    InRegister,
    /// At this offset from the caller's stack pointer.
    At(i32),
    Elsewhere,
}

/// The frame of a function at one instruction.
pub(in crate::decode) struct Rule {
    /// The first instruction to which the rule applies.
    pub(in crate::decode) start: u32,
    /// Whether `offset` is relative to the frame pointer, and not to the stack pointer.
    pub(in crate::decode) uses_frame_pointer: bool,
    /// The distance to the caller's stack pointer.
    pub(in crate::decode) offset: i32,
    pub(in crate::decode) link: Saved,
    pub(in crate::decode) frame_pointer: Saved,
}

type Entries = BTreeMap<u32, FrameDescriptionEntry<Reader>>;

/// The entries of one section, by address.
struct Table<S> {
    section: S,
    bases: BaseAddresses,
    entries: Entries,
}

impl<S: UnwindSection<Reader>> Table<S> {
    fn new(section: S, bases: BaseAddresses) -> Table<S> {
        let (mut entries, mut all) = (Entries::new(), section.entries(&bases));
        while let Ok(Some(entry)) = all.next() {
            // The linker leaves the entries of discarded functions at address 0, where they may
            // overlap real code.
            if let CieOrFde::Fde(partial) = entry
                && let Ok(entry) = partial.parse(S::cie_from_offset)
                && let Ok(start @ 2..) = u32::try_from(entry.initial_address())
                && entry.len() != 0
            {
                entries.insert(start & !1, entry);
            }
        }
        Table {
            section,
            bases,
            entries,
        }
    }

    fn entry(&self, address: u32) -> Option<(Range<u32>, &FrameDescriptionEntry<Reader>)> {
        let (start, entry) = self.entries.range(..=address).next_back()?;
        let range = *start..start.checked_add(entry.len().try_into().ok()?)?;
        range.contains(&address).then_some((range, entry))
    }

    fn rule(&self, address: u32, registers: Registers) -> Option<Rule> {
        let (_, entry) = self.entry(address)?;
        let (thumb_bit, mut context) = (entry.initial_address() & 1, UnwindContext::new());
        let address = u64::from(address) + thumb_bit;
        let row = entry
            .unwind_info_for_address(&self.section, &self.bases, &mut context, address)
            .ok()?;
        let CfaRule::RegisterAndOffset { register, offset } = *row.cfa() else {
            return None;
        };
        let saved = |number: u8| match row.register(Register(number.into())) {
            RegisterRule::Undefined | RegisterRule::SameValue => Saved::InRegister,
            RegisterRule::Offset(offset) => offset.try_into().map_or(Saved::Elsewhere, Saved::At),
            _ => Saved::Elsewhere,
        };
        let uses_frame_pointer = register.0 == u16::from(registers.frame_pointer);
        (uses_frame_pointer || register.0 == u16::from(registers.sp)).then_some(Rule {
            start: row.start_address() as u32 & !1,
            uses_frame_pointer,
            offset: offset.try_into().ok()?,
            link: saved(registers.link),
            frame_pointer: saved(registers.frame_pointer),
        })
    }

    fn reserves_frame_pointer(&self, registers: Registers) -> bool {
        let [pointer, link] = [registers.frame_pointer, registers.link].map(|n| Register(n.into()));
        let mut context = UnwindContext::new();
        self.entries.values().all(|entry| {
            let Ok(mut rows) = entry.rows(&self.section, &self.bases, &mut context) else {
                return false;
            };
            // A function can change the register only if it saves it.
            let mut is_saved = false;
            while let Ok(Some(row)) = rows.next_row() {
                is_saved |= matches!(row.register(pointer), RegisterRule::Offset(_));
                if let CfaRule::RegisterAndOffset { register, offset } = *row.cfa()
                    && let RegisterRule::Offset(slot) = row.register(link)
                    && register == pointer
                    && offset.checked_add(slot) == Some((-registers.link_to_frame_pointer).into())
                {
                    return true;
                }
            }
            !is_saved
        })
    }
}

/// The call frame information of a program.
pub(in crate::decode) struct Frames {
    debug: Table<DebugFrame<Reader>>,
    eh: Table<EhFrame<Reader>>,
    reserves_frame_pointer: OnceCell<bool>,
}

impl Frames {
    pub(super) fn load(file: &object::File<'static>) -> Frames {
        let section = |name| {
            let section = file.section_by_name(name);
            let found = section.and_then(|section| Some((section.data().ok()?, section.address())));
            found.unwrap_or_default()
        };
        let mut debug = DebugFrame::new(section(".debug_frame").0, RunTimeEndian::Little);
        let (data, address) = section(".eh_frame");
        let mut eh = EhFrame::new(data, RunTimeEndian::Little);
        let address_size = if file.is_64() { 8 } else { 4 };
        debug.set_address_size(address_size);
        eh.set_address_size(address_size);
        Frames {
            debug: Table::new(debug, BaseAddresses::default()),
            eh: Table::new(eh, BaseAddresses::default().set_eh_frame(address)),
            reserves_frame_pointer: OnceCell::new(),
        }
    }

    /// Returns the addresses that are described together with `address`.
    pub(in crate::decode) fn range(&self, address: u32) -> Option<Range<u32>> {
        Some(self.debug.entry(address).or(self.eh.entry(address))?.0)
    }

    pub(in crate::decode) fn rule(&self, address: u32, registers: Registers) -> Option<Rule> {
        let rule = self.debug.rule(address, registers);
        rule.or_else(|| self.eh.rule(address, registers))
    }

    pub(super) fn reserves_frame_pointer(&self, registers: Registers) -> bool {
        *self.reserves_frame_pointer.get_or_init(|| {
            self.debug.reserves_frame_pointer(registers)
                && self.eh.reserves_frame_pointer(registers)
        })
    }
}
