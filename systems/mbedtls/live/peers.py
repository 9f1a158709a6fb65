"""Provokes mbedTLS client errors with a faulty OpenSSL server, network or certificate, and checks
whether the request was applied. Arguments: the client program and a directory for keys.
"""

import pathlib
import select
import socket
import ssl
import struct
import subprocess
import sys
import threading

import derrno
import process
import scenario
from certificates import authority, certificate

CLIENT, HOME = sys.argv[1], pathlib.Path(sys.argv[2])


def reset(link):
    link.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    link.close()


class Server:
    """Accepts one connection and calls `talk(connection, server)`. `applied` collects the lines
    that were read.
    """

    def __init__(self, talk, name="server", **options):
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(HOME / f"{name}.pem", HOME / f"{name}.key")
        for option, value in options.items():
            setattr(self.context, option, value)
        self.talk, self.applied = talk, []
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.thread = threading.Thread(target=self.serve)
        self.thread.start()

    def serve(self):
        link, _ = self.listener.accept()
        link.settimeout(process.TIMEOUT)
        try:
            self.talk(link, self)
        except OSError:
            pass
        link.close()


def secure(link, server):
    """Completes the handshake, then reads and applies one line."""
    ssl_context = server.context.wrap_socket(link, server_side=True)
    server.applied.append(ssl_context.recv(100))
    return ssl_context


def unread(link, server):
    """Completes the handshake and waits for the line without reading it."""
    ssl_context = server.context.wrap_socket(link, server_side=True)
    select.select([ssl_context], [], [], process.TIMEOUT)
    return ssl_context


def oversized_response(link, server):
    """Applies the line, then starts a record that does not fit in the client's input buffer."""
    with link.dup() as raw, secure(link, server):
        raw.sendall(b"\x17\x03\x03\xff\xff")  # application data, TLS 1.2, 65535 bytes
        raw.recv(1)


def failed(what, server, call, number, name="x", ca="ca.pem"):
    result = subprocess.run(
        [CLIENT, str(server.port), HOME / ca, name, "pay 1"],
        capture_output=True,
        text=True,
        check=True,
    )
    server.thread.join()
    at, returned = result.stdout.split()
    assert (at, int(returned)) == (call, number), f"{what}: {result.stdout}"
    code = derrno.Status("mbedtls", number)
    if call == "handshake":
        code = code.with_context("NOT_SENT").with_facts(derrno.Facts.NOT_SENT)
    scenario.show(what, code)
    scenario.effect_seen(code, bool(server.applied))
    line = f"mbedtls_ssl_{call} returned -0x{-number:04X}"
    assert scenario.recognize(line).native == number, f"{line} is {scenario.recognize(line)}"


authority(HOME, "ca")
for name, days in ("server", "2"), ("late", "-1"):
    certificate(HOME, name, "ca", days, "subjectAltName=DNS:x")

failed("the certificate has expired", Server(secure, "late"), "handshake", -0x2700)
failed("the certificate is for another name", Server(secure), "handshake", -0x2700, "y")
failed(
    "the server supports only TLS 1.3",
    Server(secure, minimum_version=ssl.TLSVersion.TLSv1_3),
    "handshake",
    -0x7780,
)
failed(
    "the server does not use TLS",
    Server(lambda link, server: link.sendall(b"220 ready\r\n") or link.recv(999)),
    "handshake",
    -0x7200,
)
failed(
    "the server closes during the handshake",
    Server(lambda link, server: link.recv(999)),
    "handshake",
    -0x7280,
)
failed(
    "the server resets during the handshake",
    Server(lambda link, server: link.recv(999) and reset(link)),
    "handshake",
    -0x50,
)
failed(
    "the line is read, and the server sends close_notify",
    Server(lambda link, server: secure(link, server).unwrap()),
    "read",
    -0x7880,
)
failed(
    "the line is read, and the server resets",
    Server(lambda link, server: reset(secure(link, server))),
    "read",
    -0x50,
)
failed(
    "the line is unread, and the server resets",
    Server(lambda link, server: reset(unread(link, server))),
    "read",
    -0x50,
)
failed(
    "the line is read, and the response is too large", Server(oversized_response), "read", -0x7100
)
