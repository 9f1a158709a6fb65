"""The fault matrix's backend for dqlite: three nodes, and a database for each cell."""

import collections
import contextlib
import re
import subprocess

import nodes
import wire
from model import NO_SESSION, Backend
from process import ROOT, TIMEOUT, NotYet, free_port, until
from relay import REQUESTS
from wire import EXEC, EXEC_SQL, HEADER, OLD, VERSION, Link, leader, pkg_config, word

LATENCY_MS = 500  # so high that a busy machine causes no election
SNAPSHOT_THRESHOLD = 1 << 20  # never reached
DEFERRED = """CREATE TABLE parent (id INTEGER PRIMARY KEY);
CREATE TABLE child (id REFERENCES parent DEFERRABLE INITIALLY DEFERRED);
CREATE TRIGGER a AFTER INSERT ON log WHEN NEW.n + 0 = {0} BEGIN INSERT INTO child VALUES (1); END;
CREATE TRIGGER b AFTER INSERT ON orders WHEN NEW.id = {0} BEGIN INSERT INTO child VALUES (1); END"""


def recipe_schema():
    source = (ROOT / "examples/dqlite/insert.c").read_text()
    return "".join(re.findall('"(.*)"', re.search(r'SCHEMA\[\] =(.*?");\n', source, re.S)[1]))


class Returning:
    """Gives one connection the RETURNING of dqlite 1.18, because 1.11 would not store the write.
    The node executes the statement without that clause, and its result is replaced with a row.
    """

    def __init__(self):
        self.has_version, self.partial, self.row = False, b"", None

    def request(self, data):
        data, ready = self.partial + data, b""
        if not self.has_version:
            ready, data, self.has_version = data[:8], data[8:], True
        while len(data) >= HEADER.size:
            words, kind = HEADER.unpack_from(data)
            if len(data) < (size := HEADER.size + 8 * words):
                break
            request, data = data[:size], data[size:]
            clause = wire.RETURNING.encode()
            if kind == wire.QUERY_SQL and clause in request:
                self.row = wire.returned_row(int(re.search(rb"\((\d+)\)", request)[1]))
                body = request[HEADER.size :].replace(clause, b" " * len(clause))
                request = wire.message(EXEC_SQL, body)
            ready += request
        self.partial = data
        return ready

    def response(self, data):
        row, self.row = self.row, None
        return row if row and HEADER.unpack_from(data)[1] == wire.RESULT else data


class Servers(Backend):
    title, is_documented = f"dqlite {VERSION}", OLD
    absent = NO_SESSION | {"commit_conflict": "a database has one writer at a time"}

    def __init__(self, directory):
        (libraries,), program = pkg_config("--variable=libdir"), directory / "node"
        flags = [*pkg_config("--cflags", "--libs"), f"-Wl,-rpath,{libraries}"]
        source = ROOT / "systems/dqlite/live/node.c"
        subprocess.run(["gcc", source, "-o", program, *flags], check=True)
        self.ports = [free_port() for _ in range(3)]
        self.returning = collections.defaultdict(Returning)  # by connection
        nodes.start(program, directory, *self.ports, settings=(LATENCY_MS, SNAPSHOT_THRESHOLD))

    def on_leader(self, cell, method, sql):
        def run():
            if not (port := leader(self.ports)):
                raise NotYet("there is no leader")
            link = Link(port, TIMEOUT, cell.name)
            with link.socket:
                link.number("SELECT 1")  # makes a new leader apply its log
                return [method(link, sql)]

        return until(f"the leader runs {sql}", run)[0]

    def prepare(self, cell):
        schema = cell.client.schema or recipe_schema()
        self.on_leader(cell, Link.sql, f"CREATE TABLE IF NOT EXISTS log (n);{schema}")
        return cell.name

    def rewrite(self, cell, response):
        for relay in cell.relays:  # all ports have five digits
            response = response.replace(b":%d\0" % relay.target, b":%d\0" % relay.port)
        return response

    def translate(self, cell, connection, direction, data):
        if not OLD or cell.write != "returning":
            return data
        returning = self.returning[connection]
        return returning.request(data) if direction == REQUESTS else returning.response(data)

    def misframed_failure(self, reply):
        return wire.leadership_lost_after(reply)

    def is_write(self, cell, request):
        return super().is_write(cell, request) or word(int(cell.key)) in request

    def commits(self, cell, sent):
        if b"BEGIN" in sent and b"COMMIT" not in sent:
            return False
        sent, kind = sent.removeprefix(word(1)), None  # the protocol version
        while len(sent) > HEADER.size:
            words, kind = HEADER.unpack_from(sent)
            sent = sent[HEADER.size + 8 * words :]
        return kind in (EXEC, EXEC_SQL) or (cell.write, kind) == ("returning", wire.QUERY_SQL)

    def count(self, cell, key):
        rows = "SELECT n FROM log UNION ALL SELECT id FROM orders"
        sql = f"SELECT count(*) FROM ({rows}) WHERE n + 0 = {key}"
        return self.on_leader(cell, Link.number, sql)

    def fail_commit(self, cell, once):
        self.on_leader(cell, Link.sql, DEFERRED.format(cell.key))
        return b"FOREIGN KEY"

    @contextlib.contextmanager
    def refusing(self, cell):
        link = Link(until("there is a leader", lambda: leader(self.ports)), TIMEOUT, cell.name)
        with link.socket:
            link.sql("BEGIN IMMEDIATE")
            yield b"database is locked"
            link.sql("ROLLBACK")

    def change_leader(self, cells):
        old, _ = nodes.connect_to_leader()

        def has_moved():
            port, link = nodes.connect_to_leader()
            return port != old or nodes.transfer(link, nodes.followers(old)[0])

        until("another node leads", has_moved)
