//! Builds and tests the derrno-clients crate against the real clients.

use derrno_tests::cargo::clients;
use derrno_tests::workspace::run;

#[test]
fn rust_client_errors_convert_to_codes() {
    run(&mut clients("test"));
}
