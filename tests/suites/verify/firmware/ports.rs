//! Compiles the Zephyr and ESP-IDF ports against the stand-in headers in
//! tests/programs/firmware/ports. This catches mistakes in the ports, but not changes in either
//! SDK.

use std::process::Command;

use derrno_tests::workspace::{root, run, scratch};

const ARM: &str = "thumbv7m-none-eabi";
const RISCV: &str = "riscv32-unknown-elf";

/// Compiles a port as C and as C++, for each target with its Kconfig options.
fn compile(port: &str, headers: &str, configurations: &[(&str, &str)]) {
    let out = scratch(&format!("port-{port}"));
    let source = root(&format!("tests/programs/firmware/ports/{port}.c"));
    let stand_in = format!("#include \"{}\"\n", source.with_extension("h").display());
    for header in headers.split_whitespace().map(|name| out.join(name)) {
        std::fs::create_dir_all(header.parent().expect("a directory")).expect("writable");
        std::fs::write(header, &stand_in).expect("writable");
    }
    for (target, options) in configurations {
        for language in [["-xc", "-std=c99"], ["-xc++", "-std=c++17"]] {
            let mut clang = Command::new("clang");
            clang.args(["-target", target]).args(language);
            clang.args("-c -ffreestanding -Wall -Wextra -Wpedantic -Werror -I.".split(' '));
            clang.args(
                options
                    .split_whitespace()
                    .map(|name| format!("-DCONFIG_{name}")),
            );
            run(clang
                .arg("-I")
                .arg(root("include"))
                .arg(&source)
                .current_dir(&out));
        }
    }
}

#[test]
fn the_zephyr_port_compiles() {
    compile(
        "zephyr",
        "zephyr/drivers/hwinfo.h zephyr/kernel.h zephyr/linker/linker-defs.h zephyr/sys/reboot.h",
        &[
            (ARM, "ARM CPU_CORTEX_M THREAD_STACK_INFO HWINFO REBOOT"),
            (RISCV, "RISCV THREAD_STACK_INFO"),
            (RISCV, ""),
        ],
    );
}

#[test]
fn the_esp_idf_port_compiles() {
    compile(
        "esp_idf",
        "esp_random.h esp_system.h esp_task_wdt.h esp_timer.h freertos/FreeRTOS.h freertos/task.h",
        &[(RISCV, "")],
    );
}
