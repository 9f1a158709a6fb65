//! Checks crashes that depend on the stack: its size, its limit, its bank, and the callers on it.

use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::block;
use derrno_tests::board::{BOARDS, C_BOARD, M33_BOARD, c_compiler, check_measured, records};
use derrno_tests::c::{vendor_for, vendored, write};
use derrno_tests::workspace::{root, run, scratch};
use serde_json::Value;

use super::c_logger::{guide, link, program, upstream, words};
use super::callers::{crashes, decode, functions};
use super::crashes::with_debug_info;

/// The part of the crash stack that must stay unused, in bytes.
const MIN_UNUSED: u32 = 32;

/// What a C panic may take of its caller's stack. It includes the frame of an unoptimized caller.
const MAX_PANIC_STACK: u32 = 48;

fn link_for_m33(name: &str, flags: &str) -> PathBuf {
    let (out, source) = (scratch(name), program("tasks"));
    let kernel = upstream("freertos/FreeRTOS-Kernel");
    let port = kernel.join("portable/GCC/ARM_CM33_NTZ/non_secure");
    let (other_board, elf) = (c_compiler("cortex-m33"), out.join("firmware.elf"));
    let mut gcc = Command::new(other_board.get_program());
    gcc.args(other_board.get_args().map(|arg| match arg {
        _ if arg == root(C_BOARD).join("board.c") => program("an505"),
        _ if arg == root(C_BOARD).join("mps2-an385.ld") => program("an505").with_extension("ld"),
        _ => arg.into(),
    }));
    gcc.args(words(flags)).args(words(
        "-DconfigENABLE_MPU=0 -DconfigENABLE_TRUSTZONE=0 -DconfigRUN_FREERTOS_SECURE_ONLY=1 \
         -DconfigSUPPORT_STATIC_ALLOCATION=1 -DconfigKERNEL_PROVIDED_STATIC_MEMORY=1 \
         -DconfigSUPPORT_DYNAMIC_ALLOCATION=0",
    ));
    gcc.args([kernel.join("include"), port.clone()].map(|path| format!("-I{}", path.display())))
        .args(["tasks.c", "list.c", "queue.c"].map(|name| kernel.join(name)))
        .args(["port.c", "portasm.c"].map(|name| port.join(name)))
        .args(vendored(&vendor_for(&source, &out, "errno --log")));
    run(gcc.arg(source).arg("-o").arg(&elf));
    elf
}

#[test]
fn a_cortex_m33_tells_assertions_from_overflows_and_names_the_task() {
    const PANIC: &str = "PANIC";
    const OVERFLOW: &str = "STACK_OVERFLOW";
    const UNKNOWN_BANK: &str = "spi_send";
    // The code, the message and the functions of each crash in tasks.c.
    let expected = [
        (PANIC, "", "xQueueGenericSend publish run"),
        (PANIC, "about to overflow", "report run"),
        (OVERFLOW, "printer", "format report run"),
        (OVERFLOW, "parser", ""),
        (OVERFLOW, "shell", ""),
        ("FAULT", "", "spi_send draw run"),
        ("FAULT", "", UNKNOWN_BANK),
        (OVERFLOW, "", "format scribble point_outside_ram run"),
        (OVERFLOW, "", "format scribble point_to_end_of_bank run"),
        (PANIC, "", "NMI_Handler !pend_nmi run"),
        (PANIC, "about to overflow", "report run main Reset_Handler"),
        (OVERFLOW, "", "format report run main Reset_Handler"),
        (OVERFLOW, "", ""),
    ];
    for (name, flags) in [
        // FreeRTOS 10.3.1 omits this function by default.
        (
            "m33",
            "-DconfigENABLE_FPU=0 -DINCLUDE_xTaskGetCurrentTaskHandle=0",
        ),
        (
            "m33-fpu",
            "-DconfigENABLE_FPU=1 -mfloat-abi=hard -mfpu=fpv5-sp-d16 -O0",
        ),
    ] {
        let crashes = crashes(&M33_BOARD, &link_for_m33(name, flags));
        let shown = Vec::from_iter(crashes.iter().map(|crash| {
            let text = |key: &str| crash[key].as_str().unwrap_or_default();
            (text("name"), text("crash_message"), functions(crash))
        }));
        let owned = expected.map(|(code, message, calls)| (code, message, calls.to_owned()));
        assert_eq!(shown, owned, "{name}");
        for (crash, (.., calls)) in crashes.iter().zip(expected) {
            let end = &crash["backtrace_end"];
            assert_eq!(end.is_null(), calls.contains("run"), "{name}: {crash}");
            let says = |what| end.as_str().is_some_and(|end| end.contains(what));
            assert_eq!(
                (says("linker script"), says("registers")),
                (calls == UNKNOWN_BANK, calls.is_empty()),
                "{name}: {crash}"
            );
        }
    }
}

/// Checks the first caller and the count of each crash.
fn assert_callers(crashes: &[Value], expected: &[(&str, u32)]) {
    assert_eq!(crashes.len(), expected.len(), "{crashes:#?}");
    for (crash, (caller, count)) in crashes.iter().zip(expected) {
        let shown = functions(crash);
        let first = shown.split(' ').nth(1);
        assert!(first.is_some_and(|name| name.ends_with(caller)), "{shown}");
        assert_eq!(crash["count"], *count, "{shown}");
    }
}

#[test]
fn faults_and_aborts_in_c_are_logged_with_their_own_callers() {
    for (cpu, flags) in [("cortex-m0", "-Os"), ("cortex-m3", "-O2 -flto")] {
        let (out, mut flags) = (scratch("stacks-driver"), words(flags));
        write(&out, &[("abort.c", &guide()[1])]);
        flags.push(out.join("abort.c").display().to_string());
        let elf = link(&out, cpu, &program("driver"), "errno --log", &flags);
        let expected = [("save_settings", 1), ("draw", 2), ("parse_reply", 1)];
        assert_callers(&crashes(&BOARDS[1], &elf), &expected);
    }
}

/// The Cortex-M3 has frame pointers, and RISC-V has none.
#[test]
fn faults_in_rust_are_logged_with_their_own_callers() {
    for board in [&BOARDS[1], &BOARDS[3]] {
        let elf = with_debug_info(board, "driver", false);
        let log = elf.with_extension("serial");
        std::fs::write(&log, board.run(&elf).serial).expect("the directory is writable");
        let expected = [("save_settings", 1), ("draw", 2)];
        assert_callers(&decode(&elf, &log, &[]), &expected);
    }
}

#[test]
fn stack_usage_matches_the_guide() {
    let measure = |elf: &Path| {
        let last = records(&BOARDS[1].run(elf).serial).pop();
        last.expect("a record").args
    };
    let rust = measure(&with_debug_info(&BOARDS[1], "stack", false));
    let [small, plain] = ["-Os", "-O0"].map(|flags| {
        let (out, source) = (scratch("stacks-usage"), program("stack"));
        let elf = link(&out, "cortex-m3", &source, "errno --log", &words(flags));
        // `Board::run` names its scratch directory after the program.
        let unique = out.join("stack-c");
        std::fs::rename(elf, &unique).expect("the directory is writable");
        let bytes = measure(&unique);
        assert!(
            bytes[1] <= MAX_PANIC_STACK && bytes[2] >= MIN_UNUSED,
            "{flags}: {bytes:?}"
        );
        bytes
    });
    let mut table = String::from(
        "| bytes of the caller's stack | Rust, for size | C, `-Os` | C, `-O0` |\n\
         | --- | --- | --- | --- |\n",
    );
    for (row, label) in ["log an error", "log a panic"].iter().enumerate() {
        let [rust, small, plain] = [rust, small, plain].map(|bytes| bytes[row]);
        table += &format!("| {label} | {rust} | {small} | {plain} |\n");
    }
    println!("{table}");
    let near = block::with_tolerance(|shown, now| shown.abs_diff(now) <= now / 10);
    check_measured("docs/FIRMWARE-REFERENCE.md", "log-stack", &table, near);
}
