//! Runs programs that log the errors of several modules and parts from one line.

use std::process::Command;

use derrno_tests::block;
use derrno_tests::board::BOARDS;
use derrno_tests::c::{WARNINGS, write};
use derrno_tests::workspace::{root, run, scratch, stdout, tool};

use super::crashes::{as_recommended, assert_in_order, decoded};

#[test]
fn every_error_of_a_nested_enum_arrives_with_its_own_values() {
    let board = &BOARDS[1];
    let program = as_recommended(board, "modules");
    let log = decoded(&program, &board.run(&program).serial);
    let errors = [
        "TooCold zone=0 celsius=-4 at",
        "Stuck zone=1 position=40 at",
        "Stuck zone=2 position=75 at",
        "fatal   valve:2 Leak version 7 zone=3 liters=900 in",
        "ENETDOWN) at",
        "ETIMEDOUT) at",
    ];
    assert_in_order(&log, &errors);

    let without_sites: String = (log.lines())
        .filter(|line| !line.contains(" from "))
        .filter_map(|line| line.split_once(" at ")?.0.split(" in ").next())
        .flat_map(|line| [line, "\n"])
        .collect();
    let shown = format!("```text\n{without_sites}```\n");
    block::check("docs/FIRMWARE.md", "modules", &shown, str::eq);
}

#[test]
fn a_c_program_logs_each_instance_and_no_false_one_for_a_cause() {
    let out = scratch("c-instances");
    let table = "domain,domain_number,native,name,kind,message,fields\n\
                 battery,0x80,1,CELL_LOW,io,it failed,cell:instance millivolts\n\
                 ,,2,STOPPED,io,it failed,cell:instance source:code\n";
    write(&out, &[("battery.csv", table)]);
    let derrno = |arguments: &str| {
        let mut command = Command::new(tool());
        command.current_dir(&out).arg("--table=battery.csv");
        stdout(command.args(arguments.split(' ')))
    };
    derrno("vendor errno battery --log --port posix --split --out derrno");
    run(Command::new("cc")
        .current_dir(&out)
        .args(WARNINGS)
        .args(["-Iderrno", "derrno/derrno.c"])
        .arg(root("tests/programs/c/instances.c")));
    run(Command::new("sh")
        .current_dir(&out)
        .args(["-c", "./a.out > frames"]));
    let log = derrno("decode frames");
    let records = [
        "CELL_LOW cell=0 millivolts=2400\n",
        "STOPPED cell=0 source=(battery:1 CELL_LOW)\n",
        "errno:5 EIO x4",
        "CELL_LOW cell=7 millivolts=2400 x2",
        "STOPPED cell=7 source=(battery:1 CELL_LOW) x2",
        "CELL_LOW cell=255 millivolts=2400\n",
    ];
    assert_in_order(&log, &records);
}
