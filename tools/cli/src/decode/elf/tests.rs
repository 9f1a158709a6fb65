//! Tests `--elf` with C programs compiled for the host. The firmware tests cover real crashes.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::LazyLock;

use derrno::codes::{boot, errno};
use derrno::log::{Args, Backtrace, Firmware, Record};
use derrno::{Domain, Status};
use object::{Object, ObjectSymbol};
use proptest::prelude::*;
use sha2::{Digest, Sha256};
use tempfile::TempDir;

use crate::decode::fleet::Collector;
use crate::decode::group::Groups;
use crate::decode::history::Totals;
use crate::decode::images::Images;
use crate::decode::print::Style;
use crate::decode::stream::{Counts, Item};
use crate::decode::tests::{Decoded, numbered, records, repeatable};
use crate::decode::timeline::Timeline;

const CUSTOM: Status = Status::new(Domain::new(0x81), 1);

struct Program(Vec<u8>);

impl Program {
    /// Links a program whose function `start` is on `line`, and whose custom code is called `name`.
    /// Its address is low, so the entries of its large discarded function overlap those of real
    /// code. The function `caller` contains the Thumb instructions `blx r3` and `bx lr`.
    fn compile(flags: &str, line: u32, name: &str, body: &str) -> Program {
        let unused = "bump();\n".repeat(200);
        let table = format!(
            r"domain,domain_number,native,name,kind,message\\npump,0x81,1,{name},io,it failed"
        );
        let source = format!(
            r#"__asm__(".pushsection .text.raw,\"ax\"; .globl raw; raw: .long 0; .popsection");
            __asm__(".pushsection .derrno,\"\"; .asciz \"{table}\"; .popsection");
            volatile int v;
            const char file[] = "pump\033.c";
            __attribute__((always_inline)) static inline void bump(void) {{ v++; }}
            void unused(void) {{ {unused} }}
            #line {line} "pump\033.c"
            void start(void) {{ {body} }}
            void caller(void) {{ __asm__(".balign 4; call: .short 0x4798, 0x4770"); }}"#
        );
        let directory = TempDir::new().unwrap();
        fs::write(directory.path().join("main.c"), source).unwrap();
        let mut cc = Command::new("cc");
        cc.current_dir(&directory)
            .args(["-nostdlib", "-static", "-ffunction-sections", "main.c"])
            .arg(format!(
                "-fdebug-prefix-map={}=/src",
                directory.path().canonicalize().unwrap().display()
            ))
            .arg("-Wl,--gc-sections,-e,start,-u,raw,-u,file,-u,caller,-Ttext=0x400,--build-id")
            .args(flags.split_whitespace());
        assert!(cc.status().expect("cc starts").success());
        let mut bytes = fs::read(directory.path().join("a.out")).unwrap();
        const E_MACHINE: usize = 18;
        bytes[E_MACHINE..][..2].copy_from_slice(&object::elf::EM_ARM.to_le_bytes());
        Program(bytes)
    }

    fn address(&self, symbol: &str) -> u32 {
        let file = object::File::parse(&*self.0).unwrap();
        file.symbol_by_name(symbol).unwrap().address() as u32
    }

    fn image(&self) -> u32 {
        let build_id = object::File::parse(&*self.0).unwrap().build_id().unwrap();
        let sha = Sha256::digest(&self.0);
        u32::from_le_bytes(*build_id.unwrap_or(&sha).first_chunk().unwrap())
    }
}

static OLD: LazyLock<Program> = LazyLock::new(|| Program::compile("-g", 7, "Dry", ""));
static NEW: LazyLock<Program> = LazyLock::new(|| Program::compile("-g", 9, "Hot", ""));
const IN_OLD: &str = "pump:1 Dry at /src/pump\\u{1b}.c:7";
const IN_NEW: &str = "pump:1 Hot at /src/pump\\u{1b}.c:9";

fn unresolved() -> String {
    format!("0x0081:1 at {:#010x}", OLD.address("start"))
}

fn error(image: u32) -> Record {
    Record {
        boot: 1,
        last_boot: 1,
        site: OLD.address("start"),
        firmware: Firmware { version: 1, image },
        ..Record::new(CUSTOM, 0, [])
    }
}

/// The first entry of a backtrace, for an interrupted instruction and a stack pointer of 0.
const INTERRUPTED: u32 = 1 << 20;

fn fault(site: u32, link: u32) -> Record {
    Record {
        status: Status::from_code(boot::FAULT),
        site,
        args: Args::new([2, 0, link, 0]),
        is_fatal: true,
        backtrace: Backtrace::new(&[INTERRUPTED]),
        ..error(OLD.image())
    }
}

/// Writes the programs and an unrelated file to a directory.
fn install(programs: &[&Program]) -> (TempDir, Vec<PathBuf>) {
    let directory = TempDir::new().unwrap();
    fs::write(directory.path().join("README"), "releases").unwrap();
    let write = |(i, program): (usize, &&Program)| {
        let path = directory.path().join(i.to_string());
        fs::write(&path, &program.0).unwrap();
        path
    };
    let paths = programs.iter().enumerate().map(write).collect();
    (directory, paths)
}

fn decode(style: Style, paths: &[PathBuf], assume: bool, records: &[Record]) -> Option<Decoded> {
    Some(Decoded::new(
        style,
        Images::open(paths, assume).ok()?,
        |decoder| {
            records
                .iter()
                .for_each(|record| decoder.record(record).unwrap());
            Counts::default()
        },
    ))
}

/// Returns what is printed for each record with the severity "error".
fn errors_with(paths: &[PathBuf], assume: bool, records: &[Record]) -> Vec<String> {
    let decoded = decode(Style::Plain, paths, assume, records).unwrap();
    let lines = decoded.output().lines();
    lines
        .filter_map(|line| Some(line.split_once(" error   ")?.1.to_owned()))
        .collect()
}

fn errors(programs: &[&Program], records: &[Record]) -> Vec<String> {
    errors_with(&install(programs).1, false, &numbered(records))
}

#[test]
fn the_warning_for_a_shared_number_or_name_identifies_both_tables() {
    let pump = "`pump` (0x81, starting with Dry)";
    for (row, clash) in [
        (
            "radio,0x81,1,Weak",
            Some(("`radio` (0x81, starting with Weak)", "number")),
        ),
        (
            "pump,0x81,1,Weak",
            Some(("`pump` (0x81, starting with Weak)", "number")),
        ),
        (
            "pump,0x82,1,Weak",
            Some(("`pump` (0x82, starting with Weak)", "name")),
        ),
        ("radio,0x82,1,Weak", None),
        ("pump,0x81,1,Dry", None),
    ] {
        let assembly = format!(
            r#".pushsection .derrno
            .asciz "domain,domain_number,native,name,kind,message\n{row},io,it failed"
            .popsection"#
        );
        let program = Program::compile("-g", 7, "Dry", &format!("__asm__({assembly:?});"));
        let (_directory, paths) = install(&[&program]);
        let mut images = Images::open(&paths, false).ok().unwrap();
        let elf = images.select(Some(program.image())).unwrap();
        let expected = clash.map(|(other, what)| {
            let path = paths[0].display();
            format!(
                "{path}: the domains {pump} and {other} have the same {what}; give each its own"
            )
        });
        assert_eq!(Vec::from_iter(images.warnings), expected.as_slice());
        let is_ambiguous = matches!(clash, Some((_, "number")));
        assert_eq!(
            elf.table(Domain::new(0x81)).is_none(),
            is_ambiguous,
            "{row}"
        );
    }
}

#[test]
fn each_record_is_decoded_with_its_own_file_or_with_none() {
    let log = numbered(&[OLD.image(), NEW.image(), OLD.image(), 99, 0, 0].map(error));
    let ((directory, files), none) = (install(&[&OLD, &NEW]), &*unresolved());
    for paths in [&files[..], &[directory.path().to_owned()]] {
        assert_eq!(
            errors_with(paths, false, &log),
            [IN_OLD, IN_NEW, IN_OLD, none, none, none]
        );
        assert!(Images::open(paths, true).is_err());
    }
    let assumed = "pump:1 Dry? at /src/pump\\u{1b}.c:7?";
    assert_eq!(
        errors_with(&files[..1], true, &log),
        [IN_OLD, none, IN_OLD, none, assumed, assumed]
    );
}

#[test]
fn the_image_id_changes_with_a_line_or_a_name_alone() {
    for (line, name, is_same) in [(7, "Dry", true), (8, "Dry", false), (7, "Wet", false)] {
        assert_eq!(
            Program::compile("-g", line, name, "").image() == OLD.image(),
            is_same
        );
    }
}

#[test]
fn a_file_is_also_found_by_its_sha_256_but_never_by_an_ambiguous_id() {
    let [plain, first, stripped, second] = [
        "none -g",
        "0x0102030405 -g",
        "0x0102030405",
        "0x0102030406 -g",
    ]
    .map(|flags| Program::compile(&format!("-Wl,--build-id={flags}"), 7, "Dry", ""));
    let errors = |files: &[&Program]| errors(files, &[error(files[0].image())]);
    assert_eq!(errors(&[&plain]), [IN_OLD]);
    assert_eq!(errors(&[&stripped, &first, &stripped]), [IN_OLD]);
    assert_eq!(errors(&[&first, &second]), [unresolved()]);
}

#[test]
fn an_address_without_a_line_stays_an_address() {
    let nested = "{ volatile int x = v; ".repeat(250) + &"}".repeat(250);
    let (stripped, nested) = (
        Program::compile("", 7, "Dry", ""),
        Program::compile("-g", 7, "Dry", &nested),
    );
    for (program, site, function) in [
        // Only the discarded function has entries for these two addresses.
        (&*OLD, 0x10, ""),
        (&OLD, OLD.address("raw"), ""),
        (&stripped, stripped.address("start"), " in start"),
        (&nested, nested.address("start"), " in start"),
    ] {
        let log = [Record {
            site,
            ..error(program.image())
        }];
        assert_eq!(
            errors(&[program], &log),
            [format!("pump:1 Dry{function} at {site:#010x}")]
        );
    }
}

/// Clang refers to addresses by their index in `.debug_addr`. GCC does not, so the test writes the
/// debug information itself.
#[test]
fn a_discarded_function_with_an_indexed_address_is_never_named() {
    let assembly = r#"
        .pushsection .debug_abbrev
        .byte 1, 0x11, 1, 0x73, 0x17, 0x11, 0x01, 0x12, 0x06, 0, 0 /* unit: addr_base, range */
        .byte 2, 0x2e, 0, 0x03, 0x08, 0x11, 0x1b, 0x12, 0x06, 0, 0 /* function: name, index, size */
        .byte 0
        .popsection
        .pushsection .debug_addr
        .long 2f - 0f; 0: .short 5; .byte 2f - 1f, 0; .dc.a raw + 2; 1: .dc.a unused; 2:
        .popsection
        .pushsection .debug_info
        .long 1f - 0f; 0: .short 5; .byte 1, 2b - 1b; .long 0
        .byte 1; .long 8; .dc.a raw; .long 4
        .byte 2; .asciz "kept"; .byte 0; .long 2
        .byte 2; .asciz "discarded"; .byte 1; .long 0x10000
        .byte 0; 1:
        .popsection"#;
    let program = Program::compile("", 7, "Dry", &format!("__asm__({assembly:?});"));
    let file = object::File::parse(&*program.0.clone().leak()).unwrap();
    let elf = super::Elf::new(file, Vec::new(), |_| {});
    let function = |offset| {
        elf.frames(program.address("raw") + offset)
            .remove(0)
            .function
    };
    assert_eq!([0, 2].map(function), [None, Some("kept".to_owned())]);
}

#[test]
fn a_link_register_is_a_caller_only_if_the_function_returns_to_it() {
    let (start, after_call) = (OLD.address("start"), OLD.address("call") + 3);
    // The instruction after the call is `bx lr`.
    for (site, link, is_caller) in [
        (after_call - 1, after_call, true),
        (after_call - 1, after_call - 1, false),
        (after_call - 1, start | 1, false),
        (after_call - 1, 0xffff_fff9, false),
        (0, after_call, false),
    ] {
        let log = [fault(site, link)];
        let decoded = decode(Style::Plain, &install(&[&OLD]).1, false, &log).unwrap();
        let expected = match is_caller {
            true => "from caller at /src/pump\\u{1b}.c:8".to_owned(),
            false => format!("link register {link:#010x}"),
        };
        let lines: Vec<_> = decoded.output().lines().skip(2).map(str::trim).collect();
        assert_eq!((lines[0], lines.len()), (&*expected, 2), "{log:?}");
    }
}

#[test]
fn an_overflow_follows_the_frame_pointer_only_if_no_function_has_another_use_for_it() {
    // The entries of a lost site, and of a return address that the frame pointer leads to.
    const OUTER: u32 = 3 << 20;
    const LINK: u32 = 128 << 20;
    // The host's assembler requires multiples of 8. A frame pointer is 4 bytes below the link.
    let saves = ".cfi_offset 7, -16; .cfi_offset 14, -8";
    for (directives, has_caller) in [
        ("nop".to_owned(), true),
        (format!("{saves}; .cfi_def_cfa 7, 12"), true),
        (format!("{saves}; .cfi_def_cfa 7, 24"), false),
        (format!("{saves}; .cfi_def_cfa 13, 12"), false),
    ] {
        let body = format!(r#"__asm__("{directives}; nop");"#);
        let program = Program::compile("-g", 7, "Dry", &body);
        let overflow = Record {
            status: Status::from_code(boot::STACK_OVERFLOW),
            backtrace: Backtrace::new(&[OUTER, LINK | (program.address("call") + 2) >> 1]),
            firmware: error(program.image()).firmware,
            ..fault(0, 0)
        };
        let decoded = decode(Style::Plain, &install(&[&program]).1, false, &[overflow]).unwrap();
        let output = decoded.output();
        assert_eq!(output.contains("from caller"), has_caller, "{output}");
    }
}

#[test]
fn a_rust_panic_takes_its_function_from_its_site() {
    for (line, end) in [
        (8, " 1 in caller at pump\\u{1b}.c:8\n"),
        (3, " 1 at pump\\u{1b}.c:3\n"),
    ] {
        let panic = Record {
            status: Status::from_code(boot::PANIC),
            args: Args::new([0, line, OLD.address("file"), 7]),
            ..fault(OLD.address("call"), 0)
        };
        let decoded = decode(Style::Plain, &install(&[&OLD]).1, false, &[panic]).unwrap();
        assert!(decoded.output().contains(end), "{}", decoded.output());
        assert_eq!(decoded.output().contains("from caller"), line != 8);
    }
}

#[test]
fn paths_do_not_show_where_they_were_built() {
    for (prefix, short) in [
        ("/app/", "src/main.rs"),
        ("/build/newlib/../", "newlib/libc/memcpy.S"),
        ("/cargo/registry/src/index/", "heapless-0.9.1/src/vec.rs"),
        ("", "/elsewhere/main.c"),
    ] {
        assert_eq!(
            super::shorten(&format!("{prefix}{short}"), "/app".as_ref()),
            short
        );
    }
}

#[test]
fn a_group_is_new_if_its_function_is_new_but_not_if_its_line_moved() {
    let log = |version, program: &Program, sites: &[&str]| {
        let firmware = Firmware {
            version,
            image: program.image(),
        };
        let log = Vec::from_iter(sites.iter().map(|site| Record {
            status: Status::from_code(errno::EIO),
            site: program.address(site),
            firmware,
            ..error(0)
        }));
        numbered(&log)
    };
    let crash = |site| vec![fault(OLD.address(site), 0)];
    let logs = [
        log(1, &OLD, &["start"]),
        log(2, &NEW, &["start", "caller", "call"]),
        crash("caller"),
        crash("call"),
    ];
    let (_directory, files) = install(&[&OLD, &NEW]);
    let mut images = Images::open(&files, false).ok().unwrap();
    let mut out = Vec::new();
    let mut groups = Groups::new(&mut out, &mut images, false);
    for (device, log) in logs.iter().enumerate() {
        let (mut timeline, mut totals) = (Timeline::default(), Totals::default());
        groups.begin(&device.to_string(), 0);
        for record in log {
            timeline
                .push(Item::Record(record), &mut totals, &mut groups)
                .unwrap();
        }
        timeline.flush(&mut totals, &mut groups).unwrap();
    }
    assert!(groups.finish().is_ok());
    let expected = r"-- version 1: 3 devices
devices   events
      2        2     fatal   boot:17 FAULT in caller at /src/pump\u{1b}.c:8
      1        1     error   errno:5 EIO in start at /src/pump\u{1b}.c:7
-- version 2: 1 device
devices   events
      1        1     error   errno:5 EIO in start at /src/pump\u{1b}.c:9
      1        2 new error   errno:5 EIO in caller at /src/pump\u{1b}.c:10
";
    assert_eq!(String::from_utf8(out).unwrap(), expected);
}

#[test]
fn function_names_do_not_depend_on_the_build() {
    for (symbol, name) in [
        ("_ZN4pump4main17h0123456789abcdefE", "pump::main"),
        ("_ZN4Pump4stopEi.part.0", "Pump::stop"),
        ("f.isra.0", "f"),
    ] {
        assert_eq!(super::demangle(symbol), name);
    }
}

proptest! {
    #![proptest_config(repeatable())]

    #[test]
    fn a_corrupt_elf_file_crashes_nothing(
        changes in prop::collection::vec(any::<(prop::sample::Index, u8)>(), 0..20),
        mut records in prop::collection::vec(records(), 0..8),
        json: bool,
    ) {
        let mut program = Program(OLD.0.clone());
        for (at, value) in changes {
            *at.get_mut(&mut program.0) = value;
        }
        records.splice(..0, [error(0), fault(OLD.address("call") + 2, OLD.address("call") + 3)]);
        let style = if json { Style::Json } else { Style::Plain };
        decode(style, &install(&[&program]).1, true, &records);
    }
}
