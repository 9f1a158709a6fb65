"""Runs the recipe in situations that a timer or a plain read gets wrong. Argument: a free port."""

import asyncio
import concurrent.futures
import contextlib
import select
import sys

import derrno
import psycopg
from postgres import Postgres
from process import ROOT, TIMEOUT, until
from relay import Relay

sys.path.append(str(ROOT / "examples"))
from recipes.postgresql_orders import SCHEMA, write_once

server = Postgres(int(sys.argv[1]))
link, relay, pool = server.link(), Relay(server.port), concurrent.futures.ThreadPoolExecutor()
link.do(
    SCHEMA,
    "CREATE TABLE orders (item bigint); CREATE TABLE totals AS SELECT 0 AS orders",
    "CREATE USER writer; GRANT INSERT ON requests, orders TO writer; GRANT ALL ON totals TO writer",
    "ALTER USER writer SET default_transaction_isolation = serializable",
    "SET synchronous_commit = local",
)
CONNINFO = f"host=127.0.0.1 port={relay.port} user=writer dbname=postgres"


def insert(item):
    sql = f"INSERT INTO orders VALUES ({item}); UPDATE totals SET orders = orders + 1"
    write_once(CONNINFO, str(item), lambda db: db.execute(sql), TIMEOUT)


def waiting(event, query=""):
    """Returns the pid of a backend once it waits for `event` in a statement matching `query`."""
    sql = f"SELECT pid FROM pg_stat_activity WHERE wait_event = '{event}' AND query ~ '{query}'"
    return until(f"a backend waits for {event}", lambda: link.value(sql))


def set_standby(name):
    link.do(f"ALTER SYSTEM SET synchronous_standby_names = '{name}'", "SELECT pg_reload_conf()")


def remove_standby():
    """Returns once commits wait for the standby, which begins some time after the reload."""
    set_standby("away")

    def commit_waits():
        probe = server.link()
        probe.ask("INSERT INTO orders VALUES (0)")
        return server.waits(probe, "SyncRep")[0]

    until("commits wait for the standby", commit_waits)


def stored(item):
    return link.value(f"SELECT count(*) FROM orders WHERE item = {item}")


def show(what, write, item):
    error = write.exception(TIMEOUT)
    print(f"{what}: {type(error).__name__ if error else 'done'}, {stored(item)} stored")


remove_standby()
write = pool.submit(insert, 1)
waiting("SyncRep", "COMMIT")
relay.cut()
waiting("transactionid")
print(f"disconnected while the standby is away: {stored(1)} visible, and the resend waits")
set_standby("")
show("the standby returns", write, 1)

remove_standby()
write = pool.submit(insert, 2)
link.do(f"SELECT pg_terminate_backend({waiting('SyncRep', 'COMMIT')}, {TIMEOUT * 1000})")
waiting("SyncRep", "COMMIT")
print(f"terminated while the standby is away: {stored(2)} visible, and the resend waits")
set_standby("")
show("the standby returns", write, 2)

link.do("BEGIN", "LOCK orders IN SHARE MODE")
write = pool.submit(insert, 3)
blocker, link = link, server.link()
link.do(f"SELECT pg_cancel_backend({waiting('relation')})")
show("cancelled", write, 3)
blocker.do("ROLLBACK")
show("the same ID after a failure", pool.submit(insert, 3), 3)


def conflict(write, *arguments):
    """Commits a change to the row that `write` is waiting for."""
    blocker.do("BEGIN", "UPDATE totals SET orders = orders")
    write = pool.submit(write, *arguments)
    waiting("transactionid", "UPDATE totals")
    blocker.do("COMMIT")
    return write


def retry_one_statement():
    with psycopg.connect(CONNINFO, autocommit=True) as db:
        db.execute("BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO orders VALUES (5)")
        for attempt in derrno.retry(30, "single_write", facts=derrno.Facts.BEFORE_COMMIT):
            with attempt:
                db.execute("UPDATE totals SET orders = orders + 1")


show("a conflict in a whole transaction", conflict(insert, 4), 4)
show("a conflict in one statement of a transaction", conflict(retry_one_statement), 5)
print("transactions counted:", link.value("SELECT orders FROM totals"))


def misuse(item, *statements, begin=False, then="SELECT 1"):
    """psycopg's own block returns normally from several of these, without having committed."""
    for attempt in derrno.retry(TIMEOUT, "transaction", new_session=True):
        with attempt, contextlib.closing(psycopg.connect(CONNINFO)) as db:
            if begin:
                db.execute("SELECT 1")
            with derrno.transaction(db):
                db.execute(f"INSERT INTO orders VALUES ({item})")
                for statement in statements:
                    if isinstance(statement, Exception):
                        raise statement
                    with contextlib.suppress(psycopg.OperationalError, psycopg.DataError):
                        db.execute(statement)
            db.execute(then)


TERMINATE = "SELECT pg_terminate_backend(pg_backend_pid())"
show("the block catches an error", pool.submit(misuse, 11, "SELECT 1 / 0"), 11)
show("the block catches a disconnect", pool.submit(misuse, 12, TERMINATE), 12)
show("the block commits", pool.submit(misuse, 13, "COMMIT"), 13)
show("the block commits and fails", pool.submit(misuse, 14, "COMMIT; SELECT missing"), 14)
show("another call in the block times out", pool.submit(misuse, 15, TimeoutError()), 15)
show("a transaction is already open", pool.submit(misuse, 16, begin=True), 16)
show("the block raises Rollback", pool.submit(misuse, 17, psycopg.Rollback()), 17)
show("a read fails after the commit", pool.submit(misuse, 18, then="SELECT 1 / 0"), 18)
with contextlib.closing(asyncio.sleep(0)) as coroutine:
    show("an async write", pool.submit(write_once, CONNINFO, "19", lambda db: coroutine), 19)
show("the same ID after that", pool.submit(insert, 19), 19)


def fatal_after_commit(item, has_id):
    """The server commits, and then fails to convert the notification for this client."""
    sql = f"INSERT INTO orders VALUES ({item}); LISTEN c; SELECT pg_notify('c', chr(8364))"
    conninfo = f"{CONNINFO} client_encoding=LATIN1"
    if has_id:
        return write_once(conninfo, str(item), lambda db: db.execute(sql), TIMEOUT)
    for attempt in derrno.retry(TIMEOUT, "transaction", new_session=True):
        with attempt, psycopg.connect(conninfo) as db, derrno.transaction(db):
            db.execute(sql)


show("a FATAL error follows the commit", pool.submit(fatal_after_commit, 20, False), 20)
show("the same with an ID", pool.submit(fatal_after_commit, 21, True), 21)


def overrun(item):
    def find():
        return derrno.Found() if stored(item) == "1" else derrno.NOT_FOUND

    for attempt in derrno.retry(0, "single_write", verify=find):
        with attempt, psycopg.connect(CONNINFO, autocommit=True) as db:
            relay.lose_once("response", b"INSERT")
            db.execute(f"INSERT INTO orders VALUES ({item})")


show("an attempt that overruns the deadline", pool.submit(overrun, 10), 10)


def pipeline(item):
    """The pipeline fails as it ends, and then psycopg's cleanup fails too."""
    for attempt in derrno.retry(TIMEOUT, "transaction", new_session=True):
        with attempt, psycopg.connect(CONNINFO) as db, derrno.transaction(db), db.pipeline():
            db.execute(f"INSERT INTO orders VALUES ({item})")
            if attempt.number == 1:
                relay.cut()
                select.select([db], [], [], TIMEOUT)


show("a pipeline is disconnected before the commit", pool.submit(pipeline, 22), 22)
