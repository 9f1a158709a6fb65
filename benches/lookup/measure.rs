//! Checks that several implementations give the same answers, and times them.

use std::fmt::Debug;
use std::hint::black_box;
use std::time::Instant;

use rustix::time::{ClockId, clock_gettime};

use crate::mix::Mix;
use crate::program::Program;

/// The number of calls per pass, which is too many for the branch predictor to learn their order.
pub(crate) const CALLS: usize = 1 << 18;

/// The number of calls that a round times one by one, if the caches are cold.
const COLD_CALLS: usize = 4;

/// More than the caches of one core hold on current CPUs.
const EVICTED_BYTES: usize = 64 << 20;
const CACHE_LINE: usize = 64;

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

#[derive(Clone, Copy, PartialEq)]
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

/// A copy of a function for each loop, because the compiler inlines a closure that has only one
/// caller. What the closure calls still has several callers, so phf and `HashMap` pay for a call to
/// SipHash that a program with a single lookup would inline.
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

impl Case {
    fn name(self, mix: &str) -> String {
        format!("{}/{}/{mix}", self.group.name(), self.table)
    }
}

pub(crate) struct Measurement {
    pub(crate) case: Case,
    pub(crate) mix: &'static str,
    /// Each implementation's nanoseconds per call in each round, indexed by [`Mode`].
    pub(crate) rounds: Vec<(&'static str, Vec<[f64; 2]>)>,
}

impl Measurement {
    pub(crate) fn name(&self) -> String {
        self.case.name(self.mix)
    }

    pub(crate) fn implementations(&self) -> impl Iterator<Item = &'static str> {
        self.rounds.iter().map(|(name, _)| *name)
    }

    /// Adds the times of one round.
    pub(crate) fn record(&mut self, implementation: &'static str, times: [f64; 2]) {
        let mut all = self.rounds.iter_mut();
        match all.find(|(name, _)| *name == implementation) {
            Some((_, rounds)) => rounds.push(times),
            None => self.rounds.push((implementation, vec![times])),
        }
    }

    /// Returns the times of all rounds, fastest first.
    fn sorted(&self, implementation: &str, mode: Mode) -> Option<Vec<f64>> {
        let mut all = self.rounds.iter();
        let (_, rounds) = all.find(|(name, _)| *name == implementation)?;
        let mut times = Vec::from_iter(rounds.iter().map(|times| times[mode as usize]));
        times.sort_by(f64::total_cmp);
        Some(times)
    }

    /// Returns the fastest round, which is the most repeatable, because noise only adds time.
    pub(crate) fn time(&self, implementation: &str, mode: Mode) -> Option<f64> {
        Some(self.sorted(implementation, mode)?[0])
    }

    /// Returns the percentage by which the median round is slower than the fastest.
    pub(crate) fn spread(&self, implementation: &str, mode: Mode) -> Option<f64> {
        let times = self.sorted(implementation, mode)?;
        Some(percent_above(times[times.len() / 2], times[0]))
    }
}

fn percent_above(time: f64, fastest: f64) -> f64 {
    (time / fastest - 1.0) * 100.0
}

/// Returns the percentage by which the floor differs between cases. It does the same work in all of
/// them, so a difference means that the machine changed speed.
pub(crate) fn drift(results: &[Measurement]) -> f64 {
    let drifts = MODES.map(|(mode, _)| {
        let floors = || results.iter().filter_map(|result| result.time(FLOOR, mode));
        percent_above(
            floors().fold(0.0, f64::max),
            floors().fold(f64::INFINITY, f64::min),
        )
    });
    drifts.into_iter().fold(0.0, f64::max)
}

#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Task {
    /// Time many calls in a row.
    #[default]
    Warm,
    /// Time single calls, each after the caches were emptied.
    Cold,
    /// Only collect the cases.
    List,
}

/// Each round visits all cases, so that a change in the machine's speed affects them alike.
pub(crate) struct Bench {
    /// A case runs if its name contains all of these.
    pub(crate) words: Vec<String>,
    pub(crate) task: Task,
    pub(crate) is_first_round: bool,
    pub(crate) programs: Vec<Program>,
    pub(crate) results: Vec<Measurement>,
}

impl Bench {
    fn selects(&self, case: Case, mix: &str) -> bool {
        let name = case.name(mix);
        self.words.iter().all(|word| name.contains(word))
    }

    /// Returns whether this round must check that the implementations of a case agree.
    pub(crate) fn checks(&self, case: Case, mix: &str) -> bool {
        self.is_first_round && self.task != Task::List && self.selects(case, mix)
    }

    /// Measures one round of a case, and returns its index in `results` if it was timed. Panics if
    /// the implementations disagree about any key of the mix.
    pub(crate) fn compare<K: Copy + Debug>(
        &mut self,
        case: Case,
        mix: &Mix<K>,
        implementations: &[Implementation<'_, K>],
    ) -> Option<usize> {
        if !self.selects(case, mix.name) {
            return None;
        }
        let name = case.name(mix.name);
        let (first, reference) = implementations[0];
        for (other, lookup) in implementations {
            let mut keys = mix.keys().take_while(|_| self.checks(case, mix.name));
            if let Some(key) = keys.find(|key| lookup.answer(*key) != reference.answer(*key)) {
                panic!("{name}: {other} and {first} differ for {key:?}");
            }
        }
        if self.is_first_round {
            let (mix, rounds) = (mix.name, Vec::new());
            self.results.push(Measurement { case, mix, rounds });
        }
        if self.task == Task::List {
            return None;
        }
        let index = self.results.iter().position(|one| one.name() == name)?;
        let keys = mix.draw(CALLS);
        for (name, lookup) in implementations {
            self.results[index].record(name, time(self.task, *lookup, &keys));
        }
        let array = black_box([0; 256]);
        let floor = lookup!(|index: u8| array[usize::from(index)]);
        let indexes: Vec<u8> = (0..=u8::MAX).cycle().take(CALLS).collect();
        self.results[index].record(FLOOR, time(self.task, floor, &indexes));
        Some(index)
    }
}

fn time<K>(task: Task, lookup: &dyn Lookup<K>, keys: &[K]) -> [f64; 2] {
    if task == Task::Cold {
        // A single call has nothing to overlap with, so the modes do not differ.
        return [cold_time(lookup, &keys[..COLD_CALLS]); 2];
    }
    MODES.map(|(mode, _)| {
        let start = cpu_nanoseconds();
        black_box(lookup.pass(mode, black_box(keys)));
        (cpu_nanoseconds() - start) / keys.len() as f64
    })
}

/// Uses the wall clock, because reading the CPU time is a system call that takes as long as the
/// lookup.
fn cold_time<K>(lookup: &dyn Lookup<K>, keys: &[K]) -> f64 {
    let mut other_work = vec![0u8; EVICTED_BYTES];
    let call = |key| {
        for byte in other_work.iter_mut().step_by(CACHE_LINE) {
            *byte += 1;
        }
        black_box(&mut other_work);
        black_box(Instant::now().elapsed()); // the clock itself must not be cold
        let start = Instant::now();
        black_box(lookup.pass(Mode::Throughput, black_box(key)));
        start.elapsed().as_nanos() as f64
    };
    keys.chunks(1).map(call).sum::<f64>() / keys.len() as f64
}

/// Returns the thread's CPU time. On a busy machine, wall-clock time would penalize passes longer
/// than a time slice.
fn cpu_nanoseconds() -> f64 {
    let time = clock_gettime(ClockId::ThreadCPUTime);
    time.tv_sec as f64 * 1e9 + time.tv_nsec as f64
}
