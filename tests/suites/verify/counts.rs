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
use derrno_tests::c::{WARNINGS, archive, compile, vendor, vendored};
use derrno_tests::workspace::{library, root, run, scratch, stdout};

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
        let near = near.map(|native| Status::new(code.table_domain(), native));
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
            .table_domain()
            .table()
            .expect("every system is enabled")
            .rows()
            .find(|row| row.status() == *code);
        let verdict = row
            .map_or_else(|| code.verdict(), |row| row.verdict())
            .bits();
        let times = 1 + u32::from(operations.contains(code.table_domain().name()));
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
        let lines = codes.iter().map(|(code, name)| {
            format!(
                "{} {} {}\n",
                code.table_domain().number(),
                code.native(),
                name
            )
        });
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
    check_table("host", &table);
}

/// The limit for an adapter and the verdict, if the code needs no message.
const WITHOUT_TEXT: u64 = 100;
/// The limit if such a code has a context, as JetStream's HTTP status is, or is one of the few that
/// have no slot in the combined table.
const WITH_SECOND_LOOKUP: u64 = 130;
/// The allowance for reading the severity of a SQLSTATE, which can put any code in doubt.
const SEVERITY: u64 = 30;
/// The limit if the code needs its message, which has up to [`MESSAGE_LEN`] bytes.
const WITH_TEXT: u64 = 600;
/// The limit if the code is found by its name, as Fauna's are.
const WITH_NAME: u64 = 300;
const MESSAGE_LEN: usize = 80;
/// The mean cost in vendored source if the text is read, as a percentage of the library's.
const VENDORED_PERCENT: u64 = 155;
/// The same if no text is read. The hash lookups in the copy's readable tables are then all there
/// is, and each costs about 25 instructions more than in the library's arrays.
const VENDORED_PERCENT_WITHOUT_TEXT: u64 = 275;
/// The limit for an errno value and its verdict on a Cortex-M3.
const ERRNO_ON_A_BOARD: u64 = 60;

/// Returns the instruction count and the resulting status for each input line of adapters.c.
fn adapter_costs(program: &Path, lines: &[String]) -> Vec<(u64, String)> {
    let (input, log) = (program.with_extension("in"), program.with_extension("log"));
    std::fs::write(&input, lines.join("\n") + "\n").expect("the input can be written");
    let mut valgrind = Command::new("valgrind");
    valgrind.args(["-q", "--tool=callgrind", "--toggle-collect=measured_*"]);
    valgrind.args(["--dump-after=report", "--combine-dumps=yes"]);
    valgrind.arg(format!("--callgrind-out-file={}", log.display()));
    valgrind.stdin(std::fs::File::open(input).expect("just written"));
    let statuses = stdout(valgrind.arg(program));
    let log = std::fs::read_to_string(&log).expect("callgrind wrote its log");
    let costs = log
        .lines()
        .filter_map(|line| line.strip_prefix("totals: ")?.parse().ok());
    let results: Vec<_> = costs.zip(statuses.lines().map(str::to_owned)).collect();
    assert_eq!(results.len(), lines.len());
    assert!(results.iter().all(|(cost, _)| *cost > 0), "{results:?}");
    results
}

fn definition(domain: &str) -> &'static derrno_codes::Definition {
    let mut all = derrno_codes::definitions().iter();
    all.find(|one| one.name == domain).expect("a domain")
}

/// Returns an input line for adapters.c.
fn call(adapter: &str, native: i32, message: &str) -> String {
    match derrno::internal::packed_sqlstate::unpack(native) {
        Some(state) if adapter == "sqlstate" => {
            format!("{adapter} {} {message}", String::from_utf8_lossy(&state))
        }
        _ => format!("{adapter} {native} {message}"),
    }
}

/// Returns a call for each base row of a domain whose verdict cannot depend on the message.
fn calls_without_text(adapter: &str, domain: &str) -> Vec<String> {
    let own = definition(adapter);
    let wordings = own.wordings();
    let has_text = |native| {
        let may_be_column_count = adapter == "dqlite" && native <= 2000;
        may_be_column_count || wordings.iter().any(|(_, row)| row.native == native)
    };
    // The severity of a SQLSTATE is also text.
    let has_severity = |native| {
        let mut rows = own.rows.iter().filter(|row| row.native == native);
        adapter == "sqlstate" && rows.any(|row| row.context != 0 || row.verdict.is_ok())
    };
    let rows = definition(domain).rows.iter();
    rows.filter(|row| row.context == 0 && !row.verdict.is_ok())
        .filter(|row| !has_text(row.native) && !has_severity(row.native))
        .map(|row| call(adapter, row.native, "a message"))
        .collect()
}

/// Returns two lists of calls for the wordings that an adapter recognizes. In the first, the
/// placeholders share the bytes that remain of [`MESSAGE_LEN`]. The second has near misses: the
/// same messages with another last byte, and messages that have only the first fixed part.
fn calls_with_text(adapter: &str) -> [Vec<String>; 2] {
    let filler = "orders.customer_id, ".repeat(MESSAGE_LEN);
    let own = definition(adapter).wordings().into_iter();
    let mut wordings: Vec<_> = own.map(|(wording, row)| (wording, row.native)).collect();
    if adapter == "dqlite" {
        let number = derrno::codes::sqlite::ERROR.native();
        let raft = definition("raft").wordings().into_iter();
        wordings.extend(raft.map(|(wording, _)| (wording, number)));
        let sqlite = definition("sqlite").wordings().into_iter();
        let sqlite = sqlite.map(|(wording, row)| (wording, row.native));
        wordings.extend(sqlite.filter(|(_, native)| *native != number));
    }
    let (mut hits, mut misses) = (Vec::new(), Vec::new());
    for (wording, native) in wordings {
        let parts: Vec<&str> = wording.split(['{', '}']).step_by(2).collect();
        if let Some(room) = MESSAGE_LEN.checked_sub(parts.concat().len()) {
            let message = parts.join(&filler[..room / (parts.len() - 1).max(1)]);
            let changed = format!("{}#", &message[..message.len() - 1]);
            let beginning = &(parts[0].to_owned() + &filler)[..MESSAGE_LEN];
            hits.push(call(adapter, native, &message));
            misses.extend([&changed, beginning].map(|text| call(adapter, native, text)));
        }
    }
    [hits, misses]
}

#[test]
fn adapters_stay_within_their_limits() {
    let (out, source) = (
        scratch("counts-adapters"),
        root("benches/counts/adapters.c"),
    );
    let flags = ["-std=c11", "-O2", "-Wl,-z,now"];
    let program = compile(&out, &source, "a", "gcc", &flags, &archive());
    let systems = "dqlite errno fauna fluss nats sqlstate zookeeper --names";
    let mut gcc = Command::new("gcc");
    let copy = out.join("copy");
    gcc.args(flags).arg(&source).arg("-o").arg(&copy);
    run(gcc.args(vendored(&vendor(&out, systems))));

    let unique = "UNIQUE constraint failed: orders.customer_id, orders.external_reference";
    let mut groups: Vec<(String, Vec<String>, u64)> = [
        ("dqlite 10506 leadership lost", WITHOUT_TEXT),
        (&format!("dqlite 2067 {unique}"), WITHOUT_TEXT),
        (
            "sqlstate 23505 duplicate key value",
            WITHOUT_TEXT + SEVERITY,
        ),
        ("errno 111", WITHOUT_TEXT),
        ("connect 111", WITHOUT_TEXT),
        ("dqlite 1 no such table: orders", WITH_TEXT),
        (
            "fluss -2 Fluss writer closed: the writer is closed.",
            WITH_TEXT,
        ),
        ("jetstream 10077 maximum messages exceeded", WITH_TEXT),
    ]
    .map(|(line, limit)| (format!("`{line}`"), vec![line.to_owned()], limit))
    .into();
    for (adapter, domain, limit) in [
        ("dqlite", "sqlite", WITH_SECOND_LOOKUP),
        ("fluss", "fluss", WITHOUT_TEXT),
        ("sqlstate", "sqlstate", WITH_SECOND_LOOKUP + SEVERITY),
        ("jetstream", "jetstream", WITH_SECOND_LOOKUP),
    ] {
        let [hits, misses] = calls_with_text(adapter);
        let plain = calls_without_text(adapter, domain);
        // dqlite searches raft's or SQLite's wordings after its own.
        let miss_limit = if adapter == "dqlite" { 700 } else { WITH_TEXT };
        groups.extend([
            (format!("{adapter}, every code without text"), plain, limit),
            (format!("{adapter}, every wording"), hits, WITH_TEXT),
            (format!("{adapter}, near misses"), misses, miss_limit),
        ]);
    }
    let zookeeper = calls_without_text("zookeeper", "zookeeper");
    groups.push(("zookeeper, every code".to_owned(), zookeeper, WITHOUT_TEXT));
    let rows = definition("fauna").rows.iter();
    let fauna = rows.map(|row| call("fauna", row.status.into(), row.name));
    groups.push(("fauna, every code".to_owned(), fauna.collect(), WITH_NAME));

    let lines: Vec<_> = groups.iter().flat_map(|group| group.1.clone()).collect();
    let [library, copy] = [program, copy].map(|program| adapter_costs(&program, &lines));
    let mut results = library.into_iter().zip(copy);
    let mut table = "| adapter and verdict | mean | worst case | limit | vendored, mean | vendored, worst case |\n\
                     | --- | --- | --- | --- | --- | --- |\n"
        .to_owned();
    let mut too_slow = Vec::new();
    for (label, lines, limit) in groups {
        let mut costs = [Vec::new(), Vec::new()];
        for (line, (library, copy)) in lines.iter().zip(&mut results) {
            assert_eq!(library.1, copy.1, "{line}");
            too_slow.extend((library.0 > limit).then(|| format!("{line}: {}", library.0)));
            costs[0].push(library.0);
            costs[1].push(copy.0);
        }
        let [[mean, worst], [copy_mean, copy_worst]] = costs.map(|costs| {
            let worst = *costs.iter().max().expect("a group has calls");
            [costs.iter().sum::<u64>() / costs.len() as u64, worst]
        });
        table +=
            &format!("| {label} | {mean} | {worst} | {limit} | {copy_mean} | {copy_worst} |\n");
        let percent = if limit >= WITH_NAME {
            VENDORED_PERCENT
        } else {
            VENDORED_PERCENT_WITHOUT_TEXT
        };
        if 100 * copy_mean > percent * mean {
            too_slow.push(format!("{label}, vendored"));
        }
    }
    assert!(too_slow.is_empty(), "{too_slow:#?}\n{table}");
    check_table("adapters", &table);
}

#[test]
fn errno_stays_within_its_limit_on_a_cortex_m3() {
    let out = scratch("counts-errno");
    let (program, trace) = (out.join("errno"), out.join("trace"));
    let mut gcc = Command::new("arm-none-eabi-gcc");
    gcc.args(WARNINGS)
        .args(["-mcpu=cortex-m3", "-mthumb", "-Os", "-nostartfiles"]);
    gcc.args([
        "-ffunction-sections",
        "-fdata-sections",
        "-Wl,--gc-sections",
    ]);
    gcc.arg(root("benches/counts/errno.c"))
        .args(vendored(&vendor(&out, "errno")));
    run(gcc.arg("-o").arg(&program));
    let mut qemu = Command::new("qemu-arm");
    // QEMU 8.1 renamed the variable.
    qemu.envs([("QEMU_SINGLESTEP", "1"), ("QEMU_ONE_INSN_PER_TB", "1")]);
    run(qemu
        .args(["-d", "exec,nochain", "-D"])
        .arg(&trace)
        .arg(&program));

    // Each line is one instruction, and ends with the name of its function.
    let trace = std::fs::read_to_string(trace).expect("QEMU wrote the trace");
    let functions: Vec<&str> = trace
        .lines()
        .filter_map(|line| line.rsplit(' ').next())
        .collect();
    let mut table =
        String::from("| errno and verdict | worst case | limit |\n| --- | --- | --- |\n");
    for (label, function, limit) in [
        (
            "derrno_errno_classify(error)",
            "measured_inline",
            ERRNO_ON_A_BOARD,
        ),
        // This also selects the domain, and checks for a context and for facts.
        (
            "derrno_classify(derrno_from_errno(error))",
            "measured_call",
            90,
        ),
    ] {
        let calls = functions.split(|name| *name == "_start");
        let calls = calls.filter(|call| call.first() == Some(&function));
        let worst = calls.map(<[_]>::len).max().expect("it was called") as u64;
        assert!(worst <= limit, "{label}: {worst}");
        table += &format!("| `{label}` | {worst} | {limit} |\n");
    }
    check_table("errno", &table);
}

/// Compares a table with its block in the README, allowing for other compiler versions.
fn check_table(name: &str, table: &str) {
    println!("{table}");
    let is_close = |shown: u64, now| shown.abs_diff(now) <= 2 + shown / 20;
    let matches = block::with_tolerance(is_close);
    block::check("benches/counts/README.md", name, table, matches);
}
