"""Classifies exceptions from psycopg2, asyncpg and SQLAlchemy. Argument: a free port."""

import asyncio
import sys

import asyncpg
import derrno
import psycopg
import psycopg2
import sqlalchemy.orm
from postgres import OWNER, Postgres
from process import refusing
from scenario import raised, show_error

server = Postgres(int(sys.argv[1]))
server.link().do("CREATE TABLE log (n bigint UNIQUE)", "INSERT INTO log VALUES (1)")
ADDRESS = {"host": "127.0.0.1", "port": server.port, "user": OWNER}

link = psycopg2.connect(dbname="postgres", **ADDRESS)
cursor = link.cursor()
raised("a duplicate key", cursor.execute, "INSERT INTO log VALUES (1)")
raised("a statement after it", cursor.execute, "SELECT 1")
link.rollback()
cursor.execute("INSERT INTO log VALUES (2)")
server.link().do(f"SELECT pg_terminate_backend({link.info.backend_pid}, 60000)")
raised("a terminated session", cursor.execute, "SELECT 1")


async def through_asyncpg():
    link = await asyncpg.connect(database="postgres", **ADDRESS)
    for what, sql in [
        ("a duplicate key", "INSERT INTO log VALUES (1)"),
        ("a syntax error", "SELEC 1"),
    ]:
        try:
            await link.execute(sql)
        except asyncpg.PostgresError as error:
            show_error(what, error)
    # The backend is killed during the statement and sends no error.
    waits = asyncio.ensure_future(link.execute("SELECT pg_sleep(60)"))
    other = await asyncpg.connect(database="postgres", **ADDRESS)
    while not await other.fetchval(
        "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
    ):
        await asyncio.sleep(0.01)
    server.kill(link.get_server_pid())
    for what, call in [
        ("a backend that was killed", waits),
        ("a statement after it", link.execute("SELECT 1")),
    ]:
        try:
            await call
        except Exception as error:
            show_error(what, error)


asyncio.run(through_asyncpg())

# SQLAlchemy wraps the driver's exception.
server.link()
with sqlalchemy.create_engine(
    f"postgresql+psycopg2://{OWNER}@127.0.0.1:{server.port}/postgres"
).connect() as link:
    insert = sqlalchemy.text("INSERT INTO log VALUES (1)")
    raised("a duplicate key", link.execute, insert)


@sqlalchemy.orm.registry().mapped
class Entry:
    __tablename__ = "log"
    n = sqlalchemy.Column(sqlalchemy.BigInteger, primary_key=True)


# The server becomes unreachable between a commit and the hidden query that reloads the object.
with refusing() as closed:
    ports = iter([server.port])
    engine = sqlalchemy.create_engine(
        "postgresql+psycopg://",
        creator=lambda: psycopg.connect(
            **{**ADDRESS, "port": next(ports, closed)}, dbname="postgres"
        ),
        poolclass=sqlalchemy.NullPool,
    )
    with sqlalchemy.orm.Session(engine) as session:
        session.add(entry := Entry(n=77))
        session.commit()
        try:
            raise AssertionError(f"{entry.n} was read without a connection")
        except sqlalchemy.exc.OperationalError as error:
            assert derrno.from_error(error).doubt == derrno.Doubt.EARLIER_STEP
assert server.link().value("SELECT count(*) FROM log WHERE n = 77") == "1"
