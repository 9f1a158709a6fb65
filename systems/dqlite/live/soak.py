"""The soak driver for dqlite.

No client library is available for download, so the driver uses the wire protocol and derrno's
decoder.
"""

import contextlib
import random
import subprocess

import nodes
import scenario
from driver import Driver, Failed, Writer
from process import ROOT, NotYet, free_port, until
from wire import EXEC, EXEC_SQL, PREPARE, TRANSFER, VERSION, Link, leader, pkg_config, text, word

# A database has at most one write in progress. No database name is a prefix of another, because
# dqlite 1.11 would mix up the two databases.
DATABASES = [f"db{number:02}" for number in range(32)]


@contextlib.contextmanager
def connect(routes, style):
    """`routes` maps each node's port to the port to connect to. If no node reports a leader, a
    random node is used.
    """
    ports = random.sample(list(routes), len(routes))
    link = Link(routes[leader(ports) or ports[0]], 2, database=random.choice(DATABASES))

    def request(kind, *body):
        try:
            reply = scenario.decode("dqlite", link.ask(kind, *body))
        except EOFError:
            raise ConnectionResetError from None
        if reply.status == "failed":
            raise Failed(reply.code, reply.message)

    def execute(sql):
        request(EXEC_SQL, word(0), text(sql))

    def write(value):
        if style == "prepared":
            one_integer = bytes([1, 1, 0, 0, 0, 0, 0, 0])
            request(EXEC, statement, one_integer, word(value))
        elif style == "transaction":
            try:
                for sql in "BEGIN", f"INSERT INTO log VALUES ({value})", "COMMIT":
                    execute(sql)
            except Failed:
                with contextlib.suppress(Failed, OSError):
                    execute("ROLLBACK")
                raise
        else:
            execute(
                f"INSERT INTO log VALUES ({value})" + (";\n" if style == "trailing newline" else "")
            )

    with link.socket:
        statement = (
            link.must(PREPARE, word(0), text("INSERT INTO log VALUES (?)"))[:8]
            if style == "prepared"
            else None
        )
        yield write


class Cluster(Driver):
    name = "dqlite"
    faults = (*Driver.faults, "freeze", *4 * ["transfer"])
    duration = (0.1, 1.2)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.version, (libraries,) = VERSION, pkg_config("--variable=libdir")
        flags = [*pkg_config("--cflags", "--libs"), f"-Wl,-rpath,{libraries}"]
        subprocess.run(
            ["gcc", ROOT / "systems/dqlite/live/node.c", "-o", directory / "node", *flags],
            check=True,
        )
        self.settings = {
            "network latency": random.choice([20, 40]),
            "snapshot threshold": random.choice([256, 8192]),
        }
        nodes.start(
            directory / "node",
            directory,
            *(free_port() for _ in range(3)),
            settings=self.settings.values(),
        )
        self.nodes = list(nodes.NODES.values())
        for database in DATABASES:
            until(
                f"{database} has a table",
                lambda: self.open(database, "CREATE TABLE IF NOT EXISTS log (n)"),
            )

    def open(self, database, sql):
        """Connects to the leader and runs a statement."""
        port = leader(nodes.PORTS)
        if port is None:
            raise NotYet("there is no leader")
        link = Link(port, database=database)
        link.sql(sql)
        return link

    def writers(self):
        direct, relayed = (
            {port: port for port in nodes.PORTS},
            {port: self.relay(port) for port in nodes.PORTS},
        )
        styles = {
            "statement": relayed,
            "trailing newline": direct,
            "prepared": direct,
            "transaction": relayed,
        }
        options = dict(lanes=5, pace=0.15, patience=15, stays_after=("not_leader",))
        return [
            Writer(style, dict(routes=routes, style=style), **options)
            for style, routes in styles.items()
        ]

    def read(self):
        links = (self.open(database, "INSERT INTO log VALUES (0)") for database in DATABASES)
        return [
            int(value)
            for link in links
            for value in link.string("SELECT group_concat(n, ' ') FROM log").split()
        ]

    def leader(self):
        return nodes.NODES.get(leader(nodes.PORTS))

    def needs_no_fault(self, code):
        return code.name.startswith("SQLITE_BUSY")

    @contextlib.contextmanager
    def transfer(self, aim):
        port, link = nodes.connect_to_leader()
        target = self.random.choice(nodes.followers(port))
        aim()
        link.send(TRANSFER, word(nodes.PORTS.index(target) + 1))
        yield
