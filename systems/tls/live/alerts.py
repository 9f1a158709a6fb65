"""Provokes OpenSSL alerts and certificate errors, and checks whether the preceding request was
applied.

The server uses Python's ssl module, and treats each line as a request that it applies and answers.
Plaintext alerts are decoded from their raw bytes, and encrypted alerts are recognized from
OpenSSL's error text. Argument: a directory for keys.
"""

import contextlib
import pathlib
import socket
import ssl
import subprocess
import sys
import threading

import derrno
import scenario
from certificates import authority, certificate
from process import TIMEOUT, wait

HOME = pathlib.Path(sys.argv[1])


def context(side, name=None, trusts="ca", **options):
    ssl_context = ssl.SSLContext(side)
    ssl_context.check_hostname = False
    ssl_context.load_verify_locations(HOME / f"{trusts}.pem")
    if name:
        ssl_context.load_cert_chain(HOME / f"{name}.pem", HOME / f"{name}.key")
    for option, value in options.items():
        setattr(ssl_context, option, value)
    return ssl_context


def client(name=None, **options):
    return context(ssl.PROTOCOL_TLS_CLIENT, name, **({"verify_mode": ssl.CERT_REQUIRED} | options))


class Server:
    """Accepts one connection at a time, and applies each line that it reads."""

    def __init__(self, ssl_context, answers=True):
        self.context, self.answers = ssl_context, answers
        self.lines, self.applied, self.over = [], threading.Event(), threading.Event()
        self.before = lambda line: None
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while True:
            link, _ = self.listener.accept()
            link.settimeout(TIMEOUT)
            secure = self.context.wrap_socket(link, server_side=True, do_handshake_on_connect=False)
            try:
                secure.do_handshake()
                self.talk(secure)
            except OSError:
                pass
            # Drain the socket, because closing it with unread data would send a reset and discard
            # the alert.
            with contextlib.suppress(
                ConnectionResetError
            ):  # a client that rejects the certificate disconnects immediately
                while socket.socket.recv(secure, 4096):
                    pass
            secure.close()
            self.over.set()

    def talk(self, secure):
        while line := secure.recv(100):
            if not self.before(line):
                self.lines.append(line)
                self.applied.set()
            if not self.answers:
                try:
                    secure.unwrap()  # close_notify
                except OSError:  # the peer does not send a close_notify in return
                    pass
                return
            secure.sendall(b"done\n")


def recognized(what, error, number, facts=None):
    """Prints and returns the code recognized in OpenSSL's error text."""
    code = scenario.recognize(str(error))
    assert code.domain == "tls_alert" and code.native == number, (
        f"{what}: {error} is {code}: {code.note}"
    )
    if facts:
        code = code.with_facts(facts)
    scenario.show(what, code)
    return code


def refused(what, server, ssl_context, number, line=b"pay 1\n"):
    """In TLS 1.3, the client completes its handshake and sends its first request before the alert
    arrives.
    """
    link = ssl_context.wrap_socket(
        socket.create_connection(("127.0.0.1", server.port), timeout=TIMEOUT), server_hostname="x"
    )
    assert link.version() == "TLSv1.3"
    link.sendall(line)
    try:
        response = link.recv(100)
        raise AssertionError(f"{what}: no alert but {response}")
    except ssl.SSLError as error:
        code = recognized(what, error, number)
    link.close()
    wait("the server is done with the connection", server.over)
    server.over.clear()
    scenario.effect_seen(code, line in server.lines)


RECORD_HEADER = 5  # a type, a version and a length
ALERT_RECORD, FATAL = 21, 2


def in_the_clear(what, server, ssl_context, number, name="x"):
    """Provokes a seven-byte plaintext alert during the handshake."""
    link = socket.create_connection(("127.0.0.1", server.port), timeout=TIMEOUT)
    incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
    secure = ssl_context.wrap_bio(incoming, outgoing, server_hostname=name)
    data = b""
    while True:
        try:
            secure.do_handshake()
            raise AssertionError(f"{what}: the handshake succeeds")
        except ssl.SSLWantReadError:
            link.sendall(outgoing.read())
            more = link.recv(65536)
            assert more, f"{what}: no alert"
            data += more
            incoming.write(more)
        except ssl.SSLError as error:
            response = error
            break
    link.close()
    while data[0] != ALERT_RECORD:
        data = data[RECORD_HEADER + int.from_bytes(data[3:RECORD_HEADER], "big") :]
    assert data[RECORD_HEADER:] == bytes([FATAL, number]), (what, data)
    recognized(what, response, number, derrno.Facts.NOT_SENT)


def certificates():
    server = Server(context(ssl.PROTOCOL_TLS_SERVER, "server", verify_mode=ssl.CERT_REQUIRED))
    refused("no client certificate", server, client(), 116)
    refused("client certificate of an unknown issuer", server, client("stranger"), 48)
    refused("client certificate that has expired", server, client("late"), 45)


def handshakes():
    new = Server(context(ssl.PROTOCOL_TLS_SERVER, "server", minimum_version=ssl.TLSVersion.TLSv1_3))
    in_the_clear(
        "TLS 1.2 client, TLS 1.3 server", new, client(maximum_version=ssl.TLSVersion.TLSv1_2), 70
    )
    ssl_context = context(ssl.PROTOCOL_TLS_SERVER, "server", maximum_version=ssl.TLSVersion.TLSv1_2)
    ssl_context.set_ciphers("ECDHE-RSA-AES256-GCM-SHA384")
    mine = client(maximum_version=ssl.TLSVersion.TLSv1_2)
    mine.set_ciphers("ECDHE-RSA-AES128-GCM-SHA256")
    in_the_clear("no common cipher", Server(ssl_context), mine, 40)
    # The SNI callback can reject a server name with any alert.
    by_name = context(ssl.PROTOCOL_TLS_SERVER, "server")
    by_name.sni_callback = lambda link, name, ssl_context: int(
        name.partition(".")[0].removeprefix("alert")
    )
    server = Server(by_name)
    for number in (112, 49, 80, 115):
        in_the_clear(
            f"server that refuses a name with {number}",
            server,
            client(),
            number,
            f"alert{number}.test",
        )


def connect(server):
    ssl_context = client()
    return ssl_context.wrap_socket(
        socket.create_connection(("127.0.0.1", server.port), timeout=TIMEOUT), server_hostname="x"
    )


def closed():
    """The server sends close_notify instead of a response."""
    server = Server(context(ssl.PROTOCOL_TLS_SERVER, "server"), answers=False)
    for what, skips in (("after the work", False), ("before the work", True)):
        server.before = lambda line, skips=skips: skips
        line = what.encode() + b"\n"
        link = connect(server)
        link.sendall(line)
        assert link.recv(100) == b"", "expected a clean shutdown"
        code = derrno.Status("tls_alert", 0)
        scenario.show(f"close_notify {what}", code)
        link.close()
        wait("the server is done with the connection", server.over)
        server.over.clear()
        scenario.effect_seen(code, line in server.lines)


def tampered():
    """Flips a bit in transit.

    The corrupt record is not applied but the previous record is. The client sees the same alert in
    both cases.
    """
    for what, whole in (("the request itself", 0), ("the request after it", 1)):
        server = Server(context(ssl.PROTOCOL_TLS_SERVER, "server"))
        link = socket.create_connection(("127.0.0.1", server.port), timeout=TIMEOUT)
        incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        secure = client().wrap_bio(incoming, outgoing, server_hostname="x")
        while True:
            try:
                secure.do_handshake()
                break
            except ssl.SSLWantReadError:
                link.sendall(outgoing.read())
                incoming.write(link.recv(65536))
        link.sendall(outgoing.read())
        line = b"pay 2\n"
        if whole:
            secure.write(line)
            link.sendall(outgoing.read())
            wait("the server has applied the first request", server.applied)
        secure.write(line if not whole else b"pay 3\n")
        record = bytearray(outgoing.read())
        record[-1] ^= 1
        link.sendall(record)
        response = None
        while response is None:
            try:
                secure.read(100)  # the alert may arrive together with the first response
            except ssl.SSLWantReadError:
                incoming.write(link.recv(65536))
            except ssl.SSLError as error:
                response = error
        code = recognized(f"a bit is changed in {what}", response, 20)
        link.close()
        wait("the server is done with the connection", server.over)
        scenario.effect_seen(code, line in server.lines)


def run(command):
    return subprocess.run(
        command.split(), input="", capture_output=True, text=True, cwd=HOME, timeout=TIMEOUT
    )


def reasons():
    """Python, curl and s_client each reject a certificate, with different messages that must map to
    the same code.
    """
    certificate(HOME, "named", "ca", extension="subjectAltName=DNS:named")
    certificate(HOME, "late-server", "ca", "-1", "subjectAltName=DNS:x")
    for_clients = "subjectAltName=DNS:x\nextendedKeyUsage=clientAuth"
    certificate(HOME, "for-clients", "ca", extension=for_clients)
    (HOME / "chain.pem").write_text(
        (HOME / "stranger.pem").read_text() + (HOME / "other.pem").read_text()
    )
    (HOME / "chain.key").write_text((HOME / "stranger.key").read_text())
    scenarios = (
        ("expired certificate", "late-server", "x", 10),
        ("self-signed certificate", "other", "x", 18),
        ("untrusted root", "chain", "x", 19),
        ("unknown issuer", "stranger", "x", 20),
        ("client-only certificate", "for-clients", "x", 26),
        ("host name mismatch", "named", "x", 62),
    )
    for what, name, host, number in scenarios:
        server = Server(context(ssl.PROTOCOL_TLS_SERVER, name))
        code = derrno.Status("x509", number)
        ssl_context = client()
        ssl_context.check_hostname = True
        try:
            with socket.create_connection(("127.0.0.1", server.port), timeout=TIMEOUT) as link:
                ssl_context.wrap_socket(link, server_hostname=host).sendall(b"pay 4\n")
            raise AssertionError(f"{what}: Python accepted the certificate")
        except ssl.SSLCertVerificationError as error:
            assert derrno.from_error(error) == code and scenario.recognize(str(error)) == code, (
                f"{what}: {error} is {scenario.recognize(str(error))}"
            )
        address = f"{host}:{server.port}"
        curl = run(f"curl -sS --cacert ca.pem --resolve {address}:127.0.0.1 https://{address}/")
        # curl checks the host name itself, and reports a mismatch in its own words.
        is_own_check = what == "host name mismatch"
        assert curl.returncode == 60, what
        assert is_own_check or scenario.recognize(curl.stderr) == code, (
            f"{what}: {curl.stderr} is {scenario.recognize(curl.stderr)}"
        )
        if number != 62:  # s_client does not check the host name by default
            options = "-CAfile ca.pem -verify_return_error"
            response = run(f"openssl s_client -connect 127.0.0.1:{server.port} {options}")
            line = next(
                line for line in response.stderr.splitlines() if line.startswith("verify error:")
            )
            assert scenario.recognize(line) == code, f"{what}: {line} is {scenario.recognize(line)}"
        scenario.show(what, code)
        scenario.effect_seen(code, bool(server.lines))


authority(HOME, "ca")
authority(HOME, "other")
certificate(HOME, "server", "ca")
certificate(HOME, "stranger", "other")
certificate(HOME, "late", "ca", "-1")
certificates()
handshakes()
closed()
tampered()
reasons()
