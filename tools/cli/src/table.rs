//! `--table` and `derrno table`: load custom codes from a file.

use std::io::Write;
use std::path::PathBuf;

use clap::builder::{PossibleValue, TypedValueParser};
use derrno::Domain;
use derrno_codes::custom;

use crate::show::{Failure, Outcome};

/// The arguments of `derrno table`.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// A CSV file with the same columns as `derrno export`, or an ELF file that uses
    /// `#[derive(ToStatus)]`
    file: PathBuf,
}

/// Loads and registers the custom tables in `files`.
pub(crate) fn load(files: &[PathBuf]) -> Result<(), Failure> {
    for file in files {
        custom::load(file).map_err(|invalid| Failure::Usage(invalid.to_string()))?;
    }
    Ok(())
}

/// Runs `derrno table`.
pub(crate) fn table(args: &Args, out: &mut impl Write) -> Outcome {
    let file = args.file.display().to_string();
    let text = std::fs::read(&args.file).map_err(|error| Failure::Io(file.clone(), error))?;
    let domains =
        custom::read(&file, &text).map_err(|invalid| Failure::Usage(invalid.to_string()))?;
    for domain in &domains {
        let (name, number) = (domain.name, domain.number);
        writeln!(
            out,
            "{name}, {number:#06x}: {} valid rows",
            domain.rows.len()
        )?;
    }
    Ok(0)
}

/// Accepts any domain name, because custom tables are loaded after the arguments are parsed. Shell
/// completion offers the built-in names.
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
        Some(Box::new(
            Domain::ALL
                .iter()
                .map(|domain| PossibleValue::new(domain.name())),
        ))
    }
}
