"""The Python clients. Their programs are in tests/programs/python/matrix."""

import importlib.metadata
import sys

from model import LOCKED, PLAIN, RECIPE, Client, Setting


def client(package, system, program, **fields):
    command = [sys.executable, f"tests/programs/python/matrix/{program}.py"]
    version = importlib.metadata.version(package)
    return Client(package, "Python", system, version, lambda _scratch: command, **fields)


CODE_ONLY = ["asyncpg", "grpcio", "psycopg2", "sqlite3"]
CLIENTS = [
    client(
        "nats-py",
        "nats",
        "nats_client",
        writes={"plain": PLAIN, "put": PLAIN, "recipe": RECIPE, "create": RECIPE},
    ),
    client(
        "kazoo",
        "zookeeper",
        "kazoo_client",
        writes=dict(plain=PLAIN, create=RECIPE, sequential=RECIPE, locked=LOCKED),
    ),
    client(
        "psycopg",
        "sqlstate",
        "psycopg_client",
        writes=dict(plain=PLAIN, pipeline=PLAIN, transaction=PLAIN, asyncio=PLAIN, recipe=RECIPE),
        transactions=("transaction", "asyncio", "recipe"),
        hides_unsent=("down", "idle_close"),
        has_timeout=False,
    ),
    client(
        "pyfluss",
        "fluss",
        "fluss_client",
        writes={"plain": PLAIN, "recipe": RECIPE},
        hides_unsent=("down", "idle_close"),
        requires=Setting("`writer.buffer.wait-timeout-ms`"),
        has_timeout=False,
    ),
    client("fauna", "fauna", "fauna_client", writes={"plain": PLAIN, "recipe": RECIPE}),
]
