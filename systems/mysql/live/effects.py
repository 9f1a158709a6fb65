"""Checks which writes are stored after a statement, transaction or session fails, and what happens
on retry.

Arguments: two free ports. The first server has the default settings. The second has a low
connection limit and enables innodb_rollback_on_timeout.
"""

import struct
import sys

import scenario
from derrno import Status, Facts
from servers import SLEEPS, Background, Link, MariaDB, failure, insert, numbers
from process import until

server = MariaDB(int(sys.argv[1]))
root = Link(server.port)
root.do(
    "CREATE TABLE account (id INT PRIMARY KEY, amount INT) ENGINE=InnoDB",
    "INSERT INTO account VALUES (1, 10), (2, 10)",
)
root.do("CREATE USER app IDENTIFIED BY 'right'", "GRANT ALL ON test.* TO app")


server.deadlock()

# --- A lock wait timeout rolls back the statement or the whole transaction, depending on a server
# setting

other = Link(server.port)
other.do("BEGIN", "UPDATE account SET amount = 3 WHERE id = 1")
link, n = server.begin_write()
code = link.fails(
    "SET innodb_lock_wait_timeout = 1",
    f"INSERT INTO log SELECT {n + 1000} FROM account WHERE id = 1 FOR UPDATE",
)
statement_only = code.with_context("STATEMENT_ONLY")
server.check_stored("a lock wait timeout", n + 1000, code, False)
scenario.effect_seen(statement_only, False)
other.do("ROLLBACK")
link.do("COMMIT")
assert server.is_stored(n), "the statement before it is stored"
scenario.lost(statement_only, "nothing", "a later COMMIT stores the earlier statement")

small = MariaDB(
    int(sys.argv[2]), innodb_rollback_on_timeout="ON", max_connections=10, max_allowed_packet=1024
)
few = Link(small.port)
few.do(
    "CREATE USER app", "GRANT ALL ON test.* TO app", "BEGIN", "UPDATE log SET n = -1 WHERE n = 0"
)
link, n = small.begin_write()
assert link.fails("SET innodb_lock_wait_timeout = 1", "UPDATE log SET n = -2 WHERE n = 0") == code
few.do("ROLLBACK")
link.do("COMMIT")
assert not Link(small.port).value("SELECT count(*) FROM log WHERE n = %s", (n,)), (
    "the earlier statement is rolled back"
)
link.do("BEGIN", insert(n), "UPDATE log SET n = -2 WHERE n = 0", "COMMIT")
scenario.lost(code, "transaction", "retrying the transaction from BEGIN stores it once")

# --- Other errors that abort a transaction

link, n = server.begin_write()
root.do("UPDATE account SET amount = 4 WHERE id = 1")
link.do(
    "ROLLBACK",
    "SET innodb_snapshot_isolation = ON",
    "START TRANSACTION WITH CONSISTENT SNAPSHOT",
    insert(n),
)
root.do("UPDATE account SET amount = 5 WHERE id = 1")
code = link.fails("UPDATE account SET amount = amount + 1 WHERE id = 1")
link.do("COMMIT")
server.check_stored("a row changed by another transaction", n, code, False)
link.do("BEGIN", insert(n), "UPDATE account SET amount = amount + 1 WHERE id = 1", "COMMIT")
assert server.is_stored(n)
scenario.lost(code, "transaction", "retrying the transaction from BEGIN stores it once")

link = Link(server.port)
link.do("START TRANSACTION WITH CONSISTENT SNAPSHOT", "SELECT 1 FROM log")
root.do("CREATE TABLE later (n INT) ENGINE=InnoDB")
scenario.show("a table created after the snapshot", link.fails("SELECT * FROM later"))
# An abandoned transaction would block DDL until the garbage collector closed its connection.
link.do("ROLLBACK")

n = next(numbers)
server.check_stored(
    "a write in a transaction that is READ ONLY",
    n,
    link.fails("START TRANSACTION READ ONLY", insert(n)),
    False,
)
link.do("ROLLBACK")

# --- DDL and BEGIN implicitly commit the open transaction

link, n = server.begin_write()
scenario.show("a DDL that fails", link.fails("CREATE TABLE log (n INT)"))
link.do("ROLLBACK")
assert server.is_stored(n), "the transaction before it is stored"
link, n = server.begin_write()
link.do("BEGIN", "ROLLBACK")
assert server.is_stored(n), "BEGIN commits"

# --- Warnings that follow a change


def warning(link, sql):
    """Runs a statement that succeeds, and returns the code of its first warning."""
    (_, number, _), *_ = link.do(sql, "SHOW WARNINGS")
    return Status("mysql", number)


def check_applied(what, code, applied):
    scenario.show(what, code)
    assert applied, what
    scenario.effect_seen(code, True)


root.do(
    "CREATE USER author",
    "GRANT CREATE ROUTINE ON test.* TO author",
    "RENAME TABLE mysql.procs_priv TO mysql.hidden",
)
code = warning(Link(server.port, "author"), "CREATE PROCEDURE routine() BEGIN END")
root.do("RENAME TABLE mysql.hidden TO mysql.procs_priv")
check_applied(
    "a routine whose privileges cannot be granted",
    code,
    root.value("SELECT 1 FROM mysql.proc WHERE name = 'routine'"),
)
code = warning(root, "INSERT INTO later SELECT seq FROM seq_1_to_100 LIMIT ROWS EXAMINED 10")
check_applied("an insert that reaches its row limit", code, root.value("SELECT 1 FROM later"))
# An abandoned transaction would block DDL until the garbage collector closed its connection.
link.do("ROLLBACK")

# --- A statement that lists several users or objects keeps its changes to the others

root.do("CREATE USER first, second", "CREATE ROLE team")
GRANTS, TABLES = "SHOW GRANTS FOR first", "SHOW TABLES"
for setup, statement, state in [
    ("DO 0", "GRANT SELECT ON test.* TO first, nobody", GRANTS),
    ("DO 0", "REVOKE SELECT ON test.* FROM first, second", GRANTS),
    ("GRANT SELECT ON log TO first", "REVOKE SELECT ON log FROM first, second", GRANTS),
    (
        "GRANT EXECUTE ON PROCEDURE routine TO first",
        "REVOKE EXECUTE ON PROCEDURE routine FROM first, second",
        GRANTS,
    ),
    ("GRANT SELECT ON log TO first", "REVOKE ALL, GRANT OPTION FROM first, nobody", GRANTS),
    ("DO 0", "GRANT team TO first, team", GRANTS),
    ("DO 0", "REVOKE team FROM first, second", GRANTS),
    ("DO 0", "GRANT SELECT ON test.* TO first, second IDENTIFIED BY PASSWORD 'short'", GRANTS),
    ("CREATE VIEW one AS SELECT 1", "DROP VIEW one, nothing", TABLES),
    ("CREATE SEQUENCE one", "DROP SEQUENCE one, nothing", TABLES),
    ("CREATE SEQUENCE one", "DROP SEQUENCE one, log", TABLES),
    ("CREATE VIEW one AS SELECT 1", "DROP TABLE later, one", TABLES),
]:
    before = root.do(setup, state)
    check_applied(statement, root.fails(statement), root.do(state) != before)

# --- Interrupted statements

SLOW = "INSERT INTO log SELECT {} + SLEEP(60)"
for what, end in [("KILL QUERY", "KILL QUERY {}"), ("KILL", "KILL {}")]:
    link, n = Link(server.port), next(numbers)
    later = Background(link, SLOW.format(n))
    server.waits(link, SLEEPS)
    root.do(end.format(link.id))
    server.check_stored(f"{what} while it runs", n, later.ended(), False)
n = next(numbers)
server.check_stored(
    "a statement timeout",
    n,
    Link(server.port).fails("SET max_statement_time = 0.1", SLOW.format(n)),
    False,
)

# The client times out, but the server keeps running the statement.
other.do("BEGIN", "UPDATE account SET amount = 6 WHERE id = 1")
link, n = Link(server.port), next(numbers)
link.link._read_timeout = 1  # the `read_timeout` option would also apply to the login
code = link.fails(f"INSERT INTO log SELECT {n} FROM account WHERE id = 1 FOR UPDATE")
other.do("ROLLBACK")
until("the statement completes", lambda: server.is_stored(n))
server.check_stored("a client that does not wait for the response", n, code, True)

# --- Sessions that end inside a transaction

link, n = server.begin_write()
root.do(f"KILL {link.id}")
server.gone(link.id)
code = link.fails("SELECT 1")
server.check_stored("a terminated session", n, code, False)
code = code.with_facts(Facts.BEFORE_COMMIT)
scenario.effect_seen(code, False)
Link(server.port).do("BEGIN", insert(n), "COMMIT")
assert server.is_stored(n)
scenario.lost(code, "session", "retrying the transaction on a new connection stores it once")

# --- A read-only server, as after a failover

link = Link(server.port, "app", password="right")
root.do("SET GLOBAL read_only = ON")
n = next(numbers)
server.check_stored("a write on a read-only server", n, link.fails(insert(n)), False)
root.do("SET GLOBAL read_only = OFF")

# --- Connection errors


def refused(what, where=server, **options):
    code = failure(Link, where.port, **options)
    scenario.show(what, code)
    return code


refused("a wrong password", user="app", password="wrong")
refused("a missing database", database="nothing")
refused("a database without access", user="app", password="right", database="mysql")
root.do(
    "CREATE USER one IDENTIFIED BY 'x' WITH MAX_USER_CONNECTIONS 1",
    "CREATE USER locked ACCOUNT LOCK",
    "GRANT ALL ON test.* TO one",
)
keep = Link(server.port, "one", password="x")
refused("a connection over the user's limit", user="one", password="x")
refused("a locked account", user="locked", database=None)
links = [few]


def full():
    try:
        links.append(Link(small.port, "app"))
    except Exception:
        return True


until("all connections are in use", full)
refused("one connection too many", small, user="app")
for each in links[1:]:
    each.link.close()

# --- Protocol errors

link = Link(server.port)
link.link._write_bytes(struct.pack("<IB", 1, 0x7F))
link.link._next_seq_id = 1
scenario.show("an invalid command", failure(link.link._read_packet))
link, n = until("a connection is free again", small.answers), next(numbers)
scenario.show(
    "a statement that is too long",
    link.fails(f"INSERT INTO test.log VALUES ({n}, '{'x' * 50000}')"),
)
