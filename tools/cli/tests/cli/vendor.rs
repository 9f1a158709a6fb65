//! Tests the `derrno vendor` command. tests/suites/default/vendor.rs compiles the generated source.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_codes::codegen::vendor::{Options, Sources, generate};

use crate::tool::{fails, prints};

fn empty_directory(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&path);
    fs::create_dir_all(&path).expect("a directory");
    path
}

fn arguments<'a>(out: &'a Path, others: &'a str) -> Vec<&'a str> {
    ["vendor", "--out", out.to_str().expect("UTF-8")]
        .into_iter()
        .chain(others.split(' '))
        .collect()
}

#[test]
fn the_tool_has_the_c_files_of_the_repository() {
    let out = empty_directory("vendor-sources");
    assert_eq!(
        prints(&arguments(
            &out,
            "zookeeper --log lwip --names --retry zookeeper --messages --client zookeeper"
        )),
        ""
    );
    let systems = vec!["lwip".to_owned(), "zookeeper".to_owned()];
    let options = Options {
        systems,
        clients: vec!["zookeeper".to_owned()],
        names: true,
        messages: true,
        retry: true,
        log: true,
        ..Options::default()
    };
    let sources =
        Sources::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("c")).expect("the C files");
    let files = generate(&options, &sources, derrno_codes::definitions(), &[]).expect("a copy");
    for (path, text) in files.iter() {
        assert!(
            fs::read_to_string(out.join(path)).is_ok_and(|written| written == text),
            "{path}"
        );
        assert_eq!(
            text.matches("SPDX-License-Identifier: Apache-2.0 OR MIT")
                .count(),
            1,
            "{path}"
        );
    }
    assert!(out.join("derrno/errno.h").exists() && out.join("derrno/client/zookeeper.h").exists());
    assert!(!out.join("derrno/nats.h").exists() && !out.join("derrno/client/nats.h").exists());
}

#[test]
fn the_quoted_command_regenerates_the_copy() {
    let out = empty_directory("vendor-command");
    let table = "it's $a.csv";
    fs::write(
        out.join(table),
        "domain,domain_number,native,name,kind,message\npump,0x81,1,DRY,io,it is dry; fill it\n",
    )
    .expect("a table");
    let tool = env!("CARGO_BIN_EXE_derrno");
    let first = Command::new(tool)
        .current_dir(&out)
        .args([
            "--table",
            table,
            "vendor",
            "pump",
            "lwip",
            "--names",
            "--out=a",
            "--retry",
            "--port=windows,posix",
            "--client=libpq",
            "--cpp",
            "--split",
        ])
        .status();
    assert!(first.expect("the tool runs").success());
    let source = fs::read_to_string(out.join("a/derrno.c")).expect("derrno.c");
    let command = source
        .lines()
        .find_map(|line| line.strip_prefix("//     derrno "))
        .expect("the command");
    let again = Command::new("sh")
        .current_dir(&out)
        .args(["-c", &format!("\"$0\" {command}"), tool])
        .status();
    assert!(again.expect("sh runs").success());
    assert!(fs::read_to_string(out.join("DIR/derrno.c")).is_ok_and(|again| again == source));
}

#[test]
fn other_files_are_never_overwritten_or_deleted() {
    let out = empty_directory("vendor-overwrite");
    fs::write(out.join("derrno.h"), "mine").expect("a file");
    assert!(fails(&arguments(&out, "lwip"), 2).contains("derrno.h"));
    assert_eq!(
        fs::read_to_string(out.join("derrno.h")).expect("the file"),
        "mine"
    );
    assert!(
        !out.join("derrno.c").exists(),
        "nothing is written if one file is in the way"
    );

    fs::remove_file(out.join("derrno.h")).expect("the file");
    std::os::unix::fs::symlink("elsewhere", out.join("derrno.h")).expect("a link");
    assert!(fails(&arguments(&out, "lwip"), 2).contains("derrno.h"));
    fs::remove_file(out.join("derrno.h")).expect("the link");

    prints(&arguments(&out, "lwip wifi --split"));
    fs::copy(out.join("derrno/wifi.h"), out.join("derrno/mine.h")).expect("a copy");
    prints(&arguments(&out, "lwip"));
    assert!(out.join("derrno/mine.h").exists() && !out.join("derrno/wifi.h").exists());
}

#[test]
fn a_domain_or_a_client_selects_its_system() {
    let out = empty_directory("vendor-selection");
    for (selection, function) in [
        ("sqlite", "derrno_sqlite_classify"),
        ("lwip,gai", "derrno_from_gai"),
        ("--client libpq", "derrno_from_sqlstate"),
    ] {
        prints(&arguments(&out, selection));
        let source = fs::read_to_string(out.join("derrno.c")).expect("derrno.c");
        assert!(source.contains(function), "{selection}");
    }
}

#[test]
fn a_wrong_name_or_directory_is_an_error() {
    let out = empty_directory("vendor-errors");
    assert!(fails(&arguments(&out, "zookeper"), 2).contains("`zookeeper`"));
    assert!(fails(&arguments(&out, "lwip --client ../log"), 2).contains("libpq"));
    assert!(fails(&arguments(&out, "lwip --port hosted"), 2).contains("posix"));
    assert!(fails(&["vendor", "lwip"], 2).contains("--out"));
    assert!(fails(&["vendor", "lwip", "--out", "/dev/null/x"], 2).contains("/dev/null/x"));
    assert_eq!(fs::read_dir(out).expect("the directory").count(), 0);
}
