//! libcoap's coap-server, using raw messages.

use std::net::TcpStream;
use std::process::Command;

use derrno_tests::workspace::{self, scratch};

use crate::harness::{Server, assert_output, free_port, program};

#[test]
fn coap_errors_are_classified() {
    // `free_port` holds the UDP port on 127.0.0.1 as its lock.
    let (host, port) = ("127.0.0.2", free_port());
    let mut server = workspace::server("usr/bin/coap-server-notls");
    server.args(["-A", host, "-d", "1", "-p", &port.to_string()]);
    let ready = || TcpStream::connect((host, port)).is_ok(); // it listens on TCP too
    let _server = Server::start(&mut server, &scratch("live-coap").join("log"), ready);
    assert_output(Command::new(program("coap/client.c", &[])).arg(port.to_string()), "coap/client.txt");
}
