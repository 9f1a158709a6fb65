//! Measures the timing of derrno's retries, and prints README.md. With the argument `threads`,
//! measures the throughput with real threads instead.

mod client;
mod crowd;
mod policy;
mod server;

use derrno::Kind;

use policy::{Policy, SECOND, Time};
use server::{FROZEN, Fault};

const WORKERS: [usize; 3] = [1, 16, 256];
/// The engine was tuned on seeds below 1,000. Do not tune it on these.
const FIRST_SEED: u64 = 47_000_000;

const POLICIES: [(&str, Policy); 5] = [
    ("derrno", Policy::Derrno),
    ("derrno, no budget", Policy::Unshared),
    ("no retry", Policy::NoRetry),
    ("backoff", Policy::Backoff),
    ("gRPC", Policy::Grpc),
];

/// A row of a table: its label, and its value for one policy.
type Cell = (&'static str, String);

/// Returns how many of `count` storms never recover, and the percentage of requests served.
fn storms(policy: Policy, election: Kind, timeout: Time, count: u64) -> (u32, f64) {
    (FIRST_SEED..FIRST_SEED + count).fold((0, 0.0), |(stuck, mean), seed| {
        let (has_recovered, served) = crowd::storm(policy, election, timeout, seed);
        (
            stuck + u32::from(!has_recovered),
            mean + served / count as f64,
        )
    })
}

fn lowest(values: impl IntoIterator<Item = f64>) -> f64 {
    values.into_iter().fold(f64::INFINITY, f64::min)
}

fn ratio(stall: Option<f64>) -> String {
    stall.map_or("gives up".into(), |stall| format!("{stall:.2}"))
}

/// The figures that have a limit.
#[derive(Debug)]
struct Claims {
    throughput: [f64; 2],
    storms: (u32, f64),
    stalls: [Option<f64>; 3],
    outage: f64,
}

impl Claims {
    fn measure(policy: Policy) -> Claims {
        let throughput = |errors| lowest(WORKERS.map(|n| client::throughput(policy, n, errors)));
        let outage = |fault| [1, 10, 100].map(|n| crowd::outage(policy, fault, n, FIRST_SEED));
        Claims {
            throughput: [1, 5].map(throughput),
            storms: storms(policy, Kind::NO_LEADER, 5 * SECOND, 600),
            stalls: [(false, 20), (false, 1), (true, 20)]
                .map(|(is_frozen, rate)| client::stall(policy, is_frozen, rate)),
            outage: lowest([FROZEN, Fault::Down(100)].into_iter().flat_map(outage)),
        }
    }

    fn cells(&self) -> Vec<Cell> {
        let ([rare, frequent], (stuck, served)) = (self.throughput, self.storms);
        let [busy, idle, frozen] = self.stalls.map(ratio);
        vec![
            ("throughput at 1 % errors (≥ 95 %)", format!("{rare:.1} %")),
            (
                "throughput at 5 % errors (≥ 85 %)",
                format!("{frequent:.1} %"),
            ),
            ("storms that never recover, of 600 (≤ 6)", stuck.to_string()),
            (
                "served in all storms (≥ no retry − 0.1)",
                format!("{served:.1} %"),
            ),
            ("stall, leader killed, 20 writes/s (≤ 1.15)", busy),
            ("stall, leader killed, 1 write/s (≤ 1.15)", idle),
            ("stall, leader frozen, 20 writes/s (≤ 1.15)", frozen),
            (
                "served across an outage (≥ 99 %)",
                format!("{:.1} %", self.outage),
            ),
        ]
    }
}

/// Measures the cases for which derrno claims nothing.
fn other_cases(policy: Policy) -> Vec<Cell> {
    let storms = |election, seconds, count| {
        let (stuck, served) = storms(policy, election, seconds * SECOND, count);
        format!("{stuck}, {served:.0} %")
    };
    let alone = |kind| format!("{:.0} %", client::alone(policy, kind));
    vec![
        (
            "100 storms whose elections say \"not the leader\"",
            storms(Kind::NOT_LEADER, 5, 100),
        ),
        (
            "20 storms with 3 s deadlines",
            storms(Kind::NO_LEADER, 3, 20),
        ),
        (
            "20 storms with 30 s deadlines",
            storms(Kind::NO_LEADER, 30, 20),
        ),
        (
            "stall, leader frozen, 1 write/s",
            ratio(client::stall(policy, true, 1)),
        ),
        (
            "a lone request served, server down",
            alone(Kind::UNAVAILABLE),
        ),
        ("a lone request served, server frozen", alone(Kind::TIMEOUT)),
    ]
}

/// Returns a table with one column per policy.
fn table(measure: fn(Policy) -> Vec<Cell>) -> String {
    let columns = std::thread::scope(|scope| {
        let threads = POLICIES.map(|(_, policy)| scope.spawn(move || measure(policy)));
        threads.map(|thread| thread.join().unwrap())
    });
    let names = POLICIES.map(|(name, _)| name).join(" | ");
    let mut table = format!("| | {names} |\n|{}", " --- |".repeat(POLICIES.len() + 1));
    for (row, (label, _)) in columns[0].iter().enumerate() {
        let cells = columns.each_ref().map(|column| column[row].1.as_str());
        table += &format!("\n| {label} | {} |", cells.join(" | "));
    }
    table
}

fn main() {
    if std::env::args()
        .nth(1)
        .is_some_and(|argument| argument == "threads")
    {
        println!("| threads | 1 % errors | 5 % errors |\n| --- | --- | --- |");
        for workers in WORKERS {
            let [rare, frequent] =
                [1, 5].map(|errors| client::throughput_of_threads(workers, errors));
            println!("| {workers} | {rare:.1} % | {frequent:.1} % |");
        }
    } else {
        let claims = table(|policy| Claims::measure(policy).cells());
        print!(
            include_str!("report.md"),
            claims = claims,
            other_cases = table(other_cases)
        );
    }
}

#[test]
fn derrno_meets_its_limits_and_the_readme_shows_its_figures() {
    let claims = Claims::measure(Policy::Derrno);
    let ([rare, frequent], (stuck, served)) = (claims.throughput, claims.storms);
    let (_, without_retries) = storms(Policy::NoRetry, Kind::NO_LEADER, 5 * SECOND, 600);
    assert!(rare >= 95.0 && frequent >= 85.0, "{claims:?}");
    assert!(
        stuck <= 6 && served >= without_retries - 0.1,
        "{claims:?}, {without_retries}"
    );
    assert!(
        claims.stalls.iter().all(|stall| stall.unwrap() <= 1.15),
        "{claims:?}"
    );
    assert!(claims.outage >= 99.0, "{claims:?}");
    for (label, value) in claims.cells() {
        let row = format!("| {label} | {value} |");
        assert!(
            include_str!("../README.md").contains(&row),
            "regenerate README.md: {row}"
        );
    }
}
