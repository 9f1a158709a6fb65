//! Tests the logger on every board, and measures its cost on a Cortex-M0.

use std::collections::BTreeMap;

use derrno_tests::board::{BOARDS, c_compiler, check_measured};
use derrno_tests::c::{vendor, vendored};
use derrno_tests::elf::Elf;
use derrno_tests::trace::Cost;
use derrno_tests::workspace::{root, run, scratch};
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
fn a_complete_logger_stays_within_its_flash_limit() {
    let flash = |name| Elf::read(&BOARDS[0].build().join(name)).flash_bytes();
    let bytes = flash("size-logger") - flash("size-nothing");
    println!("a complete logger takes {bytes} bytes");
    assert!(bytes <= 6500, "{bytes} bytes");
    // The programs are built with every system, so this fails if logging an errno links in any
    // other table.
    let bytes = flash("size-logger-errno") - flash("size-nothing");
    assert!(bytes <= 9 * 1024, "{bytes} bytes with errno");
}

fn costs_in_c() -> BTreeMap<String, Cost> {
    let out = scratch("logger-cost");
    let (mut gcc, program) = (c_compiler("cortex-m0"), out.join("log_cost_c"));
    gcc.args(vendored(&vendor(&out, "zookeeper --log --port=cortex_m")))
        .arg(root("tests/programs/firmware/logger/cost.c"));
    run(gcc.arg("-o").arg(&program));
    trace::costs(&program)
}

#[test]
fn logging_cost_matches_the_guide_and_is_within_limits() {
    let (rust, c) = (
        trace::costs(&BOARDS[0].build().join("log_cost")),
        costs_in_c(),
    );
    let of_defmt = |percent| Some(rust["defmt"].instructions * percent / 100);
    let rows = [
        ("defmt", "a plain defmt line with rzCOBS, no checksum", None),
        ("postcard", "postcard with COBS, no checksum", None),
        ("frame", "encode a frame, with a checksum", of_defmt(85)),
        (
            "frame from a journal",
            "encode a frame with a call site, its numbering and its firmware",
            None,
        ),
        ("log new", "log a new error", Some(536)),
        ("log repeat", "log a repeated error", Some(450)),
        ("log fatal", "log a fatal error", None),
        (
            "peek",
            "peek (in C, this includes encoding the frame)",
            None,
        ),
        ("confirm", "confirm", None),
        ("recover", "verify the journal, once after each reset", None),
        (
            "code through defmt",
            "a ZooKeeper code through defmt, with its name",
            of_defmt(130),
        ),
        (
            "hashed code through defmt",
            "an mbedTLS code through defmt, with its name",
            None,
        ),
    ];
    let mut table = String::from(
        "| instructions | Rust | with interrupts disabled | C | with interrupts disabled |
| --- | --- | --- | --- | --- |
",
    );
    let cells = |cost: Option<&Cost>| {
        cost.map_or("|".to_owned(), |cost| {
            format!("{} | {}", cost.instructions, cost.masked)
        })
    };
    for (name, label, _) in rows {
        table += &format!(
            "| {label} | {} | {} |
",
            cells(Some(&rust[name])),
            cells(c.get(name))
        );
    }
    println!("{table}");
    assert!(
        c.keys().all(|name| rust.contains_key(name)) && c.contains_key("log new"),
        "{c:?}"
    );
    for (name, label, limit) in rows {
        for cost in [rust.get(name), c.get(name)].into_iter().flatten() {
            assert!(
                limit.is_none_or(|limit| cost.instructions <= limit),
                "{label}: {cost:?}, limit {limit:?}"
            );
        }
    }
    for (name, in_rust, in_c) in [("log new", 474, 416), ("log repeat", 343, 340)] {
        assert!(
            rust[name].masked <= in_rust && c[name].masked <= in_c,
            "{name} disables interrupts for too long"
        );
    }
    let near = block::with_tolerance(|shown, now| shown.abs_diff(now) <= now / 20);
    check_measured("docs/FIRMWARE-REFERENCE.md", "log-cost", &table, near);
}
