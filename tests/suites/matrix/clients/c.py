"""The C clients, from Debian's packages. Their programs are in tests/programs/c/matrix."""

import subprocess

from model import LOCKED, PLAIN, RECIPE, Client
from process import SERVERS

CODE_ONLY = ["hiredis"]


def client(name, program, arguments, **fields):
    def build(directory):
        flags = "-Wall -Wextra -Wpedantic -Werror -Iinclude".split()
        sources = f"tests/programs/c/matrix/{program}.c", *arguments
        library = SERVERS.parent / "clib/libderrno.a"
        subprocess.run(["gcc", *flags, "-o", directory / name, *sources, library], check=True)
        return [str(directory / name)]

    return Client(name=name, language="C", command=build, **fields)


def libpq(name, **fields):
    flags = ["-I/usr/include/postgresql", "-lpq"]
    return client(name, "libpq", flags, system="sqlstate", version="15", **fields)


CLIENTS = [
    client(
        "dqlite-demo",
        "dqlite",
        [f"examples/dqlite/{name}.c" for name in ("client", "insert", "without_key")],
        system="dqlite",
        version="protocol 1",
        writes={"plain": PLAIN, "returning": PLAIN, "recipe": RECIPE, "transaction": RECIPE},
        transactions=("transaction",),
        note="The demo's client stands in for libdqlite's, which is not installed.",
    ),
    client(
        "nats.c",
        "nats",
        ["-lnats"],
        system="nats",
        version="3.4.1",
        writes={"plain": PLAIN, "recipe": RECIPE},
    ),
    client(
        "libzookeeper",
        "zookeeper",
        ["-DTHREADED", "-lzookeeper_mt"],
        system="zookeeper",
        version="3.8.0",
        writes={"plain": PLAIN, "create": RECIPE, "sequential": RECIPE, "locked": LOCKED},
    ),
    libpq(
        "libpq",
        writes={"async": PLAIN, "pipeline": PLAIN, "async_transaction": PLAIN, "recipe": RECIPE},
        transactions=("async_transaction",),
        schema="CREATE TABLE orders (request text UNIQUE, item bigint)",
    ),
    libpq(
        "libpq-PQexec",
        writes={"plain": PLAIN, "transaction": PLAIN},
        transactions=("transaction",),
        has_timeout=False,
    ),
]
