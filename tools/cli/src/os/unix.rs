//! File operations on Unix.

use std::fs::{File, Metadata, Permissions};
use std::io::{self, IsTerminal};
use std::os::fd::AsFd;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::path::Path;
use std::time::Duration;

use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::fs::{Mode, OFlags};
use rustix::io::Errno;
use rustix::termios::{OptionalActions, tcgetattr, tcgetsid, tcsetattr};

const READ: OFlags = OFlags::RDONLY.union(OFlags::NOCTTY).union(OFlags::CLOEXEC);

/// Identifies a regular file, whatever its name.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct FileId(u64, u64);

impl FileId {
    pub(crate) fn of_file(file: &File) -> Option<FileId> {
        FileId::new(&file.metadata().ok()?)
    }

    pub(crate) fn of_path(path: &Path) -> Option<FileId> {
        FileId::new(&path.metadata().ok()?)
    }

    fn new(file: &Metadata) -> Option<FileId> {
        file.is_file().then(|| FileId(file.dev(), file.ino()))
    }
}

/// Returns a standard stream as an unbuffered file.
pub(crate) fn duplicate(stream: impl AsFd) -> io::Result<File> {
    Ok(stream.as_fd().try_clone_to_owned()?.into())
}

pub(super) fn open(path: &Path) -> io::Result<File> {
    Ok(rustix::fs::open(path, READ, Mode::empty())?.into())
}

/// Returns the permissions for a new file, if they differ from those of a temporary file.
pub(crate) fn default_permissions() -> Option<Permissions> {
    Some(Permissions::from_mode(0o666))
}

/// Waits until the file can be read without blocking. Returns `false` after the timeout or a
/// signal.
pub(crate) fn wait_readable(file: &File, timeout: Duration) -> io::Result<bool> {
    let mut files = [PollFd::new(file, PollFlags::IN)];
    match poll(&mut files, Timespec::try_from(timeout).ok().as_ref()) {
        Err(Errno::INTR) => Ok(false),
        ready => Ok(ready? > 0),
    }
}

/// Returns whether the file is the terminal in which the program runs.
pub(crate) fn is_own_terminal(file: &File) -> bool {
    file.is_terminal() && tcgetsid(file).is_ok()
}

/// Switches a serial device to raw mode. Other files are left unchanged.
pub(crate) fn configure_serial(file: &File, baud: Option<u32>) -> io::Result<()> {
    if !file.is_terminal() {
        return Ok(());
    }
    let mut settings = tcgetattr(file)?;
    settings.make_raw();
    if let Some(baud) = baud {
        settings.set_speed(baud)?;
    }
    Ok(tcsetattr(file, OptionalActions::Now, &settings)?)
}

/// Returns whether a read failed because the other end of a serial line has hung up.
pub(crate) fn is_hangup(error: &io::Error) -> bool {
    Errno::from_io_error(error) == Some(Errno::IO)
}
