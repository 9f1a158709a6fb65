"""Makes mosquitto reject clients and messages and close connections, using raw MQTT 3.1.1 and 5
packets.

A subscriber checks whether each message was delivered by waiting for a later marker message.
Arguments: a directory and a free port.
"""

import ctypes
import pathlib
import socket
import subprocess
import sys

import derrno
import process
import scenario
from derrno import wire

HOME, PORT = pathlib.Path(sys.argv[1]), int(sys.argv[2])
CONFIG = f"""listener {PORT} 127.0.0.1
user root
allow_anonymous false
password_file {HOME}/users
acl_file {HOME}/acl
retain_available false
max_qos 1
max_packet_size 2000
max_topic_alias 1
persistence false
"""
CLEAN, NAMED = 2, 0xC0  # CONNECT flags


def text(words):
    words = words if isinstance(words, bytes) else words.encode()
    return len(words).to_bytes(2, "big") + words


def packet(first, body):
    size, length = len(body), b""
    while size > 127:
        length, size = length + bytes([size % 128 | 128]), size // 128
    return bytes([first]) + length + bytes([size]) + body


class Link:
    """A connection that decodes every packet it receives."""

    def __init__(
        self, version, client="", password="right", user="me", keep_alive=0, clean=CLEAN, level=None
    ):
        self.version, self.data = version, b""
        self.socket = socket.create_connection(("127.0.0.1", PORT), timeout=process.TIMEOUT)
        properties = b"\0" if version == 5 else b""
        flags = clean | (NAMED if user else 0)
        named = text(user) + text(password) if user else b""
        self.send(
            packet(
                0x10,
                text("MQTT")
                + bytes([level or version, flags])
                + keep_alive.to_bytes(2, "big")
                + properties
                + text(client)
                + named,
            )
        )

    def send(self, data):
        self.socket.sendall(data)

    def answer(self):
        """Returns the next packet, or None if the connection was closed."""
        while True:
            answer = wire.mqtt(self.version, self.data)
            if answer.result != "incomplete":
                self.data, taken = self.data[answer.length :], self.data[: answer.length]
                return scenario.Answer(answer, taken)
            try:
                more = self.socket.recv(65536)
            except ConnectionResetError:
                more = b""
            if not more:
                return None
            self.data += more

    def open(self):
        assert self.answer().status == "not_an_error", "the broker accepts the connection"
        return self

    def publish(self, topic, message, qos=1, retain=0, properties=b"\0"):
        number = b"\0\x07" if qos else b""
        properties = properties if self.version == 5 else b""
        self.send(packet(0x30 | qos << 1 | retain, text(topic) + number + properties + message))


def failed(what, link):
    """Prints and returns the broker's next packet, which must be an error."""
    answer = link.answer()
    assert answer and answer.status == "failed", f"{what}: {answer and answer.data}"
    scenario.show(what, answer.code)
    return answer


def delivered(message):
    """Publishes a marker, and returns whether the subscriber received `message` before it."""
    last = b"last of " + message
    other = Link(4).open()
    other.publish("free/x", last)
    assert other.answer().status == "not_an_error"
    seen = b""
    while last not in seen:
        seen = READER.answer().data
        if seen and seen[0] >> 4 == 3 and last not in seen:
            SEEN.append(seen)
    return any(message in each for each in SEEN)


def start():
    (HOME / "acl").write_text("user me\ntopic readwrite free/#\n")
    (HOME / "broker.conf").write_text(CONFIG)
    subprocess.run(
        [*process.server("usr/bin/mosquitto_passwd"), "-b", "-c", HOME / "users", "me", "right"],
        check=True,
        capture_output=True,
    )
    log = (HOME / "broker.log").open("w")
    broker = process.child(
        [*process.server("usr/sbin/mosquitto"), "-c", HOME / "broker.conf"], stdout=log, stderr=log
    )
    process.until("mosquitto listens", lambda: socket.create_connection(("127.0.0.1", PORT)))
    return broker


def connecting():
    failed("a version that the broker does not know", Link(4, level=9))
    failed("an empty client ID with a persistent session", Link(4, clean=0))
    failed("a wrong password, 3.1.1", Link(4, password="wrong"))
    failed("a wrong password, 5", Link(5, password="wrong"))
    failed("no credentials, 5", Link(5, user=""))


def messages():
    """Publishes messages that must be rejected, and checks whether they were delivered."""
    link = Link(5).open()
    link.publish("secret/x", b"one")
    answer = failed("a topic that the ACL forbids, 5", link)
    assert not answer.closes
    scenario.effect_seen(answer.code, delivered(b"one"))
    # MQTT 3.1.1 cannot report this error, so the message is acknowledged and dropped.
    old = Link(4).open()
    old.publish("secret/x", b"two")
    assert old.answer().status == "not_an_error" and not delivered(b"two")
    for what, send in (
        ("a retained message", lambda link: link.publish("free/x", b"three", retain=1)),
        ("QoS 2", lambda link: link.publish("free/x", b"three", qos=2)),
        ("a packet that is too large", lambda link: link.publish("free/x", b"three" * 500)),
        (
            "a topic alias that is too high",
            lambda link: link.publish("free/x", b"three", properties=b"\3\x23\0\7"),
        ),
        ("a topic with a wildcard", lambda link: link.publish("free/#", b"three")),
    ):
        link = Link(5).open()
        send(link)
        answer = failed(what, link)
        assert answer.closes and link.answer() is None, f"{what}: the broker closes"
        scenario.effect_seen(answer.code, delivered(b"three"))


def without_a_connection():
    """libmosquitto reports that it is not connected, but queues a QoS 1 message to send on the next
    connection.
    """
    library = ctypes.CDLL("libmosquitto.so.1")
    library.mosquitto_new.restype = ctypes.c_void_p
    library.mosquitto_lib_init()
    client = ctypes.c_void_p(library.mosquitto_new(None, True, None))
    library.mosquitto_username_pw_set(client, b"me", b"right")
    for qos, message in (0, b"four"), (1, b"five"):
        result = library.mosquitto_publish(
            client, None, b"free/x", len(message), message, qos, False
        )
        code = derrno.from_error("mosquitto", result)
        scenario.show(f"no connection, QoS {qos}", code)
    assert (
        library.mosquitto_connect(client, b"127.0.0.1", PORT, 60) == 0
        and library.mosquitto_loop_start(client) == 0
    )
    process.until("the QoS 1 message arrives", lambda: delivered(b"five"))
    scenario.effect_seen(code, True)
    scenario.effect_seen(code, delivered(b"four"))


BROKER = start()
SEEN = []
try:
    READER = Link(4).open()
    READER.send(packet(0x82, b"\0\1" + text("#") + b"\1"))
    READER.answer()
    connecting()
    messages()
    without_a_connection()
finally:
    BROKER.kill()
    BROKER.wait()
