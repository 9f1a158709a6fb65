"""The soak driver for MySQL, using PyMySQL, mysqlclient and Connector/Python."""

import contextlib
import importlib
import resource
import shutil

import pymysql
from driver import Driver, Writer, repeating
from process import SERVERS, free_port
from servers import Link, MySQL


@contextlib.contextmanager
def connect(library, port, transaction=False, contended=False):
    plain = {"ssl_mode": "DISABLED"} if library == "MySQLdb" else {"ssl_disabled": True}
    options = dict(
        host="127.0.0.1",
        port=port,
        user="writer",
        database="test",
        autocommit=True,
        connect_timeout=5,
        **plain,
    )
    with contextlib.closing(importlib.import_module(library).connect(**options)) as connection:
        cursor = connection.cursor()

        def write(value):
            if not transaction:
                return cursor.execute(f"INSERT INTO soak (n) VALUES ({value})")
            try:
                # If the ROLLBACK in the error path was killed, BEGIN would commit the failed
                # transaction.
                cursor.execute("ROLLBACK")
                cursor.execute("BEGIN")
                cursor.execute(f"INSERT INTO soak (n) VALUES ({value})")
                if contended:  # update two rows in varying order to cause deadlocks
                    for row in value % 2, 1 - value % 2:
                        cursor.execute(f"UPDATE counter SET n = n + 1 WHERE id = {row}")
                cursor.execute("COMMIT")
            except Exception:
                with contextlib.suppress(Exception):
                    cursor.execute("ROLLBACK")
                raise

        yield write


class Cluster(Driver):
    name = "MySQL"
    faults = (
        *Driver.faults,
        "exhaust_descriptors",
        "terminate",
        "lock",
        *2 * ["cancel"],
        *4 * ["demote"],
    )
    faults_per_round = 30

    def __init__(self, directory, random):
        super().__init__(directory, random)
        self.settings = {
            "innodb_flush_log_at_trx_commit": 1,
            "sync_binlog": 1,
            # With IGNORE_ERROR, a crash while the disk is full loses acknowledged writes.
            "binlog_error_action": "ABORT_SERVER",
            "binlog_group_commit_sync_delay": random.choice([0, 2000, 20000]),
            "max_binlog_size": random.choice(["64K", "4K"]),
            "slow_query_log": random.choice(["ON", "OFF"]),
            "long_query_time": 0,
            "lock_wait_timeout": 1,
            "innodb_lock_wait_timeout": 1,
            "innodb_rollback_on_timeout": random.choice(["ON", "OFF"]),
            "performance_schema": "OFF",
            "max_connect_errors": 1_000_000,
        }
        self.server = MySQL(SERVERS.parent / "mysql", free_port(), **self.settings)
        self.nodes = [self.server]
        self.admin().do(
            "CREATE TABLE soak (id SERIAL, n BIGINT)",
            "CREATE TABLE counter (id INT PRIMARY KEY, n INT)",
            "INSERT INTO counter VALUES (0, 0), (1, 0)",
            "CREATE USER writer",
            "GRANT ALL ON test.* TO writer",
        )
        self.version = self.admin().value("SELECT version()")

    def admin(self):
        return Link(self.server.port, init_command="SET lock_wait_timeout = 60")

    def writers(self):
        port, relayed = self.server.port, self.relay(self.server.port)
        return [
            Writer("PyMySQL", dict(library="pymysql", port=relayed)),
            Writer("mysqlclient", dict(library="MySQLdb", port=port)),
            Writer(
                "Connector/Python, transaction",
                dict(library="mysql.connector", port=relayed, transaction=True),
            ),
            Writer(
                "mysqlclient, contended",
                dict(library="MySQLdb", port=port, transaction=True, contended=True),
                lanes=2,
            ),
        ]

    def read(self):
        return [value for (value,) in self.admin().do("SELECT n FROM soak")]

    def needs_no_fault(self, code):
        return code.name == "ER_LOCK_DEADLOCK"

    def close(self):
        super().close()
        shutil.copy(self.server.log, self.directory)
        shutil.rmtree(self.server.home)

    def killer(self, what):
        """Returns a function that kills the query or the connection of each writer."""
        admin = self.admin()
        sessions = [row[0] for row in admin.do("SHOW PROCESSLIST") if row[1] == "writer"]

        def kill():
            for session in sessions:
                with contextlib.suppress(pymysql.OperationalError):  # the session has already ended
                    admin.do(f"KILL {what} {session}")

        return kill

    def cancel(self, aim):
        return repeating(aim, self.killer("QUERY"))

    @contextlib.contextmanager
    def terminate(self, aim):
        kill = self.killer("CONNECTION")
        aim()
        kill()
        yield

    @contextlib.contextmanager
    def _between(self, aim, injection, cure):
        admin = self.admin()
        aim()
        admin.do(injection)
        yield
        admin.do(cure)

    @contextlib.contextmanager
    def exhaust_descriptors(self, aim):
        """Prevents the server from opening files, such as its next binary log."""
        aim()
        resource.prlimit(self.server.pid, resource.RLIMIT_NOFILE, (3, 3))
        yield
        self.server.end()
        self.revive()

    def lock(self, aim):
        """Blocks writes and commits, as a backup does."""
        return self._between(aim, "FLUSH TABLES WITH READ LOCK", "UNLOCK TABLES")

    def demote(self, aim):
        """Makes the server read-only, like a former primary after a failover."""
        return self._between(aim, "SET GLOBAL super_read_only = ON", "SET GLOBAL read_only = OFF")
