//! Tests `--table` and `derrno table`, which make custom codes available in every subcommand.

use std::io::Write;
use std::path::PathBuf;
use std::process::Stdio;

use derrno::log::{MAX_FRAME, Record};
use derrno::{Domain, Status};

use crate::tool::{derrno, fails, prints};

/// Writes a file in the tests' temporary directory.
fn file(name: &str, text: &[u8]) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).expect("written");
    path.display().to_string()
}

const PUMP: &[u8] = b"domain,domain_number,source,native,context,name,kind,message,text\n\
    pump,0x81,pump.h,1,,DRY_RUN,busy,the pump runs dry; open the inlet,\n\
    ,,,7,,NO_ANSWER,timeout,the controller is silent; read the valve,valve {n} is silent\n\
    ,,,7,3,NO_ANSWER,io,the controller is broken; replace it,\n";

/// Runs the program with the given standard input, and returns its output.
fn piped(args: &[&str], input: &[u8]) -> String {
    let mut child = derrno(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .expect("derrno");
    child
        .stdin
        .take()
        .expect("a pipe")
        .write_all(input)
        .expect("written");
    let output = child.wait_with_output().expect("derrno ends");
    assert!(output.status.success());
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn a_custom_code_is_found_as_firmware_prints_it() {
    let table = file("firmware.csv", PUMP);
    let log = b"called `Result::unwrap()` on an `Err` value: Status(0x0081:7)\n";
    let output = piped(&["scan", "--table", &table], log);
    assert!(output.contains("pump:7 NO_ANSWER"), "{output}");
}

#[test]
fn custom_codes_are_decoded_by_name() {
    let table = file("decode.csv", PUMP);
    let own = Status::new(Domain::new(0x81), 7);
    let mut log = Vec::new();
    for code in [
        own,
        own.with_context_number(3),
        own.with_context_number(4),
        Status::new(Domain::new(0x81), 9),
        Status::new(Domain::new(0x82), 7),
    ] {
        let mut bytes = [0; MAX_FRAME];
        let len = Record::new(code, 5, []).encode_frame(&mut bytes).len();
        log.extend(&bytes[..len]);
    }
    assert_eq!(
        piped(&["decode", "--verbose", "--table", &table], &log),
        "     0.005 warning pump:7 NO_ANSWER: timeout, do backoff, write maybe_applied: the controller is silent; read the valve\n\
         \u{20}    0.005 error   pump:7@3 NO_ANSWER: io, do stop, write maybe_applied: the controller is broken; replace it\n\
         \u{20}    0.005 warning pump:7@4 NO_ANSWER: timeout, do backoff, write maybe_applied: the controller is silent; read the valve\n\
         \u{20}    0.005 error   pump:9: unknown, do stop, write maybe_applied: unknown code\n\
         \u{20}    0.005 error   0x0082:7: unknown, do stop, write maybe_applied: custom code; use --table, or --elf for Rust firmware, to see its name\n"
    );
    let json = piped(&["decode", "--json", "--table", &table], &log);
    assert!(
        json.contains("\"code\":\"pump:7 NO_ANSWER\",\"domain\":\"pump\""),
        "{json}"
    );
}

#[test]
fn every_subcommand_knows_the_codes_of_a_table() {
    let table = file("explain.csv", PUMP);
    for asked in ["pump:7", "0x0081:7", "NO_ANSWER", "no_answer"] {
        let said = prints(&["--table", &table, "explain", asked]);
        assert!(
            said.starts_with("pump:7 NO_ANSWER\nThe controller is silent.\n"),
            "{said}"
        );
        assert!(said.contains("pump:7@3 NO_ANSWER"), "{said}");
    }
    let text = prints(&["explain", "--table", &table, "gateway: valve 3 is silent"]);
    assert!(text.starts_with("pump:7 NO_ANSWER  "), "{text}");
    assert!(
        prints(&["list", "--table", &table, "pump", "--kind", "io"])
            .starts_with("pump:7@3 NO_ANSWER  io ")
    );
    assert!(prints(&["list", "--table", &table]).contains("129  pump "));
    let log = b"a\n12:00 pump:7 NO_ANSWER\n12:01 NO_ANSWER\n12:02 gateway: valve 12 is silent\nNO_ANSWERS\n";
    let counted = piped(&["scan", "--table", &table], log);
    assert!(
        counted.contains("       3  pump:7 NO_ANSWER  warning\n"),
        "{counted}"
    );
    assert!(
        !piped(&["scan"], log).contains("pump"),
        "the codes are unknown without the table"
    );
    // The exported file is itself a valid table.
    let exported = prints(&["export", "--table", &table, "--format", "csv", "pump"]);
    let again = file("again.csv", exported.as_bytes());
    assert_eq!(
        prints(&["export", "--table", &again, "--format", "csv", "pump"]),
        exported
    );
    assert_eq!(prints(&["table", &again]), "pump, 0x0081: 3 valid rows\n");
}

#[test]
fn an_invalid_table_fails_every_subcommand_with_its_line_number() {
    let wrong = file("wrong.csv", &PUMP.to_ascii_uppercase());
    assert!(
        fails(&["--table", &wrong, "list"], 2)
            .contains("wrong.csv:1: unknown column `DOMAIN`; use domain,")
    );
    let zookeeper = file(
        "zookeeper.csv",
        &String::from_utf8_lossy(PUMP)
            .replace("pump,0", "zookeeper,0")
            .into_bytes(),
    );
    let said = fails(&["--table", &zookeeper, "list"], 2);
    assert!(
        said.contains("zookeeper.csv:2: the name of a domain is lower-case letters"),
        "{said}"
    );
    let (one, two) = (
        file("one.csv", PUMP),
        file("two.csv", &[PUMP, b",,,9,,NEW,io,new; look,\n"].concat()),
    );
    let said = fails(&["--table", &one, "--table", &two, "list"], 2);
    assert!(
        said.contains("two.csv:2: cannot load `pump` (0x81): the number or the name is taken by the domain `pump`"),
        "{said}"
    );
    assert!(prints(&["--table", &one, "--table", &one, "list", "pump"]).contains("pump:1 DRY_RUN"));
    assert!(fails(&["--table", "/nowhere.csv", "list"], 2).contains("/nowhere.csv: No such file"));
    assert!(
        fails(&["list", "--table", &one, "pomp"], 2)
            .contains("no domain is called `pomp`; did you mean `pump`?")
    );
    assert!(fails(&["explain", "7", "--table", &one], 2).contains("--table FILE"));
    assert!(fails(&["table", env!("CARGO_BIN_EXE_derrno")], 2).contains("has no custom codes"));
}
