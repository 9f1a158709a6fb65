//! OpenSSL at both ends, by Python and raw.

use derrno_tests::place::scratch;

use crate::harness::{agrees, script};

#[test]
fn what_alerts_of_tls_say() {
    agrees(script("tls/alerts.py").arg(scratch("live-tls")), "tls/alerts.txt");
}
