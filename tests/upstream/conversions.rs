//! The crate derrno-clients, compiled and run with the real clients.

use std::process::Command;

use derrno_tests::place::{kept, root, run};

use crate::clients::crate_source;

/// The release of fluss-rs that the checks use.
pub(crate) const FLUSS_RS: &str = "1.0.0";

#[test]
fn errors_of_rust_clients_become_codes() {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.current_dir(root("core/clients")).args(["test", "-q", "--locked", "--all-features"]);
    // Debian's librdkafka instead of a build of its source, which takes longer than all of these crates: the tests only
    // name its errors.
    let target =
        format!("target.{}-unknown-linux-gnu.rdkafka.rustc-link-lib=['rdkafka']", std::env::consts::ARCH);
    cargo.args(["--config", &target]);
    // A workspace of its own: it brings 300 crates, which nothing else needs.
    cargo.env("CARGO_TARGET_DIR", kept("clients")).env("FLUSS_RS_SOURCE", crate_source("fluss-rs", FLUSS_RS));
    run(&mut cargo);
}
