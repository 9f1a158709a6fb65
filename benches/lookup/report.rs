//! Formats the results as Markdown or JSON.

use serde_json::{Map, json};

use crate::decisions::{FULL_VERDICT, ONE_QUESTION};
use crate::measure::{FLOOR, Group, MODES, Measurement, Mode, Task, drift};

/// Times within this factor of the best one count as a tie.
const TIE: f64 = 1.05;

/// Returns the contents of RESULTS.md.
pub(crate) fn page(results: &[Measurement]) -> String {
    format!(
        "# Benchmark results\n\nThe counts are cases. \
         Retry decisions are measured only by throughput.\n\n{}\n\
         ![Time per lookup by table size, for derrno and its alternatives](lookup.svg)\n\n\
         `make bench OPTIONS='--save benches'` wrote this page; do not edit it.\n\
         [The tutorial](../docs/BENCHMARKS.md) explains the rows, the columns and the method.\n\n{}",
        MODES
            .map(|(mode, name)| summary(results, mode, name))
            .join("\n"),
        markdown(results, Task::Warm)
    )
}

/// Compares derrno with its closest rivals in one mode, over all cases of a group.
fn summary(results: &[Measurement], mode: Mode, title: &str) -> String {
    let headings = [
        &format!("{title}: derrno against"),
        "faster",
        "level",
        "slower",
        "derrno's time / the rival's",
    ];
    let mut rows = vec![headings.map(String::from).to_vec()];
    for (group, rival, label) in [
        (
            Group::Decision,
            FULL_VERDICT,
            "retry decision: a `match` with the full verdict",
        ),
        (
            Group::Decision,
            ONE_QUESTION,
            "retry decision: a `match` for one question",
        ),
        (Group::Number, "match", "number to verdict: `match`"),
        (Group::Number, "hashbrown", "number to verdict: hashbrown"),
        (Group::Number, "phf", "number to verdict: phf"),
        (Group::Name, "match", "name to code: `match`"),
        (Group::Name, "hashbrown", "name to code: hashbrown"),
    ] {
        if !group.modes().iter().any(|(reported, _)| *reported == mode) {
            continue;
        }
        let cases = results.iter().filter(|result| result.case.group == group);
        let ratio = |case: &Measurement| Some(case.time("derrno", mode)? / case.time(rival, mode)?);
        let mut ratios = Vec::from_iter(cases.filter_map(ratio));
        ratios.sort_by(f64::total_cmp);
        let faster = ratios.iter().filter(|ratio| **ratio * TIE < 1.0).count();
        let slower = ratios.iter().filter(|ratio| **ratio > TIE).count();
        let mut row = vec![label.to_owned()];
        row.extend([faster, ratios.len() - faster - slower, slower].map(|n| n.to_string()));
        row.push(format!(
            "{:.2} to {:.2}",
            ratios[0],
            ratios[ratios.len() - 1]
        ));
        rows.push(row);
    }
    align(rows)
}

pub(crate) fn markdown(results: &[Measurement], task: Task) -> String {
    let mut text = format!(
        "Times are in nanoseconds per call, so lower is better. The best in each row is bold,\n\
         as is any within {:.0}% of it. The array load is the floor, and does not compete.\n\
         Each time is the fastest round. The spread says how much slower the median round was, in the\n\
         row's least steady column. The floor differs by {:.0}% between the cases.\n\
         Measured on {}.\n",
        (TIE - 1.0) * 100.0,
        drift(results),
        machine()
    );
    for group in results.chunk_by(|a, b| a.case.group == b.case.group) {
        text += match group[0].case.group {
            Group::Decision => "\n## From a client's error to the retry decision\n",
            Group::Number => "\n## From a number to its verdict\n",
            Group::Name => "\n## From a name to its code\n",
        };
        let modes = match task {
            Task::Cold => &[(Mode::Throughput, "Cold caches")],
            _ => group[0].case.group.modes(),
        };
        for &(mode, title) in modes {
            text += &format!("\n{}", table(group, mode, title));
        }
    }
    text
}

fn table(results: &[Measurement], mode: Mode, title: &str) -> String {
    let mut names = Vec::new();
    for name in results.iter().flat_map(Measurement::implementations) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names.sort_by_key(|name| *name == FLOOR);
    let columns = || names.iter().copied();
    let headings = [title, "size"].into_iter().chain(columns());
    let headings = headings.chain(["spread"]);
    let mut rows: Vec<Vec<_>> = vec![headings.map(String::from).collect()];
    for result in results {
        let rivals = columns().filter(|name| *name != FLOOR);
        let times = rivals.filter_map(|name| result.time(name, mode));
        let best = times.fold(f64::INFINITY, f64::min);
        let label = format!("{}, {}", result.case.table, result.mix);
        let mut row = vec![label, result.case.size.to_string()];
        row.extend(columns().map(|name| match result.time(name, mode) {
            Some(time) if name != FLOOR && time <= best * TIE => format!("**{time:.1}**"),
            Some(time) => format!("{time:.1}  "),
            None => String::new(),
        }));
        let spreads = columns().filter_map(|name| result.spread(name, mode));
        row.push(format!("{:.0}%", spreads.fold(0.0, f64::max)));
        rows.push(row);
    }
    align(rows)
}

/// Pads the cells, so that the table is also readable in a terminal.
fn align(mut rows: Vec<Vec<String>>) -> String {
    let rule = (0..rows[0].len()).map(|i| if i == 0 { "---" } else { "---:" });
    rows.insert(1, rule.map(String::from).collect());
    let mut text = String::new();
    for row in &rows {
        for (i, cell) in row.iter().enumerate() {
            let width = rows.iter().map(|row| row[i].len()).fold(0, usize::max);
            text += &match i {
                0 => format!("| {cell:<width$} |"),
                _ => format!(" {cell:>width$} |"),
            };
        }
        text.push('\n');
    }
    text
}

pub(crate) fn json(results: &[Measurement]) -> String {
    let round = |figure: f64| (figure * 100.0).round() / 100.0;
    let case = |result: &Measurement| {
        let each = |figure: fn(&Measurement, &str, Mode) -> Option<f64>, mode| -> Map<_, _> {
            let rounded = |name| figure(result, name, mode).map(round);
            let all = result.implementations();
            all.map(|name| (name.to_owned(), json!(rounded(name))))
                .collect()
        };
        let has_latency = result.case.group != Group::Decision;
        json!({
            "group": result.case.group.name(),
            "table": result.case.table,
            "size": result.case.size,
            "mix": result.mix,
            "throughput_ns": each(Measurement::time, Mode::Throughput),
            "latency_ns": has_latency.then(|| each(Measurement::time, Mode::Latency)),
            "throughput_spread_percent": each(Measurement::spread, Mode::Throughput),
            "latency_spread_percent": has_latency.then(|| each(Measurement::spread, Mode::Latency)),
        })
    };
    let cases: Vec<_> = results.iter().map(case).collect();
    let drift = round(drift(results));
    let all = json!({ "machine": machine(), "drift_percent": drift, "cases": cases });
    format!("{all:#}")
}

/// Describes the CPU, the operating system and the compiler.
fn machine() -> String {
    use std::env::consts::{ARCH, OS};
    let info = std::fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = (info.lines()).find_map(|line| line.strip_prefix("model name\t: "));
    let (model, rustc) = (model.unwrap_or("an unknown CPU"), env!("RUSTC_VERSION"));
    format!("{model} ({ARCH}, {OS}) with rustc {rustc}")
}
