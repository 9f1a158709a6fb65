"""Loads the recipes in examples/dqlite/insert.c. As a scenario, runs them across a transfer."""

import ctypes
import functools
import subprocess
import sys
import threading

import derrno
import nodes
from process import ROOT, SERVERS, until

_THREAD = threading.local()


@ctypes.CFUNCTYPE(None, ctypes.c_char_p)
def _observe(code):
    _THREAD.on_error(derrno.Status.parse(code.decode()))


def build(directory):
    """Compiles the recipes, and returns the path of the shared object."""
    path = f"{directory}/recipes.so"
    sources = ROOT / "systems/dqlite/live/recipes.c", SERVERS.parent / "clib/libderrno.a"
    subprocess.run(
        ["gcc", "-shared", "-fPIC", "-o", path, "-I", ROOT / "include", *sources], check=True
    )
    return path


@functools.cache
def load(path):
    library = ctypes.CDLL(path)
    library.write_order.restype = library.schema.restype = ctypes.c_char_p
    library.set_observer(_observe)
    return library


def write(path, ports, database, is_transaction, value, on_error):
    """Returns the outcome. `on_error` receives the code of each failed attempt."""
    _THREAD.on_error, ports = on_error, (ctypes.c_int * len(ports))(*ports)
    return load(path).write_order(ports, database.encode(), is_transaction, value).decode()


def main():
    nodes.start(*sys.argv[1:])
    path, values = build(sys.argv[2]), iter(range(1, 1000))
    until("the tables exist", lambda: nodes.latest().sql(load(path).schema().decode()) or True)

    def run(is_transaction, value):
        codes = []
        outcome = write(path, nodes.PORTS, "db", is_transaction, value, codes.append)
        count = f"SELECT count(*) FROM orders WHERE id = {value}"
        (stored,) = until("the order is read", lambda: [nodes.latest().number(count)])
        return f"{outcome}, {stored} stored", codes

    def after_transfer(is_transaction):
        run(is_transaction, next(values))  # leaves the client connected to the leader
        port, link = nodes.connect_to_leader()
        nodes.transfer(link, nodes.followers(port)[0])
        result, codes = run(is_transaction, next(values))
        return any(code.kind == "not_leader" for code in codes) and result

    for name, is_transaction in ("an insert", False), ("a transaction", True):
        result = until("a former leader rejects a write", lambda: after_transfer(is_transaction))
        print(f"{name} that a former leader rejects: {result}")
    settle = "INSERT OR IGNORE INTO settled VALUES (1000)"
    until("an ID is settled", lambda: nodes.latest().sql(settle) or True)
    print("a copy that arrives after its ID was settled:", run(False, 1000)[0])
    for is_transaction in False, True:
        run(is_transaction, value := next(values))
        print("a second call with the same ID:", run(is_transaction, value)[0])


if __name__ == "__main__":
    main()
