//! Live tests of the libcurl adapter against a Python HTTP server.

use crate::harness::{assert_output, programs, script};

#[test]
fn the_curl_adapter_distinguishes_responses_from_connection_failures() {
    for program in programs("curl/header.c", "curl http", &["-lcurl"]) {
        assert_output(script("curl/header.py").arg(program), "curl/header.txt");
    }
}
