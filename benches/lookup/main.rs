//! Measures derrno against hand-written code and the usual maps; see docs/BENCHMARKS.md.

mod chart;
mod decisions;
mod full_verdict;
mod measure;
mod mix;
mod one_question;
mod program;
mod report;
mod tables;

// Every domain gets the same items, whether or not it needs them.
#[allow(unused, clippy::all)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/generated.rs"));
}

use std::io::IsTerminal;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use measure::{Bench, Measurement, Task};
use program::Program;

const USAGE: &str = "\
usage: cargo bench -- [OPTION]... [WORD]...

  WORD        run only the cases whose name, such as decision/fauna/skewed, contains every WORD
  --list      print the names of the cases instead of running them
  --mix FILE  measure the errors in FILE instead; each line is `[COUNT] DOMAIN:CODE [| MESSAGE]`
  --cold      time single calls, each with cold caches
  --json      print JSON instead of Markdown
  --rounds N  report the fastest of N rounds (default: 11)
  --save DIR  run all cases, and write DIR/RESULTS.md and DIR/lookup.svg
  --max-drift PERCENT
              refuse to save if the floor differs by more than this between cases (default: 10)
  --program NAME=FILE
              also time the decisions in this program, as `make bench` does for C and Go

Relative paths start at the root of the repository.";

const DEFAULT_ROUNDS: usize = 11;
/// In percent. A larger change in the machine's speed would show in the chart.
const DEFAULT_MAX_DRIFT: u32 = 10;

#[derive(Default)]
struct Options {
    words: Vec<String>,
    mix: Option<PathBuf>,
    task: Task,
    json: bool,
    rounds: Option<NonZeroUsize>,
    save: Option<PathBuf>,
    max_drift: Option<u32>,
    programs: Vec<Program>,
    help: bool,
}

fn options() -> Result<Options, String> {
    // Cargo runs a benchmark in its package's directory, and appends `--bench`.
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let root = package.parent().expect("the package is in a workspace");
    let mut arguments = std::env::args().skip(1).filter(|word| word != "--bench");
    let mut options = Options::default();
    while let Some(word) = arguments.next() {
        let mut value = || arguments.next().ok_or(format!("{word} requires a value"));
        match word.as_str() {
            "--mix" => options.mix = Some(root.join(value()?)),
            "--list" => options.task = Task::List,
            "--cold" if options.task == Task::List => {}
            "--cold" => options.task = Task::Cold,
            "--max-drift" => {
                let percent = value()?.parse();
                options.max_drift = Some(percent.or(Err("--max-drift requires a percentage"))?);
            }
            "--json" => options.json = true,
            "--rounds" => {
                let rounds = value()?.parse();
                options.rounds = Some(rounds.or(Err("--rounds requires a positive integer"))?);
            }
            "--save" => options.save = Some(root.join(value()?)),
            "--program" => {
                let value = value()?.leak().split_once('=');
                let (name, file) = value.ok_or("--program requires NAME=FILE")?;
                let path = root.join(file);
                options.programs.push(Program { name, path });
            }
            "--help" | "-h" => options.help = true,
            _ if word.starts_with('-') => return Err(format!("unknown option {word}\n\n{USAGE}")),
            _ => options.words.push(word),
        }
    }
    let is_usual = options.mix.is_none() && options.words.is_empty() && options.task == Task::Warm;
    if options.save.is_some() && !is_usual {
        return Err(
            "--save runs all cases, so it cannot be used with a filter, --mix, --cold or --list"
                .into(),
        );
    }
    if options.task == Task::Cold && !options.programs.is_empty() {
        return Err("--cold cannot be used with --program".into());
    }
    Ok(options)
}

fn save(directory: &Path, results: &[Measurement]) -> std::io::Result<()> {
    std::fs::create_dir_all(directory)?;
    std::fs::write(directory.join("RESULTS.md"), report::page(results))?;
    std::fs::write(directory.join("lookup.svg"), chart::svg(results))
}

fn run() -> Result<String, String> {
    let options = options()?;
    if options.help {
        return Ok(USAGE.into());
    }
    let mut bench = Bench {
        words: options.words,
        task: options.task,
        is_first_round: true,
        programs: options.programs,
        results: Vec::new(),
    };
    let own = options.mix.as_deref().map(mix::read).transpose()?;
    let rounds = match options.task {
        Task::List => 1,
        _ => options.rounds.map_or(DEFAULT_ROUNDS, NonZeroUsize::get),
    };
    for round in 1..=rounds {
        if std::io::stderr().is_terminal() && options.task != Task::List {
            eprintln!("round {round} of {rounds}");
        }
        decisions::run(&mut bench, own.as_ref());
        match &own {
            Some(own) => tables::any_domain(&mut bench, &own.map(|line| line.status), &[]),
            None => tables::run(&mut bench),
        }
        bench.is_first_round = false;
    }
    if options.task == Task::List {
        let line = |result: &Measurement| format!("{}: benchmark\n", result.name());
        return Ok(bench.results.iter().map(line).collect());
    }
    if bench.results.is_empty() {
        return Err(format!("no case matches {:?}\n\n{USAGE}", bench.words));
    }
    if let Some(directory) = &options.save {
        let drift = measure::drift(&bench.results);
        let limit = options.max_drift.unwrap_or(DEFAULT_MAX_DRIFT);
        if drift > limit.into() {
            return Err(format!(
                "nothing was saved, because the floor drifted by {drift:.1}%, and the limit is \
                 {limit}%; use an idle machine, or more --rounds"
            ));
        }
        save(directory, &bench.results)
            .map_err(|error| format!("{}: {error}", directory.display()))?;
    }
    Ok(match options.json {
        true => report::json(&bench.results),
        false => report::markdown(&bench.results, options.task),
    })
}

fn main() -> ExitCode {
    match run() {
        Ok(output) => {
            println!("{}", output.trim());
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}
