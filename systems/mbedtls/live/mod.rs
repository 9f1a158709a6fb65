//! An OpenSSL server, using an mbedTLS client.

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, program, script};

#[test]
fn mbedtls_errors_caused_by_the_peer_are_classified() {
    let client = program(
        "mbedtls/client.c",
        &["-lmbedtls", "-lmbedx509", "-lmbedcrypto"],
    );
    assert_output(
        script("mbedtls/peers.py")
            .arg(client)
            .arg(scratch("live-mbedtls")),
        "mbedtls/peers.txt",
    );
}
