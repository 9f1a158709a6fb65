//! Runs all measurements in parallel.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;

use crate::few::{self, Served};
use crate::heldout::{self, Summary};
use crate::herd::{self, Storm};
use crate::once::{self, Count, WRITERS, Writer};
use crate::policies::{DynPolicy, LOAD, NONE, STORM};
use crate::scenarios::{CASES, CLIENT_COUNTS, Figures, SEEDS};

/// The number of writes per client in [`once`].
pub const WRITES: u32 = 1_000_000;

/// One policy's results by scenario and number of clients, averaged over the seeds.
pub type Row = Vec<[Figures; CLIENT_COUNTS.len()]>;

/// The measurements for a set of policies. The first policy is the "no retry" baseline.
pub struct Measured {
    /// The policies that were measured under load.
    pub policies: Vec<&'static dyn DynPolicy>,
    /// The results of the single-fault scenarios, by policy.
    pub scenarios: Vec<Row>,
    /// The results of the random scenarios, by policy.
    pub heldout: Vec<Summary>,
    /// The results of [`few`], by policy.
    pub few: Vec<Served>,
    /// The reconnect policies.
    pub reconnecting: Vec<&'static dyn DynPolicy>,
    /// The results of the reconnect storms, by reconnect policy and rejection cost.
    pub storms: Vec<[Storm; herd::REFUSALS.len()]>,
    /// The results of [`herd::fleet`], by reconnect policy.
    pub fleets: Vec<(f64, f64)>,
    /// The write outcomes for each writer.
    pub once: Vec<(&'static Writer, Count)>,
}

impl Measured {
    /// Measures every policy.
    #[must_use]
    pub fn all() -> Self {
        Self::of(LOAD.to_vec(), STORM.to_vec(), WRITERS.iter().collect())
    }

    /// Measures the given policies. `policies` must start with [`NONE`].
    #[must_use]
    pub fn of(
        policies: Vec<&'static dyn DynPolicy>,
        reconnecting: Vec<&'static dyn DynPolicy>,
        writers: Vec<&'static Writer>,
    ) -> Self {
        assert_eq!(
            policies[0].name(),
            NONE.name(),
            "the baseline must come first"
        );
        let runs = (0..heldout::COUNT).map(|number| heldout::FIRST + number);
        let runs: Vec<_> = policies
            .iter()
            .flat_map(|policy| runs.clone().map(|seed| (*policy, seed)))
            .collect();
        let results = each(&runs, |(policy, seed)| heldout::run(policy, seed));
        let results: Vec<_> = results.chunks(heldout::COUNT as usize).collect();
        Self {
            scenarios: each(&policies, row),
            few: each(&policies, few::run),
            fleets: each(&reconnecting, |policy| {
                let [a, b, c] = SEEDS.map(|seed| herd::fleet(policy, seed));
                (f64::from(a.0 + b.0 + c.0) / 3.0, a.1.max(b.1).max(c.1))
            }),
            heldout: results
                .iter()
                .map(|own| Summary::of(own, results[0]))
                .collect(),
            storms: each(&reconnecting, |policy| {
                herd::REFUSALS.map(|refusal| herd::run(policy, refusal, SEEDS[0]))
            }),
            once: each(&writers, |writer| {
                (writer, once::run(writer, WRITES, SEEDS[0]))
            }),
            policies,
            reconnecting,
        }
    }

    /// Returns the index of the named policy. Panics if it was not measured.
    #[must_use]
    pub fn index(&self, name: &str) -> usize {
        let index = self.policies.iter().position(|known| known.name() == name);
        index.unwrap_or_else(|| panic!("{name} was not measured"))
    }
}

fn row(policy: &dyn DynPolicy) -> Row {
    let mean = |case: &crate::scenarios::Case, clients: u32| {
        let all = SEEDS.map(|seed| case.run(policy, clients, seed));
        let of = |get: fn(&Figures) -> f64| all.iter().map(get).sum::<f64>() / all.len() as f64;
        Figures {
            sends: of(|figures| figures.sends),
            attempts: of(|figures| figures.attempts),
            served: of(|figures| figures.served),
            refused: of(|figures| figures.refused),
            recovery: of(|figures| figures.recovery),
        }
    };
    CASES
        .iter()
        .map(|case| CLIENT_COUNTS.map(|clients| mean(case, clients)))
        .collect()
}

/// Applies `work` to every item in parallel, and returns the results in order.
fn each<I: Copy + Sync, T: Send>(items: &[I], work: impl Fn(I) -> T + Sync) -> Vec<T> {
    let next = AtomicUsize::new(0);
    let done = Mutex::new(Vec::new());
    let cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        for _ in 0..cores.min(items.len()) {
            scope.spawn(|| {
                loop {
                    let at = next.fetch_add(1, Ordering::Relaxed);
                    let Some(item) = items.get(at) else { break };
                    let result = work(*item);
                    done.lock()
                        .unwrap_or_else(PoisonError::into_inner)
                        .push((at, result));
                }
            });
        }
    });
    let mut done = done.into_inner().unwrap_or_else(PoisonError::into_inner);
    done.sort_by_key(|(at, _)| *at);
    done.into_iter().map(|(_, result)| result).collect()
}
