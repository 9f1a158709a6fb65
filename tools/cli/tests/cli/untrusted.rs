//! Tests that no output contains a credential or a control character from the input.

use std::fs::{self, File};
use std::path::Path;

use crate::tool::{derrno, directory};

/// Sets the window title, clears the screen and reverses the text.
const HOSTILE: &str = "\x1b]0;title\x07\u{9b}2J\u{202e}\u{200f}";

/// Returns standard output and standard error. Colors are enabled so that nothing strips escape
/// sequences.
fn run(directory: &Path, args: &[&str], stdin: &str) -> String {
    let mut command = derrno(args);
    command
        .current_dir(directory)
        .env("CLICOLOR_FORCE", "1")
        .stdin(File::open(directory.join(stdin)).unwrap());
    let output = command.output().unwrap();
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

const SCANS: [&[&str]; 3] = [&["scan"], &["scan", "--json"], &["scan", "--html", "-"]];

#[test]
fn credentials_are_masked_unless_the_user_keeps_them() {
    let directory = directory("untrusted-credentials");
    let log = "2026-11-26 00:05:34 INFO Authorization: Bearer hunter1\n\
               2026-11-26 00:05:35 ERROR zk://app:hunter2@zk KeeperErrorCode = ConnectionLoss for /a\n\
               2026-11-26 00:05:36 ERROR the frobnicator rejected api_key=hunter3\n";
    fs::write(directory.join("log"), log).unwrap();
    for args in SCANS
        .into_iter()
        .chain([&["decode"][..], &["decode", "--json"]])
    {
        let output = run(&directory, args, "log");
        assert!(
            !output.contains("hunter") && output.contains("app:***@zk"),
            "{args:?}: {output}"
        );
        assert!(
            run(&directory, &[args, &["--keep-credentials"]].concat(), "log").contains("hunter2"),
            "{args:?}"
        );
    }
    for args in [
        &["explain"][..],
        &["explain", "--json"],
        &["explain", "frobnicated password=hunter4"],
        &["explain", "nats://app:hunter5@host"],
    ] {
        let output = run(&directory, args, "log");
        assert!(!output.contains("hunter"), "{args:?}: {output}");
    }
}

#[test]
fn a_message_that_seems_to_start_inside_a_credential_does_not_reveal_it() {
    let directory = directory("untrusted-excerpts");
    let log = "level=error password=\"a msg=hunter b\" the frobnicator jammed\n\
               password='a ERROR hunter' the pump is dry\n\
               ERROR [password='a] - hunter'] the tank burst\n";
    fs::write(directory.join("log"), log).unwrap();
    for args in SCANS {
        let output = run(&directory, args, "log");
        assert!(
            !output.contains("hunter") && output.contains("frobnicator"),
            "{args:?}: {output}"
        );
    }
}

#[test]
fn control_and_bidi_characters_never_reach_the_output() {
    let directory = directory("untrusted-controls");
    let name = format!("log{HOSTILE}");
    let log = format!(
        "{HOSTILE} KeeperErrorCode = ConnectionLoss for /{HOSTILE}\nERROR frobnicated {HOSTILE}\n"
    );
    fs::write(directory.join(&name), log).unwrap();
    fs::write(
        directory.join("device"),
        "device text \x1b]0;title\x1b\\ \u{202e}\u{200f}\n",
    )
    .unwrap();
    fs::write(directory.join("table"), format!("domain,{HOSTILE}\n")).unwrap();
    let (missing, option) = (format!("missing{HOSTILE}"), format!("--{HOSTILE}"));
    let mut commands = vec![
        vec!["scan", &name, &missing],
        vec!["scan", "--json", &name, &missing],
        vec!["scan", "--html", &name, "device"],
        vec!["scan", &option],
        vec!["explain"],
        vec!["explain", "--json"],
        vec!["explain", &missing],
        vec!["decode", "device"],
        vec!["decode", &missing],
        vec!["list", &missing],
        vec!["table", "table"],
    ];
    commands.extend(SCANS.map(<[_]>::to_vec));
    for args in commands {
        let output = run(&directory, &args, &name);
        let found = ["\x1b]", "\x07", "\u{9b}", "\u{202e}", "\u{200f}"]
            .into_iter()
            .find(|text| output.contains(text));
        assert!(
            !output.is_empty() && found.is_none(),
            "{args:?} printed {found:?}"
        );
    }
}

#[test]
fn a_line_break_in_a_table_cannot_inject_source_code() {
    let directory = directory("untrusted-table");
    let columns = ["domain", "source", "name", "message", "aliases", "text"];
    // The last table has no hostile cell and must be accepted.
    for hostile in 0..=columns.len() {
        let mut cells = [
            "pump",
            "pump.h",
            "DRY",
            "the pump is dry",
            "EMPTY",
            "runs dry",
        ]
        .map(str::to_owned);
        if let Some(cell) = cells.get_mut(hostile) {
            *cell = format!("\"{cell}\n#error injected\"");
        }
        let table = format!(
            "{},domain_number,native,kind\n{},0x81,1,busy\n",
            columns.join(","),
            cells.join(",")
        );
        fs::write(directory.join("table.csv"), &table).unwrap();
        for args in [
            &["table", "table.csv"][..],
            &["--table", "table.csv", "vendor", "errno", "--out", "c"],
        ] {
            let status = derrno(args)
                .current_dir(&directory)
                .output()
                .unwrap()
                .status;
            assert_eq!(
                status.success(),
                hostile == columns.len(),
                "{args:?}: {table}"
            );
        }
    }
}
