//! Tests `derrno decode` on the command line. Corrupt input and ELF files are tested in src/decode.

use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Child, Output, Stdio};

use derrno::codes::boot;
use derrno::log::{Args, Backtrace, Firmware, MAX_FRAME, Record};
use derrno::{Domain, Status, ToStatus};

use crate::tool::{derrno, directory, fails};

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
            varied: 1,
            args: Args::new([7]).with(-40),
            ..Record::new(code("zookeeper:NONODE"), 1234, [])
        },
        Record::new(code("zookeeper:-4@7"), 0, []),
        Record::new(code("0x0081:-7"), u32::MAX, []),
        Record::new(code("zookeeper:-9999"), 1, []),
        Record {
            firmware: Firmware {
                version: 7,
                image: 0xabcd,
            },
            ..Record::new(Status::from_code(boot::RESET_PIN), 2, [])
        },
        Record::new(Status::from_code(boot::PANIC), 3, [0, 42, 0x1000, 11]),
        Record {
            site: 0x200,
            firmware: Firmware {
                version: 8,
                image: 1,
            },
            is_fatal: true,
            backtrace: Backtrace::new(&[0x405]),
            ..Record::new(
                Status::from_code(boot::FAULT),
                4,
                [2, 0x8200, 0x301, 0x5000_0000],
            )
        },
    ];
    let (lines, status) = lines(&[], &records);
    let expected = [
        "     1.234 warning zookeeper:-101 NONODE [7, -40] x3 until 5.000 (values varied) at 0x00004321",
        "     0.000 warning zookeeper:-4@7 CONNECTIONLOSS",
        "4294967.295 error   0x0081:-7",
        "     0.001 error   zookeeper:-9999",
        "     0.002 info    boot:3 RESET_PIN version 7",
        "     0.003 fatal   boot:16 PANIC on line 42",
        "     0.004 fatal   boot:17 FAULT version 8 at 0x00000200: precise bus error, address 0x50000000",
        "                   link register 0x00000301",
    ];
    assert_eq!((lines, status), (expected.map(str::to_owned).to_vec(), 0));
}

#[test]
fn json_has_every_field_and_a_loss_sets_the_exit_status() {
    let first = Record {
        boot: 1,
        last_boot: 1,
        ..Record::new(code("0x0081:-7"), 0, [])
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
            "doubt": null, "facts": null, "utc": null, "version": null, "image": null, "fields": {},
            "varied": 0, "fault": null, "backtrace": [], "backtrace_end": null, "late": false,
            "link_register": null,
            "crash_message": null
        })
    );
    assert_eq!(
        (&objects[0]["domain"], &objects[0]["listed"], status),
        (&"0x0081".into(), &false.into(), 1)
    );
    assert_eq!(
        decode(&["--json"], b"boot ok\r\n").stdout,
        b"{\"text\":\"boot ok\"}\n"
    );
}

#[test]
fn facts_change_the_verdict_but_not_the_code_column() {
    let records = ["errno:2", "errno:2+sent_once"].map(|text| Record::new(code(text), 0, []));
    let (text, _) = lines(&["--verbose"], &records);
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
fn the_message_of_a_resent_request_is_that_of_its_last_attempt() {
    let codes = [
        "errno:111@1+resent",
        "errno:111@1",
        "errno:111@1+resent+read",
    ];
    let (text, _) = lines(
        &["--verbose"],
        &codes.map(|text| Record::new(code(text), 0, [])),
    );
    let attributed: Vec<_> = text
        .iter()
        .map(|line| line.contains("last attempt"))
        .collect();
    assert_eq!(attributed, [true, false, false], "{text:?}");
}

#[test]
fn scan_finds_the_records_that_decode_prints_as_in_doubt() {
    // The JSON `code` has no facts, and the last code is not in any table.
    let codes = ["nats:34+not_sent", "nats:34+resent", "0x0081:7"];
    let records = codes.map(|text| Record::new(code(text), 0, []));
    for option in ["--json", "--verbose"] {
        let (lines, _) = lines(&[option], &records);
        let file = directory("decode-scan").join("line");
        let is_found = |line: &String| {
            std::fs::write(&file, line).expect("written");
            let mut scan = derrno(&["scan", "--json", "--only", "maybe_applied"]);
            let output = scan.arg(&file).output().expect("derrno starts").stdout;
            String::from_utf8_lossy(&output).contains("\"events\":1")
        };
        let found: Vec<_> = lines.iter().map(is_found).collect();
        assert_eq!(found, [false, true, true], "{lines:?}");
    }
}

#[test]
fn the_fields_of_an_enum_are_printed_by_name() {
    #[derive(ToStatus)]
    #[derrno(domain = 0x81, name = "node")]
    #[repr(u8)]
    enum Node<E> {
        #[derrno(kind = IO)]
        Cold {
            #[derrno(skip)]
            _sensor: &'static str,
            celsius: i8,
            millivolts: u32,
        } = 1,
        #[derrno(kind = IO)]
        Drift(i64, u64) = 2,
        #[derrno(kind = IO)]
        Radio { source: E, channel: u8 } = 3,
    }

    #[derive(ToStatus)]
    #[derrno(domain = 0x82, name = "radio")]
    #[repr(u8)]
    enum Radio {
        #[derrno(kind = IO)]
        Weak(i16) = 1,
    }

    fn record(error: Node<impl ToStatus>) -> Record {
        Record {
            args: error.append_fields(Args::new([])).with(9),
            ..Record::new(error.status(), 0, [])
        }
    }

    let records = [
        record(Node::<Status>::Cold {
            _sensor: "",
            celsius: -40,
            millivolts: u32::MAX,
        }),
        record(Node::<Status>::Drift(-5_000_000_000, u64::MAX)),
        record(Node::Radio {
            source: code("zookeeper:-4@7"),
            channel: 11,
        }),
        record(Node::Radio {
            source: Radio::Weak(-90),
            channel: 11,
        }),
    ];
    let directory = directory("decode-fields");
    let [node, radio] =
        [("node", Node::<Status>::CSV), ("radio", Radio::CSV)].map(|(name, csv)| {
            std::fs::write(directory.join(name), csv).expect("a scratch file");
            format!("--table={}", directory.join(name).display())
        });
    let expected = [
        "node:1 Cold celsius=-40 millivolts=4294967295 [9]",
        "node:2 Drift value0=-5000000000 value1=18446744073709551615",
        "node:3 Radio source=(zookeeper:-4@7 CONNECTIONLOSS) channel=11 [9]",
        "node:3 Radio source=(radio:1 Weak value=-90) channel=11",
    ];
    assert_eq!(
        lines(&[&node, &radio], &records).0,
        expected.map(|line| format!("     0.000 error   {line}"))
    );
    assert!(lines(&[&node], &records).0[3].ends_with("source=(0x0082:1) [-90, 11]"));
    let json = &lines(&[&node, &radio, "--json"], &records).0[3];
    let object: serde_json::Value = serde_json::from_str(json).expect("JSON");
    assert_eq!(object["fields"]["source"]["fields"]["value"], -90);
}

#[test]
fn a_merged_record_says_whether_its_causes_varied() {
    let path = directory("decode-causes").join("pump.csv");
    let csv = "domain,domain_number,native,name,kind,message,fields\n\
               pump,0x81,1,HOT,io,it failed,celsius\n\
               ,,2,SENSOR,io,it failed,source:code\n\
               ,,3,MOTOR,io,it failed,motor source:code\n\
               ,,4,LATE,io,it failed,time:u64 source:code\n";
    std::fs::write(&path, csv).expect("a scratch file");
    let table = format!("--table={}", path.display());
    let errno = u32::from(Domain::ERRNO.number());
    // Each case ends with the mask of the arguments that identify a cause.
    for (native, args, causes) in [
        (1, [90, 0, 0, 0], 0),
        (2, [0x81, 1, 90, 0], 0b0011),
        (2, [0x81, 2, errno, 5], 0b1111),
        (2, [0x82, 2, errno, 5], 0b0011), // the cause's fields are unknown
        (3, [7, errno, 5, 0], 0b0110),
        (3, [7, 0x81, 2, errno], 0b0110), // half of a cause is printed as a value
        (4, [7, 0, errno, 5], 0b1100),
    ] {
        let record = |varied| Record {
            count: 2,
            varied,
            ..Record::new(Status::new(Domain::new(0x81), native), 0, args)
        };
        let (lines, _) = lines(&[&table], &Vec::from_iter((0..16).map(record)));
        assert_eq!(lines.len(), 16);
        for (varied, line) in lines.iter().enumerate() {
            let (_, note) = line.split_once(" until ").expect("a merged record");
            assert_eq!(note.contains("causes"), varied & causes != 0, "{line}");
            assert_eq!(note.contains("values"), varied & !causes != 0, "{line}");
        }
    }
}

/// Writes a table with instances, and returns the option that loads it.
pub(crate) fn latch_table(scratch: &str) -> String {
    let path = directory(scratch).join("latch.csv");
    let csv = "domain,domain_number,native,name,kind,message,fields\n\
               latch,0x81,1,JAMMED,io,it failed,door:instance milliamps\n\
               ,,2,BANK,io,it failed,source:code tries bank:instance\n";
    std::fs::write(&path, csv).expect("a scratch file");
    format!("--table={}", path.display())
}

pub(crate) fn latch(native: i32, instance: u16) -> Status {
    Status::new(Domain::new(0x81), native).with_context_number(instance)
}

#[test]
fn every_instance_is_named_in_text_json_and_groups() {
    let table = latch_table("decode-instances");
    let records = Vec::from_iter((0..=255).map(|door| Record::new(latch(1, door), 0, [900])));
    for options in [&[][..], &["--group"]] {
        let print = |format: &[&str]| lines(&[&[&*table], options, format].concat(), &records).0;
        let (mut text, objects) = (print(&[]), print(&["--json"]));
        text.retain(|line| line.contains("JAMMED"));
        assert_eq!([text.len(), objects.len()], [records.len(); 2]);
        let values = if options.is_empty() {
            " milliamps=900"
        } else {
            ""
        };
        for (door, (line, object)) in text.iter().zip(objects).enumerate() {
            assert!(
                line.ends_with(&format!("latch:1 JAMMED door={door}{values}")),
                "{line}"
            );
            let object: serde_json::Value = serde_json::from_str(&object).expect("JSON");
            assert_eq!(object["code"], "latch:1 JAMMED");
            assert_eq!(object["fields"]["door"], door);
        }
    }
}

#[test]
fn an_instance_is_named_beside_any_cause_and_inside_one() {
    let table = latch_table("decode-instance-causes");
    let jammed = |door| Args::new([latch(1, door).place(), 1, 900]);
    for (args, fields) in [
        (
            jammed(0),
            " source=(latch:1 JAMMED door=0 milliamps=900) bank=3",
        ),
        (
            jammed(9),
            " source=(latch:1 JAMMED door=9 milliamps=900) bank=3",
        ),
        // C does not log the instance of a cause.
        (
            Args::new([]).with(0x81_i32).with(1),
            " source=(latch:1 JAMMED) bank=3",
        ),
        (Args::new([0x82, 1, 900]), " source=(0x0082:1) bank=3 [900]"),
        (Args::new([5]), " bank=3 [5]"),
    ] {
        let record = Record {
            args,
            ..Record::new(latch(2, 3), 0, [])
        };
        let (lines, _) = lines(&[&table], &[record]);
        assert_eq!(lines[0].split("latch:2 BANK").nth(1), Some(fields));
    }
}

#[test]
fn devices_are_grouped_by_version_and_call_site() {
    let directory = directory("decode-group");
    let reset = Record::new(Status::from_code(boot::RESET_PIN), 0, []);
    let of = |version, record| Record {
        firmware: Firmware {
            version,
            image: version,
        },
        ..record
    };
    let error = |name, site| Record {
        site,
        count: 5,
        ..Record::new(code(name), 0, [])
    };
    let (old, moved, new) = (error("errno:5", 2), error("errno:5", 4), error("raft:1", 6));
    for (name, records) in [
        ("a.log", &[of(9, old), of(9, old), of(10, new)][..]),
        ("b.log", &[of(10, moved), of(10, new)]),
        ("c.log", &[of(10, reset)]),
        ("d.log", &[new]),
    ] {
        let mut log = Vec::new();
        records.iter().for_each(|record| push(record, &mut log));
        std::fs::write(directory.join(name), log).expect("a scratch file");
    }
    let (lines, status) = lines(
        &["--group", "--json", directory.to_str().expect("UTF-8")],
        &[],
    );
    let summarize = |line: &String| {
        let group: serde_json::Value = serde_json::from_str(line).expect("JSON");
        let keys = ["version", "version_devices", "devices", "events", "new"];
        keys.map(|key| group[key].to_string()).join(" ")
    };
    let expected = [
        r#"null 1 ["d"] 5 false"#,
        r#"9 1 ["a"] 10 false"#,
        r#"10 3 ["a","b"] 10 true"#,
        r#"10 3 ["b"] 5 false"#,
    ];
    assert_eq!(Vec::from_iter(lines.iter().map(summarize)), expected);
    assert_eq!(status, 0);
}

#[test]
fn every_code_is_decoded() {
    let rows = Domain::ALL
        .iter()
        .flat_map(|domain| domain.table().expect("all features are on").rows());
    let records: Vec<_> = rows.map(|row| Record::new(row.status(), 0, [])).collect();
    let (mut lines, status) = lines(&["--verbose"], &records);
    lines.retain(|line| !line.starts_with("-- "));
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
    fails(&["decode", "--group", "--follow"], 2);
    let manifest = concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml");
    assert!(fails(&["decode", "--elf", manifest, manifest], 2).contains("ELF"));
    assert!(fails(&["decode", "--ram", manifest], 1).contains("no journal"));
}

/// Decodes 64 MB of input that has no delimiter, with the address space limited to 64 MB.
#[test]
#[cfg(target_os = "linux")] // for `ulimit -v`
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

/// These tests need `setsid`, and a pseudo-terminal that no other test's process can inherit.
#[cfg(target_os = "linux")]
mod terminal {
    use std::io::Read;

    use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
    use rustix::termios::{LocalModes, tcgetattr};

    use super::*;
    use crate::tool::{Running, wait_until};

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
        assert!(line(&mut lines).contains(" [10, 4, 3, 19]\n"));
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
}
