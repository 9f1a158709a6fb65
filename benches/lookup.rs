//! Measures derrno's lookups against the usual alternatives and prints a Markdown table.
//!
//! `cargo bench -- zookeeper` runs only the cases whose name contains `zookeeper`.

use std::collections::{BTreeMap, HashMap};
use std::hash::Hash;
use std::hint::black_box;

use derrno::{Domain, Kind, Row, Verdict};
use fastrand::Rng;
use rustix::time::{ClockId, clock_gettime};

mod rivals {
    include!(concat!(env!("OUT_DIR"), "/rivals.rs"));
}

/// The number of keys per pass. It is large enough that the branch predictor cannot learn the key
/// sequence.
const KEYS: usize = 262_144;
const ROUNDS: usize = 21;
const COLUMNS: [&str; 6] = [
    "derrno",
    "match",
    "phf",
    "HashMap",
    "hashbrown",
    "binary search",
];
/// The value that the alternatives return for a missing key.
const MISSING: u32 = Verdict::from_kind(Kind::UNKNOWN).into_unlisted().bits();

/// Looks up every key and returns the sum of the results.
type Pass<'a> = Box<dyn Fn() -> u32 + 'a>;

/// Creates a pass. The loop is monomorphized for each lookup function, so that the lookup can be
/// inlined.
fn pass<'a, K: Copy>(keys: &'a [K], lookup: impl Fn(K) -> u32 + 'a) -> Pass<'a> {
    Box::new(move || {
        black_box(keys)
            .iter()
            .fold(0, |sum, key| sum.wrapping_add(lookup(*key)))
    })
}

/// Returns the thread's CPU time. On a busy machine, wall-clock time would penalize passes longer
/// than a time slice.
fn cpu_nanoseconds() -> f64 {
    let time = clock_gettime(ClockId::ThreadCPUTime);
    time.tv_sec as f64 * 1e9 + time.tv_nsec as f64
}

fn median(values: impl Iterator<Item = f64>) -> f64 {
    let mut values: Vec<_> = values.collect();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// Measures one case and prints its row. `generated` contains the passes for the `match` and the
/// phf map, if any.
fn compare<K: Copy + Ord + Hash>(
    name: &str,
    entries: &BTreeMap<K, u32>,
    keys: &[K],
    derrno: impl Fn(K) -> u32,
    generated: [Option<Pass<'_>>; 2],
) {
    // Check correctness before timing. Only listed codes are checked, because derrno can classify
    // some unlisted codes that the alternatives cannot.
    assert!(
        entries.iter().all(|(key, value)| derrno(*key) == *value),
        "{name}: derrno is wrong"
    );
    let expected = pass(keys, |key| entries.get(&key).copied().unwrap_or(MISSING))();

    let sorted: Vec<(K, u32)> = entries.iter().map(|(key, value)| (*key, *value)).collect();
    let std: HashMap<K, u32> = sorted.iter().copied().collect();
    let hashbrown: hashbrown::HashMap<K, u32> = sorted.iter().copied().collect();
    let search = |key| {
        sorted
            .binary_search_by_key(&key, |entry| entry.0)
            .map_or(MISSING, |at| sorted[at].1)
    };
    let [by_match, phf] = generated;
    let passes: [Option<Pass<'_>>; COLUMNS.len()] = [
        Some(pass(keys, derrno)),
        by_match,
        phf,
        Some(pass(keys, |key| std.get(&key).copied().unwrap_or(MISSING))),
        Some(pass(keys, |key| {
            hashbrown.get(&key).copied().unwrap_or(MISSING)
        })),
        Some(pass(keys, search)),
    ];

    // Each round runs every implementation once, so that noise affects all of them equally.
    let mut times = [const { Vec::new() }; COLUMNS.len()];
    for _ in 0..ROUNDS {
        for (column, pass) in passes.iter().enumerate() {
            let Some(pass) = pass else { continue };
            let start = cpu_nanoseconds();
            let sum = black_box(pass());
            times[column].push((cpu_nanoseconds() - start) / keys.len() as f64);
            assert!(
                column == 0 || sum == expected,
                "{name}: {} is wrong",
                COLUMNS[column]
            );
        }
    }
    let cells = std::array::from_fn(|column| {
        if times[column].is_empty() {
            return String::new();
        }
        let nanoseconds = median(times[column].iter().copied());
        let ratio = median(
            times[column]
                .iter()
                .zip(&times[0])
                .map(|(time, derrno)| time / derrno),
        );
        if column == 0 {
            format!("{nanoseconds:.2}")
        } else {
            format!("{nanoseconds:.1} ({ratio:.1}x)")
        }
    });
    print_row(name, cells);
}

fn print_row(name: &str, cells: [String; COLUMNS.len()]) {
    println!(
        "| {name:<28} | {} |",
        cells.map(|cell| format!("{cell:>13}")).join(" | ")
    );
}

fn rows(domain: Domain) -> impl Iterator<Item = Row> {
    domain
        .table()
        .expect("all features are enabled")
        .rows()
        .filter(|row| row.context_number() == 0)
}

fn draw<K: Copy>(from: &[K], random: &mut Rng) -> K {
    from[random.usize(..from.len())]
}

/// Benchmarks one domain's `classify`, first with only listed codes and then with 50 % unlisted
/// codes.
fn one_domain(
    wanted: &dyn Fn(&str) -> bool,
    domain: Domain,
    classify: impl Fn(i32) -> Verdict + Copy,
    by_match: impl Fn(i32) -> u32 + Copy,
    phf: &phf::Map<i32, u32>,
) {
    let entries: BTreeMap<_, _> = rows(domain)
        .map(|row| (row.native(), row.verdict().bits()))
        .collect();
    let listed: Vec<i32> = entries.keys().copied().collect();
    let random = &mut Rng::with_seed(1);
    // Half of the unlisted numbers are close to a listed code, and the rest are uniformly random.
    let unlisted = std::iter::repeat_with(|| match random.bool() {
        true => draw(&listed, random).wrapping_add(random.i32(-40..=40)),
        false => random.i32(..),
    });
    let unlisted: Vec<i32> = unlisted
        .filter(|native| !entries.contains_key(native))
        .take(KEYS)
        .collect();
    for (name, unlisted_share) in [
        (domain.to_string(), 0.0),
        (format!("{domain}, half unlisted"), 0.5),
    ] {
        if wanted(&name) {
            let key = |_| {
                draw(
                    if random.f64() < unlisted_share {
                        &unlisted
                    } else {
                        &listed
                    },
                    random,
                )
            };
            let keys: Vec<i32> = (0..KEYS).map(key).collect();
            let phf = pass(&keys, |key| phf.get(&key).copied().unwrap_or(MISSING));
            compare(
                &name,
                &entries,
                &keys,
                |key| classify(key).bits(),
                [pass(&keys, by_match), phf].map(Some),
            );
        }
    }
}

/// Benchmarks `classify(domain, native)`, choosing each domain with equal probability.
fn any_domain(name: &str) {
    let codes = |domain: &Domain| rows(*domain).map(|row| (*domain, row.native())).collect();
    let codes: Vec<Vec<_>> = Domain::ALL.iter().map(codes).collect();
    let all = Domain::ALL.iter().flat_map(|domain| rows(*domain));
    let entries = all
        .map(|row| ((row.status().domain(), row.native()), row.verdict().bits()))
        .collect();
    let random = &mut Rng::with_seed(1);
    let keys: Vec<_> = (0..KEYS)
        .map(|_| draw(&codes[random.usize(..codes.len())], random))
        .collect();
    compare(
        name,
        &entries,
        &keys,
        |(domain, native)| derrno::internal::classify(domain, native).bits(),
        [None, None],
    );
}

/// Benchmarks looking up a code's number by name or alias.
fn by_name(name: &str) {
    use rivals::jetstream_names::{PHF, by_match};
    let entries: BTreeMap<_, _> = PHF
        .entries()
        .map(|(name, native)| (*name, *native))
        .collect();
    let names: Vec<&str> = entries.keys().copied().collect();
    let random = &mut Rng::with_seed(1);
    let keys: Vec<&str> = (0..KEYS).map(|_| draw(&names, random)).collect();
    let derrno = |key: &str| {
        derrno::codes::jetstream::TABLE
            .by_name(key)
            .map_or(MISSING, |row| row.native() as u32)
    };
    let phf = pass(&keys, |key| PHF.get(key).copied().unwrap_or(MISSING));
    compare(
        name,
        &entries,
        &keys,
        derrno,
        [pass(&keys, by_match), phf].map(Some),
    );
}

fn main() {
    let filters: Vec<String> = std::env::args()
        .skip(1)
        .filter(|word| !word.starts_with('-'))
        .collect();
    let matched = std::cell::Cell::new(false);
    let wanted = |name: &str| {
        let wanted = filters.is_empty() || filters.iter().any(|filter| name.contains(filter));
        if wanted && !matched.replace(true) {
            print_row("ns per lookup (vs. derrno)", COLUMNS.map(String::from));
            print_row("---", COLUMNS.map(|_| "---:".to_owned()));
        }
        wanted
    };
    macro_rules! domains {
        ($($module:ident)*) => {$(
            let (domain, phf) = (derrno::codes::$module::DOMAIN, &rivals::$module::PHF);
            one_domain(&wanted, domain, derrno::codes::$module::classify, rivals::$module::by_match, phf);
        )*};
    }
    domains!(dqlite fluss jetstream nats zookeeper);
    for (name, case) in [
        ("any domain", any_domain as fn(&str)),
        ("jetstream, by name", by_name),
    ] {
        if wanted(name) {
            case(name);
        }
    }
    if !matched.get() {
        eprintln!("no benchmark matches {filters:?}; `cargo bench` runs all of them");
    }
}
