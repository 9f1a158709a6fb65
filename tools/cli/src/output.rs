//! Writes output files without destroying existing data.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use tempfile::TempPath;

use crate::os::{self, FileId};
use crate::show::Failure;

/// An output file that is written atomically. Dropping it without [`Output::commit`] leaves an
/// existing file unchanged.
pub(crate) struct Output {
    file: File,
    /// The temporary and final paths. Standard output, pipes and devices are written directly.
    rename: Option<(TempPath, PathBuf)>,
}

impl Output {
    /// Creates an output. The path `-` is standard output.
    pub(crate) fn create(path: &Path) -> io::Result<Output> {
        if path == Path::new("-") {
            return Ok(Output {
                file: os::duplicate(io::stdout())?,
                rename: None,
            });
        }
        let existing = fs::metadata(path).ok();
        if existing
            .as_ref()
            .is_some_and(|existing| !existing.is_file())
        {
            return Ok(Output {
                file: File::create(path)?,
                rename: None,
            });
        }
        // If the path is a symbolic link, the link is preserved and its target is replaced.
        let path = fs::canonicalize(path).or_else(|_| std::path::absolute(path))?;
        let mut builder = tempfile::Builder::new();
        let permissions = existing.map(|existing| existing.permissions());
        if let Some(permissions) = permissions.or_else(os::default_permissions) {
            builder.permissions(permissions);
        }
        let directory = path.parent().unwrap_or(&path);
        let temporary = builder.prefix(".derrno-").tempfile_in(directory)?;
        let (file, temporary) = temporary.into_parts();
        Ok(Output {
            file,
            rename: Some((temporary, path)),
        })
    }

    pub(crate) fn file(&self) -> &File {
        &self.file
    }

    /// Syncs the temporary file and renames it to the final path.
    pub(crate) fn commit(self) -> io::Result<()> {
        let Some((temporary, path)) = self.rename else {
            return Ok(());
        };
        self.file.sync_all()?;
        Ok(temporary.persist(path)?)
    }
}

/// Fails if `output` is one of `inputs`, or is an existing file that does not start with
/// `signature` and is therefore not the output of an earlier run. The second check catches
/// `--html *.log`, where glob expansion turns the first log into the output file.
///
/// The path `-` is standard output or standard input. Empty files and devices may always be written
/// to.
pub(crate) fn check(output: &Path, signature: &[u8], inputs: &[PathBuf]) -> Result<(), Failure> {
    if output == Path::new("-") || !output.is_file() {
        return Ok(());
    }
    let name = output.display();
    let is_input = |id| inputs.iter().any(|input| os::input_id(input) == Some(id));
    if FileId::of_path(output).is_some_and(is_input) {
        return Err(Failure::Usage(format!(
            "{name} is also an input; choose another output file"
        )));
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
