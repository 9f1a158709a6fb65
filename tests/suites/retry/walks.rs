//! Checks that the engine's invariants hold for arbitrary calls in any order. `make fuzz` runs the
//! same random walk for longer.

use derrno::retry::{Outcome, Step};
use derrno_tests::random::Random;
use proptest::collection::vec;
use proptest::prelude::{ProptestConfig, any, proptest};

use super::walk::{World, walk};

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn short_walks_keep_the_invariants(bytes in vec(any::<u8>(), 0..4_000)) {
        walk(&bytes, 0);
    }
}

#[test]
fn a_long_walk_keeps_the_invariants() {
    let setting = |name, default| {
        std::env::var(name).map_or(default, |value| value.parse::<u64>().expect("a number"))
    };
    let (steps, seed) = (
        setting("DERRNO_STEPS", 2_000_000),
        setting("DERRNO_SEED", 1),
    );
    let (mut random, mut world, mut counts) = (Random(seed), World::new(), [0_u64; 7]);
    for step in (0..steps).filter_map(|_| world.call(&mut || random.next())) {
        counts[match step {
            Step::Finished(Outcome::Done) => 0,
            Step::Finished(Outcome::Failed) => 1,
            Step::Finished(Outcome::InDoubt) => 2,
            Step::Wait(_) => 3,
            Step::Send => 4,
            Step::Redo => 5,
            Step::Verify => 6,
        }] += 1;
    }
    println!(
        "{steps} steps from seed {seed}; done, failed, in doubt, wait, send, redo, verify: {counts:?}"
    );
    assert!(
        counts.iter().all(|count| *count > steps / 10_000),
        "every step must occur: {counts:?}"
    );
}
