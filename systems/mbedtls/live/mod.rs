//! OpenSSL, by a client of mbedTLS.

use derrno_tests::place::scratch;

use crate::harness::{agrees, program, script};

#[test]
fn what_mbedtls_returns_when_the_other_end_is_at_fault() {
    let client = program("mbedtls/client.c", &["-lmbedtls", "-lmbedx509", "-lmbedcrypto"]);
    agrees(script("mbedtls/peers.py").arg(client).arg(scratch("live-mbedtls")), "mbedtls/peers.txt");
}
