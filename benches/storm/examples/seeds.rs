//! Runs the report's random scenarios with different seeds:
//! `cargo run --release -p derrno-storm --example seeds -- 7000000`

use derrno_storm::heldout::{COUNT, Summary, run};
use derrno_storm::policies::{DERRNO, NONE};

fn main() {
    let first: u64 = std::env::args()
        .nth(1)
        .and_then(|seed| seed.parse().ok())
        .expect("usage: seeds FIRST");
    let [none, derrno] = [NONE, DERRNO].map(|policy| {
        (first..first + COUNT)
            .map(|seed| run(policy, seed))
            .collect::<Vec<_>>()
    });
    for (name, results) in [("no retry", &none), ("derrno", &derrno)] {
        let of = Summary::of(results, &none);
        println!(
            "{name}: {} of {COUNT} stuck, {:.1} % served",
            of.never, of.served[1]
        );
    }
}
