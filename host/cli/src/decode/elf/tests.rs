//! Tests `--elf` with a C program compiled for the host. The firmware tests cover Rust and Arm.

use std::io::Write;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use derrno::codes::boot;
use derrno::log::Record;
use derrno::{Domain, Status};
use object::{Object, ObjectSection, ObjectSymbol};
use proptest::prelude::*;

use super::{Firmware, checksum};
use crate::decode::print::Style;
use crate::decode::stream::Counts;
use crate::decode::tests::{Decoded, records};

/// Links a program at a low address, where the line entries of its large discarded function overlap
/// those of real code.
fn compile(name: &str, flags: &str, body: &str) -> &'static [u8] {
    let unused = "v++;\n".repeat(200);
    let assembly =
        r#"__asm__(".pushsection .text.raw,\"ax\"; .globl raw; raw: .long 0; .popsection");"#;
    let source = format!(
        "{assembly}\nvolatile int v;\nvoid unused(void) {{ {unused} }}\n#line 7 \"pump\\033.c\"\nvoid start(void) {{ {body} }}\n"
    );
    let path = std::env::temp_dir().join(format!("derrno-{name}-{}", std::process::id()));
    let mut cc = Command::new("cc");
    cc.args(flags.split_whitespace()).args([
        "-nostdlib",
        "-static",
        "-ffunction-sections",
        "-xc",
        "-",
        "-o",
    ]);
    cc.arg(&path)
        .arg("-Wl,--gc-sections,-e,start,-u,raw,-Ttext=0x400,--build-id=0x0102030405060708");
    let mut child = cc.stdin(Stdio::piped()).spawn().expect("cc starts");
    child
        .stdin
        .take()
        .expect("piped")
        .write_all(source.as_bytes())
        .expect("cc reads the source");
    assert!(child.wait().expect("cc ends").success());
    let bytes = std::fs::read(&path).expect("cc wrote the program");
    std::fs::remove_file(path).expect("the program can be removed");
    bytes.leak()
}

static PROGRAM: LazyLock<&[u8]> = LazyLock::new(|| compile("program", "-g", "v = 1;"));
const BUILD_ID: u32 = 0x0403_0201;

fn address_of(program: &[u8], symbol: &str) -> u32 {
    object::File::parse(program)
        .unwrap()
        .symbol_by_name(symbol)
        .unwrap()
        .address() as u32
}

fn start() -> u32 {
    address_of(&PROGRAM, "start")
}

fn reset(boot: u16, image: u32) -> Record {
    Record {
        boot,
        last_boot: boot,
        ..Record::new(Status::from(boot::RESET_PIN), 0, [1, image])
    }
}

fn error(boot: u16, site: u32) -> Record {
    Record {
        boot,
        last_boot: boot,
        site,
        ..Record::new(Status::new(Domain::ERRNO, 5), 0, [])
    }
}

fn decode(style: Style, firmware: Firmware, records: &[Record]) -> Decoded {
    Decoded::new(style, Some(firmware), |decoder| {
        records
            .iter()
            .for_each(|record| decoder.record(record).unwrap());
        Counts::default()
    })
}

/// Assigns sequence numbers to the records. Returns the call site printed for the last record, and
/// the number of warnings.
fn site(program: &'static [u8], records: &[Record]) -> (String, usize) {
    let mut next = 0;
    let number = |record: &Record| {
        next += record.count;
        Record {
            sequence: next - record.count,
            ..*record
        }
    };
    let records: Vec<_> = records.iter().map(number).collect();
    let decoded = decode(Style::Plain, Firmware::parse(program).unwrap(), &records);
    let line = decoded.output().lines().last().unwrap();
    let site = line
        .split_once(" at ")
        .unwrap()
        .1
        .split_once(": ")
        .unwrap()
        .0;
    (
        site.to_owned(),
        decoded
            .decoder
            .printer
            .firmware
            .as_ref()
            .unwrap()
            .warnings()
            .len(),
    )
}

#[test]
fn a_line_is_certain_only_if_the_image_id_matches() {
    let (line, address) = ("pump\\u{1b}.c:7".to_owned(), format!("{:#010x}", start()));
    let file = object::File::parse(*PROGRAM).unwrap();
    let sum = checksum(file.section_by_name(".text").unwrap().data().unwrap());
    let site = |records: &[Record]| site(*PROGRAM, records);
    assert_eq!(
        site(&[reset(1, BUILD_ID), error(1, start())]),
        (line.clone(), 0)
    );
    assert_eq!(site(&[reset(1, sum), error(1, start())]), (line.clone(), 0));
    assert_eq!(
        site(&[reset(1, 99), error(1, start())]),
        (address.clone(), 1)
    );
    assert_eq!(
        site(&[reset(1, 0), error(1, start())]),
        (format!("{line}?"), 1)
    );
    assert_eq!(
        site(&[reset(1, sum), error(2, start())]),
        (format!("{line}?"), 1)
    );
    assert_eq!(
        site(&[reset(1, 99), error(2, start())]),
        (address.clone(), 1)
    );
    // Records from before and after a firmware update.
    assert_eq!(
        site(&[reset(1, 99), reset(2, sum), error(1, start())]),
        (address, 1)
    );
    assert_eq!(
        site(&[reset(1, 99), reset(2, sum), error(2, start())]),
        (line.clone(), 1)
    );
    let merged = |count| Record {
        count,
        last_boot: 3,
        ..reset(1, sum)
    };
    assert_eq!(site(&[merged(3), error(2, start())]), (line.clone(), 0));
    assert_eq!(
        site(&[merged(2), error(2, start())]),
        (format!("{line}?"), 1)
    );
}

#[test]
fn an_address_without_a_line_stays_an_address() {
    let resolve = |program, address| site(program, &[reset(1, BUILD_ID), error(1, address)]);
    // Only the discarded function has line entries for these two addresses.
    for address in [0x10, address_of(&PROGRAM, "raw")] {
        assert_eq!(resolve(*PROGRAM, address), (format!("{address:#010x}"), 1));
    }
    let nested = format!(
        "{}{}",
        "{ volatile int x = v; ".repeat(250),
        "}".repeat(250)
    );
    for program in [
        compile("stripped", "", "v = 1;"),
        compile("nested", "-g", &nested),
    ] {
        let start = address_of(program, "start");
        assert_eq!(resolve(program, start).0, format!("{start:#010x}"));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_corrupt_elf_file_crashes_nothing(
        changes in prop::collection::vec(any::<(prop::sample::Index, u8)>(), 0..20),
        mut records in prop::collection::vec(records(), 0..8),
        json: bool,
    ) {
        let bytes = PROGRAM.to_vec().leak();
        for (at, value) in changes {
            *at.get_mut(bytes) = value;
        }
        let _ = derrno_codes::custom::load_elf("corrupt", bytes);
        records.insert(0, error(1, start()));
        if let Ok(firmware) = Firmware::parse(bytes) {
            decode(if json { Style::Json } else { Style::Plain }, firmware, &records);
        }
    }
}
