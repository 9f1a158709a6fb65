"""The fault matrix's backend for PostgreSQL. Each cell has its own user and schema."""

import contextlib
import re
import signal
import threading

from model import NO_SESSION, Backend
from postgres import Postgres
from process import free_port

SCHEMA = """
CREATE TABLE orders (item bigint);
CREATE TABLE requests (id text PRIMARY KEY, applied boolean DEFAULT true);
CREATE TABLE totals AS SELECT 0 AS orders;
"""
AT_COMMIT = """
CREATE SEQUENCE commits;
CREATE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {action}; RETURN NULL; END $$;
CREATE CONSTRAINT TRIGGER fault AFTER INSERT ON orders INITIALLY DEFERRED
FOR EACH ROW WHEN (NEW.item::text = '{key}') EXECUTE FUNCTION fault();
"""
# The next session that writes stays read-only, even if the client has yet to open it.
DEMOTE = """
CREATE SEQUENCE demoted;
CREATE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    PERFORM setval('demoted', pg_backend_pid()) FROM demoted WHERE NOT is_called;
    IF pg_backend_pid() = (SELECT last_value FROM demoted) THEN
        SET transaction_read_only = on;
        INSERT INTO orders VALUES (NEW.*);
    END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER fault BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION fault();
"""
REFUSE = """
CREATE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN RAISE SQLSTATE '{code}'; END $$;
CREATE TRIGGER fault BEFORE INSERT ON orders
FOR EACH ROW WHEN (NEW.item::text = '{key}') EXECUTE FUNCTION fault();
"""
CHECK_VIOLATION, SERIALIZATION_FAILURE, READ_ONLY = "23514", "40001", "25006"
IDLE_SESSION_TIMEOUT = "57P05"


def error_field(sqlstate):
    return f"\0C{sqlstate}\0".encode()


def messages(data):
    """Yields the type and the body of each message."""
    while data:
        start = 1 if data[0] else 0  # the messages that start a connection have no type
        end = start + max(int.from_bytes(data[start : start + 4], "big"), 4)
        yield data[:start], data[start + 4 : end]
        data = data[end:]


class Servers(Backend):
    absent = NO_SESSION

    def __init__(self, directory):
        self.server = Postgres(free_port())
        self.ports, self.link, self.lock = [self.server.port], self.server.link(), threading.Lock()
        self.title = "PostgreSQL " + self.sql("SHOW server_version").partition(".")[0]

    def close(self):
        self.server.end(signal.SIGQUIT)  # unlike SIGKILL, this frees the shared memory

    def sql(self, statements, cell=None):
        with self.lock:
            return self.link.value((f"SET LOCAL ROLE {cell.name};" if cell else "") + statements)

    def prepare(self, cell):
        self.sql(f"CREATE USER {cell.name}; CREATE SCHEMA AUTHORIZATION {cell.name}")
        self.sql(cell.client.schema or SCHEMA, cell)
        return cell.name

    def is_write(self, cell, request):
        return super().is_write(cell, request) or int(cell.key).to_bytes(4, "big") in request

    def commits(self, cell, sent):
        if re.search(rb"(?i)BEGIN|START TRANSACTION", sent):
            return bool(re.search(rb"(?i)COMMIT\b", sent))
        types = b""
        for letter, body in messages(sent):
            if types or self.is_write(cell, body):
                types += letter
        return bool(re.search(b"Q|E.*S", types))  # Query, or Execute and then Sync

    def count(self, cell, key):
        return int(self.sql(f"SELECT count(*) FROM orders WHERE item::text = '{key}'", cell))

    def close_idle(self, cell):
        backends = f"pg_stat_activity WHERE usename = '{cell.name}'"
        self.sql(f"SELECT pg_terminate_backend(pid) FROM {backends}")

    def fatal_error(self):
        """Returns an error that ends the session, but says nothing about the last statement."""
        body = b"SFATAL\0VFATAL" + error_field(IDLE_SESSION_TIMEOUT)
        body += b"Mterminating connection due to idle-session timeout\0\0"
        return b"E" + (len(body) + 4).to_bytes(4, "big") + body

    def fail_commit(self, cell, once):
        code = SERIALIZATION_FAILURE if once else CHECK_VIOLATION
        condition = "nextval('commits') = 1" if once else "true"
        action = f"IF {condition} THEN RAISE SQLSTATE '{code}'; END IF"
        self.sql(AT_COMMIT.format(action=action, key=cell.key), cell)
        return error_field(code)

    @contextlib.contextmanager
    def refusing(self, cell):
        self.sql(REFUSE.format(code=SERIALIZATION_FAILURE, key=cell.key), cell)
        yield error_field(SERIALIZATION_FAILURE)

    def demote(self, cell):
        self.sql(DEMOTE, cell)
        return error_field(READ_ONLY)
