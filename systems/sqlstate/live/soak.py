"""The soak driver for PostgreSQL, using psycopg."""

import contextlib
import os
import pathlib
import shutil
import signal
import time

import psycopg
from driver import NETWORK_FAULTS, Driver, Writer, limit_file_size, repeating, send
from postgres import OWNER, Postgres
from process import free_port
from recipes.postgresql_orders import SCHEMA, write_once

TABLES = """CREATE TABLE log (n bigint); CREATE TABLE counter AS SELECT 0 AS n;
            CREATE TABLE orders (item bigint); CREATE TABLE totals AS SELECT 0 AS orders"""


def open_connection(port, options=""):
    return psycopg.connect(
        host="127.0.0.1",
        port=port,
        user=OWNER,
        dbname="postgres",
        connect_timeout=5,
        options=options,
    )


def connect(port, style=None, options="", method=None):
    return connect_recipe(port, method) if method else connect_raw(port, style, options)


@contextlib.contextmanager
def connect_recipe(port, method):
    conninfo = f"host=127.0.0.1 port={port} user={OWNER} dbname=postgres application_name=writer"
    if method == "insert_and_count":
        conninfo += " options='-c default_transaction_isolation=serializable'"

    def store(db, value):
        db.execute("INSERT INTO orders VALUES (%s)", [value])
        if method == "insert_and_count":
            db.execute("UPDATE totals SET orders = orders + 1")

    yield lambda value: write_once(conninfo, str(value), lambda db: store(db, value))


@contextlib.contextmanager
def connect_raw(port, style, options):
    with contextlib.closing(
        open_connection(port, "-c application_name=writer " + options)
    ) as connection:
        connection.autocommit = style in ("simple", "extended")

        def write(value):
            if style == "simple":
                connection.execute(f"INSERT INTO log VALUES ({value})")
            elif style == "extended":
                connection.execute("INSERT INTO log VALUES (%s)", (value,))
            else:
                # Avoid connection.transaction(). Once the BEGIN that it sends has been cancelled,
                # every later call fails an assertion.
                try:
                    connection.execute("INSERT INTO log VALUES (%s)", (value,))
                    if style == "contended":
                        connection.execute("UPDATE counter SET n = n + 1")
                    connection.commit()
                except psycopg.Error:
                    with contextlib.suppress(psycopg.Error):
                        connection.rollback()
                    raise

        yield write


@contextlib.contextmanager
def real_ids_of(pid):
    """Switches to the real user and group IDs of a process.

    In a container, even root must do this to change that process's resource limits.
    """
    owner, user, group = os.stat(f"/proc/{pid}"), os.getuid(), os.getgid()
    os.setresgid(owner.st_gid, -1, -1)
    os.setresuid(owner.st_uid, -1, -1)
    try:
        yield
    finally:
        os.setresuid(user, -1, -1)
        os.setresgid(group, -1, -1)


class Cluster(Driver):
    name = "PostgreSQL"
    faults = (
        *Driver.faults,
        *NETWORK_FAULTS,
        *("terminate", "lock", "cancel", "demote", "delay_requests", "lose_standby"),
    )
    slow_faults = ("disconnect", "lose_standby", "freeze", "delay_replies")
    faults_per_round = 2 * len(faults)

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.settings = {
            "fsync": "on",
            "log_min_duration_statement": random.choice([0, 1, -1]),
            "commit_delay": random.choice([0, 2000, 20000]),
            "commit_siblings": 0,
            "shared_buffers": random.choice(["1MB", "16MB"]),
            "log_min_error_statement": "panic",
        }
        self.server = Postgres(free_port(), **self.settings)
        self.nodes = [self.server]
        self.sql(TABLES, SCHEMA)
        self.version = self.sql("SHOW server_version")[0].split()[0]

    def sql(self, *statements):
        """Returns the first column of the last statement's result."""
        return self.server.link().do(*statements).rows

    def writers(self):
        port, relayed = self.server.port, self.relay(self.server.port)

        def recipe(name, method, lanes, **more):
            settings = dict(port=relayed, method=method)
            return Writer(f"{name} recipe", settings, lanes, pace=0.2, recipe=name, **more)

        return [
            recipe("insert", "insert", lanes=3),
            recipe("transaction", "insert_and_count", lanes=2),
            recipe("transaction", "insert_and_count", lanes=1, counter=True),
            Writer("simple protocol", dict(port=port, style="simple"), lanes=3),
            Writer(
                "extended protocol, lock timeout",
                dict(port=relayed, style="extended", options="-c lock_timeout=10"),
                lanes=2,
            ),
            Writer(
                "transaction, timeouts",
                dict(
                    port=relayed,
                    style="transaction",
                    options="-c statement_timeout=200 -c lock_timeout=20",
                ),
                lanes=2,
            ),
            Writer(
                "serializable",
                dict(
                    port=port,
                    style="contended",
                    options="-c default_transaction_isolation=serializable",
                ),
                lanes=2,
            ),
        ]

    def read(self):
        return map(int, self.sql("SELECT n FROM log UNION ALL SELECT item FROM orders"))

    def counters(self):
        return {"transaction": int(self.sql("SELECT orders FROM totals")[0])}

    def needs_no_fault(self, code):
        return code.name == "serialization_failure"

    def pids(self, nodes):
        pid = self.server.pid
        return [
            pid,
            *map(int, pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()),
        ]

    def backends(self):
        return list(
            map(int, self.sql("SELECT pid FROM pg_stat_activity WHERE application_name = 'writer'"))
        )

    def close(self):
        self.server.end(
            signal.SIGQUIT
        )  # unlike SIGKILL, this terminates the backends and frees the shared memory
        super().close()
        shutil.copy(self.server.log, self.directory)
        shutil.rmtree(self.server.home)

    @contextlib.contextmanager
    def kill(self, aim):
        """Kills one backend. The server then aborts all other backends and runs crash recovery."""
        victims = self.backends()[:1]
        aim()
        send(victims, signal.SIGKILL)
        yield

    def restart(self, aim):
        return self._ended(
            aim, self.random.choice([signal.SIGINT, signal.SIGQUIT])
        )  # fast or immediate shutdown

    @contextlib.contextmanager
    def fill_disk(self, aim):
        """Limits the file size for the backends only, so that the server can recover when one of
        them fails to write the WAL.
        """
        backends = self.backends()
        aim()
        with real_ids_of(self.server.pid):
            limit_file_size(backends, 0)
        yield
        send(backends, signal.SIGTERM)

    def cancel(self, aim):
        """Sends the same signal as a cancel request or pg_cancel_backend()."""
        backends = self.backends()
        return repeating(aim, lambda: send(backends, signal.SIGINT))

    @contextlib.contextmanager
    def terminate(self, aim):
        backends = self.backends()
        aim()
        send(backends, signal.SIGTERM)
        yield

    @contextlib.contextmanager
    def lock(self, aim):
        """Locks the tables, as a schema change does."""
        link = self.server.link()
        aim()
        link.do("BEGIN", "LOCK log, orders")
        yield
        link.do("ROLLBACK")

    @contextlib.contextmanager
    def lose_standby(self, aim):
        """Makes commits wait for a synchronous standby that is away, as after a partition, and
        disconnects the clients while they wait.
        """
        link = self.server.link()
        link.do("ALTER SYSTEM SET synchronous_standby_names = 'away'")
        aim()
        send([self.server.pid], signal.SIGHUP)
        time.sleep(self.duration[0])
        with self.reject(lambda: None):
            pass
        time.sleep(self.long_outage)
        yield
        link.do("ALTER SYSTEM RESET synchronous_standby_names", "SELECT pg_reload_conf()")

    @contextlib.contextmanager
    def demote(self, aim):
        """Makes the server read-only, as some failover tools do with a former primary."""
        link = self.server.link()
        link.do(
            "SET default_transaction_read_only = off",
            "ALTER SYSTEM SET default_transaction_read_only = on",
        )
        aim()
        send([self.server.pid], signal.SIGHUP)
        yield
        link.do("ALTER SYSTEM RESET default_transaction_read_only", "SELECT pg_reload_conf()")
