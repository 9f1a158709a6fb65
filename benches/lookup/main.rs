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

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use measure::{Bench, Measurement};
use program::Program;

const USAGE: &str = "\
usage: cargo bench -- [OPTION]... [WORD]...

  WORD        run only the cases whose name, such as decision/fauna/skewed, contains every WORD
  --mix FILE  measure the codes in FILE instead; each line is `[COUNT] DOMAIN:CODE`
  --json      print JSON instead of Markdown
  --rounds N  report the fastest of N rounds (default: 11)
  --save DIR  run all cases, and write DIR/RESULTS.md and DIR/lookup.svg
  --program NAME=FILE
              also time the decisions in this program, as `make bench` does for C and Go

Relative paths start at the root of the repository.";

const DEFAULT_ROUNDS: usize = 11;

#[derive(Default)]
struct Options {
    words: Vec<String>,
    mix: Option<PathBuf>,
    json: bool,
    rounds: Option<NonZeroUsize>,
    save: Option<PathBuf>,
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
    if options.save.is_some() && (options.mix.is_some() || !options.words.is_empty()) {
        return Err("--save runs all cases, so it cannot be used with a filter or --mix".into());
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
        rounds: options.rounds.map_or(DEFAULT_ROUNDS, NonZeroUsize::get),
        programs: options.programs,
        results: Vec::new(),
    };
    if let Some(path) = &options.mix {
        tables::any_domain(&mut bench, &mix::read(path)?, &[]);
    } else {
        decisions::run(&mut bench);
        tables::run(&mut bench);
    }
    if bench.results.is_empty() {
        return Err(format!("no case matches {:?}\n\n{USAGE}", bench.words));
    }
    if let Some(directory) = &options.save {
        save(directory, &bench.results)
            .map_err(|error| format!("{}: {error}", directory.display()))?;
    }
    Ok(match options.json {
        true => report::json(&bench.results),
        false => report::markdown(&bench.results),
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
