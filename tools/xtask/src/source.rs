//! Reads the data files and reports errors in them.

use std::fmt::{self, Display};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;

/// The problems found in the data. If there are any, the generator stops without writing anything.
#[derive(Debug, Default)]
pub struct Problems(Vec<(String, usize, String)>);

impl Problems {
    /// Records a problem at the given 1-based line number in a file. The message says what is wrong
    /// and how to fix it.
    pub fn add(&mut self, path: &str, line: usize, message: impl Display) {
        self.0.push((path.to_owned(), line, message.to_string()));
    }

    /// Returns `true` if no problem was recorded.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// Prints one `file:line: message` entry per line, sorted by file and line.
impl Display for Problems {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut sorted: Vec<_> = self.0.iter().collect();
        sorted.sort();
        sorted.dedup();
        sorted
            .iter()
            .try_for_each(|(path, line, message)| writeln!(f, "{path}:{line}: {message}"))
    }
}

/// A data file.
pub struct Source {
    /// The path, relative to the root of the repository.
    pub path: String,
    /// The contents.
    pub text: String,
}

impl Source {
    /// Reads a file below `root`. Returns `None` if the file does not exist. If the file cannot be
    /// read, records the error and returns `None`.
    pub fn read(root: &Path, path: &str, problems: &mut Problems) -> Option<Source> {
        match std::fs::read_to_string(root.join(path)) {
            Ok(text) => Some(Source {
                path: path.to_owned(),
                text,
            }),
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            Err(error) => {
                problems.add(path, 1, format!("cannot read the file: {error}"));
                None
            }
        }
    }

    /// Returns the 1-based line number for a byte offset, such as the start of a [`toml::Spanned`]
    /// value.
    #[must_use]
    pub fn line(&self, offset: usize) -> usize {
        1 + self
            .text
            .bytes()
            .take(offset)
            .filter(|byte| *byte == b'\n')
            .count()
    }

    /// Records a problem at a byte offset in this file.
    pub fn report(&self, offset: usize, message: impl Display, problems: &mut Problems) {
        problems.add(&self.path, self.line(offset), message);
    }

    /// Parses the file as TOML. On failure, records the error and returns `None`.
    pub fn toml<T: DeserializeOwned>(&self, problems: &mut Problems) -> Option<T> {
        let report = |error: toml::de::Error| {
            self.report(
                error.span().map_or(0, |span| span.start),
                error.message(),
                problems,
            );
        };
        toml::from_str(&self.text).map_err(report).ok()
    }
}

/// The names of the directories in `systems/`, sorted.
#[must_use]
pub fn systems(root: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(root.join("systems"))
        .into_iter()
        .flatten()
        .flatten();
    let directories = entries.filter(|entry| entry.path().is_dir());
    let mut names: Vec<_> = directories
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    names
}

/// The contents of a file in this repository, or `""` if it does not exist.
pub(crate) fn read(path: &str) -> String {
    std::fs::read_to_string(root(path)).unwrap_or_default()
}

/// Returns the absolute path of a file in this repository.
#[must_use]
pub fn root(path: &str) -> PathBuf {
    // `cargo run` also sets this variable at run time, and that value is correct even if the
    // repository was moved after the build.
    let manifest =
        std::env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
    Path::new(&manifest).join("../..").join(path)
}
