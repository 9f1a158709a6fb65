"""Checks which writes are stored after a session, a COMMIT or the server fails, and what happens on
retry.

Arguments: two free ports. The first server is killed, and the second has a low connection limit.
"""

import contextlib
import itertools
import signal
import sys

import scenario
from derrno import Facts, Status
from postgres import Link, Postgres
from process import freeze, until

numbers = itertools.count(1)
server = Postgres(int(sys.argv[1]), deadlock_timeout="50ms")
server.link().do(
    "CREATE TABLE log (n bigint)",
    "CREATE TABLE account (id int PRIMARY KEY, amount int)",
    "INSERT INTO account VALUES (1, 10), (2, 10)",
)


def insert(n):
    return f"INSERT INTO log VALUES ({n})"


def begin_write():
    """Starts a transaction that inserts a log entry. Returns the connection and the entry."""
    link, n = server.link(), next(numbers)
    link.do("BEGIN", insert(n))
    return link, n


def idle(link):
    """Waits until a backend is idle, and returns another connection.

    A backend that receives a signal while it is still sending data exits without sending a final
    error message.
    """
    waits, other = server.waits(link, "ClientRead")
    assert waits
    return other


def ended(response):
    """Returns the error code that the server sent when it closed the connection."""
    (failure,) = response.failures
    assert failure.closes and not response.state, (failure.code, response.state)
    return failure.code


def within(code):
    """Returns the same code with the fact that COMMIT was not sent."""
    return code.with_facts(Facts.BEFORE_COMMIT)


def check_stored(what, n, code, stored):
    """Prints a failure, and checks whether its write was stored."""
    scenario.show(what, code)
    assert server.count_stored(n) == int(stored), (what, server.count_stored(n))
    scenario.effect_seen(code, stored)


def check_retry(code, n, link):
    """Checks that nothing was stored, retries the transaction from BEGIN, and checks whether the
    session survived.
    """
    assert server.count_stored(n) == 0
    try:
        lives = link.query("ROLLBACK").state == "I"
    except OSError:
        lives = False
    server.link().do("BEGIN", insert(n), "COMMIT")
    assert server.count_stored(n) == 1
    scenario.lost(
        code,
        "transaction" if lives else "session",
        "retrying the transaction from BEGIN stores it once",
    )


def restart():
    """Restarts the server after it has stopped."""
    server.process.wait()
    server.start()
    server.up()


@contextlib.contextmanager
def no_standby():
    """Makes COMMIT wait for a nonexistent standby."""
    set_standby("ghost")
    try:
        yield
    finally:
        set_standby("")


def set_standby(name):
    link = server.link()
    link.do(
        "SET synchronous_commit = local",
        f"ALTER SYSTEM SET synchronous_standby_names = '{name}'",
        "SELECT pg_reload_conf()",
    )
    until(
        "the setting is read", lambda: server.link().value("SHOW synchronous_standby_names") == name
    )


def held(ask):
    """Calls `ask` until its commit is stored locally and is waiting for a standby.

    Returns the waiting connection, a second connection and the row's key.

    Retries are needed because the process that enables the wait may reload the setting later than
    the other processes.
    """

    def tried():
        link, asked = ask()
        waits, other = server.waits(link, "SyncRep")
        return (link, other, asked) if waits else None

    return until("a COMMIT waits for a standby", tried)


def committing():
    link, n = begin_write()
    link.ask("COMMIT")
    return link, n


def blocked(link):
    """Waits until a statement is blocked by another transaction, and returns another connection."""
    waits, other = server.waits(link, "transactionid")
    assert waits
    return other


# --- A session that ends inside a transaction, before COMMIT was sent

link, n = begin_write()
idle(link).do(f"SELECT pg_terminate_backend({link.pid})")
code = ended(link.until_ready())
check_stored("terminated inside a transaction", n, within(code), False)
scenario.effect_seen(code, False)
check_retry(within(code), n, link)

link, n = begin_write()
other = idle(link)  # keep a reference so that the connection stays open
server.kill(other.pid)
code = ended(link.until_ready())
check_stored("another backend was killed", n, within(code), False)
scenario.effect_seen(code, False)
check_retry(within(code), n, link)

# A killed backend sends no error. libpq would report no code, and JDBC would report 08006.
LOST = Status("sqlstate", "08006")
link, n = begin_write()
server.kill(link.pid)
response = link.query("SELECT 1")
assert not response.failures and not response.state
check_stored("its own backend was killed", n, within(LOST), False)
check_retry(within(LOST), n, link)

link, n = begin_write()
link.do("SET idle_in_transaction_session_timeout = 20")
check_stored("idle inside a transaction", n, ended(link.until_ready()), False)

link = server.link()
link.do("SET idle_session_timeout = 20")
scenario.show("idle", ended(link.until_ready()))

# --- The backend is killed before and after it stores a COMMIT

link, n = begin_write()
freeze(link.pid)
link.ask("COMMIT")
server.kill(link.pid)
response = link.until_ready()
assert not response.failures and not response.state
check_stored("killed before COMMIT was read", n, LOST, False)

with no_standby():
    link, _, n = held(committing)
    server.kill(link.pid)
    response = link.until_ready()
    assert not response.failures and not response.state
    check_stored("killed while COMMIT waits for a standby", n, LOST, True)

    # --- A COMMIT that is stored locally and is waiting for a standby

    link, other, n = held(committing)
    other.do(f"SELECT pg_cancel_backend({link.pid})")
    response = link.until_ready()
    assert response.state == "I" and response.tags == ["COMMIT"], (
        "a cancel does not fail the COMMIT"
    )
    check_stored("cancelled while COMMIT waits for a standby", n, response.code, True)

    link, other, n = held(committing)
    other.do(f"SELECT pg_terminate_backend({link.pid})")
    check_stored("terminated while COMMIT waits for a standby", n, ended(link.until_ready()), True)

    link, other, n = held(committing)
    server.kill(other.pid)
    code = ended(link.until_ready())
    check_stored("another backend was killed while COMMIT waits for a standby", n, code, True)

    link, _, n = held(committing)
    server.process.send_signal(signal.SIGQUIT)
    code = ended(link.until_ready())
    restart()
    check_stored("immediate shutdown while COMMIT waits for a standby", n, code, True)

link, n = begin_write()
idle(link)
server.process.send_signal(signal.SIGQUIT)
code = ended(link.until_ready())
restart()
check_stored("immediate shutdown inside a transaction", n, code, False)

# --- A retry conflicts with its own first attempt

server.link().do("CREATE TABLE once (id int PRIMARY KEY)")


def keyed():
    link, key = server.link(), next(numbers)
    link.ask(f"INSERT INTO once VALUES ({key})")
    return link, key


with no_standby():
    link, _, key = held(keyed)
    server.kill(link.pid)
    assert not link.until_ready().state
link = server.link()
response = link.query(f"INSERT INTO once VALUES ({key})")
assert link.value(f"SELECT count(*) FROM once WHERE id = {key}") == "1"
scenario.show("retried after a lost connection", response.code)

# --- Serialization failures and deadlocks

rows = [f"UPDATE account SET amount = amount + 1 WHERE id = {each}" for each in (1, 2)]
first, second, n = server.link(), server.link(), next(numbers)
for link in first, second:
    link.do("BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT amount FROM account")
first.do(rows[0], "COMMIT")
second.do(insert(n))
code = second.query(rows[0]).code
check_stored("an update with a serialization failure", n, code, False)
repeated = second.query(rows[0]).code
scenario.show("the same statement again", repeated)
commit = second.query("COMMIT")
assert commit.tags == ["ROLLBACK"] and commit.state == "I"
check_stored("COMMIT of the failed transaction", n, commit.code, False)
scenario.effect_seen(repeated, False)
check_retry(code, n, second)

first, second = begin_write(), begin_write()
for link, _ in (first, second):
    link.do("ROLLBACK", "BEGIN ISOLATION LEVEL SERIALIZABLE", "SELECT sum(amount) FROM account")
first[0].do(insert(first[1]), rows[0])
second[0].do(insert(second[1]), rows[1])
first[0].do("COMMIT")
response = second[0].query("COMMIT")
check_stored("a COMMIT with a serialization failure", second[1], response.code, False)

(first, n), (second, m) = begin_write(), begin_write()
first.do(rows[0])
second.do(rows[1])
first.ask(rows[1])
blocked(first)
# Each backend checks for a deadlock after deadlock_timeout. The backend that detects the deadlock
# is aborted.
response = second.query(rows[0])
loser, winner, n = (second, first, m) if response.failures else (first, second, n)
code = (response if response.failures else first.until_ready()).code
winner.socket.close()
check_stored("a deadlock", n, code, False)
check_retry(code, n, loser)

# --- Lock and statement timeouts

holder = server.link()
holder.do("BEGIN", rows[0])
link, n = begin_write()
check_stored(
    "a NOWAIT lock",
    n,
    link.query("SELECT * FROM account WHERE id = 1 FOR UPDATE NOWAIT").code,
    False,
)
link, n = begin_write()
link.do("SET lock_timeout = 20")
check_stored("a lock timeout", n, link.query(rows[0]).code, False)
link, n = begin_write()
link.do("SET statement_timeout = 20")
check_stored("a statement that takes too long", n, link.query(rows[0]).code, False)
link, n = begin_write()
link.ask(rows[0])
blocked(link).do(f"SELECT pg_cancel_backend({link.pid})")
check_stored("a cancelled statement", n, link.until_ready().code, False)
holder.do("ROLLBACK")

# --- Read-only errors, and warnings that indicate failure

link = server.link()
link.do("SET default_transaction_read_only = on")
n = next(numbers)
check_stored("a write on a read-only server", n, link.query(insert(n)).code, False)
link, n = server.link(), next(numbers)
link.do(insert(n))
response = link.query("COMMIT")
assert response.tags == ["COMMIT"]
check_stored("COMMIT without BEGIN", n, response.code, True)
link.do("BEGIN")
scenario.show("BEGIN inside a transaction", link.query("BEGIN").code)

# --- Connection errors

few = Postgres(int(sys.argv[2]), max_connections=2, superuser_reserved_connections=0)
links = [few.link()]


def refused():
    link = Link(few.port)
    links.append(link)
    return None if link.login.state else link.login.failures[0]


failure = until("all connections are in use", refused)
assert failure.closes
scenario.show("one connection too many", failure.code)
for what, options in [
    ("a wrong password", {"user": "secret", "password": "wrong"}),
    ("a user rejected by pg_hba.conf", {"user": "stranger"}),
    ("a missing role", {"user": "nothing"}),
    ("a missing database", {"database": "nothing"}),
    ("an unsupported protocol version", {"version": 0x40000}),
]:
    if what == "a wrong password":
        server.link().do("CREATE ROLE secret LOGIN PASSWORD 'right'")
    scenario.show(what, ended(Link(server.port, **options).login))
link = server.link()
link.send(b"!", b"")
scenario.show("an invalid message type", ended(link.until_ready()))

# --- A server that shuts down

link, n = begin_write()
server.process.send_signal(signal.SIGTERM)  # smart shutdown: waits for existing clients


def login_failures():
    other = Link(server.port)
    return other.login.failures


scenario.show(
    "a login during the shutdown",
    until("the server rejects new connections", login_failures)[0].code,
)
server.process.send_signal(signal.SIGINT)  # fast shutdown: disconnects the clients
code = ended(link.until_ready())
restart()
check_stored("a shutdown inside a transaction", n, within(code), False)
