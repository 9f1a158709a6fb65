//! `derrno decode --parquet` and `derrno export --format parquet`.

use std::fs::File;
use std::path::{Path, PathBuf};

use derrno::log::Record;
use derrno::{Domain, Status};
use parquet::file::reader::{FileReader, SerializedFileReader};
use parquet::record::Field;

use crate::decode::{decode, latch, latch_table, push};
use crate::tool::{Running, derrno, directory, fails, prints};

type Rows = Vec<Vec<(String, Option<String>)>>;

/// Returns the rows of a Parquet file as strings keyed by column, with `None` for a null cell.
fn read(file: &Path) -> Rows {
    let reader =
        SerializedFileReader::new(File::open(file).expect("the file")).expect("a Parquet file");
    let text = |field: &Field| match field {
        Field::Null => None,
        Field::Str(text) => Some(text.clone()),
        other => Some(other.to_string()),
    };
    let rows = reader.get_row_iter(None).expect("rows");
    let cells = |row: parquet::record::Row| {
        row.get_column_iter()
            .map(|(name, field)| (name.clone(), text(field)))
            .collect()
    };
    rows.map(|row| cells(row.expect("a row"))).collect()
}

fn read_bytes(name: &str, bytes: &[u8]) -> Rows {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&file, bytes).expect("written");
    read(&file)
}

#[test]
fn the_export_has_the_same_cells_as_csv() {
    for filter in [&[][..], &["raft", "--kind", "no_leader"]] {
        let args = |format| [&["export", "--format", format], filter].concat();
        let text = prints(&args("csv"));
        let mut csv = csv::Reader::from_reader(text.as_bytes());
        let names = csv.headers().expect("names").clone();
        let csv: Vec<_> = csv
            .records()
            .map(|record| record.expect("a record"))
            .collect();
        let output = derrno(&args("parquet")).output().expect("derrno starts");
        let rows = read_bytes("export.parquet", &output.stdout);
        assert_eq!(rows.len(), csv.len());
        for (record, row) in csv.iter().zip(&rows) {
            let cells = row
                .iter()
                .map(|(name, cell)| (name.as_str(), cell.as_deref().unwrap_or("")));
            assert!(cells.eq(names.iter().zip(record)), "{record:?}");
        }
    }
}

#[test]
fn every_instance_can_be_joined_with_its_code() {
    let table = latch_table("parquet-instances");
    let cell = |rows: &Rows, column: &str| {
        let found = rows[0].iter().find(|(name, _)| name == column);
        found.expect("the column exists").1.clone()
    };
    let export = derrno(&["export", &table, "--format", "parquet", "latch"]).output();
    let codes = read_bytes("latch.parquet", &export.expect("derrno starts").stdout);
    for door in [0, 9] {
        let mut capture = Vec::new();
        push(&Record::new(latch(1, door), 0, []), &mut capture);
        let output = decode(&[&table, "--parquet", "-"], &capture);
        let rows = read_bytes("doors.parquet", &output.stdout);
        assert_eq!(cell(&rows, "code"), cell(&codes, "code"));
        assert_eq!(cell(&rows, "instance"), Some(door.to_string()));
    }
}

#[test]
fn an_output_that_cannot_be_created_is_an_error() {
    assert!(fails(&["decode", "--parquet", "/no/such/file"], 2).contains("/no/such/file"));
}

/// Device logs are combined into one table, whether they come from files or from the lines of a
/// stream. An unreadable input does not prevent the others from being read.
#[test]
fn a_fleet_becomes_one_table() {
    let home = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("fleet");
    let _ = std::fs::remove_dir_all(&home);
    std::fs::create_dir_all(home.join("logs/7")).expect("a scratch directory");
    let mut capture = b"boot ok\n".to_vec();
    push(
        &Record {
            count: 3,
            ..Record::new(Status::new(Domain::ZOOKEEPER, -112), 1234, [7, 9])
        },
        &mut capture,
    );
    push(
        &Record::new(Status::new(Domain::ZOOKEEPER, -9999), 0, []),
        &mut capture,
    );
    for name in ["pump-1.log", "7/10.0.0.7", "7/empty"] {
        std::fs::write(
            home.join("logs").join(name),
            if name == "7/empty" { &[] } else { &capture[..] },
        )
        .expect("a scratch file");
    }
    let table = home.join("devices.parquet");
    let (logs, table) = (home.join("logs"), table.to_str().expect("UTF-8"));
    let output = derrno(&["decode", "--parquet", table, logs.to_str().expect("UTF-8")]).output();
    let output = output.expect("derrno starts");
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(
        said.starts_with("derrno: 3 logs in ")
            && said.contains(": 8 events in 4 records, 16 bytes of text\n"),
        "{said}"
    );
    assert_eq!(output.status.code(), Some(0));
    let mut rows = read(Path::new(table));
    rows.sort();
    let row = |row: &[(String, Option<String>)]| -> Vec<String> {
        let cells = row.iter().filter(|(name, _)| name != "received");
        cells
            .map(|(name, cell)| format!("{name}={}", cell.as_deref().unwrap_or("NULL")))
            .collect()
    };
    assert_eq!(
        (rows.len(), row(&rows[1])[0].as_str()),
        (4, "device=10.0.0.7")
    );
    let expected = "device=pump-1 time=1234 count=3 args=7 9 code=zookeeper:-112 SESSIONEXPIRED kind=session_expired \
                    advice=reconnect effect=maybe_applied severity=error lost=session boot=0 last_time=1234 last_boot=0 \
                    sequence=0 dropped=0 missing=0 site=0 doubt=unknown facts=NULL version=NULL varied=0 instance=NULL";
    assert!(
        rows.iter().any(|cells| row(cells).join(" ") == expected),
        "{rows:?}"
    );
    assert!(
        rows.iter()
            .any(|cells| row(cells)[4] == "code=zookeeper:-9999"),
        "{rows:?}"
    );

    let hex: String = capture.iter().map(|byte| format!("{byte:02x}")).collect();
    let stream =
        format!("1795000000.5 site 1/pump {hex}\n1795000001 other \nnoise\n1795000001 other 0\n");
    let output = decode(&["--lines", "--parquet", "-"], stream.as_bytes());
    assert_eq!(output.status.code(), Some(2));
    let said = String::from_utf8_lossy(&output.stderr);
    let wrong =
        |line| format!("derrno: -:{line}: expected a time, a device name and bytes in hex\n");
    assert!(
        said.starts_with(&(wrong(3) + &wrong(4) + "derrno: 2 logs in ")),
        "{said}"
    );
    let rows = read_bytes("stream.parquet", &output.stdout);
    assert_eq!(rows.len(), 2);
    assert_eq!(rows[0][0].1.as_deref(), Some("site 1/pump"));
    assert_eq!(
        rows[0][1].1.as_deref(),
        Some("2026-11-18 11:06:40.500 +00:00")
    );
}

#[test]
fn interleaved_devices_are_tracked_separately() {
    let line = |(device, sequence): (&str, u32)| {
        let mut frame = Vec::new();
        push(
            &Record {
                boot: 1,
                sequence,
                ..Record::new(Status::new(Domain::RAFT, 1), 0, [])
            },
            &mut frame,
        );
        format!(
            "1 {device} {}\n",
            frame
                .iter()
                .map(|byte| format!("{byte:02x}"))
                .collect::<String>()
        )
    };
    let stream = [("a", 0), ("b", 50), ("a", 1), ("b", 50), ("b", 54)]
        .map(line)
        .concat();
    let output = decode(&["--lines", "--parquet", "-"], stream.as_bytes());
    let rows = read_bytes("interleaved.parquet", &output.stdout);
    let missing = rows.iter().flatten().filter(|(name, _)| name == "missing");
    assert_eq!(
        missing
            .filter_map(|(_, cell)| cell.as_deref())
            .collect::<Vec<_>>(),
        ["0", "0", "0", "3"]
    );
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn neither_invalid_utf8_nor_ctrl_c_loses_records() {
    let table = directory("parquet-interrupt").join("devices.parquet");
    let mut frame = Vec::new();
    push(
        &Record::new(Status::new(Domain::RAFT, 1), 0, []),
        &mut frame,
    );
    let hex: String = frame.iter().map(|byte| format!("{byte:02x}")).collect();
    let mut decoder = Running::start(derrno(&["decode", "--lines", "--parquet"]).arg(&table));
    decoder.write(b"1 \xff 00\n");
    // This exceeds the pipe's capacity, so the program has started reading by the time the write
    // returns.
    decoder.write(
        (0..10_000)
            .map(|device| format!("1 device-{device} {hex}\n"))
            .collect::<String>(),
    );
    assert!(!table.exists(), "an incomplete file is visible");
    decoder.signal("INT");
    assert_eq!(decoder.exit_code(), Some(130));
    assert_eq!(read(&table).len(), 10_000);
}
