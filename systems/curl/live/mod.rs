//! libcurl, by its header, against a server of Python.

use crate::harness::{agrees, programs, script};

#[test]
fn the_header_for_libcurl_tells_an_answer_from_a_link_that_broke() {
    for program in programs("curl/header.c", "curl http", &["-lcurl"]) {
        agrees(script("curl/header.py").arg(program), "curl/header.txt");
    }
}
