//! Runs the program under test.

use std::process::{Command, Output};

/// The program, with arguments, and no wish for colours inherited.
pub(crate) fn derrno(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_derrno"));
    for name in ["NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
        command.env_remove(name);
    }
    command.args(args);
    command
}

/// What it prints when all is well.
pub(crate) fn prints(args: &[&str]) -> String {
    let Output { status, stdout, stderr } = derrno(args).output().expect("derrno starts");
    let stderr = String::from_utf8_lossy(&stderr);
    assert!(status.success() && stderr.is_empty(), "derrno {args:?}: {status}\n{stderr}");
    String::from_utf8(stdout).expect("derrno prints UTF-8")
}

/// What it says on standard error when it ends with `status`, having printed nothing.
pub(crate) fn fails(args: &[&str], status: i32) -> String {
    let output = derrno(args).output().expect("derrno starts");
    assert_eq!(output.status.code(), Some(status), "derrno {args:?}");
    assert!(output.stdout.is_empty(), "derrno {args:?}");
    String::from_utf8(output.stderr).expect("derrno prints UTF-8")
}

/// The rows of a Parquet file, as texts by column; `None` where a cell is null.
pub(crate) fn parquet(file: Vec<u8>) -> Vec<Vec<(String, Option<String>)>> {
    use parquet::file::reader::{FileReader, SerializedFileReader};
    use parquet::record::Field;
    let reader = SerializedFileReader::new(bytes::Bytes::from(file)).expect("a file of Parquet");
    let text = |field: &Field| match field {
        Field::Null => None,
        Field::Str(text) => Some(text.clone()),
        other => Some(other.to_string()),
    };
    let rows = reader.get_row_iter(None).expect("rows");
    let cells = |row: parquet::record::Row| {
        row.get_column_iter().map(|(name, field)| (name.clone(), text(field))).collect()
    };
    rows.map(|row| cells(row.expect("a row"))).collect()
}
