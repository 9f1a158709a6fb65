//! Starts and stops servers, and runs the scenarios that provoke their errors.

use std::net::{TcpStream, UdpSocket};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use derrno_tests::c::{linked, vendor_for, vendored};
use derrno_tests::workspace::{library, missing, python, read, root, run, scratch, target_path};

/// Polls `condition` until it holds. Panics with `what` after 60 seconds.
pub(crate) fn until(what: &str, mut condition: impl FnMut() -> bool) {
    let end = Instant::now() + Duration::from_secs(60);
    while !condition() {
        assert!(
            Instant::now() < end,
            "timed out after 60 s waiting until {what}"
        );
        std::thread::sleep(Duration::from_millis(10));
    }
}

/// A server process that is killed on drop.
pub(crate) struct Server {
    process: Child,
}

impl Server {
    /// Starts a server and waits until `ready` returns `true`. Panics with the server's log if the
    /// server exits or is not ready within five minutes. A JVM can take more than a minute on a busy
    /// machine.
    pub(crate) fn start(command: &mut Command, log: &Path, ready: impl Fn() -> bool) -> Server {
        let output = std::fs::File::create(log).expect("the log can be created");
        let errors = output.try_clone().expect("the log can be shared");
        let process = command
            .stdin(Stdio::null())
            .stdout(output)
            .stderr(errors)
            .spawn();
        let process = process.unwrap_or_else(|error| missing(command, &error));
        let mut server = Server { process };
        let end = Instant::now() + Duration::from_secs(300);
        while !ready() {
            let gone = server.process.try_wait().expect("the state of a child");
            assert!(
                gone.is_none() && Instant::now() < end,
                "{command:?} is not ready: {gone:?}\n{}",
                std::fs::read_to_string(log).unwrap_or_default()
            );
            std::thread::sleep(Duration::from_millis(20));
        }
        server
    }

    /// Returns the process ID, for scenarios that send signals themselves.
    pub(crate) fn pid(&self) -> u32 {
        self.process.id()
    }

    /// Sends SIGSTOP and waits until every thread has stopped, which can take a moment.
    pub(crate) fn freeze(&self) {
        run(Command::new("kill").args(["-STOP", &self.pid().to_string()]));
        until("the server stops", || {
            self.threads().iter().all(|state| *state == 'T')
        });
    }

    /// Sends SIGCONT and waits until every thread has resumed.
    pub(crate) fn thaw(&self) {
        run(Command::new("kill").args(["-CONT", &self.pid().to_string()]));
        until("the server resumes", || {
            self.threads().iter().all(|state| *state != 'T')
        });
    }

    /// Returns the state of each thread, as reported by `/proc`.
    fn threads(&self) -> Vec<char> {
        let tasks =
            std::fs::read_dir(format!("/proc/{}/task", self.pid())).expect("the server runs");
        let stats =
            tasks.filter_map(|task| std::fs::read_to_string(task.ok()?.path().join("stat")).ok());
        stats
            .filter_map(|stat| stat.rsplit_once(") ")?.1.chars().next())
            .collect()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// Reserves a loopback TCP port until this process exits.
///
/// The port is below the ephemeral range if possible. Binding the UDP port with the same number
/// serves as a lock between test processes, and the kernel releases that lock on exit.
pub(crate) fn free_port() -> u16 {
    static CLAIMS: Mutex<Vec<UdpSocket>> = Mutex::new(Vec::new());
    let outgoing =
        std::fs::read_to_string("/proc/sys/net/ipv4/ip_local_port_range").expect("Linux");
    let first: u16 = outgoing
        .split_whitespace()
        .next()
        .and_then(|port| port.parse().ok())
        .expect("a port");
    let last = if first > 11_000 { first } else { u16::MAX };
    let sockets = ["/proc/net/tcp", "/proc/net/tcp6"]
        .map(|table| std::fs::read_to_string(table).unwrap_or_default())
        .concat();
    let free = (10_000..last).find_map(|port| {
        let claim = UdpSocket::bind(("127.0.0.1", port)).ok()?;
        // Probing with a listener could block the server: a child that another thread forks would
        // keep the listener open until it calls `exec`.
        if sockets.contains(&format!(":{port:04X} ")) || is_listening(port) {
            return None;
        }
        CLAIMS.lock().expect("the lock is not poisoned").push(claim);
        Some(port)
    });
    free.unwrap_or_else(|| panic!("no port from 10000 to {last} is free"))
}

/// Returns whether a loopback port accepts connections.
pub(crate) fn is_listening(port: u16) -> bool {
    TcpStream::connect(("127.0.0.1", port)).is_ok()
}

/// Expands `nats/raw.py` to `systems/nats/live/raw.py`. A path in `examples/` is returned
/// unchanged.
fn locate(path: &str) -> String {
    match path.split_once('/').expect("a path such as `nats/raw.py`") {
        ("examples", _) => path.to_owned(),
        (system, file) => format!("systems/{system}/live/{file}"),
    }
}

/// Returns a command that runs a Python scenario, with derrno and the clients importable.
pub(crate) fn script(path: &str) -> Command {
    let mut command = Command::new(python());
    command.arg(root(&locate(path)));
    command.env("PYTHONPATH", root("tests/programs/python"));
    // Otherwise every scenario may have to compile its client libraries from source.
    command.env_remove("PYTHONDONTWRITEBYTECODE");
    command.env("PYTHONPYCACHEPREFIX", target_path("pycache"));
    command.env("PYTHONFAULTHANDLER", "1"); // prints every thread's stack on SIGABRT
    command.env("DERRNO_TOOL", derrno_tests::workspace::tool());
    command
}

/// Like [`script`], but passes an empty directory and `ports` free ports as the arguments.
pub(crate) fn script_with(path: &str, ports: usize) -> Command {
    let mut command = script(path);
    command.arg(scratch(&format!("live-{}", path.replace(['/', '.'], "-"))));
    command.args((0..ports).map(|_| free_port().to_string()));
    command
}

/// Compiles a C scenario against libderrno.a. Each scenario is compiled only once, because another
/// test may be running the executable.
pub(crate) fn program(path: &str, flags: &[&str]) -> PathBuf {
    compiled(path, None, flags)
}

/// Compiles a C scenario against each provider: the library, and a vendored copy of `systems`.
pub(crate) fn programs(path: &str, systems: &str, flags: &[&str]) -> [PathBuf; 2] {
    [program(path, flags), compiled(path, Some(systems), flags)]
}

fn compiled(path: &str, vendored_systems: Option<&str>, flags: &[&str]) -> PathBuf {
    static BUILT: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());
    let source = root(&locate(path));
    let how = if vendored_systems.is_some() {
        "-vendored"
    } else {
        ""
    };
    let out = library().join(format!("live-{}{how}", path.replace(['/', '.'], "-")));
    let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    if built.contains(&out) {
        return out;
    }
    let provider = match vendored_systems {
        Some(systems) => vendored(&vendor_for(
            &source,
            &out.with_extension("d"),
            &format!("{systems} --names --messages"),
        )),
        None => linked(&library().join("libderrno.a")),
    };
    let mut gcc = Command::new("gcc");
    gcc.args([
        "-std=gnu11",
        "-g",
        "-Wall",
        "-Wextra",
        "-Wpedantic",
        "-Werror",
    ]);
    gcc.arg("-I")
        .arg(root("tests/suites/live"))
        .arg(source)
        .arg("-o")
        .arg(&out);
    run(gcc.args(provider).args(flags));
    built.push(out.clone());
    out
}

/// How long a scenario may run. The slowest takes about three minutes.
const SCENARIO_TIMEOUT: Duration = Duration::from_secs(8 * 60);

/// Runs a scenario, and returns its standard output, or a report if it failed or timed out.
///
/// A client can block where the scenario's own timeouts cannot reach it. The output goes to files,
/// because a pipe would stay open for as long as any child process that was left behind.
pub(crate) fn try_scenario(command: &mut Command) -> Result<String, String> {
    static RUNS: AtomicU32 = AtomicU32::new(0);
    let directory = scratch(&format!(
        "live-output-{}",
        RUNS.fetch_add(1, Ordering::Relaxed)
    ));
    let paths = ["stdout", "stderr"].map(|name| directory.join(name));
    let [output, errors] =
        (paths.each_ref()).map(|path| std::fs::File::create(path).expect("a new file"));
    let process = command
        .stdin(Stdio::null())
        .stdout(output)
        .stderr(errors)
        .spawn();
    let mut guard = Server {
        process: process.unwrap_or_else(|error| missing(command, &error)),
    };
    let pid = guard.pid().to_string();
    let mut wait = |timeout| {
        let end = Instant::now() + timeout;
        loop {
            let status = guard.process.try_wait().expect("the state of a child");
            if status.is_some() || Instant::now() >= end {
                return status;
            }
            std::thread::sleep(Duration::from_millis(20));
        }
    };
    let status = wait(SCENARIO_TIMEOUT);
    if status.is_none() {
        run(Command::new("kill").args(["-ABRT", &pid]));
        wait(Duration::from_secs(10));
    }
    let [output, errors] = paths.map(|path| {
        String::from_utf8_lossy(&std::fs::read(path).expect("the file exists")).into_owned()
    });
    // Standard error comes first, so that the cause survives when a CI service truncates the
    // report.
    match status {
        Some(status) if status.success() => Ok(output),
        Some(status) => Err(format!("{command:?}: {status}\n{errors}{output}")),
        None => Err(format!(
            "{command:?} timed out after {SCENARIO_TIMEOUT:?}\n{errors}{output}"
        )),
    }
}

/// Like [`try_scenario`], but panics with the report.
pub(crate) fn stdout(command: &mut Command) -> String {
    try_scenario(command).unwrap_or_else(|report| panic!("{report}"))
}

/// Runs a program and compares its output with the file `expected`.
pub(crate) fn assert_output(command: &mut Command, expected: &str) {
    assert_text(&stdout(command), expected);
}

/// Compares a string with the file `expected`, or rewrites the file if `DERRNO_LIVE=write` is set.
pub(crate) fn assert_text(output: &str, expected: &str) {
    let path = locate(expected);
    if std::env::var("DERRNO_LIVE").is_ok_and(|value| value == "write") {
        return std::fs::write(root(&path), output)
            .unwrap_or_else(|error| panic!("{path}: {error}"));
    }
    assert_lines(output, &read(&path), &path);
}

/// Like [`assert_output`], but for a file whose contents depend on the server's `version`. Such a
/// file is never rewritten.
///
/// The lines after `#if 2.9` apply to the 2.9 series, and those after an optional `#else` to any
/// other version. `#endif` ends the block.
pub(crate) fn assert_output_for(version: &str, command: &mut Command, expected: &str) {
    let path = locate(expected);
    let (mut selected, mut applies) = (String::new(), true);
    for line in read(&path).lines() {
        match (line, line.strip_prefix("#if ")) {
            (_, Some(series)) => applies = version.starts_with(&format!("{series}.")),
            ("#else", _) => applies = !applies,
            ("#endif", _) => applies = true,
            _ if applies => selected.extend([line, "\n"]),
            _ => {}
        }
    }
    assert_lines(
        &stdout(command),
        &selected,
        &format!("{path} for version {version}"),
    );
}

fn assert_lines(output: &str, expected: &str, path: &str) {
    for (output, expected) in output.lines().zip(expected.lines()) {
        assert_eq!(output, expected, "{path}");
    }
    assert_eq!(output, expected, "{path}: the line counts differ");
}
