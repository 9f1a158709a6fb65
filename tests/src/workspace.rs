//! Locates files and tools in the workspace, and runs programs.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::OnceLock;

/// Resolves a path relative to the workspace root.
#[must_use]
pub fn root(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .expect("tests/ is inside the workspace")
        .join(path)
}

/// Reads a text file. `path` is relative to the workspace root.
#[must_use]
pub fn read(path: &str) -> String {
    let path = root(path);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Creates an empty scratch directory under `target/`, deleting any previous contents.
#[must_use]
pub fn scratch(name: &str) -> PathBuf {
    let path = scratch_root().join(name);
    let _ = std::fs::remove_dir_all(&path);
    std::fs::create_dir_all(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    path
}

/// Returns a path under `target/` that persists between runs, for artifacts that are slow to build.
#[must_use]
pub fn target_path(name: &str) -> PathBuf {
    scratch_root()
        .parent()
        .expect("the target directory")
        .join(name)
}

fn scratch_root() -> PathBuf {
    let target = std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root("target"), PathBuf::from);
    target.join("scratch")
}

/// Returns a path under `target/` that is created by a make target. Panics with the name of that
/// make target if the path is missing.
#[must_use]
pub fn prepared(path: &str, make_target: &str) -> PathBuf {
    let path = target_path(path);
    assert!(
        path.exists(),
        "{} is missing; run `make {make_target}`",
        path.display()
    );
    path
}

/// Returns the directory that contains the release build of the C library, as installed by
/// `make install`.
pub fn library() -> &'static Path {
    static FOUND: OnceLock<PathBuf> = OnceLock::new();
    FOUND.get_or_init(|| prepared("clib", "lib"))
}

/// Builds the `derrno` tool on the first call, and returns its path.
pub fn tool() -> &'static Path {
    static TOOL: OnceLock<PathBuf> = OnceLock::new();
    TOOL.get_or_init(|| crate::cargo::build().join("derrno"))
}

/// Installs derrno under `destination`. `options` are make variables such as `PREFIX=/usr`.
pub fn install(destination: &Path, options: &[&str]) {
    make("install-files", destination, options);
}

/// Runs a make target with `DESTDIR` set to `destination`, using the prebuilt [`library`] and
/// [`tool`].
pub fn make(target: &str, destination: &Path, options: &[&str]) {
    let mut make = Command::new("make");
    make.current_dir(root(""))
        .args(["-s", target])
        .args(options);
    library();
    make.arg(format!("DESTDIR={}", destination.display()));
    run(make.arg(format!("TOOL={}", tool().display())));
}

/// Installs derrno under `out`, and returns the compiler and linker flags that pkg-config reports
/// for it.
pub fn installed(out: &Path) -> Vec<String> {
    install(out, &["PREFIX=/opt/derrno"]);
    let lib = out.join("opt/derrno/lib");
    let mut flags = Command::new("pkg-config");
    let flags = stdout(
        flags
            .env("PKG_CONFIG_PATH", lib.join("pkgconfig"))
            .args(["--cflags", "--libs", "derrno"]),
    );
    let rpath = format!("-Wl,-rpath,{}", lib.display());
    flags
        .split_whitespace()
        .map(String::from)
        .chain([rpath])
        .collect()
}

/// Returns the interpreter of a Python environment that contains derrno and the packages in
/// tests/setup/requirements.txt and requirements-verify.txt.
pub fn python() -> &'static Path {
    static FOUND: OnceLock<PathBuf> = OnceLock::new();
    FOUND.get_or_init(|| prepared("python/bin/python", "setup-test"))
}

/// Returns the derrno wheel that is installed in [`python`].
#[must_use]
pub fn wheel() -> PathBuf {
    let wheels = python()
        .ancestors()
        .nth(3)
        .expect("the target directory")
        .join("wheels");
    let name = format!("derrno-{}-", env!("CARGO_PKG_VERSION"));
    let files = std::fs::read_dir(&wheels)
        .expect("`make setup-test` creates it")
        .filter_map(Result::ok);
    let wheel = files.map(|file| file.path()).find(|path| {
        path.file_name()
            .is_some_and(|file| file.to_string_lossy().starts_with(&name))
    });
    wheel.unwrap_or_else(|| panic!("{}: no wheel", wheels.display()))
}

/// Returns the `NODE_PATH` for the packages listed in tests/setup/package.json.
pub fn node_modules() -> &'static Path {
    static FOUND: OnceLock<PathBuf> = OnceLock::new();
    FOUND.get_or_init(|| prepared("node/node_modules", "setup-verify"))
}

/// Returns the class path of a set of jars from tests/setup/java/pom.xml, such as `kafka`.
#[must_use]
pub fn jars(set: &str) -> PathBuf {
    prepared(&format!("jars/{set}"), "setup-verify").join("*")
}

/// Returns the directory of the static site.
pub fn site() -> &'static Path {
    static FOUND: OnceLock<PathBuf> = OnceLock::new();
    FOUND.get_or_init(|| prepared("site", "site"))
}

/// Returns the interpreter of a Python environment that contains derrno and the query engines used
/// by examples/fleet.
pub fn fleet_python() -> &'static Path {
    static FOUND: OnceLock<PathBuf> = OnceLock::new();
    FOUND.get_or_init(|| prepared("fleet/bin/python", "setup-verify"))
}

/// Returns the directory containing the tools that validate the ESP-IDF, PlatformIO and Zephyr
/// manifests.
pub fn embedded_tools() -> &'static Path {
    static FOUND: OnceLock<PathBuf> = OnceLock::new();
    FOUND.get_or_init(|| prepared("embedded/bin", "setup-verify"))
}

/// Returns the path of a file from an unpacked Debian package, such as
/// `usr/share/java/zookeeper.jar`.
#[must_use]
pub fn unpacked(path: &str) -> PathBuf {
    prepared(&format!("servers/{path}"), "setup-verify")
}

/// Returns a command that runs an unpacked program, such as `usr/sbin/nginx`.
#[must_use]
pub fn server(program: &str) -> Command {
    let mut command = Command::new(root("tests/setup/server"));
    command.arg(program);
    command
}

/// Returns the path of a program that tests/setup/servers.mk builds with Go.
#[must_use]
pub fn go_program(name: &str) -> PathBuf {
    prepared(&format!("go/bin/{name}"), "setup-verify")
}

/// Returns a command that runs Debian's nats-server, or the current release if
/// `DERRNO_SERVERS=current` is set.
#[must_use]
pub fn nats_server() -> Command {
    if std::env::var_os("DERRNO_SERVERS").is_some_and(|value| value == "current") {
        Command::new(go_program("nats-server"))
    } else {
        server("usr/sbin/nats-server")
    }
}

const SETUP_HINT: &str =
    "run `make setup-test` or, for the tests of `make verify`, `make setup-verify`";

/// Panics with a setup hint when a program could not be started.
pub fn missing(command: &Command, error: &std::io::Error) -> ! {
    panic!("{}: {error}; {SETUP_HINT}", command.get_program().display())
}

/// Runs a program, and panics with its output if it fails.
pub fn run(command: &mut Command) -> Output {
    let output = command
        .output()
        .unwrap_or_else(|error| missing(command, &error));
    let [stdout, stderr] =
        [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    let lacks_module = stderr.contains("ModuleNotFoundError");
    let hint = if lacks_module { SETUP_HINT } else { "" };
    // Standard error comes first, so that the cause survives when a CI service truncates the
    // message.
    assert!(
        output.status.success(),
        "{command:?}: {}\n{stderr}{stdout}{hint}",
        output.status
    );
    output
}

/// Runs a program like [`run`], and returns its standard output.
pub fn stdout(command: &mut Command) -> String {
    String::from_utf8(run(command).stdout).expect("programs print UTF-8")
}
