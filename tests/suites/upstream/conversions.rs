//! Builds and tests the derrno-clients crate against the real clients.

use std::process::Command;

use derrno_tests::cargo::clients;
use derrno_tests::workspace::{root, run};

#[test]
fn rust_client_errors_convert_to_codes() {
    run(&mut clients("test"));
}

#[test]
fn a_client_enables_only_its_own_system() {
    for (client, features) in [
        ("async-nats", "errno,nats,std"),
        ("fluss-rs", "errno,fluss,std"),
        ("zookeeper-client", "errno,std,zookeeper"),
    ] {
        let output = Command::new(env!("CARGO"))
            .current_dir(root("bindings/rust"))
            .args(["tree", "--locked", "--invert=derrno", "--depth=0"])
            .args(["--format={f}", "--features", client])
            .output()
            .expect("cargo runs");
        let enabled = output.stdout.trim_ascii();
        assert_eq!(enabled, features.as_bytes(), "{output:?}");
    }
}
