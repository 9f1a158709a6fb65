//! `--table` and `derrno table`: custom codes from a file.

use std::io::Write;
use std::path::PathBuf;

use clap::builder::{PossibleValue, TypedValueParser};
use derrno::Domain;
use derrno_codes::custom;

use crate::show::{Failure, Outcome};

/// What `derrno table` is told.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// A CSV file with the columns of `derrno export`, or an ELF file that uses `#[derive(ToCode)]`
    file: PathBuf,
}

/// Makes the tables of files known, so that every subcommand has them.
pub(crate) fn load(files: &[PathBuf]) -> Result<(), Failure> {
    for file in files {
        custom::load(file).map_err(|refused| Failure::Usage(refused.to_string()))?;
    }
    Ok(())
}

/// Runs `derrno table`.
pub(crate) fn table(args: &Args, out: &mut impl Write) -> Outcome {
    let file = args.file.display().to_string();
    let refused = |sentence: String| Failure::Usage(format!("{file}: {sentence}"));
    let text = std::fs::read(&args.file).map_err(|error| refused(error.to_string()))?;
    let domains = custom::read(&file, &text).map_err(|refused| Failure::Usage(refused.to_string()))?;
    for domain in &domains {
        let (name, number) = (domain.name, domain.number);
        writeln!(out, "{name}, {number:#06x}: {} rows, all well", domain.rows.len())?;
    }
    Ok(0)
}

/// The name of a domain: any word while arguments are read, since tables are loaded after that. Offers derrno's own
/// to the shell.
#[derive(Clone)]
pub(crate) struct DomainName;

impl TypedValueParser for DomainName {
    type Value = String;

    fn parse_ref(
        &self,
        _: &clap::Command,
        _: Option<&clap::Arg>,
        value: &std::ffi::OsStr,
    ) -> Result<String, clap::Error> {
        Ok(value.to_string_lossy().into_owned())
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(Domain::ALL.iter().map(|domain| PossibleValue::new(domain.name()))))
    }
}
