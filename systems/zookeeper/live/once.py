"""Checks that each ZooKeeper create request is applied exactly once despite faults. See ensemble.py
for the arguments.

With a single server, the faults are freezing it, killing it, and killing it while it is frozen. In
an ensemble, the leader is frozen.
"""

import collections

from kazoo import exceptions
from kazoo.client import KazooClient, KazooState
from kazoo.retry import KazooRetry

import derrno
from ensemble import Ensemble
from history import DOUBT
from faults import *
from process import freeze, thaw


def documented_loop(line):
    """Returns a client that uses the retry helper from the "Exception Handling" page of the kazoo
    documentation.
    """
    zk = KazooClient(ensemble.names, timeout=4)
    zk.start(60)

    @zk.add_listener
    def changed(state):  # requests made while disconnected wait instead of failing
        write.failures += state != KazooState.CONNECTED

    retry = KazooRetry(max_tries=3, delay=1, backoff=2)

    def write(name):
        path, value = line(name).split()

        def create():
            try:
                zk.create(path, value.encode(), sequence=path.endswith("-"))
            except exceptions.KazooException:
                write.failures += 1
                raise

        try:
            retry(create)
        except exceptions.KazooException as error:
            return derrno.from_error(error)

    write.failures = 0
    return write


def derrno_client(line, sequence=False):
    """Returns a client that uses derrno.retry.

    The client has no ephemeral nodes, so kazoo can safely replace an expired session.
    """
    zk = KazooClient(ensemble.names, timeout=4)
    zk.start(60)

    @zk.add_listener
    def changed(state):  # count disconnections as failures, as above
        client.failures += state != KazooState.CONNECTED

    def create(name):
        path, value = line(name).split()
        zk.create(path, value.encode(), sequence=sequence)

    def verify(name):
        path, _ = line(name).split()
        zk.sync("/once")
        if sequence:
            existing = any(f"/once/{each}".startswith(path) for each in zk.get_children("/once"))
        else:
            existing = zk.exists(path)
        return derrno.Applied() if existing else derrno.NOT_APPLIED

    options = {"guarded": not sequence, "verify": verify, "reconnect": lambda lost: None}
    client = engine(create, failure=exceptions.KazooException, **options)
    return client


def back(server):
    server.start()
    server.up()


def leader_frozen():
    global away
    away = ensemble.servers[ensemble.leader()]
    freeze(away.pid)


def leader_thawed():
    thaw(away.pid)
    ensemble.settled()


def existing():
    """Counts the nodes by name after a sync, ignoring the ten-digit suffix of sequence nodes."""
    observer.retry(observer.sync, "/once")
    return collections.Counter(
        name.rpartition("-")[0] if name.count("-") > 1 else name
        for name in observer.retry(observer.get_children, "/once")
    )


DIRECTORY, *PORTS = sys.argv[1:]
ensemble = Ensemble(DIRECTORY, list(map(int, PORTS)))
observer = KazooClient(ensemble.names, timeout=10, command_retry={"max_tries": -1})
observer.start(60)
observer.retry(observer.create, "/once")
plain, sequence = (lambda name: f"/once/{name} {name}"), (lambda name: f"/once/{name}- {name}")
clients = [
    ("KazooRetry from the docs, sequence nodes", documented_loop(sequence)) for _ in range(2)
]
clients += [("KazooRetry from the docs", documented_loop(plain)) for _ in range(2)]
clients += [
    ("derrno from C, libzookeeper", Program(C, ensemble.names, line=plain)) for _ in range(2)
]
clients += [
    ("derrno from Python, kazoo, sequence nodes", derrno_client(sequence, True)) for _ in range(2)
]
clients += [("derrno from Python, kazoo", derrno_client(plain)) for _ in range(2)]
clients += [
    (
        "derrno from Rust, sequence nodes",
        Program(RUST, "zookeeper", *ensemble.servers, line=sequence),
    )
    for _ in range(2)
]
clients += [
    ("derrno from Rust", Program(RUST, "zookeeper", *ensemble.servers, line=plain))
    for _ in range(2)
]
only = next(iter(ensemble.servers.values()))
if len(ensemble.servers) == 1:
    faults = [
        ("the server is frozen", lambda: freeze(only.pid), lambda: thaw(only.pid)),
        ("the server is killed", lambda: only.end(), lambda: back(only)),
        (
            "the server is killed while it is frozen",
            lambda: (freeze(only.pid), only.end()),
            lambda: back(only),
        ),
    ]
else:
    faults = [("the leader is frozen", leader_frozen, leader_thawed)]
run_faults(
    "ZooKeeper, one server" if len(ensemble.servers) == 1 else "ZooKeeper, three servers",
    clients,
    faults,
    existing,
)
observer.stop()
