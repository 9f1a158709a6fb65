//! Counts the instructions executed by each operation with callgrind, which gives exact results
//! even on a busy machine.
//!
//! The Rust and C programs in benches/counts run each operation on the same codes. Each operation
//! is a function, and the count includes the function's callees and its return instruction.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use derrno::{Domain, Status};
use derrno_tests::block;
use derrno_tests::workspace::{library, root, run, scratch};

/// The label of each operation, and its function name in the programs.
const ROWS: [(&str, &str); 14] = [
    ("a clamped load from an array", "floor"),
    ("classify, zookeeper", "zookeeper"),
    ("classify, jetstream", "jetstream"),
    ("classify, nats", "nats"),
    ("classify, fluss", "fluss"),
    ("classify, raft", "raft"),
    ("classify, nats_status", "nats_status"),
    ("classify, dqlite", "dqlite"),
    ("classify, sqlite", "sqlite"),
    ("classify, any domain", "classify"),
    ("name", "name"),
    ("message", "message"),
    ("look up by name", "by_name"),
    ("format", "format"),
];

/// The heading, function name prefix and program of each column.
const COLUMNS: [(&str, &str, &str); 4] = [
    ("Rust", "count::", "rust"),
    ("inline C", "inline_", "a"),
    ("libderrno.a", "call_", "a"),
    ("libderrno.so", "call_", "so"),
];

/// Returns every listed code with its name, excluding variants.
fn listed() -> Vec<(Status, String)> {
    let tables = Domain::ALL
        .iter()
        .map(|domain| domain.table().expect("every system is enabled"));
    let rows = tables
        .flat_map(|table| table.rows())
        .filter(|row| row.context_number() == 0);
    rows.map(|row| (row.status(), row.name().to_owned()))
        .collect()
}

/// Returns an unlisted code and name for each listed one. Some of the numbers are adjacent to a
/// listed code, and others are far away.
fn unlisted() -> Vec<(Status, String)> {
    let mut codes = Vec::new();
    for (i, (code, name)) in listed().into_iter().enumerate() {
        let native = code.native();
        let near = [
            native + 1,
            native - 1,
            native ^ 0x100,
            native ^ i32::MIN,
            native ^ (i as i32) << 16,
        ];
        let near = near.map(|native| Status::new(code.domain(), native));
        let near: Vec<_> = near
            .into_iter()
            .filter(|code| code.row().is_none())
            .collect();
        codes.push((near[i % near.len()], name + "_"));
    }
    codes
}

/// Builds the programs, and returns their paths, keyed by linkage.
fn programs() -> BTreeMap<&'static str, PathBuf> {
    let (out, release) = (scratch("counts"), library());
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(root("")).args([
        "build",
        "-q",
        "--profile=clib",
        "-p",
        "derrno-counts",
        "--target-dir",
    ]);
    run(cargo.arg(release.parent().expect("the target directory")));
    std::fs::copy(release.join("libderrno.so"), out.join("libderrno.so.0")).expect("just built");
    let c = |linkage: &'static str, library: PathBuf| {
        let program = out.join(linkage);
        let mut gcc = Command::new("gcc");
        gcc.args([
            "-std=c11",
            "-O2",
            "-Wall",
            "-Wextra",
            "-Werror",
            "-Wl,-z,now",
            "-I",
        ])
        .arg(root("include"));
        gcc.arg(root("benches/counts/count.c"))
            .arg(library)
            .arg(format!("-Wl,-rpath,{}", out.display()));
        run(gcc.arg("-o").arg(&program));
        (linkage, program)
    };
    let archive = c("a", release.join("libderrno.a"));
    BTreeMap::from([
        ("rust", release.join("count")),
        archive,
        c("so", out.join("libderrno.so.0")),
    ])
}

/// Runs a program under callgrind. Returns its output, and the call and instruction counts of each
/// function.
fn count(program: &Path, input: &Path) -> (String, BTreeMap<String, (u64, u64)>) {
    let log = input.with_extension("callgrind");
    let mut valgrind = Command::new("valgrind");
    valgrind.args([
        "-q",
        "--tool=callgrind",
        "--compress-strings=no",
        "--compress-pos=no",
    ]);
    valgrind
        .arg(format!("--callgrind-out-file={}", log.display()))
        .arg(program);
    valgrind
        .stdin(std::fs::File::open(input).expect("just written"))
        .stderr(Stdio::inherit());
    let output = String::from_utf8(run(&mut valgrind).stdout).expect("a number");
    let log = std::fs::read_to_string(&log).expect("callgrind wrote its log");
    let mut costs = BTreeMap::<String, (u64, u64)>::new();
    let (mut called, mut calls) = ("", 0);
    for line in log.lines() {
        let number = |at: usize| {
            line.split(['=', ' '])
                .nth(at)
                .and_then(|word| word.parse::<u64>().ok())
        };
        if let Some(name) = line.strip_prefix("cfn=") {
            called = name;
        } else if line.starts_with("calls=") {
            calls = number(1).expect("callgrind counts calls");
        } else if calls > 0 {
            let cost = costs.entry(called.to_owned()).or_default();
            *cost = (
                cost.0 + calls,
                cost.1 + number(1).expect("callgrind counts instructions"),
            );
            calls = 0;
        }
    }
    (output, costs)
}

/// Independently computes the checksum that each program must print.
fn sum(codes: &[(Status, String)]) -> u32 {
    let operations: BTreeSet<_> = ROWS.iter().map(|row| row.1).collect();
    let sum = codes.iter().map(|(code, name)| {
        let row = code
            .domain()
            .table()
            .expect("every system is enabled")
            .rows()
            .find(|row| row.status() == *code);
        let verdict = row
            .map_or_else(|| code.verdict(), |row| row.verdict())
            .bits();
        let times = 1 + u32::from(operations.contains(code.domain().name()));
        let words = row.map_or(0, |row| row.name().len() + row.message().len());
        let native = row
            .filter(|row| row.name() == name)
            .map_or(0, |row| row.native() as u32);
        verdict
            .wrapping_mul(times)
            .wrapping_add(native)
            .wrapping_add((words + code.to_string().len()) as u32)
    });
    sum.fold(0, u32::wrapping_add)
}

#[test]
fn instruction_counts_match_the_documentation() {
    let programs = programs();
    let mut table = String::from("| instructions per call |");
    COLUMNS
        .iter()
        .for_each(|(label, ..)| table += &format!(" {label} | unlisted |"));
    table += &("\n| --- |".to_owned() + &" --- |".repeat(2 * COLUMNS.len()));
    let mut counted = BTreeMap::new();
    for (which, codes) in [("listed", listed()), ("unlisted", unlisted())] {
        assert!(codes.len() > 900, "too few codes");
        let input = scratch(&format!("counts-{which}")).join("codes");
        let lines = codes
            .iter()
            .map(|(code, name)| format!("{} {} {}\n", code.domain().number(), code.native(), name));
        std::fs::write(&input, lines.collect::<String>()).expect("the codes can be written");
        for (linkage, program) in &programs {
            let (output, costs) = count(program, &input);
            assert_eq!(output, format!("{}\n", sum(&codes)), "{linkage}, {which}");
            counted.insert((*linkage, which), costs);
        }
    }
    for (label, operation) in ROWS {
        table += &format!("\n| {label} |");
        for (_, prefix, program) in COLUMNS {
            for which in ["listed", "unlisted"] {
                let cost = counted[&(program, which)].get(&format!("{prefix}{operation}"));
                let each = cost.map(|(calls, cost)| ((cost + calls / 2) / calls).to_string());
                table += &format!(" {} |", each.unwrap_or_default());
            }
        }
    }
    table += "\n";
    println!("{table}");
    block::check(
        "benches/counts/README.md",
        "host",
        &table,
        block::with_tolerance(|shown, now| shown.abs_diff(now) <= 2 + shown / 20),
    );
}
