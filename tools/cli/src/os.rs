//! The file operations that differ between Unix and Windows.

#[cfg_attr(unix, path = "os/unix.rs")]
#[cfg_attr(windows, path = "os/windows.rs")]
mod platform;

use std::fs::File;
use std::io;
use std::path::Path;

pub(crate) use platform::*;

/// Opens a file for unbuffered reading. The path `-` is standard input.
pub(crate) fn open_input(path: &Path) -> io::Result<File> {
    if path == Path::new("-") {
        duplicate(io::stdin())
    } else {
        open(path)
    }
}

/// Returns the identity of an input if it is a regular file. The path `-` is standard input.
pub(crate) fn input_id(path: &Path) -> Option<FileId> {
    if path == Path::new("-") {
        FileId::of_file(&duplicate(io::stdin()).ok()?)
    } else {
        FileId::of_path(path)
    }
}
