//! What a use of derrno costs in flash, instructions and stack, in docs/FIRMWARE.md and below its limits.

use std::process::Command;

use derrno_tests::block;
use derrno_tests::catalog::codes;
use derrno_tests::place::{root, run, scratch};

use derrno_tests::board::{BOARDS, Board, cross_cargo};
use derrno_tests::elf::Elf;

/// What is measured: the program, what it does, the most it may add to one that does nothing.
const USES: [(&str, &str, Option<u64>); 11] = [
    ("one", "classify the codes of ZooKeeper", Some(1024)),
    ("numbers", "classify the numbers of Fluss, dqlite, NATS and ZooKeeper", Some(6 * 1024)),
    ("sensor", "classify the codes of mbedTLS, MQTT, lwIP and ESP-IDF", Some(6 * 1024)),
    ("all", "classify a code of any domain", None), // 10 for each code
    ("names", "the same, with names", None),
    ("messages", "the same, with names and sentences", None),
    ("frame", "write a record as a frame", None),
    ("logger", "a complete logger, with crash handlers and the verdicts of lwIP", None), // 4 KB on a Cortex-M0
    ("logger-errno", "the same for errno, with the translation of the C library's numbers", None),
    ("retry", "the retry engine, all of it, with a caller", Some(4100)),
    (ENGINE, ENGINE_IS, Some(3900)),
];

/// The use that is no program, but "retry" without its `main`.
const ENGINE: &str = "engine";
const ENGINE_IS: &str = "of these the engine: its functions, and the table of kinds";

/// Bytes that each use adds, per board.
fn measure() -> Vec<[u64; BOARDS.len()]> {
    let added = |name| {
        BOARDS.each_ref().map(|board| {
            let program = |name| Elf::read(&board.build().join(format!("size-{name}")));
            let added = |name, of: fn(&Elf) -> u64| of(&program(name)) - of(&program("nothing"));
            if name == ENGINE {
                let caller = added("retry", |elf| elf.bytes_of("main"));
                return added("retry", Elf::flash_bytes) - caller;
            }
            added(name, Elf::flash_bytes)
        })
    };
    USES.iter().map(|(name, ..)| added(*name)).collect()
}

/// The head of a table with a column per board.
fn heading(what: &str) -> String {
    let mut text = format!("| {what} |");
    BOARDS.iter().for_each(|board| text += &format!(" {} |", board.target));
    text + "\n| --- |" + &" --- |".repeat(BOARDS.len())
}

fn table(sizes: &[[u64; BOARDS.len()]]) -> String {
    let mut text = heading("bytes of flash");
    for ((_, what, _), row) in USES.iter().zip(sizes) {
        text += &format!("\n| {what} |");
        row.iter().for_each(|bytes| text += &format!(" {bytes} |"));
    }
    text + "\n"
}

/// Compares a block of docs/FIRMWARE.md with what was measured: another release of the compiler may move the
/// numbers a little.
fn keep(name: &str, table: &str) {
    println!("{table}");
    block::keep(
        "docs/FIRMWARE.md",
        name,
        table,
        block::nearly(|shown, now| shown.abs_diff(now) <= 32 + now / 20),
    );
}

/// What the program `cost` does in a function of its own each.
const LOOKUPS: [&str; 10] =
    ["floor", "zookeeper", "jetstream", "nats", "fluss", "raft", "nats_status", "dqlite", "sqlite", "any"];

/// What the program `cost` tells of a board, in instructions and bytes.
struct Cost {
    stack: u64,
    /// Executed on average, and in the listing.
    lookups: Vec<(u64, u64)>,
    /// Of the retry engine: a decision, on average over the kinds and of the dearest; bytes of stack.
    decision: [u64; 3],
}

/// Runs the program `cost`. QEMU gives an instruction one nanosecond, so the ticks of a loop of known
/// length tell how many instructions a tick is.
fn cost(board: &Board) -> Cost {
    let program = board.build().join("cost");
    let said = board.run(&program).host;
    let mut words =
        said.chunks(4).map(|word| u32::from_le_bytes(word.try_into().expect("whole words")).into());
    let mut word = || words.next().expect("as many words as the program sends");
    let [length, calls, known, stack, no_lookup]: [u64; 5] = std::array::from_fn(|_| word());
    let by = |calls: u64| {
        move |ticks: u64, nothing: u64| ((ticks - nothing) * length + known * calls / 2) / (known * calls)
    };
    let each = by(calls);
    let elf = Elf::read(&program);
    let listing = |function: &str| elf.instructions(&format!("4cost{}{function}", function.len()));
    // What is taken away as a call of nothing is the listing of nothing too many.
    let lookups = LOOKUPS.map(|what| (each(word(), no_lookup) + listing("no_lookup"), listing(what)));
    let [calls, nothing, decision_stack, kinds]: [u64; 4] = std::array::from_fn(|_| word());
    let kinds: Vec<u64> = (0..kinds).map(|_| by(calls)(word(), nothing)).collect();
    let average = kinds.iter().sum::<u64>() / kinds.len() as u64;
    let dearest = kinds.into_iter().max().expect("there are kinds");
    Cost { stack, lookups: lookups.into(), decision: [average, dearest, decision_stack] }
}

#[test]
fn a_call_costs_the_instructions_that_are_written_down() {
    let costs: Vec<_> = BOARDS.iter().map(cost).collect();
    let line = |what: &str, value: fn(&Cost) -> u64| {
        costs.iter().fold(format!("| {what} |"), |line, cost| line + &format!(" {} |", value(cost))) + "\n"
    };
    keep(
        "cost",
        &[
            heading("instructions, on average") + "\n",
            line("classify a code of ZooKeeper", |cost| cost.lookups[1].0),
            line("one attempt of the retry engine: poll and report", |cost| cost.decision[0]),
            line("the same for the most expensive kind", |cost| cost.decision[1]),
            line("bytes of stack of classify", |cost| cost.stack),
            line("bytes of stack of poll and report", |cost| cost.decision[2]),
        ]
        .concat(),
    );
    for (board, cost) in BOARDS.iter().zip(&costs) {
        let [_, instructions, stack] = cost.decision;
        assert!(instructions <= 650, "{}: {instructions} instructions of a decision", board.target);
        assert!(stack <= 200, "{}: {stack} bytes of stack of a decision", board.target);
    }
    let mut table = String::from("| instructions of a lookup |");
    BOARDS.iter().for_each(|board| table += &format!(" {} | listing |", board.target));
    table += &("\n| --- |".to_owned() + &" --- |".repeat(2 * BOARDS.len()));
    for (i, what) in LOOKUPS.iter().enumerate() {
        table += &format!("\n| {what} |");
        costs.iter().for_each(|cost| table += &format!(" {} | {} |", cost.lookups[i].0, cost.lookups[i].1));
    }
    table += "\n";
    println!("{table}");
    let near = block::nearly(|shown, now| shown.abs_diff(now) <= 2 + shown / 20);
    block::keep("benches/counts/README.md", "boards", &table, near);
}

#[test]
fn each_use_costs_what_the_readme_says_and_no_more_than_its_limit() {
    let sizes = measure();
    keep("sizes", &table(&sizes));
    for ((name, what, limit), row) in USES.iter().zip(&sizes) {
        let limit = limit.or((*name == "all").then(|| 10 * codes() as u64));
        assert!(*what != ENGINE_IS || row[0] <= 3400, "{}: {} bytes", BOARDS[0].target, row[0]);
        for (board, bytes) in BOARDS.iter().zip(row) {
            assert!(limit.is_none_or(|limit| *bytes <= limit), "{what}, {}: {bytes} bytes", board.target);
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
    cargo.current_dir(root("tests/firmware/rust"));
    cargo.args(["--release", "--no-default-features", "--features", "four-systems"]);
    run(cargo.args(["--bin", "size-four-verdict", "--bin", "size-four-names"]));

    let program = |name: &str| Elf::read(&directory.join(format!("size-{name}")));
    let message =
        derrno::Code::new(derrno::Domain::LWIP, derrno::lwip::ERR_ARG).message().expect("a message");
    for (name, limit, has_names) in [
        ("verdict", 64_000, false),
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
        assert_eq!(elf.flash_holds("ERR_WOULDBLOCK"), has_names, "{name}");
        assert!(!elf.flash_holds(message), "{name} links messages");
    }
    assert!(program("messages").flash_holds(message));
}

#[test]
fn the_names_of_a_custom_enum_are_in_the_elf_file_and_not_in_flash() {
    for board in &BOARDS {
        let path = board.build().join("size-custom");
        let contents = std::fs::read(&path).expect("the program");
        let domains =
            derrno_codes::custom::read("size-custom", &contents).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!((domains[0].name, domains[0].rows[1].name), ("pump", "NoResponse"), "{}", board.target);
        assert!(!Elf::read(&path).flash_holds("NoResponse"), "{}", board.target);
    }
}

/// The bytes of stack of a function and of what it calls, by the call graph that gcc writes: lines with the fields
/// `node: { title: "caller" label: "..\n56 bytes (static)" }` and `edge: { sourcename: "caller" targetname: "callee" ..`.
fn deepest(graph: &str, function: &str) -> u64 {
    let fields = |kind| {
        let lines = graph.lines().filter(move |line: &&str| line.starts_with(kind));
        lines.map(|line| line.split('"').collect::<Vec<_>>())
    };
    let node = fields("node: ").find(|node| node[1] == function).unwrap_or_else(|| panic!("no {function}"));
    let (_, bytes) = node[3].rsplit_once("\\n").expect("a label of lines");
    let (bytes, how) = bytes.split_once(" bytes ").expect("its stack");
    assert_eq!(how, "(static)", "{function}");
    let called = fields("edge: ").filter(|edge| edge[1] == function).map(|edge| deepest(graph, edge[3]));
    bytes.parse::<u64>().expect("a number") + called.max().unwrap_or(0)
}

/// Measures ffi/vendor/retry.c as gcc builds it for a Cortex-M0.
#[test]
fn the_retry_engine_in_c_costs_what_is_written_down_and_no_more_than_its_limits() {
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
    run(gcc.arg("-c").arg(root("ffi/vendor/retry.c")).arg("-o").arg(&object));
    let elf = Elf::read(&object);
    assert_eq!(elf.divides(), None);
    let graph = std::fs::read_to_string(out.join("engine.ci")).expect("gcc writes it beside the object");
    let flash = elf.flash_bytes();
    let [report, poll] = ["derrno_request_report_", "derrno_request_poll_"].map(|name| deepest(&graph, name));
    keep(
        "engine-c",
        &format!(
            "| the C retry state machine on a Cortex-M0 | bytes |\n| --- | --- |\n\
             | flash, including the `retry_after` parsers | {flash} |\n\
             | stack for a report | {report} |\n| stack for a poll | {poll} |\n"
        ),
    );
    assert!(flash <= 3300, "{flash} bytes of flash");
    assert!(report.max(poll) <= 160, "{report} and {poll} bytes of stack");
}
