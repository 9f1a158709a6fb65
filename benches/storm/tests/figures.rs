//! The figures of benches/storm/README.md, as far as a minute goes: those of derrno and of no retry, against their
//! targets and against what the report shows; and that this world can tell a bad client from a good one.

use std::path::Path;
use std::sync::OnceLock;

use derrno_storm::measure::{Measured, WRITES};
use derrno_storm::once::{Target, WRITERS};
use derrno_storm::report::{self, REPORT};
use derrno_storm::rivals::{DERRNO, LOAD, NONE, NUMBERED, Player};
use derrno_storm::scenes::{ACTS, CROWDS, SEEDS};
use derrno_storm::targets::targets;

fn measured() -> &'static Measured {
    static MEASURED: OnceLock<Measured> = OnceLock::new();
    MEASURED.get_or_init(|| {
        // The engine, and who is asked for below.
        let bad = |name| ["retry all", "look at once"].contains(&name);
        let writers = WRITERS.iter().filter(|one| one.aimed || one.target != Target::Id && bad(one.name));
        Measured::of(vec![NONE, DERRNO], vec![DERRNO, NUMBERED], writers.collect())
    })
}

fn player(name: &str) -> &'static dyn Player {
    *LOAD.iter().find(|player| player.name() == name).unwrap_or_else(|| panic!("{name} is not compared"))
}

fn shown(path: &str) -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    std::fs::read_to_string(root.join(path))
        .unwrap_or_else(|error| panic!("{path}: {error}; run `cargo run --release -p derrno-storm`"))
}

#[test]
fn each_target_is_met() {
    for target in targets(measured()) {
        assert!(target.met, "{}: {}, {}", target.what, target.measured, target.limit);
    }
}

#[test]
fn the_report_shows_what_the_engine_does_today() {
    let report = shown(REPORT);
    let mut lines = report::aims(&targets(measured()));
    for (player, scenes) in measured().players.iter().zip(&measured().scenes) {
        lines += &report::scene_line(*player, scenes);
    }
    for line in lines.lines() {
        assert!(
            report.contains(&format!("{line}\n")),
            "{REPORT} does not have: {line}\nrun `cargo run --release -p derrno-storm`"
        );
    }
}

#[test]
fn the_same_seed_gives_the_same_run_and_another_one_another() {
    let play = |seed| {
        let figures = ACTS[1].play(DERRNO, CROWDS[1], seed);
        (figures.sends.to_bits(), figures.served.to_bits())
    };
    assert_eq!(play(1), play(1));
    assert_ne!(play(1), play(2));
}

#[test]
fn loops_of_published_pages_never_come_back_from_a_freeze() {
    let act = &ACTS[1];
    for name in ["nats-py page, retry_with_backoff", "kazoo page, KazooRetry(3, 1, 2)", "immediate, 3 times"]
    {
        let figures = act.play(player(name), CROWDS[0], SEEDS[0]);
        assert!(figures.recovery.is_infinite(), "{name} recovers after {} s", figures.recovery);
    }
}

#[test]
fn a_crowd_in_which_each_request_learns_alone_needs_longer() {
    let [alone, shared] = ["derrno, each request alone", "derrno"]
        .map(|name| ACTS[2].play(player(name), CROWDS[2], SEEDS[0]).recovery);
    assert!(alone > shared + 5.0, "{alone} s, and with the state of the server {shared} s");
}

#[test]
fn a_breaker_that_counts_answers_refuses_what_a_healthy_server_would_answer() {
    let figures = ACTS[6].play(player("gobreaker"), CROWDS[1], SEEDS[0]);
    assert!(figures.refused > 20.0, "{} % refused", figures.refused);
}

#[test]
fn who_repeats_all_doubles_and_who_looks_too_soon_too() {
    let count = |target, name| {
        let mut once = measured().once.iter();
        once.find(|(writer, _)| (writer.target, writer.name) == (target, name)).expect("it wrote").1
    };
    for name in ["retry all", "look at once"] {
        let count = count(Target::Append, name);
        assert!(count.doubled > 0, "{name}: {count:?}");
    }
    assert!(count(Target::Create, "retry all").wrong > WRITES / 20);
}
