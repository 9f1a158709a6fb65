//! Compares the backtraces of crashes at random instructions with gdb's.
//!
//! QEMU counts instructions instead of time, so every run samples the same instructions.

use std::path::Path;
use std::process::Command;

use derrno::log::MAX_BACKTRACE;
use derrno_tests::block;
use derrno_tests::board::{BOARDS, Board};
use derrno_tests::cargo::crate_source;
use derrno_tests::workspace::{root, scratch, stdout, tool};
use serde_json::Value;

use super::c_logger::{link, program, words};
use super::crashes::{as_recommended, with_debug_info};

const SAMPLES: usize = 100;
const MAX_FALSE_PERCENT: usize = 2;
const MIN_SHOWN_PERCENT: usize = 90;

/// Numbers of frames.
#[derive(Debug, Default)]
struct Score {
    /// The callers up to `main`, where gdb normally stops, as far as they fit in a record.
    real: usize,
    real_and_shown: usize,
    unmarked: usize,
    unmarked_and_false: usize,
    marked: usize,
    marked_and_false: usize,
}

fn compare(name: &str, board: &Board, elf: &Path) -> Score {
    let serial = scratch("backtraces").join("serial");
    let qemu = format!(
        "{} -display none -monitor none -icount shift=6,sleep=off -S -gdb stdio \
         -semihosting-config enable=on,target=native -serial 'file:{}' -kernel '{}'",
        board.emulator(),
        serial.display(),
        elf.display()
    );
    let mut gdb = Command::new("timeout");
    gdb.args(words("600 gdb-multiarch -q -nx -batch -x"))
        .args([&root("tests/programs/firmware/unwind.py"), elf])
        .envs([("QEMU", qemu), ("SAMPLES", SAMPLES.to_string())]);
    let truth = stdout(&mut gdb);
    let truth = Vec::from_iter(
        truth
            .lines()
            .filter_map(|line| line.strip_prefix("frames ")),
    );

    let mut decode = Command::new(tool());
    let log = stdout(
        decode
            .args(["decode", "--json", "--elf"])
            .args([elf, &serial]),
    );
    let records = log
        .lines()
        .map(|line| serde_json::from_str(line).expect("JSON"));
    let crashes = Vec::from_iter(records.filter(|record: &Value| record["name"] == "FAULT"));
    assert_eq!(crashes.len(), truth.len(), "{name}");

    let (mut score, mut samples) = (Score::default(), 0);
    for (crash, line) in crashes.iter().zip(truth) {
        let numbers = line
            .split(' ')
            .map(|word| word.parse::<u64>().expect("a number"));
        let [site, depth, ref real @ ..] = Vec::from_iter(numbers)[..] else {
            panic!("{line}")
        };
        assert_eq!(crash["site"], site, "{name}");
        if depth == 0 {
            continue;
        }
        // Inlined functions repeat an address. That of a caller is the last byte of its call.
        let frames = crash["backtrace"].as_array().expect("a list").iter();
        let frames = frames
            .filter(|frame| frame["address"] != site)
            .map(|frame| {
                let address = frame["address"].as_u64().expect("an address");
                (address + 1, frame["confirmed"] == true)
            });
        let mut shown = Vec::from_iter(frames);
        shown.dedup();
        for (address, is_confirmed) in &shown {
            let (all, wrong) = match is_confirmed {
                true => (&mut score.unmarked, &mut score.unmarked_and_false),
                false => (&mut score.marked, &mut score.marked_and_false),
            };
            *all += 1;
            *wrong += usize::from(!real.contains(address));
        }
        for address in real.iter().take(MAX_BACKTRACE.min(depth as usize)) {
            score.real += 1;
            score.real_and_shown += usize::from(shown.iter().any(|frame| frame.0 == *address));
        }
        samples += 1;
    }
    assert_eq!(
        samples, SAMPLES,
        "{name}: gdb rarely unwinds as far as main"
    );
    score
}

#[test]
fn the_callers_are_those_that_gdb_finds() {
    let mut table = String::from(
        "| callers | real | shown | unmarked | of those, false | marked | of those, false |\n\
         | --- | --- | --- | --- | --- | --- | --- |\n",
    );
    let mut check = |label: &str, board: &Board, elf: &Path, must_be_complete: bool| {
        let score = compare(label, board, elf);
        let is_true = 100 * score.unmarked_and_false <= MAX_FALSE_PERCENT * score.unmarked;
        let is_complete = 100 * score.real_and_shown >= MIN_SHOWN_PERCENT * score.real
            && score.marked < score.unmarked;
        assert!(
            is_true && (is_complete || !must_be_complete),
            "{label}: {score:?}"
        );
        table += &format!(
            "| {label} | {} | {} | {} | {} | {} | {} |\n",
            score.real,
            score.real_and_shown,
            score.unmarked,
            score.unmarked_and_false,
            score.marked,
            score.marked_and_false
        );
    };

    let [m0, m3, _, riscv] = &BOARDS;
    for (label, board) in [
        ("Rust, Cortex-M0", m0),
        ("Rust, Cortex-M3", m3),
        ("Rust, RISC-V", riscv),
    ] {
        check(label, board, &as_recommended(board, "workload"), true);
    }
    // Stale addresses take the place of many callers.
    let elf = with_debug_info(riscv, "workload", false);
    check("Rust, RISC-V without frame pointers", riscv, &elf, false);

    let littlefs = crate_source("littlefs2-sys", "0.4.0").join("littlefs");
    for optimization in ["-Os", "-O2 -flto"] {
        let mut flags = words(&format!(
            "{optimization} -w --specs=nosys.specs -DLFS_NO_MALLOC -DLFS_NO_DEBUG -DLFS_NO_WARN \
             -DLFS_NO_ERROR -DLFS_NO_ASSERT -I"
        ));
        flags.extend(
            ["", "lfs.c", "lfs_util.c"].map(|path| littlefs.join(path).display().to_string()),
        );
        let out = scratch("backtraces-c");
        let elf = link(
            &out,
            "cortex-m3",
            &program("workload"),
            "errno --log",
            &flags,
        );
        check(&format!("C, Cortex-M3, `{optimization}`"), m3, &elf, true);
    }
    println!("{table}");
    // Any change to the code changes which instructions are sampled.
    let near = block::with_tolerance(|shown, now| shown.abs_diff(now) <= 60 + now / 3);
    block::check("docs/FIRMWARE.md", "gdb", &table, near);
}
