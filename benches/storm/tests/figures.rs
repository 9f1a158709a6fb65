//! Checks the results of derrno and "no retry" against the targets and benches/storm/README.md.
//! Also checks that the simulation distinguishes good retry policies from bad ones.

use std::path::Path;
use std::sync::OnceLock;

use derrno_storm::measure::{Measured, WRITES};
use derrno_storm::once::{Target, WRITERS};
use derrno_storm::policies::{DERRNO, DynPolicy, LOAD, NONE, NUMBERED};
use derrno_storm::report::{self, REPORT};
use derrno_storm::scenarios::{CASES, CLIENT_COUNTS, SEEDS};
use derrno_storm::targets::targets;

fn measured() -> &'static Measured {
    static MEASURED: OnceLock<Measured> = OnceLock::new();
    MEASURED.get_or_init(|| {
        // Measure only derrno and the writers that the tests below need.
        let bad = |name| ["retry all", "verify immediately"].contains(&name);
        let writers = WRITERS
            .iter()
            .filter(|one| one.has_targets || one.target != Target::Id && bad(one.name));
        Measured::of(
            vec![NONE, DERRNO],
            vec![DERRNO, NUMBERED],
            writers.collect(),
        )
    })
}

fn policy(name: &str) -> &'static dyn DynPolicy {
    *LOAD
        .iter()
        .find(|policy| policy.name() == name)
        .unwrap_or_else(|| panic!("{name} is not compared"))
}

fn shown(path: &str) -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    std::fs::read_to_string(root.join(path)).unwrap_or_else(|error| {
        panic!("{path}: {error}; run `cargo run --release -p derrno-storm`")
    })
}

#[test]
fn each_target_is_met() {
    for target in targets(measured()) {
        assert!(
            target.met,
            "{}: {}, {}",
            target.what, target.measured, target.limit
        );
    }
}

#[test]
fn report_is_up_to_date() {
    let report = shown(REPORT);
    let mut lines = report::target_table(&targets(measured()));
    for (policy, scenarios) in measured().policies.iter().zip(&measured().scenarios) {
        lines += &report::scenario_row(*policy, scenarios);
    }
    for line in lines.lines() {
        assert!(
            report.contains(&format!("{line}\n")),
            "{REPORT} lacks the line: {line}\nrun `cargo run --release -p derrno-storm`"
        );
    }
}

#[test]
fn seed_determines_the_run() {
    let run = |seed| {
        let figures = CASES[1].run(DERRNO, CLIENT_COUNTS[1], seed);
        (figures.sends.to_bits(), figures.served.to_bits())
    };
    assert_eq!(run(1), run(1));
    assert_ne!(run(1), run(2));
}

#[test]
fn naive_loops_never_recover_from_a_freeze() {
    let case = &CASES[1];
    for name in [
        "nats-py page, retry_with_backoff",
        "kazoo page, KazooRetry(3, 1, 2)",
        "immediate, 3 times",
    ] {
        let figures = case.run(policy(name), CLIENT_COUNTS[0], SEEDS[0]);
        assert!(
            figures.recovery.is_infinite(),
            "{name} recovers after {} s",
            figures.recovery
        );
    }
}

#[test]
fn recovery_is_slower_without_a_shared_throttle() {
    let [alone, shared] = ["derrno, without a throttle", "derrno"].map(|name| {
        CASES[2]
            .run(policy(name), CLIENT_COUNTS[2], SEEDS[0])
            .recovery
    });
    assert!(
        alone > shared + 5.0,
        "{alone} s without a throttle, {shared} s with one"
    );
}

#[test]
fn breaker_that_counts_not_found_rejects_requests_to_a_healthy_server() {
    let figures = CASES[6].run(policy("gobreaker"), CLIENT_COUNTS[1], SEEDS[0]);
    assert!(figures.refused > 20.0, "{} % refused", figures.refused);
}

#[test]
fn blind_retries_and_early_verification_duplicate_writes() {
    let count = |target, name| {
        let mut once = measured().once.iter();
        once.find(|(writer, _)| (writer.target, writer.name) == (target, name))
            .expect("the writer was measured")
            .1
    };
    for name in ["retry all", "verify immediately"] {
        let count = count(Target::Append, name);
        assert!(count.doubled > 0, "{name}: {count:?}");
    }
    assert!(count(Target::Create, "retry all").wrong > WRITES / 20);
}
