//! File operations on Windows. `unix.rs` documents them.

use std::fs::{File, Permissions};
use std::io::{self, IsTerminal};
use std::os::windows::io::AsHandle;
use std::path::Path;
use std::time::Duration;

#[derive(Clone, Copy, PartialEq)]
pub(crate) struct FileId(u64, u64);

impl FileId {
    pub(crate) fn of_file(file: &File) -> Option<FileId> {
        let info = winapi_util::file::information(file).ok()?;
        let is_regular = winapi_util::file::typ(file).ok()?.is_disk();
        is_regular.then(|| FileId(info.volume_serial_number(), info.file_index()))
    }

    pub(crate) fn of_path(path: &Path) -> Option<FileId> {
        FileId::of_file(&File::open(path).ok()?)
    }
}

pub(crate) fn duplicate(stream: impl AsHandle) -> io::Result<File> {
    Ok(stream.as_handle().try_clone_to_owned()?.into())
}

pub(super) fn open(path: &Path) -> io::Result<File> {
    File::open(path)
}

pub(crate) fn default_permissions() -> Option<Permissions> {
    None
}

/// Windows has no `poll` for pipes, so every file counts as readable, and the read may block.
pub(crate) fn wait_readable(_: &File, _: Duration) -> io::Result<bool> {
    Ok(true)
}

pub(crate) fn is_own_terminal(file: &File) -> bool {
    file.is_terminal()
}

pub(crate) fn configure_serial(_: &File, baud: Option<u32>) -> io::Result<()> {
    match baud {
        Some(_) => Err(io::Error::other(
            "serial ports are not supported on Windows; capture the data to a file or a pipe",
        )),
        None => Ok(()),
    }
}

pub(crate) fn is_hangup(_: &io::Error) -> bool {
    false
}
