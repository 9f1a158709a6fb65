//! Inspects the sections and symbols of ELF files.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;

use object::read::elf::ElfSection32;
use object::{Object as _, ObjectSection as _, ObjectSymbol as _, SectionFlags, elf};

/// A 32-bit ELF file.
pub struct Elf(object::read::elf::ElfFile32<'static>);

impl Elf {
    /// Reads and parses a file.
    pub fn read(path: &Path) -> Elf {
        let bytes =
            std::fs::read(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        // The tests read only a few dozen programs, so leaking the memory is simpler than adding a
        // lifetime parameter.
        let bytes: &'static [u8] = bytes.leak();
        Elf(object::read::elf::ElfFile32::parse(bytes).expect("a 32-bit ELF file"))
    }

    /// Returns whether the file has a section with this name.
    pub fn has_section(&self, name: &str) -> bool {
        self.0.section_by_name(name).is_some()
    }

    /// Returns the contents of a section.
    pub fn section(&self, name: &str) -> &[u8] {
        self.0
            .section_by_name(name)
            .and_then(|section| section.data().ok())
            .unwrap_or_else(|| panic!("no {name}"))
    }

    /// Returns the bytes at an address in flash.
    pub fn bytes_at(&self, address: u32, len: u32) -> Option<&[u8]> {
        self.flash()
            .find_map(|section| section.data_range(address.into(), len.into()).ok()?)
    }

    /// Returns the symbol of the function that contains an address.
    pub fn function_at(&self, address: u32) -> Option<&str> {
        let mut functions = self
            .0
            .symbols()
            .filter(|symbol| symbol.kind() == object::SymbolKind::Text);
        // The lowest bit of a Thumb function's symbol is set.
        functions
            .find(|symbol| u64::from(address).wrapping_sub(symbol.address() & !1) < symbol.size())?
            .name()
            .ok()
    }

    /// Returns the names of all symbols.
    pub fn symbols(&self) -> impl Iterator<Item = &str> {
        self.0.symbols().filter_map(|symbol| symbol.name().ok())
    }

    /// Returns the name of a software division routine, if one is linked. A Cortex-M0 has no divide
    /// instruction.
    pub fn division_routine(&self) -> Option<&str> {
        self.symbols().find(|symbol| {
            ["idiv", "divsi", "divdi"]
                .iter()
                .any(|part| symbol.contains(part))
        })
    }

    /// Returns the size of the sections in flash: code, constants and the initial values of
    /// statics.
    pub fn flash_bytes(&self) -> u64 {
        self.flash().map(|section| section.size()).sum()
    }

    /// Returns the size of `main`, including the function in which `cortex-m-rt` puts its body.
    pub fn main_bytes(&self) -> u64 {
        let is_main = |name: &str| name == "main" || name.contains("__cortex_m_rt_main");
        let named = self
            .0
            .symbols()
            .filter(|symbol| symbol.name().is_ok_and(is_main));
        named.map(|symbol| symbol.size()).sum()
    }

    /// Returns the addresses of a function, or an empty range if the program does not have it.
    pub fn addresses(&self, function: &str) -> Range<u64> {
        self.0.symbol_by_name(function).map_or(0..0, |symbol| {
            let start = symbol.address() & !1; // without the Thumb bit
            start..start + symbol.size()
        })
    }

    /// Returns whether a string occurs in flash.
    pub fn flash_contains(&self, text: &str) -> bool {
        let contains = |bytes: &[u8]| {
            bytes
                .windows(text.len())
                .any(|window| window == text.as_bytes())
        };
        self.flash()
            .any(|section| section.data().is_ok_and(contains))
    }

    /// Returns the size of all statics, including those that are not initialized.
    pub fn ram_bytes(&self) -> u64 {
        let uninitialized = self.0.section_by_name(".uninit");
        self.writable_bytes() + uninitialized.map_or(0, |section| section.size())
    }

    /// Returns the size of the writable statics, excluding the `.uninit` section.
    pub fn writable_bytes(&self) -> u64 {
        ["data", "bss"]
            .iter()
            .filter_map(|name| self.0.section_by_name(&format!(".{name}")))
            .map(|s| s.size())
            .sum()
    }

    /// Returns the number of instructions in the function whose symbol contains `function`.
    pub fn instructions(&self, function: &str) -> u64 {
        let symbol = self
            .0
            .symbols()
            .find(|symbol| symbol.name().is_ok_and(|name| name.contains(function)));
        let symbol = symbol.unwrap_or_else(|| panic!("no function {function}"));
        // The lowest bit of a Thumb function's address is set.
        let (mut at, end) = (
            symbol.address() & !1,
            (symbol.address() & !1) + symbol.size(),
        );
        let section = symbol
            .section_index()
            .and_then(|index| self.0.section_by_index(index).ok());
        let code = section.and_then(|section| section.data_range(at, symbol.size()).ok()?);
        let mut code = code.expect("a function has code").as_chunks().0.iter();
        let arm = self.0.architecture() == object::Architecture::Arm;
        // Mapping symbols mark where literal data starts and where code resumes.
        let mapping_symbols = self
            .0
            .symbols()
            .filter(|symbol| symbol.name().is_ok_and(|name| name.starts_with('$')));
        let mapping_symbols: BTreeMap<_, _> = mapping_symbols
            .map(|symbol| {
                (
                    symbol.address(),
                    symbol.name().is_ok_and(|name| name.starts_with("$d")),
                )
            })
            .collect();
        let mut instructions = 0;
        while at < end {
            let half = code.next().map_or(0, |half| u16::from_le_bytes(*half));
            let is_wide = if arm {
                half >> 11 >= 0b11101
            } else {
                half & 3 == 3
            };
            at += 2;
            if mapping_symbols
                .range(..at)
                .next_back()
                .is_some_and(|(_, constants)| *constants)
            {
                continue;
            }
            instructions += 1;
            if is_wide {
                at += 2;
                code.next();
            }
        }
        instructions
    }

    fn flash(&self) -> impl Iterator<Item = ElfSection32<'static, '_>> {
        self.0.sections().filter(|section| {
            let SectionFlags::Elf { sh_flags } = section.flags() else {
                return false;
            };
            let kind = section.elf_section_header().sh_type.get(self.0.endian());
            sh_flags as u32 & elf::SHF_ALLOC != 0 && kind == elf::SHT_PROGBITS
        })
    }
}
