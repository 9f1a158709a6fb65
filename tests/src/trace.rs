//! Counts the instructions that a Cortex-M0 executes, using QEMU's execution trace.
//!
//! For each measurement, the program prints a line with its name over semihosting, and then calls
//! `bench_start()`, does the work and calls `bench_stop()`. The first measurement must do nothing,
//! because its count is the overhead that is subtracted from the others.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use crate::board::BOARDS;
use crate::elf::Elf;
use crate::workspace::{scratch, stdout};

/// The maximum counts over all measurements with the same name.
#[derive(Clone, Copy, Debug, Default)]
pub struct Cost {
    /// The number of instructions executed.
    pub instructions: u64,
    /// The longest run of instructions with interrupts disabled.
    pub masked: u64,
}

/// Runs a benchmark on the micro:bit and returns its costs, keyed by name.
pub fn costs(program: &Path) -> BTreeMap<String, Cost> {
    let name = program.file_name().expect("a name").to_string_lossy();
    let trace = scratch(&format!("trace-{name}")).join("trace");
    // QEMU 8.1 renamed the option.
    let help = stdout(Command::new("qemu-system-arm").arg("-help"));
    let step: &[_] = if help.contains("one-insn-per-tb") {
        &["-accel", "tcg,one-insn-per-tb=on"]
    } else {
        &["-singlestep"]
    };
    let path = trace.to_str().expect("a UTF-8 path");
    let names = BOARDS[0]
        .run_with(
            program,
            &[step, &["-d", "exec,nochain", "-D", path]].concat(),
        )
        .host;
    let names = String::from_utf8(names).expect("the names are UTF-8");

    let elf = Elf::read(program);
    let (mut measurements, mut current, mut masked) = (Vec::new(), None::<Cost>, None);
    let trace = std::fs::read_to_string(&trace).expect("QEMU wrote the trace");
    // Trace 0: 0x7f0000000100 [00800400/000000c0/00000110/ff200201] Reset
    for line in trace.lines().filter(|line| line.starts_with("Trace")) {
        if line.ends_with(" bench_start") {
            (current, masked) = (Some(Cost::default()), None);
        } else if line.ends_with(" bench_stop") {
            measurements.extend(current.take());
        } else if let Some(cost) = &mut current {
            let pc = u32::from_str_radix(line.split('/').nth(1).expect(line), 16).expect(line);
            masked = masked.map(|run: u64| run + 1);
            cost.instructions += 1;
            cost.masked = cost.masked.max(masked.unwrap_or(0));
            match elf.bytes_at(pc, 4) {
                Some([0x72, 0xb6, ..]) => masked = masked.or(Some(0)), // cpsid i
                Some([0x62, 0xb6, ..] | [0x80..=0x8f, 0xf3, 0x10, 0x88]) => masked = None, // cpsie i, msr primask
                _ => {}
            }
        }
    }
    assert_eq!(
        measurements.len(),
        names.lines().count(),
        "each measurement has one name"
    );

    let mut costs = BTreeMap::<String, Cost>::new();
    for (name, cost) in names.lines().zip(&measurements).skip(1) {
        let highest = costs.entry(name.to_owned()).or_default();
        highest.instructions = highest
            .instructions
            .max(cost.instructions - measurements[0].instructions);
        highest.masked = highest.masked.max(cost.masked);
    }
    costs
}
