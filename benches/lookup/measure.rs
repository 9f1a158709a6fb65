//! Checks that several implementations give the same answers, and times them.

use std::fmt::Debug;
use std::hint::black_box;
use std::io::IsTerminal;

use rustix::time::{ClockId, clock_gettime};

use crate::mix::Mix;
use crate::program::Program;

/// The number of calls per pass, which is too many for the branch predictor to learn their order.
pub(crate) const CALLS: usize = 1 << 18;

/// The name of the lower bound, which is measured with every case.
pub(crate) const FLOOR: &str = "array load";

/// What a case computes: a retry decision, a verdict from a number, or a code from a name.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Group {
    Decision,
    Number,
    Name,
}

impl Group {
    /// Returns the modes that are reported. A caller branches on a decision, and the CPU predicts
    /// a branch instead of waiting for it, so a decision has no latency.
    pub(crate) fn modes(self) -> &'static [(Mode, &'static str)] {
        match self {
            Group::Decision => &[(Mode::Throughput, "Branching on the result")],
            _ => &MODES,
        }
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Group::Decision => "decision",
            Group::Number => "number",
            Group::Name => "name",
        }
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Mode {
    /// The calls are independent, so the CPU overlaps them.
    Throughput,
    /// The address of each input depends on the previous result.
    Latency,
}

pub(crate) const MODES: [(Mode, &str); 2] =
    [(Mode::Throughput, "Throughput"), (Mode::Latency, "Latency")];

/// A function under test. The loops are compiled for each function, so that it can be inlined.
pub(crate) trait Lookup<K> {
    fn answer(&self, key: K) -> u32;
    fn pass(&self, mode: Mode, keys: &[K]) -> u32;
}

/// A copy of a function for each loop. The compiler inlines a closure that has only one caller, so
/// no implementation pays for a call that the benchmark added.
pub(crate) struct Copies<T, L>(pub(crate) T, pub(crate) L);

/// Turns a closure into a [`Lookup`].
macro_rules! lookup {
    ($closure:expr) => {
        &$crate::measure::Copies($closure, $closure)
    };
}
pub(crate) use lookup;

impl<K: Copy, T: Fn(K) -> u32, L: Fn(K) -> u32> Lookup<K> for Copies<T, L> {
    fn answer(&self, key: K) -> u32 {
        self.pass(Mode::Throughput, &[key])
    }

    #[inline(never)]
    fn pass(&self, mode: Mode, keys: &[K]) -> u32 {
        let mut result = 0u32;
        match mode {
            Mode::Throughput => {
                for key in keys {
                    result = result.wrapping_add(self.0(*key));
                }
            }
            Mode::Latency => {
                // Neither the compiler nor the CPU knows that the result has no effect.
                let zero = black_box(0);
                for i in 0..keys.len() {
                    result = self.1(keys[i + (result & zero) as usize]);
                }
            }
        }
        result
    }
}

pub(crate) type Implementation<'a, K> = (&'static str, &'a dyn Lookup<K>);

#[derive(Clone, Copy)]
pub(crate) struct Case {
    pub(crate) group: Group,
    pub(crate) table: &'static str,
    /// The number of errors, codes or names in the table.
    pub(crate) size: usize,
}

pub(crate) struct Measurement {
    pub(crate) case: Case,
    pub(crate) mix: &'static str,
    /// Each implementation's nanoseconds per call, indexed by [`Mode`].
    pub(crate) times: Vec<(&'static str, [f64; 2])>,
}

impl Measurement {
    pub(crate) fn time(&self, implementation: &str, mode: Mode) -> Option<f64> {
        let found = self.times.iter().find(|(name, _)| *name == implementation);
        found.map(|(_, times)| times[mode as usize])
    }
}

pub(crate) struct Bench {
    /// A case runs if its name contains all of these.
    pub(crate) words: Vec<String>,
    pub(crate) rounds: usize,
    pub(crate) programs: Vec<Program>,
    pub(crate) results: Vec<Measurement>,
}

impl Bench {
    /// Measures a case, or returns `false` if it is not selected. Panics if the implementations
    /// disagree about any key of the mix.
    pub(crate) fn compare<K: Copy + Debug>(
        &mut self,
        case: Case,
        mix: &Mix<K>,
        implementations: &[Implementation<'_, K>],
    ) -> bool {
        let name = format!("{}/{}/{}", case.group.name(), case.table, mix.name);
        if !self.words.iter().all(|word| name.contains(word)) {
            return false;
        }
        if std::io::stderr().is_terminal() {
            eprintln!("measuring {name}");
        }
        let (first, reference) = implementations[0];
        for (other, lookup) in implementations {
            let wrong = (mix.keys()).find(|key| lookup.answer(*key) != reference.answer(*key));
            assert!(
                wrong.is_none(),
                "{name}: {other} and {first} differ for {wrong:?}"
            );
        }
        let times = best_times(implementations, &mix.draw(CALLS), self.rounds);
        let floor = (case.group != Group::Decision).then_some(FLOOR);
        let names = implementations.iter().map(|(name, _)| *name).chain(floor);
        self.results.push(Measurement {
            case,
            mix: mix.name,
            times: names.zip(times).collect(),
        });
        true
    }
}

/// Returns the times of the implementations, followed by those of the floor.
fn best_times<K>(all: &[Implementation<'_, K>], keys: &[K], rounds: usize) -> Vec<[f64; 2]> {
    let array = black_box([0; 256]);
    let floor = lookup!(|index: u8| array[usize::from(index)]);
    let indexes: Vec<u8> = (0..=u8::MAX).cycle().take(keys.len()).collect();
    // Each round runs every implementation once, so that noise affects all of them alike.
    // Noise only ever adds time, so the fastest round is the most repeatable.
    let mut best = vec![[f64::INFINITY; 2]; all.len() + 1];
    for _ in 0..rounds {
        let times = all.iter().map(|(_, lookup)| time(*lookup, keys));
        for (best, times) in best.iter_mut().zip(times.chain([time(floor, &indexes)])) {
            *best = std::array::from_fn(|mode| best[mode].min(times[mode]));
        }
    }
    best
}

fn time<K>(lookup: &dyn Lookup<K>, keys: &[K]) -> [f64; 2] {
    MODES.map(|(mode, _)| {
        let start = cpu_nanoseconds();
        black_box(lookup.pass(mode, black_box(keys)));
        (cpu_nanoseconds() - start) / keys.len() as f64
    })
}

/// Returns the thread's CPU time. On a busy machine, wall-clock time would penalize passes longer
/// than a time slice.
fn cpu_nanoseconds() -> f64 {
    let time = clock_gettime(ClockId::ThreadCPUTime);
    time.tv_sec as f64 * 1e9 + time.tv_nsec as f64
}
