//! Tests logging codes with defmt, and sharing one serial port between defmt and derrno. The real
//! `defmt-print` decodes the output.

use derrno::{Domain, Status};
use derrno_tests::board::{self, BOARDS, assert_no_panic_heap_or_state};
use derrno_tests::elf::Elf;
use derrno_tests::workspace::read;

use super::crashes::{as_recommended, assert_in_order, decoded};

/// The lines that tests/programs/firmware/rust/src/bin/shared_uart.rs logs after the listed codes.
const LAST_LINES: [&str; 8] = [
    "WARN  zookeeper:-101 NONODE: not_found (advice: fix_request, effect: not_applied, severity: warning, origin: server, lost: nothing)",
    "WARN  errno:111@1+sent_once+not_sent (errno:111 ECONNREFUSED): unavailable (advice: backoff, effect: not_applied, severity: warning, origin: transport, lost: nothing)",
    "ERROR zookeeper:-9999: unknown (advice: stop, effect: maybe_applied, doubt: unknown, severity: error, origin: unknown, lost: nothing, unlisted)",
    "ERROR sqlstate:0x3039: unknown (advice: stop, effect: maybe_applied, doubt: unknown, severity: error, origin: unknown, lost: nothing, unlisted)",
    "ERROR 0x0081:7@2: unknown (advice: stop, effect: maybe_applied, doubt: unknown, severity: error, origin: unknown, lost: nothing, unlisted)",
    "ERROR 0x007f:-1: unknown (advice: stop, effect: maybe_applied, doubt: unknown, severity: error, origin: unknown, lost: nothing, unlisted)",
    "INFO  errno:110 ETIMEDOUT at 1.234",
    "INFO  errno:110 ETIMEDOUT [3, 4] at 1.234 in boot 1, 5 times until 9.000 in boot 2, from 0x00004321, after 6 dropped events",
];

fn listed_codes() -> Vec<Status> {
    let natives = (-300..=2100)
        .chain(10_000..10_200)
        .chain(0x100_0000..0x100_0100);
    let sample = |domain: &'static Domain| {
        let codes = natives.clone().map(|native| Status::new(*domain, native));
        codes
            .filter(|code| !code.verdict().is_unlisted())
            .step_by(9)
    };
    Domain::ALL
        .iter()
        .filter(|domain| **domain != Domain::BOOT)
        .flat_map(sample)
        .collect()
}

#[test]
fn defmt_prints_names_that_are_not_in_flash_and_shares_a_uart_with_frames() {
    let board = &BOARDS[0];
    let program = board.build().join("shared_uart");
    assert_no_panic_heap_or_state("shared_uart", &program);
    assert!(
        !["NONODE", "ETIMEDOUT", "zookeeper"]
            .iter()
            .any(|name| Elf::read(&program).flash_contains(name))
    );
    let (serial, codes) = (board.run(&program).serial, listed_codes());

    // A derrno frame must neither appear as a defmt line nor corrupt one.
    let printed = board::defmt(&serial, &program);
    let lines: Vec<_> = printed.lines().collect();
    for (line, code) in lines.iter().zip(&codes) {
        assert_eq!(*line, format!("ERROR {code} 1000"));
    }
    assert_eq!(lines[codes.len()..], LAST_LINES);
    // The tool doubts the first line, because an earlier copy can cause "not found".
    for line in &lines[codes.len() + 1..] {
        if let Some((_, effect)) = line.split_once("effect: ") {
            let found = derrno_text::recognize(line.as_bytes());
            assert!(
                effect.starts_with(found[0].verdict().effect().name()),
                "{line}"
            );
        }
    }

    let decoded = board::decode(&serial);
    let (events, records) = (codes.len(), codes.len());
    let summary: Vec<_> = decoded
        .lines()
        .filter(|line| line.starts_with("derrno: "))
        .collect();
    assert!(
        summary[0].contains(&format!(" {events} events in {records} records")),
        "{summary:?}"
    );
    assert!(
        summary[0].ends_with("bytes of defmt") && !summary[0].contains("text"),
        "{summary:?}"
    );
    assert!(
        summary.len() == 2 && summary[1].contains("no event is missing"),
        "{summary:?}"
    );

    // The defmt message for a code consists of the code, a timestamp, one argument and a delimiter.
    let pieces = serial
        .split(|byte| *byte == 0)
        .filter(|piece| piece.last().is_some_and(|last| *last != 0xff));
    let longest = pieces
        .take(codes.len())
        .map(|piece| piece.len() + 1)
        .max()
        .expect("there are lines");
    println!(
        "{} codes through defmt, at most {longest} bytes each",
        codes.len()
    );
    assert!(longest <= 16, "{longest} bytes");
}

#[test]
fn the_short_rust_examples_of_the_guide_run() {
    let source = ["guide", "modules", "probe"]
        .map(|name| read(&format!("tests/programs/firmware/rust/src/bin/{name}.rs")))
        .concat();
    let guide = read("docs/FIRMWARE.md");
    let mut examples: Vec<_> = guide
        .split("```")
        .filter_map(|block| block.strip_prefix("rust\n"))
        .collect();
    // The first block is the embassy application, which has a test of its own. Its loop also runs
    // here, because that test passes without a flush.
    let start = examples[0].find("while let").expect("the loop");
    let end = examples[0].rfind("Timer::").expect("the pause after it");
    examples[0] = &examples[0][start..end];
    let unindented = |text: &str| text.lines().map(str::trim).collect::<String>();
    for example in examples {
        assert!(
            unindented(&source).contains(&unindented(example)),
            "copy this example to guide.rs and call it:\n{example}"
        );
    }

    let program = as_recommended(&BOARDS[1], "guide");
    let serial = BOARDS[1].run(&program).serial;
    let printed = board::defmt(&serial, &program);
    let warning = "WARN  read failed: errno:5 EIO";
    assert!(
        printed.starts_with(warning) && guide.contains(warning),
        "{printed}"
    );
    // The first crash is sent through defmt, and the others in binary frames.
    let log = decoded(&program, &[printed.as_bytes(), &serial].concat());
    let crash = [
        "PANIC version 7",
        "read_sensor at",
        "the sensor is missing",
        "from guide::poll at",
        "main at",
    ];
    assert_in_order(&log, &crash.repeat(3));
    assert_in_order(&log, &["RESET_POWER_ON", "boot 7", "no event is missing"]);
}
