//! Checks that the message texts and settings of causes and notices occur in the packages listed in
//! `printed_by`.

use std::io::Write;
use std::process::Command;

use derrno_tests::workspace::{python, root, scratch, stdout};

fn check() -> Command {
    let mut command = Command::new(python());
    command
        .arg("-B")
        .arg(root("tests/suites/upstream/printers.py"));
    command
}

#[test]
fn every_text_and_setting_is_in_its_package() {
    let counts = stdout(&mut check());
    // The test harness captures `println!` output, but the number of unchecked entries should be
    // logged even when the test passes.
    std::io::stderr().write_all(counts.as_bytes()).unwrap();
}

#[test]
fn an_invented_text_or_setting_is_reported() {
    let path = scratch("printers").join("notices.toml");
    for (package, setting, pattern, is_traced) in [
        (
            "sqlite",
            "busy_timeout",
            r#"match = "no such table: {name}""#,
            true,
        ),
        (
            "sqlite",
            "busy_timeout",
            r#"match = "no such table: {name} was mislaid""#,
            false,
        ),
        (
            "sqlite",
            "busy_timeout",
            r#"match = "no such table mislaid", fragments = ["no such table"]"#,
            true,
        ),
        (
            "sqlite",
            "busy_timeout",
            r#"match = "no such table", fragments = ["mislaid"]"#,
            false,
        ),
        ("sqlite", "busy_timeout", r#"match = "{name}: 5""#, false),
        (
            "sqlite",
            "busy.timeout",
            r#"match = "no such table""#,
            false,
        ),
        ("kazoo", "busy_timeout", r#"match = "no such table""#, false),
    ] {
        let notice = format!(
            "[[notice]]\nmessage = \"set `{setting}=1`\"\nprinted_by = \"{package}\"\n\
             patterns = [{{ {pattern}, example = \"\" }}]\n"
        );
        std::fs::write(&path, &notice).unwrap();
        let output = check().arg(&path).output().unwrap();
        assert_eq!(output.status.success(), is_traced, "{notice}{output:?}");
    }
}
