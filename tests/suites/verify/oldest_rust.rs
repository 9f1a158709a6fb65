//! Checks that the core builds with its minimum supported Rust version.

use std::process::Command;

use derrno_tests::workspace::{read, root, run, scratch, target_path};

/// Returns a manifest's `rust-version`.
fn rust_version(manifest: &str) -> String {
    let text = read(manifest);
    let (_, rest) = text.split_once("\nrust-version = \"").expect("a version");
    rest.split('"').next().expect("a version").to_owned()
}

/// Returns a command that runs the given version of rustc, which the setup scripts unpack from
/// Debian's packages.
fn rustc(version: &str) -> Command {
    let usr = target_path(&format!("rust-{version}/usr"));
    assert!(
        usr.join("bin/rustc").exists(),
        "Rust {version} is missing: run `make setup-verify`, which unpacks it"
    );
    let mut rustc = Command::new(usr.join("bin/rustc"));
    rustc
        .env("LD_LIBRARY_PATH", usr.join("lib/x86_64-linux-gnu"))
        .arg("--sysroot")
        .arg(&usr);
    rustc
}

#[test]
fn core_builds_with_its_minimum_rust_version() {
    let version = rust_version("core/Cargo.toml");
    let mut compiler = rustc(&version);
    let out = scratch("oldest-rust");
    compiler
        .args([
            "--edition",
            "2024",
            "--crate-type",
            "rlib",
            "--emit",
            "metadata",
            "--out-dir",
        ])
        .arg(&out);
    let text = read("core/Cargo.toml");
    let (_, features) = text.split_once("[features]\n").expect("features");
    let features = features.split("\n[").next().unwrap_or_default();
    let names = features
        .lines()
        .filter_map(|line| line.split_once(" = "))
        .filter(|(_, enables)| !enables.contains("dep:"));
    for (name, _) in names {
        compiler.arg("--cfg").arg(format!("feature=\"{name}\""));
    }
    run(compiler.arg(root("core/src/lib.rs")));
}
