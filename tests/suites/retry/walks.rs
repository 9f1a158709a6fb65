//! Any calls in any order keep what is promised: a bounded walk here, a long one by `make fuzz`.

use derrno_tests::random::Random;
use proptest::collection::vec;
use proptest::prelude::{ProptestConfig, any, proptest};

use super::walk::{What, World, walk};

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn every_short_walk_keeps_what_is_promised_and_is_the_same_at_any_time(bytes in vec(any::<u8>(), 0..4_000)) {
        walk(&bytes, 0, |_, _| {});
    }
}

/// Steps of the long walk: DERRNO_STEPS, or enough for a test.
fn steps() -> u64 {
    std::env::var("DERRNO_STEPS").map_or(2_000_000, |steps| steps.parse().expect("DERRNO_STEPS is a number"))
}

#[test]
fn a_long_walk_keeps_what_is_promised() {
    let seed = std::env::var("DERRNO_SEED").map_or(1, |seed| seed.parse().expect("DERRNO_SEED is a number"));
    let (mut random, mut world) = (Random(seed), World::new(0));
    let mut acts = [0_u64; 8];
    for _ in 0..steps() {
        let call = world.call(&mut || random.next(), 0);
        if call.what == What::Next {
            acts[usize::from(call.step.act().number())] += 1;
        }
    }
    println!("{} steps from seed {seed}; done, failed, in doubt, wait, send, redo, look: {acts:?}", steps());
    assert!(acts[..7].iter().all(|times| *times > steps() / 10_000), "every act is met: {acts:?}");
}
