//! `derrno vendor`: writes the C API as source code.

use std::path::PathBuf;

use derrno_codes::codegen::vendor::{self, Options};
use derrno_codes::{ALL, custom, definitions};

use crate::explain::nearest;
use crate::show::{Failure, Outcome};

/// The repository path and contents of each C file; see `build.rs`.
const SOURCES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/c_sources.rs"));

/// The arguments of `derrno vendor`.
#[derive(clap::Args)]
pub(crate) struct Args {
    /// The systems or domains to include, such as dqlite, errno or one loaded with `--table`; use
    /// `all` for every built-in system
    #[arg(
        required_unless_present = "clients",
        value_name = "SYSTEM",
        value_delimiter = ','
    )]
    systems: Vec<String>,
    /// The directory to write to; it is created if necessary
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// Include derrno_name(), derrno_format(), derrno_kind_name() and the other name functions
    #[arg(long)]
    names: bool,
    /// Include derrno_message()
    #[arg(long)]
    messages: bool,
    /// Include the retry loop
    #[arg(long)]
    retry: bool,
    /// Include the logger and its flash store for firmware; implies --split
    #[arg(long)]
    log: bool,
    /// Include a client library's adapter and its system: hiredis, libpq, nats, sqlite or
    /// zookeeper. Other adapters, such as dqlite's, come with their system
    #[arg(long = "client", value_name = "NAME", value_delimiter = ',')]
    clients: Vec<String>,
    /// The platforms to support: posix (the default), windows, cortex_m, freertos, zephyr or
    /// esp_idf; the last four are for --retry and --log, and imply --split
    #[arg(long = "port", value_name = "NAME", value_delimiter = ',')]
    ports: Vec<String>,
    /// Also write derrno.hpp, the C++ API; implies --names and --messages
    #[arg(long)]
    cpp: bool,
    /// Write separate headers with the library's names, such as derrno/retry.h
    #[arg(long)]
    split: bool,
}

/// Runs `derrno vendor`. `tables` have already been loaded.
pub(crate) fn vendor(args: Args, tables: &[PathBuf]) -> Outcome {
    let custom = custom::definitions();
    let builtin = || ALL.iter().flat_map(|domain| [domain.system, domain.name]);
    let known = || {
        builtin()
            .chain(custom.iter().map(|domain| domain.name))
            .chain(["all"])
    };
    if let Some(name) = args
        .systems
        .iter()
        .find(|name| known().all(|known| known != *name))
    {
        let near = nearest(name, known());
        return Err(Failure::Usage(format!(
            "`{name}` is not a system or a domain in `derrno list`{near}"
        )));
    }
    let tables = tables
        .iter()
        .map(|file| file.display().to_string())
        .collect();
    let options = Options {
        tables,
        systems: args.systems,
        names: args.names,
        messages: args.messages,
        retry: args.retry,
        log: args.log,
        clients: args.clients,
        ports: args.ports,
        cpp: args.cpp,
        split: args.split,
    };
    let files = vendor::generate(
        &options,
        &SOURCES.iter().copied().collect(),
        definitions(),
        &custom,
    );
    files
        .map_err(Failure::Usage)?
        .write(&args.out)
        .map_err(|error| Failure::Usage(error.to_string()))?;
    Ok(0)
}
