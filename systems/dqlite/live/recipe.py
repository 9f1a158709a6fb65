"""Loads the recipes in examples/dqlite. As a scenario, checks what the fault matrix does not."""

import ctypes
import functools
import subprocess
import sys
import threading

import derrno
import nodes
from process import ROOT, SERVERS, until
from relay import REQUESTS, Relay
from wire import ASSIGN, CLUSTER, text, word

SPARE = 2  # the role of a node that has been added, but not promoted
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


def join_late(library):
    """The request that promotes a node arrives after the demo's client has timed out."""
    node = nodes.PORTS.index(nodes.followers(nodes.connect_to_leader()[0])[0]) + 1
    relays = [Relay(port) for port in nodes.PORTS]
    ports = (ctypes.c_int * len(relays))(*(relay.port for relay in relays))

    def assign(role):
        link = nodes.latest()
        link.ask(ASSIGN, word(node), word(role))
        return text(nodes.ADDRESSES[node - 1]) + word(role) in link.must(CLUSTER, word(1))

    def drop_promotions(count):
        for relay in relays:
            relay.inject("drop", REQUESTS, bytes([ASSIGN, 0, 0, 0]) + word(node), count)

    def times_out():
        assert not library.join_once(ports, node), "a spare was reported as a voter"
        return any(relay.injected for relay in relays)

    until("the node is a spare", lambda: assign(SPARE))
    drop_promotions(1)
    until("the promotion times out", times_out)
    drop_promotions(0)
    until("the promotion is delivered", lambda: assign(nodes.VOTER))
    until("the demo sees that the node has joined", lambda: library.join_once(ports, node))
    print("a join that is applied after its timeout: joined")


def main():
    nodes.start(*sys.argv[1:])
    path = build(sys.argv[2])

    def run(is_transaction, value):
        return write(path, nodes.PORTS, "db", is_transaction, value, lambda code: None)

    def number(sql):
        return until("the database is read", lambda: [nodes.latest().number(sql)])[0]

    until("an insert into a missing table fails", lambda: run(False, 1) == "failed")
    until("the tables exist", lambda: nodes.latest().sql(load(path).schema().decode()) or True)
    for _ in range(2):
        until("the transaction is done", lambda: run(True, 1) == "done")
        stored, counted = number("SELECT count(*) FROM orders"), number("SELECT orders FROM totals")
        print(f"a transaction with the ID 1: {stored} stored, {counted} counted")
    join_late(load(path))


if __name__ == "__main__":
    main()
