//! Makes a Rust program and a C program fail in every way, and checks what `derrno decode` prints.

use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::block;
use derrno_tests::board::{BOARDS, Board, cross_cargo, target};
use derrno_tests::workspace::{prepared, root, run, scratch, stdout, tool};

use super::c_logger::{link, program, with_freertos, words};

/// The functions that lead to every failure, innermost first.
const CALLERS: [&str; 5] = ["level_1", "level_2", "level_3", "level_4", "level_5"];

/// The crashes in order, each with its innermost functions and their callers.
const CRASHES: [(&str, &[&str], &[&str]); 6] = [
    ("FAULT", &["call_null"], &CALLERS),
    ("FAULT", &["memcpy", "copy_packet"], &CALLERS),
    ("PANIC", &["check_level"], &CALLERS),
    // A large frame and a recursion may leave no room for the processor's registers.
    ("STACK_OVERFLOW", &[], &[]),
    ("STACK_OVERFLOW", &[], &[]),
    ("WATCHDOG", &["hang"], &CALLERS),
];

/// Runs the program, which ends with a power cut, runs it again, and decodes both captures.
fn decoded_log(board: &Board, elf: &Path) -> String {
    decoded(
        elf,
        &[board.run(elf).serial, board.run(elf).serial].concat(),
    )
}

/// Saves a capture beside the program, and returns what `derrno decode --elf` prints for it.
pub(super) fn decoded(elf: &Path, serial: &[u8]) -> String {
    let capture = elf.with_extension("serial");
    std::fs::write(&capture, serial).expect("the directory is writable");
    let mut decode = Command::new(tool());
    decode.current_dir(root("tests/programs/firmware/logger"));
    let output = run(decode.arg("decode").arg("--elf").arg(elf).arg(capture));
    String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8")
}

pub(super) fn assert_in_order(text: &str, parts: &[&str]) {
    parts.iter().fold(text, |rest, part| {
        let found = rest.split_once(part);
        found
            .unwrap_or_else(|| panic!("`{part}` is missing or out of order in:{text}"))
            .1
    });
}

/// Returns the decoded log.
fn assert_every_failure_is_explained(board: &Board, elf: &Path) -> String {
    let log = decoded_log(board, elf);
    println!("{}:\n{log}", elf.display());
    let mut boots = log.split("-- boot").skip(1);
    let mut next_boot = || boots.next().expect("another boot");
    for (cause, functions, callers) in CRASHES {
        let cause = format!(" {cause} version 7");
        let mut expected = vec!["EIO", &cause];
        expected.extend(functions.iter().chain(callers));
        if !functions.is_empty() {
            expected.extend([" at ", "failures."]);
        }
        let lines = next_boot();
        assert_in_order(lines, &expected);
        if cause.contains("WATCHDOG") {
            let record = lines.lines().find(|line| line.contains(&cause));
            assert!(
                record.is_some_and(|line| line.contains("hang at")),
                "{lines}"
            );
        }
    }
    assert_in_order(next_boot(), &["RESET_WATCHDOG version 7"]);
    assert_in_order(next_boot(), &["RESET_POWER_ON version 7"]);
    assert!(log.contains("lost power"));
    let mut group = Command::new(tool());
    group.args(["decode", "--group", "--elf"]).arg(elf);
    let groups = stdout(group.arg(elf.with_extension("serial")));
    let hang = groups.lines().find(|line| line.contains(" WATCHDOG in "));
    assert!(
        hang.is_some_and(|line| !line.contains("hang at")),
        "a hang is grouped by its function:\n{groups}"
    );
    log
}

/// Builds a Rust program with the options and the memory layout that the guide recommends.
pub(super) fn as_recommended(board: &Board, name: &str) -> PathBuf {
    with_debug_info(board, name, board.target.starts_with("riscv"))
}

/// Frame pointers apply to every crate, so forcing them costs another build of the dependencies.
pub(super) fn with_debug_info(board: &Board, name: &str, force_frame_pointers: bool) -> PathBuf {
    let flip_link = prepared("tools/bin/flip-link", "setup-verify");
    let mut path = std::env::var_os("PATH").expect("PATH is set");
    path.push(":");
    path.push(flip_link.parent().expect("a directory"));
    let mut cargo = cross_cargo(board.target, "rustc");
    cargo
        .current_dir(root("tests/programs/firmware/rust"))
        .env("PATH", &path);
    if force_frame_pointers {
        cargo.env("RUSTFLAGS", "-Cforce-frame-pointers=yes");
    }
    let feature = if name == "probe" { name } else { "crashes" };
    cargo.args(words(&format!(
        "--release --bin {name} --features {feature} -- -g -Cstrip=none"
    )));
    // The RISC-V board's linker script puts the stack first.
    if board.target.starts_with("thumb") {
        cargo.arg("-Clinker=flip-link");
    }
    // The guide recommends this for defmt. With LTO, it is enough to pass it to the last crate.
    if name == "assertions" {
        cargo.arg("-Cllvm-args=-enable-tail-merge=false");
    }
    run(&mut cargo);
    target().join(format!("firmware/{}/release/{name}", board.target))
}

#[test]
fn every_failure_in_rust_is_decoded_with_its_cause_version_and_callers() {
    for board in &BOARDS {
        let elf = as_recommended(board, "failures");
        let log = assert_every_failure_is_explained(board, &elf);
        // A Cortex-M loses the address of the function with the large frame, but not its caller's.
        let (_, large_frame) = log.split_once("STACK_OVERFLOW").expect("checked above");
        let is_innermost =
            |line: &str| line.contains("use_large_buffer") || line.contains(CALLERS[0]);
        assert!(large_frame.lines().take(3).any(is_innermost));
        assert_in_order(large_frame, &["STACK_OVERFLOW", "recurse", "failures.rs"]);
    }
}

#[test]
fn every_failure_in_c_is_decoded_with_its_cause_version_and_callers() {
    let freertos = with_freertos("-DWITH_FREERTOS");
    let [.., log] = [
        ("cortex-m0", words("-Os")),
        ("cortex-m3", words("-O2 -flto")),
        ("cortex-m3", freertos),
    ]
    .map(|(cpu, flags)| {
        let out = scratch("logger-failures");
        let elf = link(&out, cpu, &program("failures"), "errno --log", &flags);
        assert_every_failure_is_explained(&BOARDS[1], &elf)
    });
    // The kernel notices the recursion while there is still room for the registers.
    assert_in_order(&log, &["STACK_OVERFLOW", "recurse", "failures.c"]);
    let lines = log
        .split_inclusive('\n')
        .skip_while(|line| !line.contains("in memcpy"));
    let excerpt = format!("```text\n{}```\n", lines.take(4).collect::<String>());
    let letters = |text: &str| text.replace(|c: char| !c.is_alphabetic(), "");
    block::check("docs/FIRMWARE.md", "backtrace", &excerpt, |shown, now| {
        letters(shown) == letters(now)
    });
}
