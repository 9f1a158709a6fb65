//! Treats Ctrl-C as end of input, so that the output can be finalized.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag;

use crate::os::{self, wait_readable};

/// The maximum number of bytes to read after a signal. A pipe can hold this much data that has
/// already been written.
const DRAIN: usize = 1 << 20;

/// Records whether SIGINT or SIGTERM has arrived. A second signal terminates the process.
#[derive(Clone)]
pub(super) struct Interrupt(Arc<AtomicBool>);

impl Interrupt {
    pub(super) fn register() -> io::Result<Interrupt> {
        let is_set = Arc::new(AtomicBool::new(false));
        for signal in [SIGINT, SIGTERM] {
            flag::register_conditional_default(signal, Arc::clone(&is_set))?;
            flag::register(signal, Arc::clone(&is_set))?;
        }
        Ok(Interrupt(is_set))
    }

    pub(super) fn is_set(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }

    pub(super) fn open(&self, path: &Path) -> io::Result<Interruptible> {
        Ok(Interruptible {
            file: os::open_input(path)?,
            interrupt: self.clone(),
            drained: 0,
        })
    }
}

/// A reader that reports end of file once a signal has arrived and the buffered data is drained.
pub(super) struct Interruptible {
    pub(super) file: File,
    interrupt: Interrupt,
    drained: usize,
}

impl Read for Interruptible {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while !self.interrupt.is_set() {
            if wait_readable(&self.file, Duration::from_millis(100))? {
                return self.file.read(buffer);
            }
        }
        if self.drained >= DRAIN || !wait_readable(&self.file, Duration::ZERO)? {
            return Ok(0);
        }
        self.file.read(buffer).inspect(|len| self.drained += len)
    }
}
