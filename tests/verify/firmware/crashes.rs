//! Makes a Rust program and a C program fail in every way, and checks what `derrno decode` prints.

use std::path::Path;
use std::process::Command;

use derrno_tests::board::{BOARDS, Board, cross_cargo, target};
use derrno_tests::workspace::{prepared, root, run, scratch, tool};

use super::c_logger::{link, program, with_freertos, words};

/// The functions that lead to every failure, innermost first.
const CALLERS: [&str; 6] = [
    "level_1", "level_2", "level_3", "level_4", "level_5", "level_6",
];

/// The crashes in order, each with the functions that must precede [`CALLERS`].
const CRASHES: [(&str, Option<&[&str]>); 6] = [
    ("FAULT", Some(&["call_null"])),
    ("FAULT", Some(&["memcpy", "copy_packet"])),
    ("PANIC", Some(&["check_level"])),
    // A single frame that is larger than the stack is full of stale return addresses.
    ("STACK_OVERFLOW", None),
    ("STACK_OVERFLOW", Some(&["recurse"])),
    ("WATCHDOG", Some(&["hang"])),
];

/// Runs the program, which ends with a power cut, runs it again, and decodes both captures.
fn decoded_log(board: &Board, elf: &Path) -> String {
    let capture = elf.with_extension("serial");
    let serial = [board.run(elf).serial, board.run(elf).serial].concat();
    std::fs::write(&capture, serial).expect("the directory is writable");
    let mut decode = Command::new(tool());
    let output = run(decode.arg("decode").arg("--elf").arg(elf).arg(capture));
    String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8")
}

fn assert_in_order(text: &str, parts: &[&str]) {
    parts.iter().fold(text, |rest, part| {
        let found = rest.split_once(part);
        found
            .unwrap_or_else(|| panic!("`{part}` is missing or out of order in:{text}"))
            .1
    });
}

fn assert_every_failure_is_explained(board: &Board, elf: &Path) {
    let log = decoded_log(board, elf);
    println!("{}:\n{log}", elf.display());
    let mut boots = log.split("-- boot").skip(1);
    let mut next_boot = || boots.next().expect("another boot");
    for (cause, functions) in CRASHES {
        let cause = format!(" {cause} version 7");
        let mut expected = vec!["EIO", &cause];
        if let Some(functions) = functions {
            expected.extend(functions.iter().chain(&CALLERS));
            expected.push(" at ");
            expected.push("failures.");
        }
        assert_in_order(next_boot(), &expected);
    }
    assert_in_order(next_boot(), &["RESET_WATCHDOG version 7"]);
    assert_in_order(next_boot(), &["RESET_POWER_ON version 7"]);
    assert!(log.contains("lost power"));
}

#[test]
fn every_failure_in_rust_is_decoded_with_its_cause_version_and_callers() {
    let flip_link = prepared("tools/bin/flip-link", "setup-verify");
    let mut path = std::env::var_os("PATH").expect("PATH is set");
    path.push(":");
    path.push(flip_link.parent().expect("a directory"));
    for board in &BOARDS {
        let mut cargo = cross_cargo(board.target, "rustc");
        cargo
            .current_dir(root("tests/firmware/rust"))
            .env("PATH", &path);
        cargo.args(words(
            "--release --bin failures --features failures -- -g -Cstrip=none",
        ));
        // The RISC-V board's linker script puts the stack first.
        if board.target.starts_with("thumb") {
            cargo.arg("-Clinker=flip-link");
        }
        run(&mut cargo);
        let elf = target().join(format!("firmware/{}/release/failures", board.target));
        assert_every_failure_is_explained(board, &elf);
    }
}

#[test]
fn every_failure_in_c_is_decoded_with_its_cause_version_and_callers() {
    let freertos = with_freertos("-DWITH_FREERTOS -DconfigCHECK_FOR_STACK_OVERFLOW=2");
    for (cpu, flags) in [
        ("cortex-m0", words("-Os")),
        ("cortex-m3", words("-O2 -flto")),
        ("cortex-m3", freertos),
    ] {
        let out = scratch("logger-failures");
        let elf = link(&out, cpu, &program("failures"), "errno --log", &flags);
        assert_every_failure_is_explained(&BOARDS[1], &elf);
    }
}
