//! Runs `cargo bench`, which fails if derrno and an alternative give different answers. Nothing
//! here depends on the times.

use std::process::Command;

use derrno_tests::workspace::{read, root, scratch, stdout, tool};
use serde_json::{Value, json};

fn bench(arguments: &str) -> Command {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(root(""));
    cargo.args(["bench", "-q", "--", "--rounds", "1"]);
    cargo.args(arguments.split(' '));
    cargo
}

fn assert_fails(command: &mut Command, expected: &str) {
    let output = command.output().expect("cargo runs");
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && output.stdout.is_empty());
    assert!(error.contains(expected), "{command:?}: {error}");
}

#[test]
fn all_implementations_agree_and_the_results_list_every_case() {
    let out = scratch("bench-results");
    // Other tests are using the library, so make must not rebuild it.
    let mut make = Command::new("make");
    make.current_dir(root(""))
        .args(["-s", "-o", "lib", "bench"]);
    make.arg(format!("VENDOR={} vendor", tool().display()));
    let any_drift = u32::MAX;
    let options = format!("OPTIONS=--rounds 1 --max-drift {any_drift} --save");
    stdout(make.arg(format!("{options} {}", out.display())));
    let saved = |name| std::fs::read_to_string(out.join(name)).expect("the file was saved");
    let cases = |page: String| -> Vec<String> {
        let labels = page.lines().filter_map(|line| line.split('|').nth(1));
        labels.map(String::from).collect()
    };
    assert_eq!(
        cases(saved("RESULTS.md")),
        cases(read("benches/RESULTS.md"))
    );
    let lines = |chart: String| chart.matches("<polyline").count();
    assert_eq!(
        lines(saved("lookup.svg")),
        lines(read("benches/lookup.svg"))
    );
}

#[test]
fn a_mix_from_a_file_is_reported_as_json() {
    assert!(read("docs/BENCHMARKS.md").contains(&read("benches/mix.txt")));
    let json = stdout(&mut bench("--mix benches/mix.txt --json"));
    let json: Value = serde_json::from_str(&json).expect("it is JSON");
    let cases = json["cases"].as_array().expect("an array");
    let tables = Value::from_iter(cases.iter().map(|case| case["table"].clone()));
    let expected = json!(["dqlite", "jetstream", "zookeeper", "fauna", "all"]);
    assert_eq!(tables, expected);
    for case in cases {
        assert!(case["throughput_ns"]["derrno"].is_number(), "{case}");
        assert_eq!(case["throughput_spread_percent"]["derrno"], 0.0);
    }
}

/// derrno ignores the case of a message and its rivals do not, which shows that they received it.
#[test]
fn a_rival_is_left_out_if_a_message_makes_it_disagree() {
    let file = scratch("bench-message").join("mix");
    for (message, has_rivals) in [("raft: not leader", true), ("RAFT: NOT LEADER", false)] {
        std::fs::write(&file, format!("jetstream:10041 | {message}")).expect("it is writable");
        let table = stdout(bench("decision --cold --mix").arg(&file));
        assert_eq!(table.contains("one question"), has_rivals, "{table}");
    }
}

#[test]
fn the_cases_can_be_listed() {
    assert_eq!(
        stdout(&mut bench("--list fauna skewed")).trim(),
        "decision/fauna/skewed: benchmark\nname/fauna/skewed: benchmark"
    );
}

/// The floors of dozens of cases are never all equal.
#[test]
fn a_run_whose_floor_drifts_is_not_saved() {
    let out = scratch("bench-drift").join("results");
    assert_fails(bench("--max-drift 0 --save").arg(&out), "floor drifted");
    assert!(!out.exists());
}

#[test]
fn bad_input_is_rejected() {
    let file = scratch("bench-mix").join("mix");
    for (text, expected) in [
        ("# empty\n", "mix: no codes"),
        ("fauna:time out\n\n3 fluss:X\n", "mix:3: `3 fluss:X`"),
        ("0 fluss:1", "positive integer"),
        ("0x0081:1", "not built in"),
        ("zookeeper:-4 | lost", "can have a message"),
    ] {
        std::fs::write(&file, text).expect("the directory is writable");
        assert_fails(bench("--mix").arg(&file), expected);
    }
    for (arguments, expected) in [
        ("--mix missing.txt", "/missing.txt: "),
        ("--mix", "requires a value"),
        ("--rounds 0", "positive integer"),
        ("--program go", "NAME=FILE"),
        ("--jsno", "unknown option"),
        ("fluss fauna", "no case matches"),
        ("--save target fluss", "runs all cases"),
        ("--save target --cold", "runs all cases"),
        ("--max-drift -1", "requires a percentage"),
        ("--cold --program a=b", "cannot be used with --program"),
    ] {
        assert_fails(&mut bench(arguments), expected);
    }
}
