//! OpenSSL as both client and server, using Python and raw records.

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, script};

#[test]
fn tls_alerts_and_effects_match_the_table() {
    assert_output(
        script("tls/alerts.py").arg(scratch("live-tls")),
        "tls/alerts.txt",
    );
}
