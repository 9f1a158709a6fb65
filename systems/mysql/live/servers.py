"""Runs MariaDB and MySQL on the loopback interface, and connects to them with PyMySQL."""

import atexit
import itertools
import os
import shutil
import subprocess
import tempfile
import threading

import derrno
import pymysql
import scenario
from process import TIMEOUT, SERVERS, Server, server, until

SLEEPS = "SELECT 1 FROM information_schema.PROCESSLIST WHERE id = {} AND state = 'User sleep'"
# INNODB_TRX is unsuitable, because its cache is never refreshed if it is polled more than ten times
# a second.
LOCKED = "SHOW GLOBAL STATUS WHERE Variable_name = 'Innodb_row_lock_current_waits' AND Value > 0"

numbers = itertools.count(1)  # keys for the log table


def insert(n):
    return f"INSERT INTO log VALUES ({n})"


class Link:
    """An autocommit connection."""

    def __init__(self, port, user="root", **options):
        self.link = pymysql.connect(
            **{
                "host": "127.0.0.1",
                "port": port,
                "user": user,
                "database": "test",
                "autocommit": True,
                "ssl_disabled": True,
            }
            | options
        )
        self.id = self.link.thread_id()

    def do(self, *statements):
        """Runs statements that must succeed, and returns the rows of the last one."""
        with self.link.cursor() as cursor:
            for sql in statements:
                cursor.execute(*sql if isinstance(sql, tuple) else (sql,))
            return cursor.fetchall() if statements else ()

    def value(self, *sql):
        rows = self.do(sql)
        return rows[0][0] if rows else None

    def fails(self, *statements):
        """Runs statements and returns the error code of the last one, which must fail."""
        self.do(*statements[:-1])
        return failure(self.do, statements[-1])


def failure(call, *arguments, **options):
    try:
        call(*arguments, **options)
    except pymysql.Error as error:
        return derrno.from_error(error)
    raise AssertionError(f"{arguments}: no error")


class Background:
    """Runs a statement in a background thread, so that it can block on another session."""

    def __init__(self, link, sql):
        self.link, self.error = link, None
        self.thread = threading.Thread(target=self.run, args=(sql,), daemon=True)
        self.thread.start()

    def run(self, sql):
        try:
            self.link.do(sql)
        except pymysql.Error as error:
            self.error = error

    def ended(self):
        self.thread.join(TIMEOUT)
        assert not self.thread.is_alive(), "the statement timed out"
        return self.error and derrno.from_error(self.error)


class MariaDB(Server):
    """A server with a temporary data directory."""

    def __init__(self, port, **settings):
        self.port = port
        self.home = tempfile.mkdtemp(prefix="derrno-mysql-")
        atexit.register(shutil.rmtree, self.home, ignore_errors=True)
        data = os.path.join(self.home, "data")
        program = self.installed(data)
        settings = {
            "datadir": data,
            "tmpdir": self.home,
            "port": port,
            "bind-address": "127.0.0.1",
            "socket": os.path.join(self.home, "socket"),
            "pid-file": os.path.join(self.home, "pid"),
            "innodb-flush-log-at-trx-commit": 0,
            "innodb-buffer-pool-size": "16M",
            "connect-timeout": TIMEOUT,
        } | {name.replace("_", "-"): value for name, value in settings.items()}
        command = [*program, *(f"--{name}={value}" for name, value in settings.items())]
        super().__init__(command, os.path.join(self.home, "log"), lambda: self.answers())
        self.up().do(
            "CREATE DATABASE test",
            "CREATE TABLE test.log (n INT PRIMARY KEY) ENGINE=InnoDB",
            "INSERT INTO test.log VALUES (0)",
        )

    def installed(self, data):
        """Initializes the data directory and returns the command that starts the server."""
        # MariaDB refuses to run as root without --user=root.
        options = [
            "--no-defaults",
            f"--basedir={SERVERS / 'usr'}",
            "--innodb-log-file-size=8M",
            *(["--user=root"] if os.getuid() == 0 else []),
        ]
        install = [
            *options,
            f"--datadir={data}",
            "--auth-root-authentication-method=normal",
            "--skip-test-db",
        ]
        # On startup, a server deletes all temporary tables in TMPDIR, so each server needs a
        # separate TMPDIR.
        environment = os.environ | {"TMPDIR": self.home}
        subprocess.run(
            server("usr/bin/mariadb-install-db") + install,
            check=True,
            stdout=subprocess.DEVNULL,
            env=environment,
        )
        return [*server("usr/sbin/mariadbd"), *options, "--skip-name-resolve"]

    def answers(self):
        """Returns a connection, or None if the server is still starting."""
        try:
            return Link(self.port, database=None)
        except pymysql.Error:
            return None

    def waits(self, link, query=LOCKED):
        """Waits until the connection's statement is blocked, that is, until the given query returns
        a row.
        """
        other = Link(self.port)
        until(f"connection {link.id} waits ({self.log})", lambda: other.do(query.format(link.id)))

    def gone(self, number):
        """Waits until the server has closed a connection."""
        other = Link(self.port)
        until(
            f"connection {number} ends ({self.log})",
            lambda: (
                not other.value(
                    "SELECT 1 FROM information_schema.PROCESSLIST WHERE id = %s", (number,)
                )
            ),
        )

    def is_stored(self, n):
        """Returns whether log entry `n` is stored."""
        return bool(Link(self.port).value("SELECT count(*) FROM log WHERE n = %s", (n,)))

    def begin_write(self, **options):
        """Starts a transaction that inserts a log entry. Returns the connection and the entry's
        number.
        """
        link, n = Link(self.port, **options), next(numbers)
        link.do("BEGIN", insert(n))
        return link, n

    def deadlock(self):
        """Checks that a deadlock on the table `account` rolls back the whole transaction."""
        update = "UPDATE account SET amount = 2 WHERE id = {}".format
        (victim, n), other = self.begin_write(), Link(self.port)
        # The victim is the transaction that has made fewer changes.
        other.do("BEGIN", *(insert(next(numbers)) for _ in range(9)), update(2))
        victim.do(update(1))
        later = Background(victim, update(2))
        self.waits(victim)
        other.do(update(1))
        code = later.ended()
        victim.do("COMMIT")
        self.check_stored("a deadlock", n, code, False)
        other.do("ROLLBACK")
        victim.do("BEGIN", insert(n), update(2), "COMMIT")
        assert self.is_stored(n)
        scenario.lost(code, "transaction", "retrying the transaction from BEGIN stores it once")

    def check_stored(self, what, n, code, stored):
        """Prints a failure, and checks whether its write was stored."""
        scenario.show(what, code)
        assert self.is_stored(n) == stored, (what, self.is_stored(n))
        scenario.effect_seen(code, stored)


class MySQL(MariaDB):
    """A MySQL server. `make setup-verify` installs it with an initialized data directory."""

    def __init__(self, directory, port, **settings):
        self.directory = directory
        super().__init__(port, **settings)

    def installed(self, data):
        shutil.copytree(os.path.join(self.directory, "data"), data)
        return [
            os.path.join(self.directory, "bin/mysqld"),
            "--no-defaults",
            "--user=root",
            "--mysqlx=OFF",
            "--innodb-redo-log-capacity=8M",
        ]
