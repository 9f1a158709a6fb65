//! The logger on every board, and its cost on a Cortex-M0.

use derrno_tests::board::{BOARDS, c_compiler};
use derrno_tests::c::{vendor, vendored};
use derrno_tests::place::{root, run, scratch};
use derrno_tests::{block, logger, trace};

#[test]
fn every_event_is_accounted_for_on_every_board() {
    BOARDS.iter().for_each(logger::accounts_for_every_event);
}

#[test]
fn every_crash_is_reported_on_every_board() {
    BOARDS.iter().for_each(logger::reports_every_crash);
}

#[test]
fn logging_costs_what_the_documentation_says_and_less_than_its_limits() {
    let rust = trace::costs(&BOARDS[0].build().join("log_cost"));
    let out = scratch("logger-cost");
    let mut gcc = c_compiler("cortex-m0");
    gcc.args(vendored(&vendor(&out, "zookeeper --log"))).arg(root("tests/firmware/logger/cost.c"));
    run(gcc.arg("-o").arg(out.join("cost")));
    let c = trace::costs(&out.join("cost"));

    let frame_limit = Some(rust["defmt"].instructions * 85 / 100);
    let rows = [
        ("defmt with rzCOBS, no checksum", "defmt", None),
        ("postcard with COBS, no checksum", "postcard", None),
        ("encode a frame", "frame", frame_limit),
        (
            "encode a frame that also has a call site, a boot and a sequence number",
            "frame from a journal",
            None,
        ),
        ("log a new error", "log new", Some(550)),
        ("log a repeat", "log repeat", Some(550)),
        ("peek; in C this includes encoding the frame", "peek", None),
        ("confirm", "confirm", None),
        ("verify the journal, once after each reset", "recover", None),
    ];
    let mut table =
        String::from("| operation | Rust | with interrupts disabled | C | with interrupts disabled |\n");
    table += "| --- | --- | --- | --- | --- |\n";
    for (label, name, _) in rows {
        let cells = |cost: &trace::Cost| format!(" {} | {} |", cost.instructions, cost.masked);
        table +=
            &format!("| {label} |{}{}\n", cells(&rust[name]), c.get(name).map_or(" | |".to_owned(), cells));
    }
    println!("{table}");
    for (label, name, limit) in rows {
        if let Some(limit) = limit {
            assert!(
                rust[name].instructions.max(c[name].instructions) <= limit,
                "{label}: the limit is {limit}"
            );
        }
    }
    let near = block::nearly(|shown, now| shown.abs_diff(now) <= now / 20);
    block::keep("core/src/log/COST.md", "instructions", &table, near);
}
