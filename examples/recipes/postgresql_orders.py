"""Exactly-once writes to PostgreSQL with psycopg. docs/systems/postgresql.md explains them."""

from inspect import isawaitable

import psycopg
from derrno import retry, transaction

SCHEMA = "CREATE TABLE requests (id text PRIMARY KEY)"
# The empty message makes the commit wait for a synchronous standby even if the ID is already there.
CLAIM = """INSERT INTO requests (id) SELECT %s FROM pg_logical_emit_message(true, 'derrno', '')
           ON CONFLICT DO NOTHING"""


def write_once(conninfo, request_id, write, timeout=30, **options):
    for attempt in retry(timeout, "idempotent", transaction=True, new_session=True, **options):
        with attempt, psycopg.connect(conninfo) as db, transaction(db):
            if db.execute(CLAIM, [request_id]).rowcount:
                result = write(db)
                if isawaitable(result):  # the ID would be committed without its write
                    raise TypeError("write must not be async")
