//! Times the decision in a program that is written in another language.
//!
//! The program reads the line `SYSTEM ERRORS CALLS PASSES`, one line `NUMBER DETAIL TEXT` for each
//! error, and the index of an error for each call. It prints the number of retries in a pass, and
//! the nanoseconds per call in the fastest pass. It prints nothing for a system that it lacks.

use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// A program restarts in each of our rounds, so its first pass only warms it up.
pub(crate) const PASSES: usize = 2;

pub(crate) struct Program {
    pub(crate) name: &'static str,
    pub(crate) path: PathBuf,
}

impl Program {
    /// Returns the nanoseconds per call. Panics if the program fails or decides differently.
    pub(crate) fn time(&self, input: &str, retries: u32) -> Option<f64> {
        let name = self.name;
        let output = self.run(input);
        let output = output.unwrap_or_else(|error| panic!("{name}: {error}"));
        let (counted, time) = output.trim().split_once(' ')?;
        assert_eq!(counted.parse(), Ok(retries), "{name} and derrno differ");
        Some(time.parse().expect("the time is a number"))
    }

    fn run(&self, input: &str) -> std::io::Result<String> {
        let mut command = Command::new(&self.path);
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        let stdin = child.stdin.as_mut().expect("it is piped");
        stdin.write_all(input.as_bytes())?;
        let output = child.wait_with_output()?;
        match output.status.success() {
            true => Ok(String::from_utf8_lossy(&output.stdout).into_owned()),
            false => Err(std::io::Error::other(output.status.to_string())),
        }
    }
}
