//! Checks the exact callers of staged crashes, and what is said when they cannot be known.

use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::board::{BOARDS, Board, C_BOARD};
use derrno_tests::workspace::{read, run, scratch, stdout, tool};
use serde_json::Value;

use super::c_logger::{link, program, with_freertos, words};
use super::crashes::as_recommended;

const FPU: &str = "-mfloat-abi=hard -mfpu=fpv4-sp-d16";

/// The functions of each crash in callers.c, as far as `run`. `!` marks an interrupted one.
const CASES: [&str; 11] = [
    "spi_send i2c_write show",
    "spi_send i2c_write shell",
    "spi_send crash with_alloca",
    "call_null",
    UNKNOWN,
    SMASHED,
    "spi_send crash TIMER0_Handler !pend fault_in_handler",
    "panic TIMER0_Handler !pend_unaligned panic_in_handler",
    RECURSION,
    "spi_send crash TIMER0_Handler !pend fault_in_handler SysTick_Handler !pend nest_handlers",
    UNKNOWN,
];
const UNKNOWN: &str = "";
const SMASHED: &str = "spi_send crash smash_and_crash";
const RECURSION: &str = "recurse";

fn build(name: &str, cpu: &str, flags: &[String]) -> PathBuf {
    let flags = [flags, &words("--specs=nosys.specs")].concat();
    let out = scratch(&format!("callers-{name}"));
    link(&out, cpu, &program("callers"), "errno --log", &flags)
}

/// Returns the crashes that `derrno decode` prints with the given options.
pub(super) fn decode(elf: &Path, log: &Path, options: &[&str]) -> Vec<Value> {
    let mut decode = Command::new(tool());
    decode.args(["decode", "--json"]).args(options);
    let lines = stdout(decode.arg("--elf").args([elf, log]));
    let records = lines
        .lines()
        .map(|line| serde_json::from_str(line).expect("JSON"));
    Vec::from_iter(records.filter(|record: &Value| record["severity"] == "fatal"))
}

pub(super) fn crashes(board: &Board, elf: &Path) -> Vec<Value> {
    // `Board::run` names its scratch directory after the program.
    let name = elf.parent().and_then(Path::file_name).expect("a directory");
    let (copy, log) = (elf.with_file_name(name), elf.with_extension("serial"));
    std::fs::copy(elf, &copy).expect("the directory is writable");
    std::fs::write(&log, board.run(&copy).serial).expect("the directory is writable");
    decode(elf, &log, &[])
}

/// Returns the function of a crash and its callers. Those of a recursion are listed once.
pub(super) fn functions(crash: &Value) -> String {
    let callers = crash["backtrace"].as_array().expect("a list");
    let frames = [&crash["location"]].into_iter().chain(callers);
    let mut names = Vec::from_iter(frames.filter_map(|frame| {
        let mark = if frame["interrupted"] == true {
            "!"
        } else {
            ""
        };
        Some(format!("{mark}{}", frame["function"].as_str()?))
    }));
    names.dedup();
    names.join(" ")
}

#[test]
fn the_callers_are_exact_through_handlers_fpu_frames_and_task_stacks() {
    let with_port = |port: &str, flags: &str| {
        let flags = with_freertos(&format!("-DWITH_FREERTOS {flags}"));
        Vec::from_iter(flags.iter().map(|flag| flag.replace("ARM_CM3", port)))
    };
    let [_, m3, m4, _] = &BOARDS;
    for (name, cpu, board, flags) in [
        ("m0", "cortex-m0", m3, words("-O0")),
        ("m3", "cortex-m3", m3, words("-O2 -flto")),
        ("m4", "cortex-m4", m4, words(FPU)),
        ("m3-task", "cortex-m3", m3, with_port("ARM_CM3", "")),
        ("m3-O0-task", "cortex-m3", m3, with_port("ARM_CM3", "-O0")),
        ("m4-task", "cortex-m4", m4, with_port("ARM_CM4F", FPU)),
    ] {
        let (elf, is_task) = (build(name, cpu, &flags), name.ends_with("task"));
        let crashes = crashes(board, &elf);
        assert_eq!(crashes.len(), if is_task { 9 } else { 11 }, "{name}");
        let outer = if is_task {
            "run"
        } else {
            "run main Reset_Handler"
        };
        for (crash, case) in crashes.iter().zip(CASES) {
            let (shown, all) = (functions(crash), format!("{case} {outer}"));
            let has_note = crash["backtrace_end"].is_string();
            let is_right = match case {
                UNKNOWN | SMASHED => shown == case && has_note,
                // Only the kernel notices the overflow while there is room for the registers.
                RECURSION => all.starts_with(&shown) && (shown.starts_with(case) || !is_task),
                _ => shown == all && !has_note,
            };
            assert!(is_right, "{name}: `{shown}` instead of `{all}`:\n{crash}");
            let task = (is_task && case == RECURSION).then_some("task");
            assert_eq!(crash["crash_message"].as_str(), task, "{name}: {crash}");
        }
        let groups = decode(&elf, &elf.with_extension("serial"), &["--group"]);
        let mut overflows = groups
            .iter()
            .filter(|group| group["code"] == "boot:20 STACK_OVERFLOW");
        assert!(
            is_task || overflows.all(|group| group["location"].is_null()),
            "{groups:?}"
        );
    }
}

#[test]
fn a_crash_in_a_rust_handler_shows_the_interrupted_code() {
    for board in &BOARDS[..3] {
        let elf = as_recommended(board, "in_handler");
        let log = elf.with_extension("serial");
        std::fs::write(&log, board.run(&elf).serial).expect("the directory is writable");
        let crashes = decode(&elf, &log, &[]);
        assert_eq!(crashes.len(), 2, "{}", board.machine);
        for shown in crashes.iter().map(functions) {
            let (handler, interrupted) = shown.split_once('!').expect(&shown);
            assert!(
                handler.contains("::sample ") && handler.ends_with("SysTick "),
                "{shown}"
            );
            assert!(
                interrupted.contains("::wait in_handler::transfer "),
                "{shown}"
            );
        }
    }
}

#[test]
fn missing_symbols_and_missing_tables_are_named() {
    let script = read(&format!("{C_BOARD}/mps2-an385.ld"));
    let says = |crashes: Vec<Value>, what: &str| {
        let (end, shown) = (&crashes[0]["backtrace_end"], functions(&crashes[0]));
        assert!(end.as_str().is_some_and(|end| end.contains(what)), "{end}");
        assert!(CASES[0].starts_with(&shown), "{shown}");
    };
    let stripped = build("stripped", "cortex-m3", &[]);
    let mut objcopy = Command::new("arm-none-eabi-objcopy");
    run(objcopy.arg("--strip-debug").arg(&stripped));
    says(crashes(&BOARDS[1], &stripped), "`-g`");

    let out = scratch("callers-symbols");
    let path = out.join("renamed.ld");
    std::fs::write(&path, script.replace("derrno_", "other_")).expect("writable");
    let mut gcc = Command::new("arm-none-eabi-gcc");
    let original = derrno_tests::board::c_compiler("cortex-m3");
    let is_script = |arg: &std::ffi::OsStr| arg.to_string_lossy().ends_with(".ld");
    gcc.args(original.get_args().map(|arg| {
        if is_script(arg) {
            path.as_os_str()
        } else {
            arg
        }
    }));
    let (source, elf) = (program("callers"), out.join("firmware.elf"));
    let copy = derrno_tests::c::vendor_for(&source, &out, "errno --log");
    gcc.args(derrno_tests::c::vendored(&copy)).arg(source);
    run(gcc.args(["--specs=nosys.specs", "-o"]).arg(&elf));
    says(crashes(&BOARDS[1], &elf), "linker script");
}
