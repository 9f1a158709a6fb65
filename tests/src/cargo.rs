//! Runs Cargo and locates its build artifacts.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, OnceLock, PoisonError};

use crate::workspace::{root, run, target_path};

/// Runs `cargo build` once and returns the directory that contains the tool, `libderrno.a` and
/// `libderrno.so`.
pub fn build() -> &'static Path {
    static BUILT: OnceLock<PathBuf> = OnceLock::new();
    BUILT.get_or_init(|| {
        // `--examples` enables the features of dev-dependencies, so the artifacts from `cargo test`
        // are reused.
        let mut cargo = Command::new(env!("CARGO"));
        cargo.current_dir(root("")).args([
            "build",
            "-q",
            "--lib",
            "--bins",
            "--examples",
            "--target-dir",
        ]);
        run(cargo.arg(target_path("")));
        target_path("debug")
            .canonicalize()
            .expect("cargo has created it")
    })
}

/// Returns the C compiler arguments for linking against the shared library produced by [`build`].
#[must_use]
pub fn link_args() -> [String; 3] {
    let directory = build().display();
    [
        format!("-L{directory}"),
        format!("-Wl,-rpath,{directory}"),
        "-lderrno".to_owned(),
    ]
}

/// Returns a cargo command for the derrno-clients crate. All such commands share the build
/// directory `clients`.
///
/// The crate is a separate workspace because it pulls in hundreds of crates that nothing else
/// needs.
#[must_use]
pub fn clients(subcommand: &str) -> Command {
    let mut cargo = Command::new(env!("CARGO"));
    cargo
        .current_dir(root("bindings/rust"))
        .env("CARGO_TARGET_DIR", target_path("clients"));
    // ring's build script watches the variables that describe the calling package, so inheriting
    // them would rebuild most of the clients whenever the caller changes.
    for (name, _) in std::env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_")
            || text.starts_with("CARGO_MANIFEST_")
            || text == "OUT_DIR"
        {
            cargo.env_remove(&name);
        }
    }
    cargo.args([subcommand, "-q", "--locked", "--all-features"]);
    cargo
}

/// Returns the source directory of a crate, fetching it if necessary.
pub fn crate_source(name: &str, version: &str) -> PathBuf {
    static FETCHING: Mutex<()> = Mutex::new(());
    let _guard = FETCHING.lock().unwrap_or_else(PoisonError::into_inner);
    let package = format!("{name}-{version}");
    cached_source(&package).unwrap_or_else(|| {
        // `cargo info` fetches a crate without its dependencies.
        let spec = format!("{name}@{version}");
        run(Command::new(env!("CARGO"))
            .current_dir(std::env::temp_dir())
            .args(["info", "-q", &spec]));
        cached_source(&package).unwrap_or_else(|| panic!("cargo info did not fetch {package}"))
    })
}

/// Returns a crate's directory in cargo's cache, if the crate is cached.
fn cached_source(package: &str) -> Option<PathBuf> {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(PathBuf::from(std::env::var_os("HOME")?).join(".cargo")))?;
    let registries = std::fs::read_dir(home.join("registry/src")).ok()?;
    let sources = registries.filter_map(|registry| Some(registry.ok()?.path().join(package)));
    sources.into_iter().find(|source| source.is_dir())
}
