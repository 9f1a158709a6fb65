//! OpenSSL as both client and server, using Python and raw records.

use crate::harness::{assert_output, script_with};

#[test]
fn tls_alerts_and_effects_match_the_table() {
    let mut script = script_with("tls/alerts.py", 0);
    assert_output(&mut script, "tls/alerts.txt");
}
