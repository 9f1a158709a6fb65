//! `derrno header`, by the real program. What is in the header is tested in tests/suites/c_header.rs.

use std::path::PathBuf;

use crate::tool::{fails, prints};

#[test]
fn a_header_says_how_it_was_written_and_goes_to_a_file() {
    let printed = prints(&["header", "zookeeper", "nats", "--retry"]);
    let version = env!("CARGO_PKG_VERSION");
    assert!(printed.starts_with(&format!("// derrno {version} for zookeeper, nats: ")), "{printed:.100}");
    assert!(printed.contains("\n// Written by `derrno header zookeeper nats --retry`"), "{printed:.400}");
    assert!(printed.contains("derrno_next(") && !printed.contains("derrno_message("));
    let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("derrno.h");
    let path = file.to_str().expect("UTF-8");
    assert_eq!(prints(&["header", "--retry", "-o", path, "zookeeper", "nats", "zookeeper"]), "");
    let written = std::fs::read_to_string(file).expect("it is written");
    assert_eq!(written.lines().skip(3).collect::<Vec<_>>(), printed.lines().skip(3).collect::<Vec<_>>());
}

#[test]
fn what_cannot_be_written_is_an_error() {
    assert!(
        fails(&["header", "zookeper"], 2)
            .contains("no system or domain is called `zookeper`; did you mean `zookeeper`?")
    );
    assert!(fails(&["header"], 2).contains("<SYSTEMS>..."));
    assert!(fails(&["header", "nats", "-o", "/no/such/file"], 2).contains("/no/such/file: No such file"));
}
