//! libcoap's coap-server, using raw messages.

use std::net::TcpStream;
use std::process::Command;

use derrno_tests::workspace::{self, scratch};

use crate::harness::{Server, assert_output, free_port, program};

#[test]
fn coap_errors_are_classified() {
    // Use 127.0.0.2, because `free_port` reserves a port by binding it for UDP on 127.0.0.1.
    let (host, port) = ("127.0.0.2", free_port());
    let mut server = workspace::server("usr/bin/coap-server-notls");
    server.args(["-A", host, "-d", "1", "-p", &port.to_string()]);
    let ready = || TcpStream::connect((host, port)).is_ok(); // the server also listens on TCP
    let _server = Server::start(&mut server, &scratch("live-coap").join("log"), ready);
    assert_output(
        Command::new(program("coap/client.c", &[])).arg(port.to_string()),
        "coap/client.txt",
    );
}
