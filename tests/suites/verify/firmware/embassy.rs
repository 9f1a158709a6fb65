//! Runs examples/firmware-embassy in Renode, and decodes its serial output, its flash image and a
//! RAM dump.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use derrno_tests::workspace::{read, root, scratch, stdout, tool};
use derrno_tests::{block, board};
use object::{Object, ObjectSymbol};

const SOURCE: &str = "examples/firmware-embassy/src/main.rs";

/// The directory in which `make firmware` wrote the program and what Renode captured.
pub(crate) static RUN: LazyLock<PathBuf> = LazyLock::new(|| {
    let mut make = Command::new("make");
    make.current_dir(root(""))
        .args(["-s", "firmware"])
        .arg(format!("DERRNO={}", tool().display()));
    assert!(stdout(&mut make).contains("PANIC"));
    board::target().join("firmware/embassy/run")
});

fn program() -> PathBuf {
    RUN.join("pump")
}

/// Runs `derrno decode` and returns its output and summary. Panics if the tool fails or reports
/// lost events.
fn decode(options: &[&str], elf: Option<&Path>, input: &Path) -> String {
    let mut decode = Command::new(tool());
    decode
        .current_dir(root("examples/firmware-embassy"))
        .arg("decode")
        .args(options)
        .arg(input);
    if let Some(elf) = elf {
        decode.arg("--elf").arg(elf);
    }
    let output = decode.output().expect("derrno starts");
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    assert!(output.status.success(), "{text}");
    text
}

/// Returns the location of the line in main.rs that contains `text`, as `derrno decode` prints it.
fn line_of(text: &str) -> String {
    let line = read(SOURCE)
        .lines()
        .position(|line| line.contains(text))
        .expect(text);
    format!(" at src/main.rs:{}", line + 1)
}

/// Returns the expected output lines, each as a code and a call site.
fn expected_lines() -> Vec<(&'static str, String)> {
    vec![
        ("-- boot 1", String::new()),
        ("RESET_POWER_ON", " version 7".to_owned()),
        (
            "pump:2 Overcurrent milliamps=2400 x",
            line_of("log!(PumpError::Overcurrent"),
        ),
        ("embedded:I2cNoAcknowledgeAddress x", line_of("i2c.read(")),
        ("PANIC version 7", line_of("SPEED_BY_LEVEL[")),
        ("-- boot 2", String::new()),
        ("RESET_SOFTWARE", " version 7".to_owned()),
        ("pump:1 DryRun", line_of("log!(PumpError::DryRun")),
        ("WATCHDOG version 7", " at src/plant.rs".to_owned()),
        ("-- boot 3", String::new()),
        ("RESET_WATCHDOG", " version 7".to_owned()),
        ("-- boot 4", String::new()),
        ("RESET_POWER_ON", " version 7".to_owned()),
    ]
}

fn assert_lines(output: &str, expected: &[(&str, String)]) {
    let lines: Vec<_> = output
        .lines()
        .filter(|line| line.starts_with("-- boot") || line.trim().starts_with(char::is_numeric))
        .collect();
    assert_eq!(lines.len(), expected.len(), "{output}");
    for (line, (code, site)) in lines.iter().zip(expected) {
        assert!(
            line.contains(code) && line.contains(site),
            "expected {code}{site} in\n{output}"
        );
    }
}

/// The capture starts after the power cut, so every earlier record has come from the flash.
#[test]
fn an_error_a_panic_and_a_hang_arrive_after_a_power_cut() {
    let output = decode(&[], Some(&program()), &RUN.join("serial"));
    assert_lines(&output, &expected_lines());
    assert!(
        output.contains("3 reboots") && output.contains("lost power"),
        "{output}"
    );
    assert!(output.contains("from main at src/main.rs"), "{output}");
    assert!(output.contains(&line_of("wait_for_inlet")), "{output}");
    // Timestamps, counts, backtraces and the names of closures depend on the compiler.
    let words = |text: &str| text.replace(|c: char| !c.is_alphabetic(), "");
    let lines = output.split_inclusive('\n');
    let records: String = lines
        .filter(|line| !line.trim().starts_with("from "))
        .collect();
    let shown = format!("```text\n{records}```\n");
    block::check("docs/FIRMWARE.md", "story", &shown, |shown, now| {
        words(shown) == words(now)
    });
}

#[test]
fn flash_image_contains_the_same_events() {
    assert_lines(
        &decode(&["--flash"], Some(&program()), &RUN.join("flash.bin")),
        &expected_lines(),
    );
}

#[test]
fn no_name_or_line_is_shown_without_the_right_elf_file() {
    let mut bytes = std::fs::read(program()).expect("the program exists");
    let file = object::File::parse(&*bytes).expect("ELF");
    let id = file.build_id().ok().flatten().expect("a build ID");
    let offset = id.as_ptr().addr() - bytes.as_ptr().addr();
    bytes[offset] ^= 1;
    let other = scratch("embassy-other").join("pump");
    std::fs::write(&other, bytes).expect("the directory is writable");
    for elf in [None, Some(&*other)] {
        let output = decode(&[], elf, &RUN.join("serial"));
        assert!(
            !output.contains(".rs") && !output.contains("Overcurrent"),
            "{output}"
        );
        for code in ["0x0081:2 ", "I2cNoAcknowledgeAddress", "PANIC version 7"] {
            assert!(output.contains(code), "{output}");
        }
    }
}

#[test]
fn the_stack_is_at_the_start_of_ram_and_the_journal_is_in_its_own_region() {
    let bytes = std::fs::read(program()).expect("the program exists");
    let file = object::File::parse(&*bytes).expect("ELF");
    let address = |name| file.symbol_by_name(name).expect(name).address();
    assert_eq!(address("_stack_end"), 0x2000_0000);
    assert!(address("_stack_start") <= address("__sdata"));
    assert_eq!(address("DERRNO_JOURNAL"), 0x2001_7000);
}

/// The dump is taken just before the watchdog's reset. The earlier records have been saved by then.
#[test]
fn the_ram_of_a_board_that_hangs_holds_the_cause() {
    let output = decode(&["--ram"], Some(&program()), &RUN.join("ram.bin"));
    let all = expected_lines();
    assert_lines(&output, &[&all[5..6], &all[7..9]].concat());
}

/// "Glue" means every line that the application needs only for derrno, excluding imports and the
/// statements that log an error.
#[test]
fn the_guide_shows_the_application_which_needs_at_most_16_lines_of_glue() {
    let source = read(SOURCE);
    block::check(
        "docs/FIRMWARE.md",
        "embassy",
        &format!("```rust\n{source}```\n"),
        |shown, now| shown == now,
    );
    let code = source
        .lines()
        .map(str::trim)
        .filter(|line| !line.starts_with("//") && !line.starts_with("use "));
    let names = [
        "derrno", "JOURNAL", "store", "record", "Retry", "retry", "Clock",
    ];
    let glue: Vec<_> = code
        .filter(|line| !line.contains("log!(") && names.iter().any(|name| line.contains(name)))
        .collect();
    println!("{} lines of glue:\n{}", glue.len(), glue.join("\n"));
    assert!(glue.len() <= 16);
    for module in ["board", "plant"] {
        let source = read(&format!("examples/firmware-embassy/src/{module}.rs"));
        assert!(!source.contains("derrno::"), "{module} must not hide glue");
    }
}
