//! Runs the Go toolchain.

use std::process::Command;

use crate::workspace::{prepared, root};

/// Returns a command that runs Go offline in a directory of the repository. It has the caches and
/// flags of tests/setup/servers.mk, so that no package is recompiled.
#[must_use]
pub fn go(directory: &str, arguments: &str) -> Command {
    let home = prepared("go", "setup-verify")
        .canonicalize()
        .expect("the directory exists");
    let mut go = Command::new("go");
    go.args(arguments.split(' '))
        .current_dir(root(directory))
        .env("GOMODCACHE", home.join("modules"))
        .env("GOCACHE", home.join("cache"))
        .env("GOFLAGS", "-gcflags=all=-dwarf=false -buildvcs=false")
        .env("GOPROXY", "off")
        .env("CGO_ENABLED", "0");
    go
}
