"""Provokes the MySQL errors whose code or rollback behavior differs from that of MariaDB.

Each error occurs in a transaction that has already performed a write.

Arguments: the MySQL directory and a free port.
"""

import signal
import sys

import derrno
import MySQLdb
import scenario
from process import until
from servers import Background, Link, MySQL, insert, numbers

STATEMENT_ONLY = 4
server = MySQL(sys.argv[1], int(sys.argv[2]))
root = Link(server.port)
root.do(
    "CREATE TABLE account (id INT PRIMARY KEY, amount INT CHECK (amount < 100), "
    "twice INT AS (2 * amount), more JSON)",
    "INSERT INTO account (id, amount) VALUES (1, 10), (2, 10)",
    "CREATE TABLE owned (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES account (id))",
    "CREATE USER app",
    "GRANT ALL ON test.* TO app",
)

# --- Errors that roll back the whole transaction

server.deadlock()

# The server closes an idle connection. This uses mysqlclient, because PyMySQL hides the reason.
n = next(numbers)
idle = MySQLdb.connect(host="127.0.0.1", port=server.port, user="root", database="test")
for sql in "BEGIN", insert(n), "SET wait_timeout = 1":
    idle.cursor().execute(sql)
server.gone(idle.thread_id())
try:
    idle.cursor().execute("SELECT 1")
except MySQLdb.Error as error:
    code = derrno.from_error(error)
server.check_stored("a transaction that idled for too long", n, code, False)
Link(server.port).do("BEGIN", insert(n), "COMMIT")
assert server.is_stored(n)
scenario.lost(code, "session", "retrying the transaction on a new connection stores it once")

# --- Errors that roll back only the statement

other = Link(server.port)
other.do("BEGIN", "UPDATE account SET amount = 3 WHERE id = 1")
WAITS = "UPDATE account SET amount = 4 WHERE id = 1"


def check_statement_rollback(what, link, n, code, context=0):
    """Prints a failure, and checks that COMMIT still stores the earlier statement."""
    link.do("COMMIT")
    scenario.show(what, code)
    assert server.is_stored(n), f"{what}: the statement before it is stored"
    assert root.value("SELECT amount FROM account WHERE id = 1") == 10, (
        f"{what}: the statement itself is rolled back"
    )
    code = derrno.Status("mysql", code.native, context or code.context)
    scenario.effect_seen(code, False)
    scenario.lost(code, "nothing", "a later COMMIT stores the earlier statement")


link, n = server.begin_write()
check_statement_rollback(
    "a lock wait timeout",
    link,
    n,
    link.fails("SET innodb_lock_wait_timeout = 1", WAITS),
    STATEMENT_ONLY,
)
link, n = server.begin_write()
check_statement_rollback(
    "a NOWAIT lock", link, n, link.fails("SELECT * FROM account WHERE id = 1 FOR UPDATE NOWAIT")
)
link, n = server.begin_write()
later = Background(link, WAITS)
server.waits(link)
root.do(f"KILL QUERY {link.id}")
check_statement_rollback("KILL QUERY while it waits", link, n, later.ended())
link, n = server.begin_write()
check_statement_rollback(
    "a SELECT timeout",
    link,
    n,
    link.fails("SET max_execution_time = 100", "SELECT 1 FROM (SELECT SLEEP(60)) AS long_one"),
)
other.do("ROLLBACK")

for what, sql in [
    ("a row that breaks a CHECK", "UPDATE account SET amount = 90 + id * 9"),
    ("a value for a generated column", "UPDATE account SET twice = 1"),
    ("invalid JSON", "UPDATE account SET more = '{'"),
    ("an invalid path", "UPDATE account SET more = JSON_EXTRACT('{}', 'x')"),
    ("an invalid regular expression", "UPDATE account SET amount = 'a' REGEXP '('"),
    ("LOAD DATA LOCAL", "LOAD DATA LOCAL INFILE '/x' INTO TABLE account"),
]:
    link, n = server.begin_write()
    check_statement_rollback(what, link, n, link.fails(sql))

# --- A read-only server, as after a failover

n = next(numbers)
server.check_stored(
    "a write in a transaction that is READ ONLY",
    n,
    Link(server.port).fails("START TRANSACTION READ ONLY", insert(n)),
    False,
)
for option, user in ("read_only", "app"), ("super_read_only", "root"):
    link, n = server.begin_write(user=user)
    root.do(f"SET GLOBAL {option} = ON")
    server.check_stored(f"a COMMIT with {option}", n, code := link.fails("COMMIT"), False)
    server.check_stored(f"a write with {option}", n, link.fails(insert(n)), False)
    root.do("SET GLOBAL read_only = OFF")
    link.do("BEGIN", insert(n), "COMMIT")
    assert server.is_stored(n)
    scenario.lost(
        code, "transaction", "retrying the transaction on a writable server stores it once"
    )


def shut_down_while_waiting():
    """Returns None if the server first closed the connection, or released the lock."""
    holder = Link(server.port)
    holder.do("BEGIN", "UPDATE account SET amount = 5 WHERE id = 1")
    link, n = server.begin_write()
    later = Background(link, WAITS)
    server.waits(link)
    server.end(signal.SIGTERM)
    code = later.ended()
    server.start()
    server.up()
    assert not server.is_stored(n), code
    return (n, code) if code and code.name == "ER_SERVER_SHUTDOWN" else None


n, code = until("a statement reports the shutdown", shut_down_while_waiting)
server.check_stored("a shutdown while it waits", n, code, False)
code = code.with_facts(derrno.Facts.BEFORE_COMMIT)
scenario.effect_seen(code, False)
Link(server.port).do("BEGIN", insert(n), "COMMIT")
assert server.is_stored(n)
scenario.lost(code, "session", "retrying the transaction on a new connection stores it once")
