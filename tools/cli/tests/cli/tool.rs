//! Runs the program under test.

use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::time::{Duration, Instant};

/// Returns a command that runs the program without inherited color settings.
pub(crate) fn derrno(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_derrno"));
    for name in ["NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
        command.env_remove(name);
    }
    command.args(args);
    command
}

/// Asserts that the program succeeds without a warning, and returns its standard output.
pub(crate) fn prints(args: &[&str]) -> String {
    let Output {
        status,
        stdout,
        stderr,
    } = derrno(args).output().expect("derrno starts");
    let stderr = String::from_utf8_lossy(&stderr);
    assert!(
        status.success() && stderr.is_empty(),
        "derrno {args:?}: {status}\n{stderr}"
    );
    String::from_utf8(stdout).expect("derrno prints UTF-8")
}

/// Asserts that the program exits with `status` and prints nothing, and returns its standard error.
pub(crate) fn fails(args: &[&str], status: i32) -> String {
    let output = derrno(args).output().expect("derrno starts");
    assert_eq!(output.status.code(), Some(status), "derrno {args:?}");
    assert!(output.stdout.is_empty(), "derrno {args:?}");
    String::from_utf8(output.stderr).expect("derrno prints UTF-8")
}

/// Creates an empty directory for one test.
pub(crate) fn directory(name: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = std::fs::remove_dir_all(&directory);
    std::fs::create_dir_all(&directory).unwrap();
    directory
}

/// How long a test waits for the program before failing.
const TIMEOUT: Duration = Duration::from_secs(120);

/// Polls until `condition` holds.
pub(crate) fn wait_until(what: &str, mut condition: impl FnMut() -> bool) {
    let start = Instant::now();
    while !condition() {
        assert!(start.elapsed() < TIMEOUT, "timed out waiting until {what}");
        std::thread::sleep(Duration::from_millis(10));
    }
}

/// A running program whose standard input and output are pipes. The process is killed on drop.
pub(crate) struct Running {
    pub(crate) child: Child,
    lines: Receiver<String>,
}

impl Running {
    pub(crate) fn start(command: &mut Command) -> Running {
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("derrno starts");
        let stdout = BufReader::new(child.stdout.take().unwrap());
        let (sender, lines) = channel();
        std::thread::spawn(move || {
            stdout
                .lines()
                .map_while(Result::ok)
                .all(|line| sender.send(line).is_ok())
        });
        Running { child, lines }
    }

    pub(crate) fn write(&mut self, bytes: impl AsRef<[u8]>) {
        self.child
            .stdin
            .as_mut()
            .unwrap()
            .write_all(bytes.as_ref())
            .expect("derrno reads its input");
    }

    pub(crate) fn line(&self) -> String {
        self.lines
            .recv_timeout(TIMEOUT)
            .expect("derrno prints another line")
    }

    /// Sends a signal such as `INT`.
    #[cfg(feature = "parquet")]
    pub(crate) fn signal(&self, name: &str) {
        let command = format!("kill -{name} {}", self.child.id());
        assert!(
            Command::new("sh")
                .args(["-c", &command])
                .status()
                .unwrap()
                .success()
        );
    }

    /// Returns a field of /proc/PID/status.
    pub(crate) fn status(&self, field: &str) -> String {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.child.id())).unwrap();
        let value = status
            .lines()
            .find_map(|line| line.strip_prefix(field)?.split_whitespace().nth(1));
        value.expect(field).to_owned()
    }

    /// Waits for the program to exit, without closing its input.
    pub(crate) fn exit_code(&mut self) -> Option<i32> {
        wait_until("derrno exits", || self.child.try_wait().unwrap().is_some());
        self.child.wait().unwrap().code()
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
