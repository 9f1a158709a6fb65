"""Runs the recipe in situations that a timer or a plain read gets wrong. Argument: a free port."""

import concurrent.futures
import sys

import derrno
import psycopg
from postgres import OWNER, Postgres
from process import ROOT, TIMEOUT, until
from relay import Relay

sys.path.append(str(ROOT / "examples"))
from recipes.postgresql_orders import SCHEMA, Orders

server = Postgres(int(sys.argv[1]))
link, relay, pool = server.link(), Relay(server.port), concurrent.futures.ThreadPoolExecutor()
link.do(SCHEMA, "SET synchronous_commit = local")
CONNINFO = f"host=127.0.0.1 port={relay.port} user={OWNER} dbname=postgres"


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
write = pool.submit(Orders(CONNINFO).insert_and_count, "a", 1)
waiting("SyncRep", "COMMIT")
relay.cut()
waiting("transactionid")
print(f"disconnected while the standby is away: {stored(1)} visible, and the resend waits")
set_standby("")
show("the standby returns", write, 1)

remove_standby()
write = pool.submit(Orders(CONNINFO).insert, "b", 2)
link.do(f"SELECT pg_terminate_backend({waiting('SyncRep', 'WITH claim')}, {TIMEOUT * 1000})")
waiting("SyncRep", "ON CONFLICT")
print(f"terminated while the standby is away: {stored(2)} visible, and the verification waits")
set_standby("")
show("the standby returns", write, 2)

orders = Orders(CONNINFO)
link.do("BEGIN", "LOCK orders IN SHARE MODE")
write = pool.submit(orders.insert, "c", 3)
blocker, link = link, server.link()
link.do(f"SELECT pg_cancel_backend({waiting('relation')})")
show("cancelled", write, 3)
blocker.do("ROLLBACK")
show("a late copy", pool.submit(orders.insert, "c", 3), 3)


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
        for attempt in derrno.retry(30, facts=derrno.Facts.BEFORE_COMMIT):
            with attempt:
                db.execute("UPDATE totals SET orders = orders + 1")


show("a conflict in a whole transaction", conflict(orders.insert_and_count, "d", 4), 4)
show("a conflict in one statement of a transaction", conflict(retry_one_statement), 5)
print("transactions counted:", link.value("SELECT orders FROM totals"))

for write, item in (orders.insert, 6), (orders.insert_and_count, 7):
    write(f"twice {item}", item)
    show("a second call with the same ID", pool.submit(write, f"twice {item}", item), item)


def without_key(item, marker):
    """Runs a transaction that has no request ID, and loses the response to one statement."""
    commits = []

    def classify(error):
        code = derrno.from_error(error)
        return code if commits else code.with_facts(derrno.Facts.BEFORE_COMMIT)

    @derrno.retry(30, transaction=True, new_session=True, classify_with=classify)
    def transaction():
        with psycopg.connect(CONNINFO) as db:
            db.execute(f"INSERT INTO orders VALUES ({item})")
            commits.append(item)

    relay.lose_once("response", marker)
    transaction()


show("no key, disconnected before COMMIT", pool.submit(without_key, 8, b"INSERT"), 8)
write = pool.submit(without_key, 9, b"COMMIT")
until("the commit arrives", lambda: stored(9) != "0")
show("no key, disconnected during COMMIT", write, 9)


def overrun(item):
    def find():
        return derrno.Found() if stored(item) == "1" else derrno.NOT_FOUND

    for attempt in derrno.retry(0.1, verify=find):
        with attempt, psycopg.connect(CONNINFO, autocommit=True) as db:
            until("the deadline passes", lambda: attempt.remaining == 0)
            relay.lose_once("response", b"INSERT")
            db.execute(f"INSERT INTO orders VALUES ({item})")


show("an attempt that overruns the deadline", pool.submit(overrun, 10), 10)
