"""Provokes MariaDB statement errors in a transaction, and checks that earlier writes are not rolled
back.

Argument: a free port.
"""

import sys

import scenario
from servers import Link, MariaDB

server = MariaDB(int(sys.argv[1]), local_infile="OFF")
link = Link(server.port)
link.do(
    "CREATE TABLE t (id INT PRIMARY KEY, small TINYINT NOT NULL, name VARCHAR(3), day DATE, "
    "kind ENUM('a', 'b'), CHECK (small < 100))",
    "CREATE TABLE parent (id INT PRIMARY KEY)",
    "CREATE TABLE child (id INT, FOREIGN KEY (id) REFERENCES parent (id))",
    "CREATE TABLE parts (id INT) PARTITION BY RANGE (id) (PARTITION p VALUES LESS THAN (10))",
    "CREATE TABLE isam (id INT PRIMARY KEY) ENGINE=MyISAM",
    "CREATE VIEW few AS SELECT * FROM t WHERE small < 10 WITH CHECK OPTION",
    "CREATE SEQUENCE counter MAXVALUE 2",
    "CREATE PROCEDURE own() SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'no'",
    "CREATE FUNCTION one(x INT) RETURNS INT DETERMINISTIC RETURN x",
    "CREATE TRIGGER self BEFORE INSERT ON child FOR EACH ROW SET @seen = 1",
    "INSERT INTO t VALUES (1, 1, 'a', NULL, 'a')",
    "INSERT INTO parent VALUES (1)",
    "INSERT INTO child VALUES (1)",
    "SELECT SETVAL(counter, 2)",
)

# In the multi-row INSERTs, a valid row precedes the invalid one.
WRITES = [
    ("a duplicate key", "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (1, 1, 'a', NULL, 'a')"),
    (
        "NULL where a value belongs",
        "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9, NULL, 'a', NULL, 'a')",
    ),
    (
        "a number too large",
        "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9, 1000, 'a', NULL, 'a')",
    ),
    ("a text too long", "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9, 1, 'abcd', NULL, 'a')"),
    (
        "an out-of-range date",
        "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9, 1, 'a', '2026-02-31', 'a')",
    ),
    (
        "a non-numeric string",
        "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9, 'x', 'a', NULL, 'a')",
    ),
    (
        "an unknown ENUM member",
        "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9, 1, 'a', NULL, 'c')",
    ),
    (
        "a row that breaks a CHECK",
        "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9, 100, 'a', NULL, 'a')",
    ),
    (
        "a division by zero",
        "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9, 1 / 0, 'a', NULL, 'a')",
    ),
    ("a column without a value", "INSERT INTO t (id) VALUES (8)"),
    ("too few values", "INSERT INTO t VALUES (8, 1, 'a', NULL, 'a'), (9)"),
    ("a child without a parent", "INSERT INTO child VALUES (1), (7)"),
    ("a parent with a child", "DELETE FROM parent"),
    ("a row with no matching partition", "INSERT INTO parts VALUES (1), (10)"),
    (
        "a row outside of its view",
        "INSERT INTO few VALUES (8, 1, 'a', NULL, 'a'), (9, 50, 'a', NULL, 'a')",
    ),
    ("an unsigned underflow", "UPDATE t SET small = CAST(1 AS UNSIGNED) - 2"),
    ("a user-defined error", "SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'no'"),
    ("a subquery with several rows", "UPDATE t SET small = (SELECT 1 UNION SELECT 2)"),
    ("safe updates", "SET STATEMENT sql_safe_updates = 1 FOR UPDATE t SET small = 2"),
]
REQUESTS = [
    ("a syntax error", "SELEC 1"),
    ("an empty statement", ""),
    ("no such table", "SELECT * FROM nothing"),
    ("no such column", "SELECT nothing FROM t"),
    ("no such database", "SELECT * FROM nothing.t"),
    ("no such function", "SELECT nothing(1)"),
    ("no such procedure", "SHOW CREATE PROCEDURE nothing"),
    ("no such savepoint", "ROLLBACK TO nothing"),
    ("no such setting", "SET nothing = 1"),
    ("no such collation", "SELECT 'a' COLLATE utf8mb4_0900_ai_ci"),
    ("no such character set", "SELECT CONVERT('a' USING nothing)"),
    ("no such time zone", "SET time_zone = 'Nowhere/Nothing'"),
    ("no such connection", "KILL 999999"),
    ("no such statement", "EXECUTE nothing"),
    ("an ambiguous column", "SELECT id FROM t JOIN parent"),
    (
        "a column that is not grouped",
        "SET STATEMENT sql_mode = 'ONLY_FULL_GROUP_BY' FOR SELECT name FROM t GROUP BY id + 1",
    ),
    ("one alias for two tables", "SELECT 1 FROM t a JOIN parent a"),
    (
        "collations that do not mix",
        "SELECT _utf8mb4 'a' COLLATE utf8mb4_bin = _utf8mb4 'a' COLLATE utf8mb4_general_ci",
    ),
    ("an invalid regular expression", "SELECT 'a' REGEXP '('"),
    ("too many arguments", "SELECT one(1, 2)"),
    ("too few arguments", "SELECT ABS()"),
    ("columns of a UNION", "SELECT 1 UNION SELECT 1, 2"),
    ("a global setting without GLOBAL", "SET max_connections = 1"),
    ("a read-only setting", "SET GLOBAL version = 'x'"),
    ("an invalid setting value", "SET sql_mode = 'NO_AUTO_CREATE_USERS'"),
    ("LOAD DATA LOCAL", "LOAD DATA LOCAL INFILE '/x' INTO TABLE t"),
    ("a file that the server may not read", "LOAD DATA INFILE '/nowhere/x' INTO TABLE t"),
    ("a sequence at its end", "SELECT NEXT VALUE FOR counter"),
    ("XA START inside a transaction", "XA START 'x'"),
    (
        "changing the isolation level inside a transaction",
        "SET TRANSACTION ISOLATION LEVEL READ COMMITTED",
    ),
    ("a missing window", "SELECT SUM(id) OVER nothing FROM t"),
]
OUTSIDE_TRANSACTION = [
    ("an existing table", "CREATE TABLE t (id INT)"),
    ("a missing table", "DROP TABLE nothing"),
    ("an existing database", "CREATE DATABASE test"),
    ("an existing column", "ALTER TABLE t ADD name INT"),
    ("a missing column", "ALTER TABLE t DROP nothing"),
    ("an existing index", "ALTER TABLE t ADD INDEX x (id), ADD INDEX x (name)"),
    (
        "an index that is too long",
        "CREATE TABLE x (name VARCHAR(9999) PRIMARY KEY) CHARSET utf8mb4",
    ),
    ("an index on a text", "CREATE TABLE x (name TEXT PRIMARY KEY)"),
    (
        "a foreign key that does not fit",
        "CREATE TABLE x (id TEXT, FOREIGN KEY (id) REFERENCES parent (id))",
    ),
    ("a default that does not fit", "CREATE TABLE x (id INT DEFAULT 'x')"),
    (
        "a missing engine",
        "SET STATEMENT sql_mode = 'NO_ENGINE_SUBSTITUTION' "
        "FOR CREATE TABLE x (id INT) ENGINE=nothing",
    ),
    ("a table that a key points to", "TRUNCATE TABLE parent"),
    ("a parent that is dropped", "DROP TABLE parent"),
    ("an index that a key needs", "ALTER TABLE child DROP INDEX id"),
    (
        "a key that omits the partition column",
        "CREATE TABLE x (id INT PRIMARY KEY, n INT) PARTITION BY HASH (n) PARTITIONS 2",
    ),
    ("two primary keys", "CREATE TABLE x (id INT PRIMARY KEY, n INT PRIMARY KEY)"),
    ("AUTO_INCREMENT without a key", "CREATE TABLE x (id INT AUTO_INCREMENT)"),
    ("an existing user", "CREATE USER root@localhost"),
    ("revoking a missing grant", "REVOKE SELECT ON t FROM root@localhost"),
    ("a login without its plugin", "CREATE USER x IDENTIFIED VIA nothing"),
    ("an existing procedure", "CREATE PROCEDURE own() SELECT 1"),
    ("XA COMMIT of an unknown XID", "XA COMMIT 'nothing'"),
    (
        "an existing trigger",
        "CREATE TRIGGER self BEFORE INSERT ON child FOR EACH ROW SET @seen = 1",
    ),
]


def rows():
    other = Link(server.port)
    return [
        other.do(f"SELECT * FROM {table} ORDER BY 1") for table in ("t", "parent", "child", "parts")
    ]


before = rows()
for n, (what, sql) in enumerate(WRITES, 1):
    code = link.fails("BEGIN", f"INSERT INTO log VALUES ({n})", sql)
    scenario.show(what, code)
    link.do("COMMIT")
    assert server.is_stored(n), f"{what}: the statement before it is stored"
    scenario.effect_seen(code, rows() != before)
for what, sql in REQUESTS:
    scenario.show(what, link.fails("BEGIN", sql))
    link.do("ROLLBACK")
for what, sql in OUTSIDE_TRANSACTION:
    scenario.show(what, link.fails(sql))

# These statements keep the changes they made before the duplicate key error.
link.do(
    "CREATE TABLE steps (id INT PRIMARY KEY)",
    "CREATE PROCEDURE twice() "
    "BEGIN INSERT INTO steps VALUES (1); INSERT INTO steps VALUES (1); END",
)
code = link.fails("/* a comment */ CALL twice()")
assert (code.effect, code.native, link.value("SELECT COUNT(*) FROM steps")) == (
    "maybe_applied",
    1062,
    1,
), code
code = link.fails(
    "CREATE OR REPLACE TABLE steps (id INT PRIMARY KEY) SELECT 1 id UNION ALL SELECT 1"
)
assert (code.effect, code.native, link.value("SHOW TABLES LIKE 'steps'")) == (
    "maybe_applied",
    1062,
    None,
), code

# A non-transactional table keeps the rows that were inserted before the invalid row.
assert link.fails("INSERT INTO isam VALUES (1), (2), (1), (3)").name == "ER_DUP_ENTRY"
assert link.do("SELECT id FROM isam") == ((1,), (2,))
