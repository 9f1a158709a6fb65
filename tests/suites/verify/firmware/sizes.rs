//! Measures flash size, instruction counts and stack usage, and checks them against their limits
//! and the figures in docs/FIRMWARE-REFERENCE.md.

use std::process::Command;

use derrno_tests::block;
use derrno_tests::catalog::code_count;
use derrno_tests::workspace::{root, run, scratch, target_path};

use derrno_tests::board::{BOARDS, Board, check_measured, cross_cargo};
use derrno_tests::elf::Elf;

/// Each program's name, its description, and the maximum number of bytes that it may add to an
/// empty program.
const USES: [(&str, &str, Option<u64>); 13] = [
    ("one", "classify ZooKeeper codes", Some(1024)),
    (
        "numbers",
        "classify numeric Fluss, dqlite, NATS and ZooKeeper codes",
        Some(6 * 1024),
    ),
    (
        "sensor",
        "classify mbedTLS, MQTT, lwIP and ESP-IDF codes",
        Some(6 * 1024),
    ),
    ("all", "classify codes of all domains", None), // the limit is 10 bytes per code
    ("names", "all domains, with names", None),
    ("messages", "all domains, with names and messages", None),
    ("frame", "encode a record as a frame", None),
    (
        "logger",
        "complete logger with crash handlers and lwIP verdicts",
        None,
    ), // 6,500 on a Cortex-M0
    (
        "logger-errno",
        "complete logger with errno verdicts and C library errno translation",
        None,
    ),
    (
        "store",
        "blocking flash store, in addition to the logger",
        Some(7700),
    ), // 5,100 on a Cortex-M0
    (
        "store-async",
        "async flash store, in addition to the logger",
        Some(10_200),
    ),
    (
        "retry",
        "complete retry engine, including a caller",
        Some(4100),
    ),
    (ENGINE, ENGINE_LABEL, Some(3900)),
];

/// The entry for the `retry` program without its `main`.
const ENGINE: &str = "engine";
const ENGINE_LABEL: &str = "retry engine alone";

/// Returns the flash size of each program on each board, minus the size of an empty program.
fn measure() -> Vec<[u64; BOARDS.len()]> {
    let added = |name| {
        BOARDS.each_ref().map(|board| {
            let program = |name| Elf::read(&board.build().join(format!("size-{name}")));
            let added = |name, of: fn(&Elf) -> u64| of(&program(name)) - of(&program("nothing"));
            if name == ENGINE {
                let caller = added("retry", Elf::main_bytes);
                return added("retry", Elf::flash_bytes) - caller;
            }
            if matches!(name, "store" | "store-async") {
                return added(name, Elf::flash_bytes) - added("no-store", Elf::flash_bytes);
            }
            added(name, Elf::flash_bytes)
        })
    };
    USES.iter().map(|(name, ..)| added(*name)).collect()
}

/// Returns the header of a table with one column per board.
fn heading(label: &str) -> String {
    let mut text = format!("| {label} |");
    BOARDS
        .iter()
        .for_each(|board| text += &format!(" {} |", board.target));
    text + "\n| --- |" + &" --- |".repeat(BOARDS.len())
}

fn table(sizes: &[[u64; BOARDS.len()]]) -> String {
    let mut text = heading("bytes of flash");
    for ((_, label, _), row) in USES.iter().zip(sizes) {
        text += &format!("\n| {label} |");
        row.iter().for_each(|bytes| text += &format!(" {bytes} |"));
    }
    text + "\n"
}

const GUIDE: &str = "docs/FIRMWARE-REFERENCE.md";

/// Allows for small differences between compiler releases.
fn is_near(shown: u64, now: u64) -> bool {
    shown.abs_diff(now) <= 32 + now / 20
}

/// Compares a block in the guide with the measurements of Rust programs.
fn check_guide_block(name: &str, table: &str) {
    println!("{table}");
    check_measured(GUIDE, name, table, block::with_tolerance(is_near));
}

/// The lookup functions in the `cost` program.
const LOOKUPS: [&str; 11] = [
    "floor",
    "zookeeper",
    "jetstream",
    "nats",
    "fluss",
    "raft",
    "nats_status",
    "dqlite",
    "sqlite",
    "any",
    "errno",
];

/// The limit for translating and classifying an errno value on a Cortex-M3.
const ERRNO_INSTRUCTIONS: u64 = 60;

/// The results of the `cost` program on one board, in instructions and bytes.
struct Cost {
    stack: u64,
    /// For each lookup, the average number of instructions executed and the number of instructions
    /// in its disassembly.
    lookups: Vec<(u64, u64)>,
    /// For a retry decision, the average and maximum instruction counts over all kinds, and the
    /// stack usage in bytes.
    decision: [u64; 3],
}

/// Runs the `cost` program. Each instruction takes one nanosecond in QEMU, so timing a loop of
/// known length gives the number of instructions per tick.
fn cost(board: &Board) -> Cost {
    let program = board.build().join("cost");
    let output = board.run(&program).host;
    let mut words = output
        .chunks(4)
        .map(|word| u32::from_le_bytes(word.try_into().expect("whole words")).into());
    let mut word = || words.next().expect("as many words as the program sends");
    let [length, calls, known, stack, no_lookup]: [u64; 5] = std::array::from_fn(|_| word());
    let by = |calls: u64| {
        move |ticks: u64, nothing: u64| {
            ((ticks - nothing) * length + known * calls / 2) / (known * calls)
        }
    };
    let each = by(calls);
    let elf = Elf::read(&program);
    let listing = |function: &str| elf.instructions(&format!("4cost{}{function}", function.len()));
    // Subtracting the call overhead also removes the instructions of `no_lookup` itself, so add
    // them back.
    let lookups = LOOKUPS.map(|label| {
        (
            each(word(), no_lookup) + listing("no_lookup"),
            listing(label),
        )
    });
    let [calls, nothing, decision_stack, kinds]: [u64; 4] = std::array::from_fn(|_| word());
    let kinds: Vec<u64> = (0..kinds).map(|_| by(calls)(word(), nothing)).collect();
    let average = kinds.iter().sum::<u64>() / kinds.len() as u64;
    let maximum = kinds.into_iter().max().expect("there are kinds");
    Cost {
        stack,
        lookups: lookups.into(),
        decision: [average, maximum, decision_stack],
    }
}

#[test]
fn instruction_counts_match_the_documentation() {
    let costs: Vec<_> = BOARDS.iter().map(cost).collect();
    let line = |label: &str, value: fn(&Cost) -> u64| {
        costs.iter().fold(format!("| {label} |"), |line, cost| {
            line + &format!(" {} |", value(cost))
        }) + "\n"
    };
    check_guide_block(
        "cost",
        &[
            heading("instructions (mean)") + "\n",
            line("classify a ZooKeeper code", |cost| cost.lookups[1].0),
            line("one retry attempt (poll and report)", |cost| {
                cost.decision[0]
            }),
            line("one retry attempt, for the most expensive kind", |cost| {
                cost.decision[1]
            }),
            line("stack usage of classify, in bytes", |cost| cost.stack),
            line("stack usage of poll and report, in bytes", |cost| {
                cost.decision[2]
            }),
        ]
        .concat(),
    );
    for (board, cost) in BOARDS.iter().zip(&costs) {
        // The listing bounds the worst case, because the function has no loop and makes no call.
        let (mean, listing) = cost.lookups[LOOKUPS.len() - 1];
        assert!(
            board.target != "thumbv7m-none-eabi" || mean.max(listing) <= ERRNO_INSTRUCTIONS,
            "errno takes {mean} instructions, and has {listing}"
        );
        let [_, instructions, stack] = cost.decision;
        assert!(
            instructions <= 750,
            "{}: {instructions} instructions per decision",
            board.target
        );
        assert!(
            stack <= 200,
            "{}: {stack} bytes of stack per decision",
            board.target
        );
    }
    let mut table = String::from("| instructions per lookup |");
    BOARDS
        .iter()
        .for_each(|board| table += &format!(" {} | listing |", board.target));
    table += &("\n| --- |".to_owned() + &" --- |".repeat(2 * BOARDS.len()));
    for (i, label) in LOOKUPS.iter().enumerate() {
        table += &format!("\n| {label} |");
        costs
            .iter()
            .for_each(|cost| table += &format!(" {} | {} |", cost.lookups[i].0, cost.lookups[i].1));
    }
    table += "\n";
    println!("{table}");
    let near = block::with_tolerance(|shown, now| shown.abs_diff(now) <= 2 + shown / 20);
    check_measured("benches/counts/README.md", "boards", &table, near);
}

#[test]
fn flash_sizes_match_the_guide_and_are_within_limits() {
    let sizes = measure();
    check_guide_block("sizes", &table(&sizes));
    for ((name, label, limit), row) in USES.iter().zip(&sizes) {
        let limit = limit.or((*name == "all").then(|| 10 * code_count() as u64));
        assert!(
            *label != ENGINE_LABEL || row[0] <= 3400,
            "{}: {} bytes",
            BOARDS[0].target,
            row[0]
        );
        assert!(*name != "store" || row[0] <= 5100, "{label}: {row:?}");
        for (board, bytes) in BOARDS.iter().zip(row) {
            assert!(
                limit.is_none_or(|limit| *bytes <= limit),
                "{label}, {}: {bytes} bytes",
                board.target
            );
        }
    }
}

/// Each program must link only the columns and the domains that it reads.
#[test]
fn a_lookup_links_only_what_it_reads_on_a_cortex_m0() {
    let board = &BOARDS[0];
    assert_eq!(board.target, "thumbv6m-none-eabi");
    let directory = board.build();
    let mut cargo = cross_cargo(board.target, "build");
    cargo.current_dir(root("tests/programs/firmware/rust"));
    cargo.args([
        "--release",
        "--no-default-features",
        "--features",
        "four-systems",
    ]);
    run(cargo.args(["--bin", "size-four-verdict", "--bin", "size-four-names"]));

    let program = |name: &str| Elf::read(&directory.join(format!("size-{name}")));
    let message = derrno::Status::from_code(derrno::codes::lwip::ERR_ARG)
        .message()
        .expect("a message");
    for (name, limit, has_names) in [
        ("verdict", 65_000, false),
        ("four-verdict", 9_000, false),
        ("four-names", 36_000, true),
        ("names", 290_000, true),
        ("unwrap", 5_000, false),
        ("dqlite", 8_000, false),
        ("custom", 100, false),
    ] {
        let elf = program(name);
        let bytes = elf.flash_bytes() - program("nothing").flash_bytes();
        println!("{name}: {bytes} bytes");
        assert!(bytes <= limit, "{name}: {bytes} bytes");
        assert_eq!(elf.flash_contains("ERR_WOULDBLOCK"), has_names, "{name}");
        assert!(!elf.flash_contains(message), "{name} links messages");
    }
    assert!(program("messages").flash_contains(message));
}

/// Returns the sorted names of the domains whose tables a program contains.
fn linked_domains(elf: &Elf) -> Vec<&'static str> {
    let names = derrno::Domain::ALL.iter().map(|domain| domain.name());
    // A mangled symbol has the length of each part of its path before that part.
    let mut linked = Vec::from_iter(names.filter(|name| {
        let module = format!("9generated{}{name}", name.len());
        elf.symbols().any(|symbol| symbol.contains(&module))
    }));
    linked.sort_unstable();
    linked
}

/// Every system is enabled, so only the optimizer keeps the other tables out. That is fragile: one
/// call that is no longer inlined hides the domain, and then all tables are linked.
#[test]
fn an_adapter_links_only_the_tables_that_it_can_return() {
    let adapters: [(&str, &[&str], u64); 5] = [
        ("dqlite", &["dqlite", "errno", "raft", "sqlite"], 20_500),
        ("nats", &["jetstream", "nats"], 9_000),
        ("zookeeper", &["errno", "zookeeper"], 5_300),
        ("fluss", &["fluss"], 6_000),
        ("fauna", &["fauna"], 6_300),
    ];
    for board in &BOARDS {
        let program = |name: &str| Elf::read(&board.build().join(format!("size-{name}")));
        for (adapter, domains, limit) in adapters {
            let elf = program(&format!("adapter-{adapter}"));
            let bytes = elf.flash_bytes() - program("nothing").flash_bytes();
            println!("{adapter}, {}: {bytes} bytes", board.target);
            assert_eq!(linked_domains(&elf), domains, "{adapter}, {}", board.target);
            assert!(bytes <= limit, "{adapter}, {}: {bytes} bytes", board.target);
        }
    }
}

const DOMAINS_OF_CALL_SITES: [&str; 4] = ["errno", "lwip", "redis", "zookeeper"];

#[test]
fn several_call_sites_link_only_their_tables() {
    for board in &BOARDS {
        let linked = linked_domains(&Elf::read(&board.build().join("size-call-sites")));
        assert_eq!(linked, DOMAINS_OF_CALL_SITES, "{}", board.target);
    }
}

#[test]
fn a_transparent_enum_links_only_the_tables_of_its_members() {
    for board in &BOARDS {
        let linked = linked_domains(&Elf::read(&board.build().join("size-transparent")));
        assert_eq!(linked, ["lwip"], "{}", board.target);
    }
}

/// With `opt-level = "z"`, the compiler inlines little that is not marked `inline(always)`.
#[test]
fn the_smallest_profile_links_the_same_tables() {
    let board = &BOARDS[0];
    let mut cargo = cross_cargo(board.target, "build");
    cargo.current_dir(root("tests/programs/firmware/rust"));
    run(cargo.args(["--profile=smallest", "--bin=size-call-sites"]));
    let program = format!("firmware/{}/smallest/size-call-sites", board.target);
    let linked = linked_domains(&Elf::read(&target_path(&program)));
    assert_eq!(linked, DOMAINS_OF_CALL_SITES);
}

#[test]
fn the_names_of_a_custom_enum_are_in_the_elf_file_and_not_in_flash() {
    for board in &BOARDS {
        let path = board.build().join("size-custom");
        let contents = std::fs::read(&path).expect("the program");
        let domains = derrno_codes::custom::read("size-custom", &contents)
            .unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(
            (domains[0].name, domains[0].rows[1].name),
            ("pump", "NoResponse"),
            "{}",
            board.target
        );
        assert!(
            !Elf::read(&path).flash_contains("NoResponse"),
            "{}",
            board.target
        );
    }
}

/// Returns the maximum stack usage of a function and its callees, from GCC's call graph. The graph
/// has lines such as `node: { title: "caller" label: "..\n56 bytes (static)" }` and `edge: {
/// sourcename: "caller" targetname: "callee" ..`.
fn stack_usage(graph: &str, function: &str) -> u64 {
    let fields = |kind| {
        let lines = graph
            .lines()
            .filter(move |line: &&str| line.starts_with(kind));
        lines.map(|line| line.split('"').collect::<Vec<_>>())
    };
    let node = fields("node: ")
        .find(|node| node[1] == function)
        .unwrap_or_else(|| panic!("no {function}"));
    let (_, bytes) = node[3].rsplit_once("\\n").expect("a multi-line label");
    let (bytes, qualifier) = bytes.split_once(" bytes ").expect("a stack size");
    assert_eq!(qualifier, "(static)", "{function}");
    let called = fields("edge: ")
        .filter(|edge| edge[1] == function)
        .map(|edge| stack_usage(graph, edge[3]));
    bytes.parse::<u64>().expect("a number") + called.max().unwrap_or(0)
}

/// Measures ffi/vendor/retry.c as built by GCC for a Cortex-M0.
#[test]
fn c_retry_engine_size_matches_the_guide_and_is_within_limits() {
    let out = scratch("firmware-engine-c");
    let object = out.join("engine.o");
    let mut gcc = Command::new("arm-none-eabi-gcc");
    gcc.args([
        "-mcpu=cortex-m0",
        "-mthumb",
        "-std=c99",
        "-Os",
        "-Wall",
        "-Wextra",
        "-Werror",
        "-ffreestanding",
    ]);
    gcc.args(["-fcallgraph-info=su", "-I"]).arg(root("include"));
    gcc.args(["-includederrno.h", "-include"])
        .arg(root("ffi/vendor/facts.c"));
    run(gcc
        .arg("-c")
        .arg(root("ffi/vendor/retry.c"))
        .arg("-o")
        .arg(&object));
    let elf = Elf::read(&object);
    assert_eq!(elf.division_routine(), None);
    let graph =
        std::fs::read_to_string(out.join("engine.ci")).expect("gcc writes it beside the object");
    let flash = elf.flash_bytes();
    let [report, poll] = ["derrno_request_report_failure", "derrno_request_poll"]
        .map(|name| stack_usage(&graph, &derrno_tests::headers::symbol(name)));
    let table = format!(
        "| the C retry state machine on a Cortex-M0 | bytes |\n| --- | --- |\n\
         | flash, including the `retry_after` parsers | {flash} |\n\
         | stack for a report | {report} |\n| stack for a poll | {poll} |\n"
    );
    println!("{table}");
    block::check(GUIDE, "engine-c", &table, block::with_tolerance(is_near));
    assert!(flash <= 3300, "{flash} bytes of flash");
    assert!(
        report.max(poll) <= 160,
        "{report} and {poll} bytes of stack"
    );
}
