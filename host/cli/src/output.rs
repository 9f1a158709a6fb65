//! Writes output files without destroying existing data.

use std::fs::{self, File, Metadata, Permissions};
use std::io::{self, Read};
use std::os::fd::AsFd;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::{Path, PathBuf};

use tempfile::TempPath;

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
                file: io::stdout().as_fd().try_clone_to_owned()?.into(),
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
        let permissions = existing.map_or(Permissions::from_mode(0o666), |existing| {
            existing.permissions()
        });
        let directory = path.parent().unwrap_or(&path);
        let temporary = tempfile::Builder::new()
            .prefix(".derrno-")
            .permissions(permissions)
            .tempfile_in(directory)?;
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
    let existing = match fs::metadata(output) {
        Ok(existing) if output != Path::new("-") && existing.is_file() => existing,
        _ => return Ok(()),
    };
    let name = output.display();
    if inputs.iter().any(|input| is_same_file(input, &existing)) {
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

/// Returns whether `input` refers to the given file, even under a different name. The path `-` is
/// standard input.
pub(crate) fn is_same_file(input: &Path, file: &Metadata) -> bool {
    let input = if input == Path::new("-") {
        io::stdin()
            .as_fd()
            .try_clone_to_owned()
            .and_then(|stdin| File::from(stdin).metadata())
    } else {
        fs::metadata(input)
    };
    input.is_ok_and(|input| (input.dev(), input.ino()) == (file.dev(), file.ino()))
}
