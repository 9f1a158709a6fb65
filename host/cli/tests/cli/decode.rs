//! Tests `derrno decode` on the command line. Corrupt input and ELF files are tested in src/decode.

use std::io::{BufRead, BufReader, Read, Write};
use std::path::PathBuf;
use std::process::{Child, Output, Stdio};

use derrno::codes::boot;
use derrno::log::{MAX_FRAME, Record};
use derrno::{Domain, Status};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
use rustix::termios::{LocalModes, tcgetattr};

use crate::tool::{Running, derrno, fails, wait_until};

pub(crate) fn push(record: &Record, capture: &mut Vec<u8>) {
    capture.extend(record.encode_frame(&mut [0; MAX_FRAME]));
}

/// Runs `derrno decode` with the given bytes on standard input.
pub(crate) fn decode(args: &[&str], bytes: &[u8]) -> Output {
    let mut command = derrno(&[&["decode"], args].concat());
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("derrno starts");
    let (mut stdin, bytes) = (child.stdin.take().expect("piped"), bytes.to_vec());
    let writer = std::thread::spawn(move || stdin.write_all(&bytes));
    let output = child.wait_with_output().expect("derrno ends");
    writer
        .join()
        .expect("the writer ends")
        .expect("derrno reads all");
    output
}

/// Returns the lines of standard output and the exit status.
fn lines(args: &[&str], records: &[Record]) -> (Vec<String>, i32) {
    let mut capture = Vec::new();
    records.iter().for_each(|record| push(record, &mut capture));
    let output = decode(args, &capture);
    let text = String::from_utf8(output.stdout).expect("UTF-8");
    (
        text.lines().map(str::to_owned).collect(),
        output.status.code().expect("an exit status"),
    )
}

fn code(text: &str) -> Status {
    text.parse().expect("a code")
}

#[test]
fn each_record_is_one_line() {
    let records = [
        Record {
            count: 3,
            last_time: 5000,
            site: 0x4321,
            ..Record::new(code("zookeeper:NONODE"), 1234, [7, 9])
        },
        Record::new(code("zookeeper:-4@7"), 0, []),
        Record::new(code("0x8001:-7"), u32::MAX, []),
        Record::new(code("zookeeper:-9999"), 1, []),
        Record::new(boot::RESET_PIN.into(), 2, [7, 0xabcd]),
        Record::new(boot::PANIC.into(), 3, [42, 9, 0x1000, 11]),
        Record {
            site: 0x200,
            ..Record::new(boot::FAULT.into(), 4, [0x301, 0x8200, 0x5000_0000])
        },
    ];
    let (mut lines, status) = lines(&[], &records);
    for (line, record) in lines.iter_mut().zip(&records) {
        *line = line.replace(record.status.message().unwrap_or("\n"), "{message}");
    }
    let expected = [
        "     1.234 warning zookeeper:-101 NONODE x3 until 5.000 [7, 9] at 0x00004321: not_found, do fix_request, write not_applied: {message}",
        "     0.000 warning zookeeper:-4@7 CONNECTIONLOSS: connection_lost, do reconnect, write maybe_applied, lost link: {message}",
        "4294967.295 error   0x8001:-7: unknown, do stop, write maybe_applied: custom code; use --table, or --elf for Rust firmware, to see its name",
        "     0.001 error   zookeeper:-9999: unknown, do stop, write maybe_applied: unknown code",
        "     0.002 info    boot:3 RESET_PIN version 7: {message}",
        "     0.003 fatal   boot:16 PANIC on line 42: {message}",
        "     0.004 fatal   boot:17 FAULT at 0x00000200, link register 0x00000301, status 0x8200, address 0x50000000: {message}",
    ];
    assert_eq!((lines, status), (expected.map(str::to_owned).to_vec(), 0));
}

#[test]
fn json_has_every_field_and_a_loss_sets_the_exit_status() {
    let first = Record {
        boot: 1,
        last_boot: 1,
        ..Record::new(code("0x8001:-7"), 0, [])
    };
    let second = Record::new(code("zookeeper:NONODE"), 1234, [7, 9]);
    let second = Record {
        boot: 2,
        count: 3,
        last_time: 50,
        last_boot: 4,
        sequence: 6,
        dropped: 8,
        site: 99,
        ..second
    };
    let (lines, status) = lines(&["--json"], &[first, second]);
    let objects: Vec<serde_json::Value> = lines
        .iter()
        .map(|line| serde_json::from_str(line).expect("JSON"))
        .collect();
    assert_eq!(
        objects[1],
        serde_json::json!({
            "time": 1234, "boot": 2, "count": 3, "last_time": 50, "last_boot": 4, "sequence": 6, "dropped": 8,
            "missing": 5, "restart": false, "args": [7, 9], "site": 99, "location": null,
            "code": "zookeeper:-101 NONODE", "domain": "zookeeper", "native": -101, "context": 0, "name": "NONODE",
            "kind": "not_found", "advice": "fix_request", "effect": "not_applied", "severity": "warning",
            "origin": "server", "lost": "nothing", "message": second.status.message(), "listed": true,
            "doubt": null, "facts": null
        })
    );
    assert_eq!(
        (&objects[0]["domain"], &objects[0]["listed"], status),
        (&"0x8001".into(), &false.into(), 1)
    );
    assert_eq!(
        decode(&["--json"], b"boot ok\r\n").stdout,
        b"{\"text\":\"boot ok\"}\n"
    );
}

#[test]
fn facts_change_the_verdict_but_not_the_code_column() {
    let records = ["errno:2", "errno:2+sent_once"].map(|text| Record::new(code(text), 0, []));
    let (text, _) = lines(&[], &records);
    assert!(
        text[0].contains("write maybe_applied (earlier_copy)"),
        "{text:?}"
    );
    assert!(text[1].contains("errno:2+sent_once ENOENT"), "{text:?}");
    assert!(text[1].contains("write not_applied"), "{text:?}");
    let (json, _) = lines(&["--json"], &records);
    let object: serde_json::Value = serde_json::from_str(&json[1]).expect("JSON");
    assert_eq!(object["code"], "errno:2 ENOENT");
    assert_eq!(object["facts"], "sent_once");
}

#[test]
fn every_code_is_decoded() {
    let rows = Domain::ALL
        .iter()
        .flat_map(|domain| domain.table().expect("all features are on").rows());
    let records: Vec<_> = rows.map(|row| Record::new(row.status(), 0, [])).collect();
    let (lines, status) = lines(&[], &records);
    assert_eq!((lines.len(), status), (records.len(), 0));
    for (line, Record { status: code, .. }) in lines.iter().zip(&records) {
        assert!(
            line.contains(&format!(" {code}: ")) && line.ends_with(code.message().expect("listed")),
            "{line}"
        );
    }
}

#[test]
fn following_reports_where_bytes_are_unreadable() {
    let mut capture = b"\x07\x01\0".to_vec();
    push(&Record::new(code("raft:1"), 1, []), &mut capture);
    capture[6] ^= 0x10;
    let output = decode(&["--follow"], &capture);
    let errors = String::from_utf8_lossy(&output.stderr);
    let expected = "derrno: unrecognized data at offset 0, length 2\nderrno: corrupt frame at offset 4, length 8\n";
    assert!(
        errors.starts_with(expected) && errors.contains("1 corrupt frame, 10 unreadable bytes"),
        "{errors}"
    );
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn input_that_cannot_be_read_is_an_error() {
    assert!(fails(&["decode", "/no/such/file"], 2).starts_with("derrno: /no/such/file: "));
    assert!(fails(&["decode", "/"], 2).starts_with("derrno: /: "));
    fails(&["decode", "a", "b"], 2);
    let manifest = concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml");
    assert!(fails(&["decode", "--elf", manifest, manifest], 2).contains("ELF"));
    assert!(fails(&["decode", "--ram", manifest], 1).contains("no journal"));
}

/// Decodes 64 MB of input that has no delimiter, with the address space limited to 64 MB.
#[test]
fn endless_garbage_is_decoded_in_bounded_memory() {
    let tool = env!("CARGO_BIN_EXE_derrno");
    let script = format!(
        "head -c 64000000 /dev/zero | tr '\\0' '\\7' | (ulimit -v 65536; exec '{tool}' decode) 2>&1"
    );
    let output = std::process::Command::new("sh")
        .args(["-c", &script])
        .output()
        .expect("sh starts");
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(said.contains(" 64000000 unreadable bytes"), "{said}");
}

fn follow(path: &str) -> (Child, BufReader<std::process::ChildStdout>) {
    let mut command = derrno(&["decode", "--follow", path]);
    let mut child = command
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("derrno starts");
    let lines = BufReader::new(child.stdout.take().expect("piped"));
    (child, lines)
}

fn line(lines: &mut impl BufRead) -> String {
    let mut line = String::new();
    lines.read_line(&mut line).expect("a line");
    line
}

#[test]
fn a_growing_file_is_followed() {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("followed");
    let mut file = std::fs::File::create(&path).expect("a scratch file");
    let (mut child, mut lines) = follow(path.to_str().expect("UTF-8"));
    for time in 0..3 {
        let mut bytes = Vec::new();
        push(
            &Record::new(Status::new(Domain::RAFT, 1), time, []),
            &mut bytes,
        );
        let (first, second) = bytes.split_at(3);
        file.write_all(first).expect("writes");
        file.write_all(second).expect("writes");
        assert!(line(&mut lines).starts_with(&format!("     0.00{time} error   raft:1 ")));
    }
    file.write_all(b"a line of text\n").expect("writes");
    assert_eq!(line(&mut lines), "a line of text\n");
    child.kill().expect("derrno still waits");
    child.wait().expect("derrno ends");
}

/// Returns the controlling side of a new pseudo-terminal, and the path of the other side.
fn pseudo_terminal() -> (std::os::fd::OwnedFd, String) {
    let device = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC)
        .expect("a pseudo terminal");
    grantpt(&device).expect("granted");
    unlockpt(&device).expect("unlocked");
    let name = ptsname(&device, Vec::new())
        .expect("a name")
        .into_string()
        .expect("UTF-8");
    (device, name)
}

#[test]
fn a_serial_device_delivers_every_byte() {
    let (device, name) = pseudo_terminal();
    let (mut child, mut lines) = follow(&name);
    let is_raw = || {
        !tcgetattr(&device)
            .expect("settings")
            .local_modes
            .contains(LocalModes::ICANON)
    };
    wait_until("the device is in raw mode", is_raw);
    let mut device = std::fs::File::from(device);
    // Arguments that a terminal would interpret as newline, end of file, interrupt and stop.
    let mut bytes = Vec::new();
    push(
        &Record::new(Status::new(Domain::RAFT, 1), 13, [10, 4, 3, 19]),
        &mut bytes,
    );
    device.write_all(&bytes).expect("writes");
    assert!(line(&mut lines).contains(" [10, 4, 3, 19]: "));
    drop(device);
    let mut said = String::new();
    child
        .stderr
        .take()
        .expect("piped")
        .read_to_string(&mut said)
        .expect("text");
    assert!(said.starts_with("derrno: 1 event in 1 record\n"), "{said}");
    assert_eq!(child.wait().expect("derrno ends").code(), Some(0));
}

#[test]
#[cfg(target_os = "linux")] // for setsid
fn the_users_terminal_is_not_switched_to_raw_mode() {
    let (terminal, name) = pseudo_terminal();
    // The first terminal that a session leader opens becomes its controlling terminal.
    let mut command = std::process::Command::new("setsid");
    command.args([
        "--wait",
        "sh",
        "-c",
        "exec \"$0\" decode < \"$1\"",
        env!("CARGO_BIN_EXE_derrno"),
        &name,
    ]);
    assert_eq!(Running::start(&mut command).exit_code(), Some(2));
    assert!(
        tcgetattr(&terminal)
            .expect("settings")
            .local_modes
            .contains(LocalModes::ISIG)
    );
}
