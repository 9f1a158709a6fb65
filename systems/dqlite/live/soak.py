"""The soak driver for dqlite.

No client library is available for download, so the driver uses the wire protocol and derrno's
decoder. The recipes are the C functions in examples/dqlite/insert.c.
"""

import contextlib
import random
import subprocess

import derrno
import nodes
import recipe
import scenario
from driver import NETWORK_FAULTS, Driver, Failed, Writer
from process import ROOT, NotYet, free_port, until
from wire import EXEC, EXEC_SQL, PREPARE, TRANSFER, VERSION, Link, leader, pkg_config, text, word
from writers import RECORD_ERROR

# A database has at most one write in progress. No database name is a prefix of another, because
# dqlite 1.11 would mix up the two databases.
DATABASES = [f"db{number:02}" for number in range(16)]
RECIPES = ("insert", "transaction")  # all lanes of a recipe contend for the database of that name


def connect(routes, style, library=None):
    return connect_recipe(routes, style, library) if library else connect_raw(routes, style)


@contextlib.contextmanager
def connect_recipe(routes, name, library):
    def write(value):
        codes = []

        def on_error(code):
            codes.append(code)
            RECORD_ERROR.get()(code)

        outcome = recipe.write(
            library, routes.values(), name, name == "transaction", value, on_error
        )
        if outcome == "in doubt":
            raise derrno.InDoubt(outcome, None, None, codes[-1], None) from Failed(codes[-1])
        if outcome == "failed":
            raise Failed(codes[-1])

    yield write


@contextlib.contextmanager
def connect_raw(routes, style):
    """`routes` maps each node's port to the port to connect to. If no node reports a leader, a
    random node is used.
    """
    ports = list(routes)
    link = Link(routes[leader(ports) or random.choice(ports)], 2, database=random.choice(DATABASES))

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
    faults = (*Driver.faults, *NETWORK_FAULTS, *2 * ["partition", "transfer", "delay_requests"])
    slow_faults = ("disconnect", "restart", "delay_replies", "fill_disk")
    faults_per_round = 2 * len(faults)
    long_outage = 3  # the clients' request timeouts are 1 s and 2 s
    duration = (0.1, 1.2)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.version, (libraries,) = VERSION, pkg_config("--variable=libdir")
        flags = [*pkg_config("--cflags", "--libs"), f"-Wl,-rpath,{libraries}"]
        subprocess.run(
            ["gcc", ROOT / "systems/dqlite/live/node.c", "-o", directory / "node", *flags],
            check=True,
        )
        self.library = recipe.build(directory)
        self.settings = {
            "network latency": random.choice([20, 40]),
            "snapshot threshold": random.choice([256, 8192]),
        }
        nodes.start(
            directory / "node",
            directory,
            *(free_port() for _ in range(3)),
            settings=self.settings.values(),
            advertise=self.peer_relay,
        )
        self.nodes = list(nodes.NODES.values())
        schemas = dict.fromkeys(DATABASES, "CREATE TABLE IF NOT EXISTS log (n)")
        schemas |= dict.fromkeys(RECIPES, recipe.load(self.library).schema().decode())
        for database, schema in schemas.items():
            until(f"{database} has its tables", lambda: self.open(database, schema))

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
        options = dict(lanes=2, pace=0.2, patience=15, stays_after=("not_leader",))

        def writer(name, **more):
            settings = dict(routes=relayed, style=name, library=self.library)
            return Writer(f"{name} recipe", settings, lanes=2, pace=0.2, recipe=name, **more)

        return [
            *(
                Writer(style, dict(routes=routes, style=style), **options)
                for style, routes in styles.items()
            ),
            writer("insert"),
            writer("transaction"),
            writer("transaction", counter=True),
        ]

    def read(self):
        columns = dict.fromkeys(DATABASES, ("n", "log")) | dict.fromkeys(RECIPES, ("id", "orders"))
        return [
            int(value)
            for database, (column, table) in columns.items()
            for value in self.latest(database)
            .string(f"SELECT group_concat({column}, ' ') FROM {table}")
            .split()
        ]

    def counters(self):
        return {"transaction": self.latest("transaction").number("SELECT orders FROM totals")}

    def latest(self, database):
        """Returns a connection that has just committed a write, so its reads are up to date."""
        return self.open(
            database, "CREATE TABLE IF NOT EXISTS fence (n); INSERT INTO fence VALUES (0)"
        )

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
