//! The targets that derrno's engine must meet.

use crate::failover::{CLIENTS, stall_ratios};
use crate::herd::IDEAL;
use crate::measure::{Measured, WRITES};
use crate::once::Count;
use crate::policies::{DERRNO, NONE, NUMBERED};
use crate::scenarios::{CASES, CLIENT_COUNTS, Figures};

/// A target and its measurement.
#[derive(Clone, Debug)]
pub struct Target {
    /// A description of the metric and its scenario.
    pub what: String,
    /// The required value.
    pub limit: String,
    /// The measured value, or the worst of several.
    pub measured: String,
    /// Whether the target is met.
    pub met: bool,
}

fn most(what: &str, limit: f64, measured: f64, digits: usize) -> Target {
    let (limit_text, text) = (format!("≤ {limit}"), format!("{measured:.digits$}"));
    Target {
        what: what.to_owned(),
        limit: limit_text,
        measured: text,
        met: measured <= limit,
    }
}

fn least(what: &str, limit: f64, measured: f64, digits: usize) -> Target {
    let (limit_text, text) = (format!("≥ {limit}"), format!("{measured:.digits$}"));
    Target {
        what: what.to_owned(),
        limit: limit_text,
        measured: text,
        met: measured >= limit,
    }
}

/// Evaluates all targets.
#[must_use]
pub fn targets(measured: &Measured) -> Vec<Target> {
    let case = |letter: char| {
        CASES
            .iter()
            .position(|case| case.letter == letter)
            .expect("the scenario exists")
    };
    let cells = |letter: char| {
        let [own, none] = [DERRNO, NONE]
            .map(|policy| &measured.scenarios[measured.index(policy.name())][case(letter)]);
        own.iter().zip(none).collect::<Vec<_>>()
    };
    let worst = |letter: char, of: fn(&Figures) -> f64, pick: fn(f64, f64) -> f64| {
        cells(letter)
            .iter()
            .map(|(own, _)| of(own))
            .reduce(pick)
            .unwrap_or(f64::NAN)
    };
    let mut all = Vec::new();
    let few = measured.few[measured.index(DERRNO.name())];
    let served = few
        .iter()
        .flatten()
        .copied()
        .reduce(f64::min)
        .unwrap_or(f64::NAN);
    all.push(least(
        "1, 10 or 100 clients, 30 s per request, 10 s outage: percent served",
        99.0,
        served,
        1,
    ));
    let ratios = CLIENTS.map(|client| (client.busy, stall_ratios(&client)));
    let killed = ratios
        .iter()
        .map(|(_, [killed, _])| *killed)
        .fold(0.0, f64::max);
    all.push(most(
        "failover, leader killed: median stall relative to a tight loop",
        1.15,
        killed,
        2,
    ));
    let frozen = ratios
        .iter()
        .filter(|(busy, _)| *busy)
        .map(|(_, [_, frozen])| *frozen)
        .fold(0.0, f64::max);
    all.push(most(
        "the same, leader frozen: a throttle and 20 writes/s or more",
        1.15,
        frozen,
        2,
    ));
    for letter in ['C', 'D'] {
        for ((own, none), clients) in cells(letter).into_iter().zip(CLIENT_COUNTS) {
            let limit = if letter == 'C' {
                6.0
            } else {
                (none.recovery * 1.3).max(none.recovery + 1.5)
            };
            let what = format!(
                "{letter}: seconds to recover, {clients} clients; no retry {:.1}",
                none.recovery
            );
            all.push(most(&what, (limit * 10.0).round() / 10.0, own.recovery, 1));
        }
    }
    let below = cells('E')
        .iter()
        .map(|(own, none)| none.served - own.served)
        .reduce(f64::max);
    // Backing off has a cost here, because it leaves the server partly idle if the server sheds
    // load early.
    all.push(most(
        "E: percentage points served below no retry",
        6.5,
        below.unwrap_or(f64::NAN),
        1,
    ));
    all.push(least(
        "F: percent served in an election of 3 s",
        90.0,
        worst('F', |own| own.served, f64::min),
        1,
    ));
    let sends = worst('F', |own| own.sends, f64::max);
    all.push(most(
        "F: attempts during the election, per request started in it",
        2.8,
        sends,
        2,
    ));
    all.push(most(
        "F: total attempts for each of these requests",
        2.8,
        worst('F', |own| own.attempts, f64::max),
        2,
    ));
    all.push(least(
        "G: percent served, a third dead",
        97.0,
        worst('G', |own| own.served, f64::min),
        1,
    ));
    all.push(most(
        "H: percent refused locally",
        0.0,
        worst('H', |own| own.refused, f64::max),
        2,
    ));
    let [own, none] = [DERRNO, NONE].map(|policy| measured.heldout[measured.index(policy.name())]);
    all.push(most(
        "random scenarios without recovery, of 300",
        0.0,
        f64::from(own.never),
        0,
    ));
    all.push(least(
        "random scenarios: percent served",
        85.0,
        own.served[1],
        1,
    ));
    all.push(least(
        "random scenarios: percentage points above no retry",
        1.5,
        own.served[1] - none.served[1],
        2,
    ));
    let reconnects = |who: &str| {
        measured
            .reconnecting
            .iter()
            .position(|policy| policy.name() == who)
    };
    let [storm, numbered] = [DERRNO, NUMBERED]
        .map(|policy| reconnects(policy.name()).expect("the policy was measured"));
    all.push(most(
        "reconnect storm: time relative to the ideal, 10 % rejection cost",
        2.0,
        measured.storms[storm][0].connected / IDEAL,
        2,
    ));
    let (peak, longest) = measured.fleets[numbered];
    all.push(most(
        "10,000 devices, broker down for 5 minutes: peak attempts in 0.1 s, with serial numbers",
        50.0,
        peak,
        1,
    ));
    let (random_peak, latest) = measured.fleets[storm];
    all.push(most(
        "the same with random jitter (51 expected from randomness alone)",
        53.0,
        random_peak,
        1,
    ));
    all.push(most(
        "the same: longest wait after the broker returns, s",
        30.1,
        longest.max(latest),
        1,
    ));
    let sum = |of: fn(&Count) -> u32| {
        let has_targets = measured
            .once
            .iter()
            .filter(|(writer, _)| writer.has_targets);
        f64::from(has_targets.map(|(_, count)| of(count)).sum::<u32>())
    };
    for (what, count) in [
        ("lost", sum(|count| count.lost)),
        ("duplicated", sum(|count| count.doubled)),
        ("misreported", sum(|count| count.wrong)),
    ] {
        all.push(most(
            &format!("writes: {what}, of {WRITES} on each of three servers"),
            0.0,
            count,
            0,
        ));
    }
    all
}
