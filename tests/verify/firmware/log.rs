//! The logger on every board, and its cost on a Cortex-M0.

use derrno_tests::board::BOARDS;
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
    let frame_limit = Some(rust["defmt"].instructions * 85 / 100);
    let rows = [
        ("defmt with rzCOBS, no checksum", rust["defmt"], None),
        ("postcard with COBS, no checksum", rust["postcard"], None),
        ("encode a frame", rust["frame"], frame_limit),
        (
            "encode a frame that also has a call site, a boot and a sequence number",
            rust["frame from a journal"],
            None,
        ),
        ("log a new error", rust["log new"], Some(550)),
        ("log a repeat", rust["log repeat"], Some(550)),
        ("peek", rust["peek"], None),
        ("confirm", rust["confirm"], None),
        ("verify the journal, once after each reset", rust["recover"], None),
    ];
    let mut table =
        String::from("| operation | instructions | with interrupts disabled |\n| --- | --- | --- |\n");
    for (label, cost, _) in rows {
        table += &format!("| {label} | {} | {} |\n", cost.instructions, cost.masked);
    }
    println!("{table}");
    for (label, cost, limit) in rows {
        assert!(limit.is_none_or(|limit| cost.instructions <= limit), "{label}: {cost:?}, limit {limit:?}");
    }
    let near = block::nearly(|shown, now| shown.abs_diff(now) <= now / 20);
    block::keep("core/src/log/COST.md", "instructions", &table, near);
}
