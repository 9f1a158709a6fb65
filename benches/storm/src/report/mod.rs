//! Generates benches/storm/README.md.

pub mod plot;

use crate::failover::{CLIENTS, stall_ratios};
use crate::heldout::{COUNT, Summary};
use crate::herd::{IDEAL, Storm};
use crate::measure::{Measured, Row};
use crate::once::Target as WriteKind;
use crate::policies::DynPolicy;
use crate::policy::Basis;
use crate::scenarios::{CAPACITY, CASES, Case, Figures, HIGH_LOAD, LOAD, Metric};
use crate::targets::{Target, targets};

/// The path of the report.
pub const REPORT: &str = "benches/storm/README.md";
/// The paths of the timeline and the bar chart.
pub const PLOTS: [&str; 2] = ["benches/storm/freeze.svg", "benches/storm/rivals.svg"];

/// Returns the whole report.
#[must_use]
pub fn text(measured: &Measured) -> String {
    let head = include_str!("head.md")
        .replace("{CAPACITY}", &CAPACITY.to_string())
        .replace("{LOAD}", &LOAD.to_string())
        .replace("{HIGH_LOAD}", &HIGH_LOAD.to_string());
    let intro = include_str!("targets.md");
    let mut text = format!(
        "{head}\n## Targets\n\n{intro}\n{}",
        target_table(&targets(measured))
    );
    text += "\n![Requests served during and after a server freeze](freeze.svg)\n";
    text += "\n![Scenarios without recovery, and time until all clients have reconnected](rivals.svg)\n";
    text += "\n## Summary\n\n";
    text += &format!("{}\n", summary(measured));
    text += &format!(
        "\n## A few clients with long deadlines\n\n{}\n{}",
        include_str!("few.md"),
        few(measured)
    );
    text += &format!(
        "\n## A lone client in a failover\n\n{}\n{}",
        include_str!("failover.md"),
        failover()
    );
    text += &format!("\n## Single faults\n\n{}\n{}", cases(), scenarios(measured));
    text += &format!(
        "\n## {COUNT} random scenarios\n\n{}\n{}",
        include_str!("heldout.md"),
        heldout(measured)
    );
    text += &format!(
        "\n## The reconnect storm\n\n{}\n{}",
        include_str!("herd.md"),
        storms(measured)
    );
    text += &format!(
        "\n## Lost and duplicated writes\n\n{}\n{}",
        include_str!("once.md"),
        once(measured)
    );
    text += &format!(
        "\n## The policies\n\n{}\n{}",
        include_str!("policies.md"),
        basis(measured)
    );
    text
}

/// Formats a Markdown table whose first row is the header.
fn markdown(grid: &[Vec<String>]) -> String {
    let line = |cells: &[String]| format!("| {} |\n", cells.join(" | "));
    let rule: Vec<String> = grid[0].iter().map(|_| "---".to_owned()).collect();
    line(&grid[0])
        + &line(&rule)
        + &grid[1..]
            .iter()
            .map(|cells| line(cells))
            .collect::<String>()
}

fn row<const N: usize>(cells: [&str; N]) -> Vec<String> {
    cells.map(str::to_owned).to_vec()
}

/// Formats the table that lists the targets.
#[must_use]
pub fn target_table(targets: &[Target]) -> String {
    let mut grid = vec![row(["target", "limit", "measured", ""])];
    for target in targets {
        let met = if target.met { "met" } else { "**not met**" };
        grid.push(row([&target.what, &target.limit, &target.measured, met]));
    }
    markdown(&grid)
}

/// Formats a number, or `∞` if it is not finite.
fn number(value: f64, digits: usize) -> String {
    if value.is_finite() {
        format!("{value:.digits$}")
    } else {
        "∞".to_owned()
    }
}

fn cell(case: &Case, figures: &Figures) -> String {
    match case.metric {
        Metric::Sends => number(figures.sends, 2),
        Metric::Recovery => number(figures.recovery, 1),
        Metric::Served => number(figures.served, 1),
    }
}

fn failover() -> String {
    let mut grid = vec![row(["the client has", "leader killed", "leader frozen"])];
    for client in &CLIENTS {
        let [killed, frozen] = stall_ratios(client).map(|ratio| number(ratio, 2));
        grid.push(row([client.name, &killed, &frozen]));
    }
    markdown(&grid)
}

fn cases() -> String {
    let mut grid = vec![row(["scenario", "fault", "metric"])];
    for case in &CASES {
        let shown = match case.metric {
            Metric::Sends => "attempts per request during the fault",
            Metric::Recovery => "seconds to recover; ∞ if over 30",
            Metric::Served => "percent served, of requests started during the fault",
        };
        grid.push(row([&case.letter.to_string(), case.title, shown]));
    }
    markdown(&grid)
}

/// Formats a policy's row in the table of single-fault scenarios.
#[must_use]
pub fn scenario_row(policy: &dyn DynPolicy, scenarios: &Row) -> String {
    let cells = CASES.iter().zip(scenarios).map(|(case, by_clients)| {
        by_clients
            .iter()
            .map(|figures| cell(case, figures))
            .collect::<Vec<_>>()
            .join(" / ")
    });
    let sends = scenarios[4]
        .iter()
        .map(|figures| number(figures.attempts, 2))
        .collect::<Vec<_>>()
        .join(" / ");
    format!(
        "| {} | {} | {sends} |\n",
        policy.name(),
        cells.collect::<Vec<_>>().join(" | ")
    )
}

fn scenarios(measured: &Measured) -> String {
    let mut text = "| |".to_owned();
    for case in &CASES {
        text += &format!(" {} |", case.letter);
    }
    text += &format!(
        " F, attempts per request |\n|{}\n",
        " --- |".repeat(CASES.len() + 2)
    );
    for (policy, scenarios) in measured.policies.iter().zip(&measured.scenarios) {
        text += &scenario_row(*policy, scenarios);
    }
    text
}

fn few(measured: &Measured) -> String {
    let mut grid = vec![row(["served, %", "frozen", "dead"])];
    for (policy, served) in measured.policies.iter().zip(&measured.few) {
        let [frozen, dead] = served.map(|faults| faults.map(|share| number(share, 0)).join(" / "));
        grid.push(row([policy.name(), &frozen, &dead]));
    }
    markdown(&grid)
}

fn heldout(measured: &Measured) -> String {
    let mut grid = vec![row([
        "",
        "never recovered",
        "slower than no retry, mean / worst, s",
        "served in faults, %",
        "served, %",
        "attempts per request",
    ])];
    for (policy, summary) in measured.policies.iter().zip(&measured.heldout) {
        let Summary {
            never,
            slower,
            served,
            sends,
        } = summary;
        grid.push(row([
            policy.name(),
            &never.to_string(),
            &format!("{:.2} / {:.1}", slower[0], slower[1]),
            &format!("{:.1}", served[0]),
            &format!("{:.2}", served[1]),
            &format!("{sends:.2}"),
        ]));
    }
    markdown(&grid)
}

fn storms(measured: &Measured) -> String {
    let mut grid = vec![row([
        "",
        "all connected, s",
        "attempts per client",
        "peak attempts in 0.1 s after the restart",
    ])];
    for (policy, [expensive, cheap]) in measured.reconnecting.iter().zip(&measured.storms) {
        let pair = |of: fn(&Storm) -> String| format!("{} / {}", of(expensive), of(cheap));
        grid.push(row([
            policy.name(),
            &pair(|storm| number(storm.connected, 1).replace('∞', "never")),
            &pair(|storm| number(storm.sends, 1)),
            &pair(|storm| storm.peak.to_string()),
        ]));
    }
    format!("{}\nIdeal: {IDEAL:.0} s.\n", markdown(&grid))
}

fn once(measured: &Measured) -> String {
    let mut grid = vec![row([
        "server",
        "client",
        "lost",
        "duplicated",
        "stored but reported as failed",
        "in doubt",
        "known outcome, %",
        "attempts and reads per write",
    ])];
    for (writer, count) in &measured.once {
        let target = match writer.target {
            WriteKind::Append => "append, readable",
            WriteKind::Id => "ID, deduplicated for 2 minutes",
            WriteKind::Create => "create",
        };
        let numbers =
            [count.lost, count.doubled, count.wrong, count.doubt].map(|count| count.to_string());
        let [lost, doubled, wrong, doubt] = &numbers;
        let sends = format!("{:.2}", count.sends as f64 / f64::from(count.writes));
        let known = format!("{:.2}", count.known());
        grid.push(row([
            target,
            writer.name,
            lost,
            doubled,
            wrong,
            doubt,
            &known,
            &sends,
        ]));
    }
    markdown(&grid)
}

fn basis(measured: &Measured) -> String {
    let mut grid = vec![row(["policy", "based on", "details"])];
    for policy in measured.policies.iter().chain(&measured.reconnecting) {
        let (how, which) = match policy.basis() {
            Basis::Crate(which) => ("the crate itself", which),
            Basis::Source(which) => ("its source code", which),
            Basis::Documented(which) => ("its documentation", which),
            Basis::Page(which) => ("the page's loop", which),
            Basis::Plain => ("baseline", "for comparison"),
        };
        let line = row([policy.name(), how, which]);
        if !grid.contains(&line) {
            grid.push(line);
        }
    }
    markdown(&grid)
}

/// The policies shown in the summary and the timeline.
const SHOWN: [&str; 7] = [
    "no retry",
    "nats-py page, retry_with_backoff",
    "kazoo",
    "AWS standard 2.1",
    "gRPC",
    "Envoy",
    "derrno",
];

/// Formats the summary table.
#[must_use]
pub fn summary(measured: &Measured) -> String {
    let mut grid = vec![row([
        "10,000 clients",
        "frozen 10 s: recovers after, s",
        "half speed 20 s: recovers after, s",
        "no leader 3 s: served, %",
        "a third dead: served, %",
        "300 random scenarios: never recovered",
        "served in them, %",
    ])];
    for name in SHOWN {
        let at = measured.index(name);
        let of = |case: usize| cell(&CASES[case], &measured.scenarios[at][case][0]);
        let summary = measured.heldout[at];
        grid.push(row([
            measured.policies[at].name(),
            &of(1),
            &of(2),
            &of(4),
            &of(5),
            &summary.never.to_string(),
            &format!("{:.1}", summary.served[1]),
        ]));
    }
    markdown(&grid)
}
