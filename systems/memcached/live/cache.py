"""memcached, using libmemcached and the wire protocols.

The scenarios make the server run out of memory, freeze it, and kill it during a write. Values are
read back afterwards, except from the killed server, which loses all its data.
"""

import contextlib
import ctypes
import os
import pathlib
import socket
import struct
import tempfile
import threading

import derrno
import process
import scenario
from derrno._native import by_text

LIB = ctypes.CDLL("libmemcached.so.11")
LIB.memcached_create.restype = LIB.memcached_get.restype = ctypes.c_void_p
LIB.memcached_last_error_message.restype = ctypes.c_char_p
POLL_TIMEOUT, RETRY_TIMEOUT = 8, 15  # MEMCACHED_BEHAVIOR_*, in milliseconds and in seconds
LARGE = b"x" * 2_000_000


class Cache(process.Server):
    """A server on an ephemeral port."""

    def __init__(self, home, *options):
        home.mkdir()
        ports = home / "ports"
        os.environ["MEMCACHED_PORT_FILENAME"] = str(ports)
        options = *"-u root -l 127.0.0.1 -p -1 -U 0".split(), *options
        command = [*process.server("usr/bin/memcached"), *options]
        super().__init__(
            command, home / "log", lambda: ports.exists() and ports.read_text().endswith("\n")
        )
        self.up()
        self.port = int(ports.read_text().split()[-1])

    def ask(self, *lines):
        """Sends the lines and returns everything that the server sends before it closes the
        connection.
        """
        with socket.create_connection(("127.0.0.1", self.port), process.TIMEOUT) as link:
            with contextlib.suppress(ConnectionError):
                link.sendall(b"".join(line + b"\r\n" for line in (*lines, b"quit")))
            return b"".join(iter(lambda: link.recv(65536), b"")).decode()

    def value(self, key):
        answer = self.ask(b"get " + key).split("\r\n")
        return answer[1].encode() if answer[0].startswith("VALUE") else None

    def status(self, opcode, key=b"", extras=b"", value=b""):
        """Sends a binary protocol request and returns its status."""
        sizes = len(key), len(extras), 0, 0, len(key) + len(extras) + len(value)
        with socket.create_connection(("127.0.0.1", self.port), process.TIMEOUT) as link:
            link.sendall(
                struct.pack(">BBHBBHIIQ", 0x80, opcode, *sizes, 0, 0) + extras + key + value
            )
            return derrno.Status(
                "memcached", struct.unpack(">6xH", link.recv(8, socket.MSG_WAITALL))[0], 1
            )


class Client:
    def __init__(self, port):
        self.handle = ctypes.c_void_p(LIB.memcached_create(None))
        LIB.memcached_server_add(self.handle, b"127.0.0.1", ctypes.c_uint16(port))
        self.configure(POLL_TIMEOUT, process.TIMEOUT * 1000)
        self.configure(RETRY_TIMEOUT, process.TIMEOUT)

    def configure(self, behavior, value):
        LIB.memcached_behavior_set(self.handle, behavior, ctypes.c_uint64(value))

    def code(self, number):
        """Returns the code for a number, and checks that the recognizer finds the same code in the
        error message.
        """
        code = derrno.Status("memcached", number)
        message = LIB.memcached_last_error_message(self.handle)
        if b"Connection refused" in message:
            code = code.with_facts(derrno.Facts.NOT_SENT)
        if number not in (0, 9) and b"SUCCESS" not in message:
            found = scenario.recognize(b"libmemcached: " + message)
            assert (found, found.context) == (code, code.context), f"{code}: {message} {found}"
        return code

    def store(self, verb, key, value, cas=()):
        """Calls memcached_set(), memcached_add() or a similar function, and returns its code."""
        call = getattr(LIB, f"memcached_{verb}")
        sizes = [
            ctypes.c_size_t(len(key)),
            value,
            ctypes.c_size_t(len(value)),
            ctypes.c_long(0),
            ctypes.c_uint32(0),
        ]
        return self.code(call(self.handle, key, *sizes, *map(ctypes.c_uint64, cas)))

    def get(self, key):
        size, flags, result = ctypes.c_size_t(), ctypes.c_uint32(), ctypes.c_int()
        value = LIB.memcached_get(
            self.handle,
            key,
            ctypes.c_size_t(len(key)),
            ctypes.byref(size),
            ctypes.byref(flags),
            ctypes.byref(result),
        )
        return self.code(result.value), value and ctypes.string_at(value, size.value)

    def increment(self, key):
        count = ctypes.c_uint64()
        return self.code(
            LIB.memcached_increment(
                self.handle, key, ctypes.c_size_t(len(key)), ctypes.c_uint32(1), ctypes.byref(count)
            )
        )


def show(what, code):
    scenario.show(what, code)
    return code


def answers(cache):
    """Provokes text protocol errors, which are identified by their text, and binary protocol
    errors.
    """
    cache.ask(b"set text 0 0 1", b"a")
    for what, *lines in (
        ("an unknown command", b"nosuch"),
        ("incr of a non-numeric value", b"incr text 1"),
        ("an add of an existing value", b"add text 0 0 1", b"b"),
        ("a cas of a value that was changed", b"cas text 0 0 1 999999", b"b"),
        ("a missing key", b"delete none"),
    ):
        show(what, by_text("memcached", None, cache.ask(*lines).strip().encode()))
    flags = bytes(8)
    for what, *request in (
        ("binary: a missing key", 0x00, b"none"),
        ("binary: an add of an existing value", 0x02, b"text", flags, b"b"),
        ("binary: a set without its flags", 0x01, b"text", b"", b"b"),
        ("binary: an append to a missing key", 0x0E, b"none", b"", b"b"),
        ("binary: incr of a non-numeric value", 0x05, b"text", struct.pack(">QQI", 1, 0, 0)),
        ("binary: an unknown command", 0xEE),
    ):
        show(what, cache.status(*request))


def refused(cache, client):
    client.store("set", b"old", b"1")
    code = show("a value that is too large", client.store("set", b"old", LARGE))
    scenario.effect_seen(code, cache.value(b"old") == LARGE)
    assert cache.value(b"old") is None, "the old value is deleted"
    show("a key that is too long", client.store("set", b"k" * 251, b"1"))
    for key in b"a", b"b", b"c":
        client.store("set", key, key)
    code = show("a key with a space", client.store("set", b"a b", b"1"))
    client.get(b"a")
    assert client.get(b"b")[1] == b"a", "responses are off by one request"
    LIB.memcached_quit(client.handle)
    assert client.get(b"b")[1] == b"b"
    scenario.lost(code, "link", "get returns another key's value until memcached_quit()")


def frozen(cache):
    client = Client(cache.port)
    client.store("set", b"count", b"5")
    client.store("set", b"name", b"old")
    client.configure(POLL_TIMEOUT, 200)
    for what, write, key, after in (
        (
            "a set while the server is frozen",
            lambda: client.store("set", b"name", b"new"),
            b"name",
            b"new",
        ),
        ("an incr while the server is frozen", lambda: client.increment(b"count"), b"count", b"6"),
    ):
        with process.frozen(cache.pid):
            code = show(what, write())
        scenario.effect_seen(
            code, process.until("the write is applied", lambda: cache.value(key) == after)
        )


def killed(cache):
    """Kills the server before it reads the request."""
    client, codes = Client(cache.port), []
    client.store("set", b"a", b"1")
    process.freeze(cache.pid)
    write = threading.Thread(target=lambda: codes.append(client.store("set", b"late", b"1")))
    write.start()
    process.until("the request arrives", lambda: process.unread(cache.port))
    cache.end()
    write.join()
    show("the server is killed during a set", codes[0])
    show("a set a moment later", client.store("set", b"late", b"1"))


def full(home):
    cache = Cache(home, "-m", "2", "-M")
    client, value = Client(cache.port), b"x" * 50_000
    keys = (b"%d" % n for n in range(1000))
    code = next(code for code in (client.store("set", key, value) for key in keys) if code.native)
    show("no memory left", code)
    scenario.effect_seen(code, client.store("set", b"0", value).native == 0)
    assert cache.value(b"0") is None, "the old value is deleted"


def too_many_connections(home):
    cache = Cache(home, "-c", "16", "-t", "1")
    with contextlib.ExitStack() as links:
        while True:
            link = links.enter_context(
                socket.create_connection(("127.0.0.1", cache.port), process.TIMEOUT)
            )
            link.sendall(b"version\r\n")
            if not (answer := link.recv(100)).startswith(b"VERSION"):
                break
        show("one connection too many", by_text("memcached", None, answer.strip()))


with tempfile.TemporaryDirectory() as directory:
    os.chmod(directory, 0o755)
    home = pathlib.Path(directory)
    cache = Cache(home / "one")
    answers(cache)
    refused(cache, Client(cache.port))
    frozen(cache)
    killed(cache)
    full(home / "full")
    too_many_connections(home / "crowded")
    with process.refusing() as port:
        show("connection refused", Client(port).store("set", b"a", b"1"))
