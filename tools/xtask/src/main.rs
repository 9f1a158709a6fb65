//! `cargo xtask generate` updates the generated files. With `--check`, it only reports those that are
//! stale. With `--no-snapshots`, it skips the files that need the compiled tables, which is faster.
//!
//! `cargo xtask relocate URL MAVEN_GROUP MAINTAINER` sets where the packages are published, and by
//! whom. `cargo xtask release` turns the unreleased version into a release.

use std::process::{Command, ExitCode};

use xtask::repository;
use xtask::source::root;

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let result = match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["generate"] => write().and_then(|()| write_snapshots()),
        ["generate", "--no-snapshots"] => write(),
        ["generate", "--check"] => check(),
        ["relocate", url, group, maintainer] => {
            repository::relocated(url, group, maintainer).and_then(edit)
        }
        ["release"] => release(),
        _ => {
            eprintln!("usage: cargo xtask generate [--check | --no-snapshots]");
            eprintln!("       cargo xtask relocate URL MAVEN_GROUP 'NAME <EMAIL>'");
            eprintln!("       cargo xtask release");
            return ExitCode::from(2);
        }
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{}", message.trim_end());
            ExitCode::FAILURE
        }
    }
}

fn release() -> Result<(), String> {
    let now = |format| {
        let mut date = Command::new("date");
        match date.args(["-u", format]).env("LC_ALL", "C").output() {
            Ok(output) if output.status.success() => {
                Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
            }
            _ => Err("cannot run `date`".to_owned()),
        }
    };
    xtask::release::released(&now("+%F")?, &now("+%a, %d %b %Y %T %z")?).and_then(edit)
}

/// Writes hand-written files, and then updates the generated files that depend on them.
fn edit(files: Vec<(String, String)>) -> Result<(), String> {
    for (path, text) in files {
        std::fs::write(root(&path), text).map_err(|error| format!("{path}: {error}"))?;
    }
    write()
}

fn write() -> Result<(), String> {
    let files =
        xtask::generate(&root("")).map_err(|problems| format!("{problems}No file was changed."))?;
    files.write(&root("")).map_err(|error| error.to_string())
}

fn write_snapshots() -> Result<(), String> {
    // Snapshots and the program output in the guides must come from the compiled tables, so they
    // are written by the tests that normally check them.
    let status = Command::new(env!("CARGO"))
        .args(["test", "--quiet", "--tests", "--no-fail-fast", "generated"])
        .env("DERRNO_GENERATE", "write")
        .current_dir(root(""))
        .status();
    match status {
        Ok(status) if status.success() => Ok(()),
        Ok(_) => Err(
            "The tables were written, but the snapshots were not; see the errors above.".to_owned(),
        ),
        Err(error) => Err(format!("cannot run cargo: {error}")),
    }
}

fn check() -> Result<(), String> {
    let stale = xtask::generate(&root(""))
        .map_err(|problems| problems.to_string())?
        .stale(&root(""));
    if stale.is_empty() {
        return Ok(());
    }
    let lines: String = stale
        .iter()
        .map(|path| format!("{path} is stale\n"))
        .collect();
    Err(lines + "Run `cargo xtask generate`.")
}
