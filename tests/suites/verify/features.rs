//! Checks that the core and the C library build with each Cargo feature on its own, and with no
//! features enabled. The core is also built for a microcontroller.

use std::process::Command;

use derrno_tests::board::{BOARDS, cross_cargo};
use derrno_tests::workspace::{read, root, run, target_path};

/// Returns the features declared in a manifest, excluding `default`.
fn features(manifest: &str) -> Vec<String> {
    let text = read(manifest);
    let (_, section) = text
        .split_once("[features]\n")
        .expect("a section of features");
    let section = section.split("\n[").next().unwrap_or(section);
    let names = section
        .lines()
        .filter(|line| !line.starts_with('#'))
        .filter_map(|line| line.split_once(" = "));
    names
        .map(|(name, _)| name.to_owned())
        .filter(|name| name != "default")
        .collect()
}

/// The builds run on two threads with separate target directories, because Cargo locks the
/// directory. Both builds use the profile of the shipped C library, which can be built without
/// `std`.
#[test]
fn each_feature_of_the_core_and_of_the_c_library_builds_alone() {
    let mut builds = Vec::new();
    for (package, manifest) in [
        ("derrno", "core/Cargo.toml"),
        ("derrno-ffi", "ffi/Cargo.toml"),
    ] {
        let names = features(manifest);
        assert!(names.len() >= 5, "{manifest}: {names:?}");
        builds.extend(
            names
                .into_iter()
                .chain([String::new()])
                .map(|feature| (feature, package)),
        );
    }
    // Sort by feature, so that the C library reuses the build of the core with the same feature.
    builds.sort();
    let middle = builds.partition_point(|(feature, _)| feature < &builds[builds.len() / 2].0);
    let (first, second) = builds.split_at(middle);
    std::thread::scope(|scope| {
        scope.spawn(|| build(first, "features-target"));
        build(second, "features-target-2");
    });
}

/// A 32-bit target has other lookup functions, and a bare-metal one has the fault handlers.
#[test]
fn each_feature_of_the_core_builds_alone_for_firmware() {
    for feature in features("core/Cargo.toml") {
        match feature.as_str() {
            "std" | "custom" => {} // these need the standard library
            "embassy-net" | "embassy-net-dns" => {
                build_for_firmware(&format!("{feature},_embassy-net-ipv4"));
            }
            _ => build_for_firmware(&feature),
        }
    }
}

/// Builds the core for a Cortex-M3, and fails on any warning. Unlike `RUSTFLAGS`, an argument of
/// `cargo rustc` does not cause another build of the standard library.
pub(crate) fn build_for_firmware(features: &str) {
    let mut cargo = cross_cargo(BOARDS[1].target, "rustc");
    cargo
        .current_dir(root(""))
        .args(["-q", "-p", "derrno", "--profile=clib"])
        .args(["--no-default-features", "--features", features]);
    run(cargo.args(["--", "-Dwarnings"]));
}

fn build(builds: &[(String, &str)], directory: &str) {
    for (feature, package) in builds {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.current_dir(root("")).args([
            "check",
            "-q",
            "--profile=clib",
            "--offline",
            "--no-default-features",
        ]);
        cargo
            .args(["-p", package, "--features", feature])
            .env("RUSTFLAGS", "-D warnings");
        if feature.starts_with("embassy-net") {
            cargo.args(["--features", "_embassy-net-ipv4"]); // normally enabled by the application
        }
        if *package == "derrno-ffi" {
            cargo.args(["--features", "panic-handler"]); // required without `std`
        }
        run(cargo.env(
            "CARGO_TARGET_DIR",
            target_path(&format!("scratch/{directory}")),
        ));
    }
}
