//! Compares the backtraces of crashes at random instructions with a shadow call stack and with gdb.
//!
//! The emulators count instructions instead of time, so every run samples the same instructions.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use derrno::log::Record;
use derrno_tests::block;
use derrno_tests::board::{BOARDS, Board, check_measured};
use derrno_tests::c::vendor;
use derrno_tests::cargo::crate_source;
use derrno_tests::elf::Elf;
use derrno_tests::workspace::{embedded_tools, prepared, root, run, scratch, stdout};
use serde_json::Value;

use super::c_logger::{link, program, words};
use super::callers::decode;
use super::crashes::with_debug_info;

const PROGRAMS: &str = "tests/programs/firmware/unwind";
const SHADOW_SAMPLES: usize = 300;
/// The number of samples in each program from which gdb must unwind as far as `main`.
const GDB_SAMPLES: usize = 100;
/// The share of the first 12 callers that must be shown: on average for Lua, and in each program.
const MIN_MEAN_PERCENT: usize = 90;
const MIN_SHOWN_PERCENT: usize = 75;

/// A division helper in Rust's runtime, written in assembly. It makes a call without setting the
/// frame pointer.
const FRAMELESS_HELPER: &str = "__aeabi_uidivmod";

/// What is counted of the callers of each crash.
const DEPTHS: [usize; 2] = [4, 12];

#[derive(Debug, Default)]
struct Score {
    /// For each of `DEPTHS`, the numbers of real and of shown callers, up to `main`.
    counts: [(usize, usize); 2],
    /// The number of samples that could be compared.
    usable: usize,
    /// The samples with a false caller.
    wrong: Vec<String>,
}

impl Score {
    /// Each line of `truth` has the site, the number of callers up to `main`, and the return
    /// addresses. If `is_complete`, it has all of them. A site of 0 was lost in an overflow.
    fn new(elf: &Path, crashes: &[Value], truth: &[&str], is_complete: bool) -> Score {
        assert_eq!(crashes.len(), truth.len());
        let frameless = Elf::read(elf).addresses(FRAMELESS_HELPER);
        let mut score = Score::default();
        for (crash, line) in crashes.iter().zip(truth) {
            let numbers = line
                .split(' ')
                .map(|word| word.parse::<u64>().expect("a number"));
            let [site, depth, ref real @ ..] = Vec::from_iter(numbers)[..] else {
                panic!("{line}")
            };
            assert_eq!(crash["site"].as_u64().unwrap_or(0), site);
            if depth == 0 && !is_complete {
                continue;
            }
            score.usable += 1;
            // The address of a caller is the last byte of its call.
            let frames = crash["backtrace"].as_array().expect("a list").iter();
            let frames =
                frames.filter(|frame| frame["inlined"] == false && frame["address"] != site);
            let shown =
                Vec::from_iter(frames.filter_map(|frame| Some(frame["address"].as_u64()? + 1)));
            // Without a site, a function that has not set its frame pointer yet hides its caller.
            // If that caller never sets one, the next caller is hidden too.
            let hidden = || 1 + usize::from(frameless.contains(&real[0]));
            let skips_hidden = site == 0 && real[hidden()..].starts_with(&shown);
            let is_start = real.starts_with(&shown) || skips_hidden;
            if !is_start && (is_complete || !shown.starts_with(real)) {
                score
                    .wrong
                    .push(format!("at {site:x}: {shown:x?} instead of {real:x?}"));
            }
            for (count, limit) in score.counts.iter_mut().zip(DEPTHS) {
                let limit = limit.min(depth as usize);
                *count = (count.0 + limit, count.1 + limit.min(shown.len()));
            }
        }
        score
    }

    /// Returns the shares of the first callers that are shown, in percent.
    fn percent(&self) -> [usize; 2] {
        self.counts.map(|(real, shown)| 100 * shown / real)
    }
}

/// Returns the scores with the whole backtrace, and with only the 12 words in the crash's record.
/// `mode` has the last arguments of shadow.py.
fn against_shadow_stack(elf: &Path, samples: usize, mode: &str) -> [Score; 2] {
    let dumps = scratch(&format!("shadow-{:?}", std::thread::current().id()));
    let dumps = [dumps.join("whole"), dumps.join("short")];
    let mut python = Command::new(embedded_tools().join("python"));
    python.arg(root(PROGRAMS).join("shadow.py")).arg(elf);
    python.arg(samples.to_string()).arg(&dumps[0]);
    let truth = stdout(python.args(words(mode)));
    let truth = Vec::from_iter(truth.lines());

    let journals = derrno::log::dump::find(&std::fs::read(&dumps[0]).expect("it was written"));
    let mut records = Vec::from_iter(journals.into_iter().flat_map(|dump| dump.records));
    records.retain(|record| record.is_fatal && !record.is_attachment());
    let frames = (0..)
        .zip(records)
        .flat_map(|(sequence, record)| Record { sequence, ..record }.to_frame());
    std::fs::write(&dumps[1], Vec::from_iter(frames)).expect("the directory is writable");
    [(&dumps[0], &["--ram"][..]), (&dumps[1], &[])]
        .map(|(log, options)| Score::new(elf, &decode(elf, log, options), &truth, true))
}

fn against_gdb(board: &Board, elf: &Path) -> Score {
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
        .args([&root(PROGRAMS).join("with_gdb.py"), elf])
        .envs([("QEMU", qemu), ("SAMPLES", GDB_SAMPLES.to_string())]);
    let truth = stdout(&mut gdb);
    let truth = Vec::from_iter(
        truth
            .lines()
            .filter_map(|line| line.strip_prefix("frames ")),
    );
    Score::new(elf, &decode(elf, &serial, &[]), &truth, false)
}

/// The builds of the Rust workload.
fn rust_programs() -> [(&'static str, &'static Board, PathBuf); 4] {
    // Both RISC-V builds have the same path, and two tests use them.
    static BUILT: OnceLock<[(&str, &Board, PathBuf); 4]> = OnceLock::new();
    let build = || {
        let ([m0, m3, _, riscv], out) = (&BOARDS, scratch("backtraces-rust"));
        let builds = [
            ("Cortex-M0", m0, false),
            ("Cortex-M3", m3, false),
            ("RISC-V", riscv, false),
            ("RISC-V with frame pointers", riscv, true),
        ];
        builds.map(|(label, board, force_frame_pointers)| {
            let (elf, copy) = (
                with_debug_info(board, "workload", force_frame_pointers),
                out.join(label),
            );
            std::fs::copy(elf, &copy).expect("the directory is writable");
            (label, board, copy)
        })
    };
    BUILT.get_or_init(build).clone()
}

/// Builds Lua in every configuration, and returns the labels and the programs.
fn lua_programs() -> Vec<(String, PathBuf)> {
    let out = prepared("firmware/lua", "setup-verify");
    let _ = std::fs::remove_dir_all(out.join("vendored"));
    vendor(&out, "errno --log --port=cortex_m");
    let mut programs = Vec::new();
    for (compiler, name) in [("gcc", "GCC"), ("clang", "Clang")] {
        for cpu in [0, 3] {
            for (level, flags) in [("O0", "-O0"), ("Os", "-Os"), ("lto", "-O2 -flto")] {
                let elf = out.join(format!("{compiler}-m{cpu}-{level}/lua.elf"));
                programs.push((format!("Lua, {name}, Cortex-M{cpu}, `{flags}`"), elf));
            }
        }
    }
    let mut make = Command::new("make");
    make.env_remove("MAKEFLAGS")
        .args(["-s", "-j2", "-C"])
        .arg(root(PROGRAMS));
    make.arg(format!("OUT={}", out.display()));
    run(make.args(programs.iter().map(|(_, elf)| elf)));
    programs
}

#[test]
fn the_callers_are_those_on_a_shadow_stack() {
    let mut table = String::from(
        "| program | false callers | % of the first 4 | % of the first 12 | \
         % of 4, with 12 words | % of 12, with 12 words |\n\
         | --- | --- | --- | --- | --- | --- |\n",
    );
    let lua = lua_programs()
        .into_iter()
        .map(|(label, elf)| (label, elf, "every 3000"));
    let rust = rust_programs().map(|(label, _, elf)| (format!("Rust, {label}"), elf, "every 300"));
    let (programs, mut failures) = (Vec::from_iter(lua.chain(rust)), Vec::new());
    let mut lua_shares = Vec::new();
    let scores = std::thread::scope(|scope| {
        let threads = Vec::from_iter(programs.iter().map(|(_, elf, mode)| {
            scope.spawn(move || against_shadow_stack(elf, SHADOW_SAMPLES, mode))
        }));
        Vec::from_iter(
            threads
                .into_iter()
                .map(|thread| thread.join().expect("no panic")),
        )
    });
    for ((label, ..), [whole, short]) in programs.iter().zip(scores) {
        let ([first, all], [short_first, short_all]) = (whole.percent(), short.percent());
        let wrong = whole.wrong.len() + short.wrong.len();
        writeln!(
            table,
            "| {label} | {wrong} | {first} | {all} | {short_first} | {short_all} |"
        )
        .expect("a string");
        lua_shares.extend(label.starts_with("Lua").then_some(all));
        if wrong != 0 || all < MIN_SHOWN_PERCENT {
            failures.push((label, whole));
        }
    }
    println!("{table}");
    assert!(failures.is_empty(), "{failures:#?}");
    assert!(lua_shares.iter().sum::<usize>() >= MIN_MEAN_PERCENT * lua_shares.len());
    // Any change to the code changes which instructions are sampled.
    let near = block::with_tolerance(|shown, now| shown.abs_diff(now) <= 8);
    check_measured("docs/FIRMWARE-REFERENCE.md", "shadow", &table, near);
}

/// The programs call through pointers, and each boot leaves its frames to the next.
#[test]
fn an_overflow_shows_only_calls_that_are_on_a_shadow_stack() {
    let in_c = |cpu: &str, flags: &str| {
        let (out, source) = (
            scratch(&format!("overflow-{cpu}")),
            root(PROGRAMS).join("overflow.c"),
        );
        let flags = words(&format!("{flags} --specs=nosys.specs"));
        link(&out, cpu, &source, "errno --log", &flags)
    };
    let [m0, m3, ..] = rust_programs();
    // C has no frame pointers, so most of its overflows have no callers.
    for (label, elf, stack_sizes, samples, min_percent) in [
        ("C, M0", in_c("cortex-m0", "-O0"), "560 1000", 40, 0),
        ("C, M3", in_c("cortex-m3", "-Os"), "400 1000", 40, 0),
        ("Rust, M0", m0.2, "800 2000", 100, MIN_SHOWN_PERCENT),
        ("Rust, M3", m3.2, "800 2000", 10, MIN_SHOWN_PERCENT),
    ] {
        let mode = format!("overflow {stack_sizes}");
        let [whole, short] = against_shadow_stack(&elf, samples, &mode);
        println!("{label}: {:?}", whole.percent());
        assert!(whole.wrong.is_empty(), "{label}: {whole:#?}");
        assert!(short.wrong.is_empty(), "{label}: {short:#?}");
        assert!(whole.percent()[1] >= min_percent, "{label}: {whole:?}");
    }
}

#[test]
fn the_callers_are_those_that_gdb_finds() {
    let littlefs = crate_source("littlefs2-sys", "0.4.0").join("littlefs");
    let mut flags = words(
        "-w --specs=nosys.specs -DLFS_NO_MALLOC -DLFS_NO_DEBUG -DLFS_NO_WARN -DLFS_NO_ERROR \
         -DLFS_NO_ASSERT -I",
    );
    flags.extend(["", "lfs.c", "lfs_util.c"].map(|path| littlefs.join(path).display().to_string()));
    let out = scratch("backtraces-c");
    let elf = link(
        &out,
        "cortex-m3",
        &program("workload"),
        "errno --log",
        &flags,
    );
    // With frame pointers on RISC-V, gdb skips the caller of `memcpy`, which has no call frame
    // information, once its epilogue has restored the frame pointer.
    let [m0, m3, riscv, _] = rust_programs();
    for (label, board, elf) in [m0, m3, riscv, ("C", &BOARDS[1], elf)] {
        let score = against_gdb(board, &elf);
        println!("{label}: {:?} {score:?}", score.percent());
        assert!(score.wrong.is_empty(), "{label}: {score:#?}");
        assert_eq!(
            score.usable, GDB_SAMPLES,
            "{label}: gdb rarely reaches main"
        );
        assert!(
            score.percent()[1] >= MIN_SHOWN_PERCENT,
            "{label}: {score:?}"
        );
    }
}
