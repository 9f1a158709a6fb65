"""Runs examples/firmware-mqtt through a link failure, a broker shutdown, and expired and untrusted
broker certificates.

Prints the log that the board has published. Arguments: the firmware, a directory for keys and logs,
and the `derrno` command.
"""

import pathlib
import signal
import socket
import subprocess
import sys

import process

PROGRAM, HOME, TOOL = sys.argv[1], pathlib.Path(sys.argv[2]), sys.argv[3:]


def openssl(*words):
    subprocess.run(["openssl", *words], check=True, capture_output=True, cwd=HOME)


def ca(name):
    openssl(
        "req",
        "-x509",
        "-newkey",
        "ec",
        "-pkeyopt",
        "ec_paramgen_curve:prime256v1",
        "-nodes",
        "-subj",
        f"/CN={name}",
        "-days",
        "2",
        "-keyout",
        f"{name}.key",
        "-out",
        f"{name}.pem",
    )


def certificate(name, ca="ca", days="2"):
    openssl(
        "x509",
        "-req",
        "-in",
        "broker.csr",
        "-CA",
        f"{ca}.pem",
        "-CAkey",
        f"{ca}.key",
        "-CAcreateserial",
        "-days",
        days,
        "-extfile",
        "names",
        "-out",
        f"{name}.pem",
    )


def use_certificate(name):
    """Selects the certificate that the broker loads when it starts or receives SIGHUP."""
    (HOME / "current.pem").write_bytes((HOME / f"{name}.pem").read_bytes())


def expect_line(line):
    """Waits until the board prints the given line, searching from the end of the previous match."""
    global offset

    def printed():
        assert board.poll() is None, f"the board exited before printing {line!r}"
        return f"{line}\n" in console.read_text()[offset:]

    process.until(f"the board prints {line!r}, see {console}", printed)
    offset = console.read_text().index(line, offset) + len(line)


def monitor(command):
    board.stdin.write(command + "\n")
    board.stdin.flush()


def subscribe(*options):
    """Runs a subscriber with a persistent session, and returns the messages that it received."""
    command = [
        *process.server("usr/bin/mosquitto_sub"),
        "-h",
        "localhost",
        "-p",
        PORT,
        "--cafile",
        HOME / "ca.pem",
        "-t",
        "errors/pump",
        "-q",
        "1",
        "-c",
        "-i",
        "host",
        "-N",
        *options,
    ]
    return subprocess.run(command, check=True, capture_output=True, timeout=process.TIMEOUT).stdout


HOME.mkdir(parents=True, exist_ok=True)
(HOME / "mosquitto.db").unlink(missing_ok=True)
held = socket.socket()  # reserves the port while the broker is down
held.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
held.bind(("127.0.0.1", 0))
PORT = str(held.getsockname()[1])
(HOME / "names").write_text("subjectAltName=DNS:broker,DNS:localhost")
(HOME / "broker.conf").write_text(f"""listener {PORT} 127.0.0.1
certfile {HOME}/current.pem
keyfile {HOME}/broker.key
user root
allow_anonymous true
persistence true
persistence_location {HOME}/
""")
openssl(
    "req",
    "-new",
    "-newkey",
    "ec",
    "-pkeyopt",
    "ec_paramgen_curve:prime256v1",
    "-nodes",
    "-subj",
    "/CN=broker",
    "-keyout",
    "broker.key",
    "-out",
    "broker.csr",
)
ca("ca")
ca("other")
certificate("good")
certificate("expired", days="-1")
certificate("untrusted", "other")

use_certificate("good")
broker = process.Server(
    [*process.server("usr/sbin/mosquitto"), "-c", HOME / "broker.conf"],
    HOME / "broker.log",
    lambda: socket.create_connection(("127.0.0.1", int(PORT))),
)
broker.up()
subscribe("-E")
console, offset = HOME / "board.log", 0
with console.open("w") as output:
    board = process.child(
        [
            "qemu-system-arm",
            "-M",
            "mps2-an385",
            "-display",
            "none",
            "-monitor",
            "stdio",
            "-nic",
            "user,id=link",
            "-semihosting-config",
            f"enable=on,target=native,arg=pump,arg={PORT},arg=ca.pem",
            "-kernel",
            PROGRAM,
        ],
        cwd=HOME,
        stdin=subprocess.PIPE,
        stdout=output,
        text=True,
    )

expect_line("connected")
monitor("set_link link off")
expect_line("lost 32:-4")
monitor("set_link link on")
expect_line("connected")

broker.end(signal.SIGTERM)
expect_line("lost 32:-14")
use_certificate("expired")
broker.start()
expect_line("lost 28:10")
use_certificate("untrusted")
broker.process.send_signal(signal.SIGHUP)
expect_line("lost 28:20")
use_certificate("good")
broker.process.send_signal(signal.SIGHUP)
expect_line("connected")
frames = subscribe("-C", str(console.read_text().count("published\n")))
subprocess.run([*TOOL, "decode"], input=frames, check=True)
