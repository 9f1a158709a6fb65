//! A Python server, both directly and behind nginx, using raw requests.

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, free_port, script};

#[test]
fn http_statuses_and_effects_match_the_table() {
    let mut answers = script("http/answers.py");
    assert_output(
        answers
            .arg(scratch("live-http"))
            .arg(free_port().to_string()),
        "http/answers.txt",
    );
}

#[test]
fn python_client_exceptions_show_whether_the_request_was_sent() {
    assert_output(&mut script("http/clients.py"), "http/clients.txt");
}
