//! Opens inputs and polls them for data.

use std::fs::File;
use std::io;
use std::os::fd::AsFd;
use std::path::Path;
use std::time::Duration;

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::fs::{Mode, OFlags};
use rustix::io::Errno;

/// Opens a file for unbuffered reading, with additional `flags`. The path `-` is standard input.
pub(crate) fn open(path: &Path, flags: OFlags) -> io::Result<File> {
    if path == Path::new("-") {
        return Ok(io::stdin().as_fd().try_clone_to_owned()?.into());
    }
    Ok(rustix::fs::open(
        path,
        flags | OFlags::RDONLY | OFlags::NOCTTY | OFlags::CLOEXEC,
        Mode::empty(),
    )?
    .into())
}

/// Waits until one of the files can be read without blocking. Returns `false` after the timeout or
/// a signal.
pub(crate) fn wait_readable(files: &[&File], timeout: Duration) -> io::Result<bool> {
    let mut files: Vec<_> = files
        .iter()
        .map(|file| PollFd::new(*file, PollFlags::IN))
        .collect();
    match poll(&mut files, Timespec::try_from(timeout).ok().as_ref()) {
        Err(Errno::INTR) => Ok(false),
        ready => Ok(ready? > 0),
    }
}
