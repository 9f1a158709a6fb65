//! nginx as a proxy of a Python server, and that server, raw.

use derrno_tests::place::scratch;

use crate::harness::{agrees, free_port, script};

#[test]
fn what_answers_of_http_say() {
    let mut answers = script("http/answers.py");
    agrees(answers.arg(scratch("live-http")).arg(free_port().to_string()), "http/answers.txt");
}

#[test]
fn clients_of_python_raise_what_tells_whether_it_was_sent() {
    agrees(&mut script("http/clients.py"), "http/clients.txt");
}
