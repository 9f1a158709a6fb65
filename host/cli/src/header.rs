//! `derrno header`: one header of C for some systems.

use std::io::Write;
use std::path::PathBuf;

use derrno_codegen::c::{With, header, named};
use derrno_codes::{ALL, Definition, csv, definitions};

use crate::explain::nearest;
use crate::show::{Failure, Outcome};

/// What `derrno header` is told.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// Systems or domains: zookeeper, nats, sqlite, ..., or a domain of `--table`
    #[arg(required = true)]
    systems: Vec<String>,
    /// Also names and sentences: derrno_name(), derrno_message(), derrno_kind_name()
    #[arg(long)]
    names: bool,
    /// Also the loop around a request: derrno_try(), derrno_next(), derrno_got()
    #[arg(long)]
    retry: bool,
    /// Write it to this file
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

/// Runs `derrno header`.
pub(crate) fn write(args: &Args, tables: &[PathBuf], out: &mut impl Write) -> Outcome {
    if let Some(file) = &args.output {
        crate::output::check(file, b"// derrno ", tables)?;
    }
    let mut own = Vec::new();
    let mut command = "derrno header".to_owned();
    for file in tables {
        let name = file.display().to_string();
        let text = std::fs::read(file).map_err(|error| Failure::Io(name.clone(), error))?;
        own.extend(csv::read(&name, &text).map_err(|refused| Failure::Usage(refused.to_string()))?);
        command += &format!(" --table {name}");
    }
    let mut domains: Vec<&Definition> = Vec::new();
    for word in &args.systems {
        let mut found = named(definitions(), word);
        found.extend(own.iter().filter(|domain| domain.name == word));
        if found.is_empty() {
            let known = ALL.iter().flat_map(|domain| [domain.system, domain.name]);
            let near = nearest(word, known.chain(own.iter().map(|domain| domain.name)));
            return Err(Failure::Usage(format!(
                "no system or domain is called `{word}`{near}\n`derrno list` lists them"
            )));
        }
        found.retain(|domain| !domains.iter().any(|other| other.number == domain.number));
        domains.extend(found);
        command += &format!(" {word}");
    }
    for (flag, on) in [(" --names", args.names), (" --retry", args.retry)] {
        command += if on { flag } else { "" };
    }
    let with = With { names: args.names, retry: args.retry };
    let text = header(&args.systems.join(", "), &domains, with, &command).map_err(Failure::Usage)?;
    match &args.output {
        Some(file) => {
            std::fs::write(file, text).map_err(|error| Failure::Io(file.display().to_string(), error))?
        }
        None => out.write_all(text.as_bytes())?,
    }
    Ok(0)
}
