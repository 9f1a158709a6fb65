//! Runs the guide's program whose errors pass through three levels of enums.

use derrno_tests::block;
use derrno_tests::board::BOARDS;

use super::crashes::{as_recommended, assert_in_order, decoded};

#[test]
fn every_error_of_a_nested_enum_arrives_with_its_own_values() {
    let board = &BOARDS[1];
    let program = as_recommended(board, "modules");
    let log = decoded(&program, &board.run(&program).serial);
    let errors = [
        "TooCold celsius=-4 [1]",
        "Stuck position=40 [2]",
        "fatal   valve:2 Leak version 7 liters=900 [3]",
        "ENETDOWN) [4]",
        "ETIMEDOUT) [5]",
    ];
    assert_in_order(&log, &errors);

    let without_sites: String = (log.lines())
        .filter_map(|line| Some(format!("{}\n", &line[..=line.find(']')?])))
        .collect();
    let shown = format!("```text\n{without_sites}```\n");
    block::check("docs/FIRMWARE.md", "modules", &shown, str::eq);
}
