//! Runs `cargo bench`, which fails if derrno and an alternative give different answers. Nothing
//! here depends on the times.

use std::process::Command;

use derrno_tests::workspace::{read, root, scratch, stdout, tool};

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
    stdout(make.arg(format!("OPTIONS=--rounds 1 --save {}", out.display())));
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
    for key in ["your mix", "throughput_ns", "latency_ns"] {
        assert_eq!(json.matches(&format!("\"{key}\"")).count(), 1, "{json}");
    }
}

#[test]
fn bad_input_is_rejected() {
    let file = scratch("bench-mix").join("mix");
    for (text, expected) in [
        ("# empty\n", "mix: no codes"),
        ("fauna:time out\n\n3 fluss:X\n", "mix:3: `3 fluss:X`"),
        ("0 fluss:1", "positive integer"),
        ("0x0081:1", "not built in"),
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
    ] {
        assert_fails(&mut bench(arguments), expected);
    }
}
