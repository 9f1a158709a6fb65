//! Runs all simulations, prints the report, and rewrites README.md and its plots:
//! `cargo run --release -p derrno-storm`.

use std::fs;
use std::path::Path;
use std::process::ExitCode;

use derrno_storm::measure::Measured;
use derrno_storm::policies::LOAD;
use derrno_storm::report::{self, PLOTS, REPORT, plot};
use derrno_storm::targets::targets;

fn main() -> ExitCode {
    let measured = Measured::all();
    let text = report::text(&measured);
    print!("{text}");
    let root = Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .expect("benches/storm is in the workspace");
    let write = |path: &str, text: String| {
        fs::write(root.join(path), text).unwrap_or_else(|error| panic!("{path}: {error}"));
    };
    write(REPORT, text);
    write(PLOTS[0], plot::freeze(LOAD));
    write(PLOTS[1], plot::policies(&measured));
    let targets = targets(&measured);
    for target in targets.iter().filter(|target| !target.met) {
        eprintln!(
            "not met: {}: {}, not {}",
            target.what, target.measured, target.limit
        );
    }
    if targets.iter().all(|target| target.met) {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}
