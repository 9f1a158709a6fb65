"""Stores orders in PostgreSQL exactly once. Each order keeps one `request` ID for all calls."""

import derrno
import psycopg

SCHEMA = """
CREATE TABLE requests (id text PRIMARY KEY, applied boolean NOT NULL);
CREATE TABLE orders (item bigint);
CREATE TABLE totals AS SELECT 0 AS orders;
"""
# Every write also inserts its request ID, so the primary key rejects a second copy.
CLAIM = "INSERT INTO requests VALUES (%s, true)"
# This waits for a copy that is still running, and takes the ID if it is free, which rejects a copy
# that arrives later. It always writes, so it also waits for a synchronous standby.
SETTLE = """
INSERT INTO requests VALUES (%s, false)
ON CONFLICT (id) DO UPDATE SET applied = requests.applied RETURNING applied
"""


class Orders:
    """A client for one thread."""

    def __init__(self, conninfo):
        self.conninfo = conninfo
        self.db = psycopg.connect(conninfo, autocommit=True)

    def reconnect(self, attempt=None):
        if attempt is None or attempt.lost_leader or self.db.closed:
            self.db.close()
            self.db = psycopg.connect(self.conninfo, autocommit=True)

    def attempts(self, request):
        def settle():
            self.reconnect()  # the failure may have left a transaction open
            (applied,) = self.db.execute(SETTLE, [request]).fetchone()
            return derrno.Found() if applied else derrno.RULED_OUT

        return derrno.retry(
            30,
            "unique",
            transaction=True,
            new_session=True,
            verify=settle,
            reconnect=self.reconnect,
        )

    def insert(self, request, item):
        sql = f"WITH claim AS ({CLAIM}) INSERT INTO orders VALUES (%s)"
        for attempt in self.attempts(request):
            with attempt:
                self.db.execute(sql, [request, item])

    def insert_and_count(self, request, item):
        for attempt in self.attempts(request):
            with attempt, self.db.transaction():
                self.db.execute("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE")
                self.db.execute(CLAIM, [request])
                self.db.execute("INSERT INTO orders VALUES (%s)", [item])
                (count,) = self.db.execute("SELECT orders FROM totals").fetchone()
                self.db.execute("UPDATE totals SET orders = %s", [count + 1])
