"""A minimal dqlite wire protocol client that decodes responses with derrno."""

import socket
import struct
import subprocess

import scenario
from process import NotYet

LEADER, _, HEARTBEAT, OPEN, PREPARE, EXEC, QUERY, FINALIZE, EXEC_SQL, QUERY_SQL = range(10)
ADD, ASSIGN, REMOVE, DUMP, CLUSTER, TRANSFER, DESCRIBE = range(12, 19)
FAILURE, RESULT, ROWS = 0, 6, 7  # responses
HEADER = struct.Struct("<IB3x")  # the number of words, and the type
END_OF_ROWS = b"\xff" * 8
LEADERSHIP_LOST = 10506
RETURNING = "RETURNING n, n, n, n, n"  # a client takes five columns for SQLITE_BUSY


def pkg_config(*options):
    return subprocess.check_output(["pkg-config", *options, "dqlite"], text=True).split()


(VERSION,) = pkg_config("--modversion")
# Debian's release. All others are expected to behave like 1.18.6.
OLD = VERSION.startswith("1.11.")


def word(value):
    return struct.pack("<Q", value)


def text(value):
    data = value.encode() + b"\0"
    return data + bytes(-len(data) % 8)


def message(kind, *body):
    body = b"".join(body)
    return HEADER.pack(len(body) // 8, kind) + body


def returned_row(n):
    """Returns the response to an INSERT of `n` with RETURNING."""
    five_integers = word(0x11111)  # four bits for each type
    return message(ROWS, word(5), 5 * text("n"), five_integers, 5 * word(n), END_OF_ROWS)


def leadership_lost_after(rows):
    """Returns what dqlite 1.18.6 sends instead of `rows` if it cannot confirm their write.
    cluster.py compares this with a real node's response.
    """
    partial_result = rows[HEADER.size :].removesuffix(END_OF_ROWS)
    return message(FAILURE, partial_result, word(LEADERSHIP_LOST), text("leadership lost"))


class Link:
    """A connection to a node."""

    def __init__(self, port, timeout=10, database=None):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout)
        self.socket.sendall(word(1))  # protocol version
        if database:
            self.must(OPEN, text(database), word(0), text(""))

    def send(self, kind, *body):
        self.socket.sendall(message(kind, *body))

    def ask(self, kind, *body):
        """Sends a request and returns the complete reply. Raises EOFError if the node closes the
        connection.
        """
        self.send(kind, *body)
        return self.receive()

    def receive(self):
        reply = b""
        while (answer := scenario.decode("dqlite", reply)).status == "incomplete":
            more = self.socket.recv(answer.length)
            if not more:
                raise EOFError
            reply += more
        return reply

    def fail(self, kind, *body):
        """Sends a request that must fail, and returns the decoded failure."""
        answer = scenario.decode("dqlite", self.ask(kind, *body))
        if answer.status != "failed":
            raise NotYet(kind, body, answer.status)
        return answer

    def must(self, kind, *body):
        """Sends a request that must succeed, and returns the reply body."""
        reply = self.ask(kind, *body)
        answer = scenario.decode("dqlite", reply)
        if answer.status != "not_an_error":
            raise NotYet(kind, body, answer.code.native, answer.message)
        return reply[8:]

    def sql(self, *statements, params=b""):
        for statement in statements:
            self.must(EXEC_SQL, word(0), text(statement), params)

    def value(self, statement):
        """Runs a query that selects a single value, and returns the reply bytes from that value
        onwards.
        """
        rows = self.must(QUERY_SQL, word(0), text(statement))
        name = rows.index(0, 8) // 8 * 8 + 8  # skip the column count and the padded name
        return rows[name + 8 :]  # skip the row's type header

    def number(self, statement):
        """Runs a query that selects a single integer, and returns it."""
        return struct.unpack_from("<q", self.value(statement))[0]

    def string(self, statement):
        """Runs a query that selects a single string, and returns it."""
        return self.value(statement).split(b"\0")[0].decode()


def leader(ports):
    """Returns the leader's port according to any reachable node, or None if there is no leader.
    `ports` is in the order of the node IDs.
    """
    for port in ports:
        try:
            reply = Link(port, 1).must(LEADER, word(0))
        except (OSError, EOFError, NotYet):
            continue
        if id := int.from_bytes(reply[:8], "little"):
            return ports[id - 1]
    return None


def show(what, failure):
    """Prints a failure with its message, which distinguishes errors that share a number."""
    scenario.show(f"{what}: {failure.message.decode()}", failure.code)
