//! Checks that keep an output option from destroying data.

use std::fs::{self, File, Metadata};
use std::io::{self, Read};
use std::os::fd::AsFd;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use crate::show::Failure;

/// Fails if writing to `output` would destroy one of `inputs`, or a file that does not start with `signature`, as every
/// earlier output does. The second case catches `--html *.log`, where the shell makes the first log the output.
///
/// The path `-` is standard output or standard input. Empty files and devices hold no data and may be written.
pub(crate) fn check(output: &Path, signature: &[u8], inputs: &[PathBuf]) -> Result<(), Failure> {
    let existing = match fs::metadata(output) {
        Ok(existing) if output != Path::new("-") && existing.is_file() => existing,
        _ => return Ok(()),
    };
    let name = output.display();
    if inputs.iter().any(|input| is_same_file(input, &existing)) {
        return Err(Failure::Usage(format!("{name} is also an input; choose another output file")));
    }
    let mut start = Vec::new();
    File::open(output)
        .and_then(|file| file.take(signature.len() as u64).read_to_end(&mut start))
        .map_err(|error| Failure::Io(name.to_string(), error))?;
    if !start.is_empty() && start != signature {
        return Err(Failure::Usage(format!(
            "{name} exists and is not an earlier output of this command; choose another output file, or delete it"
        )));
    }
    Ok(())
}

/// Returns whether `input` is the given file, under any name. The path `-` is standard input.
pub(crate) fn is_same_file(input: &Path, file: &Metadata) -> bool {
    let input = if input == Path::new("-") {
        io::stdin().as_fd().try_clone_to_owned().and_then(|stdin| File::from(stdin).metadata())
    } else {
        fs::metadata(input)
    };
    input.is_ok_and(|input| (input.dev(), input.ino()) == (file.dev(), file.ino()))
}
